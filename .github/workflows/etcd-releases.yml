# Releases of etcd whose digests are not in src/etcd/release-digests.json become an issue, one at a time. A person writes them into the
# table, from another network, because whoever changes that table decides what runs on people's hosts.
name: etcd releases

on:
  schedule:
    - cron: '53 6 * * 3'
  workflow_dispatch:

permissions: {}

concurrency:
  group: etcd-releases
  cancel-in-progress: false

jobs:
  compare:
    name: Compare the pinned digests with the published ones
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read # to check out
    outputs:
      report: ${{ steps.compare.outputs.report }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Set up Node
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
      - name: Compare
        id: compare
        run: |
          script/setup fast
          status=0
          script/generate digests >"$RUNNER_TEMP/report.md" || status=$?
          { echo 'report<<END_OF_REPORT'; cat "$RUNNER_TEMP/report.md"; echo END_OF_REPORT; } >>"$GITHUB_OUTPUT"
          exit "$status"

  propose:
    name: Propose what is new
    needs: compare
    # Also where a published digest has changed, with which the job before fails.
    if: ${{ !cancelled() && needs.compare.outputs.report != '' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      issues: write # to open the issue, or to bring the open one up to date
    steps:
      - name: Open an issue, or update the one that is open
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TITLE: Digests of etcd releases are out of date
          REPORT: ${{ needs.compare.outputs.report }}
        run: |
          number=$(gh issue list --state open --app github-actions --limit 100 --json number,title \
            --jq '[.[] | select(.title == env.TITLE) | .number][0] // empty')
          if [ -n "$number" ]; then
            gh issue edit "$number" --body "$REPORT"
          else
            gh issue create --title "$TITLE" --body "$REPORT"
          fi
