# Every week: restores the newest artifact of backup.yml to spare hosts, checks the new cluster, destroys it, and reports the time.
# The restore has no `confirm`, so it refuses hosts that have a cluster, and then nothing is destroyed.
#
# The spare hosts hold all production data for a while: protect them as well as production. Give them their own SSH key and CA, and add a
# second key from `age-keygen` to SNAPSHOT_ENCRYPT_TO in backup.yml.
# Describe them as the cluster drill, with the version of production, in etcd-drill.yml. That file has the form of etcd-clusters.yml, and is
# apart so that runs over all clusters leave the spare hosts alone.
# Settings -> Environments -> etcd-drill, limited to the default branch: secrets SSH_PRIVATE_KEY, CA_KEY, SNAPSHOT_IDENTITY (that second key).
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd restore drill

on:
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:

permissions: {}

jobs:
  drill:
    name: Drill
    # A runner that reaches the hosts, with gh. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-drill
    concurrency:
      group: etcd-drill
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      actions: read # to download the artifact
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Download the newest backup
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          run=$(gh run list --workflow backup.yml --event schedule --status success --limit 1 --json databaseId --jq '.[].databaseId')
          gh run download "${run:?no scheduled backup has succeeded yet}" --name etcd-backup --dir etcd-backup

      - name: Restore it to the spare hosts
        id: restore
        uses: your-org/etcd-deploy@v1
        with:
          operation: restore
          restore-from: etcd-backup
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          snapshot: never
          config: etcd-drill.yml
          cluster: drill
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}

      # Add your own checks of the data after this step.
      - name: Check that every member accepts writes
        uses: your-org/etcd-deploy@v1
        with:
          operation: health
          commit-probe: '10'
          config: etcd-drill.yml
          cluster: drill
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}

      - name: Destroy the cluster on the spare hosts
        if: always() && steps.restore.outcome == 'success'
        uses: your-org/etcd-deploy@v1
        with:
          operation: destroy
          confirm: ${{ steps.restore.outputs.cluster-id }}
          remove-data: 'true'
          config: etcd-drill.yml
          cluster: drill
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}

      - name: Report the time, and fail if the backup is older than two days
        env:
          REVISION: ${{ steps.restore.outputs.restored-revision }}
          TIME_S: ${{ steps.restore.outputs.restore-time-s }}
          AGE_S: ${{ steps.restore.outputs.data-age-s }}
        run: |
          echo "Revision $REVISION was restored in $TIME_S s. The data was $((AGE_S / 60)) min old." | tee -a "$GITHUB_STEP_SUMMARY"
          [ "$AGE_S" -le 172800 ]

      - name: Leave no copy on the runner
        if: always()
        run: rm -rf etcd-backup
