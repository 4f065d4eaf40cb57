/** Builds the overview of a plan: what a reviewer must know about the whole run before approving it. */
import { groupBy } from '../cluster/group-by.js'
import { minorOf } from '../cluster/version.js'
import { renderMessage } from '../message.js'
import { when } from '../plan/findings.js'
import { planKind } from '../plan/plan-kind.js'
import { allStages, stepsIn } from '../plan/plan.js'
import { completedUpgrades, describeCompletedUpgrade } from '../plan/release/point-of-no-return.js'
import { describeWayBack } from '../plan/release/undo-advice.js'
import { membersIn, type StageKind } from '../plan/stage.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import { describeDuration, describeHealth, type PlanContext, RENEWALS, WITH_SOAK } from './outlook.js'
import {
  type OverviewItem,
  describeImpact,
  mergeSentences,
  type ShownReadyPlan,
  stageLines,
} from './plan-steps.js'

/** Describes the run in a few labelled lines. Without `context`, it has only what the plan itself shows. */
export const planOverview = (plan: ShownReadyPlan, context?: PlanContext): readonly OverviewItem[] => [
  ...versionItems(plan),
  ...(context === undefined ? [] : outlookItems(plan, context)),
  ...unfinishedItems(plan),
  ...overviewItem('Before the stage', preparationOfStage(plan)),
  ...overviewItem(
    'Left for a later run (stop-after)',
    plan.remaining?.length ? [plan.remaining.join(', ')] : [],
  ),
  ...wayBackItems(plan),
  ...(plan.steps === undefined ? describeImpact(plan) : impactOfAllSteps(plan)),
  ...(context === undefined
    ? []
    : [...gateItems(plan, context), ...overviewItem('On failure', onFailure(plan))]),
  ...overviewItem('Not the whole run', plan.openEnd === undefined ? [] : [describeOpenEnd(plan.openEnd)]),
]

/** Describes what the run makes final, and how to undo it. */
export const wayBackItems = (plan: ShownReadyPlan): readonly OverviewItem[] => [
  ...overviewItem('Cannot be undone', irreversibleChanges(plan)),
  ...overviewItem('Cluster version', pointsOfNoReturn(plan)),
  ...overviewItem('To go back', [describeWayBack(plan) ?? []].flat()),
]

/** Returns what clients will notice in any step, one sentence each. */
export const effectsOnClients = (plan: ShownReadyPlan, context?: PlanContext): readonly string[] =>
  mergeSentences([
    ...when(hasStage(plan, ...RESTARTS), 'each restart closes the connections to that member'),
    ...when(
      transfersLeadership(plan, context),
      'etcd drops writes during a leadership transfer: they fail, or hang until they time out (7 s by default), so clients must retry',
    ),
    ...[plan, ...stepsIn(plan)].flatMap(({ clientEffects = [] }) => clientEffects),
  ])

const RESTARTS: readonly StageKind[] = ['roll', 'relocate', 'restart', 'reboot']

/** If the leader is unknown, any member may be it. */
const transfersLeadership = (plan: ShownReadyPlan, context?: PlanContext): boolean => {
  const leader = context?.observed?.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member
  return (
    membersIn(allStages(plan), ...RESTARTS, 'defragment', 'remove').some(
      (name) => name === (leader ?? name),
    ) && stepsIn(plan).some(({ quorum }) => quorum !== undefined && quorum.voters > 1)
  )
}

/** Returns each step of a run as its own plan, without the notes of the overview or of earlier steps. */
export const stepsToShow = (plan: ShownReadyPlan): readonly ShownReadyPlan[] =>
  stepsIn(plan).map(({ notes = [], ...step }, index, steps) => {
    const shownNotes = [
      ...irreversibleChanges(plan),
      ...pointsOfNoReturn(plan),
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

/** The overview has the quorum of all steps. */
export const impactOfStep = (step: ShownReadyPlan): readonly OverviewItem[] =>
  describeImpact({ ...step, quorum: undefined })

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

const outlookItems = (plan: ShownReadyPlan, context: PlanContext): readonly OverviewItem[] => {
  const { observed, roll } = context
  const hasHooks = hasStage(plan, ...WITH_HOOKS) && roll.beforeMember + roll.afterMember !== ''
  return [
    ...overviewItem(
      'Cluster now',
      observed && planKind(plan) !== 'bootstrap' ? [describeHealth(observed)] : [],
    ),
    ...overviewItem(
      'Estimated duration',
      when(plan.stages.length > 0, `${describeDuration(plan, context)}${hasHooks ? ', plus the hooks' : ''}`),
    ),
  ]
}

/** Explains why a run with `stop-after` restarts every member. */
const preparationOfStage = (plan: ShownReadyPlan): readonly string[] => {
  const steps = stepsIn(plan)
  const { upgrade } = steps.find(({ rollout }) => rollout) ?? {}
  const patch = steps.find((step) => step.upgrade && !step.rollout)?.upgrade
  return upgrade && patch
    ? [`all members get ${patch.to}, because they cannot go to ${upgrade.to} directly`]
    : []
}

export const pointsOfNoReturn = (plan: ShownReadyPlan): readonly string[] =>
  completedUpgrades(stepsIn(plan)).map(describeCompletedUpgrade)

export const irreversibleChanges = (plan: ShownReadyPlan): readonly string[] => {
  const lines = stepsIn(plan).flatMap(({ stages }) => stageLines(stages))
  const deletions = lines.filter(({ weight }) => weight === 'deletion').length
  return [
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

/** These stages run `before-member` and `after-member`. */
const WITH_HOOKS: readonly StageKind[] = [...WITH_SOAK, 'relocate', 'remove', 'restore-stop', 'finish-turns']

const gateItems = (plan: ShownReadyPlan, { roll, health }: PlanContext): readonly OverviewItem[] => {
  const { soakMs, maxWriteGapMs } = roll
  const soak = soakMs === 0 ? 'with no soak' : `and stay so for ${formatLimit(soakMs)} (soak)`
  const limit =
    maxWriteGapMs === undefined
      ? ''
      : `; a write gap above ${formatLimit(maxWriteGapMs)} stops the run (max-write-gap)`
  const ifStarting = health.isTimeoutOmitted ? ', longer if it is still starting' : ''
  const hooks = [
    ...when(roll.beforeMember !== '', 'before-member'),
    ...when(roll.afterMember !== '', 'after-member'),
  ]
  const clauses = [
    ...when(
      hasStage(plan, ...WITH_SOAK, ...RENEWALS),
      `each member must be healthy within ${formatLimit(health.timeoutMs)} (health-timeout${ifStarting}) ${soak}${limit}`,
    ),
    ...when(hasStage(plan, ...WITH_HOOKS) && hooks.length > 0, `hooks: ${hooks.join(' and ')}`),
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
