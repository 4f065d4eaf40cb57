import {
  isRestartOperation,
  checksHealth,
  operationAndMode,
  type RestartOperation,
} from '../../cluster/operations.js'
import type { MemberObserved } from '../../cluster/roll/phase.js'
import { inMebibytes } from '../../cluster/sizes.js'
import { hasServedRead, latencyOverhead, upperBoundNotes } from '../../health/latency.js'
import type { EndpointHealth } from '../../health/verdict.js'
import { planKind } from '../../plan/plan-kind.js'
import { allStages } from '../../plan/plan.js'
import { membersIn, type StageKind } from '../../plan/stage.js'
import { membersChangedBy } from '../../plan/stages/planners.js'
import { formatDuration } from '../../time/format.js'
import { block, escapeMarkdown, type Piece, table } from '../markdown.js'
import type { Outcome } from '../outcome.js'

/** A member at the end of the run. Cells that are unknown are empty or absent. */
interface MemberRow {
  readonly name: string
  readonly health: string
  readonly version: string
  readonly role: string
  readonly id?: string
  readonly endpoint?: string
  readonly readLatency?: string
  readonly dbSize?: string
}

/** The columns of a table by their headings; each returns its cell for a member. */
type Columns = Readonly<Record<string, (row: MemberRow) => string | undefined>>

export const membersTable = (outcome: Outcome): readonly Piece[] => {
  const before = (name: string) => outcome.before?.find(({ member }) => member === name)
  const members = tableByMember(outcome, {
    Health: ({ health }) => health,
    Version: ({ name, version }) => versionCell(before(name)?.version, version),
    Role: ({ name, role }) => roleCell(before(name)?.isLeader, role),
    'Read latency': ({ readLatency }) => readLatency,
    'This run': ({ name }) => describeChange(outcome, name),
  })
  const notes = upperBoundNotes(outcome.verdict?.endpoints ?? [])
  return [...members, ...notes.map((note) => block(escapeMarkdown(note)))]
}

export const memberDetails = (outcome: Outcome): Piece => ({
  title: '<b>Member details</b>',
  pieces: tableByMember(outcome, {
    ID: ({ id }) => id,
    Endpoint: ({ endpoint }) => endpoint,
    'DB size': ({ dbSize }) => dbSize,
    'Write gap': ({ name }) => writeGapCell(outcome, name),
  }),
})

const tableByMember = (outcome: Outcome, columns: Columns): readonly Piece[] => {
  const rows = latestMemberStates(outcome)
  const filled = Object.entries(columns).filter(([, cell]) => rows.some(cell))
  if (filled.length === 0) return []
  return [
    table(
      ['Member', ...filled.map(([title]) => title)],
      // An endpoint that is checked from the runner has no name unless it responds.
      rows.map((row) => [row.name || (row.endpoint ?? ''), ...filled.map(([, cell]) => cell(row) ?? '')]),
    ),
  ]
}

/**
 * Uses the most recent source that exists: the final health check, the last observation of a rolling restart,
 * or the status from before the run.
 */
const latestMemberStates = ({ operation, verdict, lastSeen, before = [] }: Outcome): readonly MemberRow[] => {
  if (verdict !== undefined && verdict.endpoints.length > 0) return verdict.endpoints.map(rowFromVerdict)
  if (lastSeen !== undefined) return lastSeen.map(rowFromLastObservation)
  return before.map(({ member, version, isLeader }) => ({
    name: member,
    version,
    health: checksHealth(operation) ? 'not checked at the end' : '',
    role: isLeader ? 'leader' : 'follower',
  }))
}

const rowFromVerdict = (endpoint: EndpointHealth): MemberRow => ({
  name: endpoint.name,
  id: endpoint.memberId,
  endpoint: endpoint.endpoint,
  health: [
    endpoint.healthy ? '✅ healthy' : `❌ unhealthy: ${endpoint.error}`,
    ...endpoint.alarms.map((alarm) => `alarm ${alarm}`),
  ].join(', '),
  version: endpoint.version,
  role:
    endpoint.version === '' ? '' : endpoint.isLeader ? 'leader' : endpoint.isLearner ? 'learner' : 'follower',
  readLatency: readLatencyCell(endpoint),
  dbSize: endpoint.version === '' ? '' : inMebibytes(endpoint.dbSize),
})

