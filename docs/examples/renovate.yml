# A pull request that changes the cluster, such as Renovate's for a new release, shows the plan in one comment. Merging it approves
# that plan: the merge deploys exactly that, or refuses if the cluster has changed since. After a refusal, use two-runs.yml.
# It replaces plan.yml and deploy.yml, and needs no required reviewers.
#
# It needs etcd-clusters.yml and the environments of docs/secrets.md, and for Renovate the customManagers of renovate.json.
#
# A pull request from a fork starts no job. For the others, this file comes from the default branch, and the pull request is only read:
# never run anything in proposed/.
#
# @v1 follows new releases. To pin one, write its commit in place of v1.
name: etcd version

on:
  pull_request_target: # zizmor: ignore[dangerous-triggers] nothing of the pull request is run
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
    # A runner that reaches the hosts, with gh. GitHub's own (ubuntu-latest) reach public addresses only.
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

      # The digest is at the end, where the merge looks for it. A refused plan has none.
      - name: Write the plan to the pull request, or update it there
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
    # A job that waits for approval holds its group, so no other workflow has this one.
    concurrency:
      group: etcd-production/renovate
      cancel-in-progress: false
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Find the plan that was approved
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

      - name: Do what was approved
        id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          # An empty digest would allow any plan. The fallback makes the step fail instead.
          expect-plan: ${{ steps.approved.outputs.digest || 'missing' }}
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
