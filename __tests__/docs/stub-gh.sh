#!/bin/sh
# A stub of GitHub's CLI for the commands that set up a repository. An environment is a directory in $STUB_GH,
# and a secret or variable is a file in it. All other settings are files in $STUB_GH/.settings.
# STUB_GH_PLAN is `public`, or the plan of a private repository: `free`, `team` (default) or `enterprise`.
# The limits of each plan are those in github/docs, data/reusables/gated-features/.
set -eu
repository=${GH_REPO:-} plan=${STUB_GH_PLAN:-team} settings=$STUB_GH/.settings

fail() {
  echo "$1" >&2
  exit 1
}

has_field() {
  printf %s "$fields" | grep -qxF -- "$1"
}

# GitHub creates the environment even if it then rejects a rule.
put_environment() {
  mkdir -p "$STUB_GH/$1"
  case $plan:$fields in
    free:?*) fail 'gh: Failed to create the environment protection rule. (HTTP 422)' ;;
    team:*reviewers*) fail 'gh: Please ensure the billing plan supports the required reviewers protection rule. (HTTP 422)' ;;
  esac
  case $fields in
    *deployment_branch_policy*)
      has_field 'deployment_branch_policy[protected_branches]=false' || fail 'gh: Invalid request. (HTTP 422)'
      has_field 'deployment_branch_policy[custom_branch_policies]=true' || fail 'gh: Invalid request. (HTTP 422)'
      touch "$settings/$1.branches"
      ;;
    *) rm -f "$settings/$1.branches" ;;
  esac
  printf %s "$fields" | sed -n 's/^reviewers\[\]\[id\]=//p' >"$settings/$1.reviewers"
}

add_branch_policy() {
  [ -f "$settings/$1.branches" ] || fail 'gh: Not Found (HTTP 404)'
  branch=$(printf %s "$fields" | sed -n 's/^name=//p')
  [ -n "$branch" ] || fail 'gh: Validation Failed (HTTP 422)'
  grep -qxF -- "$branch" "$settings/$1.branches" || echo "$branch" >>"$settings/$1.branches"
}

api() {
  path=${operand#repos/*/*/}
  case "$method $path $query" in
    'GET user .id') echo 1001 ;;
    'GET repos/'*' .default_branch') echo "${STUB_GH_BRANCH:-main}" ;;
    'GET repos/'*' .private') if [ "$plan" = public ]; then echo false; else echo true; fi ;;
    'PUT environments/'*) put_environment "${path#*/}" ;;
    'POST environments/'*'/deployment-branch-policies ') path=${path%/*} && add_branch_policy "${path#*/}" ;;
    # Unlike the settings page, the API accepts a required check that has never run.
    'POST rulesets ')
      [ "$plan" != free ] || fail 'gh: Upgrade to GitHub Pro or make this repository public to enable this feature. (HTTP 403)'
      cat "$input" >>"$settings/rulesets"
      ;;
    'POST actions/policies ') cat "$input" >>"$settings/actions-policies" ;;
    *) fail 'gh: Not Found (HTTP 404)' ;;
  esac
}

store() {
  [ "$environment" != .repository ] || mkdir -p "$STUB_GH/$environment"
  [ -d "$STUB_GH/$environment" ] || fail 'failed to fetch public key: HTTP 404: Not Found'
  cat >"$STUB_GH/$environment/$1.$operand"
}

command=$1
shift
[ "$command" = api ] || { command="$command $1" && shift; }
operand='' method=GET query='' fields='' input='' environment=.repository
while [ $# -gt 0 ]; do
  case $1 in
    --silent) ;;
    --enable-issues) operand=issues ;;
    --method) method=$2 && shift ;;
    --jq) query=$2 && shift ;;
    --input) input=$2 && shift ;;
    --env) environment=$2 && shift ;;
    --repo | -R) repository=$2 && shift ;;
    -f | -F) fields="$fields$2
" && shift ;;
    -*) fail "unknown flag: $1" ;;
    *) operand=$1 ;;
  esac
  shift
done
case $repository in
  */*) mkdir -p "$settings" ;;
  *) fail 'failed to determine base repo: failed to run git: fatal: not a git repository' ;;
esac
case $command in
  api) api ;;
  'secret set') store secrets ;;
  'variable set') store variables ;;
  'repo edit') touch "$settings/$operand" ;;
  'workflow run') printf '%s\n%s' "$operand" "$fields" >>"$settings/runs" ;;
  *) fail "unknown command \"$command\" for \"gh\"" ;;
esac
