/** Decides whether a review approves the plan in a pull request's comment. */
import { parsePlanMarker } from './plan-comment.js'
import { type PullRequest, pusherOf } from './pushes.js'
import type { Post, Repository, User } from './repository.js'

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
  /** Only on Gitea: the pull request's own changes differ from those that were reviewed. */
  readonly stale?: boolean
}

/** Reviews in the other states, such as comments, leave the reviewer's earlier decision in force. */
const DECISIONS: readonly string[] = ['APPROVED', 'DISMISSED', 'CHANGES_REQUESTED', 'REQUEST_CHANGES']

const latestReviews = async ({ api, path }: Repository, pull: number): Promise<Map<string, Review>> => {
  const reviews = await api.list<Review>(`${path}/pulls/${pull}/reviews`)
  return new Map(
    reviews.flatMap((review) =>
      review.user && DECISIONS.includes(review.state) ? [[review.user.login, review]] : [],
    ),
  )
}

const isApproval = ({ state, dismissed }: Review): boolean => state === 'APPROVED' && !dismissed

/**
 * After a push that keeps the pull request's own changes, such as "Update branch", GitHub moves the review to
 * the new commit, and Gitea does not mark it as stale (checkIfPRContentChanged in services/pull/pull.go).
 */
const coversCommit = (review: Review, head: string): boolean =>
  review.commit_id === head || review.stale === false

/**
 * Anyone with write access can edit the comment, so only the server's time proves what the reviewer saw.
 * Times have whole seconds, so an equal time proves no order.
 */
const followsComment = (review: Review, comment: Post): boolean =>
  Date.parse(review.submitted_at ?? '') > Date.parse(comment.updated_at)

/** Checks whether an edit of the comment would void an approval of the commit `head`. */
export const isCommentApproved = async (
  repository: Repository,
  { number, commit }: { readonly number: number; readonly commit: string },
  comment: Post,
): Promise<boolean> =>
  [...(await latestReviews(repository, number)).values()].some(
    (review) => isApproval(review) && coversCommit(review, commit) && followsComment(review, comment),
  )

type ReviewResult =
  | { readonly reviewer: string; readonly isPusherKnown: boolean }
  | {
      /** Why each reviewer's decision does not count, followed by any advice. */
      readonly objections: readonly string[]
      /** True if the server may still count one of these reviews, and so allow the merge. */
      readonly allowsMerge: boolean
    }

export const findApprover = async (
  repository: Repository,
  pull: PullRequest,
  comment: Post,
): Promise<ReviewResult> => {
  const plannedCommit = parsePlanMarker(comment.body ?? '')?.commit
  const objections: string[] = []
  let allowsMerge = false
  let hasOwnPush = false
  for (const [login, review] of await latestReviews(repository, pull.number)) {
    // GitHub may have moved the review to a commit of someone who only updated the branch.
    const commits = new Set([review.commit_id ?? pull.head.sha, plannedCommit ?? pull.head.sha])
    const pushers = await Promise.all([...commits].map((commit) => pusherOf(repository, pull, commit)))
    const isValidForServer = isApproval(review) && (await canWrite(repository, login, review))
    const objection =
      objectionTo(review, { pull, comment, pushers }, repository.login) ??
      (isValidForServer ? undefined : 'has no write access')
    if (objection === undefined) return { reviewer: login, isPusherKnown: !pushers.includes(undefined) }
    objections.push(`${login} ${objection}`)
    allowsMerge ||= isValidForServer
    hasOwnPush ||= objection === APPROVED_OWN_PUSH
  }
  return { objections: hasOwnPush ? [...objections, UPDATE_ADVICE] : objections, allowsMerge }
}

const APPROVED_OWN_PUSH = 'pushed the commit that they approved'

/**
 * Gitea records "Update branch" like any other push (CreatePushPullComment in services/pull/comment.go), and
 * `stale` only covers pushes after the review. Neither shows that the reviewer added no change of their own.
 */
const UPDATE_ADVICE =
  '"Update branch" counts as a push, so let the author update the branch, or have a third person approve'

interface ReviewContext {
  readonly pull: PullRequest
  readonly comment: Post
  readonly pushers: readonly (string | undefined)[]
}

const objectionTo = (
  review: Review,
  { pull, comment, pushers }: ReviewContext,
  tokenLogin: string,
): string | undefined => {
  const { user, state } = review
  if (state === 'DISMISSED' || review.dismissed) return 'submitted a review that was dismissed'
  if (state !== 'APPROVED') return 'requested changes'
  if (user?.login === pull.user?.login) return 'is the author of the pull request'
  if (!coversCommit(review, pull.head.sha)) return 'approved an earlier commit'
  if (pushers.includes(user?.login)) return APPROVED_OWN_PUSH
  if (user?.login === tokenLogin) return 'is the account that posts the plan'
  if (user?.type === 'Bot') return 'is a bot'
  return followsComment(review, comment) ? undefined : 'approved before the plan comment was last changed'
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
