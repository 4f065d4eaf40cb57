import type { EndpointHealth } from '../../cluster/health.js'
import { askedBy, isPlanned, judgesHealth } from '../../cluster/operations.js'
import type { MemberSeen } from '../../cluster/roll-phase.js'
import { inMebibytes } from '../../cluster/sizes.js'
import { isDowngrade } from '../../cluster/version.js'
import { type BlockedPlan, planKind } from '../../plan/plan.js'
import { touchedBy } from '../../plan/stages/planners.js'
import { count } from '../../text.js'
import { headline, healthLine } from '../lines.js'
import { codeBlock, escaped, list, table, block, type Piece } from '../markdown.js'
import type { Outcome } from '../outcome.js'
import {
  fileChanges,
  type ShownFile,
  obstaclesOf,
  answersOf,
  type ReadyShown,
  saidOnce,
  stepsOf,
  wholeOf,
} from '../steps.js'

/** More than that are not shown. */
const MAX_FILES = 40
/** One difference that is no longer than this is shown without being asked for. Lines. */
const SHORT_DIFF = 30

/** The plan: in the open where nothing else was asked for, else folded away. What blocks it is told with the failure. */
export const planned = (outcome: Outcome): readonly Piece[] => {
  const { plan, operation, changed, failure } = outcome
  if (plan === undefined || refusing(outcome) !== undefined) return []
  if (plan.kind === 'blocked') return [block('### Plan'), block(escaped(plan.summary)), ...obstacles(plan)]
  const isOpen = isPlanned(operation)
  if (isOpen && failure === undefined) return [...detailsOf(plan), ...next(outcome)]
  // After a failure it is not known here how far the steps came, so they are not called changes.
  const title = changed && failure === undefined ? 'What changed' : 'Plan'
  if (plan.stages.length === 0) return [block(`**Plan:** ${escaped(plan.summary)}`)]
  const summary = `<b>${title}</b>: ${escaped(plan.summary)} (${count(stepsOf(plan.stages).length, 'step')})`
  return [{ title: summary, pieces: detailsOf(plan) }]
}

/** The plan, where the run failed because that is blocked: nothing else is done with such a one, but that the run may be cancelled. */
export const refusing = ({ plan, failure, cancelled }: Outcome): BlockedPlan | undefined =>
  plan?.kind === 'blocked' && failure !== undefined && cancelled !== true ? plan : undefined

/** A row for each thing that stands in the way, with what to do about it. */
export const obstacles = (plan: BlockedPlan): readonly Piece[] =>
  rows(
    ['Where', 'Problem', 'What to do'],
    obstaclesOf(plan).map(({ who, problem, next }) => [who, problem, next]),
  )

const detailsOf = (plan: ReadyShown): readonly Piece[] => [
  ...answers(plan),
  ...rows(
    ['', 'Step', 'Why'],
    stepsOf(plan.stages).map(({ mark, title, reason }) => [mark, title, reason]),
  ),
  ...later(plan),
  ...(plan.notes === undefined ? [] : [block('**Good to know:**'), list(saidOnce(plan.notes))]),
  ...filesOf(fileChanges(plan.files ?? [], wholeOf(plan.stages))),
]

const answers = (plan: ReadyShown): readonly Piece[] => {
  const lines = answersOf(plan).map(({ about, says }) => `- **${about}:** ${escaped(says)}`)
  return lines.length === 0 ? [] : [block(...lines)]
}

const later = ({ later: legs = [] }: ReadyShown): readonly Piece[] =>
  legs.length === 0
    ? []
    : [
        block('**Then, in the same run**, each planned in full after the previous one:'),
        list(legs.map(({ summary }) => summary)),
      ]

const filesOf = (files: readonly ShownFile[]): readonly Piece[] => {
  const [first] = files
  if (files.length === 1 && first !== undefined && first.diff.length <= SHORT_DIFF)
    return [block(escaped(first.title)), codeBlock('diff', first.diff)]
  const left = files.length - MAX_FILES
  return [
    ...files
      .slice(0, MAX_FILES)
      .map(({ title, diff }) => ({ title: escaped(title), pieces: [codeBlock('diff', diff)] })),
    ...(left <= 0 ? [] : [block(`… and ${count(left, 'more file')}.`)]),
  ]
}

