# Plans the result of merging a pull request. Pull requests from forks are skipped.
# Posts the plan as one comment, and updates it on each push. Needs gh on the runner.
# GitHub runs this workflow from the default branch, with access to secrets, so never execute files in proposed/.
# In a public repository, an Actions policy must allow the pull_request_target event.
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd production plan
on:
  pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
permissions: {}
concurrency:
  group: etcd-production/plan/${{ github.event.pull_request.number }}
  cancel-in-progress: false
jobs:
  plan:
    name: plan
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    timeout-minutes: 10
    environment:
      name: etcd-production-read
      deployment: false
    permissions:
      contents: read # to check out the cluster file
      pull-requests: write # to post the plan
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
          fetch-depth: 0 # includes the pull request's branch
      - name: Merge the pull request into proposed/
        id: merge
        shell: bash
        env:
          HEAD_SHA: ${{ github.event.pull_request.head.sha }}
          GIT_LFS_SKIP_SMUDGE: '1'
        run: |
          git worktree add --force --detach proposed
          git -C proposed -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \
            merge --no-commit --no-ff "$HEAD_SHA"
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          cluster: production
          config: proposed/etcd-clusters.yml
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
      - name: Post or update the plan comment
        if: always()
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          API: ${{ github.api_url }}/repos/${{ github.repository }}
          RUN_URL: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          MARKER: '<!-- etcd production plan:'
          NUMBER: ${{ github.event.pull_request.number }}
          HEAD_SHA: ${{ github.event.pull_request.head.sha }}
          MERGE: ${{ steps.merge.outcome }}
          PLAN: ${{ steps.etcd.outputs.plan-markdown }}
          DIGEST: ${{ steps.etcd.outputs.plan-digest }}
        run: |
          [ "$MERGE" != failure ] || PLAN='**No plan:** the merge failed. Resolve any conflicts, and push again.'
          body=$(printf '%s\n\n' "$MARKER $HEAD_SHA $DIGEST -->" "Cluster **production** after merging $HEAD_SHA ([log]($RUN_URL)):" \
            "${PLAN:-**No plan:** the job did not finish.}")
          url=$(gh api --paginate "$API/issues/$NUMBER/comments" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body // "" | startswith(env.MARKER))) | .url' | tail -n 1)
          if [ -z "$url" ]; then
            gh api --silent --method POST "$API/issues/$NUMBER/comments" -f body="$body"
          else
            gh api --silent --method PATCH "$url" -f body="$body"
          fi
