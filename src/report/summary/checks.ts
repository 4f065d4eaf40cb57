import {
  CLUSTER_CONDITIONS,
  MEMBER_CONDITIONS,
  type PhaseSpan,
  type RolloutPhase,
} from '../../cluster/roll/phase.js'
import { raisedAlarms } from '../../health/advice.js'
import type { HealthVerdict } from '../../health/verdict.js'
import { formatDuration } from '../../time/format.js'
import { block, list, type Piece, table } from '../markdown.js'
import type { Outcome } from '../outcome.js'

interface Check {
  readonly phase: RolloutPhase
  /** The earlier phases whose time is added to this check's duration. */
  readonly after?: readonly RolloutPhase[]
  readonly title: string
}

/** The health checks around the change of one member, in order. */
const CHECKS: readonly Check[] = [
  { phase: 'gate', title: 'Others healthy before' },
  // A member is often healthy by the time that its restart or reboot returns.
  {
    phase: 'join',
    after: ['restart', 'reboot', 'defragment', 'start', 'catch up', 'promote', 'move', 'prove'],
    title: 'Healthy after its restart',
  },
  { phase: 'soak', title: 'Stayed healthy' },
  { phase: 'compare health', title: 'No new problem' },
  { phase: 'gate after', title: 'All healthy after' },
]

const CONDITIONS: Piece = {
  title: 'What is checked',
  pieces: [
    table(
      ['Subject', 'Conditions, in this order'],
      [
        ['one member', MEMBER_CONDITIONS.join(', ')],
        ['the cluster', CLUSTER_CONDITIONS.join(', ')],
      ],
    ),
  ],
}

/** Renders the checks around each member's change and those of the verdict: folded, unless one failed. */
export const checksSection = ({ phases = [], verdict }: Outcome): readonly Piece[] => {
  const failed = phases.filter((span) => !span.ok && span.verdict?.ok === false)
  const memberPieces = [
    ...memberChecksTable(phases),
    ...(failed.length === 0 ? [] : [list(failed.map(explainFailedCheck))]),
  ]
  const pieces = [
    ...memberPieces,
    ...(verdict === undefined ? [] : [verdictChecksTable(verdict)]),
    ...(memberPieces.length === 0 ? [] : [CONDITIONS]),
  ]
  return failed.length > 0 || verdict?.healthy === false
    ? [block('### Checks'), ...pieces]
    : [{ title: '<b>Checks</b>', pieces }]
}

const memberChecksTable = (phases: readonly PhaseSpan[]): readonly Piece[] => {
  const members = [...new Set(phases.map(({ member }) => member).filter((name) => name !== ''))]
  const rows = members.map((member) => [
    member,
    ...CHECKS.map((check) =>
      checkCell(
        check,
        phases.filter((span) => span.member === member),
      ),
    ),
  ])
  return rows.length === 0 ? [] : [table(['Member', ...CHECKS.map(({ title }) => title)], rows)]
}

const checkCell = ({ phase, after = [] }: Check, spans: readonly PhaseSpan[]): string => {
  const timed = spans.filter((span) => span.phase === phase || after.includes(span.phase))
  const ms = timed.reduce((sum, { from, to }) => sum + to - from, 0)
  const last = spans.findLast((span) => span.phase === phase)
  if (!last) return '–'
  if (last.ok) return `✅ ${formatDuration(ms)}`
  const condition = last.verdict?.condition
  return `❌ ${formatDuration(ms)}${condition ? `: "${condition}" failed` : ''}`
}

const explainFailedCheck = ({ member, phase, verdict }: PhaseSpan): string => {
  const check = CHECKS.find((candidate) => candidate.phase === phase)
  const where = `${member === '' ? 'The cluster' : member}, ${(check?.title ?? phase).toLowerCase()}`
  return `${where}: ${verdict?.condition ? `condition "${verdict.condition}" failed: ` : ''}${verdict?.reason ?? ''}`
}

const RESULT_MARKS = { passed: '✅', warning: '⚠️', error: '❌', 'not checked': '–' } as const

/** Renders a row for each health rule. The findings have their own sections. */
const verdictChecksTable = (verdict: HealthVerdict): Piece => {
  const { endpoints, clusterId, leader, rules } = verdict
  const alarms = raisedAlarms(verdict).map(({ alarm, by }) => `${alarm} of ${by}`)
  const observed: Readonly<Record<string, string>> = {
    down: `${endpoints.filter(({ healthy }) => healthy).length} of ${endpoints.length}`,
    cluster: clusterId || 'no',
    leader: leader === '' ? 'no' : endpoints.find(({ memberId }) => memberId === leader)?.name || leader,
    alarm: alarms.join(', ') || 'none',
  }
  return table(
    ['Condition', 'Passed', 'Observed'],
    rules.map(({ kind, title, result }) => [
      title,
      RESULT_MARKS[result],
      result === 'not checked' ? result : (observed[kind] ?? ''),
    ]),
  )
}
