# Stores a verified snapshot on one of the hosts every night. For an off-site copy, see the action's docs/backup.md.
# A failure opens one issue, and the next successful run closes it. Needs gh and jq on the runner.
# GitHub may delay or drop scheduled runs. To detect that, set the secret BACKUP_HEARTBEAT_URL to a monitor's URL.
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd production backup
on:
  schedule:
    - cron: '47 1 * * *'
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
    environment:
      name: etcd-production-read
      deployment: false
    permissions:
      contents: read # to check out the cluster file
      issues: write # to open, update and close the issue
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: backup
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
      - name: Open, update or close the issue
        if: always()
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          API: ${{ github.api_url }}/repos/${{ github.repository }}
          RUN_URL: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          MARKER: '<!-- etcd production backup:'
          TITLE: etcd production backup failed
          STATUS: ${{ job.status }}
          FAILURE: ${{ steps.etcd.outputs.failure || 'The job was cancelled, timed out, or failed in another step.' }}
          FINDINGS: ${{ steps.etcd.outputs.findings || '[]' }}
          CLUSTER_ID: ${{ steps.etcd.outputs.cluster-id }}
        run: |
          issue=$(gh api --paginate "$API/issues?state=open&creator=github-actions%5Bbot%5D" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body // "" | startswith(env.MARKER)))' | tail -n 1)
          url=$(jq -r .url <<<"$issue")
          # Messages contain measurements, so they are not compared.
          state=$(jq 'map([.kind, .member, .severity]) | unique[] // env.CLUSTER_ID' <<<"$FINDINGS" | cksum)
          # In an indented code block, text from hosts cannot mention anyone or add Markdown.
          details=$(jq -r 'env.FAILURE, (.[] | "\n\(.severity) \(.kind) \(.member): \(.message)")' <<<"$FINDINGS" |
            tr '\r' '\n' | fold -sw 100 | sed -n '1,300s/^/    /p')
          body=$(printf '%s\n\n' "$MARKER $state -->" "[This run]($RUN_URL) failed, and its log has the full output:" "$details")
          if [ -z "$url" ]; then
            [ "$STATUS" = success ] || gh api --silent --method POST "$API/issues" -f title="$TITLE" -f body="$body"
          elif [ "$STATUS" = success ]; then
            gh api --silent --method POST "$url/comments" -f body="Recovered: [this run]($RUN_URL) passed."
            gh api --silent --method PATCH "$url" -f state=closed
          elif [[ $(jq -r .body <<<"$issue") != "$MARKER $state -->"* ]]; then
            gh api --silent --method POST "$url/comments" -f body="$body"
            gh api --silent --method PATCH "$url" -f body="$body"
          fi
      - name: Send a heartbeat
        env:
          URL: ${{ secrets.BACKUP_HEARTBEAT_URL }}
        run: test -z "$URL" || curl -fsS --max-time 10 --retry 3 -o /dev/null --config - <<<"url = $URL"
