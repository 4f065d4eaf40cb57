import type { Desired } from '../cluster/desired.js'
import type { HostObserved, HandshakeFact } from '../cluster/observed-host.js'
import type { Observed, OfflineData } from '../cluster/observed.js'
import { operationAndMode, type OperationName, operationName } from '../cluster/operations.js'
import {
  NOT_SHOWN,
  redactConfigLines,
  redactUnitLines,
  redactValue,
  redactText,
} from '../etcd/settings/redact.js'
import { redactSetting } from '../etcd/unit/settings-block.js'

/** The inputs, with operation and mode in one word. */
type RecordedDesired = Omit<Desired, 'operation' | 'mode'> & { readonly operation: OperationName }

interface RecordedHost extends HostObserved {
  readonly handshake?: never
  /** The result of a TLS handshake with the member. */
  readonly wire?: HandshakeFact
}

/** An observation of the hosts and the cluster. Two fields have other names in reports than in the code. */
type RecordedObservation = Omit<Observed, 'hosts' | 'offlineData'> & {
  readonly hosts: readonly RecordedHost[]
  /** The members' data after a loss of quorum; absent if there is a quorum, or no cluster yet. */
  readonly remains?: readonly OfflineData[]
}

/** The facts from which a plan was made, without secrets. They are enough to make the same plan elsewhere. */
export interface RecordedFacts {
  /** The runner's clock, ISO 8601. */
  readonly now: string
  readonly desired: RecordedDesired
  readonly observed: RecordedObservation
  /** A value that may be secret was left out, so a replayed plan may differ. */
  readonly hides: boolean
}

/**
 * Returns the inputs and the observed facts for the report, so that the plan can be made again. Hides the
 * hooks' commands, and possible secrets in units, arguments and variables. Private keys are never read.
 */
export const recordFacts = (desired: Desired, observed: Observed, now: Date): RecordedFacts => {
  const { roll, operation, mode, ...others } = withoutSecrets(desired)
  const shown = {
    desired: {
      ...others,
      operation: operationName({ operation, mode }),
      roll: { ...roll, beforeMember: hideHook(roll.beforeMember), afterMember: hideHook(roll.afterMember) },
    },
    observed: withoutSecrets(observed),
  }
  // No plan contains the hooks, so hiding them cannot change a replayed plan.
  const hides =
    JSON.stringify([shown.observed, shown.desired.etcd]) !== JSON.stringify([observed, desired.etcd])
  return { now: now.toISOString(), ...shown, observed: toRecordedObservation(shown.observed), hides }
}

/** Turns the inputs in a report's record back into a `Desired`, so that its plan can be made again. */
export const recordedInputs = ({ desired }: Pick<RecordedFacts, 'desired'>): Desired => ({
  ...desired,
  ...operationAndMode(desired.operation, Boolean(desired.restore?.keys.length)),
})

/** Renames `handshake` to `wire` and `offlineData` to `remains`, as reports have them. */
const toRecordedObservation = ({ hosts, offlineData, ...others }: Observed): RecordedObservation => ({
  ...others,
  hosts: hosts.map(({ handshake, ...host }) => ({ ...host, ...(handshake && { wire: handshake }) })),
  ...(offlineData && { remains: offlineData }),
})

export const fromRecordedObservation = ({ hosts, remains, ...others }: RecordedObservation): Observed => ({
  ...others,
  hosts: hosts.map(({ wire, ...host }) => ({ ...host, ...(wire && { handshake: wire }) })),
  ...(remains && { offlineData: remains }),
})

/** A hook's command may hold secrets. */
const hideHook = (command: string): string => (command === '' ? '' : NOT_SHOWN)

const withoutSecrets = <T>(value: T): T => hideSecretsIn(value, []) as T

/** `path` holds the keys that lead to the value, which show what kind of text it is. */
const hideSecretsIn = (value: unknown, path: readonly string[]): unknown => {
  if (typeof value === 'string') return hideSecretsInText(value, path)
  if (Array.isArray(value)) {
    const all: readonly unknown[] = value
    return path.at(-1) === 'argv'
      ? hideSecretsInArguments(all as readonly string[])
      : all.map((one) => hideSecretsIn(one, path))
  }
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [name, hideSecretsIn(inner, [...path, name])]),
  )
}

const hideSecretsInText = (text: string, path: readonly string[]): string => {
  if (text.startsWith('-----BEGIN CERTIFICATE-----')) return text
  if (path.at(-1) === 'lines' && path.at(-2) === 'config') return redactConfigLines(text)
  if (path.at(-1) === 'systemdSettings') return redactSetting(text)
  const isUnit = path.at(-1) === 'unitText' || (path.at(-1) === 'text' && path.at(-2) === 'unit')
  return isUnit ? redactUnitLines(text.split('\n')).join('\n') : redactText(text)
}

/**
 * Hides possible secrets in a command line. After the binary, an argument that is neither a flag nor a flag's
 * value is always hidden.
 */
const hideSecretsInArguments = (args: readonly string[]): readonly string[] =>
  args.map((arg, index) => {
    if (index === 0 || arg.startsWith('-')) return redactText(arg)
    const previous = args[index - 1] ?? ''
    return previous.startsWith('-') && !previous.includes('=') ? redactValue(previous, arg) : NOT_SHOWN
  })
