/**
 * Keeps one issue open while an operation fails, or a health check finds a lasting risk. The issue's second
 * line records every finding that it has reported, so that each risk notifies once, and so that only a check
 * that could have found them again closes it. Without that line, any run that passes closes the issue.
 */
import {
  type ApiAccess,
  markerOf,
  openRepository,
  ownPosts,
  type Post,
  type Repository,
  runUrl,
} from './repository.js'

export interface AlertFinding {
  readonly kind: string
  readonly member: string
  /** How the check that found it had access to the cluster: a `SignalSource`. */
  readonly source: string
  /** That check skipped a part of this kind's rules too, so a later check need not cover all of them. */
  readonly isPartial: boolean
}

export interface Problem {
  /** Stays the same while the failure does, whatever warnings come and go. */
  readonly fingerprint: string
  readonly markdown: string
  readonly findings?: readonly AlertFinding[]
  /** The run has passed. */
  readonly isOnlyRisk?: true
}

/** What a health check that passed could have found. */
export interface Coverage {
  readonly source: string
  readonly uncheckedKinds: readonly string[]
}

export interface Alert {
  /** Absent if the run passed without a lasting risk. */
  readonly problem?: Problem
  /** Absent if the run rules out no finding. */
  readonly coverage?: Coverage | undefined
}

interface Issue extends Post {
  readonly number: number
  readonly pull_request?: object | null
}

const findOpenIssues = async (
  repository: Repository,
  subjects: readonly string[],
): Promise<readonly Issue[]> => {
  const { api, path, login } = repository
  // Gitea cannot filter by the account of its workflows.
  const filter = api.isGitea ? { type: 'issues' } : { creator: login }
  const open = await api.list<Issue>(`${path}/issues`, { state: 'open', ...filter })
  return ownPosts(repository, open, subjects).filter((issue) => !issue.pull_request)
}

const RECORD = /^.*\r?\n<!-- findings: (\S*) -->/

/** The encoding keeps a member's name from ending the HTML comment. */
const recordLine = (findings: readonly AlertFinding[]): string => {
  const entries = findings.map(({ kind, member, source, isPartial }) =>
    [kind, Buffer.from(member).toString('hex'), source, isPartial ? 'partial' : 'full'].join('/'),
  )
  return `<!-- findings: ${[...new Set(entries)].join(',')} -->`
}

const recordedFindings = (issue: Issue | undefined): readonly AlertFinding[] =>
  (RECORD.exec(issue?.body ?? '')?.[1]?.match(/[^,]+/g) ?? []).map((entry) => {
    const [kind = '', member = '', source = '', extent] = entry.split('/')
    return { kind, member: Buffer.from(member, 'hex').toString(), source, isPartial: extent === 'partial' }
  })

/** A check on the hosts as root sees what the other checks see. */
const covers = (coverage: Coverage | undefined, { kind, source, isPartial }: AlertFinding): boolean =>
  coverage !== undefined &&
  [source, 'hosts'].includes(coverage.source) &&
  (isPartial || !coverage.uncheckedKinds.includes(kind))

/** Returns the kinds of the issue's findings that may still exist, because this run could not check them. */
const uncheckedKinds = (issue: Issue | undefined, coverage: Coverage | undefined): readonly string[] => [
  ...new Set(recordedFindings(issue).flatMap((finding) => (covers(coverage, finding) ? [] : finding.kind))),
]

const withRecord = (body: string, findings: readonly AlertFinding[]): string => {
  if (findings.length === 0) return body
  const [marker = ''] = /^.*/.exec(body) ?? []
  return `${marker}\n${recordLine(findings)}${body.slice((RECORD.exec(body)?.[0] ?? marker).length)}`
}

export const updateIssue = async (
  { subjects, problem, coverage }: Alert & { readonly subjects: readonly [string, ...string[]] },
  access: ApiAccess,
): Promise<void> => {
  const repository = await openRepository(access)
  const issues = await findOpenIssues(repository, subjects)
  if (problem) return report({ subject: subjects[0], problem, coverage }, issues.at(-1), repository, access)
  for (const issue of issues) {
    const unchecked = uncheckedKinds(issue, coverage)
    if (unchecked.length > 0) {
      access.ci.info(
        `The issue stays open, because this run could not check all that it reports (${unchecked.join(', ')}). If that is fixed, close it: ${issue.html_url}`,
      )
      continue
    }
    const recovered = `Recovered: [this run](${await runUrl(repository, access.env)}) passed.`
    await commentAndEdit(repository, issue, recovered, { state: 'closed' })
    access.ci.info(`Closed the issue: ${issue.html_url}`)
  }
}

/** Comments before editing, so that the next run repeats a notification that was interrupted. */
const commentAndEdit = async ({ api, path }: Repository, { number }: Issue, body: string, edit: object) => {
  await api.request('POST', `${path}/issues/${number}/comments`, { body })
  await api.request('PATCH', `${path}/issues/${number}`, edit)
}

const report = async (
  { subject, problem, coverage }: Alert & { readonly subject: string; readonly problem: Problem },
  issue: Issue | undefined,
  repository: Repository,
  { ci, env }: ApiAccess,
): Promise<void> => {
  const { api, path } = repository
  const { fingerprint, markdown, findings = [], isOnlyRisk } = problem
  const marker = `${markerOf(subject)} ${fingerprint} -->`
  const result = isOnlyRisk ? 'found a lasting risk' : 'failed'
  const lead = `[This run](${await runUrl(repository, env)}) ${result}, and its log has the full output:`
  const text = [marker, lead, markdown].join('\n\n')
  const recorded = recordedFindings(issue)
  const record = [...recorded, ...findings]
  const title = `etcd ${subject} ${isOnlyRisk ? 'found a risk' : 'failed'}`
  const body = withRecord(text, record)
  if (issue === undefined) {
    const opened = await api.request<Issue>('POST', `${path}/issues`, { title, body })
    return ci.info(`Opened an issue: ${opened.html_url}`)
  }
  const present = issue.body ?? ''
  // A run that passed must not replace the description of a problem that it could not check.
  const keepsText = isOnlyRisk && uncheckedKinds(issue, coverage).length > 0
  const hasNewFinding = findings.some(
    ({ kind, member }) => !recorded.some((old) => old.kind === kind && old.member === member),
  )
  if (hasNewFinding || (!keepsText && !present.startsWith(marker))) {
    await commentAndEdit(
      repository,
      issue,
      text,
      keepsText ? { body: withRecord(present, record) } : { title, body },
    )
    return ci.info(`Updated the issue: ${issue.html_url}`)
  }
  // A risk can last for weeks. An edit keeps its figures current, and notifies nobody.
  if (isOnlyRisk && !keepsText && !present.includes(markdown.trim()))
    await api.request('PATCH', `${path}/issues/${issue.number}`, { body })
  ci.info(`The issue already reports this: ${issue.html_url}`)
}
