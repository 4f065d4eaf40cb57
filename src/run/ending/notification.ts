/**
 * Turns the outcome of a run into the pull request comment or the issue that the input `notify` asks for. Its
 * `subjects`, such as "production plan", identify the posts of earlier runs. An issue notification without a
 * `problem` closes the open issue, and a problem's `fingerprint` shows whether it has changed.
 */
import { createHash } from 'node:crypto'
import {
  isHealthCheck,
  isOperationName,
  isPlanOnly,
  operationAndMode,
  operationName,
} from '../../cluster/operations.js'
import type { AlertFinding, Coverage, Problem } from '../../forge/alert-issue.js'
import type { Notification } from '../../forge/notify.js'
import { findingMessage, type HealthFinding } from '../../health/finding.js'
import { RISK_KINDS } from '../../health/kind.js'
import { hasQuorum } from '../../health/quorum.js'
import { isLastingRisk } from '../../health/risks.js'
import { isOnlyMaintenance } from '../../health/rules/maintenance.js'
import { FROM_PULL_REQUEST } from '../../inputs/forge.js'
import { looksSecret } from '../../inputs/looks-secret.js'
import type { Source } from '../../inputs/source.js'
import { CLUSTER_NAME } from '../../inputs/table.js'
import { planKind } from '../../plan/plan-kind.js'
import { codeBlock, layOut } from '../../report/markdown.js'
import type { Outcome } from '../../report/outcome.js'
import { renderOutputs } from '../../report/outputs.js'
import { redactAll } from '../../report/redact.js'
import { escapeInvisible } from '../../text.js'
import { NEW_PULL_REQUEST } from './outdated-approval.js'

/** The inputs, which need not be valid. */
export type GivenInputs = Pick<Source, 'read' | 'cluster' | 'clustersFile'>

/** GitHub accepts 65,536 characters. The error's code block gets at most half of this limit. */
const MAX_ISSUE_BYTES = 60_000

const fingerprint = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12)

/**
 * Returns the names under which runs post about a cluster: its name or, without one, a hash of its inputs.
 * If only the cluster file has the name, returns both: a run that cannot read the file knows only the hash.
 */
export const clusterNames = ({
  read,
  cluster,
  clustersFile,
}: GivenInputs): readonly [string, ...string[]] => {
  const given = read('cluster')
  if (CLUSTER_NAME.test(given) && (cluster || !looksSecret(given))) return [given]
  const inputs = clustersFile
    ? (['config'] as const)
    : (['hosts', 'endpoints', 'service-name', 'client-port'] as const)
  const derived = `cluster-${fingerprint(inputs.map(read))}`
  return cluster ? [cluster.name, derived] : [derived]
}

/** Returns whether to post a comment or an issue, and about what; undefined if `notify` does not apply. */
const choosePost = (inputs: GivenInputs) => {
  const { read } = inputs
  const [kind, given] = [read('notify'), read('operation')]
  const operation = isOperationName(given)
    ? operationName(operationAndMode(given, read('restore-keys') !== ''))
    : ''
  const isComment = kind === 'comment' && (operation === '' || isPlanOnly(operation))
  if (read('github-token') === '' || (kind !== 'issue' && !isComment)) return undefined
  const activity = operation === 'health' ? 'health check' : operation || (isComment ? 'plan' : 'run')
  const [cluster, ...others] = clusterNames(inputs)
  const subjects = [`${cluster} ${activity}`, ...others.map((name) => `${name} ${activity}`)] as const
  return { isComment, about: { cluster, subjects } }
}

/** Returns what the post step reports if the main step is killed before it has an outcome. */
export const notificationIfKilled = (inputs: GivenInputs): Notification | undefined => {
  const post = choosePost(inputs)
  if (post === undefined) return undefined
  const why = 'run was cancelled, timed out or crashed before it had a result.'
  const unfinished = { fingerprint: 'unfinished', markdown: `The ${why}` }
  return post.isComment
    ? { kind: 'comment', ...post.about, digest: '', markdown: `**No plan:** the ${why}` }
    : { kind: 'issue', ...post.about, problem: withRetryAdvice(inputs, unfinished) }
}

