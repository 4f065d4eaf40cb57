# Runs `etcdctl ls --recursive -p` of the v2 API, and exits with its status. Prints a summary of bounded size:
# `name PATH` for the first few top-level entries, then `total TOP-LEVEL-ENTRIES KEYS`.
# Arguments: seconds, the number of names, then the program and its arguments.

# This sets `$clean_env`, a command prefix that drops the inherited environment.
. lib/etcdctl-environment.sh
seconds=$1 max_names=$2
shift 2
{
  # shellcheck disable=SC2086 # word splitting is intended
  $clean_env ETCDCTL_API=2 timeout -k 1 "$seconds" "$@"
  echo "$?"
} | LC_ALL=C awk -v most="$max_names" '
  { last = $0 }
  substr($0, 1, 1) != "/" { next }
  { path = $0 }
  !sub("/$", "", path) { keys++ }
  index(substr(path, 2), "/") == 0 && ++names <= most { print "name " substr(path, 1, 400) }
  END { print "total " names + 0 " " keys + 0; exit (last ~ /^[0-9]+$/ ? last : 1) }'
