# Saves stdin, a part of an archive, for upload-release.sh, which runs at the same time and cleans up.
# Arguments: the folder that upload-release.sh makes to work in, and the offset of the part in the archive.

. lib/private-way.sh

tries=0
until enter "$1"; do
  [ $? -eq 28 ] && [ $((tries += 1)) -le 100 ] || exit 23
  sleep 0.05
done
cat >"part-$2" || { rm -f "part-$2"; exit 23; }
