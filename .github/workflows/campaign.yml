# Each night eight campaigns run side by side, with new seeds. The summary adds up all nights of this commit.
# A run takes about 2,200 runner minutes, so the schedule needs the repository variable NIGHTLY_CAMPAIGN.
name: Campaign

on:
  schedule:
    - cron: '41 21 * * *'
  workflow_dispatch:

permissions: {}

concurrency:
  group: campaign

jobs:
  play:
    name: Campaign ${{ matrix.number }}
    if: github.event_name != 'schedule' || vars.NIGHTLY_CAMPAIGN == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 340
    permissions:
      contents: read # to check out
    strategy:
      fail-fast: false
      matrix:
        number: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Set up
        uses: ./.github/actions/set-up
        with:
          full: true
      - name: Run the campaign
        env:
          SEED: ${{ github.run_id }}.${{ github.run_attempt }}.${{ matrix.number }}
        run: script/campaign --minutes 270 --seed "$SEED"
      - name: Change the owner of the results
        if: ${{ !cancelled() }}
        run: sudo chown -R "$USER" .cache/campaign
      - name: Upload results and failure logs
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: campaign-${{ github.run_attempt }}-${{ matrix.number }}
          include-hidden-files: true
          path: |
            .cache/campaign/*/result.json
            .cache/campaign/*/*/*.json
            .cache/campaign/*/*/*.log
            .cache/campaign/*/*/*.journal

  sum:
    name: Operations and failures of this commit
    needs: play
    if: ${{ !cancelled() && needs.play.result != 'skipped' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      actions: read # to download the results
      contents: read # to check out
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Set up Node
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - name: Summarize the results
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          for run in $(gh run list --workflow campaign.yml --commit "$GITHUB_SHA" --limit 100 --json databaseId --jq '.[].databaseId'); do
            gh run download "$run" --dir "$RUNNER_TEMP/results/$run" || echo "::warning::Run $run has no results any more."
          done
          script/campaign --sum "$RUNNER_TEMP"/results/*/*/*/result.json >>"$GITHUB_STEP_SUMMARY"
