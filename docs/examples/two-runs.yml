# Deploys or restores with manual approval. Use this workflow instead of deploy.yml if you cannot use required
# reviewers, for which private repositories need GitHub Enterprise.
#   1. Run `plan` or `plan-restore`, and review the job summary.
#   2. Run `deploy` or `restore` with the same inputs and the digest from the summary.
#
# The second run fails if the plan has changed. Anyone who can start the first run can also start the second.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd in two runs

on:
  workflow_dispatch:
    inputs:
      operation:
        description: Run a plan first, then the operation with the plan's digest
        type: choice
        options: [plan, deploy, plan-restore, restore]
      digest:
        description: For deploy and restore, the digest of the plan that you approve
        type: string
      cluster-state:
        description: For plan and deploy, choose new to create an empty cluster on hosts without data
        type: choice
        options: [existing, new]
        default: existing
      restore-from:
        description: For a restore, latest, a time such as 2026-12-24T03:00Z, or the name of a snapshot on the hosts
        type: string
      restore-leases:
        description: keep or revoke, for locks and leader keys; a restore under Patroni needs it, and its plan says which
        type: string
      confirm:
        description: For a restore, the ID of the cluster to replace; leave empty if the hosts have no data
        type: string

permissions: {}

jobs:
  run:
    name: Plan or apply
    if: github.ref_name == github.event.repository.default_branch
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    concurrency:
      group: etcd-production/two-runs
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - name: Require a plan digest
        env:
          OPERATION: ${{ inputs.operation }}
          DIGEST: ${{ inputs.digest }}
        run: |
          if [[ $OPERATION != plan* && ! $DIGEST =~ [0-9a-fA-F]{64} ]]; then
            echo "::error::$OPERATION needs the digest of a plan. Run the plan first, and copy it from its summary page."
            exit 1
          fi

      - name: Plan or apply
        uses: your-org/etcd-deploy@v1
        with:
          operation: ${{ inputs.operation }}
          expect-plan: ${{ inputs.digest }}
          cluster-state: ${{ inputs.cluster-state || 'existing' }}
          restore-from: ${{ inputs.restore-from }}
          restore-leases: ${{ inputs.restore-leases }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
