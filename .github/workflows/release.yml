# When main has a version without a tag and all tests pass, this releases it and moves the tag of its major version.
# It needs no configuration. It uses the `release` environment's reviewers, attestations and immutable
# releases if they are available.
name: Release

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: release
  cancel-in-progress: false

jobs:
  due:
    name: Is a release due?
    if: github.ref == 'refs/heads/main' && !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read # to check out
    outputs:
      tag: ${{ steps.due.outputs.tag }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Compare the version with the tags
        id: due
        run: |
          tag=$(script/release due)
          echo "tag=$tag" >>"$GITHUB_OUTPUT"

  test:
    name: Test on Node ${{ matrix.node }}
    needs: due
    if: needs.due.outputs.tag != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    permissions:
      contents: read # to check out
    strategy:
      fail-fast: false
      matrix:
        # GitHub runs `node20` actions on Node 24. Older runners and the CLI still use Node 20.
        node: [20, 24]
    env:
      E2E_NODE: ${{ matrix.node }}
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Set up
        uses: ./.github/actions/set-up
        with:
          full: ${{ github.event.repository.visibility == 'public' || vars.FULL_CI == 'true' }}
          cache: false
      - name: Lint, test, and check that dist/ is up to date
        run: script/test
      - name: All shards
        if: github.event.repository.visibility == 'public' || vars.FULL_CI == 'true'
        run: script/test --full

  # Timings on shared runners are too noisy to gate a release, so no job waits for this one.
  bench:
    name: Benchmark
    needs: due
    if: needs.due.outputs.tag != '' && (github.event.repository.visibility == 'public' || vars.FULL_CI == 'true')
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    continue-on-error: true
    permissions:
      contents: read # to check out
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
          package-manager-cache: false
      - name: Compare with the last release
        run: script/bench

  publish:
    name: Publish
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      contents: write # to make the release and to move vX
      id-token: write # to sign the attestation as this workflow
      attestations: write # to store it
    steps:
      - name: Check out
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Attest the released files
        # A private repository has attestations only with GitHub Enterprise Cloud.
        continue-on-error: ${{ github.event.repository.private }}
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: |
            dist/*
            action.yml
            node24/action.yml
      - name: Create the release, and move the major version tag
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: script/release publish
