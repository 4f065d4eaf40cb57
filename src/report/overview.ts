/** Builds the overview of a plan: what a reviewer must know about the whole run before approving it. */
import type { Desired } from '../cluster/desired.js'
import { groupBy } from '../cluster/group-by.js'
import { lowestVersion, minorOf } from '../cluster/version.js'
import { renderMessage } from '../message.js'
import { when } from '../plan/findings.js'
import { allStages, stepsIn } from '../plan/plan.js'
import { completedUpgrades, describeCompletedUpgrade } from '../plan/release/point-of-no-return.js'
import { membersIn, type StageKind } from '../plan/stage.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import {
  type OverviewItem,
  describeImpact,
  mergeSentences,
  type ShownReadyPlan,
  stageLines,
} from './plan-steps.js'

/** The inputs for the gates: the health checks, soak and hooks around each member's change. */
export type GateSettings = Pick<Desired, 'roll' | 'health'>

/** Describes the run in a few labelled lines. Without `gates`, it leaves out how the run is checked. */
export const planOverview = (plan: ShownReadyPlan, gates?: GateSettings): readonly OverviewItem[] => [
  ...versionItems(plan),
  ...unfinishedItems(plan),
  ...stopAfterItems(plan),
  ...overviewItem('Cannot be undone', irreversibleChanges(plan)),
  ...(plan.steps === undefined ? describeImpact(plan) : impactOfAllSteps(plan)),
  ...(gates === undefined ? [] : [...gateItems(plan, gates), ...overviewItem('On failure', onFailure(plan))]),
  ...overviewItem('Not the whole run', plan.openEnd === undefined ? [] : [describeOpenEnd(plan.openEnd)]),
]

/** Returns what clients will notice in any step, one sentence each. */
export const effectsOnClients = (plan: ShownReadyPlan): readonly string[] =>
  mergeSentences([
    ...when(
      hasStage(plan, 'roll', 'relocate', 'restart', 'reboot'),
      'each restart closes the connections to that member',
    ),
    ...when(
      hasStage(plan, 'roll', 'relocate', 'restart', 'reboot', 'defragment', 'remove') &&
        stepsIn(plan).some(({ quorum }) => quorum !== undefined && quorum.voters > 1),
      'etcd drops writes during a leadership transfer: they fail, or hang until they time out (7 s by default), so clients must retry',
    ),
    ...[plan, ...stepsIn(plan)].flatMap(({ clientEffects = [] }) => clientEffects),
  ])

/** Returns each step of a run as its own plan, without the notes of the overview or of earlier steps. */
export const stepsToShow = (plan: ShownReadyPlan): readonly ShownReadyPlan[] =>
  stepsIn(plan).map(({ notes = [], ...step }, index, steps) => {
    const shownNotes = [
      ...irreversibleChanges(plan),
      ...steps
        .slice(0, index)
        .flatMap((other) => other.notes ?? [])
        .map(renderMessage),
    ]
    return {
      ...step,
      kind: 'ready',
      notes: notes.filter((note) => !shownNotes.includes(renderMessage(note))),
    }
  })

const overviewItem = (about: string, clauses: readonly string[]): readonly OverviewItem[] =>
  clauses.length === 0 ? [] : [{ about, text: [...new Set(clauses)].join('; ') }]

const hasStage = (plan: ShownReadyPlan, ...kinds: readonly StageKind[]): boolean =>
  membersIn(allStages(plan), ...kinds).length > 0

const versionItems = (plan: ShownReadyPlan): readonly OverviewItem[] => {
  const upgrades = stepsIn(plan).flatMap(({ upgrade }) => upgrade ?? [])
  const [first] = upgrades
  if (first === undefined) return []
  const upgraded = first.from.filter(({ version }) => version === first.to)
  const oldVersions = first.from
    .filter((one) => !upgraded.includes(one))
    .map(({ version }) => version || 'unknown')
  const path = [[...new Set(oldVersions)].join(' and '), ...new Set(upgrades.map(({ to }) => to))]
  const names = upgraded.map(({ member }) => member).join(', ')
  return [
    { about: 'Version', text: path.join(' -> ') },
    ...when(upgraded.length > 0, {
      about: `Already on ${first.to}`,
      text: `${names} (${upgraded.length} of ${first.from.length} members)`,
    }),
  ]
}

const unfinishedItems = ({ stages }: ShownReadyPlan): readonly OverviewItem[] =>
  overviewItem(
    'Unfinished from an earlier run',
    stages.flatMap(({ kind, items }) => (kind === 'finish-turns' ? items.map(({ reason }) => reason) : [])),
  )

