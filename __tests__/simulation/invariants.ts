import type { RolloutResult, RolloutTask } from '../../src/engine/driver.js'
import type { Cluster } from './cluster.js'
import type { Build } from './host.js'
import type { RunOfScenario, Scenario } from './scenario.js'
import type { Done } from './simulated-run.js'

/** A finished run, and the state when it began. */
export interface Ended {
  readonly kind: 'rolled' | 'stopped' | 'cancelled' | 'died'
  readonly sentence: string
  readonly result?: RolloutResult
  readonly task: RolloutTask
  readonly before: readonly { readonly stops: number; readonly files: Build }[]
  readonly leader: string | undefined
  readonly done: readonly Done[]
  /** Calls that took seconds. */
  readonly slow: number
}

/**
 * Checks the invariants that apply at the end of a run. The cluster itself checks durability and "one voter
 * at a time" at every tick.
 */
export const checkRun = (
  cluster: Cluster,
  ended: Ended,
  undisturbed: boolean,
  disturbedByOthers: boolean,
): string[] => [
  ...(ended.kind === 'rolled' && !disturbedByOthers ? atSuccess(cluster, ended) : []),
  ...(ended.kind === 'rolled' ? asAsked(cluster) : []),
  ...untouched(cluster, ended),
  ...lookedBefore(ended),
  ...afterRollback(ended, 'restart'),
  ...afterCancel(ended, 'restart'),
  ...endsAfterCancel(cluster, ended),
  ...rolledBackHasOldFiles(cluster, ended),
  ...(undisturbed ? inOrder(ended) : []),
]

/** Like `checkRun`, for a renewal. The simulated driver checks the invariants that concern a single call. */
export const checkRenewal = (cluster: Cluster, ended: Ended, { faults, events }: RunOfScenario): string[] => [
  ...(ended.kind === 'rolled' && events.length === 0 ? renewedAreHealthy(cluster, ended) : []),
  ...(ended.kind === 'rolled' ? asAsked(cluster) : []),
  ...keepTheirPairs(cluster, ended),
  ...afterRollback(ended, 'arm'),
  ...afterCancel(ended, 'arm'),
  ...(faults.some(({ kind }) => kind === 'suspended') ? [] : endsAfterCancel(cluster, ended)),
  ...rolledBackHasOldFiles(cluster, ended),
  ...(faults.length + events.length === 0 ? leavesNoTimer(cluster, ended) : []),
]

/** Convergence. Without a quorum, a run that has done all it can leaves the result to the next plan. */
const renewedAreHealthy = (cluster: Cluster, { result }: Ended): string[] =>
  cluster.hosts
    .filter((host) => cluster.leader && result?.rolled.includes(host.name) && !cluster.isHealthy(host))
    .map(({ name }) => `convergence: ${name} is not healthy after success`)

/** Stop on failure: a member reported as untouched has its old certificate and no armed timer. */
const keepTheirPairs = ({ hosts }: Cluster, { result, before }: Ended): string[] =>
  hosts.flatMap(({ name, files, timerAt }, index) =>
    result?.untouched.includes(name) &&
    (timerAt !== undefined || (files !== before[index]!.files && files.id !== 'old'))
      ? [`stop on failure: ${name} is said to be untouched but was changed`]
      : [],
  )

/** A run that can reach its hosts confirms or rolls back every change, and leaves none to a timer. */
const leavesNoTimer = ({ hosts }: Cluster, { done }: Ended): string[] =>
  hosts
    .filter(({ timerAt, cutUntil }) => timerAt !== undefined && cutUntil === 0)
    .filter((host) => done.some(({ name, member }) => name === 'arm' && member === host.name))
    .map(({ name }) => `stop on failure: ${name} was neither confirmed nor reverted`)

/**
 * Resumability: if only the previous run had faults, the next run completes the change, whenever it starts.
 */
export const convergesAtOnce = (
  { behaviours, runs }: Scenario,
  { faults }: RunOfScenario,
  { kind, sentence }: Ended,
): string[] => {
  const quiet = behaviours.every((each) => each === 'good') && runs.every(({ events }) => events.length === 0)
  return quiet && faults.length === 0 && kind !== 'rolled'
    ? [`resumability: a run after one that went wrong ended as ${kind}: ${sentence}`]
    : []
}

/**
 * Convergence. A crashing build may crash after the last observation; if that member was the leader, the
 * others briefly hold an election.
 */
