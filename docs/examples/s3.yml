# Every night: uploads an encrypted snapshot to Amazon S3. By hand: downloads one, and plans or does a restore (docs/backup.md).
# The login needs no stored key: give each environment its own IAM role that trusts GitHub's OIDC token for that environment.
# The one for etcd-production-read must be able to upload, and the one for etcd-production to download. Delete old copies with a lifecycle rule.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md, and in them:
#   both                  variables AWS_ROLE_ARN, AWS_REGION, BUCKET
#   etcd-production-read  variable SNAPSHOT_ENCRYPT_TO (the public key from `age-keygen`)
#   etcd-production       secret SNAPSHOT_IDENTITY (the file from `age-keygen`)
#
# Private repositories have required reviewers only with GitHub Enterprise. Without them, a restore starts at once: run plan-restore first.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd snapshots in Amazon S3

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
    # A runner that reaches the hosts, with the AWS CLI. GitHub's own (ubuntu-latest) reach public addresses only.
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

      - name: Log in to AWS
        uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_ROLE_ARN }}
          aws-region: ${{ vars.AWS_REGION }}

      - name: Upload it
        env:
          BUCKET: ${{ vars.BUCKET }}
          FILE: ${{ steps.etcd.outputs.snapshot-file }}
        run: aws s3 cp "$FILE" "s3://$BUCKET/etcd/"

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
      group: etcd-production/s3
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      id-token: write # to log in without a stored key
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Log in to AWS
        uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_ROLE_ARN }}
          aws-region: ${{ vars.AWS_REGION }}

      - name: Download the snapshot
        env:
          BUCKET: ${{ vars.BUCKET }}
          NAME: ${{ inputs.name }}
        run: |
          mkdir -p etcd-backup
          aws s3 cp "s3://$BUCKET/etcd/$NAME" etcd-backup/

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
