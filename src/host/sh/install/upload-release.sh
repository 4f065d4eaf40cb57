# Verifies the etcd release archive on stdin, and unpacks it into the host's directory of releases.
# If stdin ends early, the rest of the archive is read from the parts that upload-part.sh has received.
# Arguments: the directory of releases, the directory of this release, the archive's digest and size, version,
# the directory to work in, and MARKER-DIR.
# MARKER-DIR holds a symlink to each directory with temporary files, so that later runs can find leftovers.
# Exit codes: 21 wrong digest, 22 wrong size, 23 a write failed, 24 a binary is missing, 25 etcd does not run,
# 26 wrong version, 27 wrong architecture.

. lib/path-checks.sh
. lib/durable.sh
. lib/release-intact.sh
. lib/marked-directory.sh
. lib/sha256.sh
. lib/unprivileged.sh
. lib/unsupported-arch.sh
. lib/write-manifest.sh

releases_dir=$1 release_dir=$2 digest=$3 size=$4 version=$5 work_dir=$6 marker_dir=$7
fail() { echo "$2" >&2; exit "$1"; }
require_private "$releases_dir" "$release_dir"
trap 'durable_remove -r "$work_dir" && unmark_directory "$releases_dir"' EXIT
trap 'exit 143' HUP INT TERM
# Ignore SIGPIPE, so that a closed SSH connection does not kill the script before it cleans up.
trap '' PIPE

umask 022
# Create a missing bin-dir with the same mode as directories.sh, which may run concurrently.
( create_missing=yes; enter_private_parent "$releases_dir" ) || exit 23
durable_mkdir "$releases_dir" && durable_remove -r "$releases_dir"/.upload-* || exit 23
mark_directory "$releases_dir"
mkdir -m 0700 -- "$work_dir" && mkdir -- "$work_dir/release" || exit 23

# Saves the uploaded archive, and also copies it to stdout for hashing. A failed write is reported on
# descriptor 3.
receive() {
  tee -- "$work_dir/archive" || echo unwritten >&3
  while part=$work_dir/part-$(stat -c %s -- "$work_dir/archive") && [ -f "$part" ]; do
    tee -a -- "$work_dir/archive" <"$part" || echo unwritten >&3
    rm -- "$part" || break
  done
}
# The archive is hashed while it arrives.
received_digest=$({ receive | sha256; } 3>&1) || exit 23
case $received_digest in *unwritten*) exit 23 ;; esac
rm -f -- "$work_dir"/part-*
received_size=$(stat -c %s -- "$work_dir/archive") || exit 23
[ "$received_size" -eq "$size" ] || fail 22 "$received_size of $size bytes"
[ "${received_digest%% *}" = "$digest" ] || fail 21 "SHA-256 is ${received_digest%% *}, expected $digest"

# The binaries are synced while they grow, because a running member's WAL would wait behind one large sync.
while sleep 0.02 && kill -0 $$ && [ -e "$work_dir/archive" ]; do
  sync_paths "$work_dir/release"/etcd* || exit
done </dev/null >/dev/null &
# Archives from different builders differ only in their top-level directory. The documentation is not needed.
# The record size matches the pipe buffer; by default GNU tar copies only 10 KiB at a time.
TAR_OPTIONS=--record-size=65536 tar -xzf "$work_dir/archive" -C "$work_dir/release" --strip-components=1 --no-same-owner --exclude='*.md' || exit 23
rm -f -- "$work_dir/archive"
# A later sync would not report a write error again.
wait $! || exit 23
for name in etcd etcdctl; do
  [ -f "$work_dir/release/$name" ] && [ ! -L "$work_dir/release/$name" ] || fail 24 "$name"
done

mkdir -- "$work_dir/new" || exit 23
for name in etcd etcdctl etcdutl; do
  [ -f "$work_dir/release/$name" ] && [ ! -L "$work_dir/release/$name" ] || continue
  mv -- "$work_dir/release/$name" "$work_dir/new/$name" &&
    chown root:root -- "$work_dir/new/$name" && chmod 0755 -- "$work_dir/new/$name" || exit 23
done
# Prints the architecture in an ELF header. For the wrong architecture, the shell only reports a syntax error.
elf_architecture() { od -An -tx1 -j18 -N2 "$1" 2>/dev/null | tr -d ' \n'; }
# The binary is tested as the user nobody, because its digest may come from the same mirror as the archive. If
# that user cannot enter the directory, the binary is passed as a file descriptor.
chmod 0711 -- "$work_dir"
test_binary=$work_dir/new/etcd
is_readable_unprivileged "$test_binary" || test_binary=/proc/self/fd/3
if ! version_output=$(unprivileged env "$allow_arm64" timeout 20 "$test_binary" --version 3<"$work_dir/new/etcd" </dev/null 2>&1); then
  binary_arch=$(elf_architecture "$work_dir/new/etcd")
  [ "$(head -c 4 <"$work_dir/new/etcd" | tr -d '\177')" != ELF ] || [ -z "$binary_arch" ] ||
    [ "$binary_arch" = "$(elf_architecture /proc/self/exe)" ] || fail 27 "$binary_arch"
  # Give a stable error for a binary that cannot be executed. The shell runs it as a script, and the resulting
  # message depends on PATH.
  case $version_output in "$test_binary: "[0-9]*": "* | "$test_binary: line "*) version_output='Exec format error' ;; esac
  fail 25 "$(echo "$version_output" | version_line)"
fi
version_output=$(echo "$version_output" | version_line)
[ "${version_output##* }" = "$version" ] || fail 26 "it prints '$version_output', expected $version"
write_manifest "$work_dir/new" || exit 23
if [ ! -e "$release_dir" ]; then
  durable_rename "$work_dir/new" "$release_dir" || exit 23
elif ! is_release_intact "$release_dir"; then
  # Repair a damaged release file by file, so that the symlinks in bin-dir never point at a missing binary.
  durable_remove "$release_dir/.manifest"
  for file in "$work_dir/new"/*; do durable_rename "$file" "$release_dir/${file##*/}" || exit 23; done
  write_manifest "$release_dir" || exit 23
fi
exit 0
