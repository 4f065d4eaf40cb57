# `write_manifest DIRECTORY` writes a release's manifest (lib/release-intact.sh). This must come last, because
# any later change to a file alters its ctime. The including script sets `$version` and `$work_dir`.
# Needs lib/durable.sh and lib/sha256.sh. Only etcd gets a digest, which is checked before a rollback.

write_manifest() {
  for name in etcd etcdctl etcdutl; do
    [ -f "$1/$name" ] || continue
    sum=-
    [ "$name" != etcd ] || sum=$(sha256 <"$1/$name") || return 1
    printf '%s %s %s %s\n' "$name" "${sum%% *}" "$version" "$(stat -c '%s %.9Z' -- "$1/$name")" || return 1
  done >"$work_dir/manifest" && sync_paths "$work_dir/manifest" "$1"/* && durable_rename "$work_dir/manifest" "$1/.manifest"
}
