#!/bin/sh
# Stands for GitHub's command line in the release workflow. Tags go into the bare repository $REMOTE, and the notes of a release
# into $REMOTE/releases/TAG. Each call is a line of $REMOTE/calls. A call that begins with $GH_FAILS fails.
set -eu
echo "$*" >>"$REMOTE/calls"
case "$*" in "${GH_FAILS:-none}"*) exit 1 ;; esac
ref() { git -C "$REMOTE" update-ref "$@"; }
case "$*" in
'release view '*--json*) echo "${IMMUTABLE:-false}" ;;
'release view '*) test -e "$REMOTE/releases/$3" ;;
'release create '*' --target '*) ref "refs/tags/$3" "$5" '' && cat >"$REMOTE/releases/$3" ;;
'api repos/{owner}/{repo}/contents/.github '*) git -C "$REMOTE" rev-parse main:.github/workflows ;;
# Like GitHub, these refuse to create a tag that exists, and to move one that does not.
'api --silent --method POST '*) ref "${7#ref=}" "${9#sha=}" '' ;;
'api --silent --method PATCH '*force=true) ref "${5#*/git/}" "${7#sha=}" "${5#*/git/}" ;;
*) exit 1 ;;
esac