const atSuccess = (cluster: Cluster, { task }: Ended): string[] =>
  cluster.hosts.flatMap((host, _, hosts) => {
    const electing =
      !cluster.leader && hosts.some(({ files, process }) => files.behaviour === 'crashes' && !process)
    const bad = host.files.behaviour === 'crashes' || electing
    const rolled = task.members.some(({ name, needsChange }) => needsChange && name === host.name)
    return cluster.isHealthy(host) || bad
      ? []
      : [`convergence: ${host.name} is not healthy after success (rolled: ${rolled})`]
  })

const asAsked = ({ hosts }: Cluster): string[] =>
  hosts.flatMap(({ name, files, staged, timerAt }) => [
    ...(files === staged ? [] : [`convergence: ${name} is not as asked after success`]),
    ...(timerAt === undefined ? [] : [`convergence: the timer of ${name} is armed after success`]),
  ])

/** Stop on failure: a member reported as untouched was not stopped. */
const untouched = ({ hosts }: Cluster, { result, before }: Ended): string[] =>
  hosts.flatMap(({ name, stops }, index) =>
    result?.untouched.includes(name) && stops !== before[index]!.stops
      ? [`stop on failure: ${name} is said to be untouched but was restarted`]
      : [],
  )

/** One voter at a time: every restart directly follows a fresh observation. */
const lookedBefore = ({ done }: Ended): string[] =>
  done.flatMap(({ name, member }, index) =>
    name === 'restart' && done[index - 1]?.name !== 'observe'
      ? [
          `one voter at a time: ${member} was restarted without a look at the others since ${done[index - 1]?.name ?? 'ever'}`,
        ]
      : [],
  )

/**
 * Stop on failure: after a run rolls back a member that it changed, it touches no other member. `begins` is
 * the call that starts a member's change.
 */
const afterRollback = ({ done }: Ended, begins: string): string[] => {
  const reverted = done.findIndex(
    ({ name, member }, index) =>
      name === 'revert' &&
      done.slice(0, index).some((earlier) => earlier.name === begins && earlier.member === member),
  )
  if (reverted < 0) return []
  const next = done
    .slice(reverted)
    .find(({ name, member }) => touches(name) && member !== done[reverted]!.member)
  return next
    ? [`stop on failure: ${next.member} was touched after ${done[reverted]!.member} was reverted`]
    : []
}

const touches = (name: string): boolean => ['arm', 'swap', 'restart'].includes(name)

/** After a cancel, the run does not start on another member. */
const afterCancel = ({ done }: Ended, begins: string): string[] => {
  const first = done.findIndex(({ cancelled }) => cancelled)
  const next = done.find(({ name }, index) => first >= 0 && index > first + 1 && name === begins)
  return next ? [`${next.member} was begun (${begins}) after the run was cancelled`] : []
}

const CANCEL_MS = 15_000
const SLOW_CALL_MS = 9_000

/**
 * The runner allows little time after a cancel, so the run only finishes or rolls back the current member.
 */
const endsAfterCancel = ({ now }: Cluster, { done, kind, slow }: Ended): string[] => {
  const since = done.find(({ cancelled }) => cancelled)?.at
  return kind !== 'died' && since !== undefined && now - since > CANCEL_MS + slow * SLOW_CALL_MS
    ? [`the run went on for ${now - since} ms after it was cancelled`]
    : []
}

/** A member reported as rolled back has its previous files. */
const rolledBackHasOldFiles = ({ hosts }: Cluster, { result, before }: Ended): string[] =>
  hosts.flatMap(({ name, files }, index) =>
    result?.reverted === name && files !== before[index]!.files && files.id !== 'old'
      ? [`${name} is said to have been reverted, and was not`]
      : [],
  )

/** An undisturbed roll restarts each member once, the leader last, and no member while it leads. */
const inOrder = ({ done, leader, kind, task, sentence }: Ended): string[] => {
  const restarts = done.filter(({ name }) => name === 'restart')
  const names = restarts.map(({ member }) => member)
  const expected = task.members.filter(({ needsChange }) => needsChange).map(({ name }) => name)
  return [
    ...(kind === 'rolled' ? [] : [`an undisturbed roll ended as ${kind}: ${sentence}`]),
    ...(names.length === expected.length && new Set(names).size === names.length
      ? []
      : [`restarted ${names.join(', ')}, expected were ${expected.join(', ')}`]),
    ...(names.at(-1) === leader || !expected.includes(leader ?? '')
      ? []
      : [`the leader ${leader} was not rolled last: ${names.join(', ')}`]),
    ...restarts
      .filter((restart) => task.members.length > 1 && restart.leader === restart.member)
      .map(({ member }) => `${member} was restarted while it led`),
  ]
}
