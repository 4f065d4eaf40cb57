# Nightly backup: streams a snapshot to the runner, verifies and encrypts it, and uploads it as an artifact.
# Use restore.yml to restore it, and drill.yml to test the restore every week.
#
# This workflow uses a client certificate instead of SSH. If etcd authentication is enabled, the certificate's
# user needs the root role. See docs/least-privilege.md for a comparison with backups over SSH.
#
# Create the key pair with `age-keygen -o backup-key.txt`. Store that file safely outside GitHub: you need it
# to decrypt the artifacts.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. Add to etcd-production-read:
#   variables  ETCD_ENDPOINTS (the client URL of each member), SNAPSHOT_ENCRYPT_TO (the public key, age1...)
#   secrets    CLIENT_CERT, CLIENT_KEY (issue them with the client-certificates input)
#
# A failed backup opens one issue, and the next successful run closes it. Needs gh and jq on the runner.
# GitHub may delay or drop scheduled runs. To detect that, set the secret BACKUP_HEARTBEAT_URL to a monitor's URL.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd backup

on:
  schedule:
    - cron: '47 1 * * *'
  workflow_dispatch:

permissions: {}

# GitHub keeps one pending run per group. A separate group prevents a backup from cancelling a pending deploy.
concurrency:
  group: etcd-production/backup
  cancel-in-progress: false

jobs:
  backup:
    name: Backup
    # Needs access to the client port. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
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
      - name: Take a snapshot
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: backup
          cluster: production
          endpoints: ${{ vars.ETCD_ENDPOINTS }}
          client-cert: ${{ secrets.CLIENT_CERT }}
          client-key: ${{ secrets.CLIENT_KEY }}
          snapshot-download: etcd-backup
          # An empty value would disable encryption. The fallback makes the step fail instead.
          snapshot-encrypt-to: ${{ vars.SNAPSHOT_ENCRYPT_TO || 'missing' }}

      - name: Fail if the snapshot is not encrypted
        if: ${{ !endsWith(steps.etcd.outputs.snapshot-file, '.age') }}
        run: |
          echo '::error::The snapshot is not encrypted and was not uploaded. Set SNAPSHOT_ENCRYPT_TO to an age public key.'
          exit 1

      - name: Upload the snapshot
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-backup
          path: ${{ steps.etcd.outputs.snapshot-file }}
          if-no-files-found: error
          retention-days: 30

      - name: Delete the local copy
        if: always()
        run: rm -rf etcd-backup

      - name: Open, update or close the issue
        if: always()
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          API: ${{ github.api_url }}/repos/${{ github.repository }}
          RUN_URL: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          MARKER: '<!-- etcd production backup to an artifact:'
          TITLE: etcd production backup to an artifact failed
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
