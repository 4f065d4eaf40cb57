/** The inputs of a run outside CI, completed with the keys of this machine. */
import type { Ci } from '../ci/port.js'
import type { Inputs } from '../inputs/read.js'
import type { Source } from '../inputs/source.js'
import type { Keyring } from '../ssh/keyring.js'
import { untilAborted } from '../time/abort.js'
import { findDefaultKeys } from './default-keys.js'
import { findKeys } from './find-keys.js'
import { type Prompt, processPrompt } from './question.js'

export interface KeySearchOptions {
  readonly ci: Ci
  readonly source: Source
  readonly signal: AbortSignal
  readonly maskSecret: (secret: string) => void
  /** Validates inputs. Throws Failure with all problems. */
  readonly parse: (source: Source, keyring: Keyring | undefined) => Inputs
}

/**
 * Finds the keys, logs where they are, and returns the completed inputs. The run must use the returned `log`,
 * because it may prompt for a passphrase later. Throws Failure.
 */
export const readWithFoundKeys = async ({ ci, source, signal, maskSecret, parse }: KeySearchOptions) => {
  const { log, promptForKey } = makeMidRunPrompt(ci, processPrompt())
  const find = source.cluster ? findKeys : findDefaultKeys
  const search = find(source, { env: process.env, prompt: promptForKey, maskSecret })
  const { logLine, missingCaKeyHint, ...found } = await untilAborted(search, signal)
  // A mistyped argument has nothing to do with the keys.
  if (logLine !== '' && source.problems.length === 0) (ci.infoToStderr ?? ci.info)(logLine)
  const inputs = parse(found.source, found.keyring)
  if (missingCaKeyHint && source.read('operation') === 'plan') {
    const missingKeyWarning = `deploy will fail on this machine without ca-key or ca-sign-command: ${missingCaKeyHint}`
    return { log, inputs: { ...inputs, missingKeyWarning } }
  }
  const missingKey = inputs.missingKey && missingCaKeyHint && `${inputs.missingKey}; ${missingCaKeyHint}`
  return { log, inputs: missingKey ? { ...inputs, missingKey } : inputs }
}

/**
 * Returns a prompt that can be used in the middle of a run, and a log that hides its progress line while the
 * prompt is open. Ctrl-C at the prompt cancels the run.
 */
const makeMidRunPrompt = (ci: Ci, prompt: Prompt | undefined) => {
  let isAsking = false
  const log: Ci = { ...ci, progress: (line, ms) => void (isAsking || ci.progress(line, ms)) }
  if (prompt === undefined) return { log, promptForKey: undefined }
  const promptForKey: Prompt = (question, kind) => {
    isAsking = true
    ci.progress('', 0)
    return new Promise((resolve) => {
      prompt(question, kind)
        // Ctrl-C at a prompt raises no signal, so emit one. Canceling the run ends the wait for the answer.
        .then(resolve, () => process.emit('SIGINT', 'SIGINT'))
        .finally(() => (isAsking = false))
    })
  }
  return { log, promptForKey }
}
