# Stores a verified snapshot on one of the hosts every night. One issue stays open while this fails.
# Scheduled runs can be delayed or dropped. To detect that, set the secret BACKUP_HEARTBEAT_URL to a monitor's URL.
# Also uploads it as an artifact, encrypted for snapshot-encrypt-to in the cluster file.
# Anyone who can read this repository can download that file. The upload does not work on GitHub Enterprise Server.
name: etcd production backup
on:
  schedule: [{ cron: '47 1 * * *' }]
  workflow_dispatch:
permissions: {}
concurrency:
  group: etcd-production/backup
  cancel-in-progress: false
jobs:
  backup:
    name: backup
    runs-on: self-hosted
    timeout-minutes: 60
    environment: { name: etcd-production-read, deployment: false }
    permissions:
      contents: read # to check out the cluster file
      issues: write # to open, update and close the issue
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - id: etcd
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1 # to pin a release, replace v1 with its commit SHA
        with:
          operation: backup
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          snapshot-download: etcd-backup
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: ${{ !cancelled() && steps.etcd.outputs.snapshot-file != '' }} # also if the members' data differs
        with:
          name: etcd-backup
          path: etcd-backup/*.age
          if-no-files-found: error
          compression-level: 0
          retention-days: 7 # artifacts count toward the storage quota of your account
      - if: always()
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
      - run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
        env: { URL: '${{ secrets.BACKUP_HEARTBEAT_URL }}' }
