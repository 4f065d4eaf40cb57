/**
 * Returns a warning if GitHub is re-running a workflow, which keeps the commit and job outputs of the first
 * attempt. A pull request is exempt, because "Run workflow" cannot start its plan.
 */
export const rerunWarning = (env: NodeJS.ProcessEnv): string | undefined =>
  Number(env['GITHUB_RUN_ATTEMPT']) > 1 && !env['GITHUB_EVENT_NAME']?.startsWith('pull_request')
    ? `This is a re-run of commit ${env['GITHUB_SHA']?.slice(0, 7)}, so it uses the workflow of that commit, and may use its cluster file and an old plan digest. To use the latest configuration and a new plan, select "Run workflow" instead.`
    : undefined
