# Plans the result of merging a pull request. Pull requests from forks get no plan.
# Posts the plan as one comment, and updates it on each push.
# Make this job a required check. It passes without a plan only if the cluster has no changed files.
# This workflow runs from the default branch, with access to secrets, so never execute files in proposed/.
# In a public repository, an Actions policy must allow the pull_request_target event.
name: etcd production plan
on:
  pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code
    branches: [main]
  merge_group: # a merge queue waits for the check, and a skipped job passes it
permissions: {}
concurrency:
  group: etcd-production/plan/${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: false
jobs:
  plan:
    name: etcd production plan
    if: github.event_name != 'merge_group'
    runs-on: self-hosted
    timeout-minutes: 10
    environment: { name: etcd-production-read, deployment: false }
    permissions:
      contents: read # to check out the cluster file
      pull-requests: write # to post the plan
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
          fetch-depth: 0 # includes the pull request's branch
      - name: Refuse a fork's changes to the cluster
        if: github.event.pull_request.head.repo.full_name != github.repository
        shell: bash
        env:
          HEAD_SHA: ${{ github.event.pull_request.head.sha }}
          TOKEN: ${{ github.token }}
        run: |
          login="!f() { echo username=x-access-token; echo password=\$TOKEN; }; f"
          git -c credential.helper= -c credential.helper="$login" fetch --quiet origin "$HEAD_SHA"
          git diff --quiet "HEAD...$HEAD_SHA" -- etcd-clusters.yml production ||
            { echo '::error::A fork gets no plan. Propose this change from a branch of this repository.'; exit 1; }
      - name: Merge the pull request into proposed/
        id: merge
        if: github.event.pull_request.head.repo.full_name == github.repository
        shell: bash
        env:
          HEAD_SHA: ${{ github.event.pull_request.head.sha }}
          GIT_LFS_SKIP_SMUDGE: '1'
        run: |
          trap 'rm -rf proposed' ERR
          git worktree add --force --detach proposed
          git -C proposed -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \
            merge --no-commit --no-ff "$HEAD_SHA"
          git -C proposed diff --cached --quiet -- etcd-clusters.yml production || echo changed=true >>"$GITHUB_OUTPUT"
      - id: etcd
        if: ${{ !cancelled() && (steps.merge.outputs.changed || steps.merge.outcome == 'failure') }} # a conflict must withdraw the old plan
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
        with:
          operation: plan
          cluster: production
          config: proposed/etcd-clusters.yml
          cluster-state: existing
          expect-plan: pull-request
          notify: comment
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
