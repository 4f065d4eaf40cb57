/** Checks the rules of a rollout that `stop-after` has paused. Checks throw a Violation. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from './cluster.js'
import { type DesiredState, minorOf } from './desired-state.js'
import { Violation } from './violations.js'

/** What a member reports about itself. */
export interface MemberStatus {
  readonly host: number
  readonly id: bigint
  readonly version: string
  /** The IDs in its member list. */
  readonly listed: readonly bigint[]
}

export const readStatus = (cluster: Cluster, host: number): Promise<MemberStatus> =>
  cluster.withMember(host, async (member) => {
    const status = await member.call('Maintenance/Status', {}, 60_000)
    const list = await member.call('Cluster/MemberList', {}, 60_000)
    const listed = list.messages(2).map((row) => row.number(1))
    return { host, id: status.message(1).number(2), version: status.text(2), listed }
  })

/** A fault may still be in effect, and the next run should not wait for it to end. */
const ANSWER_MS = 2000

/** Returns the statuses of the members that answer promptly. */
export const readAvailableStatuses = async (cluster: Cluster): Promise<readonly MemberStatus[]> => {
  const { members, leaving } = cluster.desired
  const statuses = [...members, ...leaving].map((host) =>
    Promise.race([readStatus(cluster, host).catch(() => []), sleep(ANSWER_MS, [], { ref: false })]),
  )
  return (await Promise.all(statuses)).flat()
}

const limitOf = ({ inputs, members }: DesiredState): number =>
  inputs['stop-after'] === 'all-but-one' ? members.length - 1 : Number(inputs['stop-after'])

const describe = ({ inputs }: DesiredState, statuses: readonly MemberStatus[]): string =>
  `version ${inputs['version']}, stop-after ${inputs['stop-after']}; ` +
  statuses.map(({ host, version }) => `host ${host} runs ${version}`).join(', ')

/**
 * Checks that a minor upgrade can still be rolled back, unless the limit includes every member. etcd raises the
 * cluster version once each listed member answers with the new one (server/etcdserver/version/monitor.go).
 */
export const checkNotFinal = (desired: DesiredState, statuses: readonly MemberStatus[]): void => {
  const oldMinor = minorOf(desired.pausedFrom!)
  const upgraded = statuses.filter(({ version }) => minorOf(version) > oldMinor).map(({ id }) => id)
  const isFinal = statuses.some(({ listed }) => listed.every((id) => upgraded.includes(id)))
  if (isFinal && limitOf(desired) < desired.members.length)
    throw new Violation('point-of-no-return', describe(desired, statuses))
}

/** What the end of a step shows besides the members' statuses. */
export interface StageResult {
  /** The output `remaining` of the next plan. */
  readonly remaining: readonly string[]
  /** True if the step added or removed hosts. */
  readonly changesHosts: boolean
}

/** Checks that exactly as many members have the new version as the limit says. Returns the other hosts. */
export const checkStage = (
  desired: DesiredState,
  statuses: readonly MemberStatus[],
  { remaining, changesHosts }: StageResult,
): readonly number[] => {
  checkNotFinal(desired, statuses)
  const heldBack = statuses.filter(({ version }) => version !== desired.inputs['version'])
  const updated = statuses.length - heldBack.length
  // Removing the last old member may complete a patch upgrade, because that can always be rolled back.
  const hasLostOldMembers = changesHosts && heldBack.length === 0
  if (updated > limitOf(desired) && !hasLostOldMembers)
    throw new Violation('stage-limit', describe(desired, statuses))
  if (updated < limitOf(desired) || remaining.length !== heldBack.length)
    throw new Violation('job-done', `${describe(desired, statuses)}; remaining: [${remaining.join(', ')}]`)
  return heldBack.map(({ host }) => host)
}
