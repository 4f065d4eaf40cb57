# Every night: streams a snapshot of the cluster to the runner, checks and encrypts it there, and uploads it as an artifact.
# restore.yml gets the data back, and drill.yml proves every week that it can.
#
# It logs in to no host, and needs only a client certificate; with etcd's authentication on, its user needs the role root.
# docs/least-privilege.md says what a backup over SSH adds.
#
# Create the key pair with `age-keygen -o backup-key.txt`, and keep that file away from GitHub: it decrypts the artifacts.
# It needs etcd-clusters.yml and the environments of docs/secrets.md, and in etcd-production-read:
#   variables  ETCD_ENDPOINTS (each member's client URL), SNAPSHOT_ENCRYPT_TO (the public key, age1...)
#   secrets    CLIENT_CERT, CLIENT_KEY (client-certificates issues both)
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd backup

on:
  schedule:
    - cron: '47 1 * * *'
  workflow_dispatch:

permissions: {}

# Its own group, because GitHub keeps only one waiting run, and a backup must not replace a waiting deploy.
concurrency:
  group: etcd-production/backup
  cancel-in-progress: false

jobs:
  backup:
    name: Backup
    # A runner that reaches the client port. GitHub's own (ubuntu-latest) reach public addresses only.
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

      - name: Keep it away from the hosts
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-backup
          path: ${{ steps.etcd.outputs.snapshot-file }}
          if-no-files-found: error
          retention-days: 30

      - name: Leave no copy on the runner
        if: always()
        run: rm -rf etcd-backup
