# `is_after_load TIME` succeeds if a file time, in stat's format `%.9Y` or `%.9Z`, is later than the
# `$loaded_by` of lib/load-time.sh. Some releases of uutils print no fraction.

# shellcheck disable=SC2154,SC2329 # the including script sets it, and may call this through each_line
is_after_load() {
  [ "${1%.*}" -eq "${loaded_by%.*}" ] || { [ "${1%.*}" -gt "${loaded_by%.*}" ]; return; }
  case $1 in *.*) [ "${1#*.}" -gt "${loaded_by#*.}" ] ;; *) return 1 ;; esac
}
