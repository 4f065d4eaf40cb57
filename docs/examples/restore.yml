# A restore with approval: the first job tests the snapshot and shows what would be lost, a person reads it and approves the second job,
# which restores exactly that snapshot or refuses. Read docs/backup.md first.
#
# Settings -> Environments, both limited to the default branch:
#   etcd-plan        variables ETCD_HOSTS, SSH_KNOWN_HOSTS; secrets SSH_PRIVATE_KEY, CA_CERT
#   etcd-production  the same, the secret CA_KEY and the required reviewers
name: etcd restore

on:
  workflow_dispatch:
    inputs:
      restore-from:
        description: latest, a time such as 2026-12-24T03:00Z, or the name of a snapshot on the hosts
        default: latest
        type: string
      confirm:
        description: ID of the cluster that is replaced; empty for hosts without data
        type: string

permissions: {}

jobs:
  plan:
    name: Plan
    # A runner that reaches the hosts. GitHub's own (ubuntu-latest) reach public addresses only.
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-plan
    concurrency:
      group: etcd-production-plan
      cancel-in-progress: false
    outputs:
      digest: ${{ steps.etcd.outputs.plan-digest }}
    steps:
      - name: Show what would be lost
        id: etcd
        uses: your-org/etcd-deploy@main
        with:
          operation: plan-restore
          restore-from: ${{ inputs.restore-from }}
          confirm: ${{ inputs.confirm }}
          # The paths of the first deploy. Leave them out for a cluster made by kubeasz.
          bin-dir: /usr/local/bin
          ca-dir: /etc/etcd/pki
          certificate-subject: CN=etcd
          hosts: ${{ vars.ETCD_HOSTS }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ssh-known-hosts: ${{ vars.SSH_KNOWN_HOSTS }}
          ca-cert: ${{ secrets.CA_CERT }}

  restore:
    name: Restore
    needs: plan
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    concurrency:
      group: etcd-production
      cancel-in-progress: false
    steps:
      - name: Do what was approved
        id: etcd
        uses: your-org/etcd-deploy@main
        with:
          operation: restore
          expect-plan: ${{ needs.plan.outputs.digest }}
          restore-from: ${{ inputs.restore-from }}
          confirm: ${{ inputs.confirm }}
          # The paths of the first deploy. Leave them out for a cluster made by kubeasz.
          bin-dir: /usr/local/bin
          ca-dir: /etc/etcd/pki
          certificate-subject: CN=etcd
          hosts: ${{ vars.ETCD_HOSTS }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ssh-known-hosts: ${{ vars.SSH_KNOWN_HOSTS }}
          ca-cert: ${{ secrets.CA_CERT }}
          ca-key: ${{ secrets.CA_KEY }}
