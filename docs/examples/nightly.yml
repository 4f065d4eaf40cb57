# Corrects configuration drift and renews expiring certificates every night. If the hosts are up to date,
# nothing is written or restarted. One issue stays open while this fails.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md.
#
# Each run applies the cluster's whole configuration, including a version that was merged but not yet
# deployed. Nobody approves a plan. If etcd-production has required reviewers, each run waits for them, but
# they see no plan.
#
# GitHub can start a scheduled run many hours late. To keep it out of working hours, remove `schedule` and
# use a timer. See docs/workflows.md.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions: {}

concurrency:
  group: etcd-production/nightly
  cancel-in-progress: false

jobs:
  deploy:
    name: Correct drift, renew certificates
    if: github.event_name == 'schedule' || github.ref_name == github.event.repository.default_branch
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    permissions:
      contents: read # to check out etcd-clusters.yml
      issues: write # to open, update and close the issue
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - name: Apply the configuration
        id: etcd
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1
        with:
          # Never bootstrap a new cluster in an unattended run.
          cluster-state: existing
          renew-before: 60d
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}

      - name: Report the changes
        if: steps.etcd.outputs.changed == 'true'
        env:
          PLAN: ${{ steps.etcd.outputs.plan-summary }}
          DAYS: ${{ steps.etcd.outputs.certificate-days-left }}
        run: echo "::notice title=etcd was corrected::$PLAN; certificates are valid for $DAYS days"
