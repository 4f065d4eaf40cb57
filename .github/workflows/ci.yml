# A pull request runs the shards that its changes need, a push to main all of them, and the weekly run their long cases too.
# Private repositories pay for runners, so they run only script/test by default. See docs/develop/ci.md.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 0'

permissions: {}

concurrency:
  # Weekly runs take hours. They and the runs for pushes do not cancel each other.
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  lint:
    name: Lint, types, generated files and dist
    # Only for faster feedback: script/test also lints.
    if: github.event_name != 'schedule' && (github.event.repository.visibility == 'public' || vars.FULL_CI == 'true')
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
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
      - name: Lint
        run: script/lint

  test:
    name: Unit tests and every operation, Node ${{ matrix.node }}
    # Dependabot opens and rebases pull requests even in an inactive copy of the repository.
    if: >-
      (github.event_name == 'schedule' && vars.WEEKLY_JOBS == 'true') ||
      (github.event_name != 'schedule' &&
      (github.event.repository.visibility == 'public' || vars.FULL_CI == 'true' || github.actor != 'dependabot[bot]'))
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read # to check out
    strategy:
      fail-fast: false
      matrix:
        node: ${{ fromJSON((github.event.repository.visibility == 'public' || vars.FULL_CI == 'true') && '[20, 24, 26]' || '[24]') }}
    env:
      # The Node that runs the bundle. GitHub runs `node20` actions on Node 24.
      E2E_NODE: ${{ matrix.node }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Set up
        uses: ./.github/actions/set-up
      - name: Test
        run: script/test

  choose:
    name: Choose the shards
    if: >-
      (github.event_name == 'schedule' && vars.WEEKLY_JOBS == 'true') ||
      (github.event_name != 'schedule' && (github.event.repository.visibility == 'public' || vars.FULL_CI == 'true'))
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read # to check out
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Set up Node
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - name: List the shards
        id: list
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
        run: |
          if [ -n "$BASE" ]; then set -- --changed "$BASE"; else set -- --full; fi
          shards=$(script/test --list "$@")
          echo "shards=$shards" >>"$GITHUB_OUTPUT"

  shard:
    name: Shard ${{ matrix.shard }}
    needs: choose
    if: needs.choose.outputs.shards != '[]'
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'schedule' && 240 || 90 }}
    permissions:
      contents: read # to check out
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.choose.outputs.shards) }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # older releases are taken from the history
      - name: Set up
        uses: ./.github/actions/set-up
        with:
          full: true
      - name: Test
        env:
          TIER: ${{ github.event_name == 'schedule' && '--long' || '--full' }}
          SHARD: ${{ matrix.shard }}
        run: script/test "$TIER" "$SHARD"

  kill-points:
    name: Every kill point, ${{ matrix.kind }}
    if: github.event_name == 'schedule' && vars.WEEKLY_JOBS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    permissions:
      contents: read # to check out
    strategy:
      fail-fast: false
      matrix:
        kind: [roll, members, restore, tls]
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Set up
        uses: ./.github/actions/set-up
        with:
          full: true
      - name: Kill the runner at each point
        env:
          KIND: ${{ matrix.kind }}
        run: script/kill-points "$KIND"

  virtual:
    name: The life of a cluster on ${{ matrix.kind }}
    if: github.event_name == 'schedule' && vars.WEEKLY_JOBS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read # to check out
    strategy:
      fail-fast: false
      matrix:
        kind: [selinux, arm64]
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Set up
        uses: ./.github/actions/set-up
        with:
          full: true
      - name: Test in virtual machines
        env:
          E2E_VIRTUAL: 'true'
          KIND: ${{ matrix.kind }}
        run: script/as-root npx vitest run --project=virtual "$KIND"

  simulation:
    name: Simulated rolls
    if: github.event_name == 'schedule' && vars.WEEKLY_JOBS == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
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
      - name: Simulate 100,000 rolling restarts and certificate renewals
        run: |
          script/setup fast
          script/simulate 100000
