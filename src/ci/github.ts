import * as core from '@actions/core'
import { renderMessage } from '../message.js'
import { escapeForLog, escapeInvisible } from '../text.js'
import { throttleLines } from './log.js'
import type { Ci, StateName } from './port.js'

/** The length limit of an annotation, in characters. GitHub truncates long ones. */
const ANNOTATION_LIMIT = 3500

/**
 * Returns the `Ci` for GitHub Actions, Gitea and Forgejo. It redacts every log line, because runners mask
 * only the secrets that they know, if any. It also neutralizes workflow commands in the line: a
 * `::stop-commands::` from a host would make the runner print later keys instead of masking them.
 */
export const githubCi = (redact: (text: string) => string): Ci => {
  const sanitize = (text: string): string => escapeForLog(redact(text))
  /** Wraps an annotation function, so that a text that is too long is first logged in full. */
  const annotation =
    (annotate: (text: string) => void) =>
    (text: string): void => {
      const whole = sanitize(text)
      if (whole.length > ANNOTATION_LIMIT) core.info(whole)
      annotate(truncateAnnotation(whole))
    }
  return {
    group: (title, work) => core.group(sanitize(title), work),
    collapsesGroups: true,
    info: (text) => core.info(sanitize(text)),
    progress: throttleLines((text) => core.info(sanitize(text))),
    debugging: core.isDebug(),
    // Not every runner hides these lines by itself.
    debug: (text) => {
      if (core.isDebug()) core.debug(sanitize(text))
    },
    notice: annotation(core.notice),
    warning: (message) => annotation(core.warning)(renderMessage(message)),
    mask: (secret) => core.setSecret(secret),
    output: (name, value) => core.setOutput(name, escapeInvisible(value)),
    saveState: (name, value) => {
      try {
        core.saveState(name, value)
      } catch {
        // The post step can run without this value.
      }
    },
    summary: async (markdown) => {
      // A runner without a summary page sets no file; that is no reason to fail.
      if (process.env['GITHUB_STEP_SUMMARY'])
        await core.summary.addRaw(escapeInvisible(markdown), true).write()
    },
    // GitHub does not display JUnit reports.
    testReport: () => Promise.resolve(),
    fail: annotation(core.setFailed),
  }
}

/** Returns a value that the main step saved for the post step; empty if there is none. */
export const savedState = (name: StateName): string => core.getState(name)

export const inputText = (name: string): string => core.getInput(name)

const truncateAnnotation = (text: string): string =>
  text.length <= ANNOTATION_LIMIT ? text : `${text.slice(0, ANNOTATION_LIMIT)} ... (the rest is in the log)`
