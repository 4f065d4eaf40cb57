/**
 * Keeps a pinned `version` from undoing a patch that an adopted member's own tool or package has installed
 * since. The member would lose its fixes, and get a drop-in that hides that tool's later updates too.
 */
import type { TargetState } from '../../cluster/target.js'
import { highestVersion, isDowngrade, minorOf } from '../../cluster/version.js'
import type { MemberChange } from '../changes.js'
import { aboutInput, type Finding } from '../plan.js'
import { installationOn } from '../state/installation.js'

/** Returns the version of the other tool's binary; empty if there is none. */
const foreignVersion = ({ host }: MemberChange): string => installationOn(host).foreignBinary?.version ?? ''

const startsForeignBinary = ({ host }: MemberChange): boolean =>
  installationOn(host).foreignBinary?.isStarted === true

export const foreignPatchFindings = (
  { release: { version: to }, allowDowngrade }: TargetState,
  changes: readonly MemberChange[],
): readonly Finding[] => {
  const losingPatch = changes.filter(
    (change) =>
      change.restartCauses.has('release') &&
      !change.keepsVersion &&
      startsForeignBinary(change) &&
      minorOf(foreignVersion(change)) === minorOf(to) &&
      isDowngrade([foreignVersion(change)], to),
  )
  // A paused or interrupted run has given a member this release in place of the other tool's.
  const hasBegun = changes.some(
    (change) =>
      !startsForeignBinary(change) &&
      change.host.binaries.etcd?.version === to &&
      !['', to].includes(foreignVersion(change)),
  )
  if (allowDowngrade || hasBegun || losingPatch.length === 0) return []
  const newest = highestVersion(losingPatch.map(foreignVersion))
  const names = losingPatch.map(({ member }) => member.name).join(', ')
  return [
    {
      kind: 'release-unreachable',
      about: aboutInput('version'),
      problem: `${to} is older than etcd ${newest}, which another tool or a package has installed on ${names}`,
      next: `set version, or the variable that it comes from, to ${newest}; to downgrade anyway, set allow-downgrade to true`,
      advice: { set: { 'allow-downgrade': 'true' } },
    },
  ]
}
