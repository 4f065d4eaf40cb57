# Shows the plan for a pull request in the job summary. Pull requests from forks are skipped.
# GitHub runs this workflow from the default branch, with access to secrets, so never execute files in proposed/.
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd production plan
on:
  pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
permissions:
  contents: read # to check out the cluster file
concurrency:
  group: etcd-production/plan/${{ github.event.pull_request.number }}
  cancel-in-progress: false
jobs:
  plan:
    name: plan
    if: github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    timeout-minutes: 10
    environment: etcd-production-read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.pull_request.head.sha }}
          path: proposed
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          cluster: production
          config: proposed/etcd-clusters.yml
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
