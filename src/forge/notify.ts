// Posts the plan comment, or opens and closes the alert issue. The post step bundles this file too.
import { type Alert, updateIssue } from './alert-issue.js'
import { explainApiError, withRetries } from './api.js'
import { findPlanComment, hasPlan, type PlanDigests, planMarker } from './plan-comment.js'
import { type ApiAccess, openRepository, type Post, pullRequestOfEvent, runUrl } from './repository.js'
import { isCommentApproved } from './reviews.js'

/** What `notify` sends. It contains no secrets, so the main step can save it for the post step. */
export type Notification = CommentNotification | IssueNotification

interface NotificationBase {
  readonly cluster: string
  /** What it is about, such as "production plan". Further subjects only find the posts of earlier runs. */
  readonly subjects: readonly [string, ...string[]]
}

interface CommentNotification extends NotificationBase, PlanDigests {
  readonly kind: 'comment'
  readonly markdown: string
}

interface IssueNotification extends NotificationBase, Alert {
  readonly kind: 'issue'
}

const KINDS = {
  comment: { what: 'The plan comment could not be posted', permissions: '"pull-requests: write"' },
  issue: { what: 'The issue could not be opened, updated or closed', permissions: '"issues: write"' },
} as const

/**
 * Sends a notification. Returns false if a cancel interrupted it. A failure is a warning, unless the run has
 * passed with a lasting risk: only the issue would tell anyone of that, so `failJob` is called instead.
 */
export const notify = async (
  notification: Notification,
  access: ApiAccess,
  failJob = (message: string): void => access.ci.warning(message),
): Promise<boolean> => {
  const { ci, signal } = access
  const send = (): Promise<void> =>
    notification.kind === 'comment' ? updateComment(notification, access) : updateIssue(notification, access)
  try {
    await withRetries(send, { log: (line) => ci.info(line), signal })
  } catch (error) {
    if (signal?.aborted) return false
    const { what, permissions } = KINDS[notification.kind]
    const { why, next } = explainApiError(error, permissions)
    const message = (state: string): string =>
      `${what}.\n  Cause: ${why}.\n  State: ${state}.\n  Next:  ${next}.`
    if (notification.kind === 'issue' && notification.problem?.isOnlyRisk)
      failJob(message('the check passed, but its warnings include a lasting risk, so the job fails instead'))
    else ci.warning(message("the operation's result is not affected"))
  }
  return true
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
  const isSamePlan = existing && hasPlan(existing, notification)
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
