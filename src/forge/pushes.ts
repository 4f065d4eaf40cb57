/**
 * Finds who pushed a commit. Servers only prevent a pull request's author from approving it. By default, a
 * reviewer can push to someone else's pull request, such as Renovate's, and then approve their own change.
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
 * Returns who pushed a commit according to the server, because a commit's author can be forged.
 * Undefined if the server does not report it.
 */
export const pusherOf = (
  repository: Repository,
  pull: PullRequest,
  commit: string,
): Promise<string | undefined> =>
  unlessDenied((repository.api.isGitea ? pusherInTimeline : pusherInActivity)(repository, pull, commit))

const pusherInActivity = async ({ api, path }: Repository, { head }: PullRequest, commit: string) => {
  const query = new URLSearchParams({ ref: `refs/heads/${head.ref}`, per_page: '100' }).toString()
  const newestFirst = await api.request<readonly { after: string; actor?: User | null }[]>(
    'GET',
    `${path}/activity?${query}`,
  )
  // Restoring a deleted branch is a later activity with the same commit.
  return newestFirst.findLast(({ after }) => after === commit)?.actor?.login
}

const pusherInTimeline = async ({ api, path }: Repository, { number }: PullRequest, commit: string) => {
  const events = await api.list<{ id: number; type: string; body: string; user: User | null }>(
    `${path}/issues/${number}/timeline`,
  )
  const push = events.find(({ type, body }) => {
    const commits = type === 'pull_push' && jsonFields(body)['commit_ids']
    return Array.isArray(commits) && commits.includes(commit)
  })
  return push?.user?.login
}
