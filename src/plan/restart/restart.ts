/**
 * Plans `restart` and `reboot`. A "turn" is the restart of one member, with its hooks and health checks. A
 * "frozen" member has a process that does not answer. If suspended processes cost the quorum, the run only
 * resumes them (the stage `thaw`).
 */
import { type Desired, layoutOf } from '../../cluster/desired.js'
import { faultTolerance, quorumOf } from '../../cluster/member.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { NEAR_QUOTA_ADVICE } from '../../cluster/sizes.js'
import { ofMember } from '../../message.js'
import { count } from '../../text.js'
import { formatAge } from '../../time/format.js'
import { hiddenEditWarnings } from '../adopted/hidden-edits.js'
import { containerFindings } from '../adopted/unmanaged.js'
import { blockedIfAny, refusalOfDivergence, blocked } from '../blocked.js'
import { alarmFindings } from '../checks/alarms.js'
import { frozenHosts } from '../checks/frozen.js'
import { linkFindings } from '../checks/links.js'
import { wholeClusterFindings } from '../data/defrag.js'
import { downtimeFindings } from '../downtime.js'
import { when, withSubject } from '../findings.js'
import {
  aboutMembers,
  DEPLOY_FIRST_ADVICE,
  type Finding,
  type Plan,
  type QuorumPlan,
  subjectName,
} from '../plan.js'
import {
  describeSnapshotObstacle,
  outdatedListRiskFindings,
  raftSnapshotsNeeded,
  snapshotObstacle,
} from '../release/raft-snapshots.js'
import { membersIn, type Stage } from '../stage.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import {
  bootFactsOf,
  describeEdits,
  frozenMembersIn,
  pendingRelease,
  recentRestartMarker,
  type RestartTurn,
  restartTurns,
  unknownRebootNeedWarning,
} from '../stages/restart-turns.js'
import { listUnits } from '../warnings/dependents.js'
import { membersNearQuota } from '../warnings/risks.js'
import { restartObstacleFindings } from './start-obstacles.js'
import {
  downServiceFindings,
  neighbourFindings,
  neighbourRemarks,
  disabledServiceFindings,
} from './neighbours.js'

/** Plans a restart of the members, or a reboot of their hosts, or refuses it. */
export const planRestart = (desired: Desired, observed: Observed, now: Date): Plan => {
  const refusal =
    refusalOfDivergence(observed) ??
    blockedIfAny(
      'this action cannot start members in containers, nor tell that they would come back',
      containerFindings(observed),
    ) ??
    blockedIfAny('not every host has an etcd service', absentServiceFindings(desired, observed))
  if (refusal) return refusal
  const turns = restartTurns(desired, observed)
  const toRestart = turns.map(({ member }) => member)
  const stages = plannedRestartStages(desired, observed, toRestart)
  if (membersIn(stages, 'thaw').length > 0) return planThaw(observed, stages)
  // Frozen members can be restarted only if no stage precedes the restart: such stages need all members.
  const frozenToRestart = stages[0]?.kind === 'restart' ? frozenMembersIn(turns) : []
  const canBeChecked = observed.cluster !== undefined || frozenToRestart.length > 0
  const findings = [
    ...clusterStateFindings(desired, observed),
    ...(toRestart.length > 0 && canBeChecked ? restartBlockers(desired, observed, toRestart, now) : []),
  ]
  if (!findings.every((finding) => isFixedByRestart(frozenToRestart, finding)))
    return blocked(`no ${desired.reboot ? 'host can be rebooted' : 'member can be restarted'} now`, {
      findings,
    })
  const remarks = Object.entries(restartRemarks(desired, observed, turns))
  return {
    kind: 'ready',
    stages,
    summary: summariseRestart(desired, observed, turns, stages),
    units: [],
    clusterId: observed.cluster?.clusterId,
    quorum: toRestart.length > 0 ? restartQuorumPlan(desired) : undefined,
    ...Object.fromEntries(remarks.filter(([, lines]) => lines.length > 0)),
  }
}

const isFixedByRestart = (frozenNames: readonly string[], { kind, about }: Finding): boolean =>
  kind === 'no-member-answers'
    ? frozenNames.length > 0
    : kind === 'member-down' && frozenNames.includes(subjectName(about))

