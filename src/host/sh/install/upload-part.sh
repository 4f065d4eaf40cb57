# Saves one part of an archive from stdin. upload-release.sh runs concurrently, reads the part and cleans up.
# Arguments: the working directory that upload-release.sh creates, and the part's offset in the archive.

. lib/path-checks.sh

tries=0
until enter_private "$1"; do
  [ $? -eq 28 ] && [ $((tries += 1)) -le 100 ] || exit 23
  sleep 0.05
done
cat >"part-$2" || { rm -f "part-$2"; exit 23; }
