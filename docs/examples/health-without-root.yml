# Runs a read-only health check every 15 minutes. See docs/health.md.
#
# The SSH user etcd-health has no root or data access: it can only forward connections to etcd's metrics port.
# See docs/least-privilege.md for how to create it and what the check cannot detect, such as expiring
# certificates. The check cannot read snapshots, so it fails if etcd-clusters.yml sets max-snapshot-age.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add to etcd-production-read:
#   secrets  HEALTH_SSH_PRIVATE_KEY (the key of etcd-health, not the deployment key)
#
# One issue stays open while the check fails or finds a lasting risk. All health workflows of a cluster share
# that issue, and this one does not close it if a check with root has found the problem.
# GitHub may delay or drop scheduled runs. To detect that, set the secret HEALTH_HEARTBEAT_URL to a monitor's URL.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd health

on:
  schedule:
    - cron: '7,22,37,52 * * * *'
  workflow_dispatch:

permissions: {}

# GitHub keeps one pending run per group. A separate group prevents a check from cancelling a pending deploy.
# A check can overlap a rolling restart, because health-timeout is longer than a member takes to restart.
concurrency:
  group: etcd-production/health
  cancel-in-progress: false

jobs:
  health:
    name: Health
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 10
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
      - name: Check every member
        id: etcd
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1
        with:
          operation: health
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          notify: issue
          github-token: ${{ github.token }}
          expect-cluster-id: none # this login cannot read the ID that etcd-clusters.yml may set
          ssh-user: etcd-health
          ssh-private-key: ${{ secrets.HEALTH_SSH_PRIVATE_KEY }}

      - name: Send a heartbeat
        run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
        env: { URL: '${{ secrets.HEALTH_HEARTBEAT_URL }}' }
