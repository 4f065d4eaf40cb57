/** Plans the `defrag` operation, which defragments one member at a time. */
import { type Desired, layoutOf } from '../../cluster/desired.js'
import { type Member, faultTolerance, quorumOf } from '../../cluster/member.js'
import { type MemberStatus, type Observed, clusterNamed } from '../../cluster/observed.js'
import {
  MIN_DEFRAG_THRESHOLD,
  MIN_UNUSED_SHARE,
  isNearQuota,
  NEAR_QUOTA_ADVICE,
  spaceForDefragment,
  inMebibytes,
} from '../../cluster/sizes.js'
import { OUTDATED_LIST_ADVICE } from '../../cluster/status/raft-members.js'
import { type Message, ofMember } from '../../message.js'
import { count } from '../../text.js'
import { refusalOfDivergence, blocked } from '../blocked.js'
import { alarmFindings } from '../checks/alarms.js'
import { authenticationFindings, deniesAccess } from '../checks/authentication.js'
import { deletedDataFindings } from '../checks/database.js'
import { oldDataAdvice } from '../checks/old-data-advice.js'
import { downtimeFindings } from '../downtime.js'
import { when, withSubject } from '../findings.js'
import { membersWithOutdatedList } from '../members/outdated-list.js'
import {
  DEPLOY_FIRST_ADVICE,
  ABOUT_CLUSTER,
  aboutMembers,
  type Finding,
  type Plan,
  type QuorumPlan,
} from '../plan.js'
import { membersIn } from '../stage.js'
import { describeThreshold } from '../stages/defrag.js'
import { summariseEarlierTurns } from '../stages/finish-turns.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { hasNoSpaceAlarm, recoversFromNoSpace, estimateDefragGain } from '../state/database.js'
import { membershipDifferences } from '../state/member-list.js'
import { membersNearQuota, quotaOfMember } from '../warnings/risks.js'

/**
 * Reports why no member may be taken out of service: another member is missing or down, or denies access.
 * `work` and `done` are message parts, as in "needs the role root to WORK" and "no member is DONE".
 */
export const wholeClusterFindings = (
  desired: Desired,
  observed: Observed,
  { work, done }: { readonly work: string; readonly done: string },
): readonly Finding[] => {
  const { cluster } = observed
  const denied = authenticationFindings(observed, work)
  if (cluster === undefined) {
    const next = 'check the services on the hosts (the health operation shows more), or check hosts'
    const noAnswer = {
      kind: 'no-member-answers' as const,
      about: ABOUT_CLUSTER,
      problem: 'no member answers',
      next,
    }
    return [...(denied.length > 0 ? denied : [noAnswer]), ...silentFindings(desired, observed, done)]
  }
  return [
    ...membershipDifferences(desired, cluster).map(({ kind, about, detail }) => ({
      kind,
      about,
      problem: detail,
      ...(['learner', 'never-started'].includes(kind)
        ? { next: 'run deploy first, which finishes adding it', advice: DEPLOY_FIRST_ADVICE }
        : kind === 'peer-url-differs'
          ? {
              next: 'if a deploy was changing its address or giving it TLS, run that again first; otherwise correct its line in hosts',
            }
          : {
              next: `list exactly the members of the cluster in hosts: no member is ${done} while another one may be down`,
            }),
    })),
    ...denied,
    ...silentFindings(desired, observed, done),
    // While a member is out of service, the others must be able to work without it.
    ...membersWithOutdatedList(observed).map(({ member, says }) => ({
      kind: 'old-members' as const,
      about: aboutMembers(member),
      problem: says,
      next: OUTDATED_LIST_ADVICE,
      advice: DEPLOY_FIRST_ADVICE,
    })),
  ]
}

export const defragFindings = (
  desired: Desired,
  observed: Observed,
  toDefragment: readonly string[],
): readonly Finding[] => {
  const { cluster } = observed
  const clusterFindings = wholeClusterFindings(desired, observed, {
    work: 'defragment members',
    done: 'defragmented',
  })
  if (cluster === undefined) return clusterFindings
  return [
    ...clusterFindings,
    ...fullDatabaseFindings(desired, observed),
    ...alarmFindings({
      ...cluster,
      alarms: (cluster.alarms ?? []).filter(({ alarm }) => alarm !== 'NOSPACE'),
    }),
    ...desired.members.flatMap((member) => defragHostFindings(desired, observed, member, toDefragment)),
    ...downtimeFindings(desired.roll, {
      members: toDefragment,
      voters: desired.members.length,
      cause: 'does not respond while it is defragmented',
      effect: 'may stop reads and writes',
    }),
  ]
}

