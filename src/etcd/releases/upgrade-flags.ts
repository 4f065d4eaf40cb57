/** Translates the settings that a release has dropped into those that replace them. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { explainUnknownFlag, findRemoval, whyFlagUnknown } from '../flags/check-flag.js'
import { canonicalValue } from '../settings/config-keys.js'

export const FEATURE_GATES_FLAG = 'feature-gates'

/**
 * Makes members save a raft snapshot before a minor upgrade. A starting member replays its WAL from its
 * latest raft snapshot, and the new release may exit on old entries. So the upgrade first restarts the
 * members with this flag. The 10 entries come from the writes with which etcd-deploy tests the cluster
 * meanwhile.
 *
 * Pass this very object, not a copy. A systemd drop-in lists the flags that later deploys must retain, and
 * ../drop-in/ omits this object from that list, so that the next restart has the earlier count again.
 */
export const TEMPORARY_SNAPSHOT_COUNT: EtcdFlag = { name: 'snapshot-count', value: '10' }

/** Checks whether etcd removed a flag or this value in `version` or earlier. */
export const isRemovedFlag = (version: string, flag: EtcdFlag): boolean =>
  // `removalAdvice` is empty if the flag is unknown because only a later release adds it.
  Boolean(explainUnknownFlag(version, flag)?.removalAdvice)

/**
 * Returns the flag and value that replace a removed flag in later releases, such as a feature gate. Undefined
 * if there is none, or if the flag is off and needs none.
 */
export const successorOf = (flag: EtcdFlag): EtcdFlag | undefined => {
  // The levels of single packages cannot be expressed as one level.
  if (flag.name === 'log-package-levels') return undefined
  const [, name, fixedValue] = /^--([a-z\d-]+)(?:=(.+))?$/.exec(findRemoval(flag.name)?.instead ?? '') ?? []
  if (name === undefined) return undefined
  if (fixedValue === undefined) return { name, value: flag.value }
  const value = canonicalValue(flag)
  if (name === FEATURE_GATES_FLAG) return { name, value: `${gateName(fixedValue)}=${value}` }
  return value === 'false' ? undefined : { name, value: fixedValue }
}

export const gateName = (gate: string): string => gate.split('=')[0]?.trim() ?? ''

/**
 * Checks whether `flags` have a flag with the name of `flag`, whatever its value. For `--feature-gates`, they
 * must name the same gate.
 */
export const isAlreadySetIn = (flags: readonly EtcdFlag[], flag: EtcdFlag): boolean =>
  flags.some(
    ({ name, value }) =>
      name === flag.name &&
      (name !== FEATURE_GATES_FLAG || value.split(',').map(gateName).includes(gateName(flag.value))),
  )

/** Options of the v2 proxy and of discovery, which a member with data never uses. */
export const UNUSED_BY_MEMBERS = /^(?:proxy-|discovery)/

/**
 * Returns the flags that replace a flag which release `version` has dropped; an empty list if the flag had no
 * effect. Returns undefined if its effect would be lost, or if its value is unknown.
 */
export const translateFlag = (
  version: string,
  { name, value }: { readonly name: string; readonly value: string | undefined },
): readonly EtcdFlag[] | undefined => {
  if (UNUSED_BY_MEMBERS.test(name)) return []
  if (value === undefined) return undefined
  const successor = successorOf({ name, value })
  if (successor !== undefined && whyFlagUnknown(version, successor) === undefined) return [successor]
  return ['', 'false', 'off'].includes(canonicalValue({ name, value })) ? [] : undefined
}
