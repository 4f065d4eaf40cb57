# The jobs that fleet.yml calls. Copy this file too, because GitHub gives your self-hosted runners only to
# workflows of your own account or organization. It does not run on GitHub Enterprise Server.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
#
#   clusters -> each -> plans -> approve -> wave-1 -> ... -> wave-5 -> overview
#
# An operation that changes no cluster is done in `each`. For a change, `each` makes the plans.
# The scripts need only bash, because a self-hosted runner may have neither jq nor node on its PATH.
name: etcd fleet jobs

on:
  workflow_call:
    inputs:
      operation:
        description: What to do with each cluster, such as health, backup, plan or deploy.
        type: string
        required: true
      cluster:
        description: One cluster of the file. If omitted, all of them.
        type: string
      config:
        description: Path of the file in the repository.
        type: string
        default: etcd-clusters.yml
      runs-on:
        description: Label of a runner that reaches the hosts, or a JSON list of labels.
        type: string
        default: self-hosted
      approval:
        description: The environment whose required reviewers approve the plans of a change, or `none` to apply them at once.
        type: string
        default: approve-etcd
      drift:
        description: Whether each cluster is also planned for the overview. A plan needs SSH and root.
        type: boolean
        default: true
      timeout-minutes:
        description: How long the job of one cluster may take.
        type: number
        default: 60
      notify:
        description: With `issue`, a failure or a lasting risk opens an issue, for which the caller must grant the permission to write issues. If empty, no issue is opened.
        type: string
        default: issue
      # Inputs for a single run, which do not belong in the cluster file.
      cluster-state:
        description: Passed to the action's `cluster-state` input. Pass `new` only if a person has asked for an empty cluster.
        type: string
        default: existing
      confirm:
        description: Passed to the action's `confirm` input.
        type: string
      restore-from:
        description: Passed to the action's `restore-from` input.
        type: string
      restore-keys:
        description: Passed to the action's `restore-keys` input.
        type: string
        default: (omitted)
      force-new-cluster:
        description: Passed to the action's `force-new-cluster` input.
        type: string
      remove-data:
        description: Passed to the action's `remove-data` input.
        type: boolean
        default: false
      allow-downgrade:
        description: Passed to the action's `allow-downgrade` input.
        type: boolean
        default: false
      # Shell commands. Runs for pull requests reject them in the cluster file.
      before-member:
        description: Passed to the action's `before-member` input.
        type: string
      after-member:
        description: Passed to the action's `after-member` input.
        type: string
      ca-sign-command:
        description: Passed to the action's `ca-sign-command` input.
        type: string
      ssh-proxy-command:
        description: Passed to the action's `ssh-proxy-command` input.
        type: string
    # The caller lists the secrets that it uses. Each job gets their values from its cluster's environment.
    secrets:
      SSH_PRIVATE_KEY:
        description: Passed to the action's `ssh-private-key` input.
      SSH_PASSPHRASE:
        description: Passed to the action's `ssh-passphrase` input.
      SUDO_PASSWORD:
        description: Passed to the action's `sudo-password` input.
      CA_KEY:
        description: Passed to the action's `ca-key` input. Only the jobs that change a cluster use it.
      CLIENT_KEY:
        description: Passed to the action's `client-key` input.
      ETCD_PASSWORD:
        description: Passed to the action's `etcd-password` input.
      USER_PASSWORDS:
        description: Passed to the action's `user-passwords` input. Without it, a plan has to assume that every password differs.
      SNAPSHOT_IDENTITY:
        description: Passed to the action's `snapshot-identity` input.

# A job that asked for `issues: write` or `actions: read` would keep this workflow from starting if the caller does
# not grant it. The jobs that need those therefore inherit the caller's permissions, and the others set their own.

env:
  # The result of a pull request says nothing about the default branch.
  NOTIFY: ${{ !startsWith(github.event_name, 'pull_request') && inputs.notify || '' }}

defaults:
  run:
    shell: bash