const fullDatabaseFindings = ({ defrag }: Desired, observed: Observed): readonly Finding[] => {
  const { cluster } = observed
  if (defrag.recoverSpace || !hasNoSpaceAlarm(observed)) return []
  const raised = (cluster?.alarms ?? []).filter(({ alarm }) => alarm === 'NOSPACE')
  return raised.map(({ memberId }) => {
    const listed = cluster?.members.find(({ id }) => id === memberId)
    const name = listed?.name || memberId
    const { dbSize = 0 } = cluster?.statuses?.find(({ member }) => member === name) ?? {}
    const quota = quotaOfMember(observed, name)
    const cause = listed
      ? `its database is full: ${inMebibytes(dbSize)}${quota === Infinity ? '' : ` of a quota of ${inMebibytes(quota)}`}`
      : 'is no longer a member, but its alarm is still raised'
    return {
      kind: 'database-full' as const,
      about: aboutMembers(name),
      problem: `${cause}, and the cluster accepts no writes (the alarm NOSPACE)`,
      next: 'run defrag with recover-space: true, which compacts the history, defragments every member and disarms the alarm; plan-defrag with the same input shows the steps first',
      advice: { set: { 'recover-space': 'true' } },
    }
  })
}

/** No member is replaced under a NOSPACE alarm either, so this is the only fix if a member is lost. */
const MANUAL_DEFRAG_ADVICE =
  '; if it cannot come back soon, free the space on the others with etcdctl (docs/defragmentation.md)'

/** Reports members that returned no status, except those that only reject our certificate. */
const silentFindings = (
  { members }: Desired,
  { cluster, silentMembers = [], hosts }: Observed,
  done: string,
): readonly Finding[] =>
  members
    .filter(({ name }) => !cluster?.statuses?.some(({ member }) => member === name))
    .filter(({ name }) => !deniesAccess({ silentMembers }, name))
    .map(({ name }) => {
      const state = hosts.find(({ member }) => member === name)?.service.activeState ?? 'unknown'
      const why = silentMembers.find(({ member }) => member === name)?.reason
      return {
        kind: 'member-down' as const,
        about: aboutMembers(name),
        problem:
          state === 'active'
            ? `does not answer${why === undefined ? '' : ` (${why})`}`
            : `its service is ${state}`,
        next: `check its journal and bring it back first: no member is ${done} while another one is down${hasNoSpaceAlarm({ cluster }) ? MANUAL_DEFRAG_ADVICE : ''}`,
        down: true,
      }
    })

const defragHostFindings = (
  desired: Desired,
  observed: Observed,
  { name }: Member,
  toDefragment: readonly string[],
): readonly Finding[] => {
  const layout = layoutOf(desired, { name })
  const host = observed.hosts.find(({ member }) => member === name)
  const about = aboutMembers(name)
  if (host === undefined || !toDefragment.includes(name)) return []
  // etcd may exit if it cannot create the new database file.
  if (host.process && host.deletedOpenFile?.isRewritable === false)
    return withSubject(about, deletedDataFindings(desired, observed, host))
  if (!host.hasMemberData) {
    const next =
      'set data-dir to its data directory: the new database is written beside the old one, and needs space there'
    return [{ kind: 'data-missing', about, problem: `its data is not in ${layout.dataDir}`, next }]
  }
  // The size after a compaction is unknown, so a recovery is refused only if even an empty database cannot
  // fit.
  const compacts = recoversFromNoSpace(desired, observed)
  const [free, minBytes] = [host.dataDir.availableBytes, spaceForDefragment(0)]
  const maxBytes = spaceNeededBy(observed, name)
  if (free >= (compacts ? minBytes : maxBytes)) return []
  const needed = compacts
    ? `at least ${inMebibytes(minBytes)}, and up to ${inMebibytes(maxBytes)},`
    : inMebibytes(maxBytes)
  const problem = `${layout.dataDir} has ${inMebibytes(free)} free, and ${needed} are needed: etcd writes the new database beside the old one`
  const next = `free up space there${oldDataAdvice(host, layout, host.dataDir)}`
  return [{ kind: 'no-space', about, problem, next }]
}

/** Returns the free bytes that a member needs to defragment all that its database has in use now. */
const spaceNeededBy = ({ cluster }: Observed, name: string): number =>
  spaceForDefragment(cluster?.statuses?.find(({ member }) => member === name)?.dbSizeInUse ?? 0)

/** Warns of each disk on which the new database fits only if the compaction frees enough. */
const tightDiskWarnings = (desired: Desired, observed: Observed): readonly Message[] =>
  observed.hosts.flatMap(({ member, dataDir: { availableBytes: free } }) =>
    when(
      free < spaceNeededBy(observed, member),
      ofMember(
        member,
        `${layoutOf(desired, { name: member }).dataDir} has ${inMebibytes(free)} free, and up to ${inMebibytes(spaceNeededBy(observed, member))} are needed: unless the compaction frees enough, the run stops there with the history deleted; to be sure, free up space there first`,
      ),
    ),
  )

