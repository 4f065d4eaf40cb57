# Opens a pull request for etcd releases that are missing from src/etcd/releases/release-digests.json, and an issue if a published
# digest has changed. Before you merge, verify the digests from another network, because that table decides what runs on users' hosts.
# The repository needs the setting "Allow GitHub Actions to create and approve pull requests", and the schedule needs the
# repository variable WEEKLY_JOBS.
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
    if: github.event_name != 'schedule' || vars.WEEKLY_JOBS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read # to check out
    outputs:
      report: ${{ steps.compare.outputs.report }}
      refused: ${{ steps.compare.outcome == 'failure' && steps.compare.outputs.report != '' }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Set up Node
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - name: Compare
        id: compare
        run: |
          script/setup fast
          status=0
          script/generate digests >"$RUNNER_TEMP/report.md" || status=$?
          { echo 'report<<END_OF_REPORT'; cat "$RUNNER_TEMP/report.md"; echo END_OF_REPORT; } >>"$GITHUB_OUTPUT"
          exit "$status"
      - name: Build the bundle with the new table
        if: steps.compare.outputs.report != ''
        run: |
          script/build
          git diff --binary >"$RUNNER_TEMP/digests.patch"
      - name: Upload the changed files
        if: steps.compare.outputs.report != ''
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: digests
          path: ${{ runner.temp }}/digests.patch
          retention-days: 1

  # The only job that can write. It runs nothing from the repository or from npm.
  propose:
    name: Propose what is new
    needs: compare
    if: needs.compare.outputs.report != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      actions: read # to download the change
      contents: write # to push its branch
      pull-requests: write # to open the pull request
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Open a pull request, unless one exists for these digests
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TITLE: Add the digests of new etcd releases
          REPORT: ${{ needs.compare.outputs.report }}
        run: |
          # Each set of digests gets its own branch, so manual changes to a pull request are never
          # overwritten.
          branch=etcd-digests-$(printf '%s' "$REPORT" | sha256sum | cut -c1-12)
          earlier=$(gh pr list --state all --head "$branch" --json number --jq length)
          [ "$earlier" = 0 ] || exit 0
          gh run download "$GITHUB_RUN_ID" --name digests --dir "$RUNNER_TEMP"
          git apply --index --include=src/etcd/releases/release-digests.json --include='dist/*index.js' "$RUNNER_TEMP/digests.patch"
          git -c user.name='github-actions[bot]' -c user.email='41898282+github-actions[bot]@users.noreply.github.com' \
            commit --quiet --message "$TITLE"
          gh auth setup-git
          git push --force origin "HEAD:refs/heads/$branch"
          gh pr create --head "$branch" --title "$TITLE" --body "$REPORT"

  warn:
    name: Report a digest that has changed
    needs: compare
    if: ${{ failure() && needs.compare.outputs.refused == 'true' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      issues: write # to open the issue, or to bring the open one up to date
    steps:
      - name: Open or update the issue
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TITLE: Published digests of etcd have changed
          REPORT: ${{ needs.compare.outputs.report }}
        run: |
          number=$(gh issue list --state open --app github-actions --limit 100 --json number,title \
            --jq '[.[] | select(.title == env.TITLE) | .number][0] // empty')
          if [ -n "$number" ]; then
            gh issue edit "$number" --body "$REPORT"
          else
            gh issue create --title "$TITLE" --body "$REPORT"
          fi
