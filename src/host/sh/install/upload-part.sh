# Saves one part of an archive from stdin. upload-release.sh runs concurrently, reads the part and cleans up.
# Arguments: the working directory that upload-release.sh creates, and the part's offset in the archive.
# Exits with 23 if that directory is unsafe or does not appear within five seconds, or if the write fails.

. lib/path-checks.sh

tries=0
# Status 28 means that the directory does not exist yet.
until enter_private "$1"; do
  [ $? -eq 28 ] && [ $((tries += 1)) -le 100 ] || exit 23
  sleep 0.05
done
cat >"part-$2" || { rm -f "part-$2"; exit 23; }
