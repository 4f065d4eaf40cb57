import { githubCi, savedState } from './ci/github.js'
import { STATE } from './ci/port.js'
import { errorSentence } from './failure.js'
import { detectPlace } from './place.js'
import { cleanUpAfterMainStep } from './run/ending/clean-up.js'

/**
 * Runs the post step, a separate program on GitHub and compatible systems. It cleans up the runner and
 * reports where a killed main step stopped. It reads no input, knows no secret and never fails the job.
 */
const post = async (): Promise<void> => {
  const ci = githubCi((text) => text)
  try {
    await cleanUpAfterMainStep(ci, detectPlace('github', process.env), {
      at: savedState(STATE.at),
      partial: savedState(STATE.partial),
      finished: savedState(STATE.finished) !== '',
    })
  } catch (error) {
    ci.warning(`Temporary files could not be removed from this machine: ${errorSentence(error)}`)
  }
}

void post()
