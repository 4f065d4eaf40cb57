/** The `gh` commands that configure a repository for the workflows. gh fills in `{owner}` and `{repo}`. */
import { shell } from '../advised-command.js'

const REPOSITORY = 'repos/{owner}/{repo}'

/** Asks the server, because git may have an outdated default branch on record, or none. */
const DEFAULT_BRANCH = shell`$(gh api ${REPOSITORY} --jq .default_branch)`

const ADMIN_ROLE_ID = 5

/** gh's field syntax cannot express objects that are nested in a list. */
const postJson = (path: string, body: object): string =>
  shell`echo ${JSON.stringify(body)} | gh api --silent --method POST ${`${REPOSITORY}/${path}`} --input -`

/**
 * Creates an environment that only the default branch can use. That includes pull_request_target runs, whose
 * GITHUB_REF is that branch. "Protected branches only" would allow every branch while none is protected.
 */
export const createEnvironment = (name: string, reviewer: 'user' | 'none'): readonly string[] => {
  const path = `${REPOSITORY}/environments/${name}`
  const policy = ` -F 'deployment_branch_policy[protected_branches]=false' -F 'deployment_branch_policy[custom_branch_policies]=true'`
  const reviewers = ` -f 'reviewers[][type]=User' -F "reviewers[][id]=$(gh api user --jq .id)"`
  return [
    `${shell`gh api --silent --method PUT ${path}`}${policy}${reviewer === 'user' ? reviewers : ''}`,
    `${shell`gh api --silent --method POST ${`${path}/deployment-branch-policies`}`} -f "name=${DEFAULT_BRANCH}"`,
  ]
}

/** github.com blocks pull_request_target in a public repository, unless a policy allows it. */
export const allowPlanEvents = (cluster: string, workflow: string): readonly string[] => [
  shell`gh api ${REPOSITORY} --jq .private | grep -q true ||`,
  postJson('actions/policies', {
    name: `etcd ${cluster} plan`,
    enforcement: 'active',
    conditions: { workflow_path: { include: [workflow], exclude: [] } },
    rules: [
      {
        type: 'restrict_action_events',
        parameters: { allowed_events: ['pull_request_target', 'merge_group'] },
      },
    ],
  }),
]

/**
 * Blocks a merge whose deploy would be refused. A ruleset adds to existing rules, and can require a check
 * that has never run. Administrators can still merge, such as while the hosts or the runner are down. That
 * is safe, because the deploy verifies the approval itself.
 */
export const protectDefaultBranch = (cluster: string): string =>
  postJson('rulesets', {
    name: `etcd ${cluster}`,
    target: 'branch',
    enforcement: 'active',
    conditions: { ref_name: { include: ['~DEFAULT_BRANCH'], exclude: [] } },
    bypass_actors: [{ actor_type: 'RepositoryRole', actor_id: ADMIN_ROLE_ID, bypass_mode: 'pull_request' }],
    rules: [
      {
        type: 'pull_request',
        parameters: {
          required_approving_review_count: 1,
          dismiss_stale_reviews_on_push: true,
          require_last_push_approval: true,
          require_code_owner_review: false,
          required_review_thread_resolution: false,
        },
      },
      {
        type: 'required_status_checks',
        parameters: {
          strict_required_status_checks_policy: true,
          required_status_checks: [{ context: `etcd ${cluster} plan` }],
        },
      },
    ],
  })
