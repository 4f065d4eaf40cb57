/** Finds the plan that a second person approved in the pull request of the commit that is deployed. */
import { Failure, type FailureFacts } from '../failure.js'
import { pause } from '../time/abort.js'
import { explainApiError, unlessDenied, withRetries } from './api.js'
import { protectionWarning, readBranch } from './branch.js'
import { findPlanComment, hasPlan, parsePlanMarker, type PlanDigests } from './plan-comment.js'
import type { PullRequest } from './pushes.js'
import {
  type ApiAccess,
  encodePath,
  openRepository,
  type Post,
  pullRequestOfEvent,
  readEvent,
  type Repository,
  requireVariable,
} from './repository.js'
import { findApprover } from './reviews.js'

export interface Approval {
  readonly digest: string
  readonly reviewer: string
  readonly pull: number
  /** Set if the branch's protection does not enforce the approval. */
  readonly warning: string | undefined
}

interface ApprovalRequest {
  /** Identifies the pull request comment that shows the plan: the cluster name, then the operation. */
  readonly subject: string
  /** The cluster file and the files that it refers to, relative to the repository's root. */
  readonly files: readonly string[]
  readonly indexWaitsMs?: readonly number[]
}

/** `unmet`: a condition for the approval is not met. `unverified`: the API could not be queried. */
type Refusal = { readonly unmet: FailureFacts } | { readonly unverified: FailureFacts }

/** GitHub lists the pull request of a commit only some seconds, or tens of seconds, after the merge. */
const INDEX_WAITS_MS = [2000, 4000, 8000, 16_000, 30_000]

/** A condition for the approval is not met. */
class NotApproved extends Failure {
  constructor(why: string, facts: Partial<FailureFacts> = {}) {
    super({ what: 'expect-plan found no approved plan', why, ...facts })
  }
}

const resultOrRefusal = async <T>(
  check: () => Promise<T>,
  { ci, signal }: ApiAccess,
): Promise<T | Refusal> => {
  try {
    return await withRetries(check, { log: (line) => ci.info(line), signal })
  } catch (error) {
    signal?.throwIfAborted()
    if (error instanceof NotApproved) return { unmet: error.facts }
    const explained = explainApiError(error, '"pull-requests: read" and "contents: read"')
    return { unverified: { what: 'expect-plan could not verify the approval', ...explained } }
  }
}

/**
 * Returns an approval only if every condition is verified. A refusal has `unmet.next`, the advice for the
 * user, if the problem can be fixed without a review.
 */
export const findApproval = (request: ApprovalRequest, access: ApiAccess): Promise<Approval | Refusal> =>
  resultOrRefusal(() => verify(request, access), access)

/**
 * Returns a refusal if the server would allow the merge of this run's pull request, but the deploy would
 * reject its approvals. Without any approval, branch protection blocks the merge by itself.
 */
export const checkBeforeMerge = (
  { subject, ...plan }: PlanDigests & { readonly subject: string },
  access: ApiAccess,
): Promise<Refusal | undefined> =>
  resultOrRefusal(async () => {
    const { number } = (await pullRequestOfEvent(access.env)) ?? {}
    if (number === undefined) return undefined
    const repository = await openRepository(access)
    const what = 'the deploy would be refused after the merge'
    const comment = await findPlanComment(repository, number, [subject])
    if (comment === undefined || !hasPlan(comment, plan))
      throw new NotApproved(`pull request #${number} has no comment with this plan`, {
        what,
        next: 'set notify: comment, or fix the cause in its warning, and re-run this job',
      })
    const pull = await repository.api.request<PullRequest>('GET', `${repository.path}/pulls/${number}`)
    const result = await findApprover(repository, pull, comment)
    if ('reviewer' in result || !result.allowsMerge) return undefined
    throw new NotApproved(`no review of pull request #${number} approves this plan`, {
      what,
      each: result.objections,
      next: 'have a second person approve the plan in the comment, and then re-run this job',
    })
  }, access)

const verify = async (request: ApprovalRequest, access: ApiAccess): Promise<Approval> => {
  const repository = await openRepository(access)
  const { commit, pull, comment } = await findPlannedMerge(repository, request, access)
  const digest = parsePlanMarker(comment.body ?? '')?.digest
  if (!digest) throw new NotApproved(`the last plan of pull request #${pull.number} failed`)
  const result = await findApprover(repository, pull, comment)
  if ('objections' in result)
    throw result.objections.length === 0
      ? new NotApproved(`nobody approved pull request #${pull.number}`)
      : new NotApproved(`no review of pull request #${pull.number} counts as an approval`, {
          each: result.objections,
        })
  const branch = await readBranch(repository, pull.base.ref)
  await refuseIfOutdated(repository, { files: request.files, commit, tip: branch?.tip }, access.env)
  const warning = await protectionWarning(repository, pull, { branch, isPusherKnown: result.isPusherKnown })
  return { digest, reviewer: result.reviewer, pull: pull.number, warning }
}

