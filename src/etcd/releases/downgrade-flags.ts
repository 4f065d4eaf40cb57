/** Translates the flags of a later minor version into their equivalents in the previous one. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { compareMinors } from '../../cluster/version.js'
import { isGoFalse } from '../flags/catalogue.js'
import { firstMinorWith, KNOWN_FLAGS } from '../flags/check-flag.js'
import { canonicalValue } from '../settings/config-keys.js'
import { FEATURE_GATES_FLAG, gateName, successorOf, UNUSED_BY_MEMBERS } from './upgrade-flags.js'

/** Feature gates that came after 3.6, with their first minor (server/features/etcd_features.go). */
export const LATER_GATES: ReadonlyMap<string, string> = new Map([
  ['FastLeaseKeepAlive', '3.7'],
  ['PriorityRequest', '3.7'],
])

/** Values that match the fixed behavior of the minor versions before the flag, and so need no translation. */
const FORMER_BEHAVIOR: ReadonlyMap<string, string> = new Map([
  ['log-format', 'json'],
  ['max-learners', '1'],
  ['warning-unary-request-duration', '300ms'],
  ['experimental-warning-unary-request-duration', '300ms'],
])

/** Checks whether a release is of an older minor than `minor` (X.Y). False if either is missing. */
const predates = (version: string, minor: string | undefined): boolean =>
  version !== '' && minor !== undefined && compareMinors(version, `${minor}.0`) < 0

const gatesIn = (value: string): readonly string[] => value.split(',').filter((gate) => gate.trim() !== '')

/** Checks whether a release lacks the gate of an entry `NAME=VALUE`, or has no gates at all. */
const lacksGate = (version: string, gate: string): boolean =>
  predates(version, LATER_GATES.get(gateName(gate)) ?? firstMinorWith(FEATURE_GATES_FLAG))

/** Checks whether a flag, or a feature gate in its value, came only with a later minor than `version`. */
export const isTooNew = (version: string, { name, value }: EtcdFlag): boolean =>
  predates(version, firstMinorWith(name)) ||
  (name === FEATURE_GATES_FLAG && gatesIn(value).some((gate) => lacksGate(version, gate)))

/**
 * Returns the equivalent flags in release `version` for a flag that is too new for it; an empty list if none
 * are needed. Returns undefined if the effect would be lost, or if the value is unknown.
 */
export const translateForDowngrade = (
  version: string,
  { name, value }: { readonly name: string; readonly value: string | undefined },
): readonly EtcdFlag[] | undefined => {
  if (UNUSED_BY_MEMBERS.test(name)) return []
  if (value === undefined) return undefined
  if (name === FEATURE_GATES_FLAG) return translateGatesForDowngrade(version, gatesIn(value))
  if (value === '' || FORMER_BEHAVIOR.get(name) === canonicalValue({ name, value })) return []
  const earlier = `experimental-${name}`
  const isKnown = firstMinorWith(earlier) !== undefined && !predates(version, firstMinorWith(earlier))
  return isKnown ? [{ name: earlier, value }] : undefined
}

/** Translates feature gates for a downgrade. Those that the release has stay together in one flag. */
const translateGatesForDowngrade = (
  version: string,
  gates: readonly string[],
): readonly EtcdFlag[] | undefined => {
  const staying = gates.filter((gate) => !lacksGate(version, gate))
  const flags = gates.filter((gate) => lacksGate(version, gate)).map(flagsForGate)
  if (!flags.every((some) => some !== undefined)) return undefined
  return [
    ...(staying.length > 0 ? [{ name: FEATURE_GATES_FLAG, value: staying.join(',') }] : []),
    ...flags.flat(),
  ]
}

/** Returns the flag that a gate has replaced, none for a new feature that is off, and else undefined. */
const flagsForGate = (gate: string): readonly EtcdFlag[] | undefined => {
  const value = gate.slice(gate.indexOf('=') + 1).trim()
  const name = KNOWN_FLAGS.find((flag) => {
    const successor = successorOf({ name: flag, value: 'true' })
    return successor?.name === FEATURE_GATES_FLAG && gateName(successor.value) === gateName(gate)
  })
  if (name !== undefined) return [{ name, value }]
  // AllBeta=false also disables features that older minors have enabled.
  return isGoFalse(value) && gateName(gate) !== 'AllBeta' ? [] : undefined
}

/** Returns a flag in the form that `version` accepts. One that cannot be translated stays, and is refused. */
export const translateIfTooNew = (version: string, flag: EtcdFlag): readonly EtcdFlag[] =>
  (isTooNew(version, flag) && translateForDowngrade(version, flag)) || [flag]
