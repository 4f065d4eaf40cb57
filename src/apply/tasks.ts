// Turns the stages of a plan into tasks for the engine, which changes members one at a time. A task lists all
// members, and `needsChange` marks those to change. An empty `clusterId` means that there is no quorum.
import { hasPeerUrl, type Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import { withLayouts } from '../cluster/request.js'
import type { RolloutTask } from '../engine/driver.js'
import { readDropIn } from '../etcd/drop-in/text.js'
import { databaseQuota } from '../etcd/flags/flags.js'
import { linksFixedByRestartOf } from '../plan/checks/links.js'
import { membersWithOutdatedList } from '../plan/members/outdated-list.js'
import { bringsMembersBack } from '../plan/plan.js'
import { stoppedMembersToMove } from '../plan/recovery/start-at-new-address.js'
import { versionBeforeUpgrade } from '../plan/release/crashes.js'
import {
  membersWithSettingsToRollOut,
  changesToRecord,
  hasStagedSettings,
} from '../plan/release/staged-settings.js'
import { type Item, membersIn, type Renewal } from '../plan/stage.js'
import { versionAtJoin } from '../plan/state/adopted.js'
import { hostOf, isMemberDown } from '../plan/state/hosts.js'
import { installationOn } from '../plan/state/installation.js'
import { findListedMember } from '../plan/state/member-list.js'
import { findMovedMembers, peerUrlsAfterMove } from '../plan/state/moved-members.js'
import { currentVersionOf } from '../plan/state/versions.js'
import { membersNearQuota } from '../plan/warnings/risks.js'
import type { ApplyContext } from './context.js'

type TaskInput = Pick<ApplyContext, 'desired' | 'observed' | 'plan'>
type TaskMember = RolloutTask['members'][number]

/** Checks whether a member has an unconfirmed change, and its latest TLS step was for the peer port. */
const hasUnconfirmedPeerTls = ({ hosts }: Observed, name: string): boolean =>
  hosts.some(
    (host) =>
      host.member === name &&
      host.unconfirmed &&
      readDropIn(installationOn(host).dropInText ?? '').tls?.step === 'peers',
  )

/** Checks whether the input `stop-after` leaves the member's change to a later run. */
const isHeldBack = ({ rollout }: TaskInput['plan'], name: string): boolean =>
  rollout?.remaining.includes(name) === true

/** The next stage is in a later run or, if this step only prepares for one, in a later step. */
const isInNextStage = (plan: TaskInput['plan'], name: string): boolean =>
  plan.rollout ? isHeldBack(plan, name) : plan.remaining?.includes(name) === false

/** Returns the version that a member must serve afterwards. If the input is omitted, it keeps its own. */
const versionAfter = ({ desired: { release }, observed, plan }: TaskInput, member: Member): string =>
  release.isRetained || isHeldBack(plan, member.name)
    ? currentVersionOf(hostOf(observed, member), observed.cluster)
    : release.version

/** Returns the IDs in etcd's member list that belong to none of `members`. */
const otherListedIds = (members: readonly Member[], { cluster }: Observed): readonly string[] =>
  (cluster?.members ?? [])
    .filter((row) => !members.some(({ name, peerUrl }) => name === row.name || hasPeerUrl(row, peerUrl)))
    .map(({ id }) => id)

/** Builds the engine's task for a rolling restart. It lists all members, and marks those that restart. */
export const rollingRestartTask = ({ desired, observed, plan }: TaskInput): RolloutTask => {
  const restarting = membersIn(plan.stages, 'roll')
  const { cluster } = observed
  // Without a quorum a member's listed address is uncertain, so the list is corrected in any case.
  const newAddresses =
    cluster === undefined
      ? stoppedMembersToMove(withLayouts(desired), observed)
      : findMovedMembers(withLayouts(desired), observed)
  const addressChange = ({ name }: Member): Pick<TaskMember, 'peerUrlChange'> => {
    const move = newAddresses.find(({ member }) => member.name === name)
    if (move === undefined || !restarting.includes(name)) return {}
    const to = peerUrlsAfterMove(move)
    return { peerUrlChange: { id: move.listEntry.id, from: move.listEntry.peerUrls.join() || to, to } }
  }
  const upgradesFrom = plan.upgrade && versionBeforeUpgrade(plan.upgrade)
  const changedEarlier = [
    ...(plan.upgrade?.from ?? []).filter(({ version }) => upgradesFrom && version === plan.upgrade?.to),
    ...membersWithSettingsToRollOut(plan, observed, desired.etcd.args),
  ].map(({ member }) => member)
  return {
    members: desired.members.map((member) => ({
      ...addressChange(member),
      name: member.name,
      isVoter: isVoter(observed, member),
      wasDown: isMemberDown(observed, member),
      linksFixedByRestart: linksFixedByRestartOf(withLayouts(desired), observed, member),
      version: versionAfter({ desired, observed, plan }, member),
      quotaBytes: databaseQuota(withLayouts(desired), member.name),
      needsChange: restarting.includes(member.name),
      ...(isInNextStage(plan, member.name) && { heldBack: true }),
      unconfirmed: hasUnconfirmedChangeOn(observed, member.name),
      ...(hasUnconfirmedPeerTls(observed, member.name) && { gotPeerTls: true }),
      ...outdatedListField(observed, member.name),
      ...(restarting.includes(member.name)
        ? { changes: changesToRecord(plan, observed, member.name) }
        : changedEarlier.includes(member.name) && processAtPlanField(observed, member.name)),
    })),
    hasStagedSettings: hasStagedSettings(plan, observed),
    upgradesFrom,
    // A rollback can begin while lost members are still listed (plan/change/first-rollback.ts).
    ...(plan.rollout && { ignoredMemberIds: otherListedIds(desired.members, observed) }),
    ...clusterFields(observed),
    // `plan.rollout` is set only if members are held back, and this step then cannot complete the upgrade.
    minorUpgrade: plan.upgrade?.minor === true && plan.rollout === undefined,
  }
}

/**
 * Builds the engine's task for confirming or rolling back an earlier run's unconfirmed changes. If the plan
 * only brings back members that are stopped or whose certificates are rejected, there may be no quorum to
 * read the member list. The task then has the kind of a certificate renewal, which needs none.
 */
export const unconfirmedChangesTask = (input: TaskInput): RolloutTask => {
  const task = rollingRestartTask(input)
  return {
    ...task,
    // The engine rolls back members that need a change. A held-back member must not keep new files either.
    members: task.members.map((member) => ({
      ...member,
      needsChange: member.needsChange || isHeldBack(input.plan, member.name),
    })),
    ...(bringsMembersBack(input.plan) ? { kind: 'renew' as const } : {}),
  }
}

/**
 * Builds the engine's task for renewing certificates. It requires no version, because a rolling restart may
 * have upgraded the members since `observed` was read.
 */
export const renewalTask = (
  {
    desired: { members },
    observed,
  }: Pick<ApplyContext, 'observed'> & { desired: Pick<ApplyContext['desired'], 'members'> },
  renewals: readonly Renewal[],
): RolloutTask => ({
  members: members.map((member) => {
    const { name } = member
    const renewal = renewals.find((item) => item.member === name)
    return {
      name,
      isVoter: isVoter(observed, member),
      version: '',
      needsChange: renewal !== undefined,
      wasDown: isMemberDown(observed, member),
      isCertRejected: renewal?.cutOff ?? false,
      unconfirmed: hasUnconfirmedChangeOn(observed, name),
      ...outdatedListField(observed, name),
    }
  }),
  kind: 'renew',
  ignoredMemberIds: otherListedIds(members, observed),
  ...clusterFields(observed),
})

/** Builds the engine's task for a defragmentation. It lists all members, and marks those in `items`. */
export const defragmentTask = (
  { desired: { members }, observed }: Pick<TaskInput, 'desired' | 'observed'>,
  items: readonly Item[],
): RolloutTask => ({
  members: members.map((member) => ({
    name: member.name,
    isVoter: isVoter(observed, member),
    version: '',
    needsChange: items.some((item) => item.member === member.name),
    ...outdatedListField(observed, member.name),
  })),
  kind: 'defragment',
  ...clusterFields(observed),
})

/** Members that join (with their peer URL), leave (with their ID), or have their data moved. */
export type ChangingMembers = readonly (Pick<TaskMember, 'joiningPeerUrl' | 'leavingId'> & {
  readonly member: Member
})[]

/**
 * Builds the engine's task for adding or removing members, or moving their data. `staying` are the members
 * that do not change.
 */
export const memberTask = (
  { desired, observed }: Pick<TaskInput, 'desired' | 'observed'>,
  kind: 'join' | 'remove' | 'move',
  { staying, changing }: { readonly staying: readonly Member[]; readonly changing: ChangingMembers },
): RolloutTask => {
  const { version } = desired.release
  // During a version change, new members get the oldest version, and the others keep the one that they run.
  const stayingVersion = observed.cluster?.statuses?.some((status) => status.version !== version)
    ? ''
    : version
  return {
    members: [
      ...staying.map((member) => ({
        name: member.name,
        isVoter: isVoter(observed, member),
        version: stayingVersion,
        needsChange: false,
        ...outdatedListField(observed, member.name),
      })),
      ...changing.map(({ member, ...joinOrLeave }) => ({
        name: member.name,
        ...joinOrLeave,
        isVoter: kind !== 'join' && isVoter(observed, member),
        version: kind === 'join' ? versionAtJoin(hostOf(observed, member), version) : stayingVersion,
        needsChange: true,
        // A joining member starts with empty data, so its member list cannot be outdated.
        ...(kind === 'join' ? {} : outdatedListField(observed, member.name)),
      })),
    ],
    kind,
    ...clusterFields(observed),
  }
}

const clusterFields = (observed: Observed) => ({
  clusterId: observed.cluster?.clusterId ?? '',
  membersNearQuota: membersNearQuota(observed),
  minorUpgrade: false,
})

/** Returns the PID and restart count that the plan has checked for crashes. The engine watches for more. */
const processAtPlanField = (observed: Observed, name: string): Pick<TaskMember, 'processAtPlan'> => {
  const { mainPid: pid, restarts } = hostOf(observed, { name }).service
  return { processAtPlan: { pid, restarts } }
}

/** A member whose raft uses an outdated member list must not lead. */
const outdatedListField = (observed: Observed, name: string): Pick<TaskMember, 'hasOutdatedMembership'> =>
  membersWithOutdatedList(observed).some(({ member }) => member === name)
    ? { hasOutdatedMembership: true }
    : {}

const isVoter = ({ cluster }: Observed, { peerUrl }: Member): boolean =>
  (cluster && findListedMember(cluster, peerUrl))?.isLearner !== true

const hasUnconfirmedChangeOn = ({ hosts }: Observed, name: string): boolean =>
  hosts.some(({ member, unconfirmed }) => member === name && unconfirmed === true)
