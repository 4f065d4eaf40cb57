# After a merge, applies the plan that the plan workflow posted on the pull request. Needs gh and jq on the runner.
# Fails if the plan is stale, or if no reviewer with write access approved the pull request after it was posted.
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
name: etcd production deploy
on:
  push:
    branches: [main]
    paths: [etcd-clusters.yml, production/**]
  workflow_dispatch:
permissions: {}
concurrency:
  group: etcd-production/deploy-reviewed
  cancel-in-progress: false
jobs:
  plan:
    name: plan
    outputs:
      kind: ${{ steps.etcd.outputs.plan-kind }}
    runs-on: self-hosted
    timeout-minutes: 10
    environment:
      name: etcd-production-read
      deployment: false
    permissions:
      contents: read # to check out the cluster file
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          cluster: production
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
  deploy:
    name: deploy
    needs: plan
    if: needs.plan.outputs.kind != 'none'
    runs-on: self-hosted
    timeout-minutes: 120
    environment: etcd-production
    permissions:
      contents: read # to check out the cluster file
      pull-requests: read # to read the plan comment and the reviews
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Find the plan that a reviewer approved
        id: approved
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          API: ${{ github.api_url }}/repos/${{ github.repository }}
          MARKER: '<!-- etcd production plan:'
        run: |
          refuse() { echo "::error::$1 Nothing was deployed. Open a pull request that edits the cluster file, and have its plan approved."; exit 1; }
          pull=$(gh api "$API/commits/$GITHUB_SHA/pulls" --jq '.[] | select(.merged_at) | "\(.number) \(.head.sha)"')
          read -r number head <<<"$pull"
          [ -n "$number" ] || refuse 'This commit is not from a pull request.'
          comment=$(gh api --paginate "$API/issues/$number/comments" \
            --jq '.[] | select(.user.login == "github-actions[bot]" and (.body // "" | startswith(env.MARKER)))' | tail -n 1)
          [[ $(jq -r .body <<<"$comment") =~ ^"$MARKER $head "([0-9a-f]{64}) ]] || refuse "The last commit of #$number has no plan."
          digest=${BASH_REMATCH[1]}
          approvers=$(gh api --paginate "$API/pulls/$number/reviews" | jq -rs --arg head "$head" --arg since "$(jq -r .updated_at <<<"$comment")" '
            add | map(select(.state != "COMMENTED")) | group_by(.user.login)[] | last
            | select(.state == "APPROVED" and .commit_id == $head and .submitted_at > $since) | .user.login | @uri')
          for user in $approvers; do
            case $(gh api "$API/collaborators/$user/permission" --jq .permission) in
              admin | write) echo "digest=$digest" >>"$GITHUB_OUTPUT" && exit ;;
            esac
          done
          refuse "Nobody with write access approved #$number after its last plan was posted."
      - id: etcd
        uses: your-org/etcd-deploy@v1
        with:
          operation: deploy
          cluster: production
          # An empty digest would allow any plan. The fallback makes the step fail instead.
          expect-plan: ${{ steps.approved.outputs.digest || 'missing' }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ca-key: ${{ secrets.CA_KEY }}
