# Messages go to stderr. stdout is reserved for a command's output.

say() { printf 'lab: %s\n' "$*" >&2; }

die() {
  printf 'lab: error: %s\n' "$*" >&2
  exit 1
}

# Prints the time in milliseconds, for measuring durations.
now_ms() { echo $((${EPOCHREALTIME//[!0-9]/} / 1000)); }

# wait_until SECONDS COMMAND...: polls COMMAND until it succeeds; fails when the time is over.
wait_until() {
  local end=$(($(now_ms) + $1 * 1000))
  shift
  until "$@"; do
    [ "$(now_ms)" -lt "$end" ] || return 1
    sleep 0.05
  done
}
