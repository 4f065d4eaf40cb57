/**
 * Servers only keep the author of a pull request from approving it. By default, a reviewer can push to
 * someone else's pull request, such as Renovate's, and then approve their own change.
 */
import { jsonFields } from '../text.js'
import { unlessDenied } from './api.js'
import type { Repository, User } from './repository.js'

export interface PullRequest {
  readonly id: number
  readonly number: number
  readonly user: User | null
  readonly merged_at: string | null
  readonly head: { readonly sha: string; readonly ref: string }
  readonly base: { readonly ref: string }
}

/**
 * Returns who pushed the last commit according to the server, because a commit's author can be forged.
 * Undefined if the server does not report it.
 */
export const lastPusher = (repository: Repository, pull: PullRequest): Promise<string | undefined> =>
  unlessDenied((repository.api.isGitea ? pusherInTimeline : pusherInActivity)(repository, pull))

const pusherInActivity = async ({ api, path }: Repository, { head }: PullRequest) => {
  const query = new URLSearchParams({ ref: `refs/heads/${head.ref}`, per_page: '100' }).toString()
  const newestFirst = await api.request<readonly { after: string; actor?: User | null }[]>(
    'GET',
    `${path}/activity?${query}`,
  )
  // Restoring a deleted branch is a later activity with the same commit.
  return newestFirst.findLast(({ after }) => after === head.sha)?.actor?.login
}

const pusherInTimeline = async ({ api, path }: Repository, { number, head }: PullRequest) => {
  const events = await api.list<{ id: number; type: string; body: string; user: User | null }>(
    `${path}/issues/${number}/timeline`,
  )
  const push = events.find(({ type, body }) => {
    const commits = type === 'pull_push' && jsonFields(body)['commit_ids']
    return Array.isArray(commits) && commits.includes(head.sha)
  })
  return push?.user?.login
}

/** Only warns: GitHub Free has no protection in private repositories, and 1.1.0 did not require any. */
export const protectionWarning = async (
  repository: Repository,
  { base, number }: PullRequest,
  isPusherKnown: boolean,
): Promise<string | undefined> => {
  const { api, path } = repository
  const name = base.ref.split('/').map(encodeURIComponent).join('/')
  const branch = await unlessDenied(
    api.request<{ protected: boolean; required_approvals?: number }>('GET', `${path}/branches/${name}`),
  )
  const rule = api.isGitea ? 'Dismiss stale approvals' : 'Require approval of the most recent reviewable push'
  const advice = `In the protection of ${base.ref}, require an approval and enable "${rule}".`
  if (branch === undefined) return `The protection of ${base.ref} could not be read. ${advice}`
  if (!branch.protected || branch.required_approvals === 0)
    return `The branch ${base.ref} requires no review, so anyone who can push to it can remove expect-plan from the workflow. ${advice}`
  if (isPusherKnown || (!api.isGitea && (await requiresLastPushApproval(repository, name)))) return undefined
  return `The server does not report who last pushed to pull request #${number}, so the reviewer may have approved their own change. ${advice}`
}

/** Sees only rulesets. Classic branch protection is visible only to administrators. */
const requiresLastPushApproval = async ({ api, path }: Repository, branch: string): Promise<boolean> => {
  const rules = await unlessDenied(
    api.request<readonly { parameters?: { require_last_push_approval?: boolean } }[]>(
      'GET',
      `${path}/rules/branches/${branch}?per_page=100`,
    ),
  )
  return rules?.some(({ parameters }) => parameters?.require_last_push_approval) === true
}
