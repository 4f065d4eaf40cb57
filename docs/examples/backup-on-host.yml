# Stores a verified snapshot on one of the hosts every night. One issue stays open while this fails.
# Scheduled runs can be delayed or dropped. To detect that, set the secret BACKUP_HEARTBEAT_URL to a monitor's URL.
# For an off-site copy, see the action's docs/backup.md.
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
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
      - run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
        env: { URL: '${{ secrets.BACKUP_HEARTBEAT_URL }}' }
