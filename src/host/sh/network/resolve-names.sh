# Looks up host names in parallel, and prints `NAME STATUS` with the exit status of getent for each.
# Arguments: the names.

for name; do
  (
    status=0
    timeout 20 getent ahosts -- "$name" >/dev/null 2>&1 || status=$?
    printf '%s %s\n' "$name" "$status"
  ) &
done
wait
