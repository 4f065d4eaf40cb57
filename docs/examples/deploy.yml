# Plans after a merge. If something differs, a second job does exactly that, or refuses.
# It waits for the environment's required reviewers, if there are any. Only later runs of this workflow wait with it.
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd production deploy
on:
  push:
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
  workflow_dispatch:
permissions:
  contents: read # to check out the file that describes the cluster
concurrency:
  group: etcd-production/deploy
  cancel-in-progress: false
jobs:
  plan:
    name: plan
    outputs:
      kind: ${{ steps.etcd.outputs.plan-kind }}
      digest: ${{ steps.etcd.outputs.plan-digest }}
    runs-on: self-hosted
    timeout-minutes: 10
    environment: etcd-production-read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
  deploy:
    name: deploy
    needs: plan
    if: needs.plan.outputs.kind != 'none'
    runs-on: self-hosted
    timeout-minutes: 120
    environment: etcd-production
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: deploy
          cluster: production
          # An empty digest would allow any plan. The fallback makes the step fail instead.
          expect-plan: ${{ needs.plan.outputs.digest || 'missing' }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
