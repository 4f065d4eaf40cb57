/** Builds the command that an error suggests: the user's command line, with the advised inputs changed. */
import { shell } from '../advised-command.js'
import {
  isOperationName,
  operationAndMode,
  operationNeeds,
  type OperationName,
} from '../cluster/operations.js'
import { inputsUsedBy } from '../command-line/inputs-used.js'
import { INPUT_FLAGS, SWITCHES } from '../command-line/arguments.js'
import { isSecretVariable, redactText } from '../etcd/settings/redact.js'
import { redactSetting } from '../etcd/unit/settings-block.js'
import { COMMAND_INPUTS } from '../inputs/clusters-file.js'
import { looksSecret } from '../inputs/looks-secret.js'
import type { Source } from '../inputs/source.js'
import {
  isInputName,
  specOf,
  type GivenFlags,
  MASKED_INPUTS,
  PLANNED_OPERATION_VARIABLE,
} from '../inputs/table.js'
import type { CommandFor } from '../report/next-run.js'
import { escapeForLog } from '../text.js'

export interface Invocation {
  readonly flags: GivenFlags['flags']
  readonly source: Pick<Source, 'read' | 'cluster' | 'clusterFileLines' | 'variables'>
  readonly env: NodeJS.ProcessEnv
  readonly redact: (text: string) => string
  /** The run had no CA, and the cluster may use TLS. */
  readonly lacksCa?: boolean
}

/**
 * Returns a function that turns advice into a command, or into undefined if no command can express it. The
 * commands never include `--yes`, so a pasted command does not skip the confirmation.
 */
export const commandBuilder =
  ({ flags, source, env, redact, lacksCa }: Invocation): CommandFor =>
  ({ set = {}, asBefore, onlyHosts }) => {
    const current = source.read('operation')
    const { operation = current, ...changes } = set
    // Only the user can restore inputs of an earlier run (`asBefore`), or edit `hosts` (`onlyHosts`).
    if (asBefore || onlyHosts || !isOperationName(operation) || !isOperationName(current)) return undefined
    const isCarriedOver = (name: string): boolean => carriesOver(name, current, operation)
    if (source.read('endpoints') !== '' && !isCarriedOver('endpoints')) return undefined
    const options = new Map([...flags].filter(([name]) => isCarriedOver(name)))
    // In a child process of `--all`, the parent has added this option, not the user.
    if (env[PLANNED_OPERATION_VARIABLE]) options.delete('expect-plan')
    for (const [name, value] of Object.entries(changes)) {
      // A value from a host must not make the command read a local file, and a masked value is useless.
      if (!INPUT_FLAGS.includes(name) || value.startsWith('@') || value.includes('***')) return undefined
      // Only an explicit option overrides a value from the cluster file or a variable.
      const isSetElsewhere = name in source.clusterFileLines || name in source.variables
      if (value !== '' || isSetElsewhere) options.set(name, [value || clearingValueOf(name)])
      else options.delete(name)
    }
    // The key belongs to the login that the advice replaces.
    if ('ssh-user' in changes && source.read('ssh-private-key') !== '')
      options.set('ssh-private-key', ['@FILE'])
    // An operation that needs no CA, such as `health`, can advise one that does.
    if (lacksCa && caInputsOf(current).length === 0)
      for (const name of caInputsOf(operation)) options.set(name, ['@FILE'])
    const args = [...options].flatMap(([name, values]) =>
      values.flatMap((value) => optionArguments(name, canShowValue(name, value, redact) ? value : '@FILE')),
    )
    const cluster = source.cluster ? [source.cluster.name] : []
    return shell`etcd-deploy ${[operation, ...cluster, ...args]}`
  }

const caInputsOf = (name: OperationName): readonly string[] => {
  const requested = operationAndMode(name)
  if (!operationNeeds(requested)?.ca) return []
  return requested.mode === 'plan' ? ['ca-cert'] : ['ca-cert', 'ca-key']
}

/** Returns the value of an option that disables an input. A guard must not be empty. */
const clearingValueOf = (name: string): string => (isInputName(name) && specOf(name).guard?.optOut) || ''

/**
 * These options do not carry over to another operation. Consent applies to one operation only. `version`
 * selects etcdctl in `health`, but would upgrade the cluster in `deploy`. A timeout that suits a quick check
 * would make a deploy roll back a member that is still starting.
 */
const FOR_ONE_OPERATION = /^(?:allow-.*|confirm|version|gone-members|cancel-restore|health-timeout)$/

const carriesOver = (name: string, from: OperationName, to: OperationName): boolean => {
  if (name === 'operation' || name === 'cluster') return false
  if (from === to) return true
  const isRelated = operationAndMode(from).operation === operationAndMode(to).operation
  if (name === 'expect-plan' || (!isRelated && FOR_ONE_OPERATION.test(name))) return false
  // `restart` has a value of its own for this option.
  const involvesRestart = [from, to].some((one) => operationAndMode(one).operation === 'restart')
  if (name === 'stop-after' && involvesRestart) return isRelated
  const { featured, others } = inputsUsedBy(to)
  return [...featured, ...others].some((used) => used === name)
}

/** Hooks are shell commands, which often contain tokens. */
const NEVER_SHOWN: readonly string[] = [...MASKED_INPUTS, ...COMMAND_INPUTS, 'cluster-token']
const MAX_VALUE_LENGTH = 1000

/** Checks that a plan would show each of these lines as it is. */
const isShownWhole = (settings: string): boolean =>
  settings
    .trim()
    .split('\n')
    .every((line) => /^\w+=/.test(line) && redactSetting(line) === line)

const canShowValue = (name: string, value: string, redact: Invocation['redact']): boolean => {
  if (value.length > MAX_VALUE_LENGTH || escapeForLog(redactText(redact(value))) !== value) return false
  // The pipe of `@<(command)` no longer exists.
  if (value.startsWith('@')) return !/^@\/(?:dev|proc)\/|\n/.test(value)
  // The words that mark a variable as secret, such as TOKEN or PASS, also mark a flag of etcd.
  if (name === 'etcd-args' && isSecretVariable(value.toUpperCase())) return false
  if (name === 'systemd-settings' && value.includes('Environment') && !isShownWhole(value)) return false
  const isDigest = isInputName(name) && specOf(name).type === 'digest'
  return !NEVER_SHOWN.includes(name) && !value.includes('\n@') && (isDigest || !looksSecret(value))
}

/** Repeats the option for each line of a multi-line value, which keeps the command on one line. */
const optionArguments = (name: string, value: string): readonly string[] => {
  if (SWITCHES.has(name) && value === 'true') return [`--${name}`]
  if (SWITCHES.has(name) && value === 'false') return [`--no-${name}`]
  return value
    .trim()
    .split('\n')
    .flatMap((line) => (line === '' || line.startsWith('-') ? `--${name}=${line}` : [`--${name}`, line]))
}
