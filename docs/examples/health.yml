# Runs a read-only health check every 15 minutes. The first failure opens an issue, later failures add a
# comment if the reason has changed, and the next successful check closes the issue. GitHub may delay or skip
# scheduled runs. See docs/health.md.
#
# The SSH user etcd-health has no root or data access: it can only forward connections to etcd's metrics port.
# See docs/least-privilege.md for how to create it and what the check cannot detect, such as expiring
# certificates. The check cannot read the cluster ID, so it fails if etcd-clusters.yml sets expect-cluster-id
# or max-snapshot-age.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add to etcd-production-read:
#   secrets  HEALTH_SSH_PRIVATE_KEY (the key of etcd-health, not the deployment key)
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd health

on:
  schedule:
    - cron: '*/15 * * * *'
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
    # Needs gh and access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 10
    environment: etcd-production-read
    permissions:
      contents: read # to check out etcd-clusters.yml
      issues: write # to open, update and close the issue
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Check every member
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: health
          cluster: production
          ssh-user: etcd-health
          ssh-private-key: ${{ secrets.HEALTH_SSH_PRIVATE_KEY }}

      - name: Open, update or close the issue
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          RUN_URL: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          TITLE: etcd is unhealthy
          OUTCOME: ${{ steps.etcd.outcome }}
          FAILURE: ${{ steps.etcd.outputs.failure }}
        run: |
          open=$(gh issue list --app github-actions --state open --limit 100 --json number,title \
            --jq 'map(select(.title == env.TITLE)) | first | .number // empty')
          if [ "$OUTCOME" = success ]; then
            [ -z "$open" ] || gh issue close "$open" --comment "Healthy again: $RUN_URL"
            exit 0
          fi
          reason=${FAILURE:-The check did not finish; see its log.}
          body=$(printf '%s\n\n%s\n' "$reason" "$RUN_URL")
          if [ -z "$open" ]; then
            gh issue create --title "$TITLE" --body "$body"
          elif ! gh issue view "$open" --json body,comments --jq '[.body, .comments[].body] | last' | grep -qxF -- "$reason"; then
            gh issue comment "$open" --body "$body"
          fi
