import { punctuate } from '../advised-command.js'
import { isPlanOnly } from '../cluster/operations.js'
import { failureHead, failureItems, type ReportedFailure } from '../failure.js'
import { problemTexts, uncheckedItems } from '../health/verdict.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import { diagnosisSection } from './diagnosis.js'
import { endpointReminder, snapshotLocation } from './lines.js'
import { codeBlock, escapeMarkdown, list, block, layOut, type Piece, table } from './markdown.js'
import type { Outcome } from './outcome.js'
import { snapshotListingSection, oldDataSection, restoreSection } from './snapshots.js'
import { mergeSentences } from './plan-steps.js'
import { checksSection } from './summary/checks.js'
import { summaryHeading, totalMs } from './summary/heading.js'
import { memberDetails, membersTable } from './summary/members.js'
import { obstacleTable, planOverviewSection, planSection, refusedPlan } from './summary/plan.js'
import { timelineSection } from './summary/timeline.js'
import { evidenceSection } from './upgrade-evidence.js'

/** GitHub rejects a step summary above 1 MiB. The rest is left for other text of the same step. */
const MAX_BYTES = 900 * 1024

/** Renders the job summary as markdown: the result first, then whatever needs attention, then the details. */
export const renderSummary = (outcome: Outcome, maxBytes = MAX_BYTES): string =>
  layOut(
    [
      ...summaryHeading(outcome),
      ...failureSection(outcome),
      ...endpointReminder(outcome).map((text) => block(`**Next:** ${escapeMarkdown(text)}.`)),
      ...serviceLog(outcome),
      ...restoreSection(outcome),
      ...diagnosisSection(outcome),
      // A plan describes the members itself, as far as they matter to it.
      ...(isPlanOnly(outcome.operation) ? planOverviewSection(outcome) : membersTable(outcome)),
      ...listSection('Problems', furtherProblems(outcome)),
      ...listSection('Warnings', mergeSentences(outcome.warnings)),
      ...evidenceSection(outcome),
      ...(isPlanOnly(outcome.operation) ? planSection(outcome) : []),
      ...listSection('Not checked', uncheckedItems(outcome.verdict ?? {})),
      ...listSection('Notes', outcome.verdict?.notes),
      ...snapshotListingSection(outcome),
      ...oldDataSection(outcome),
      ...exposureSection(outcome),
      ...commitLatencySection(outcome),
      ...checksSection(outcome),
      ...(isPlanOnly(outcome.operation) ? [] : [...planSection(outcome), memberDetails(outcome)]),
      ...timelineSection(outcome),
      ...snapshotSection(outcome),
      summaryFooter(outcome),
    ],
    maxBytes,
  )

const failureSection = (outcome: Outcome): readonly Piece[] => {
  const { failure } = outcome
  if (failure === undefined) return []
  const plan = refusedPlan(outcome)
  return [
    ...(plan === undefined
      ? whatFailed(failure)
      : [block(`**State:** ${escapeMarkdown(`${failure.state}.`)}`), ...obstacleTable(plan)]),
    ...(failure.next ? [block(`**Next:** ${escapeMarkdown(punctuate(failure.next, '.'))}`)] : []),
  ]
}

const whatFailed = (failure: ReportedFailure): readonly Piece[] => {
  const items = failureItems(failure)
  return [
    block(`**Failed:** ${escapeMarkdown(`${failureHead(failure)}${items.length === 0 ? '.' : ':'}`)}`),
    ...(items.length === 0 ? [] : [list(items)]),
  ]
}

/** The section is folded because the status and journal may be long. */
const serviceLog = ({ service }: Outcome): readonly Piece[] =>
  service === undefined
    ? []
    : [
        {
          title: escapeMarkdown(`Status and journal of ${service.member}`),
          pieces: [codeBlock('text', service.lines)],
        },
      ]

/** Returns the verdict's problems, unless there is only one and the failure has named it already. */
const furtherProblems = ({ verdict, failure, cancelled }: Outcome): readonly string[] => {
  const all = problemTexts(verdict?.problems ?? [])
  return all.length === 1 && failure?.why !== undefined && cancelled !== true ? [] : all
}

const listSection = (title: string, items: readonly string[] = []): readonly Piece[] =>
  items.length === 0 ? [] : [block(`### ${title}`), list(items)]

const exposureSection = ({ exposure }: Outcome): readonly Piece[] =>
  exposure === undefined
    ? []
    : [
        block('### Exposure by `systemd-analyze security`, 0 is best'),
        table(
          ['Member', 'Before', 'After'],
          exposure.map(({ member, before, after }) => [member, before, after]),
        ),
      ]

const commitLatencySection = ({ commitLatencies }: Outcome): readonly Piece[] => {
  const rows = commitLatencies.map(({ endpoint, p50, p99, max, isUpperBound }) => [
    endpoint,
    ...[p50, p99, max].map((ms) => `${isUpperBound ? '≤ ' : ''}${ms.toFixed(1)}`),
  ])
  const notes = commitLatencies.some(({ isUpperBound }) => isUpperBound)
    ? [block('Figures with ≤ include the start of etcdctl, or some of the network path from this machine.')]
    : []
  return rows.length === 0
    ? []
    : [block('### Commits, ms'), table(['Endpoint', 'p50', 'p99', 'Slowest'], rows), ...notes]
}

const snapshotSection = ({ snapshot }: Outcome): readonly Piece[] =>
  listSection(
    'Snapshot',
    snapshot && [
      `On ${snapshotLocation(snapshot)}, revision ${snapshot.revision}, SHA-256 ${snapshot.sha256}`,
      ...(snapshot.unchecked ?? []).map((clause) => `Not fully checked: ${clause}`),
    ],
  )

const expiryFact = (days: number): string =>
  days < 0 ? 'a certificate has expired' : `certificates expire in ${count(days, 'day')}`

const summaryFooter = (outcome: Outcome): Piece => {
  const { startedAt, verdict, plan, clusterName, certificateDaysLeft, runUrl, writeGap } = outcome
  // Without a name, the heading of a plan has the ID.
  const clusterId = verdict?.clusterId || (clusterName && plan?.kind === 'ready' && plan.clusterId)
  const ms = totalMs(outcome)
  const facts = [
    `Started ${startedAt.replace(/T(\d\d:\d\d).*Z$/, ' $1 UTC')}`,
    // The heading shows the duration next to the write gap.
    ...(ms > 0 && writeGap === undefined ? [`took ${formatDuration(ms)}`] : []),
    ...(clusterId ? [`cluster ${clusterId}`] : []),
    ...(certificateDaysLeft === undefined ? [] : [expiryFact(certificateDaysLeft)]),
  ].map(escapeMarkdown)
  const link = runUrl !== undefined && /^https?:\/\/[\w.:/-]+$/.test(runUrl) ? [`[run](${runUrl})`] : []
  return block([...facts, ...link].join(' · '))
}
