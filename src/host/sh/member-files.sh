# Checks which programs and TLS files of a running etcd can be used. Writes nothing, and prints no key.
# Arguments: the five values of lib/member-rights.sh, then pairs of `program`, `certificate` or `key` and a path.
# Prints a line for each pair: `ok` and the certificates in base64, `missing`, or `unsafe`.

pid=$1 uid=$2 gid=$3 groups=$4 container=$5
shift 5
. lib/member-rights.sh
. lib/private-way.sh
member_user
for helper in ${drop:+setpriv} ${container:+setpriv nsenter unshare}; do
  command -v "$helper" >/dev/null || { echo "$helper" >&2; exit 21; }
done
# Succeeds if running a program of the host gives nobody the rights of etcd who does not have them already.
is_safe() {
  case $(stat -L -c %a -- "$1") in *[2367] | *[2367]?) return 1 ;; esac
  owner=$(stat -L -c %u -- "$1")
  if [ "$uid" = 0 ]; then [ "$owner" = 0 ] && approach "$1"
  else [ "$owner" = 0 ] || [ "$owner" = "$(stat -L -c %u "/proc/$pid/exe")" ]; fi
}
while [ $# -gt 0 ]; do
  if [ "$1" = program ]; then
    if [ ! -x "${container:+/proc/$pid/root}$2" ]; then echo missing
    elif [ -n "$container" ] || is_safe "$2"; then echo ok
    else echo unsafe; fi
  elif member_read "$2" >/dev/null; then
    printf 'ok\t'
    [ "$1" = key ] || member_read "$2" | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END/p' | base64 -w0
    echo
  else echo missing; fi
  shift 2
done 2>/dev/null
