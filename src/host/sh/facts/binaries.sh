# Prints the digest and version of each etcd binary in `$bin` that is unchanged since this action installed
# it. Both values come from the manifest that was written at installation. The names of the other binaries are
# left in `$unknown`, and the including script calls `binary NAME` to print the row for each of them.

. lib/unprivileged.sh
. lib/unsupported-arch.sh
# Prints the version of an unverified binary. Runs it as the user `nobody`, or as root if that user cannot
# read it.
own_version() {
  as=unprivileged
  nobody_reads "$1" || as=''
  $as env "$any_machine" timeout 10 "$1" --version </dev/null 2>/dev/null | version_line
}
release=$(readlink -f -- "$bin/etcd" 2>/dev/null) || release=
release=${release%/*}
now=$end$(stat -L -c '%n %s %.9Z' -- "$bin/etcd" "$bin/etcdctl" "$bin/etcdutl" 2>/dev/null)$end
unknown=
for of in etcd etcdctl etcdutl; do
  path=$bin/$of sum=
  [ -f "$path" ] || continue
  if [ -f "$release/.manifest" ] && [ "$path" -ef "$release/$of" ]; then
    while read -r name known known_version size changed; do
      [ "$name" = "$of" ] || continue
      case $now in *"$end$path $size $changed$end"*) sum=$known version=$known_version ;; esac
    done <"$release/.manifest"
  fi
  if [ -n "$sum" ]; then say binary "$of" "$sum" "${version##* }"; else unknown="$unknown $of"; fi
done
binary() {
  sum=- version=
  [ "$1" != etcd ] || { sum=$(sha256sum <"$bin/$1") && version=$(own_version "$bin/$1"); }
  say binary "$1" "${sum%% *}" "${version##* }"
}
