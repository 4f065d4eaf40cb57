# A pushed tag vX.Y.Z becomes a release, once everything holds for it and a reviewer of the environment `release` agrees.
# The repository has "release immutability" switched on (Settings -> General): a release and its tag never change again.
# vX is a plain tag without a release, which is moved.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions: {}

concurrency:
  group: release
  cancel-in-progress: false

jobs:
  test:
    name: Check
    runs-on: ubuntu-24.04
    timeout-minutes: 120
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
          node-version: 20
          package-manager-cache: false
      - name: The commit is on main
        run: git merge-base --is-ancestor "$GITHUB_SHA" origin/main
      - name: The tag is the version of package.json and CHANGELOG.md has it
        run: |
          script/setup fast
          script/release "$GITHUB_REF_NAME"
      - name: Lint, unit tests and every operation
        run: script/test
      - name: All shards
        run: script/test --full

  bench:
    name: Benchmark
    runs-on: ubuntu-24.04
    timeout-minutes: 45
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
          node-version: 20
          package-manager-cache: false
      - name: No case is slower than in the last release
        run: script/bench

  publish:
    name: Publish
    needs: [test, bench]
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
      - name: Set up Node
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
          package-manager-cache: false
      - name: dist/ is what this commit builds
        run: |
          script/setup fast
          script/build --check
      - name: Attest what runs in people's jobs
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: |
            dist/*
            action.yml
            node24/action.yml
      - name: Make the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          script/release "$GITHUB_REF_NAME" >"$RUNNER_TEMP/notes.md"
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file "$RUNNER_TEMP/notes.md"
          [ "$(gh release view "$GITHUB_REF_NAME" --json isImmutable --jq .isImmutable)" = true ] || {
            echo '::error::the release is not immutable: switch release immutability on, delete the release, run this again'
            exit 1
          }
      - name: Move the tag of the major version
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          tag=${GITHUB_REF_NAME%%.*}
          gh api --method PATCH "repos/$GITHUB_REPOSITORY/git/refs/tags/$tag" -f "sha=$GITHUB_SHA" -F force=true ||
            gh api --method POST "repos/$GITHUB_REPOSITORY/git/refs" -f "ref=refs/tags/$tag" -f "sha=$GITHUB_SHA"
