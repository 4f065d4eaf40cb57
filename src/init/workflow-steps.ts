/**
 * The shell steps of the generated workflows, as YAML. Text from pull requests reaches them only through
 * environment variables.
 */
import { shell } from '../advised-command.js'

/** The directory that holds the result of merging a pull request. */
export const PROPOSED = 'proposed'

/**
 * GitHub computes refs/pull/N/merge in the background, so under pull_request_target it can be stale or
 * missing. Hooks are disabled because a reused runner may have a core.hooksPath inside the work tree.
 * The trap keeps the next step from planning a half-merged tree.
 */
export const MERGE_STEP = `- name: Merge the pull request into ${PROPOSED}/
  id: merge
  shell: bash
  env:
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    GIT_LFS_SKIP_SMUDGE: '1'
  run: |
    trap 'rm -rf ${PROPOSED}' ERR
    git worktree add --force --detach ${PROPOSED}
    git -C ${PROPOSED} -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \\
      merge --no-commit --no-ff "$HEAD_SHA"`

/** The merge step, with the output `changed` if the pull request changes one of `paths`. */
export const mergeAndCompareStep = (paths: readonly string[]): string => `${MERGE_STEP}
    ${shell`git -C ${PROPOSED} diff --cached --quiet -- ${paths}`} || echo changed=true >>"$GITHUB_OUTPUT"`

/** Runs only after success, so the monitor also notices a failure that could not open an issue. */
export const heartbeatStep = (
  secret: string,
): string => `- run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
  env: { URL: '\${{ secrets.${secret} }}' }`