jobs:
  clusters: # zizmor: ignore[excessive-permissions]
    name: Read the file
    runs-on: &runner ${{ startsWith(inputs.runs-on, '[') && fromJSON(inputs.runs-on) || inputs.runs-on }}
    timeout-minutes: 10
    outputs:
      clusters: ${{ steps.file.outputs.clusters }}
      waves: ${{ steps.file.outputs.waves }}
      is-change: ${{ steps.course.outputs.is-change }}
      first: ${{ steps.course.outputs.first }}
    steps:
      - &check-out-file
        name: Check out the cluster file
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          ref: ${{ github.ref }} # the latest commit, even in a re-run or after a late approval

      - name: List the clusters
        id: file
        uses: your-org/etcd-deploy@v1
        with:
          operation: clusters
          config: ${{ inputs.config }}
          cluster: ${{ inputs.cluster }}
          summary: false

      - name: Classify the operation
        id: course
        env:
          OPERATION: ${{ inputs.operation }}
          CLUSTER: ${{ inputs.cluster }}
          APPROVAL: ${{ inputs.approval }}
          CLUSTER_257: ${{ fromJSON(steps.file.outputs.clusters || '[]')[256] }}
          WAVE_6: ${{ join(fromJSON(steps.file.outputs.waves || '[]')[5], ', ') }}
        run: |
          refuse() { echo "::error::$1 No host was contacted."; exit 1; }
          [[ $OPERATION =~ ^[a-z-]+$ && $OPERATION != clusters && $OPERATION != overview ]] ||
            refuse 'operation must be one that works on a cluster, in lower case, such as health or deploy.'
          [[ -n $CLUSTER || ! $OPERATION =~ ^(restore|restore-keys|destroy)$ ]] ||
            refuse "$OPERATION is never run for all clusters. Set cluster to the one that you mean."
          # An unlisted operation is treated as a change, so a new operation never runs without a plan.
          case $OPERATION in
            health | status | diagnose | snapshots | backup | plan | plan-*) change=false first=$OPERATION ;;
            deploy) change=true first=plan ;;
            *) change=true first=plan-$OPERATION ;;
          esac
          [[ $change == false || $APPROVAL == *[![:space:]]* ]] ||
            refuse 'approval is empty, so no reviewer would be asked. Set it to the name of an environment, or omit it to use approve-etcd.'
          [ -z "$CLUSTER_257" ] ||
            refuse 'The file has more than 256 clusters, and a matrix of GitHub has at most 256 jobs. Split the file, and give each part a workflow with its own config; or use etcd-deploy --all.'
          [ "$change" = false ] || [ -z "$WAVE_6" ] ||
            refuse "The file has more than 5 waves, and this workflow has jobs for 5; the sixth has $WAVE_6. Put clusters into the same wave, or use etcd-deploy --all."
          echo "is-change=$change" >>"$GITHUB_OUTPUT"
          echo "first=$first" >>"$GITHUB_OUTPUT"

      - name: Open an issue if no cluster can be worked on
        if: failure() && env.NOTIFY == 'issue'
        uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
        with: &open-issue
          script: |
            const title = `${context.workflow}: a step failed`
            const body = 'A cluster may lack its check, backup or change. Check the log of that workflow, and close this issue after the fix.'
            const open = await github.paginate('GET /repos/{owner}/{repo}/issues', { ...context.repo, creator: 'github-actions[bot]' })
            if (!open.some((issue) => issue.title === title))
              await github.request('POST /repos/{owner}/{repo}/issues', { ...context.repo, title, body })

  each: # zizmor: ignore[excessive-permissions]
    name: ${{ needs.clusters.outputs.first }} ${{ matrix.cluster }}
    needs: clusters
    runs-on: *runner
    timeout-minutes: ${{ inputs.timeout-minutes }}
    environment:
      name: etcd-${{ matrix.cluster }}-read
      deployment: false
    strategy:
      fail-fast: false
      matrix:
        cluster: ${{ fromJSON(needs.clusters.outputs.clusters || '[]') }}
    env:
      STAGE: read
      OPERATION: ${{ needs.clusters.outputs.first }}
      DIGEST: none
    steps: &one-cluster
      - *check-out-file

      - name: Run the operation
        id: operation
        uses: your-org/etcd-deploy@v1
        with:
          operation: ${{ env.OPERATION }}
          config: ${{ inputs.config }}
          cluster: ${{ matrix.cluster }}
          notify: ${{ env.NOTIFY }}
          github-token: ${{ github.token }}
          expect-plan: ${{ env.DIGEST }}
          cluster-state: ${{ inputs.cluster-state || 'existing' }}
          confirm: ${{ inputs.confirm }}
          restore-from: ${{ inputs.restore-from }}
          restore-keys: ${{ inputs.restore-keys }}
          force-new-cluster: ${{ inputs.force-new-cluster }}
          remove-data: ${{ inputs.remove-data }}
          allow-downgrade: ${{ inputs.allow-downgrade }}
          before-member: ${{ inputs.before-member }}
          after-member: ${{ inputs.after-member }}
          ca-sign-command: ${{ inputs.ca-sign-command }}
          ssh-proxy-command: ${{ inputs.ssh-proxy-command }}
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ssh-passphrase: ${{ secrets.SSH_PASSPHRASE }}
          sudo-password: ${{ secrets.SUDO_PASSWORD }}
          ca-key: ${{ env.STAGE == 'change' && secrets.CA_KEY || '' }}
          client-key: ${{ secrets.CLIENT_KEY }}
          etcd-password: ${{ secrets.ETCD_PASSWORD }}
          user-passwords: ${{ secrets.USER_PASSWORDS }}
          snapshot-identity: ${{ secrets.SNAPSHOT_IDENTITY }}

      # These two steps only feed the overview and do not block the run: the change may fix what they find.
      - name: Check member and snapshot status
        id: status
        if: ${{ !cancelled() && steps.operation.outcome != 'skipped' && env.OPERATION != 'status' && env.OPERATION != 'destroy' }}
        continue-on-error: true
        uses: your-org/etcd-deploy@v1
        with:
          operation: status
          ssh-proxy-command: ${{ inputs.ssh-proxy-command }}
          config: ${{ inputs.config }}
          cluster: ${{ matrix.cluster }}
          summary: false
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ssh-passphrase: ${{ secrets.SSH_PASSPHRASE }}
          sudo-password: ${{ secrets.SUDO_PASSWORD }}
          client-key: ${{ secrets.CLIENT_KEY }}
          etcd-password: ${{ secrets.ETCD_PASSWORD }}

      - name: Check for drift
        id: drift
        if: ${{ !cancelled() && steps.operation.outcome != 'skipped' && inputs.drift && env.OPERATION != 'plan' && env.OPERATION != 'destroy' }}
        continue-on-error: true
        uses: your-org/etcd-deploy@v1
        with:
          operation: plan
          ca-sign-command: ${{ inputs.ca-sign-command }}
          ssh-proxy-command: ${{ inputs.ssh-proxy-command }}
          config: ${{ inputs.config }}
          cluster: ${{ matrix.cluster }}
          summary: false
          ssh-private-key: ${{ secrets.SSH_PRIVATE_KEY }}
          ssh-passphrase: ${{ secrets.SSH_PASSPHRASE }}
          sudo-password: ${{ secrets.SUDO_PASSWORD }}
          client-key: ${{ secrets.CLIENT_KEY }}
          etcd-password: ${{ secrets.ETCD_PASSWORD }}
          user-passwords: ${{ secrets.USER_PASSWORDS }}

      # Matrix jobs overwrite each other's outputs, so their results are passed as artifacts.
      - name: Collect the results
        if: always()
        env:
          CLUSTER: ${{ matrix.cluster }}
          OF_OPERATION: ${{ steps.operation.outputs.report }}
          OF_STATUS: ${{ steps.status.outputs.report }}
          OF_DRIFT: ${{ steps.drift.outputs.report }}
          PLAN: ${{ steps.operation.outputs.plan-kind }} ${{ steps.operation.outputs.plan-digest }} ${{ steps.operation.outputs.plan-summary }}
        run: |
          mkdir -p "$RUNNER_TEMP/etcd-results"
          to=$RUNNER_TEMP/etcd-results/$CLUSTER
          [ -z "$OF_OPERATION" ] || cp "$OF_OPERATION" "$to.$STAGE.operation.json"
          [ -z "$OF_STATUS" ] || cp "$OF_STATUS" "$to.$STAGE.status.json"
          [ -z "$OF_DRIFT" ] || cp "$OF_DRIFT" "$to.$STAGE.drift.json"
          [ "$STAGE" = change ] || echo "$PLAN" >"$to.plan"

      - name: Upload the results
        if: always()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-results.${{ inputs.operation }}.${{ env.STAGE }}.${{ matrix.cluster }}
          path: ${{ runner.temp }}/etcd-results
          overwrite: true
          # The longest time that a run can wait for approval.
          retention-days: 30

      - name: Upload the snapshot, if it is encrypted
        if: ${{ !cancelled() && endsWith(steps.operation.outputs.snapshot-file, '.age') }}
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: etcd-snapshot.${{ inputs.operation }}.${{ github.run_attempt }}.${{ matrix.cluster }}
          path: ${{ steps.operation.outputs.snapshot-file }}
          if-no-files-found: error
          retention-days: 30

      # The action reports only its own result, and not a failed checkout or upload.
      - name: Open an issue if another step failed
        if: failure() && env.NOTIFY == 'issue' && steps.operation.outcome != 'failure'
        uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
        with: *open-issue

  # Runs only if every cluster has a plan that is not blocked.
  plans:
    name: List the plans
    needs: [clusters, each]
    if: needs.clusters.outputs.is-change == 'true'
    runs-on: *runner
    timeout-minutes: 10
    permissions: {}
    outputs:
      digests: ${{ steps.list.outputs.digests }}
      has-changes: ${{ steps.list.outputs.has-changes }}
    steps:
      - &fetch-results
        name: Download the results
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: etcd-results.${{ inputs.operation }}.*
          merge-multiple: true
          path: ${{ runner.temp }}/etcd-results

      - name: List the plans
        id: list
        env:
          CLUSTERS: ${{ join(fromJSON(needs.clusters.outputs.clusters || '[]'), ' ') }}
        run: |
          digests='' changes=false
          printf '## The plans\n\n' >>"$GITHUB_STEP_SUMMARY"
          for cluster in $CLUSTERS; do
            file=$RUNNER_TEMP/etcd-results/$cluster.plan kind='' digest='' summary=''
            [ ! -f "$file" ] || read -r kind digest summary <"$file"
            if [[ ! $digest =~ ^[0-9a-f]{64}$ ]]; then
              echo "::error::The plan of $cluster has not arrived. Nothing was changed. Run the workflow again."
              exit 1
            fi
            [ "$kind" = none ] || changes=true
            digests+="${digests:+,}\"$cluster\":\"$digest\""
            # The indentation keeps the text from being rendered as Markdown.
            printf '    %s: %s\n' "$cluster" "$summary" | tee -a "$GITHUB_STEP_SUMMARY"
          done
          echo "digests={$digests}" >>"$GITHUB_OUTPUT"
          echo "has-changes=$changes" >>"$GITHUB_OUTPUT"

  approve: # zizmor: ignore[excessive-permissions]
    name: Approve the plans
    needs: plans
    if: needs.plans.outputs.has-changes == 'true'
    runs-on: *runner
    timeout-minutes: 10
    environment: ${{ inputs.approval }}
    steps:
      # GitHub creates a missing environment without reviewers, and then starts this job at once.
      - name: Check that the environment has required reviewers
        if: inputs.approval != 'none'
        uses: actions/github-script@ed597411d8f924073f98dfc5c65a23a2325f34cd # v8.0.0
        env:
          APPROVAL: ${{ inputs.approval }}
        with:
          script: |
            const name = process.env.APPROVAL
            const refuse = (why, next) => {
              throw new Error(`${why}. No cluster was changed. ${next}, or pass approval: none to deploy without an approval.`)
            }
            const { data } = await github
              .request('GET /repos/{owner}/{repo}/environments/{name}', { ...context.repo, name })
              .catch(({ message }) => refuse(`The environment ${name} cannot be read (${message})`, 'Grant the calling job actions: read'))
            if (!data.protection_rules?.some(({ type, reviewers }) => type === 'required_reviewers' && reviewers.length > 0))
              refuse(`Nobody has approved the plans, because the environment ${name} has no required reviewers`, 'Add them under Settings -> Environments')

  # A job is skipped unless all of its dependencies passed, so a failed wave stops the rollout.
  # fail-fast is off, because it would cancel the wave's other clusters during a rolling restart.
  wave-1: # zizmor: ignore[excessive-permissions]
    name: Wave 1
    needs: [clusters, plans, approve]
    if: fromJSON(needs.clusters.outputs.waves || '[]')[0]
    runs-on: *runner
    timeout-minutes: ${{ inputs.timeout-minutes }}
    environment: etcd-${{ matrix.cluster }}
    strategy:
      fail-fast: false
      matrix:
        cluster: ${{ fromJSON(needs.clusters.outputs.waves || '[]')[0] || fromJSON('[]') }}
    env: &approved
      STAGE: change
      OPERATION: ${{ inputs.operation }}
      DIGEST: ${{ fromJSON(needs.plans.outputs.digests || '{}')[matrix.cluster] }} # zizmor: ignore[obfuscation] a digest for each name
    steps: *one-cluster

  wave-2: # zizmor: ignore[excessive-permissions]
    name: Wave 2
    needs: [clusters, plans, wave-1]
    if: fromJSON(needs.clusters.outputs.waves || '[]')[1]
    runs-on: *runner
    timeout-minutes: ${{ inputs.timeout-minutes }}
    environment: etcd-${{ matrix.cluster }}
    strategy:
      fail-fast: false
      matrix:
        cluster: ${{ fromJSON(needs.clusters.outputs.waves || '[]')[1] || fromJSON('[]') }}
    env: *approved
    steps: *one-cluster

  wave-3: # zizmor: ignore[excessive-permissions]
    name: Wave 3
    needs: [clusters, plans, wave-2]
    if: fromJSON(needs.clusters.outputs.waves || '[]')[2]
    runs-on: *runner
    timeout-minutes: ${{ inputs.timeout-minutes }}
    environment: etcd-${{ matrix.cluster }}
    strategy:
      fail-fast: false
      matrix:
        cluster: ${{ fromJSON(needs.clusters.outputs.waves || '[]')[2] || fromJSON('[]') }}
    env: *approved
    steps: *one-cluster

  wave-4: # zizmor: ignore[excessive-permissions]
    name: Wave 4
    needs: [clusters, plans, wave-3]
    if: fromJSON(needs.clusters.outputs.waves || '[]')[3]
    runs-on: *runner
    timeout-minutes: ${{ inputs.timeout-minutes }}
    environment: etcd-${{ matrix.cluster }}
    strategy:
      fail-fast: false
      matrix:
        cluster: ${{ fromJSON(needs.clusters.outputs.waves || '[]')[3] || fromJSON('[]') }}
    env: *approved
    steps: *one-cluster

  wave-5: # zizmor: ignore[excessive-permissions]
    name: Wave 5
    needs: [clusters, plans, wave-4]
    if: fromJSON(needs.clusters.outputs.waves || '[]')[4]
    runs-on: *runner
    timeout-minutes: ${{ inputs.timeout-minutes }}
    environment: etcd-${{ matrix.cluster }}
    strategy:
      fail-fast: false
      matrix:
        cluster: ${{ fromJSON(needs.clusters.outputs.waves || '[]')[4] || fromJSON('[]') }}
    env: *approved
    steps: *one-cluster

  overview:
    name: Overview
    needs: [clusters, each, plans, approve, wave-1, wave-2, wave-3, wave-4, wave-5]
    if: always() && needs.clusters.result == 'success'
    runs-on: *runner
    timeout-minutes: 10
    permissions:
      contents: read # to check out the file
    steps:
      - *check-out-file
      - *fetch-results

      - name: Show all clusters, the worst first
        if: ${{ !cancelled() }}
        uses: your-org/etcd-deploy@v1
        with:
          operation: overview
          config: ${{ inputs.config }}
          cluster: ${{ inputs.cluster }}
          reports: ${{ runner.temp }}/etcd-results
