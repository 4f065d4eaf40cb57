// Posts the plan comment, or opens and closes the alert issue. The post step bundles this file too.
import { githubRunUrl } from '../ci/run-url.js'
import { explainApiError, unlessDenied, withRetries } from './api.js'
import { findPlanComment, parsePlanMarker, planMarker } from './plan-comment.js'
import {
  type ApiAccess,
  markerOf,
  openRepository,
  ownPosts,
  type Post,
  pullRequestOfEvent,
  type Repository,
} from './repository.js'
import { isCommentApproved } from './reviews.js'

/** What `notify` sends. It contains no secrets, so the main step can save it for the post step. */
export type Notification = CommentNotification | IssueNotification

interface NotificationBase {
  readonly cluster: string
  /** What it is about, such as "production plan". Further subjects only find the posts of earlier runs. */
  readonly subjects: readonly [string, ...string[]]
}

interface CommentNotification extends NotificationBase {
  readonly kind: 'comment'
  readonly digest: string
  readonly markdown: string
}

interface IssueNotification extends NotificationBase {
  readonly kind: 'issue'
  /** Absent if the run passed. The fingerprint stays the same while the problem does. */
  readonly problem?: { readonly fingerprint: string; readonly markdown: string }
}

const KINDS = {
  comment: { what: 'The plan comment could not be posted', permissions: '"pull-requests: write"' },
  issue: { what: 'The issue could not be opened, updated or closed', permissions: '"issues: write"' },
} as const

/** Sends a notification, and reports a failure as a warning. Returns false if a cancel interrupted it. */
export const notify = async (notification: Notification, access: ApiAccess): Promise<boolean> => {
  const { ci, signal } = access
  const send = (): Promise<void> =>
    notification.kind === 'comment' ? updateComment(notification, access) : updateIssue(notification, access)
  try {
    await withRetries(send, { log: (line) => ci.info(line), signal })
  } catch (error) {
    if (signal?.aborted) return false
    const { what, permissions } = KINDS[notification.kind]
    const { why, next } = explainApiError(error, permissions)
    ci.warning(
      `${what}.\n  Cause: ${why}.\n  State: the operation's result is not affected.\n  Next:  ${next}.`,
    )
  }
  return true
}

/** The URL of a run depends on Gitea's version, which this requests from the API. */
const runUrl = async ({ api }: Repository, env: NodeJS.ProcessEnv): Promise<string> => {
  const server = api.isGitea
    ? await unlessDenied(api.request<{ version: string }>('GET', 'version'))
    : undefined
  return githubRunUrl(env, server?.version)
}

const updateComment = async (notification: CommentNotification, access: ApiAccess): Promise<void> => {
  const { cluster, subjects, digest, markdown } = notification
  const { ci, env } = access
  const pull = await pullRequestOfEvent(env)
  if (pull === undefined)
    return ci.warning('No plan comment was posted, because no pull request started this run.')
  const repository = await openRepository(access)
  const { api, path } = repository
  const existing = await findPlanComment(repository, pull.number, subjects)
  const isSamePlan = existing && digest !== '' && parsePlanMarker(existing.body ?? '')?.digest === digest
  if (isSamePlan && (await isCommentApproved(repository, pull, existing)))
    return ci.info(`The plan is unchanged, so its comment and its approval stay: ${existing.html_url}`)
  const body = [
    planMarker(subjects[0], { commit: pull.commit, digest }),
    `Cluster \`${cluster}\` after merging ${pull.commit} ([log](${await runUrl(repository, env)})):`,
    markdown,
  ].join('\n\n')
  const comment = existing
    ? await api.request<Post>('PATCH', `${path}/issues/comments/${existing.id}`, { body })
    : await api.request<Post>('POST', `${path}/issues/${pull.number}/comments`, { body })
  ci.info(`${existing ? 'Updated' : 'Posted'} the plan comment: ${comment.html_url}`)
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

/** Comments before editing, so that the next run repeats a notification that was interrupted. */
const updateIssue = async ({ subjects, problem }: IssueNotification, access: ApiAccess): Promise<void> => {
  const { ci, env } = access
  const repository = await openRepository(access)
  const { api, path } = repository
  const commentAndEdit = async ({ number }: Issue, body: string, edit: object): Promise<void> => {
    await api.request('POST', `${path}/issues/${number}/comments`, { body })
    await api.request('PATCH', `${path}/issues/${number}`, edit)
  }
  const issues = await findOpenIssues(repository, subjects)
  if (problem === undefined) {
    for (const issue of issues) {
      const recovered = `Recovered: [this run](${await runUrl(repository, env)}) passed.`
      await commentAndEdit(issue, recovered, { state: 'closed' })
      ci.info(`Closed the issue: ${issue.html_url}`)
    }
    return
  }
  const marker = `${markerOf(subjects[0])} ${problem.fingerprint} -->`
  const oldest = issues.at(-1)
  if (oldest?.body?.startsWith(marker)) return ci.info(`The issue already reports this: ${oldest.html_url}`)
  const lead = `[This run](${await runUrl(repository, env)}) failed, and its log has the full output:`
  const body = [marker, lead, problem.markdown].join('\n\n')
  if (oldest) {
    await commentAndEdit(oldest, body, { body })
    return ci.info(`Updated the issue: ${oldest.html_url}`)
  }
  const issue = await api.request<Issue>('POST', `${path}/issues`, {
    title: `etcd ${subjects[0]} failed`,
    body,
  })
  ci.info(`Opened an issue: ${issue.html_url}`)
}
