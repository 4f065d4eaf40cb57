/** Describes what a successful run has changed: "upgraded 3 members to 3.5.30". */
import { isDowngrade } from '../cluster/version.js'
import { allStages, stepsIn } from '../plan/plan.js'
import { membersIn, type RestartCause, type Stage, type StageKind } from '../plan/stage.js'
import { count } from '../text.js'
import type { Outcome } from './outcome.js'

const appliedStages = ({ applied, plan }: Outcome): readonly Stage[] =>
  applied ?? (plan?.kind === 'ready' ? allStages(plan) : [])

/** Only the bootstrap of a cluster has the stage `guard`, which makes each unit require its WAL directory. */
export const hasCreatedCluster = (outcome: Outcome): boolean =>
  outcome.changed && membersIn(appliedStages(outcome), 'guard').length > 0

type Phrase = readonly [kinds: readonly StageKind[], text: (members: string) => string]

const MAIN_CHANGES: readonly Phrase[] = [
  [['restore-cancel'], () => 'cancelled the restore'],
  [['force'], (members) => `rebuilt the cluster from ${members}`],
  [['start'], (members) => `started ${members}`],
  [['thaw'], (members) => `resumed ${members}`],
  [['take-out', 'remove'], (members) => `removed ${members}`],
  [['join'], (members) => `added ${members}`],
  [['readdress'], (members) => `changed the address of ${members}`],
  [['relocate'], (members) => `moved the data of ${members}`],
  [['certificates', 'late-certificates'], (members) => `renewed certificates on ${members}`],
  [['compact'], () => 'compacted the history'],
  [['defragment'], (members) => `defragmented ${members}`],
  [['disarm'], () => 'cleared the NOSPACE alarm'],
]

/** These changes usually support a main change, so they are listed only if there is none. */
const MINOR_CHANGES: readonly Phrase[] = [
  [
    ['revert-leftovers', 'revert-authentication', 'resume', 'finish-turns'],
    () => 'cleaned up after an interrupted run',
  ],
  [['correct'], (members) => `corrected files on ${members}`],
  [['tools'], (members) => `installed etcd's tools on ${members}`],
  [['retire'], (members) => `disabled the service of ${members}`],
  [['cancel-downgrade', 'end-downgrade'], () => 'ended the downgrade'],
  [['save-snapshots', 'late-save-snapshots'], (members) => `saved raft snapshots on ${members}`],
  [['member-rows'], () => 'repaired the member list'],
  [['prune'], () => 'deleted unused releases'],
]

export const describeChangesMade = (outcome: Outcome): string => {
  const stages = appliedStages(outcome)
  const describeMatching = (phrases: readonly Phrase[]): readonly string[] =>
    phrases.flatMap(([kinds, text]) => {
      const { size } = new Set(membersIn(stages, ...kinds))
      return size === 0 ? [] : text(count(size, 'member'))
    })
  const main = [
    ...creationClauses(outcome),
    ...rollingChangeClauses(outcome, stages),
    ...describeMatching(MAIN_CHANGES),
    ...accessChangeClauses(stages),
  ]
  return (main.length > 0 ? main : describeMatching(MINOR_CHANGES)).join(', ') || 'applied the plan'
}

const creationClauses = (outcome: Outcome): readonly string[] => {
  if (!hasCreatedCluster(outcome) || outcome.verdict === undefined) return []
  const { clusterId, endpoints, version } = outcome.verdict
  return [`created cluster ${clusterId} with ${count(endpoints.length, 'member')} on etcd ${version}`]
}

/** A restart is described by the first of these causes that applies. */
const RESTART_PURPOSES: readonly (readonly [RestartCause, string])[] = [
  ['layout', ' in the new layout'],
  ['address', ' with new URLs'],
  ['ca', ' with new CA certificates'],
  ['unit', ' with new settings'],
  ['certificate', ' with new certificates'],
]

const rollingChangeClauses = (outcome: Outcome, stages: readonly Stage[]): readonly string[] => {
  const { operation, roll, before = [], verdict, plan } = outcome
  if (operation === 'restart' || operation === 'reboot') {
    const done = roll?.rolled.length ?? 0
    return done === 0 ? [] : [`${operation}ed ${count(done, operation === 'reboot' ? 'host' : 'member')}`]
  }
  // With `stop-after`, earlier steps restart all members, but only the last reaches the requested version.
  const pausedStep =
    plan?.kind === 'ready' ? stepsIn(plan).find(({ rollout, upgrade }) => rollout && upgrade) : undefined
  const items = (pausedStep?.stages ?? stages).flatMap((stage) => (stage.kind === 'roll' ? stage.items : []))
  if (items.length === 0) return []
  const countMembers = (some: typeof items): string =>
    count(new Set(some.map(({ member }) => member)).size, 'member')
  const itemsChanging = (cause: RestartCause): typeof items =>
    items.filter(({ parts }) => parts.includes(cause))
  // The verdict reports the lowest version, which is still the old one while an upgrade is paused.
  const to = pausedStep?.upgrade?.to ?? verdict?.version ?? ''
  const from = before.map(({ version }) => version).filter((version) => version !== '' && version !== to)
  if (to !== '' && from.length > 0 && itemsChanging('release').length > 0)
    return [
      `${isDowngrade(from, to) ? 'downgraded' : 'upgraded'} ${countMembers(itemsChanging('release'))} to ${to}`,
    ]
  const [, purpose = ''] = RESTART_PURPOSES.find(([cause]) => itemsChanging(cause).length > 0) ?? []
  return [`restarted ${countMembers(items)}${purpose}`]
}

const accessChangeClauses = (stages: readonly Stage[]): readonly string[] => {
  const users = new Set(
    stages.flatMap((one) => (one.kind === 'users' ? one.items.map(({ user }) => user) : [])),
  )
  const last = stages.flatMap((stage) => (stage.kind === 'authentication' ? stage.items : [])).at(-1)
  return [
    ...(users.size > 0 ? [`configured ${count(users.size, 'user')}`] : []),
    ...(last ? [`${last.isOn ? 'enabled' : 'disabled'} authentication`] : []),
  ]
}
