#!/bin/sh
# A stand-in for `gh api`. $STUB_GH/state.json maps the paths below a repository to their contents, and
# $STUB_GH/writes records each write. Pages hold two items, so a missing --paginate fails a test.
set -eu
cd "$STUB_GH"
: "${GH_TOKEN:?gh needs a token}"
[ "$1" = api ]
shift
method=GET filter=. pages=1 title='' body='' state=''
while [ $# -gt 0 ]; do
  case "$1 ${2-}" in
    '--silent '*) ;;
    '--paginate '*) pages=1000 ;;
    '--method '*) method=$2 && shift ;;
    '--jq '*) filter=$2 && shift ;;
    '-f title='*) title=${2#*=} && shift ;;
    '-f body='*) body=${2#*=} && shift ;;
    '-f state='*) state=${2#*=} && shift ;;
    http*) url=${1%%\?*} ;;
    *) echo "unknown argument $1" >&2 && exit 2 ;;
  esac
  shift
done
path=${url#*/repos/octo/clusters/}
[ "$method" != "${STUB_GH_FAILS-}" ] || { echo 'HTTP 502' >&2 && exit 1; }

if [ "$method" = GET ]; then
  exec jq -rc --arg path "$path" --argjson pages $pages '.[$path] // [] | if type == "array"
    then map(select(.state != "closed")) | .[range(0; [length, 1] | max; 2) | select(. < 2 * $pages):][:2]
    else . end | '"$filter" state.json
fi
jq --arg method "$method" --arg path "$path" --arg url "$url" --arg title "$title" --arg body "$body" --arg state "$state" '
  ({ $title, $body, $state, updated_at: (now | todate) } | with_entries(select(.value != ""))) as $fields
  | if ($body | length) > 65536 then error("HTTP 422: body is too long")
    elif $method == "POST" then
      .[$path] += [{ url: "\($url)/\(.[$path] | length + 1)", user: { login: "github-actions[bot]" } } + $fields]
    else (.[] | arrays | .[] | select(.url == $url)) += $fields end' state.json >changed.json
mv changed.json state.json
echo "$method $path" >>writes
