# Checks the cluster and the age of its backups every 15 minutes. One issue stays open while this fails.
# Scheduled runs can be delayed or dropped. To detect that, set the secret HEALTH_HEARTBEAT_URL to a monitor's URL.
name: etcd production health
on:
  schedule: [{ cron: '7,22,37,52 * * * *' }]
  workflow_dispatch:
permissions: {}
concurrency:
  group: etcd-production/health
  cancel-in-progress: false
jobs:
  health:
    name: health
    runs-on: self-hosted
    timeout-minutes: 10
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
          operation: health
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          max-snapshot-age: 48h
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
      - run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
        env: { URL: '${{ secrets.HEALTH_HEARTBEAT_URL }}' }
