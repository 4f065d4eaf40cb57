# Creates a plan after each merge. If there are changes, a second job applies them, or fails if the plan is stale.
# That job waits for the environment's required reviewers, if any. A pending approval blocks only this workflow.
name: etcd production deploy
on:
  push:
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
  workflow_dispatch:
permissions: {}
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
    environment: { name: etcd-production-read, deployment: false }
    permissions:
      contents: read # to check out the cluster file
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - id: etcd
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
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
    permissions:
      contents: read # to check out the cluster file
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Refuse a re-run
        if: github.run_attempt != 1
        run: |
          echo '::error::A re-run would deploy its original commit, which may be outdated. Use "Run workflow" instead.'
          exit 1
      - id: etcd
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
        with:
          operation: deploy
          cluster: production
          # An empty digest would allow any plan. The fallback makes the step fail instead.
          expect-plan: ${{ needs.plan.outputs.digest || 'missing' }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
