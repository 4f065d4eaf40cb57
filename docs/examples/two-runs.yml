# A deploy or a restore with approval, for repositories without required reviewers: GitHub offers those to private repositories only with
# Enterprise. Run `plan` or `plan-restore`, and read its summary page. Then run `deploy` or `restore` with the same inputs and the digest
# from that page. It does exactly what the plan showed, or refuses. Whoever may start the first run may start the second one too.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md. It replaces deploy.yml.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd in two runs

on:
  workflow_dispatch:
    inputs:
      operation:
        description: First a plan, then the operation with its digest
        type: choice
        options: [plan, deploy, plan-restore, restore]
      digest:
        description: For deploy and restore, the digest of the plan that you approve
        type: string
      restore-from:
        description: For a restore, latest, a time such as 2026-12-24T03:00Z, or the name of a snapshot on the hosts
        type: string
      confirm:
        description: For a restore, the ID of the cluster that is replaced; empty for hosts without data
        type: string

permissions: {}

jobs:
  run:
    name: Plan, or do what was approved
    # A runner that reaches the hosts. GitHub's own (ubuntu-latest) reach public addresses only.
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
      - name: Insist on an approved plan
        env:
          OPERATION: ${{ inputs.operation }}
          DIGEST: ${{ inputs.digest }}
        run: |
          if [[ $OPERATION != plan* && ! $DIGEST =~ [0-9a-fA-F]{64} ]]; then
            echo "::error::$OPERATION needs the digest of a plan. Run the plan first, and copy it from its summary page."
            exit 1
          fi

      - name: Plan, or do what was approved
        uses: your-org/etcd-deploy@v1
        with:
          operation: ${{ inputs.operation }}
          expect-plan: ${{ inputs.digest }}
          restore-from: ${{ inputs.restore-from }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
