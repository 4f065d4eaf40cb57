# Reports other runs of this action that are working on the member or were interrupted. Prints who holds the
# lock file `$lock` (service/lock.sh), and the content of the file `$turn`, which exists while a rolling
# operation has not finished with this member. A run empties the lock file when it ends, so usually both
# checks are plain file tests that start no process.

# A killed run leaves its name in the lock file, so the name does not show that the run is alive. Only a
# failure to take the lock does. This test holds a shared lock for just an instant, and a run that tries to
# take the lock at that moment retries.
if [ -s "$lock" ] && read -r holder <"$lock"; then
  flock -n -s 9 9<"$lock" 2>/dev/null
  [ $? -ne 1 ] || say locked "$holder"
fi
[ ! -f "$turn" ] || say turn turn "$(detached head -c 65536 -- "$turn" | base64 -w0)"
