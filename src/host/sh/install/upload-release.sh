# Verifies the etcd release archive on stdin, and unpacks it into the host's directory of releases.
# If stdin ends early, the rest of the archive is read from the parts that upload-part.sh has received.
# Arguments: the directory of releases, the directory of this release, the archive's digest and size, version,
# `yes` to record the digest of the etcd binary, the directory to work in, and the directory for the symlinks
# that let later runs find leftover temporary files (lib/marked-directory.sh).

. lib/path-checks.sh
. lib/durable.sh
. lib/release-intact.sh
. lib/marked-directory.sh
. lib/sha256.sh
. lib/unprivileged.sh
. lib/unsupported-arch.sh

store=$1 release=$2 digest=$3 size=$4 version=$5 hashing=$6 work=$7 markers=$8
stop() { echo "$2" >&2; exit "$1"; }
guard "$store" "$release"
trap 'durable_remove -r "$work" && unmark_directory "$store"' EXIT
trap 'exit 143' HUP INT TERM
# Ignore SIGPIPE, so that a closed SSH connection does not kill the script before it cleans up.
trap '' PIPE

# Writes a release's manifest: the digest, version, size and ctime of each binary. This must come last,
# because any later change to a file alters its ctime.
record() {
  for name in etcd etcdctl etcdutl; do
    [ -f "$1/$name" ] || continue
    sum=-
    [ "$name,$hashing" != etcd,yes ] || sum=$(sha256 <"$1/$name") || return 1
    printf '%s %s %s %s\n' "$name" "${sum%% *}" "$version" "$(stat -c '%s %.9Z' -- "$1/$name")" || return 1
  done >"$work/manifest" && flush "$work/manifest" "$1"/* && durable_rename "$work/manifest" "$1/.manifest"
}

umask 022
# Create a missing bin-dir with the same mode as directories.sh, which may run concurrently.
( making=yes; approach "$store" ) || exit 23
durable_mkdir "$store" && durable_remove -r "$store"/.upload-* || exit 23
mark_directory "$store"
mkdir -m 0700 -- "$work" && mkdir -- "$work/release" || exit 23

# Saves the uploaded archive, and also copies it to stdout for hashing. A failed write is reported on
# descriptor 3.
receive() {
  tee -- "$work/archive" || echo unwritten >&3
  while part=$work/part-$(stat -c %s -- "$work/archive") && [ -f "$part" ]; do
    tee -a -- "$work/archive" <"$part" || echo unwritten >&3
    rm -- "$part" || break
  done
}
# The archive is hashed while it arrives.
arrived=$({ receive | sha256; } 3>&1) || exit 23
case $arrived in *unwritten*) exit 23 ;; esac
rm -f -- "$work"/part-*
received=$(stat -c %s -- "$work/archive") || exit 23
[ "$received" -eq "$size" ] || stop 22 "$received of $size bytes"
[ "${arrived%% *}" = "$digest" ] || stop 21 "SHA-256 is ${arrived%% *}, expected $digest"

# Archives from different builders differ only in their top-level directory. The documentation is not needed.
# The record size matches the pipe buffer; by default GNU tar copies only 10 KiB at a time.
TAR_OPTIONS=--record-size=65536 tar -xzf "$work/archive" -C "$work/release" --strip-components=1 --no-same-owner --exclude='*.md' || exit 23
rm -f -- "$work/archive"
for name in etcd etcdctl; do
  [ -f "$work/release/$name" ] && [ ! -L "$work/release/$name" ] || stop 24 "$name"
done

mkdir -- "$work/new" || exit 23
for name in etcd etcdctl etcdutl; do
  [ -f "$work/release/$name" ] && [ ! -L "$work/release/$name" ] || continue
  mv -- "$work/release/$name" "$work/new/$name" &&
    chown root:root -- "$work/new/$name" && chmod 0755 -- "$work/new/$name" || exit 23
done
# The files are synced in the background while etcd is tested.
flush "$work/new"/* </dev/null >/dev/null 2>&1 &
# Prints the architecture in an ELF header. For the wrong architecture, the shell only reports a syntax error.
machine() { od -An -tx1 -j18 -N2 "$1" 2>/dev/null | tr -d ' \n'; }
# The binary is tested as the user nobody, because its digest may come from the same mirror as the archive.
# If that user cannot enter the directory, the binary is passed as a file descriptor.
chmod 0711 -- "$work"
tried=$work/new/etcd
nobody_reads "$tried" || tried=/proc/self/fd/3
if ! printed=$(unprivileged env "$any_machine" timeout 20 "$tried" --version 3<"$work/new/etcd" </dev/null 2>&1); then
  built=$(machine "$work/new/etcd")
  [ "$(head -c 4 <"$work/new/etcd" | tr -d '\177')" != ELF ] || [ -z "$built" ] ||
    [ "$built" = "$(machine /proc/self/exe)" ] || stop 27 "$built"
  # Give a stable error for a binary that cannot be executed. The shell runs it as a script, and the resulting
  # message depends on PATH.
  case $printed in "$tried: "[0-9]*": "* | "$tried: line "*) printed='Exec format error' ;; esac
  stop 25 "$(echo "$printed" | version_line)"
fi
printed=$(echo "$printed" | version_line)
[ "${printed##* }" = "$version" ] || stop 26 "it prints '$printed', expected $version"
record "$work/new" || exit 23
if [ ! -e "$release" ]; then
  durable_rename "$work/new" "$release" || exit 23
elif ! intact "$release"; then
  # Repair a damaged release file by file, so that the symlinks in bin-dir never point at a missing binary.
  durable_remove "$release/.manifest"
  for file in "$work/new"/*; do durable_rename "$file" "$release/${file##*/}" || exit 23; done
  record "$release" || exit 23
fi
exit 0