const retryAdvice = ({ read }: GivenInputs): string | undefined => {
  const operation = read('operation')
  if (operation === 'plan')
    return 'Nothing is deployed until a plan passes. After the fix, select _Run workflow_.'
  if (operation !== 'deploy') return undefined
  const how =
    read('expect-plan') === FROM_PULL_REQUEST
      ? `_Run workflow_ retries the approved plan. If that plan is stale or has no approval, ${NEW_PULL_REQUEST}.`
      : 'To plan and deploy again, select _Run workflow_.'
  return `**The cluster may differ from its configuration until a deploy passes.** ${how}`
}

/** The fingerprint includes the commit, so each undeployed commit notifies, even with the same cause. */
const withRetryAdvice = (inputs: GivenInputs, problem: Problem): Problem => {
  const advice = retryAdvice(inputs)
  if (advice === undefined) return problem
  return {
    ...problem,
    fingerprint: fingerprint([problem.fingerprint, process.env['GITHUB_SHA']]),
    markdown: `${problem.markdown.trimEnd()}\n\n${advice}`,
  }
}

/**
 * `errorText` is the failure as the log shows it. It and `outcome` must be redacted already. Returns
 * undefined if there is nothing to report.
 */
export const buildNotification = (
  inputs: GivenInputs,
  outcome: Outcome,
  errorText = '',
): Notification | undefined => {
  const post = choosePost(inputs)
  if (post === undefined) return undefined
  const { about } = post
  const { failure, planDigest } = outcome
  if (post.isComment) {
    const digest = (failure === undefined && planDigest) || ''
    // The job summary advises running `deploy`, but in a pull request the merge does that.
    const isAppliedByMerge =
      outcome.operation === 'plan' && digest !== '' && planKind(outcome.plan!) !== 'none'
    const hint =
      inputs.clustersFile && !inputs.cluster ? UNREADABLE_FILE : isAppliedByMerge ? howToApply(digest) : ''
    // Escaping invisible characters lengthens the text, so it must happen before the plan is shortened.
    // `redactAll` only serves to apply the escaping to every string.
    const printable = redactAll(
      { ...outcome, operation: planOperation(outcome), ...(isAppliedByMerge && { planDigest: undefined }) },
      { redact: escapeInvisible, redactName: escapeInvisible },
    )
    const markdown = hint + renderOutputs(printable)['plan-markdown']
    return { kind: 'comment', ...about, digest, equivalentDigests: outcome.equivalentDigests, markdown }
  }
  if (failure === undefined) {
    if (isCheck(outcome))
      return { kind: 'issue', ...about, ...describeRisks(outcome), coverage: coverageOf(outcome) }
    // After a git revert or a deploy from a terminal, the plan is empty, so no deploy job closes its issue.
    const isUpToDate = outcome.operation === 'plan' && outcome.plan && planKind(outcome.plan) === 'none'
    const deploys = isUpToDate ? clusterNames(inputs).map((name) => `${name} deploy`) : []
    return { kind: 'issue', ...about, subjects: [...about.subjects, ...deploys] }
  }
  // An outage for maintenance opens no issue, and closes none.
  if (isPlannedOutage(outcome)) return undefined
  return { kind: 'issue', ...about, problem: withRetryAdvice(inputs, describeProblem(outcome, errorText)) }
}

/** Checks whether maintenance explains every error. A failure without an error finding has another cause. */
export const isPlannedOutage = ({ verdict, cancelled }: Outcome): boolean =>
  verdict !== undefined &&
  !cancelled &&
  verdict.findings.some(({ severity }) => severity === 'error') &&
  isOnlyMaintenance(verdict) &&
  hasQuorum(verdict)

const howToApply = (digest: string): string =>
  `**To apply this plan,** have someone who did not push this commit approve the pull request, and merge it. The plan's digest is \`${digest}\`.\n\n`

const UNREADABLE_FILE =
  '**No plan:** the cluster file is missing or invalid. If the pull request has merge conflicts, resolve them.\n\n'

/** The outcome of an invalid `operation` has the default one, which has no plan to show. */
const planOperation = ({ operation }: Outcome): Outcome['operation'] =>
  isPlanOnly(operation) ? operation : 'plan'

