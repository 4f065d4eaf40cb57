# Every Sunday: reclaims unused space in the databases, one member at a time, the leader last. If little is unused, nothing is changed.
# A full database is not recovered here, because that deletes history: see docs/defragmentation.md
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md. It runs in the one without reviewers, because nobody watches on Sunday.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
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
    # A runner that reaches the hosts. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 120
    environment: etcd-production-read
    permissions:
      contents: read # to check out etcd-clusters.yml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Reclaim unused space
        uses: your-org/etcd-deploy@v1
        with:
          operation: defrag
          max-write-gap: 10s
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