const planThaw = ({ cluster }: Observed, stages: readonly Stage[]): Plan => ({
  kind: 'ready',
  stages: stages.filter(({ kind }) => kind === 'thaw' || kind === 'verify'),
  summary: `resume ${count(membersIn(stages, 'thaw').length, 'suspended member')} to restore the quorum`,
  units: [],
  clusterId: cluster?.clusterId,
  warnings: [
    'this run restarts no member, because the checks before a restart need a quorum; if you still need a restart afterwards, run the restart operation again',
  ],
})

/** Reports the hosts that have nothing to restart, which is not the same as a member that is down. */
const absentServiceFindings = (desired: Desired, { hosts }: Observed): readonly Finding[] =>
  hosts
    .filter(({ service }) => service.loadState === 'not-found')
    .map(({ member }) => ({
      kind: 'no-service' as const,
      about: aboutMembers(member),
      problem: `it has no service ${layoutOf(desired, { name: member }).serviceName}`,
      next: 'if its member is not set up yet, run deploy; otherwise check hosts and service-name',
    }))

/** Omits the `save-snapshots` stage if no member restarts, because only a restart needs raft snapshots. */
const plannedRestartStages = (desired: Desired, observed: Observed, toRestart: readonly string[]) => {
  const stages = planStages({ ...NO_WORK, desired, observed, skipsVerify: false }).filter(
    ({ kind }) => kind !== 'save-snapshots' || toRestart.length > 0,
  )
  return stages.every(({ kind }) => kind === 'verify') ? [] : stages
}

/** Reports what fails the run even if no member restarts: a member is missing, or a host is shutting down. */
const clusterStateFindings = (desired: Desired, observed: Observed): readonly Finding[] => [
  ...wholeClusterFindings(desired, observed, { work: 'restart members one at a time', done: 'restarted' }),
  ...alarmFindings(observed.cluster),
  ...downServiceFindings(desired, observed),
  ...observed.hosts.flatMap(({ member }) =>
    when(bootFactsOf(observed, member).isShuttingDown, {
      kind: 'host-shutting-down',
      about: aboutMembers(member),
      problem: 'its host is shutting down',
      next: 'wait until it is back',
    }),
  ),
]

/** Reports what prevents the restart of the given members, or the reboot of their hosts. */
const restartBlockers = (
  desired: Desired,
  observed: Observed,
  toRestart: readonly string[],
  now: Date,
): readonly Finding[] => {
  const { members, roll, reboot, operation } = desired
  // A member that is down is reported elsewhere, and has no process to compare its files with.
  const runningNames = observed.hosts.flatMap(({ member, process }) =>
    process && toRestart.includes(member) ? member : [],
  )
  return [
    ...runningNames.flatMap((name) =>
      withSubject(aboutMembers(name), restartObstacleFindings(desired, observed, name, now)),
    ),
    ...(reboot ? neighbourFindings(observed, toRestart) : []),
    ...observed.hosts
      .filter(({ member }) => toRestart.includes(member) && roll.beforeMember === '')
      .flatMap((host) => disabledServiceFindings(desired, host, bootFactsOf(observed, host.member))),
    ...linkFindings(
      desired,
      observed,
      new Map(),
      frozenHosts(observed).map(({ member }) => member),
    ),
    ...membersNearQuota(observed).map((name) => ({
      kind: 'near-quota' as const,
      about: aboutMembers(name),
      problem: 'its database holds 80 % or more of its quota',
      ...NEAR_QUOTA_ADVICE,
    })),
    ...outdatedListRiskFindings(desired, observed, toRestart, DEPLOY_FIRST_ADVICE),
    ...downtimeFindings(roll, {
      members: toRestart,
      voters: members.length,
      cause: `is down during its ${operation}`,
    }),
  ]
}

