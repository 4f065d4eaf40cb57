import { githubCi, inputText, savedState } from './ci/github.js'
import { POST_STEP_STATE } from './ci/port.js'
import { errorSentence } from './failure.js'
import { type Notification, notify } from './forge/notify.js'
import { detectEnvironment } from './run-environment.js'
import { makeRedactor } from './report/redact.js'
import { cleanUpAfterMainStep } from './run/ending/clean-up.js'
import { jsonFields } from './text.js'

/**
 * Runs the post step, a separate program on GitHub and compatible systems. It cleans up the runner, reports
 * where a killed main step stopped, and sends the notification that a cancelled or killed main step left.
 * It reads no input except `github-token`, and never fails the job.
 */
const post = async (): Promise<void> => {
  const token = inputText('github-token')
  const ci = githubCi(makeRedactor([token]))
  try {
    await cleanUpAfterMainStep(ci, detectEnvironment('github', process.env), {
      position: savedState(POST_STEP_STATE.position),
      partialFilePrefix: savedState(POST_STEP_STATE.partialFilePrefix),
      downloadDir: savedState(POST_STEP_STATE.downloadDir),
      finished: savedState(POST_STEP_STATE.finished) !== '',
    })
  } catch (error) {
    ci.warning(`Temporary files could not be removed from this machine: ${errorSentence(error)}`)
  }
  const notification = jsonFields(savedState(POST_STEP_STATE.notification)) as Partial<Notification>
  if (notification.kind) await notify(notification as Notification, { ci, token, env: process.env })
}

void post()
