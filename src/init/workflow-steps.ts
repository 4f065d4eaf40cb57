/**
 * The shell steps of the generated workflows, as YAML. Text from pull requests reaches them only through
 * environment variables.
 */
import { shell } from '../advised-command.js'
import { shellWord } from '../text.js'

/** The directory that holds the result of merging a pull request. */
export const PROPOSED = 'proposed'

/**
 * GitHub computes refs/pull/N/merge in the background, so under pull_request_target it can be stale or
 * missing. Hooks are disabled because a reused runner may have a core.hooksPath inside the work tree.
 * The trap keeps the next step from planning a half-merged tree.
 */
export const mergeStep = (condition?: string): string => `- name: Merge the pull request into ${PROPOSED}/
  id: merge${condition ? `\n  if: ${condition}` : ''}
  shell: bash
  env:
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    GIT_LFS_SKIP_SMUDGE: '1'
  run: |
    trap 'rm -rf ${PROPOSED}' ERR
    git worktree add --force --detach ${PROPOSED}
    git -C ${PROPOSED} -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \\
      merge --no-commit --no-ff "$HEAD_SHA"`

const HEAD_REPOSITORY = 'github.event.pull_request.head.repo.full_name'

export const NOT_A_FORK = `${HEAD_REPOSITORY} == github.repository`

/** The merge step of a required check. Sets the output `changed` if one of `paths` has changed. */
export const mergeAndCompareStep = (paths: readonly string[]): string => `${mergeStep(NOT_A_FORK)}
    ${shell`git -C ${PROPOSED} diff --cached --quiet -- ${paths}`} || echo changed=true >>"$GITHUB_OUTPUT"`

/**
 * A skipped job passes a required check, so a fork needs a step that fails. The step writes none of the
 * fork's files to the work tree. The checkout has fetched no fork, and has left no credentials.
 */
export const refuseForkStep = (
  paths: readonly string[],
): string => `- name: Refuse a fork's changes to the cluster
  if: ${HEAD_REPOSITORY} != github.repository
  shell: bash
  env:
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    TOKEN: \${{ github.token }}
  run: |
    login="!f() { echo username=x-access-token; echo password=\\$TOKEN; }; f"
    git -c credential.helper= -c credential.helper="$login" fetch --quiet origin "$HEAD_SHA"
    git diff --quiet "HEAD...$HEAD_SHA" -- ${paths.map(shellWord).join(' ')} ||
      { echo '::error::A fork gets no plan. Propose this change from a branch of this repository.'; exit 1; }`

/** Runs only after success, so the monitor also notices a failure that could not open an issue. */
export const heartbeatStep = (
  secret: string,
): string => `- run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
  env: { URL: '\${{ secrets.${secret} }}' }`

/** `notify: issue` reports only the action's own result, and an action cannot see the steps after it. */
export const UPLOAD_ALERT_STEP = `- name: Open an issue if the upload failed
  if: always() && steps.etcd.outcome == 'success' && job.status != 'success'
  uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
  with:
    script: |
      const title = \`\${context.workflow}: the upload failed\`
      const body = 'The snapshot was taken but not uploaded. Check the log of that workflow, and close this issue after the fix.'
      const open = await github.paginate('GET /repos/{owner}/{repo}/issues', { ...context.repo, creator: 'github-actions[bot]' })
      if (!open.some((issue) => issue.title === title))
        await github.request('POST /repos/{owner}/{repo}/issues', { ...context.repo, title, body })`

/** The name of a backup's artifact, and of the directory that it is uploaded from. */
export const BACKUP_ARTIFACT = 'etcd-backup'

/**
 * Only an encrypted file matches the path, so the upload fails if `snapshot-encrypt-to` is ever removed. A
 * reused runner keeps its workspace, so the file is deleted afterwards.
 */
export const UPLOAD_STEPS: readonly string[] = [
  `- uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
  if: \${{ !cancelled() && steps.etcd.outputs.snapshot-file != '' }} # also if the members' data differs
  with:
    name: ${BACKUP_ARTIFACT}
    path: ${BACKUP_ARTIFACT}/*.age
    if-no-files-found: error
    compression-level: 0
    retention-days: 7 # artifacts count toward the storage quota of your account`,
  `- if: always()
  run: rm -rf ${BACKUP_ARTIFACT}`,
  UPLOAD_ALERT_STEP,
]
