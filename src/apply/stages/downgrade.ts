/*
 * The stages around the restarts of a downgrade by one minor version. etcd's answers to `downgrade enable`
 * and `downgrade cancel` do not confirm the result, so each stage reads the state that it needs to reach.
 */
import { hasDowngradeMarker } from '../../cluster/observed.js'
import { minorOf } from '../../cluster/version.js'
import { downgradeEnable } from '../../etcd/api/etcdctl.js'
import { isDowngradeEnabledIn } from '../../etcd/storage/database.js'
import { Failure, retryAfter } from '../../failure.js'
import { readMemberPages } from '../../host/data.js'
import { writeDowngradeMarker } from '../../host/files.js'
import { downgradeTarget, isMinorDowngrade } from '../../plan/release/downgrade.js'
import { type Item, membersIn } from '../../plan/stage.js'
import { formatDuration } from '../../time/format.js'
import { pollUntil } from '../../time/poll.js'
import { type ApplyContext, itemsWithHosts, withState } from '../context.js'
import { readStatusOn } from '../snapshot.js'
import {
  cancelDowngrade,
  membersToQuery,
  previousMinor,
  etcdPollOptions,
  readStatuses,
  removeDowngradeMarkers,
  runDowngradeCommand,
  type QueriedMember,
  waitForClusterVersion,
  waitForEachMember,
} from './save-snapshots.js'

/**
 * Enables the downgrade to the requested minor unless it is enabled, and waits until every member reports
 * that minor as its storage version. On a failure, cancels the downgrade unless a user enabled it by hand,
 * and throws Failure.
 */
export const lowerStorageVersion = async (items: readonly Item[], context: ApplyContext): Promise<void> => {
  const { desired, observed } = context
  const members = membersToQuery(context, items)
  const minor = minorOf(desired.release.version)
  const isByHand = downgradeTarget(observed.cluster) !== undefined && !hasDowngradeMarker(observed.hosts)
  const began = performance.now()
  const enableOrExplainWait = async (member: QueriedMember): Promise<string | undefined> => {
    const status = await readStatusOn(member.site, member.access)
    if (!status.ok) return `it does not return its status (${status.reason})`
    const { downgradeTo, storageVersion } = status.value
    if (downgradeTo !== undefined)
      return minorOf(storageVersion) === minor ? undefined : `its storage version is still ${storageVersion}`
    if (member !== members[0] || isByHand) return 'it has no downgrade enabled'
    // etcd rejects this for some seconds after an upgrade or a cancel, until the cluster version has risen.
    const answer = await runDowngradeCommand(member, downgradeEnable(member.access, `${minor}.0`))
    return answer.ok ? 'it has no downgrade enabled' : `etcd rejects the downgrade: ${answer.reason}`
  }
  try {
    if (!isByHand) await Promise.all(members.map(({ site }) => writeDowngradeMarker(site)))
    await waitForEachMember(context, members, {
      what: `not every member has prepared its data for etcd ${minor}`,
      doing: `waiting for the storage version ${minor} on`,
      check: enableOrExplainWait,
    })
  } catch (error) {
    if (isByHand) throw withState(error, 'no member was restarted')
    await cancelDowngrade(context, members)
    // The marker file stays on a host that cannot be reached, and the next run removes it.
    await removeDowngradeMarkers(context, members).catch(() => undefined)
    throw withState(error, 'no member was restarted, and this run left no downgrade enabled')
  }
  for (const { host } of itemsWithHosts(context, items))
    void context.audit(host, `storage version lowered to ${minor}`)
  const took = formatDuration(performance.now() - began)
  context.say(`every member has its data in the format of etcd ${minor}, in ${took}`)
}

/** If failed restarts leave a downgrade unfinished, adds that to the failure, with how to undo it. */
export const withDowngradeState = (error: unknown, { plan, observed }: ApplyContext): unknown => {
  const isOurs = hasDowngradeMarker(observed.hosts) || downgradeTarget(observed.cluster) === undefined
  const isUnderWay = isMinorDowngrade(plan.upgrade) && membersIn(plan.stages, 'end-downgrade').length > 0
  if (!(error instanceof Failure) || !isOurs || !isUnderWay) return error
  const versions = (plan.upgrade?.from ?? []).map(({ version }) => version)
  const newest = versions.sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0]
  const left = `the downgrade is unfinished, and a deploy with version ${newest} undoes it`
  return error.withFacts({ state: [error.facts.state ?? [], left].flat().join('; ') })
}

