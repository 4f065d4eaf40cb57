/**
 * Turns the outcome of a run into the pull request comment or the issue that the input `notify` asks for. Its
 * `subjects`, such as "production plan", identify the posts of earlier runs. An issue notification without a
 * `problem` closes the open issue, and a problem's `fingerprint` shows whether it has changed.
 */
import { createHash } from 'node:crypto'
import { isOperationName, isPlanOnly, operationAndMode, operationName } from '../../cluster/operations.js'
import type { Notification } from '../../forge/notify.js'
import { hasQuorum } from '../../health/quorum.js'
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

type Problem = Readonly<Record<'fingerprint' | 'markdown', string>>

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
    return { kind: 'comment', ...about, digest, markdown }
  }
  if (failure === undefined) {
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

const describeProblem = (outcome: Outcome, errorText: string): Problem => {
  const outputs = renderOutputs(outcome)
  const findings = JSON.parse(outputs.findings) as readonly ListedFinding[]
  const labelOf = ({ severity, kind, member }: ListedFinding): string =>
    `${severity} ${kind} ${member}`.trim()
  // Messages contain measurements, and other runs come and go, so neither is compared.
  const labels = [...new Set(findings.filter(({ kind }) => kind !== 'maintenance').map(labelOf))].sort()
  // The error text already has the messages of these findings.
  const isInErrorText = ({ severity, kind }: ListedFinding): boolean =>
    severity === 'error' || outcome.failure?.kinds?.includes(kind) === true
  const listed = findings.map((one) => `  - ${labelOf(one)}${isInErrorText(one) ? '' : `: ${one.message}`}`)
  const text = [`Error: ${errorText}`, ...(listed.length > 0 ? ['', 'Findings:', ...new Set(listed)] : [])]
  return {
    // Without findings, only a reachable cluster has an ID, which tells a missed backup from an outage.
    fingerprint: fingerprint(labels.length > 0 ? labels : outputs['cluster-id']),
    // In a code block, text from hosts cannot mention anyone or add Markdown.
    markdown: layOut(
      [codeBlock('text', escapeInvisible(text.join('\n')).split('\n').flatMap(wrapLine))],
      MAX_ISSUE_BYTES,
    ),
  }
}

/** Code blocks do not wrap. The rest of a long line is indented like the text after a label. */
const wrapLine = (line: string): readonly string[] =>
  (line.match(/.{1,100}(?: |$)|.{1,100}/gu) ?? ['']).map(
    (part, index) => `${index === 0 ? '' : ' '.repeat('  Cause: '.length)}${part.trimEnd()}`,
  )
