# Prints `binary NAME SHA256 VERSION` for each etcd binary in `$bin_dir` that is unchanged since etcd-deploy
# installed it, using the manifest that was written then. The other binaries are slow to examine, so they are
# listed in `$unrecorded_binaries`, and inspect/facts.sh calls report_unrecorded_binary for each in parallel.

. lib/unprivileged.sh
# `$allow_arm64` is a variable assignment that etcd 3.4 needs on arm64. `version_line` skips its notices.
. lib/unsupported-arch.sh
# Runs an unverified binary as the user `nobody`, or as root if that user cannot read it.
binary_version() {
  run_as=unprivileged
  is_readable_unprivileged "$1" || run_as=''
  $run_as env "$allow_arm64" timeout 10 "$1" --version </dev/null 2>/dev/null | version_line
}
# The release's `.manifest` has a line NAME SHA256 VERSION SIZE CTIME for each binary.
release_dir=$(readlink -f -- "$bin_dir/etcd" 2>/dev/null) || release_dir=
release_dir=${release_dir%/*}
current_stats=$newline$(stat -L -c '%n %s %.9Z' -- "$bin_dir/etcd" "$bin_dir/etcdctl" "$bin_dir/etcdutl" 2>/dev/null)$newline
unrecorded_binaries=
for tool in etcd etcdctl etcdutl; do
  path=$bin_dir/$tool sum=
  [ -f "$path" ] || continue
  if [ -f "$release_dir/.manifest" ] && [ "$path" -ef "$release_dir/$tool" ]; then
    while read -r name recorded_sum recorded_version size ctime; do
      [ "$name" = "$tool" ] || continue
      case $current_stats in *"$newline$path $size $ctime$newline"*) sum=$recorded_sum version=$recorded_version ;; esac
    done <"$release_dir/.manifest"
  fi
  if [ -n "$sum" ]; then print_row binary "$tool" "$sum" "${version##* }"; else unrecorded_binaries="$unrecorded_binaries $tool"; fi
done
report_unrecorded_binary() {
  sum=- version=
  [ "$1" != etcd ] || { sum=$(sha256sum <"$bin_dir/$1") && version=$(binary_version "$bin_dir/$1"); }
  print_row binary "$1" "${sum%% *}" "${version##* }"
}
