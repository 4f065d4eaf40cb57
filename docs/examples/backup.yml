# Every night: takes a snapshot of the cluster, proves that it restores, keeps it on its host, and uploads an encrypted copy as an artifact.
# No member is restarted. How to get the data back: docs/backup.md
#
# Create the key pair with `age-keygen -o backup-key.txt`, and keep that file away from GitHub: it decrypts the artifacts.
# Settings -> Environments -> etcd-backup, limited to the default branch:
#   variables  ETCD_HOSTS, SSH_KNOWN_HOSTS, SNAPSHOT_ENCRYPT_TO (the public key, age1...)
#   secrets    SSH_PRIVATE_KEY
name: etcd backup

on:
  schedule:
    - cron: '47 1 * * *'
  workflow_dispatch:

permissions: {}

# Its own group, because GitHub keeps only one waiting run, and a backup must not replace a waiting deploy. If both run at once, the later
# one is refused.
concurrency:
  group: etcd-production-backup
  cancel-in-progress: false

jobs:
  backup:
    name: Backup
    # A runner that reaches the hosts. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-backup
    steps:
      - name: Take a snapshot
        id: etcd
        uses: your-org/etcd-deploy@main
        with:
          operation: backup
          hosts: ${{ vars.ETCD_HOSTS }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ssh-known-hosts: ${{ vars.SSH_KNOWN_HOSTS }}
          snapshot-keep: '7'
          snapshot-verify: restore
          snapshot-download: etcd-backup
          snapshot-encrypt-to: ${{ vars.SNAPSHOT_ENCRYPT_TO }}

      - name: Keep a copy away from the hosts
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-backup
          path: ${{ steps.etcd.outputs.snapshot-file }}
          if-no-files-found: error
          retention-days: 30

      - name: Leave no copy on the runner
        if: always()
        run: rm -rf etcd-backup
