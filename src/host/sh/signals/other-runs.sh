# Prints the holder of the lock file `$lock` (service/lock.sh), and the marker file `$turn` of an unfinished
# turn. A run empties the lock file when it ends, so this usually starts no process.

# A killed run leaves its name in the file, so only a conflict shows that it is alive. The shared lock lasts
# for an instant, and a run that begins just then tries again.
if [ -s "$lock" ] && read -r holder <"$lock"; then
  flock -n -s 9 9<"$lock" 2>/dev/null
  [ $? -ne 1 ] || say locked "$holder"
fi
[ ! -f "$turn" ] || say turn turn "$(detached head -c 65536 -- "$turn" | base64 -w0)"
