# Posts the plan as a comment on each pull request that changes the cluster, such as a Renovate version
# update. Merging approves and applies that plan. If the plan has changed in the meantime, the deploy fails;
# use two-runs.yml to continue. This workflow replaces plan.yml and deploy.yml, and works without required
# reviewers.
#
# Requires etcd-clusters.yml and the environments described in docs/secrets.md. For Renovate, copy
# customManagers from renovate.json.
#
# Pull requests from forks are skipped. GitHub runs this workflow from the default branch, with access to
# secrets, so never execute the pull request's files in proposed/.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd version

on:
  pull_request_target: # zizmor: ignore[dangerous-triggers] runs no pull request code
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
  push:
    branches: [main]
    paths: [etcd-clusters.yml, production/**]

permissions: {}

jobs:
  plan:
    name: Plan
    if: github.event_name == 'pull_request_target' && github.event.pull_request.head.repo.full_name == github.repository
    # Needs gh and access to the hosts. GitHub-hosted runners can only reach public addresses.
    runs-on: self-hosted
    timeout-minutes: 10
    environment: etcd-production-read
    permissions:
      contents: read # to check out etcd-clusters.yml
      pull-requests: write # to write the comment
    concurrency:
      group: etcd-production/plan/${{ github.event.pull_request.number }}
      cancel-in-progress: false
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.event.pull_request.head.sha }}
          path: proposed
      - name: Plan the change
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          config: proposed/etcd-clusters.yml
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}

      # The deploy job reads the digest from the end of the comment. A blocked plan has no digest.
      - name: Post or update the plan comment
        if: ${{ !cancelled() && steps.etcd.outputs.plan-markdown != '' }}
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          ISSUES: repos/${{ github.repository }}/issues
          NUMBER: ${{ github.event.pull_request.number }}
          PLAN: ${{ steps.etcd.outputs.plan-markdown }}
          DIGEST: ${{ steps.etcd.outputs.plan-digest }}
        run: |
          body=$(printf '%s\n\n<!-- etcd-production-plan:%s -->' "$PLAN" "$DIGEST")
          comment=$(gh api --paginate "$ISSUES/$NUMBER/comments" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body | contains("<!-- etcd-production-plan:"))) | .id' | tail -n 1)
          if [ -z "$comment" ]; then
            gh api --silent --method POST "$ISSUES/$NUMBER/comments" --raw-field body="$body"
          else
            gh api --silent --method PATCH "$ISSUES/comments/$comment" --raw-field body="$body"
          fi

  deploy:
    name: Deploy
    if: github.event_name == 'push'
    runs-on: self-hosted
    timeout-minutes: 60
    environment: etcd-production
    permissions:
      contents: read # to check out etcd-clusters.yml
      pull-requests: read # to read the comment
    # A job that is waiting for approval blocks its group, so do not share the group with other workflows.
    concurrency:
      group: etcd-production/renovate
      cancel-in-progress: false
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Find the approved plan
        id: approved
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          REPO: repos/${{ github.repository }}
        run: |
          number=$(gh api "$REPO/commits/$GITHUB_SHA/pulls" --jq '.[0].number // empty')
          digest=$([ -z "$number" ] || gh api --paginate "$REPO/issues/$number/comments" \
            --jq '.[] | select(.user.login == "github-actions[bot]") | .body | split("<!-- etcd-production-plan:") | select(length > 1) | last | .[:64]' | tail -n 1)
          if ! echo "$digest" | grep -qxE '[0-9a-f]{64}'; then
            echo "::error::No approved plan was found for this commit. Merge a pull request that shows one, or deploy by hand."
            exit 1
          fi
          echo "digest=$digest" >>"$GITHUB_OUTPUT"

      - name: Apply the approved plan
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          # An empty digest would allow any plan. The fallback makes the step fail instead.
          expect-plan: ${{ steps.approved.outputs.digest || 'missing' }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