/** Returns the plan's notes, warnings and client effects about skipped members and side effects. */
const restartRemarks = (desired: Desired, observed: Observed, turns: readonly RestartTurn[]) => {
  const { reboot, operation } = desired
  const hasTurn = (name: string): boolean => turns.some(({ member }) => member === name)
  const hostsToRestart = observed.hosts.filter(({ member }) => hasTurn(member))
  const skipped = observed.hosts.flatMap(({ member }) =>
    hasTurn(member) ? [] : bootFactsOf(observed, member),
  )
  const serviceRemarks = reboot
    ? hostsToRestart.map((host) => neighbourRemarks(host, bootFactsOf(observed, host.member)))
    : []
  const neededSnapshots = turns.length > 0 ? raftSnapshotsNeeded(observed) : undefined
  const obstacle = neededSnapshots && snapshotObstacle(desired, observed)
  const editRemarks = turns.flatMap(({ member, edits }) => (edits ? describeEdits(member, edits) : []))
  return {
    clientEffects: serviceRemarks.flatMap(({ clientEffects }) => clientEffects),
    notes: [
      ...skipped.flatMap((facts) => {
        const [marker, { member, need }] = [recentRestartMarker(facts), facts]
        if (marker?.hadEffect)
          return ofMember(
            member,
            `had its ${operation} ${formatAge(Math.max(0, marker.ageMs))} ago, in a run that did not finish`,
          )
        return need?.answer === 'no' ? ofMember(member, `needs no reboot: ${need.reason}`) : []
      }),
      ...hostsToRestart.flatMap((host) => {
        const change = pendingRelease(observed, host)
        return change ? ofMember(host.member, `runs etcd ${change.from}, and will start as ${change.to}`) : []
      }),
      ...(reboot ? [] : editRemarks),
    ],
    warnings: [
      // A restart is meant to apply edited files, but the user of a reboot may not know of the edits.
      ...(reboot ? editRemarks : []),
      ...hiddenEditWarnings(hostsToRestart, observed),
      ...undecidedHosts(desired, observed, turns).map(unknownRebootNeedWarning),
      ...observed.hosts
        .map(({ member }) => bootFactsOf(observed, member))
        .flatMap(({ member, stillDown }) =>
          stillDown
            ? ofMember(
                member,
                `these services have been down since its reboot, and must be running before the run continues: ${listUnits(stillDown.map(({ unit }) => unit))}`,
              )
            : [],
        ),
      ...serviceRemarks.flatMap(({ warnings }) => warnings),
      ...(obstacle ? [describeSnapshotObstacle(neededSnapshots, obstacle)] : []),
    ],
  }
}

/** Returns the facts of the hosts that are skipped because it is unknown whether they need a reboot. */
const undecidedHosts = ({ reboot, members }: Desired, observed: Observed, turns: readonly RestartTurn[]) =>
  members
    .filter(({ name }) => reboot?.when === 'needed' && !turns.some(({ member }) => member === name))
    .map(({ name }) => bootFactsOf(observed, name))
    .filter((facts) => facts.need?.answer !== 'no' && !recentRestartMarker(facts)?.hadEffect)

const summariseRestart = (
  desired: Desired,
  observed: Observed,
  turns: readonly RestartTurn[],
  stages: readonly Stage[],
): string => {
  const { operation, members, reboot } = desired
  const clusterName = clusterNamed(observed.cluster?.clusterId)
  const unknown = undecidedHosts(desired, observed, turns).map(({ member }) => member)
  const unknownClause =
    unknown.length > 0 ? `; ${unknown.join(', ')} cannot tell whether a reboot is needed` : ''
  if (turns.length > 0) {
    const share = `${turns.length} of ${count(members.length, reboot ? 'host' : 'member')}`
    return `${operation} ${turns[0]?.ifNeeded ? 'up to ' : ''}${share} of ${clusterName}, one at a time${unknownClause}`
  }
  const noNeed = reboot
    ? `no host of ${clusterName} needs a reboot`
    : `no member of ${clusterName} has a crash to accept`
  return stages.length === 0
    ? `nothing to change: ${noNeed}${unknownClause}`
    : `finish ${membersIn(stages, 'forget-turns').length > 0 ? `the ${operation}` : 'the work'} of an earlier run in ${clusterName}: no member is left${unknownClause}`
}

const restartQuorumPlan = ({ members: { length: voters }, reboot, operation }: Desired): QuorumPlan => {
  const [quorum, tolerance] = [quorumOf(voters), faultTolerance(voters)]
  const effect =
    tolerance > 0
      ? `1 down at a time, quorum ${quorum} held`
      : `quorum ${quorum}: writes stop for as long as each ${operation} takes`
  const limit = reboot ? `; each host has ${formatAge(reboot.timeoutMs)} to come back (reboot-timeout)` : ''
  return { voters, quorum, tolerance, note: `${count(voters, 'voter')}, ${effect}${limit}` }
}
