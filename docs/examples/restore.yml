# A restore with approval: the first job tests the snapshot and shows what would be lost, a person reads it and approves the second job,
# which restores exactly that snapshot or refuses. Read docs/backup.md first.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md, and in both the secret SNAPSHOT_IDENTITY (the key of the backups).
#
# Without required reviewers, the second job starts at once. Private repositories have them only with GitHub Enterprise: see two-runs.yml.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd restore

on:
  workflow_dispatch:
    inputs:
      restore-from:
        description: etcd-backup for an artifact of backup.yml; or latest, a time or a name for a snapshot on the hosts
        default: etcd-backup
        type: string
      backup-run:
        description: ID of the run of backup.yml that has the artifact; empty for the newest scheduled one
        type: string
      confirm:
        description: ID of the cluster that is replaced; empty for hosts without data
        type: string

permissions: {}

jobs:
  plan:
    name: Plan
    # A runner that reaches the hosts, with gh. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production-read
    concurrency:
      group: etcd-production/plan
      cancel-in-progress: false
    outputs:
      digest: ${{ steps.etcd.outputs.plan-digest }}
    permissions:
      contents: read # to check out etcd-clusters.yml
      actions: read # to download the artifact
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Download the backup
        if: inputs.restore-from == 'etcd-backup'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          RUN: ${{ inputs.backup-run }}
        run: |
          rm -rf etcd-backup
          run=${RUN:-$(gh run list --workflow backup.yml --event schedule --status success --limit 1 --json databaseId --jq '.[].databaseId')}
          gh run download "${run:?no scheduled backup has succeeded yet}" --name etcd-backup --dir etcd-backup

      - name: Show what would be lost
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan-restore
          restore-from: ${{ inputs.restore-from }}
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}

  restore:
    name: Restore
    needs: plan
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    # A job that waits for approval holds its group, so no other workflow has this one.
    concurrency:
      group: etcd-production/restore
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      actions: read # to download the artifact
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Download the backup
        if: inputs.restore-from == 'etcd-backup'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          RUN: ${{ inputs.backup-run }}
        run: |
          rm -rf etcd-backup
          run=${RUN:-$(gh run list --workflow backup.yml --event schedule --status success --limit 1 --json databaseId --jq '.[].databaseId')}
          gh run download "${run:?no scheduled backup has succeeded yet}" --name etcd-backup --dir etcd-backup

      - name: Do what was approved
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: restore
          # An empty digest would allow any plan. The fallback makes the step fail instead.
          expect-plan: ${{ needs.plan.outputs.digest || 'missing' }}
          restore-from: ${{ inputs.restore-from }}
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
