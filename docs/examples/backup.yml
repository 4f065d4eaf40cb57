# Nightly backup: streams a snapshot to the runner, verifies and encrypts it, and uploads it as an artifact.
# Save it as etcd-production-backup.yml, in place of the one from init: restore.yml and drill.yml read that name.
#
# This workflow uses a client certificate instead of SSH. If etcd authentication is enabled, the certificate's
# user needs the root role. See docs/least-privilege.md for a comparison with backups over SSH.
#
# Create the key pair with `age-keygen -o ~/.config/etcd-deploy/backup-key.txt`. Store that file safely
# outside GitHub: you need it to decrypt the artifacts.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add to etcd-production-read:
#   variables  ETCD_ENDPOINTS (the client URL of each member), SNAPSHOT_ENCRYPT_TO (the public key, age1...)
#   secrets    CLIENT_CERT, CLIENT_KEY (issue them with the client-certificates input)
#
# A failed backup opens one issue, and the next successful run closes it.
# All backup workflows of a cluster share that issue, so set `notify` in only one of them.
# GitHub may delay or drop scheduled runs. To detect that, set the secret BACKUP_HEARTBEAT_URL to a monitor's URL.
#
# The artifact actions used here do not run on GitHub Enterprise Server. There, use backup-on-host.yml, s3.yml,
# gcs.yml or azure.yml.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd backup

on:
  schedule:
    - cron: '47 1 * * *'
  workflow_dispatch:

permissions: {}

# GitHub keeps one pending run per group. A separate group prevents a backup from cancelling a pending deploy.
concurrency:
  group: etcd-production/backup
  cancel-in-progress: false

jobs:
  backup:
    name: Backup
    # Needs access to the client port. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
    environment:
      name: etcd-production-read
      deployment: false
    permissions:
      contents: read # to check out etcd-clusters.yml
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
          endpoints: ${{ vars.ETCD_ENDPOINTS }}
          client-cert: ${{ secrets.CLIENT_CERT }}
          client-key: ${{ secrets.CLIENT_KEY }}
          snapshot-download: etcd-backup
          snapshot-encrypt-to: ${{ vars.SNAPSHOT_ENCRYPT_TO }}

      - name: Fail if the snapshot is not encrypted
        if: ${{ !endsWith(steps.etcd.outputs.snapshot-file, '.age') }}
        run: |
          echo '::error::The snapshot is not encrypted and was not uploaded. Set SNAPSHOT_ENCRYPT_TO to an age public key.'
          exit 1

      - name: Upload the snapshot
        if: ${{ !cancelled() && endsWith(steps.etcd.outputs.snapshot-file, '.age') }} # also if the members' data differs
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-backup
          path: ${{ steps.etcd.outputs.snapshot-file }}
          if-no-files-found: error
          retention-days: 30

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
