# Prints the row `process`, and a row for each variable of the process `$pid`. Prints none if it is
# unreadable.

[ "$pid" -eq 0 ] || ! [ -r "/proc/$pid/environ" ] || {
  env_row process '' '' '' ''
  tr '\0' '\n' <"/proc/$pid/environ" | env_all process '' '' ''
}
