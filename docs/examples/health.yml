# Checks every member every 15 minutes and changes nothing. While the cluster is unhealthy, one issue is open: the first failed
# check opens it, later ones add a comment if the reason has changed, and the next good check closes it.
#
# Its key needs no root and opens no data: it may only forward to etcd's metrics port. docs/least-privilege.md creates the user
# etcd-health, and lists what such a check cannot see, such as certificates that are about to expire. It cannot see the cluster's ID
# either, so it fails if the file has expect-cluster-id or max-snapshot-age.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md, and in etcd-production-read:
#   secrets  HEALTH_SSH_PRIVATE_KEY (the key of etcd-health, not the one that deploys)
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd health

on:
  schedule:
    - cron: '*/15 * * * *'
  workflow_dispatch:

permissions: {}

# Its own group, because GitHub keeps only one waiting run, and a check must not replace a waiting deploy. A check during a rolling
# restart is fine, because health-timeout is longer than a member takes to restart.
concurrency:
  group: etcd-production/health
  cancel-in-progress: false

jobs:
  health:
    name: Health
    # A runner that reaches the hosts, with gh. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 10
    environment: etcd-production-read
    permissions:
      contents: read # to check out etcd-clusters.yml
      issues: write # to open, comment and close the one issue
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
