# Checks which programs and TLS files of a running etcd can be used. Writes nothing, and prints no key.
# Arguments: etcd's PID, UID, GID, groups and container cgroups (or ''); the service whose key pairs may be
# replaced (or ''); then KIND PATH for each file.
#
# Prints a tab-separated line for each file: `missing`, `unsafe` (others can modify the binary), or by KIND:
# - `program`, a binary that only has to be executable: `ok`
# - `release`, a binary whose digest and version are wanted: `ok BASE64`, with a line for each of the two
# - `certificate`, `text` or `key`: `ok BASE64 MODE OWNER GROUP MTIME [OBSTACLE]`. BASE64 is the content, and
#   is empty for a key. For a file in a container, the line ends after BASE64.
# Exits with 21 if a required tool is missing, and with 22 if reading a file times out.

pid=$1 uid=$2 gid=$3 groups=$4 container=$5 service=$6
shift 6
# `read_as_member` reads a file as etcd's user. `set_as_member` sets `$as_member`, a prefix to run as that
# user.
. lib/member-permissions.sh
. lib/key-pair-checks.sh
. lib/path-checks.sh
. lib/user-owned-paths.sh
# `$allow_arm64` is a variable assignment that etcd 3.4 needs on arm64. `version_line` skips its notices.
. lib/unsupported-arch.sh
set_as_member
for helper in ${as_member:+setpriv} ${container:+setpriv nsenter unshare}; do
  command -v "$helper" >/dev/null || { echo "$helper" >&2; exit 21; }
done
# Succeeds if only users who already have etcd's permissions can modify this binary.
is_trusted_binary() {
  # Reject a mode that lets the group or others write.
  case $(stat -L -c %a -- "$1") in *[2367] | *[2367]?) return 1 ;; esac
  owner=$(stat -L -c %u -- "$1")
  # enter_private_parent fails if a non-root user can write to a directory on the path.
  if [ "$uid" = 0 ]; then [ "$owner" = 0 ] && enter_private_parent "$1"
  else [ "$owner" = 0 ] || [ "$owner" = "$uid" ] || [ "$owner" = "$(stat -L -c %u "/proc/$pid/exe")" ]; fi
}
# Takes KIND PATH, and prints the OBSTACLE for which a deploy would refuse to replace that key or certificate:
# - `content`: the file has a private key although it should be a certificate, or the reverse
# - `link`: `enter_dir_of_file` cannot enter the file's directory without following an unsafe symlink
# - `name-taken`: a deploy stages the new file in the subdirectory `.etcd-deploy-SERVICE` (`$work_dir`) next
#   to the old one, and something other than root's private directory has that name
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
    [ -n "$container" ] || { $as_member stat -L --printf='\t%a\t%U\t%G\t%.9Y' -- "$2" && (print_replacement_obstacle "$1" "$2"); }
    echo
  elif [ $? -eq 124 ]; then exit 22
  else echo missing; fi
  shift 2
done 2>/dev/null