/** What the reader has to do for it, with the digest to copy. */
const next = ({ operation, plan, planDigest }: Outcome): readonly Piece[] =>
  planDigest === undefined || plan?.kind !== 'ready' || plan.stages.length === 0
    ? []
    : [
        block(
          `**To do this**, run \`${askedBy(operation).operation}\` with the same inputs. With this digest as \`expect-plan\` it does exactly this, or nothing:`,
        ),
        codeBlock('text', [planDigest]),
      ]

const rows = (head: readonly string[], body: readonly (readonly string[])[]): readonly Piece[] =>
  body.length === 0 ? [] : [table(head, body)]

/** A row for each member: how it is, what it was before, and what this run did to it. */
export const members = (outcome: Outcome): readonly Piece[] => {
  const rows = rowsOf(outcome)
  if (rows.length === 0) return []
  const withEndpoint = rows.some(({ endpoint }) => endpoint !== '')
  const withChange = rows.some(({ name }) => changeOf(outcome, name) !== '')
  const keep = <T>(cells: readonly [boolean, T][]): readonly T[] =>
    cells.flatMap(([shown, cell]) => (shown ? [cell] : []))
  return [
    block('### Members'),
    table(
      keep([
        [true, 'Member'],
        [withEndpoint, 'Endpoint'],
        [true, 'Health'],
        [withChange, 'This run'],
        [true, 'Version'],
        [true, 'Role'],
        [withEndpoint, 'Read'],
        [withEndpoint, 'DB size'],
      ]),
      rows.map((row) =>
        keep([
          [true, [row.name, row.id].filter((text) => text !== '').join(' ')],
          [withEndpoint, row.endpoint],
          [true, row.health],
          [withChange, changeOf(outcome, row.name)],
          [true, arrow(before(outcome, row.name)?.version, row.version)],
          [true, roleOf(outcome, row)],
          [withEndpoint, row.took],
          [withEndpoint, row.size],
        ]),
      ),
    ),
  ]
}

interface Row {
  readonly name: string
  readonly id: string
  readonly endpoint: string
  readonly health: string
  readonly version: string
  readonly role: string
  readonly took: string
  readonly size: string
}

/** The verdict where there is one, else the last look of the roll, else what members were before. */
const rowsOf = ({ verdict, lastSeen, before }: Outcome): readonly Row[] => {
  if (verdict !== undefined && verdict.endpoints.length > 0) return verdict.endpoints.map(fromEndpoint)
  if (lastSeen !== undefined) return lastSeen.map(fromLook)
  return (before ?? []).map(({ member, version, isLeader }) => ({
    ...NOTHING,
    name: member,
    version,
    health: 'not asked at the end',
    role: isLeader ? 'leader' : 'follower',
  }))
}

const NOTHING = { id: '', endpoint: '', took: '', size: '' }

const fromEndpoint = (of: EndpointHealth): Row => ({
  name: of.name,
  id: of.memberId,
  endpoint: of.endpoint,
  health: [
    of.healthy ? '✅ healthy' : `❌ unhealthy: ${of.error}`,
    ...of.alarms.map((alarm) => `alarm ${alarm}`),
  ].join(', '),
  version: of.version,
  role: of.version === '' ? '' : of.isLeader ? 'leader' : of.isLearner ? 'learner' : 'follower',
  took: of.tookMs === undefined || !of.healthy ? '' : `${of.tookMs.toFixed(1)} ms`,
  size: of.version === '' ? '' : inMebibytes(of.dbSize),
})

const fromLook = ({ member, version, isLeader, ready, state }: MemberSeen): Row => ({
  ...NOTHING,
  name: member,
  version,
  health: ready ? '✅ serves' : `❌ does not serve: ${state === '' ? 'its host does not respond' : state}`,
  role: version === '' ? '' : isLeader ? 'leader' : 'follower',
})

const before = ({ before }: Outcome, name: string) => before?.find(({ member }) => member === name)

const arrow = (was: string | undefined, is: string): string =>
  was === undefined || was === '' || was === is ? is : `${was} → ${is === '' ? '?' : is}`

