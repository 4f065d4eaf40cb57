# Reports other runs of etcd-deploy that are working on the member or were interrupted. Prints `locked HOLDER`
# if a run holds `$lock_file` (service/lock.sh), and the content of `$turn_file`, which exists while a rolling
# operation has not finished with this member. Usually both are plain file tests that start no process,
# because a run empties the lock file when it ends.

# A killed run leaves its name in the lock file, so the name does not show that the run is alive. Only a
# failure to take the lock does. This test holds a shared lock for just an instant, and a run that tries to
# take the lock at that moment retries.
if [ -s "$lock_file" ] && read -r holder <"$lock_file"; then
  flock -n -s 9 9<"$lock_file" 2>/dev/null
  [ $? -ne 1 ] || print_row locked "$holder"
fi
# The row is `turn FILE-NAME BASE64`, as in facts/history.sh. This file's name is also `turn`.
[ ! -f "$turn_file" ] || print_row turn turn "$(run_with_timeout head -c 65536 -- "$turn_file" | base64 -w0)"
