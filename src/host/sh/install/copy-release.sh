# Makes a release of the binaries that another tool has installed, and prints the digest of their etcd.
# Arguments: the directory of releases, version, the path of etcd, and `copy`, or `check` to change nothing.
# Exit codes: 21 the binaries cannot be used, 23 a write failed.

. lib/path-checks.sh
. lib/durable.sh
. lib/release-intact.sh
. lib/sha256.sh
. lib/unprivileged.sh
. lib/unsupported-arch.sh
. lib/write-manifest.sh

releases_dir=$1 version=$2 etcd_path=$3 mode=$4
# `usable_binary PATH ARGUMENT PATTERN` prints the real path of a binary whose version matches. Only root may
# be able to change it, because root reads it and every user can read the copy. A script may start anything.
usable_binary() (
  enter_private_parent "$1" && binary=$PWD/$base_name && [ -f "$binary" ] || exit
  case $(stat -c '%u %a' -- "$binary") in *[2367] | *[2367]?) exit 1 ;; "0 "* | "$(id -u) "*) ;; *) exit 1 ;; esac
  [ "$(head -c 2 -- "$binary")" != '#!' ] || exit
  output=$(unprivileged env "$allow_arm64" ETCDCTL_API=3 timeout 20 "$binary" "$2" </dev/null 2>/dev/null | version_line)
  # shellcheck disable=SC2254 # it is a pattern
  case ${output##* } in $3) printf '%s\n' "$binary" ;; *) exit 1 ;; esac
)
etcd=$(usable_binary "$etcd_path" --version "$version") || exit 21
etcdctl=$(usable_binary "${etcd_path%/*}/etcdctl" version "${version%.*}.*") || exit 21
etcdutl=$(usable_binary "${etcd_path%/*}/etcdutl" version "${version%.*}.*")
digest=$(sha256 <"$etcd") || exit 21
echo "${digest%% *}"
release_dir=$releases_dir/v$version-$(printf %.12s "$digest")
[ "$mode" = copy ] && ! is_release_intact "$release_dir" || exit 0

require_private "$releases_dir" "$release_dir"
work_dir=$releases_dir/.upload-copy
trap 'durable_remove -r "$work_dir"' EXIT
trap 'exit 143' HUP INT TERM
umask 022
copy_as() { [ -z "$2" ] || { cat -- "$2" >"$work_dir/new/$1" && chmod 0755 -- "$work_dir/new/$1"; }; }
durable_mkdir "$releases_dir" && durable_remove -r "$work_dir" && mkdir -- "$work_dir" "$work_dir/new" &&
  copy_as etcd "$etcd" && copy_as etcdctl "$etcdctl" && copy_as etcdutl "$etcdutl" || exit 23
# A package may have replaced the binary meanwhile.
[ "$(sha256 <"$work_dir/new/etcd")" = "$digest" ] || exit 21
write_manifest "$work_dir/new" && durable_remove -r "$release_dir" && durable_rename "$work_dir/new" "$release_dir" || exit 23