const shortSha = (commit: string): string => commit.slice(0, 7)

/** Finds the push's newest merge with a plan comment. A merge queue pushes several pull requests at once. */
const findPlannedMerge = async (
  repository: Repository,
  { subject, indexWaitsMs = INDEX_WAITS_MS }: ApprovalRequest,
  access: ApiAccess,
): Promise<{ commit: string; pull: PullRequest; comment: Post }> => {
  const { env } = access
  const isPush = env['GITHUB_EVENT_NAME'] === 'push'
  const event = isPush && !repository.api.isGitea ? await readEvent(env) : undefined
  const pushedCommits = ((event?.['commits'] ?? []) as readonly { id: string }[]).map(({ id }) => id)
  let reason: string | undefined
  for (const commit of new Set([requireVariable(env, 'GITHUB_SHA'), ...pushedCommits.toReversed()])) {
    const pull = await findMergedPull(repository, commit, event ? indexWaitsMs : [], access)
    if (pull === undefined) {
      const branch = requireVariable(env, 'GITHUB_REF').replace(/^refs\/heads\//, '')
      throw new NotApproved(
        reason ?? `commit ${shortSha(commit)} is not from a pull request that was merged into ${branch}`,
        event && { next: 're-run this job if GitHub was slow to record a merge' },
      )
    }
    const comment = await findPlanComment(repository, pull.number, [subject])
    if (comment !== undefined) return { commit, pull, comment }
    reason ??= `pull request #${pull.number} has no comment by ${repository.login} with the ${subject}`
  }
  throw new NotApproved(reason!)
}

const findMergedPull = async (
  { api, path }: Repository,
  commit: string,
  waitsMs: readonly number[],
  { env, ci, signal }: ApiAccess,
): Promise<PullRequest | undefined> => {
  const ref = requireVariable(env, 'GITHUB_REF')
  for (let attempt = 0; ; attempt++) {
    // Gitea also answers 404 if the commit has no pull request.
    const pulls = api.isGitea
      ? [await unlessDenied(api.request<PullRequest>('GET', `${path}/commits/${commit}/pull`))]
      : await api.list<PullRequest>(`${path}/commits/${commit}/pulls`)
    // Other branches may have weaker protection.
    const pull = pulls.find((each) => each?.merged_at && `refs/heads/${each.base.ref}` === ref)
    if (pull !== undefined || attempt === waitsMs.length) return pull
    if (attempt === 0) ci.info(`Waiting for GitHub to list the pull request of commit ${shortSha(commit)}.`)
    await pause(waitsMs[attempt]!, signal)
  }
}

/**
 * Throws if the cluster's files have changed since the approved commit, in the deployed commit or at the
 * branch's tip. The digest cannot show that, because a git revert makes an old digest valid again. If the
 * files cannot be compared, only a run's first attempt is trusted.
 */
const refuseIfOutdated = async (
  { api, path }: Repository,
  { files, commit, tip }: { files: readonly string[]; commit: string; tip: string | undefined },
  env: NodeJS.ProcessEnv,
): Promise<void> => {
  const blobAt = async (ref: string, file: string): Promise<string | undefined> => {
    const url = `${path}/contents/${encodePath(file)}?ref=${ref}`
    return (await unlessDenied(api.request<{ sha: string }>('GET', url)))?.sha
  }
  const blobsAt = (ref: string) => Promise.all(files.map((file) => blobAt(ref, file)))
  const laterCommits = new Set([requireVariable(env, 'GITHUB_SHA'), tip].filter((each) => each !== commit))
  if (laterCommits.size === 0) return
  const approvedBlobs = await blobsAt(commit)
  for (const ref of laterCommits) {
    const blobs = ref === undefined ? approvedBlobs : await blobsAt(ref)
    const changed = files.filter((_, index) => blobs[index] !== approvedBlobs[index])
    if (ref !== undefined && changed.length > 0)
      throw new NotApproved(
        `the approval is for commit ${shortSha(commit)}, and a later commit has changed ${changed.join(', ')}`,
        { next: `do nothing if the deploy of commit ${shortSha(ref)} succeeds` },
      )
  }
  if (Number(env['GITHUB_RUN_ATTEMPT']) > 1 && (tip === undefined || approvedBlobs[0] === undefined))
    throw new NotApproved(
      `this is a re-run of commit ${shortSha(commit)}, and the server does not show whether a later commit has changed the cluster's settings`,
    )
}
