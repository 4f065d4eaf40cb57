# Every night: reverts what was changed on the hosts by hand, and renews certificates that are about to expire. If nothing differs,
# nothing is written and nothing restarts.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md. It deploys all of the file, also a version that is merged and not yet
# deployed. If etcd-production has required reviewers, each run waits for them.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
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
    # A runner that reaches the hosts. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    permissions:
      contents: read # to check out etcd-clusters.yml
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Make the hosts match the settings
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          # A nightly run corrects a cluster. Creating one again needs a person.
          cluster-state: existing
          renew-before: 60d
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}

      - name: Point out what was corrected
        if: steps.etcd.outputs.changed == 'true'
        env:
          PLAN: ${{ steps.etcd.outputs.plan-summary }}
          DAYS: ${{ steps.etcd.outputs.certificate-days-left }}
        run: echo "::notice title=etcd was corrected::$PLAN; certificates are valid for $DAYS days"
