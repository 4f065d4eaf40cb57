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
# You approve a restore with a second run: run plan-restore, review the job summary, and then run restore with
# the digest from that summary. Both runs also wait for any required reviewers of etcd-production.
#
# A failed backup opens one issue, and the next successful run closes it.
# All backup workflows of a cluster share that issue, so set `notify` in only one of them.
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
        options: [backup, plan-restore, restore]
        default: backup
      name:
        description: For a restore, the snapshot's file name, such as etcd-cdf818194e3a8c32-20261224T014700Z-rev42.db.age
        type: string
      digest:
        description: For restore, the digest of the plan that you approve
        type: string
      restore-leases:
        description: keep or revoke, for locks and leader keys; a restore under Patroni needs it, and its plan says which
        type: string
      confirm:
        description: For a restore, the ID of the cluster to replace; leave empty if the hosts have no data
        type: string

permissions: {}

jobs:
  backup:
    name: Backup
    if: github.event_name == 'schedule' || inputs.operation == 'backup'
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
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1
        with:
          operation: backup
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          snapshot-verify: restore
          snapshot-download: etcd-backup
          snapshot-encrypt-to: ${{ vars.SNAPSHOT_ENCRYPT_TO }}

      - name: Fail if the snapshot is not encrypted
        if: ${{ !endsWith(steps.etcd.outputs.snapshot-file, '.age') }}
        run: |
          echo '::error::The snapshot is not encrypted and was not uploaded. Set SNAPSHOT_ENCRYPT_TO to an age public key.'
          exit 1

      - name: Log in to AWS
        if: ${{ !cancelled() && endsWith(steps.etcd.outputs.snapshot-file, '.age') }} # also if the members' data differs
        uses: aws-actions/configure-aws-credentials@e6de054238d6b7531b4efff3b6587d9aade6a06c # v6.2.3
        with:
          role-to-assume: ${{ vars.AWS_ROLE_ARN }}
          aws-region: ${{ vars.AWS_REGION }}

      - name: Upload the snapshot
        if: ${{ !cancelled() && endsWith(steps.etcd.outputs.snapshot-file, '.age') }}
        env:
          BUCKET: ${{ vars.BUCKET }}
          FILE: ${{ steps.etcd.outputs.snapshot-file }}
        run: aws s3 cp "$FILE" "s3://$BUCKET/etcd/"

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup

      - name: Open an issue if the upload failed
        if: always() && steps.etcd.outcome == 'success' && job.status != 'success'
        uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
        with:
          script: |
            const title = `${context.workflow}: the upload failed`
            const body = 'The snapshot was taken but not uploaded. Check the log of that workflow, and close this issue after the fix.'
            const open = await github.paginate('GET /repos/{owner}/{repo}/issues', { ...context.repo, creator: 'github-actions[bot]' })
            if (!open.some((issue) => issue.title === title))
              await github.request('POST /repos/{owner}/{repo}/issues', { ...context.repo, title, body })

      - name: Send a heartbeat
        run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
        env: { URL: '${{ secrets.BACKUP_HEARTBEAT_URL }}' }

  restore:
    name: Restore
    if: endsWith(inputs.operation, 'restore') && github.ref_name == github.event.repository.default_branch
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
          : "${NAME:?is empty. Enter the file name of the snapshot.}"
          mkdir -p etcd-backup
          aws s3 cp "s3://$BUCKET/etcd/$NAME" etcd-backup/

      - name: Plan or restore
        uses: your-org/etcd-deploy@v1
        with:
          operation: ${{ inputs.operation }}
          expect-plan: ${{ inputs.digest }}
          restore-from: etcd-backup
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          restore-leases: ${{ inputs.restore-leases }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup
