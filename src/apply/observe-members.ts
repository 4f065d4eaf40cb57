import type { Member } from '../cluster/member.js'
import { parseAlarms } from '../cluster/status/alarms.js'
import type { Answer, StatusEntry, AlarmEntry, MemberListed } from '../cluster/status/answers.js'
import { highestVersion } from '../cluster/version.js'
import type { ClusterView, MemberView } from '../engine/driver.js'
import { Failure, retryAfter, listOfProblems } from '../failure.js'
import type { MemberState } from '../host/staged-files.js'
import { withRaftStreamPeers } from '../observe/links.js'
import { waitAtMost } from '../time/abort.js'
import {
  checkReady,
  type ObservationTargets,
  USUAL_ANSWER_MS,
  readMemberList,
  readMetrics,
  readServiceState,
  readStatus,
  SLOW_ANSWER_MS,
} from './query-member.js'

/**
 * Queries all members at once, and returns the cluster's state within a time limit. An unreachable member's
 * state is inferred from its peers. With `queryHosts`, systemd is queried only for those members and any that
 * do not serve. Throws Failure if no host responds.
 */
export const observeOverSsh = async (
  targets: ObservationTargets,
  queryHosts?: readonly string[],
): Promise<ClusterView> => {
  const { members } = targets
  const pending = members.map((member) => startQueries(targets, member))
  const observing = Promise.all(
    members.map((member, index) => {
      const alwaysAskSystemd = queryHosts?.includes(member.name) ?? true
      return observeMember(targets, member, pending[index]!, alwaysAskSystemd)
    }),
  )
  const readiness = pending.map(({ ready }) => ready)
  const [observations, list] = await Promise.all([observing, readMemberList(targets, readiness)])
  if (observations.every(({ view }) => view.activeState === '' && view.status === undefined)) {
    throw new Failure({
      what: 'no host reports the state of its member',
      ...listOfProblems(observations.map(({ view, why }) => ({ where: view.name, what: why }))),
      ...retryAfter('check the network between this machine and the hosts'),
    })
  }
  const clusterVersion = highestVersion(observations.map((each) => each.clusterVersion))
  const reports = await withRaftStreamPeers(
    observations.map(({ view: { name, status, connectedPeerIds } }) => ({
      name,
      memberId: status?.memberId ?? '',
      peers: status && connectedPeerIds,
    })),
    targets.siteOf,
  )
  const views = observations.map(({ view }, index) => {
    const { peers } = reports[index]!
    return { ...view, ...(peers && { connectedPeerIds: peers }) }
  })
  const completed = views.map((view) =>
    targets.siteOf(view.name) || view.status ? view : inferFromPeers(view, views, list?.members),
  )
  return { members: completed, memberList: list?.members, alarms: reportedAlarms(completed), clusterVersion }
}

/**
 * Returns the view of an unreachable member, marked as serving if its peers are connected to it. At least one
 * peer must report its connections, and all that do must list this member.
 */
const inferFromPeers = (
  view: MemberView,
  views: readonly MemberView[],
  listed: readonly MemberListed[] = [],
): MemberView => {
  const id = listed.find((row) => [row.name, row.id].includes(view.name))?.id
  const reported = views.flatMap(({ status, connectedPeerIds }) =>
    status && connectedPeerIds ? [connectedPeerIds] : [],
  )
  return id !== undefined && reported.length > 0 && reported.every((peers) => peers.includes(id))
    ? { ...view, ...SERVING_STATE, ready: true, isReachedOnlyByPeers: true }
    : view
}

/**
 * Returns the cluster's alarms from the statuses of the ready members. Other members may still report a
 * disarmed alarm, so they count only if no member is ready. Returns undefined (unknown) if no member is ready
 * and none reports an alarm.
 */
const reportedAlarms = (members: readonly MemberView[]): readonly AlarmEntry[] | undefined => {
  const reported = members.filter(({ status }) => status !== undefined)
  const ready = reported.filter((member) => member.ready)
  const alarms = parseAlarms(
    (ready.length > 0 ? ready : reported).flatMap(({ status }) => status?.errors ?? []),
  )
  return ready.length === 0 && alarms.length === 0 ? undefined : alarms
}

interface PendingAnswers {
  readonly status: Promise<Answer<StatusEntry>>
  readonly ready: Promise<boolean>
}

const startQueries = (targets: ObservationTargets, member: Member): PendingAnswers => {
  const status = readStatus(targets, member)
  return { status, ready: checkReady(targets, member, status) }
}

interface MemberObservation {
  readonly view: MemberView
  /** The reason why the host did not answer; empty if it did. */
  readonly why: string
  /** The metric `etcd_cluster_version` as X.Y.0, if the member reports it. */
  readonly clusterVersion: string | undefined
}

/**
 * Returns a member's service state, readiness and status. etcd returns its status only once it serves. If a
 * member has a status but seems to be starting or not ready, those answers may be outdated, so the member is
 * observed again, unless the first observation was slow.
 */
const observeMember = async (
  targets: ObservationTargets,
  member: Member,
  pending: PendingAnswers,
  alwaysAskSystemd: boolean,
): Promise<MemberObservation> => {
  const began = performance.now()
  const first = await observeMemberOnce(targets, member, pending, alwaysAskSystemd)
  const { status, activeState, ready } = first.view
  const isOutdated = status !== undefined && (activeState === 'activating' || !(ready || status.isLearner))
  return isOutdated && performance.now() - began < SLOW_ANSWER_MS
    ? observeMemberOnce(targets, member, startQueries(targets, member), alwaysAskSystemd)
    : first
}

/**
 * The state assumed for a member that serves, which saves every host several processes for each restart.
 * The service is active, because a stopping member closes its ports first (server/embed/etcd.go, Close).
 * No change is unconfirmed, because the run resolves earlier changes at its start, confirms each member
 * before it changes the next, and holds locks that keep other runs out.
 */
const SERVING_STATE = { activeState: 'active', subState: 'running', restarts: 0, mainPid: 0 } as const
const SERVING = { ...SERVING_STATE, unconfirmed: false } as const

/**
 * Returns a member's service state. A member that promptly shows that it serves is assumed to be active, with
 * no unconfirmed change. Otherwise systemd is queried.
 */
const assumeOrReadServiceState = async (
  targets: ObservationTargets,
  member: Member,
  { ready, status }: PendingAnswers,
): Promise<Answer<Pick<MemberState, keyof typeof SERVING>>> => {
  const serving = Promise.all([ready, status]).then(([isReady, reported]) => isReady && reported.ok)
  const isServing = targets.siteOf(member.name) ? waitAtMost(serving, USUAL_ANSWER_MS) : serving
  return (await isServing) === true ? { ok: true, value: SERVING } : readServiceState(targets, member)
}

/**
 * Combines a member's service state, readiness, status and metrics. With `alwaysAskSystemd` and a session,
 * systemd is queried even if the member serves.
 */
const observeMemberOnce = async (
  targets: ObservationTargets,
  member: Member,
  pending: PendingAnswers,
  alwaysAskSystemd: boolean,
): Promise<MemberObservation> => {
  const [state, ready, status, reported] = await Promise.all([
    // Without a session to the host, an observation can only determine whether the member serves.
    alwaysAskSystemd && targets.siteOf(member.name)
      ? readServiceState(targets, member)
      : assumeOrReadServiceState(targets, member, pending),
    pending.ready,
    pending.status,
    readMetrics(targets, member),
  ])
  const service = state.ok ? state.value : undefined
  const { peers, clusterVersion, startedAt } = reported ?? {}
  return {
    why: state.ok ? '' : state.reason,
    clusterVersion,
    view: {
      name: member.name,
      activeState: service?.activeState ?? '',
      subState: service?.subState ?? '',
      restarts: service?.restarts ?? 0,
      mainPid: service?.mainPid ?? 0,
      hasRollbackTimer: service?.unconfirmed ?? false,
      ready,
      status: status.ok ? status.value : undefined,
      reason: status.ok ? '' : status.reason,
      ...(peers === undefined ? {} : { connectedPeerIds: peers }),
      ...(startedAt !== undefined && { startedAt }),
    },
  }
}
