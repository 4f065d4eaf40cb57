/** The inputs of a run outside CI, completed with the keys of this machine. */
import type { Ci } from '../ci/port.js'
import type { Inputs } from '../inputs/read.js'
import type { Source } from '../inputs/source.js'
import type { Keyring } from '../ssh/keyring.js'
import { untilAborted } from '../time/abort.js'
import { findDefaultKeys } from './default-keys.js'
import { findKeys } from './find-keys.js'
import { type Prompt, promptOfProcess } from './question.js'

export interface KeyReading {
  readonly ci: Ci
  readonly source: Source
  readonly signal: AbortSignal
  readonly keepSecret: (secret: string) => void
  /** Validates inputs. Throws Failure with all problems. */
  readonly parse: (source: Source, keyring: Keyring | undefined) => Inputs
}

/**
 * Finds the keys, says where, and returns the inputs with them. The run has to use `log`, because it may ask
 * for a passphrase. Throws Failure.
 */
export const readWithFoundKeys = async ({ ci, source, signal, keepSecret, parse }: KeyReading) => {
  const { log, promptForKey } = promptingAmidWork(ci, promptOfProcess())
  const find = source.cluster ? findKeys : findDefaultKeys
  const finding = find(source, { env: process.env, prompt: promptForKey, keepSecret })
  const { line, caKeyLack, ...found } = await untilAborted(finding, signal)
  // A mistyped argument has nothing to do with the keys.
  if (line !== '' && source.problems.length === 0) (ci.aside ?? ci.info)(line)
  const inputs = parse(found.source, found.keyring)
  if (caKeyLack && source.read('operation') === 'plan') {
    const missingKeyWarning = `deploy will fail on this machine without ca-key or ca-sign-command: ${caKeyLack}`
    return { log, inputs: { ...inputs, missingKeyWarning } }
  }
  const missingKey = inputs.missingKey && caKeyLack && `${inputs.missingKey}; ${caKeyLack}`
  return { log, inputs: missingKey ? { ...inputs, missingKey } : inputs }
}

/**
 * Returns a prompt that can be used while the run works, and a log whose progress line keeps off that
 * question. Ctrl-C there cancels the run, as it does anywhere else.
 */
const promptingAmidWork = (ci: Ci, prompt: Prompt | undefined) => {
  let isAsking = false
  const log: Ci = { ...ci, progress: (line, ms) => void (isAsking || ci.progress(line, ms)) }
  if (prompt === undefined) return { log, promptForKey: undefined }
  const promptForKey: Prompt = (question, kind) => {
    isAsking = true
    ci.progress('', 0)
    return new Promise((resolve) => {
      prompt(question, kind)
        // A terminal that reads a line sends no signal by itself. The cancel ends the wait for this answer.
        .then(resolve, () => process.emit('SIGINT', 'SIGINT'))
        .finally(() => (isAsking = false))
    })
  }
  return { log, promptForKey }
}
