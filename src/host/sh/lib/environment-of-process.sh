# Prints the environment of the process `$pid` as `env` rows (lib/environment-rows.sh), or nothing if it is
# unreadable. The first row is empty, and only shows that the environment was read.

[ "$pid" -eq 0 ] || ! [ -r "/proc/$pid/environ" ] || {
  env_row process '' '' '' ''
  tr '\0' '\n' <"/proc/$pid/environ" | env_print_etcd_variables process '' '' ''
}
