# Prints the names of the releases on a host that are unchanged since they were verified. Read-only.
# Arguments: the directory of releases, and the version whose etcd is also compared with its recorded digest.

. lib/path-checks.sh
. lib/release-intact.sh
. lib/sha256.sh

enter_private "$1" || exit 0
for release in v*-*; do
  [ ! -L "$release" ] || continue
  is_release_intact "$release" || continue
  case $release in "v$2"-*)
    # Up to 1.3.0, only adopted members got a digest. Size and ctime are then the only evidence.
    recorded=$(sed -n 's/^etcd \([0-9a-f]\{64\}\) .*/\1/p' "$release/.manifest")
    [ -z "$recorded" ] || case $(sha256 <"$release/etcd") in "$recorded"*) ;; *) continue ;; esac ;;
  esac
  echo "$release"
done
