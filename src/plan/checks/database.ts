/** A member keeps serving from data files that were deleted, but it cannot start again without them. */
import { shell } from '../../advised-command.js'
import { type Desired, layoutOf } from '../../cluster/desired.js'
import { faultTolerance, quorumOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { countVoters } from '../../cluster/status/answers.js'
import type { ManualFinding } from '../findings.js'
import type { HostCheck } from './space.js'

export const deletedDataFindings = (
  desired: Desired,
  observed: Observed,
  host: HostObserved,
): readonly ManualFinding[] =>
  host.deletedOpenFile && host.process
    ? [
        {
          kind: 'data-missing',
          problem: `${host.deletedOpenFile.path} was deleted while etcd was running, so a restart would lose the member's data`,
          next: adviceOnDeletedData(desired, observed, host),
        },
      ]
    : []

/**
 * A defragmentation copies the open database into a new file, and renames that file to `db`
 * (server/storage/backend/backend.go, defrag). It needs no quorum.
 */
const adviceOnDeletedData = (desired: Desired, { hosts, cluster }: Observed, host: HostObserved): string => {
  const voters = cluster ? countVoters(cluster.members) : desired.members.length
  const intact = hosts.filter(
    ({ member, hasMemberData, deletedOpenFile }) =>
      hasMemberData && !deletedOpenFile && cluster?.statuses?.some((status) => status.member === member),
  )
  const { serviceName } = layoutOf(desired, { name: host.member })
  const replaceAdvice = `run the backup operation, then ${shell`systemctl stop ${serviceName}`} on that host, then the deploy operation, which replaces the member`
  const isReplaceable = intact.length >= quorumOf(voters)
  if (!host.deletedOpenFile?.isRewritable) {
    return isReplaceable
      ? replaceAdvice
      : 'do not stop it: run the backup operation now, then restore that snapshot (docs/restore.md)'
  }
  const defragCommand =
    (cluster?.statuses?.length ?? 0) < voters
      ? 'etcdctl defrag against that member'
      : `the defrag operation${faultTolerance(voters) === 0 ? ' with allow-downtime' : ''}`
  const rewriteAdvice = `run ${defragCommand}, which writes the file again`
  return isReplaceable ? `${rewriteAdvice}; or ${replaceAdvice}` : `do not stop it: ${rewriteAdvice}`
}

export const deletedDataCheck: HostCheck = {
  name: 'data files exist',
  blocks: ['restart', 'start', 'move-or-rewrite-data'],
  // A restore replaces the data.
  find: ({ desired, observed, host }) =>
    desired.operation === 'restore' ? [] : deletedDataFindings(desired, observed, host),
}

/**
 * Narrows the sources of a snapshot to members that have their files, if there are any. Older releases open
 * the database file again to send a snapshot, and hang if it is missing (bbolt tx.go, WriteTo).
 */
export const preferringIntactData = <T extends { readonly host: HostObserved }>(
  sources: readonly T[],
): readonly T[] => {
  const intact = sources.filter(({ host }) => !host.deletedOpenFile)
  return intact.length > 0 ? intact : sources
}