const readLatencyCell = (endpoint: EndpointHealth): string => {
  const { tookMs, latencyMs = tookMs, latencyMethod } = endpoint
  if (latencyMs === undefined) return ''
  if (!hasServedRead(endpoint)) return `failed after ${formatDuration(latencyMs)}`
  return `${latencyOverhead(latencyMethod) ? '≤ ' : ''}${latencyMs.toFixed(1)} ms`
}

const rowFromLastObservation = ({ member, version, isLeader, ready, state }: MemberObserved): MemberRow => ({
  name: member,
  version,
  health: ready
    ? '✅ healthy'
    : `❌ unhealthy: ${state === '' ? 'its host does not respond' : `its service is ${state}`}`,
  role: version === '' ? '' : isLeader ? 'leader' : 'follower',
})

const versionCell = (before: string | undefined, now: string): string =>
  before === undefined || before === '' || before === now ? now : `${before} → ${now === '' ? '?' : now}`

const roleCell = (wasLeader: boolean | undefined, role: string): string => {
  if (wasLeader === true && role === 'follower') return 'leader → follower'
  if (wasLeader === false && role === 'leader') return 'follower → leader'
  return role
}

/** A member can be changed several times in one run. */
const writeGapCell = ({ writeGap }: Outcome, member: string): string => {
  const gaps = (writeGap?.turns ?? []).filter(({ name }) => name === member).map(({ ms }) => ms)
  return gaps.length === 0 ? '' : formatDuration(Math.max(...gaps))
}

const describeRestart = (
  { plan, roll, phases = [] }: Outcome,
  operation: RestartOperation,
  name: string,
): string => {
  if (roll?.rolled.includes(name)) return `${operation}ed`
  if (phases.some(({ member, phase }) => member === name && phase === operation))
    return `may be incomplete: ${operation}`
  if (plan?.kind !== 'ready' || !membersIn(plan.stages, operation).includes(name)) return ''
  return roll ? `not ${operation}ed` : `planned: ${operation}`
}

/** Describes what the run did to a member. If nothing was changed, only a planned restart is listed. */
const describeChange = (outcome: Outcome, name: string): string => {
  const { plan, roll, defragmented = [], changed, failure } = outcome
  const { operation } = operationAndMode(outcome.operation)
  if (isRestartOperation(operation)) return describeRestart(outcome, operation, name)
  const sizes = defragmented.find(({ member }) => member === name)
  if (sizes) return `defragmented: ${inMebibytes(sizes.before)} → ${inMebibytes(sizes.after)}`
  const stages = plan?.kind === 'ready' ? allStages(plan) : []
  const restartItems = stages
    .flatMap((stage) => (stage.kind === 'roll' ? stage.items : []))
    .filter(({ member }) => member === name)
  const parts = [...new Set(restartItems.flatMap((item) => item.parts))].join(', ')
  // Unused releases are pruned on all hosts, which changes no member.
  const isTouched = stages.some((stage) => stage.kind !== 'prune' && membersChangedBy(stage).includes(name))
  if (roll?.rolled.includes(name)) return `updated: ${parts}`
  if (roll?.reverted === name) return `⏪ rolled back: ${parts}`
  if (roll?.untouched.includes(name)) return `not touched (planned: ${parts})`
  if (!isTouched) return ''
  const isComplete = changed && failure === undefined
  if (!changed) return parts === '' ? '' : `planned: ${parts}`
  if (restartItems.length > 0) return `${isComplete ? 'updated' : 'may be incomplete'}: ${parts}`
  if (!isComplete) return 'may be incomplete'
  if (plan !== undefined && planKind(plan) === 'bootstrap') return 'created'
  const done = MEMBER_CHANGES.filter(([kinds]) => membersIn(stages, ...kinds).includes(name))
  return done.map(([, text]) => text).join(', ')
}

/** Stages that are not listed either prepare another one, or change the whole cluster through this member. */
const MEMBER_CHANGES: readonly (readonly [kinds: readonly StageKind[], text: string])[] = [
  [['take-out', 'remove'], 'removed'],
  [['join'], 'added'],
  [['relocate'], 'data moved'],
  [['readdress'], 'address changed'],
  [['force'], 'cluster rebuilt from its data'],
  [['start'], 'started'],
  [['restore-open'], 'restored'],
  [['restore-cancel'], 'restore cancelled'],
  [['shut-down', 'dispose'], 'destroyed'],
  [['certificates', 'late-certificates'], 'certificate renewed'],
  [['correct', 'tools'], 'corrected without a restart'],
  [['snapshot'], 'snapshot taken'],
  [['remove-old-data'], 'old data deleted'],
]