const stopAfterItems = (plan: ShownReadyPlan): readonly OverviewItem[] => {
  const { remaining = [] } = plan
  const { upgrade } = stepsIn(plan).find(({ rollout }) => rollout !== undefined) ?? {}
  const previous = upgrade?.minor ? lowestVersion(upgrade.from.map(({ version }) => version)) : ''
  return [
    ...when(remaining.length > 0, { about: 'Left for a later run (stop-after)', text: remaining.join(', ') }),
    ...when(previous !== '', { about: 'To undo', text: `deploy version ${previous} without stop-after` }),
  ]
}

export const irreversibleChanges = (plan: ShownReadyPlan): readonly string[] => {
  const lines = stepsIn(plan).flatMap(({ stages }) => stageLines(stages))
  const deletions = lines.filter(({ weight }) => weight === 'deletion').length
  return [
    ...completedUpgrades(stepsIn(plan)).map(describeCompletedUpgrade),
    ...lines.filter(({ weight }) => weight === 'irreversible').map(({ title }) => title),
    ...when(deletions > 0, `${count(deletions, 'deletion')} of older snapshots or data`),
  ]
}

const impactOfAllSteps = (plan: ShownReadyPlan): readonly OverviewItem[] => {
  const steps = stepsIn(plan)
  const restarts = groupBy(membersIn(allStages(plan), 'relocate', 'roll'), (name) => name).map((turns) =>
    turns.length === 1 ? turns[0] : `${turns[0]} (${turns.length} times)`,
  )
  return [
    { about: `Restarts in all ${steps.length} steps`, text: restarts.join(', ') || 'none' },
    ...overviewItem(
      'Quorum',
      steps.flatMap(({ quorum }) => quorum?.note ?? []),
    ),
  ]
}

/** After these stages, the engine waits for `health-timeout` and `soak`. */
const WITH_SOAK: readonly StageKind[] = ['roll', 'restart', 'reboot', 'defragment', 'join']
const RENEWALS: readonly StageKind[] = ['certificates', 'late-certificates']
/** These stages run `before-member` and `after-member`. */
const WITH_HOOKS: readonly StageKind[] = [...WITH_SOAK, 'relocate', 'remove', 'restore-stop', 'finish-turns']

const gateItems = (plan: ShownReadyPlan, { roll, health }: GateSettings): readonly OverviewItem[] => {
  const { soakMs, maxWriteGapMs } = roll
  const soak = soakMs === 0 ? 'with no soak' : `and stay so for ${formatLimit(soakMs)} (soak)`
  const limit =
    maxWriteGapMs === undefined
      ? 'no max-write-gap'
      : `a write gap above ${formatLimit(maxWriteGapMs)} stops the run (max-write-gap)`
  const ifStarting = health.isTimeoutOmitted ? ', longer if it is still starting' : ''
  const hooks = [
    ...when(roll.beforeMember !== '', 'before-member'),
    ...when(roll.afterMember !== '', 'after-member'),
  ]
  const clauses = [
    ...when(
      hasStage(plan, ...WITH_SOAK, ...RENEWALS),
      `each member must be healthy within ${formatLimit(health.timeoutMs)} (health-timeout${ifStarting}) ${soak}; ${limit}`,
    ),
    ...when(hasStage(plan, ...WITH_HOOKS), hooks.length === 0 ? 'no hooks' : `hooks: ${hooks.join(' and ')}`),
  ]
  // The plan digest omits these settings, so the job that applies the plan may have other values.
  return overviewItem('Gates (not in the digest)', clauses)
}

const formatLimit = (ms: number): string => formatDuration(ms).replace('.0 s', ' s').replace('min 0 s', 'min')

const onFailure = (plan: ShownReadyPlan): readonly string[] => {
  if (!hasStage(plan, ...WITH_SOAK, ...RENEWALS, 'relocate', 'remove')) return []
  const minors = completedUpgrades(stepsIn(plan)).flatMap(({ to, removed }) =>
    when(removed.length === 0, minorOf(to)),
  )
  const exception =
    minors.length === 0 ? '' : `, except the last one to reach ${minors.join(' or ')} once it has served`
  return [
    'the run stops before the next member',
    ...when(
      hasStage(plan, 'roll', ...RENEWALS),
      `a member that does not become healthy is rolled back${exception}`,
    ),
    ...when(hasStage(plan, 'relocate'), 'a member that does not start with its moved data is rolled back'),
    ...when(hasStage(plan, 'restart', 'reboot'), 'nothing is rolled back'),
  ]
}

const describeOpenEnd = (reason: string): string =>
  `other changes are planned after that, because ${reason}; with expect-plan, the run stops before them`
