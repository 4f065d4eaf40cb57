#!/bin/sh
# Stands for GitHub's command line in the examples. What it answers comes from files in $STUB_GH, each call is a line of $STUB_GH/calls.
#   gh issue  issues are files; the answers are what the --jq expressions of docs/examples/health.yml give for the issues there are
#   gh api    a repository with the pull request 5, whose comments are in comments.json; jq reads the expressions
set -eu
cd "$STUB_GH"
: "${GH_TOKEN:?gh needs a token}"
option() { # option --name ARGUMENTS...: the value behind --name; empty where there is none
  wanted=$1
  shift
  while [ $# -gt 0 ] && [ "$1" != "$wanted" ]; do shift; done
  printf '%s' "${2:-}"
}

issue() {
  : "${GH_REPO:?gh needs a repository}"
  case $1 in
    list) cat issues ;;
    view) cat "issue-$2" ;;
    create) echo 7 >issues && option --body "$@" >issue-7 ;;
    comment) option --body "$@" >"issue-$2" ;;
    close) : >issues && option --comment "$@" >"issue-$2" ;;
    *) exit 1 ;;
  esac
}

change_comments() { # change_comments EXPRESSION ID BODY
  jq --argjson id "$2" --arg body "$3" "$1" comments.json >changed.json
  mv changed.json comments.json
}

api() {
  method=$(option --method "$@") filter=$(option --jq "$@") body=$(option --raw-field "$@")
  for path in "$@"; do case $path in repos/octo/cluster/*) break ;; esac; done
  case "$method $path" in
    \ */commits/*/pulls) echo '[{ "number": 5 }]' | jq -r "$filter" ;;
    \ */issues/5/comments) jq -r "$filter" comments.json ;;
    POST\ */issues/5/comments)
      change_comments '. + [{ id: $id, user: { login: "github-actions[bot]" }, body: $body }]' 77 "${body#body=}"
      ;;
    PATCH\ */issues/comments/*)
      change_comments 'map(if .id == $id then .body = $body else . end)' "${path##*/}" "${body#body=}"
      ;;
    *) exit 1 ;;
  esac
}

case $1 in
  issue) printf '%s\n' "$1 $2" >>calls ;;
  api) printf '%s\n' "$1 $(option --method "$@")" >>calls ;;
esac
"$@"