const roleOf = (outcome: Outcome, { name, role }: Row): string => {
  const led = before(outcome, name)?.isLeader
  if (led === undefined || role === '' || role === 'learner' || led === (role === 'leader')) return role
  return led ? 'leader → follower' : 'follower → leader'
}

/** What the plan had for it, and what became of that. */
const changeOf = ({ plan, roll, defragmented = [], changed, failure }: Outcome, name: string): string => {
  const size = defragmented.find(({ member }) => member === name)
  if (size) return `defragmented: ${inMebibytes(size.before)} → ${inMebibytes(size.after)}`
  const stages = plan?.kind === 'ready' ? plan.stages : []
  const rolling = stages
    .flatMap((stage) => (stage.kind === 'roll' ? stage.items : []))
    .find(({ member }) => member === name)
  const parts = rolling?.parts.join(', ') ?? ''
  // Releases that nothing uses any more go on all hosts.
  const isTouched = stages.some((stage) => stage.kind !== 'prune' && touchedBy(stage).includes(name))
  if (roll?.rolled.includes(name)) return `rolled: ${parts}`
  if (roll?.reverted === name) return `⏪ reverted: ${parts}`
  if (roll?.untouched.includes(name)) return `not touched (planned: ${parts})`
  if (!isTouched) return ''
  const isSure = changed && failure === undefined
  if (!changed) return parts === '' ? '' : `planned: ${parts}`
  if (rolling !== undefined) return `${isSure ? 'rolled' : 'begun'}: ${parts}`
  const other =
    plan !== undefined && planKind(plan) === 'bootstrap' ? 'created' : 'corrected without a restart'
  return isSure ? other : 'begun'
}

/** The one line that a tired person reads: a sign, the operation, what it came to. Not escaped. */
export const verdictLine = (outcome: Outcome): string => `${signOf(outcome)} etcd ${said(outcome)}`

/** A plan or a backup does not ask the cluster how it is. */
const signOf = ({ operation, healthy, failure, cancelled }: Outcome): string =>
  cancelled ? '🛑' : failure === undefined && (healthy || !judgesHealth(operation)) ? '✅' : '❌'

const said = (outcome: Outcome): string => {
  const { operation, failure, cancelled, changed, plan, verdict, roll } = outcome
  if (cancelled) return `${operation} was cancelled: ${stateOf(outcome)}`
  if (failure === undefined) return `${operation}: ${success(outcome)}`
  if (plan?.kind === 'blocked') return `${operation} refused: ${plan.summary}`
  if (verdict !== undefined) return `${operation}: ${headline(outcome)}`
  if (roll === undefined && !changed) return `${operation} failed: nothing was changed`
  return `${operation} failed: ${stateOf(outcome)}`
}

/** How far it came. */
const stateOf = ({ changed, roll }: Outcome): string => {
  if (roll === undefined)
    return changed ? 'hosts were changed, but the change is not complete' : 'nothing was changed'
  const { rolled, reverted, untouched } = roll
  return [
    ...(reverted === undefined ? [] : [`${reverted} was reverted`]),
    `${count(rolled.length, 'member')} rolled`,
    ...(untouched.length === 0 ? [] : [`${untouched.length} not touched`]),
  ].join(', ')
}

const success = (outcome: Outcome): string => {
  const { operation, plan, verdict, changed, roll, defragmented = [] } = outcome
  if (isPlanned(operation) || !changed || verdict === undefined) return headline(outcome)
  const health = healthLine(outcome)
  if (plan !== undefined && planKind(plan) === 'bootstrap') return `${health}, ${plan.summary}`
  if (defragmented.length > 0) return `${health}, ${count(defragmented.length, 'member')} defragmented`
  const rolled = roll?.rolled.length ?? 0
  if (rolled === 0) return `${health}, changed without a restart`
  const members = count(rolled, 'member')
  const upgrade = plan?.kind === 'ready' ? plan.upgrade : undefined
  const from = [...new Set(upgrade?.from.map(({ version }) => version).filter((text) => text !== ''))]
  return upgrade === undefined || from.length === 0
    ? `${health}, ${members} restarted one at a time`
    : `${health}, ${members} ${isDowngrade(from, upgrade.to) ? 'downgraded' : 'upgraded'} from ${from.join(' and ')} to ${upgrade.to}, one at a time`
}
