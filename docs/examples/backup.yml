# Nightly backup: streams a snapshot to the runner, verifies and encrypts it, and uploads it as an artifact.
# Use restore.yml to restore it, and drill.yml to test the restore every week.
#
# This workflow uses a client certificate instead of SSH. If etcd authentication is enabled, the certificate's
# user needs the root role. See docs/least-privilege.md for a comparison with backups over SSH.
#
# Create the key pair with `age-keygen -o backup-key.txt`. Store that file safely outside GitHub: you need it
# to decrypt the artifacts.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add to etcd-production-read:
#   variables  ETCD_ENDPOINTS (the client URL of each member), SNAPSHOT_ENCRYPT_TO (the public key, age1...)
#   secrets    CLIENT_CERT, CLIENT_KEY (issue them with the client-certificates input)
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
    environment: etcd-production-read
    permissions:
      contents: read # to check out etcd-clusters.yml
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
          endpoints: ${{ vars.ETCD_ENDPOINTS }}
          client-cert: ${{ secrets.CLIENT_CERT }}
          client-key: ${{ secrets.CLIENT_KEY }}
          snapshot-download: etcd-backup
          # An empty value would disable encryption. The fallback makes the step fail instead.
          snapshot-encrypt-to: ${{ vars.SNAPSHOT_ENCRYPT_TO || 'missing' }}

      - name: Fail if the snapshot is not encrypted
        if: ${{ !endsWith(steps.etcd.outputs.snapshot-file, '.age') }}
        run: |
          echo '::error::The snapshot is not encrypted and was not uploaded. Set SNAPSHOT_ENCRYPT_TO to an age public key.'
          exit 1

      - name: Upload the snapshot
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-backup
          path: ${{ steps.etcd.outputs.snapshot-file }}
          if-no-files-found: error
          retention-days: 30

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup
