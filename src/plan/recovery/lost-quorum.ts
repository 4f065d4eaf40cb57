import type { Desired, MemberLayouts } from '../../cluster/desired.js'
import type { Observed, OfflineData } from '../../cluster/observed.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { count } from '../../text.js'
import { blocked } from '../blocked.js'
import { ABOUT_CLUSTER, aboutMembers, type Finding, type Plan, bringsMembersBack } from '../plan.js'
import { whyNotForceable } from '../state/adopted.js'
import { databaseAheadFinding } from '../state/database-ahead.js'
import { type Survivors, survivorsOfLostQuorum, hasNewerLog } from '../state/survivors.js'

const DOCS = 'docs/lost-quorum.md'

/**
 * Returns the options after a lost quorum, the best first, each with what it loses. Returns none if there is
 * a quorum, or if it may still return.
 */
export const recoveryOptions = (
  desired: Pick<Desired, 'members' | 'leaving'> & MemberLayouts,
  observed: Observed,
): readonly Finding[] => {
  const survivors = survivorsOfLostQuorum(desired, observed)
  if (survivors === undefined) return []
  const { votersWithData, missing, unstarted } = survivors
  const [newest, ...others] = votersWithData
  const ahead =
    newest &&
    databaseAheadFinding(desired, {
      survivor: newest,
      votersWithData,
      gone: unlistedMembers(survivors, observed),
    })
  const secondOption = `second option, if ${missing.length === 0 ? `${unstarted.join(' and ')} cannot be started` : 'the missing members are permanently lost'}`
  return [
    losslessOption(survivors),
    ...(ahead
      ? [{ ...ahead, kind: 'option-restore-database' as const, next: `${secondOption}: ${ahead.next}` }]
      : []),
    ...(newest === undefined || ahead
      ? []
      : [
          {
            kind: 'option-force-new-cluster' as const,
            about: aboutMembers(newest.member),
            problem: `holds the most recent data (${describeExtent(newest)})${others.map((entry) => describeComparison(entry, newest)).join('')}; a cluster rebuilt from it keeps all of that, and ${describeLostWrites(missing)}`,
            next: `${secondOption}: ${howToRebuild(newest.member, survivors, observed)}`,
          },
        ]),
    {
      kind: 'option-restore-snapshot',
      about: ABOUT_CLUSTER,
      problem: 'restoring a snapshot loses everything that was written after it was taken',
      next: 'last option, if no member has usable data: see docs/restore.md',
    },
  ]
}

const unlistedMembers = ({ missing }: Survivors, { hosts }: Observed): readonly string[] =>
  missing.filter((name) => !hosts.some((host) => host.member === name))

const losslessOption = ({ votersWithData, missing, unstarted, quorum }: Survivors): Finding => {
  const more = quorum - votersWithData.length
  return missing.length === 0
    ? {
        kind: 'option-start-added-member',
        about: ABOUT_CLUSTER,
        problem: `has no quorum of ${quorum}, because ${unstarted.join(' and ')} ${unstarted.length === 1 ? 'was' : 'were'} added and never started`,
        next: 'first option: start etcd there with the settings that etcdctl member add printed',
      }
    : {
        kind: 'option-bring-members-back',
        about: ABOUT_CLUSTER,
        problem: `has lost its quorum of ${quorum}; no write is lost if ${count(more, 'more member')} ${more === 1 ? 'comes' : 'come'} back with ${more === 1 ? 'its' : 'their'} data`,
        next: `first option: bring back the disk or host of ${missing.join(' or ')}, and start etcd there`,
      }
}

export const describeLostWrites = (missing: Survivors['missing']): string =>
  missing.length === 0 ? 'nothing is lost' : `writes that only ${missing.join(' and ')} had are lost`

/**
 * Blocks a deploy whose quorum cannot return, and adds the recovery options. A plan stays as it is if
 * `force-new-cluster` is set, or if it brings members back.
 */
export const withRecoveryOptions = (plan: Plan, desired: Desired, observed: Observed): Plan => {
  const options =
    desired.operation === 'deploy' && desired.forceNewCluster === undefined
      ? recoveryOptions(desired, observed)
      : []
  if (options.length === 0 || (plan.kind === 'ready' && bringsMembersBack(plan))) return plan
  return plan.kind === 'blocked'
    ? { ...plan, findings: [...plan.findings, ...options] }
    : blocked('the cluster has lost its quorum', { findings: options })
}

/** Describes how far a member's data goes: "log up to term 3, index 120; revision 61". */
export const describeExtent = ({ last, revision }: OfflineData): string =>
  [
    last === undefined
      ? 'the end of its log could not be read'
      : `log up to term ${last.term}, index ${last.index}`,
    ...(revision === undefined ? [] : [`revision ${revision}`]),
  ].join('; ')

const describeComparison = (entry: OfflineData, newest: OfflineData): string =>
  `, ${hasNewerLog(newest, entry) ? 'ahead of' : 'level with'} ${entry.member} (${describeExtent(entry)})`

const howToRebuild = (member: string, survivors: Survivors, observed: Observed): string => {
  const { clusterId } = survivors
  const survivor = observed.hosts.find((host) => host.member === member)
  const config = survivor && unitSettings(survivor)?.configFile
  const why = config ? `etcd reads only ${config.path}` : survivor && whyNotForceable(survivor)
  if (why !== undefined)
    return `rebuild it by hand, because ${why}; see docs/existing-clusters.md#rebuild-from-one-member`
  const gone = unlistedMembers(survivors, observed)
  const inputs =
    gone.length === 0
      ? `force-new-cluster: ${member} and confirm: ${clusterId}`
      : `force-new-cluster: ${member}, confirm: ${clusterId} and gone-members: ${gone.join(', ')}, and leave those members out of hosts`
  return `deploy with ${inputs}; see ${DOCS}`
}
