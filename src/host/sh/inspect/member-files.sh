# Checks which programs and TLS files of a running etcd can be used. Writes nothing, and prints no key.
# Arguments: etcd's PID, UID, GID, groups and container cgroups (or ''); the service whose key pairs may be
# replaced (or ''); then KIND PATH for each file (`program`, `release`, `certificate`, `key` or `text`).
# Prints a line for each file: `missing`, `unsafe`, or `ok` with the text in base64, MODE OWNER GROUP MTIME,
# and any obstacle to replacing it. The text of a `release` is the binary's digest and version.
# Exits with 21 if a required tool is missing, and with 22 if reading a file times out.

pid=$1 uid=$2 gid=$3 groups=$4 container=$5 service=$6
shift 6
. lib/member-permissions.sh
. lib/key-pair-checks.sh
. lib/path-checks.sh
. lib/user-owned-paths.sh
. lib/unsupported-arch.sh
set_as_member
for helper in ${as_member:+setpriv} ${container:+setpriv nsenter unshare}; do
  command -v "$helper" >/dev/null || { echo "$helper" >&2; exit 21; }
done
# Succeeds if only users who already have etcd's permissions can modify this binary.
is_trusted_binary() {
  case $(stat -L -c %a -- "$1") in *[2367] | *[2367]?) return 1 ;; esac
  owner=$(stat -L -c %u -- "$1")
  if [ "$uid" = 0 ]; then [ "$owner" = 0 ] && enter_private_parent "$1"
  else [ "$owner" = 0 ] || [ "$owner" = "$uid" ] || [ "$owner" = "$(stat -L -c %u "/proc/$pid/exe")" ]; fi
}
# Takes KIND PATH, and prints why a deploy would refuse to replace that key or certificate.
print_replacement_obstacle() {
  [ -n "$service" ] && [ "$1" != text ] || return 0
  if read_as_member "$2" | contains_private_key; then actual_kind=key; else actual_kind=certificate; fi
  work_dir=$work_dir_prefix$service
  if [ "$actual_kind" != "$1" ]; then printf '\tcontent'
  elif ! enter_dir_of_file "$2"; then printf '\tlink'
  elif { [ -e "$work_dir" ] || [ -L "$work_dir" ]; } && ! is_own_private_dir "$work_dir"; then printf '\tname-taken'; fi
}
# shellcheck disable=SC2086 # word splitting is intended
while [ $# -gt 0 ]; do
  if [ "$1" = program ] || [ "$1" = release ]; then
    if [ ! -x "${container:+/proc/$pid/root}$2" ]; then echo missing
    elif [ -z "$container" ] && ! is_trusted_binary "$2"; then echo unsafe
    elif [ "$1" = program ]; then echo ok
    else printf 'ok\t%s\n' "$({ $as_member sha256sum -- "$2"; env "$allow_arm64" timeout 10 $as_member "$2" --version </dev/null | version_line; } | head -c 4096 | base64 -w0)"; fi
  elif read_as_member "$2" >/dev/null; then
    printf 'ok\t'
    case $1 in
      certificate) read_as_member "$2" | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END/p' | base64 -w0 ;;
      text) read_as_member "$2" | base64 -w0 ;;
    esac
    [ -n "$container" ] || { $as_member stat -L --printf='\t%a\t%U\t%G\t%Y' -- "$2" && (print_replacement_obstacle "$1" "$2"); }
    echo
  elif [ $? -eq 124 ]; then exit 22
  else echo missing; fi
  shift 2
done 2>/dev/null
