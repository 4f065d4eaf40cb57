/**
 * The shell steps of the generated workflows, as YAML. script/generate also inserts them into the examples.
 * Text from hosts and pull requests reaches these scripts only through environment variables.
 */

/** The directory that holds the result of merging a pull request. */
export const PROPOSED = 'proposed'

/**
 * GitHub computes refs/pull/N/merge in the background, so under pull_request_target it can be stale or
 * missing. Hooks are disabled because a reused runner may have a core.hooksPath inside the work tree.
 */
export const MERGE_STEP = `- name: Merge the pull request into ${PROPOSED}/
  id: merge
  shell: bash
  env:
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    GIT_LFS_SKIP_SMUDGE: '1'
  run: |
    git worktree add --force --detach ${PROPOSED}
    git -C ${PROPOSED} -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \\
      merge --no-commit --no-ff "$HEAD_SHA"`

export const REFUSE_RERUN_STEP = `- name: Refuse a re-run
  if: github.run_attempt != 1
  run: |
    echo '::error::A re-run would deploy its original commit, which may be outdated. Use "Run workflow" instead.'
    exit 1`

const API_ENV = `GH_TOKEN: \${{ github.token }}
    API: \${{ github.api_url }}/repos/\${{ github.repository }}`

const RUN_URL = '${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}'

/** Anyone can quote a marker, so it only counts at the very start of a text that a workflow wrote. */
const SELECT_OWN =
  '.[] | select(.user.login == "github-actions[bot]" and (.body // "" | startswith(env.MARKER)))'

const planMarker = (cluster: string): string => `'<!-- etcd ${cluster} plan:'`

/** The action escapes `plan-markdown`, and keeps it below GitHub's size limit for comments. */
export const planCommentStep = (cluster: string): string => `- name: Post or update the plan comment
  if: always()
  shell: bash
  env:
    ${API_ENV}
    RUN_URL: ${RUN_URL}
    MARKER: ${planMarker(cluster)}
    NUMBER: \${{ github.event.pull_request.number }}
    HEAD_SHA: \${{ github.event.pull_request.head.sha }}
    MERGE: \${{ steps.merge.outcome }}
    PLAN: \${{ steps.etcd.outputs.plan-markdown }}
    DIGEST: \${{ steps.etcd.outputs.plan-digest }}
  run: |
    [ "$MERGE" != failure ] || PLAN='**No plan:** the merge failed. Resolve any conflicts, and push again.'
    body=$(printf '%s\\n\\n' "$MARKER $HEAD_SHA $DIGEST -->" "Cluster **${cluster}** after merging $HEAD_SHA ([log]($RUN_URL)):" \\
      "\${PLAN:-**No plan:** the job did not finish.}")
    url=$(gh api --paginate "$API/issues/$NUMBER/comments" \\
      --jq '${SELECT_OWN} | .url' | tail -n 1)
    if [ -z "$url" ]; then
      gh api --silent --method POST "$API/issues/$NUMBER/comments" -f body="$body"
    else
      gh api --silent --method PATCH "$url" -f body="$body"
    fi`

/**
 * A re-run, or anyone with write access, can change the comment, so only later approvals count. The
 * reviewer's permission is checked because everyone who can read a repository can submit a review.
 */
export const approvedPlanStep = (cluster: string): string => `- name: Find the plan that a reviewer approved
  id: approved
  shell: bash
  env:
    ${API_ENV}
    MARKER: ${planMarker(cluster)}
  run: |
    refuse() { echo "::error::$1 Nothing was deployed. Open a pull request that edits the cluster file, and have its plan approved."; exit 1; }
    pull=$(gh api "$API/commits/$GITHUB_SHA/pulls" --jq '.[] | select(.merged_at) | "\\(.number) \\(.head.sha)"')
    read -r number head <<<"$pull"
    [ -n "$number" ] || refuse 'This commit is not from a pull request.'
    comment=$(gh api --paginate "$API/issues/$number/comments" \\
      --jq '${SELECT_OWN}' | tail -n 1)
    [[ $(jq -r .body <<<"$comment") =~ ^"$MARKER $head "([0-9a-f]{64}) ]] || refuse "The last commit of #$number has no plan."
    digest=\${BASH_REMATCH[1]}
    approvers=$(gh api --paginate "$API/pulls/$number/reviews" | jq -rs --arg head "$head" --arg since "$(jq -r .updated_at <<<"$comment")" '
      add | map(select(.state != "COMMENTED")) | group_by(.user.login)[] | last
      | select(.state == "APPROVED" and .commit_id == $head and .submitted_at > $since) | .user.login | @uri')
    for user in $approvers; do
      case $(gh api "$API/collaborators/$user/permission" --jq .permission) in
        admin | write) echo "digest=$digest" >>"$GITHUB_OUTPUT" && exit ;;
      esac
    done
    refuse "Nobody with write access approved #$number after its last plan was posted."`

/**
 * Keeps one issue open while a job fails. `name` identifies the issue, such as "production backup".
 * `always()` also covers a job that timed out. Without findings, the cluster ID distinguishes a missed backup
 * from an unreachable cluster. The comment precedes the edit, so the next run repeats a failed notification.
 */
export const alertStep = (name: string): string => `- name: Open, update or close the issue
  if: always()
  shell: bash
  env:
    ${API_ENV}
    RUN_URL: ${RUN_URL}
    MARKER: '<!-- etcd ${name}:'
    TITLE: etcd ${name} failed
    STATUS: \${{ job.status }}
    FAILURE: \${{ steps.etcd.outputs.failure || 'The job was cancelled, timed out, or failed in another step.' }}
    FINDINGS: \${{ steps.etcd.outputs.findings || '[]' }}
    CLUSTER_ID: \${{ steps.etcd.outputs.cluster-id }}
  run: |
    issue=$(gh api --paginate "$API/issues?state=open&creator=github-actions%5Bbot%5D" \\
      --jq '${SELECT_OWN}' | tail -n 1)
    url=$(jq -r .url <<<"$issue")
    # Messages contain measurements, so they are not compared.
    state=$(jq 'map([.kind, .member, .severity]) | unique[] // env.CLUSTER_ID' <<<"$FINDINGS" | cksum)
    # In an indented code block, text from hosts cannot mention anyone or add Markdown.
    details=$(jq -r 'env.FAILURE, (.[] | "\\n\\(.severity) \\(.kind) \\(.member): \\(.message)")' <<<"$FINDINGS" |
      tr '\\r' '\\n' | fold -sw 100 | sed -n '1,300s/^/    /p')
    body=$(printf '%s\\n\\n' "$MARKER $state -->" "[This run]($RUN_URL) failed, and its log has the full output:" "$details")
    if [ -z "$url" ]; then
      [ "$STATUS" = success ] || gh api --silent --method POST "$API/issues" -f title="$TITLE" -f body="$body"
    elif [ "$STATUS" = success ]; then
      gh api --silent --method POST "$url/comments" -f body="Recovered: [this run]($RUN_URL) passed."
      gh api --silent --method PATCH "$url" -f state=closed
    elif [[ $(jq -r .body <<<"$issue") != "$MARKER $state -->"* ]]; then
      gh api --silent --method POST "$url/comments" -f body="$body"
      gh api --silent --method PATCH "$url" -f body="$body"
    fi`

/** Runs only after success, so the monitor also notices a failure that could not open an issue. */
export const heartbeatStep = (secret: string): string => `- name: Send a heartbeat
  env:
    URL: \${{ secrets.${secret} }}
  run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"`
