# All clusters of etcd-clusters.yml: a merge deploys them wave by wave after one approval, and each morning there is an overview.
# docs/fleets.md explains it.
#
# Settings -> Environments, all limited to the default branch:
#   etcd-NAME-read  for each cluster: the secret SSH_PRIVATE_KEY
#   etcd-NAME       for each cluster: the secrets SSH_PRIVATE_KEY and CA_KEY
#   approve-etcd    the required reviewers, and no secret. Without reviewers, a change starts at once.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd fleet

on:
  push:
    branches: [main]
    paths: [etcd-clusters.yml]
  schedule:
    - cron: '17 6 * * *'
  workflow_dispatch:
    inputs:
      operation:
        description: What to do
        type: choice
        options: [health, plan, deploy, backup, defrag]
      cluster:
        description: One cluster; empty for all
        type: string
      allow-downgrade:
        description: Let a deploy go back one minor version
        type: boolean

permissions: {}

# A run that waits for approval holds its group, so each operation has its own.
concurrency:
  group: etcd-fleet-${{ inputs.operation || (github.event_name == 'push' && 'deploy' || 'health') }}
  cancel-in-progress: false

jobs:
  fleet:
    name: Fleet
    uses: your-org/etcd-deploy/.github/workflows/fleet.yml@v1
    permissions:
      contents: read # to check out the file
    with:
      operation: ${{ inputs.operation || (github.event_name == 'push' && 'deploy' || 'health') }}
      cluster: ${{ inputs.cluster }}
      allow-downgrade: ${{ inputs.allow-downgrade || false }}
      # A runner that reaches the hosts. GitHub's own (ubuntu-latest) reach public addresses only.
      runs-on: self-hosted
    # These lines only name the secrets. Their values come from each cluster's environment.
    secrets:
      SSH_PRIVATE_KEY: ${{ secrets.SSH_PRIVATE_KEY }}
      CA_KEY: ${{ secrets.CA_KEY }}
