# Upgrades a cluster in three approved stages. Run this workflow once per stage, and watch the cluster in between.
# Each stage waits for the required reviewers of etcd-production. Without reviewers, it starts immediately.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md.
#
# First, set the new version and "stop-after: 0" in etcd-clusters.yml, so that other workflows neither continue
# nor undo the upgrade. Remove stop-after from the file after the last stage. See docs/upgrading.md.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd staged upgrade

on:
  workflow_dispatch:
    inputs:
      stage:
        description: How many members should run the new version after this run
        type: choice
        options: ['1', all-but-one, all]

permissions: {}

concurrency:
  group: etcd-production/upgrade-staged
  cancel-in-progress: false

jobs:
  plan:
    name: Plan the stage
    if: github.ref_name == github.event.repository.default_branch
    outputs:
      kind: ${{ steps.etcd.outputs.plan-kind }}
      digest: ${{ steps.etcd.outputs.plan-digest }}
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 10
    environment:
      name: etcd-production-read
      deployment: false
    permissions:
      contents: read # to check out etcd-clusters.yml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          cluster: production
          cluster-state: existing
          # A number that includes every member overrides the limit in etcd-clusters.yml.
          stop-after: ${{ inputs.stage == 'all' && 'none' || inputs.stage }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}

  deploy:
    name: Deploy the stage
    needs: plan
    if: needs.plan.outputs.kind != 'none'
    runs-on: self-hosted
    timeout-minutes: 120
    environment: etcd-production
    permissions:
      contents: read # to check out etcd-clusters.yml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: deploy
          cluster: production
          cluster-state: existing
          stop-after: ${{ inputs.stage == 'all' && 'none' || inputs.stage }}
          expect-plan: ${{ needs.plan.outputs.digest }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}

      - name: List the remaining members
        if: steps.etcd.outputs.remaining != '[]'
        env:
          REMAINING: ${{ join(fromJSON(steps.etcd.outputs.remaining || '[]'), ', ') }}
        run: echo "::notice title=The upgrade is not complete::Remaining members are $REMAINING"
