# Restores a snapshot after approval. The first job tests the snapshot and shows which data would be lost.
# After a reviewer approves, the second job restores that snapshot, or fails if the plan has changed. Read
# docs/restore.md first.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add the secret
# SNAPSHOT_IDENTITY (the private key that decrypts the backups) to both environments.
#
# Without required reviewers, the second job starts immediately. Private repositories need GitHub Enterprise
# for required reviewers; see two-runs.yml for an alternative.
#
# The artifact actions used here do not run on GitHub Enterprise Server. There, use a snapshot on the hosts,
# or s3.yml, gcs.yml or azure.yml.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd restore

on:
  workflow_dispatch:
    inputs:
      restore-from:
        description: etcd-backup for an uploaded backup; or latest, a time or a name for a snapshot on the hosts
        default: etcd-backup
        type: string
      backup-run:
        description: Run ID of etcd-production-backup.yml; leave empty for the latest backup of the default branch
        type: string
      restore-leases:
        description: keep or revoke, for locks and leader keys; a restore under Patroni needs it, and its plan says which
        type: string
      confirm:
        description: ID of the cluster to replace; leave empty if the hosts have no data
        type: string

permissions: {}

jobs:
  plan:
    name: Plan
    if: github.ref_name == github.event.repository.default_branch
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
    environment:
      name: etcd-production-read
      deployment: false
    concurrency:
      group: etcd-production/plan
      cancel-in-progress: false
    outputs:
      digest: ${{ steps.etcd.outputs.plan-digest }}
      backup-run: ${{ inputs.backup-run || steps.newest.outputs.result }}
    permissions:
      contents: read # to check out etcd-clusters.yml
      actions: read # to find and download the artifact
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - name: Find the newest backup
        id: newest
        if: inputs.restore-from == 'etcd-backup' && !inputs.backup-run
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
        if: inputs.restore-from == 'etcd-backup'
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: etcd-backup
          path: etcd-backup
          run-id: ${{ inputs.backup-run || steps.newest.outputs.result }}
          github-token: ${{ github.token }}

      - name: Plan the restore
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan-restore
          restore-from: ${{ inputs.restore-from }}
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          restore-leases: ${{ inputs.restore-leases }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}

  restore:
    name: Restore
    needs: plan
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    # A job that is waiting for approval blocks its group, so do not share the group with other workflows.
    concurrency:
      group: etcd-production/restore
      cancel-in-progress: false
    permissions:
      contents: read # to check out etcd-clusters.yml
      actions: read # to download the artifact
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - name: Download the backup
        if: inputs.restore-from == 'etcd-backup'
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: etcd-backup
          path: etcd-backup
          run-id: ${{ needs.plan.outputs.backup-run }}
          github-token: ${{ github.token }}

      - name: Apply the approved plan
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: restore
          expect-plan: ${{ needs.plan.outputs.digest }}
          restore-from: ${{ inputs.restore-from }}
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}
          restore-leases: ${{ inputs.restore-leases }}
          confirm: ${{ inputs.confirm }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
