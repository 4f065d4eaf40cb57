# Manages every cluster in etcd-clusters.yml. A merge deploys the clusters in waves after a single approval.
# Each cluster is backed up every night, and a daily health check produces an overview. See docs/fleets.md.
#
# Create these environments (Settings -> Environments), restricted to the default branch:
#   etcd-NAME-read  one per cluster, with the secret SSH_PRIVATE_KEY
#   etcd-NAME       one per cluster, with the secrets SSH_PRIVATE_KEY and CA_KEY
#   approve-etcd    with required reviewers and no secrets
#
# Copy fleet-jobs.yml to .github/workflows/ as well.
name: etcd fleet

on:
  push:
    branches: [main]
    paths: [etcd-clusters.yml]
  schedule:
    - cron: '47 1 * * *' # the backup; if you change this time, also change it in the two expressions below
    - cron: '17 6 * * *'
  workflow_dispatch:
    inputs:
      operation:
        description: Operation to run
        type: choice
        options: [health, plan, deploy, backup, defrag]
      cluster:
        description: Cluster name; leave empty for all clusters
        type: string
      cluster-state:
        description: Choose new to create that cluster, empty, on hosts without data
        type: choice
        options: [existing, new]
        default: existing
      allow-downgrade:
        description: Allow a downgrade by one minor version
        type: boolean

permissions: {}

# A run that is waiting for approval blocks its group, so each operation has a separate group.
concurrency:
  group: etcd-fleet-${{ inputs.operation || (github.event_name == 'push' && 'deploy') || (github.event.schedule == '47 1 * * *' && 'backup') || 'health' }}
  cancel-in-progress: false

jobs:
  fleet:
    name: Fleet
    if: github.event_name == 'schedule' || github.ref_name == github.event.repository.default_branch
    uses: ./.github/workflows/fleet-jobs.yml
    permissions:
      actions: read # to check that approve-etcd has required reviewers
      contents: read # to check out etcd-clusters.yml
      issues: write # to open, update and close an issue for each cluster and operation
    with:
      operation: ${{ inputs.operation || (github.event_name == 'push' && 'deploy') || (github.event.schedule == '47 1 * * *' && 'backup') || 'health' }}
      cluster: ${{ inputs.cluster }}
      cluster-state: ${{ inputs.cluster-state || 'existing' }}
      allow-downgrade: ${{ inputs.allow-downgrade || false }}
      # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
      runs-on: self-hosted
    # The secrets must be listed here, but their values come from each cluster's environment.
    secrets:
      SSH_PRIVATE_KEY: ${{ secrets.SSH_PRIVATE_KEY }}
      CA_KEY: ${{ secrets.CA_KEY }}
