/** The branch that is deployed: its latest commit and its protection. */
import { unlessDenied } from './api.js'
import type { PullRequest } from './pushes.js'
import { encodePath, type Repository } from './repository.js'

interface BranchReply {
  /** GitHub has `sha`, and Gitea has `id`. */
  readonly commit?: { readonly sha?: string; readonly id?: string }
  /** On GitHub, this is true if any rule or ruleset covers the branch. */
  readonly protected: boolean
  /** Only on GitHub: classic protection, whose rules are visible only to administrators. */
  readonly protection?: { readonly enabled?: boolean }
  /** Only on Gitea. */
  readonly required_approvals?: number
}

type Branch = BranchReply & { readonly tip: string | undefined }

interface Rule {
  readonly parameters?: {
    readonly required_approving_review_count?: number
    readonly require_last_push_approval?: boolean
  }
}

export const readBranch = async ({ api, path }: Repository, name: string): Promise<Branch | undefined> => {
  const branch = await unlessDenied(api.request<BranchReply>('GET', `${path}/branches/${encodePath(name)}`))
  return branch && { ...branch, tip: branch.commit?.sha ?? branch.commit?.id }
}

/** Only warns, because GitHub Free has no branch protection in private repositories. */
export const protectionWarning = async (
  { api, path }: Repository,
  { base, number }: PullRequest,
  { branch, isPusherKnown }: { readonly branch: Branch | undefined; readonly isPusherKnown: boolean },
): Promise<string | undefined> => {
  const rule = api.isGitea ? 'Dismiss stale approvals' : 'Require approval of the most recent reviewable push'
  const advice = `In the protection of ${base.ref}, require an approval and enable "${rule}".`
  if (branch === undefined) return `The protection of ${base.ref} could not be read. ${advice}`
  const rulesUrl = `${path}/rules/branches/${encodePath(base.ref)}?per_page=100`
  const rules = api.isGitea ? [] : ((await unlessDenied(api.request<readonly Rule[]>('GET', rulesUrl))) ?? [])
  const excludesPusher = rules.some(({ parameters }) => parameters?.require_last_push_approval)
  const requiresReview = api.isGitea
    ? branch.required_approvals !== 0
    : branch.protection?.enabled ||
      rules.some(({ parameters }) => parameters?.required_approving_review_count)
  if (!branch.protected || !(requiresReview || excludesPusher))
    return `The branch ${base.ref} requires no review, so anyone who can push to it can remove expect-plan from the workflow. ${advice}`
  if (isPusherKnown || excludesPusher) return undefined
  return `The server does not report who last pushed to pull request #${number}, so the reviewer may have approved their own change. ${advice}`
}