type ListedFinding = Readonly<Record<'severity' | 'kind' | 'member' | 'message', string>>

const labelOf = ({ severity, kind, member }: ListedFinding): string => `${severity} ${kind} ${member}`.trim()

const describeProblem = (outcome: Outcome, errorText: string): Problem => {
  const outputs = renderOutputs(outcome)
  const findings = JSON.parse(outputs.findings) as readonly ListedFinding[]
  // The error text already has the messages of these findings.
  const isCause = ({ severity, kind }: Pick<ListedFinding, 'severity' | 'kind'>): boolean =>
    severity === 'error' || outcome.failure?.kinds?.includes(kind) === true
  const listed = findings.map((one) => `  - ${labelOf(one)}${isCause(one) ? '' : `: ${one.message}`}`)
  // Messages contain measurements, and warnings come and go, so neither is compared.
  const errors = [...new Set(findings.filter(({ severity }) => severity === 'error').map(labelOf))].sort()
  return {
    // Without findings, only a reachable cluster has an ID, which tells a missed backup from an outage.
    fingerprint: fingerprint(findings.some(isCause) ? errors : outputs['cluster-id']),
    markdown: inCodeBlock([
      `Error: ${errorText}`,
      ...(listed.length > 0 ? ['', 'Findings:', ...new Set(listed)] : []),
    ]),
    findings: alertFindings(outcome, (one) => isCause(one) || isLastingRisk(one)),
  }
}

/** Only a check repeats often enough to close the issue of a risk, so no other operation reports one. */
const isCheck = ({ operation }: Outcome): boolean => isHealthCheck(operationAndMode(operation).operation)

const describeRisks = (outcome: Outcome): { readonly problem?: Problem } => {
  const risks = outcome.verdict?.findings.filter(isLastingRisk) ?? []
  if (risks.length === 0) return {}
  const markdown = inCodeBlock(risks.map((risk) => `Warning (${risk.kind}): ${findingMessage(risk)}`))
  const findings = alertFindings(outcome, isLastingRisk)
  return { problem: { fingerprint: 'risk', markdown, findings, isOnlyRisk: true } }
}

const uncheckedKinds = ({ verdict }: Outcome): readonly string[] => [
  ...new Set(verdict?.unchecked?.map(({ kind }) => kind)),
]

const alertFindings = (
  outcome: Outcome,
  isReported: (finding: HealthFinding) => boolean,
): readonly AlertFinding[] => {
  const source = outcome.statusDetails?.from
  if (source === undefined || !isCheck(outcome)) return []
  return (outcome.verdict?.findings ?? []).filter(isReported).flatMap(({ kind, members }) => {
    // Comparing a part of the data can reveal a difference, but cannot show that it is gone.
    const isPartial = kind !== 'data' && uncheckedKinds(outcome).includes(kind)
    return (members.length > 0 ? members : ['']).map((member) => ({ kind, member, source, isPartial }))
  })
}

const coverageOf = (outcome: Outcome): Coverage | undefined => {
  const { verdict, statusDetails } = outcome
  // What looks like a symptom, for example of maintenance, may as well be the risk that the issue reports.
  const mayHideRisk = verdict?.findings.some(({ kind, rootCause }) => rootCause && RISK_KINDS.includes(kind))
  if (statusDetails === undefined || mayHideRisk) return undefined
  return { source: statusDetails.from, uncheckedKinds: uncheckedKinds(outcome) }
}

/** In a code block, text from hosts cannot mention anyone or add Markdown. */
const inCodeBlock = (lines: readonly string[]): string =>
  layOut(
    [codeBlock('text', escapeInvisible(lines.join('\n')).split('\n').flatMap(wrapLine))],
    MAX_ISSUE_BYTES,
  )

/** Code blocks do not wrap. The rest of a long line is indented like the text after a label. */
const wrapLine = (line: string): readonly string[] =>
  (line.match(/.{1,100}(?: |$)|.{1,100}/gu) ?? ['']).map(
    (part, index) => `${index === 0 ? '' : ' '.repeat('  Cause: '.length)}${part.trimEnd()}`,
  )
