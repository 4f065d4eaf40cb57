# A .gitlab-ci.yml that plans every cluster in etcd-clusters.yml, waits for a single approval, deploys in
# waves, and produces an overview. See docs/fleets.md.
#
# Add two pipeline schedules: one that checks health, and a nightly one with the variable BACKUP set to true.
#
# Add these protected File variables (Settings -> CI/CD -> Variables), scoped to each environment:
#   etcd-NAME-read  ETCD_DEPLOY_SSH_PRIVATE_KEY
#   etcd-NAME       ETCD_DEPLOY_SSH_PRIVATE_KEY, ETCD_DEPLOY_CA_KEY
workflow:
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

variables:
  NEW_CLUSTERS:
    description: The clusters that this pipeline creates, empty, on hosts without data, separated by spaces
    value: ''

stages: [plan, approve, wave-1, wave-2, overview]

default:
  image:
    name: registry.example.com/infra/etcd-deploy:v1
    entrypoint: ['']

# GitLab cannot build a matrix from a job's output, so list the clusters here. The overview flags missing ones.
.wave-1: &wave-1 { CLUSTER: [canary, staging] }
.wave-2: &wave-2 { CLUSTER: [production] }

.cluster:
  # Hosts without data may have lost it, so only a person can ask for an empty cluster.
  before_script:
    - export ETCD_DEPLOY_CLUSTER_STATE=existing
    - case " $NEW_CLUSTERS " in *" $CLUSTER "*) ETCD_DEPLOY_CLUSTER_STATE=new ;; esac
  # The overview job evaluates this report, so a failure is ignored here.
  after_script:
    - etcd-deploy status "$CLUSTER" --results-dir "reports/$CLUSTER/$CI_JOB_STAGE-status" || true
  artifacts:
    when: always
    paths: [reports/$CLUSTER]

.change:
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE != "schedule"

.deploy:
  extends: [.cluster, .change]
  environment: etcd-$CLUSTER
  resource_group: etcd-$CLUSTER
  hooks:
    # A retry or a late start must not undo later commits. Hooks run where the runner has git.
    pre_get_sources_script:
      - git ls-remote "$CI_REPOSITORY_URL" "refs/heads/$CI_DEFAULT_BRANCH" | grep "^$CI_COMMIT_SHA" ||
        { echo 'This is not the latest commit. Use the newest pipeline.'; exit 1; }
  script:
    - digest=$(sed -n 's/^ETCD_DEPLOY_OUTPUT_PLAN_DIGEST=//p' "reports/$CLUSTER/plan/etcd-deploy.env")
    - etcd-deploy deploy "$CLUSTER" --expect-plan "$digest" --results-dir "reports/$CLUSTER/deploy"

plan:
  extends: .cluster
  stage: plan
  environment: { name: etcd-$CLUSTER-read, action: verify }
  parallel: { matrix: [*wave-1, *wave-2] }
  script:
    - etcd-deploy plan "$CLUSTER" --results-dir "reports/$CLUSTER/plan"

# GitLab emails a schedule's owner only if the pipeline fails, so a lasting risk must fail this job.
health:
  extends: .cluster
  stage: plan
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" && $BACKUP != "true"
  environment: { name: etcd-$CLUSTER-read, action: verify }
  parallel: { matrix: [*wave-1, *wave-2] }
  script:
    - etcd-deploy health "$CLUSTER" --fail-on risk --max-snapshot-age 48h --results-dir "reports/$CLUSTER/health"

# The snapshots stay on the hosts. For an off-site copy, see docs/backup.md.
backup:
  extends: health
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule" && $BACKUP == "true"
  script:
    - etcd-deploy backup "$CLUSTER" --results-dir "reports/$CLUSTER/backup"

approve:
  extends: .change
  stage: approve
  when: manual
  allow_failure: false
  environment: { name: approve-etcd, action: verify }
  script:
    - echo 'Approved. A deploy fails if its plan has changed.'

wave-1:
  extends: .deploy
  stage: wave-1
  parallel: { matrix: [*wave-1] }

wave-2:
  extends: .deploy
  stage: wave-2
  parallel: { matrix: [*wave-2] }

overview:
  stage: overview
  when: always
  script:
    - etcd-deploy overview --config etcd-clusters.yml --reports reports
  artifacts:
    when: always
    paths: [etcd-deploy-summary.md]
