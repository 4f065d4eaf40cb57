# Uploads an encrypted snapshot to Amazon S3 every night. Run the workflow manually to download a snapshot and
# plan or perform a restore. See docs/backup.md.
#
# Authentication uses OIDC, so no cloud credentials are stored. Give each environment its own IAM role that
# trusts GitHub's OIDC token for that environment. etcd-production-read needs permission to upload, and
# etcd-production needs permission to download. Use a lifecycle rule to delete old snapshots.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add to them:
#   both                  variables AWS_ROLE_ARN, AWS_REGION, BUCKET
#   etcd-production-read  variable SNAPSHOT_ENCRYPT_TO (the public key from `age-keygen`)
#   etcd-production       secret SNAPSHOT_IDENTITY (the file from `age-keygen`)
#
# Without required reviewers, a restore starts immediately, so run plan-restore first. Private repositories
# need GitHub Enterprise for required reviewers.
#
# A failed backup opens one issue, and the next successful run closes it. Needs gh and jq on the runner.
# GitHub may delay or drop scheduled runs. To detect that, set the secret BACKUP_HEARTBEAT_URL to a monitor's URL.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd snapshots in Amazon S3

on:
  schedule:
    - cron: '47 1 * * *'
  workflow_dispatch:
    inputs:
      operation:
        description: plan-restore only shows which data would be lost
        type: choice
        options: [plan-restore, restore]
      name:
        description: Snapshot file name, such as etcd-cdf818194e3a8c32-20261224T014700Z-rev42.db.age
        required: true
        type: string
      confirm:
        description: ID of the cluster to replace; leave empty if the hosts have no data
        type: string

permissions: {}

jobs:
  backup:
    name: Backup
    if: github.event_name == 'schedule'
    # Needs the AWS CLI and access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
    environment:
      name: etcd-production-read
      deployment: false
    concurrency:
      group: etcd-production/backup
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      id-token: write # to log in with OIDC
      issues: write # to open, update and close the issue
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

      - name: Upload the snapshot
        env:
          BUCKET: ${{ vars.BUCKET }}
          FILE: ${{ steps.etcd.outputs.snapshot-file }}
        run: aws s3 cp "$FILE" "s3://$BUCKET/etcd/"

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup

      - name: Open, update or close the issue
        if: always()
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          API: ${{ github.api_url }}/repos/${{ github.repository }}
          RUN_URL: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          MARKER: '<!-- etcd production backup to S3:'
          TITLE: etcd production backup to S3 failed
          STATUS: ${{ job.status }}
          FAILURE: ${{ steps.etcd.outputs.failure || 'The job was cancelled, timed out, or failed in another step.' }}
          FINDINGS: ${{ steps.etcd.outputs.findings || '[]' }}
          CLUSTER_ID: ${{ steps.etcd.outputs.cluster-id }}
        run: |
          issue=$(gh api --paginate "$API/issues?state=open&creator=github-actions%5Bbot%5D" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body // "" | startswith(env.MARKER)))' | tail -n 1)
          url=$(jq -r .url <<<"$issue")
          # Messages contain measurements, so they are not compared.
          state=$(jq 'map([.kind, .member, .severity]) | unique[] // env.CLUSTER_ID' <<<"$FINDINGS" | cksum)
          # In an indented code block, text from hosts cannot mention anyone or add Markdown.
          details=$(jq -r 'env.FAILURE, (.[] | "\n\(.severity) \(.kind) \(.member): \(.message)")' <<<"$FINDINGS" |
            tr '\r' '\n' | fold -sw 100 | sed -n '1,300s/^/    /p')
          body=$(printf '%s\n\n' "$MARKER $state -->" "[This run]($RUN_URL) failed, and its log has the full output:" "$details")
          if [ -z "$url" ]; then
            [ "$STATUS" = success ] || gh api --silent --method POST "$API/issues" -f title="$TITLE" -f body="$body"
          elif [ "$STATUS" = success ]; then
            gh api --silent --method POST "$url/comments" -f body="Recovered: [this run]($RUN_URL) passed."
            gh api --silent --method PATCH "$url" -f state=closed
          elif [[ $(jq -r .body <<<"$issue") != "$MARKER $state -->"* ]]; then
            gh api --silent --method POST "$url/comments" -f body="$body"
            gh api --silent --method PATCH "$url" -f body="$body"
          fi

      - name: Send a heartbeat
        env:
          URL: ${{ secrets.BACKUP_HEARTBEAT_URL }}
        run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"

  restore:
    name: Restore
    if: github.event_name == 'workflow_dispatch'
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    # A job that is waiting for approval blocks its group, so do not share the group with other workflows.
    concurrency:
      group: etcd-production/s3
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      id-token: write # to log in with OIDC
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

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup
