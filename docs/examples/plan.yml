# Plans the result of merging a pull request. Pull requests from forks get no plan.
# Posts the plan as one comment, and updates it on each push.
# This workflow runs from the default branch, with access to secrets, so never execute files in proposed/.
# In a public repository, an Actions policy must allow the pull_request_target event.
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
      - name: Merge the pull request into proposed/
        id: merge
        shell: bash
        env:
          HEAD_SHA: ${{ github.event.pull_request.head.sha }}
          GIT_LFS_SKIP_SMUDGE: '1'
        run: |
          trap 'rm -rf proposed' ERR
          git worktree add --force --detach proposed
          git -C proposed -c core.hooksPath=/dev/null -c user.name=plan -c user.email=plan@localhost \
            merge --no-commit --no-ff "$HEAD_SHA"
      - id: etcd
        if: ${{ !cancelled() && steps.merge.outcome != 'skipped' }} # a conflict must withdraw the old plan
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
        with:
          operation: plan
          cluster: production
          config: proposed/etcd-clusters.yml
          cluster-state: existing
          notify: comment
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