/** Ends the downgrade after the last restart, and removes its marker files from the hosts. Throws Failure. */
export const finishDowngrade = async (items: readonly Item[], context: ApplyContext): Promise<void> => {
  const members = membersToQuery(context, items)
  try {
    if ((await ensureDowngradeEnded(context, members, members.length)) !== 'unknown')
      context.say('no downgrade is enabled any more')
  } catch (error) {
    throw withState(error, `every member runs etcd ${context.desired.release.version}`)
  }
}

/** Cancels a downgrade that an earlier run has left enabled, through the members that are up. */
export const cancelLeftoverDowngrade = async (_: readonly Item[], context: ApplyContext): Promise<void> => {
  const { statuses = [], members: listed = [] } = context.observed.cluster ?? {}
  const responding = statuses.filter((status) =>
    context.hosts.some(({ member }) => member.name === status.member),
  )
  if (
    (await ensureDowngradeEnded(context, membersToQuery(context, responding), listed.length)) === 'cancelled'
  )
    context.say('the downgrade that an earlier run had left enabled is cancelled')
}

/**
 * Cancels an enabled downgrade or, on 3.5, waits for its end. Then removes the hosts' marker files, unless
 * members run different minor versions: the marker files show a later run that the downgrade is only half
 * done. Throws Failure.
 */
const ensureDowngradeEnded = async (
  context: ApplyContext,
  members: readonly QueriedMember[],
  memberCount: number,
): Promise<'cancelled' | 'none' | 'unknown'> => {
  const statuses = (await readStatuses(members)).flatMap((answer) => (answer.ok ? [answer.value] : []))
  const minors = new Set(statuses.map(({ version }) => minorOf(version)))
  // While a member is down or runs another minor, the cluster version stays.
  const isUniform = statuses.length === memberCount && minors.size === 1
  const isEnabled = statuses.some(({ downgradeTo }) => downgradeTo !== undefined)
  if (isEnabled) await cancelDowngrade(context, members)
  // etcd rejects new members until the cluster version has risen.
  if (isEnabled && isUniform) await waitForClusterVersion(context, members, previousMinor(statuses))
  const isOn35 = minors.size === 1 && minors.has('3.5')
  const isKnownToBeOver = isOn35 ? await awaitEndByLeader(context, members, isUniform) : minors.size > 0
  if (minors.size === 1 && (isKnownToBeOver || isUniform))
    await removeDowngradeMarkers(context, context.hosts)
  return isEnabled ? 'cancelled' : isKnownToBeOver ? 'none' : 'unknown'
}

/**
 * Waits until a leader on 3.5 has ended the downgrade, which it checks every 5 s. Returns whether the end was
 * seen, and throws Failure if the downgrade stays enabled. 3.5 reports a downgrade neither in its status nor
 * in etcdctl, so this reads the databases, which may be too busy. Without `isUniform` it does not wait,
 * because a downgrade cannot end while a member is down.
 */
const awaitEndByLeader = async (
  context: ApplyContext,
  members: readonly QueriedMember[],
  isUniform: boolean,
): Promise<boolean> => {
  const observe = () =>
    Promise.all(
      members.map(({ site }) => readMemberPages(site, 'quick').then(isDowngradeEnabledIn, () => undefined)),
    )
  const pollOptions = { ...etcdPollOptions(context), everyMs: 500 }
  const isEnabledOn = await pollUntil(observe, (all) => all.includes(false) || !isUniform, pollOptions)
  if (isEnabledOn.includes(false) || !isUniform) return isEnabledOn.includes(false)
  if (!isEnabledOn.includes(true)) {
    context.warn("could not check that etcd has ended the downgrade: no member's database could be read")
    return false
  }
  throw new Failure({
    what: 'a downgrade of the cluster is still enabled',
    why: `the leader has not ended it within ${formatDuration(pollOptions.timeoutMs)} (health-timeout)`,
    state: 'the cluster keeps serving, but accepts no new members',
    ...retryAfter('run downgrade cancel with an etcdctl of 3.6'),
  })
}
