import { checksHealth } from '../../cluster/operations.js'
import type { PhaseSpan, RolloutPhase } from '../../cluster/roll/phase.js'
import { formatDuration } from '../../time/format.js'
import { mermaidDiagram, type Piece, mermaidLabel } from '../markdown.js'
import type { Outcome } from '../outcome.js'

/** A longer chart is unreadable. */
const MAX_BARS = 110

/** Labels for phases whose own name would mean little to a reader. */
const PHASE_LABELS: Readonly<Partial<Record<RolloutPhase, string>>> = {
  'earlier run': 'finish earlier run',
  gate: 'check before',
  'before-member': 'before-member hook',
  'hand over': 'transfer leadership',
  arm: 'start rollback timer',
  revert: 'roll back',
  swap: 'replace files',
  add: 'add as learner',
  prove: 'check new certificate',
  join: 'become healthy',
  'gate after': 'check after',
  'after-member': 'after-member hook',
  look: 'first check',
  choose: 'wait for next member',
  'whole cluster': 'final check',
}

/** mermaid's tag for each colour of a bar. */
const TAGS = { grey: 'done, ', blue: '', red: 'crit, ' } as const

/** Settings of the chart. The bands behind the sections mean nothing, so they are transparent. */
const CONFIG = [
  '  gantt:',
  '    barHeight: 20',
  '    barGap: 4',
  '    fontSize: 12',
  '  themeVariables:',
  '    sectionBkgColor: transparent',
  '    sectionBkgColor2: transparent',
  '    altSectionBkgColor: transparent',
]

interface Bar {
  readonly section: 'Run' | 'Members'
  readonly label: string
  readonly colour: keyof typeof TAGS
  readonly from: number
  readonly to: number
}

/**
 * Renders a run that changed members as a folded Gantt chart: the parts of the run, then the members in the
 * order of their change. The JSON report has every phase.
 */
export const timelineSection = ({ operation, changed, timings, phases = [] }: Outcome): readonly Piece[] => {
  if (!changed || !checksHealth(operation)) return []
  const parts = timings.map(({ label, from, ms, ok }): Bar => ({
    section: 'Run',
    label,
    colour: ok ? 'grey' : 'red',
    from,
    to: from + ms,
  }))
  const bars = limitBars([...parts, ...groupByTurn(phases).flatMap(turnBars)])
  if (bars.length === 0) return []
  const start = Math.min(...bars.map(({ from }) => from))
  const totalMs = Math.max(...bars.map(({ to }) => to)) - start
  const chart = mermaidDiagram(CONFIG, [
    'gantt',
    '  dateFormat YYYY-MM-DD HH:mm:ss.SSS',
    `  axisFormat ${totalMs >= 3_600_000 ? '%H:%M:%S' : '%M:%S'}`,
    `  tickInterval ${tickInterval(totalMs)}`,
    '  todayMarker off',
    ...[...new Set(bars.map(({ section }) => section))].flatMap((section) => [
      `  section ${section}`,
      ...bars.filter((bar) => bar.section === section).map((bar) => ganttLine(bar, start)),
    ]),
  ])
  return [{ title: '<b>Timeline</b>', pieces: [chart] }]
}

/** Consecutive phases of one member, or of the cluster as a whole. */
type Turn = [PhaseSpan, ...PhaseSpan[]]

/** Splits the phases wherever the run moves on to another member. */
const groupByTurn = (phases: readonly PhaseSpan[]): readonly Turn[] => {
  const turns: Turn[] = []
  for (const span of phases) {
    const current = turns.at(-1)
    if (current?.[0].member === span.member) current.push(span)
    else turns.push([span])
  }
  return turns
}

const turnBars = (turn: Turn): readonly Bar[] => {
  const [{ member, from }] = turn
  const to = Math.max(...turn.map((span) => span.to))
  const problems = turn.filter(({ ok, phase }) => !ok || phase === 'revert').map(problemBar)
  return member === ''
    ? problems
    : [{ section: 'Members', label: member, colour: 'blue', from, to }, ...problems]
}

const problemBar = ({ phase, ok, from, to }: PhaseSpan): Bar => ({
  section: 'Members',
  label: `${PHASE_LABELS[phase] ?? phase}${ok ? '' : ' (failed)'}`,
  colour: ok ? 'grey' : 'red',
  from,
  to,
})

/**
 * Keeps at most `MAX_BARS` Gantt bars, in their order. Each failed bar and the bar before it are preferred,
 * then the longest bars.
 */
const limitBars = (bars: readonly Bar[]): readonly Bar[] =>
  bars
    .map((bar, index) => {
      const showsFailure = bar.colour === 'red' || bars[index + 1]?.colour === 'red'
      return { bar, index, weight: showsFailure ? Number.MAX_VALUE : bar.to - bar.from }
    })
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MAX_BARS)
    .sort((a, b) => a.index - b.index)
    .map(({ bar }) => bar)

/** Formats a bar for mermaid. The label includes the duration, because short bars all look alike. */
const ganttLine = ({ label, colour, from, to }: Bar, start: number): string => {
  const name = `${mermaidLabel(label).replace(GANTT_KEYWORD, '· $&')} · ${formatDuration(to - from)}`
  return `  ${name} :${TAGS[colour]}${ganttTime(from - start)}, ${ganttTime(Math.max(to, from + 1) - start)}`
}

/** A label must not begin with these (mermaid packages/mermaid/src/diagrams/gantt/parser/gantt.jison). */
const GANTT_KEYWORD =
  /^(?:acc|axis|call|click|date|excludes|gantt|href|inclu|section|tick|title|today|top|week|\d{4}-)/i

/** Midnight of a day on which no clock changes. */
const AXIS_START = Date.UTC(2001, 0, 1)

/** Formats an offset as a time without a zone, so that the axis begins at 0 in every browser. */
const ganttTime = (ms: number): string =>
  new Date(AXIS_START + ms).toISOString().replace('T', ' ').replace('Z', '')

const TICKS = [
  ...[1, 2, 5, 10, 15, 30].map((seconds) => ({ ms: seconds * 1000, name: `${seconds}second` })),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => ({ ms: minutes * 60_000, name: `${minutes}minute` })),
]
const MAX_TICKS = 12

const tickInterval = (totalMs: number): string =>
  TICKS.find(({ ms }) => totalMs / ms <= MAX_TICKS)?.name ?? '1hour'
