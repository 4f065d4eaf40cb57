# Defragments the members every Sunday, one at a time and the leader last. Nothing changes if there is little
# space to reclaim. This workflow does not recover a full database, because that deletes history. See
# docs/defragmentation.md. One issue stays open while this fails.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. The job runs without approval,
# so it uses the environment without reviewers.
#
# GitHub can start a scheduled run many hours late. To keep it out of working hours, remove `schedule` and
# use a timer. See docs/workflows.md.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd defragmentation

on:
  schedule:
    - cron: '23 3 * * 0'
  workflow_dispatch:

permissions: {}

concurrency:
  group: etcd-production/defrag
  cancel-in-progress: false

jobs:
  defrag:
    name: Defragment
    if: github.event_name == 'schedule' || github.ref_name == github.event.repository.default_branch
    # Needs access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 120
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
          ref: ${{ github.event.repository.default_branch }} # the latest commit, even in a re-run
      - name: Reclaim unused space
        if: ${{ !cancelled() }} # a failed checkout must also open the issue
        uses: your-org/etcd-deploy@v1
        with:
          operation: defrag
          max-write-gap: 10s
          cluster: production
          config: ${{ job.status == 'success' && 'etcd-clusters.yml' || 'an-earlier-step-failed' }}
          notify: issue
          github-token: ${{ github.token }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
