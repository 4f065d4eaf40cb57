# Every night: uploads an encrypted snapshot to Azure Blob Storage (container `etcd`). By hand: downloads one, and plans or does a restore (docs/backup.md).
# The login needs no stored key: give each environment its own managed identity that trusts GitHub's OIDC token for that environment.
# The one for etcd-production-read must be able to upload, and the one for etcd-production to download. Delete old copies with a lifecycle rule.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md, and in them:
#   both                  variables AZURE_CLIENT_ID, AZURE_TENANT_ID, AZURE_SUBSCRIPTION_ID, STORAGE_ACCOUNT
#   etcd-production-read  variable SNAPSHOT_ENCRYPT_TO (the public key from `age-keygen`)
#   etcd-production       secret SNAPSHOT_IDENTITY (the file from `age-keygen`)
#
# Private repositories have required reviewers only with GitHub Enterprise. Without them, a restore starts at once: run plan-restore first.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd snapshots in Azure Blob Storage

on:
  schedule:
    - cron: '47 1 * * *'
  workflow_dispatch:
    inputs:
      operation:
        description: plan-restore only shows what would be lost
        type: choice
        options: [plan-restore, restore]
      name:
        description: File in the store, such as etcd-cdf818194e3a8c32-20261224T014700Z-rev42.db.age
        required: true
        type: string
      confirm:
        description: ID of the cluster that is replaced; empty for hosts without data
        type: string

permissions: {}

jobs:
  backup:
    name: Backup
    if: github.event_name == 'schedule'
    # A runner that reaches the hosts, with the Azure CLI. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production-read
    concurrency:
      group: etcd-production/backup
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      id-token: write # to log in without a stored key
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Take a snapshot
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: backup
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          snapshot-verify: restore
          snapshot-download: etcd-backup
          # An empty value would disable encryption. The fallback makes the step fail instead.
          snapshot-encrypt-to: ${{ vars.SNAPSHOT_ENCRYPT_TO || 'missing' }}

      - name: Fail if the snapshot is not encrypted
        if: ${{ !endsWith(steps.etcd.outputs.snapshot-file, '.age') }}
        run: |
          echo '::error::The snapshot is not encrypted and was not uploaded. Set SNAPSHOT_ENCRYPT_TO to an age public key.'
          exit 1

      - name: Log in to Azure
        uses: azure/login@f5d393ae46f8fde4be8b75f32e3fc50e654ad0ca # v3.0.1
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}

      - name: Upload it
        env:
          ACCOUNT: ${{ vars.STORAGE_ACCOUNT }}
          FILE: ${{ steps.etcd.outputs.snapshot-file }}
        run: az storage blob upload --auth-mode login --account-name "$ACCOUNT" --container-name etcd --name "${FILE##*/}" --file "$FILE"

      - name: Leave no copy on the runner
        if: always()
        run: rm -rf etcd-backup

  restore:
    name: Restore
    if: github.event_name == 'workflow_dispatch'
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    # A job that waits for approval holds its group, so no other workflow has this one.
    concurrency:
      group: etcd-production/azure
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      id-token: write # to log in without a stored key
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Log in to Azure
        uses: azure/login@f5d393ae46f8fde4be8b75f32e3fc50e654ad0ca # v3.0.1
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}

      - name: Download the snapshot
        env:
          ACCOUNT: ${{ vars.STORAGE_ACCOUNT }}
          NAME: ${{ inputs.name }}
        run: |
          mkdir -p etcd-backup
          az storage blob download --auth-mode login --account-name "$ACCOUNT" --container-name etcd --name "$NAME" --file "etcd-backup/${NAME##*/}" --output none

      - name: Plan or restore
        uses: your-org/etcd-deploy@v1
        with:
          operation: ${{ inputs.operation }}
          restore-from: etcd-backup
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}

      - name: Leave no copy on the runner
        if: always()
        run: rm -rf etcd-backup
