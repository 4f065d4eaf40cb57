# Checks which programs and TLS files of a running etcd can be used. Writes nothing, and prints no key.
# Arguments: etcd's PID, UID, GID, groups and container cgroups (or ''); the service whose key pairs may be
# replaced (or ''); then KIND PATH for each file (`program`, `release`, `certificate`, `key` or `text`).
# Prints a line for each pair: `missing`, `unsafe`, or `ok` with the text in base64 and MODE OWNER GROUP MTIME
# OBSTACLE. Exits with 22 if reading a file takes too long, which does not show that it is missing.

pid=$1 uid=$2 gid=$3 groups=$4 container=$5 service=$6
shift 6
. lib/member-permissions.sh
. lib/key-pair-checks.sh
. lib/path-checks.sh
. lib/user-owned-paths.sh
. lib/unsupported-arch.sh
member_user
for helper in ${drop:+setpriv} ${container:+setpriv nsenter unshare}; do
  command -v "$helper" >/dev/null || { echo "$helper" >&2; exit 21; }
done
# Succeeds if only users who already have etcd's permissions can modify this binary.
is_safe() {
  case $(stat -L -c %a -- "$1") in *[2367] | *[2367]?) return 1 ;; esac
  owner=$(stat -L -c %u -- "$1")
  if [ "$uid" = 0 ]; then [ "$owner" = 0 ] && approach "$1"
  else [ "$owner" = 0 ] || [ "$owner" = "$uid" ] || [ "$owner" = "$(stat -L -c %u "/proc/$pid/exe")" ]; fi
}
# `obstacle KIND PATH` prints why a deploy would refuse to replace a key or certificate, so that a plan can
# report it.
obstacle() {
  [ -n "$service" ] && [ "$1" != text ] || return 0
  if member_read "$2" | holds_key; then held=key; else held=certificate; fi
  bench=$bench_prefix$service
  if [ "$held" != "$1" ]; then printf '\tcontent'
  elif ! enter_folder_of "$2"; then printf '\tlink'
  elif { [ -e "$bench" ] || [ -L "$bench" ]; } && ! is_own_folder "$bench"; then printf '\tname-taken'; fi
}
# shellcheck disable=SC2086 # word splitting is intended
while [ $# -gt 0 ]; do
  if [ "$1" = program ] || [ "$1" = release ]; then
    if [ ! -x "${container:+/proc/$pid/root}$2" ]; then echo missing
    elif [ -z "$container" ] && ! is_safe "$2"; then echo unsafe
    elif [ "$1" = program ]; then echo ok
    else printf 'ok\t%s\n' "$({ $drop sha256sum -- "$2"; env "$any_machine" timeout 10 $drop "$2" --version </dev/null | version_line; } | head -c 4096 | base64 -w0)"; fi
  elif member_read "$2" >/dev/null; then
    printf 'ok\t'
    case $1 in
      certificate) member_read "$2" | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END/p' | base64 -w0 ;;
      text) member_read "$2" | base64 -w0 ;;
    esac
    [ -n "$container" ] || { $drop stat -L --printf='\t%a\t%U\t%G\t%Y' -- "$2" && (obstacle "$1" "$2"); }
    echo
  elif [ $? -eq 124 ]; then exit 22
  else echo missing; fi
  shift 2
done 2>/dev/null
