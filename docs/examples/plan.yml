# Shows on its summary page what a pull request would change. Forks start no job.
# GitHub takes this workflow from the default branch. The pull request is only read: never run anything in proposed/.
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd production plan
on:
  pull_request_target: # zizmor: ignore[dangerous-triggers] nothing of it is run
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
permissions:
  contents: read # to check out the file that describes the cluster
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
