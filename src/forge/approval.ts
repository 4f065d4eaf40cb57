/** Finds the plan that a second person approved in the pull request of the commit that is deployed. */
import { Failure, type FailureFacts } from '../failure.js'
import { explainApiError, unlessDenied, withRetries } from './api.js'
import { findPlanComment, parsePlanMarker } from './plan-comment.js'
import { lastPusher, protectionWarning, type PullRequest } from './pushes.js'
import {
  type Access,
  openRepository,
  type Post,
  type Repository,
  requireVariable,
  type User,
} from './repository.js'

interface Review {
  readonly id: number
  readonly user: User | null
  readonly state: string
  readonly commit_id: string | null
  readonly submitted_at?: string
  /** Only on Gitea, where a dismissed review keeps its state. */
  readonly dismissed?: boolean
  /** Only on Gitea: the reviewer has write access, or branch protection lists them as an approver. */
  readonly official?: boolean
}

export interface Approval {
  readonly digest: string
  readonly reviewer: string
  readonly pull: number
  /** Set if the branch's protection does not back up the approval. */
  readonly warning: string | undefined
}

/** A condition for the approval is not met. */
class NotApproved extends Failure {
  constructor(why: string, each?: readonly string[]) {
    super({ what: 'expect-plan found no approved plan', why, each })
  }
}

/** `subject` is that of the plan comment. Returns an approval only if every condition is verified. */
export const findApproval = async (
  subject: string,
  access: Access,
): Promise<Approval | { readonly unmet: FailureFacts } | { readonly unverified: FailureFacts }> => {
  const { ci, signal } = access
  try {
    return await withRetries(() => verify(subject, access), { log: (line) => ci.info(line), signal })
  } catch (error) {
    signal?.throwIfAborted()
    if (error instanceof NotApproved) return { unmet: error.facts }
    const explained = explainApiError(error, '"pull-requests: read" and "contents: read"')
    return { unverified: { what: 'expect-plan could not verify the approval', ...explained } }
  }
}

const verify = async (subject: string, access: Access): Promise<Approval> => {
  const repository = await openRepository(access)
  const pull = await findMergedPull(repository, access.env)
  const comment = await findPlanComment(repository, pull.number, [subject])
  if (comment === undefined)
    throw new NotApproved(
      `pull request #${pull.number} has no comment by ${repository.login} with the ${subject}`,
    )
  const digest = digestOfLastCommit(comment, pull)
  const pusher = await lastPusher(repository, pull)
  const reviewer = await findApprover(repository, { pull, comment, pusher })
  const warning = await protectionWarning(repository, pull, pusher !== undefined)
  return { digest, reviewer, pull: pull.number, warning }
}

const short = (commit: string): string => commit.slice(0, 7)

const findMergedPull = async ({ api, path }: Repository, env: NodeJS.ProcessEnv): Promise<PullRequest> => {
  const [commit, ref] = [requireVariable(env, 'GITHUB_SHA'), requireVariable(env, 'GITHUB_REF')]
  // Gitea also answers 404 if the commit has no pull request.
  const pulls = api.isGitea
    ? [await unlessDenied(api.request<PullRequest>('GET', `${path}/commits/${commit}/pull`))]
    : await api.list<PullRequest>(`${path}/commits/${commit}/pulls`)
  // Other branches may have weaker protection.
  const pull = pulls.find((each) => each?.merged_at && `refs/heads/${each.base.ref}` === ref)
  if (pull !== undefined) return pull
  const branch = ref.replace(/^refs\/heads\//, '')
  throw new NotApproved(`commit ${short(commit)} is not from a pull request that was merged into ${branch}`)
}

const digestOfLastCommit = (comment: Post, { number, head }: PullRequest): string => {
  const planned = parsePlanMarker(comment.body ?? '')
  if (planned?.commit !== head.sha)
    throw new NotApproved(
      `the plan comment of pull request #${number} is not for its last commit, ${short(head.sha)}`,
    )
  if (planned.digest === '') throw new NotApproved(`the last plan of pull request #${number} failed`)
  return planned.digest
}

interface Reviewed {
  readonly pull: PullRequest
  readonly comment: Post
  readonly pusher: string | undefined
}

/** Reviews in the other states, such as comments, leave the reviewer's earlier decision in force. */
const DECISIONS: readonly string[] = ['APPROVED', 'DISMISSED', 'CHANGES_REQUESTED', 'REQUEST_CHANGES']

const findApprover = async (repository: Repository, reviewed: Reviewed): Promise<string> => {
  const { number } = reviewed.pull
  const reviews = await repository.api.list<Review>(`${repository.path}/pulls/${number}/reviews`)
  const latest = new Map(
    reviews.flatMap((review) =>
      review.user && DECISIONS.includes(review.state) ? [[review.user.login, review]] : [],
    ),
  )
  const objections: string[] = []
  for (const [login, review] of latest) {
    const objection =
      objectionTo(review, reviewed, repository.login) ??
      ((await canWrite(repository, login, review)) ? undefined : 'has no write access')
    if (objection === undefined) return login
    objections.push(`${login} ${objection}`)
  }
  throw objections.length === 0
    ? new NotApproved(`nobody approved pull request #${number}`)
    : new NotApproved(`no review of pull request #${number} counts as an approval`, objections)
}

const objectionTo = (
  review: Review,
  { pull, comment, pusher }: Reviewed,
  own: string,
): string | undefined => {
  const { user, state } = review
  if (state === 'DISMISSED' || review.dismissed) return 'submitted a review that was dismissed'
  if (state !== 'APPROVED') return 'requested changes'
  if (user?.login === pull.user?.login) return 'is the author of the pull request'
  if (user?.login === pusher) return 'pushed the last commit'
  if (user?.login === own) return 'is the account that posts the plan'
  if (user?.type === 'Bot') return 'is a bot'
  if (review.commit_id !== pull.head.sha) return 'approved an earlier commit'
  // A re-run or an edit changes the comment. Times have whole seconds, so an equal time proves no order.
  const isLater = Date.parse(review.submitted_at ?? '') > Date.parse(comment.updated_at)
  return isLater ? undefined : 'approved before the plan comment was last changed'
}

/** Everyone who can read a repository can submit a review. Gitea shows permissions only to administrators. */
const canWrite = async ({ api, path }: Repository, login: string, review: Review): Promise<boolean> => {
  if (api.isGitea) return review.official === true
  const { permission } = await api.request<{ permission: string }>(
    'GET',
    `${path}/collaborators/${encodeURIComponent(login)}/permission`,
  )
  return permission === 'admin' || permission === 'write'
}
