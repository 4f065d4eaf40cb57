# Weekly restore drill: restores the latest artifact of etcd-production-backup.yml to spare hosts, checks the
# new cluster, destroys it, and reports the restore time. Because `confirm` is not set, the restore fails on
# hosts that already have a cluster, and nothing is destroyed.
#
# The drill runs without approval. The spare hosts temporarily hold all production data, so protect them like
# production.
#
# Setup:
#   1. Give the spare hosts their own SSH key and CA.
#   2. Create a second key with `age-keygen`, and add its public key to the backup's snapshot-encrypt-to.
#   3. Define the cluster `drill` in etcd-drill.yml, in the format of etcd-clusters.yml. A separate file
#      excludes the spare hosts from fleet-wide runs. Omit `version`, so that the drill follows upgrades.
#   4. Create the environment etcd-drill, restricted to the default branch, with the secrets SSH_PRIVATE_KEY,
#      CA_KEY and SNAPSHOT_IDENTITY (the second private key).
#
# The artifact actions used here do not run on GitHub Enterprise Server. There, use the download step of
# s3.yml, gcs.yml or azure.yml.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd restore drill

on:
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:

permissions: {}

jobs:
  drill:
    name: Drill
    if: github.event_name == 'schedule' || github.ref_name == github.event.repository.default_branch
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-drill
    concurrency:
      group: etcd-drill
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-drill.yml
      actions: read # to find and download the artifact
      issues: write # to report a failed drill
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - name: Find the newest backup
        id: newest
        uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
        with:
          # GitHub's own filters can lag by days, and a run can fail after its upload. A manual run, such as a
          # timer's, counts only if its commit is on the default branch, because a tag can have the branch's name.
          script: |
            const get = async (path) => (await github.request(`GET /repos/{owner}/{repo}/${path}`, { ...context.repo, per_page: 100 })).data
            const [latest] = await get('commits')
            for (const { id, event, head_sha } of (await get('actions/workflows/etcd-production-backup.yml/runs')).workflow_runs) {
              const isTrusted = event === 'schedule' ||
                (event === 'workflow_dispatch' && (await get(`compare/${head_sha}...${latest.sha}`)).behind_by === 0)
              const { artifacts = [] } = isTrusted ? await get(`actions/runs/${id}/artifacts`) : {}
              if (artifacts.some(({ name, expired }) => name === 'etcd-backup' && !expired)) return id
            }
            throw new Error('No run of etcd-production-backup.yml on the default branch has the artifact etcd-backup.')

      - name: Download the backup
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: etcd-backup
          path: etcd-backup
          run-id: ${{ steps.newest.outputs.result }}
          github-token: ${{ github.token }}

      - name: Restore the backup to the spare hosts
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

      # Add your own data checks after this step.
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

      - name: Report the restore time, and fail if the backup is older than two days
        env:
          REVISION: ${{ steps.restore.outputs.restored-revision }}
          TIME_S: ${{ steps.restore.outputs.restore-time-s }}
          AGE_S: ${{ steps.restore.outputs.data-age-s }}
        run: |
          echo "Revision $REVISION was restored in $TIME_S s. The data was $((AGE_S / 60)) min old." | tee -a "$GITHUB_STEP_SUMMARY"
          [ "$AGE_S" -le 172800 ]

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup

      # `notify: issue` would cover only the action's own steps, and not a missing or outdated backup.
      - name: Open an issue if the drill failed
        if: always() && job.status != 'success'
        uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
        with:
          script: |
            const title = `${context.workflow} failed`
            const body = 'The backups may not be restorable. Check the log of that workflow, and close this issue after the fix.'
            const open = await github.paginate('GET /repos/{owner}/{repo}/issues', { ...context.repo, creator: 'github-actions[bot]' })
            if (!open.some((issue) => issue.title === title))
              await github.request('POST /repos/{owner}/{repo}/issues', { ...context.repo, title, body })
