# Creates a plan after each merge. If there are changes, a second job applies them, or fails if the plan is stale.
# That job waits for the environment's required reviewers, if any. A pending approval blocks only this workflow.
# Only a manual run with cluster-state set to new creates the cluster.
# A failure opens an issue, which the next successful run closes.
name: etcd production deploy
on:
  push:
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
  workflow_dispatch:
    inputs:
      cluster-state:
        description: Choose new to create an empty cluster on hosts without data
        type: choice
        options: [existing, new]
        default: existing
permissions: {}
concurrency:
  group: etcd-production/deploy
  cancel-in-progress: false
jobs:
  plan:
    name: plan
    if: github.ref_name == github.event.repository.default_branch
    outputs:
      kind: ${{ steps.etcd.outputs.plan-kind }}
      digest: ${{ steps.etcd.outputs.plan-digest }}
    runs-on: self-hosted
    timeout-minutes: 10
    environment: { name: etcd-production-read, deployment: false }
    permissions:
      contents: read # to check out the cluster file
      issues: write # to open, update and close the issue
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - id: etcd
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
        with:
          operation: plan
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          cluster-state: ${{ inputs.cluster-state || 'existing' }}
          notify: issue
          github-token: ${{ github.token }}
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
      issues: write # to open, update and close the issue
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - id: etcd
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
        with:
          operation: deploy
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          cluster-state: ${{ inputs.cluster-state || 'existing' }}
          expect-plan: ${{ needs.plan.outputs.digest }}
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