/** Warns of databases that will still be near their quota after the defragmentation. */
const stillFullWarnings = (
  { defrag }: Desired,
  observed: Observed,
  toDefragment: readonly string[],
): readonly Message[] => {
  const nearNames = membersNearQuota(observed)
  const nearStatuses = (observed.cluster?.statuses ?? []).filter(({ member }) => nearNames.includes(member))
  const wouldShrink = ({ member, dbSize = 0, dbSizeInUse = dbSize }: MemberStatus): boolean =>
    !isNearQuota(dbSizeInUse, quotaOfMember(observed, member))
  const stillFull = nearStatuses.filter(
    (status) => !toDefragment.includes(status.member) || !wouldShrink(status),
  )
  const meetsMinThreshold = ({ dbSize = 0, dbSizeInUse = dbSize }: MemberStatus): boolean =>
    dbSizeInUse <= (1 - MIN_UNUSED_SHARE) * dbSize
  const { next, advisedFlags } = stillFull.every((status) => wouldShrink(status) && meetsMinThreshold(status))
    ? {
        next: `run the defrag operation with defrag-threshold: ${MIN_DEFRAG_THRESHOLD}`,
        advisedFlags: undefined,
      }
    : NEAR_QUOTA_ADVICE
  const recoverSpaceHint = defrag.recoverSpace
    ? '; recover-space deletes history only once the alarm NOSPACE is raised'
    : ''
  return when(stillFull.length > 0, {
    text: `${stillFull.map(({ member }) => member).join(', ')}: the database stays at 80 % or more of its quota, so no member can be restarted${recoverSpaceHint}; ${next}`,
    advisedFlags,
  })
}

/**
 * Plans the defragmentation of databases with enough unused space, or refuses it. With `recover-space`, a
 * full database is also compacted, and its alarm disarmed.
 */
export const planDefrag = (desired: Desired, observed: Observed): Plan => {
  const { cluster, hosts } = observed
  const refusal = refusalOfDivergence(observed)
  if (refusal) return refusal
  const stages = planStages({ ...NO_WORK, desired, observed, skipsVerify: false })
  const toDefragment = membersIn(stages, 'defragment')
  const findings = defragFindings(desired, observed, toDefragment)
  if (findings.length > 0) return blocked('no member can be defragmented now', { findings })
  const clusterName = clusterNamed(cluster?.clusterId ?? '')
  const notes = (cluster?.statuses ?? [])
    .filter(({ member }) => !toDefragment.includes(member))
    .map(
      (status) =>
        `${status.member} is skipped: ${estimateDefragGain(desired.defrag.threshold, status).clause}`,
    )
  const warnings = recoversFromNoSpace(desired, observed)
    ? tightDiskWarnings(desired, observed)
    : stillFullWarnings(desired, observed, toDefragment)
  const limit = `defrag-threshold: ${describeThreshold(desired.defrag.threshold)}`
  return {
    kind: 'ready',
    stages,
    summary:
      toDefragment.length === 0
        ? `${stages.length === 0 ? 'nothing to change' : summariseEarlierTurns(stages)}: no database of ${clusterName} has enough unused space to defragment (${limit})`
        : `${recoversFromNoSpace(desired, observed) ? 'recover the full database: compact, disarm the alarm NOSPACE, and ' : ''}defragment ${toDefragment.length} of ${count(desired.members.length, 'member')} of ${clusterName}, one at a time`,
    units: hosts.map(({ member, service }) => ({ member, text: service.unit?.text ?? '' })),
    clusterId: cluster?.clusterId,
    quorum: toDefragment.length > 0 ? defragQuorumPlan(desired.members.length) : undefined,
    ...(notes.length > 0 && { notes }),
    ...(warnings.length > 0 && { warnings }),
  }
}

/**
 * Returns the quorum for `voters`, with a note on what a defragmentation interrupts. A member that is being
 * defragmented keeps writing its WAL, but serves no client.
 */
const defragQuorumPlan = (voters: number): QuorumPlan => {
  const [quorum, tolerance] = [quorumOf(voters), faultTolerance(voters)]
  const heldNote = `1 at a time does not respond while it is defragmented, quorum ${quorum} held`
  const note =
    tolerance > 0 ? heldNote : `quorum ${quorum}: reads and writes may stop for as long as each takes`
  return { voters, quorum, tolerance, note: `${count(voters, 'voter')}, ${note}` }
}
