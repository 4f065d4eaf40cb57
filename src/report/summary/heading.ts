import { isPlanOnly, checksHealth } from '../../cluster/operations.js'
import { isDowngrade } from '../../cluster/version.js'
import { planKind } from '../../plan/plan-kind.js'
import { allStages } from '../../plan/plan.js'
import { membersIn } from '../../plan/stage.js'
import { count } from '../../text.js'
import { formatDuration } from '../../time/format.js'
import { headline, healthLine } from '../lines.js'
import { block, escapeMarkdown, type Piece } from '../markdown.js'
import type { Outcome } from '../outcome.js'
import { describePhase } from '../phases.js'

/**
 * Renders the top of the page: the result in one line, and below it the longest pause in writes or the
 * downtime, if measured.
 */
export const summaryHeading = (outcome: Outcome): readonly Piece[] => [
  block(
    `## ${escapeMarkdown(`${statusIcon(outcome)} etcd ${outcome.clusterName ? `${outcome.clusterName} ` : ''}${describeResult(outcome)}`)}`,
  ),
  ...writeGapLine(outcome),
  ...downtimeLine(outcome),
]

export const totalMs = ({ timings }: Outcome): number => timings.reduce((sum, { ms }) => sum + ms, 0)

const writeGapLine = (outcome: Outcome): readonly Piece[] => {
  if (outcome.writeGap === undefined) return []
  const { longestMs, during, failed, unmeasuredMs, limitMs } = outcome.writeGap
  const limitScope = during?.phase === 'preparation' ? ' for the restarts' : ''
  const notes = [
    ...(during ? [escapeMarkdown(describePhase(during))] : []),
    ...(limitMs === undefined ? [] : [`limit ${formatDuration(limitMs)}${limitScope}`]),
  ].join('; ')
  const figures = [
    `Took ${formatDuration(totalMs(outcome))}`,
    `**longest write gap ${formatDuration(Math.ceil(longestMs))}**${notes && ` (${notes})`}`,
    failed === 0 ? 'no failed writes' : count(failed, 'failed write'),
    ...(unmeasuredMs ? [`not measured for ${formatDuration(unmeasuredMs)} of the preparation`] : []),
  ]
  return [block(figures.join(' · '))]
}

const downtimeLine = (outcome: Outcome): readonly Piece[] =>
  outcome.downtimeMs === undefined
    ? []
    : [
        block(
          `Took ${formatDuration(totalMs(outcome))} · **no member served for ${formatDuration(outcome.downtimeMs)}**`,
        ),
      ]

/** Plans and backups pass without a health check. */
const statusIcon = ({ operation, healthy, failure, cancelled, diagnosis }: Outcome): string => {
  if (cancelled) return '🛑'
  if (failure !== undefined || (!healthy && checksHealth(operation))) return '❌'
  // `diagnose` succeeds even if it finds problems.
  return diagnosis?.findings.length ? '⚠️' : '✅'
}

/** Describes how the run ended, in words that follow "etcd" and the cluster's name. */
const describeResult = (outcome: Outcome): string => {
  const { operation, failure, cancelled, plan, verdict } = outcome
  if (cancelled) return `${operation} was cancelled: ${describeProgress(outcome)}`
  if (failure === undefined)
    return describeVersionChange(outcome) ?? `${operation}: ${describeSuccess(outcome)}`
  if (plan?.kind === 'blocked') return `${operation} refused: ${plan.summary}`
  if (verdict !== undefined) return `${operation}: ${headline(outcome)}`
  return `${operation} failed: ${describeProgress(outcome)}`
}

const describeProgress = ({ operation, changed, roll }: Outcome): string => {
  if (roll === undefined)
    return changed ? 'hosts were changed, but the change is not complete' : 'nothing was changed'
  const { rolled, reverted, untouched } = roll
  return [
    ...(reverted === undefined ? [] : [`${reverted} was rolled back`]),
    `${count(rolled.length, 'member')} ${operation === 'restart' || operation === 'reboot' ? `${operation}ed` : 'updated'}`,
    ...(untouched.length === 0 ? [] : [`${untouched.length} not touched`]),
  ].join(', ')
}

/** Returns "3.5.33 → 3.6.15, 3 of 3 endpoints healthy" if all members got the same new version. */
const describeVersionChange = (outcome: Outcome): string | undefined => {
  const { before = [], verdict, roll } = outcome
  const to = verdict?.version ?? ''
  const from = [...new Set(before.map(({ version }) => version))].filter((was) => was !== '' && was !== to)
  const allServeIt = verdict?.endpoints.every(({ version }) => version === to)
  if (roll === undefined || !allServeIt || from.length === 0) return undefined
  return `${from.join(' and ')} → ${to}${isDowngrade(from, to) ? ' (downgrade)' : ''}, ${healthLine(outcome)}`
}

const describeSuccess = (outcome: Outcome): string => {
  const { operation, plan, verdict, changed, roll, defragmented = [] } = outcome
  if (isPlanOnly(operation) || !changed || verdict === undefined || outcome.restored) return headline(outcome)
  const health = healthLine(outcome)
  if (plan !== undefined && planKind(plan) === 'bootstrap') return `${health}, ${plan.summary}`
  if (defragmented.length > 0) return `${health}, ${count(defragmented.length, 'member')} defragmented`
  if (operation === 'reboot') return `${health}, ${count(roll?.rolled.length ?? 0, 'host')} rebooted`
  const planned =
    plan?.kind === 'ready'
      ? membersIn(allStages(plan), 'relocate', ...(plan.steps ? (['roll'] as const) : []))
      : []
  const restarted = new Set([...planned, ...(roll?.rolled ?? [])]).size
  return restarted === 0 ? headline(outcome) : `${health}, ${count(restarted, 'member')} restarted`
}
