# Saves stdin, the end of an archive, for upload-release.sh, which runs at the same time and cleans up.
# Argument: the folder that upload-release.sh makes to work in.

. lib/private-way.sh

tries=0
until enter "$1"; do
  [ $? -eq 28 ] && [ $((tries += 1)) -le 100 ] || exit 23
  sleep 0.05
done
cat >rest || { rm -f rest; exit 23; }
