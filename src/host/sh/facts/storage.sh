# Prints the total and free inodes and the free space for each directory in `"$@"`, and then the mountinfo
# lines of their mounts.

while IFS= read -r line; do [ -z "$line" ] || say storage "$line"; done <<EOF
$(stat -f -c '%c %d %a %S' -- "$@" 2>/dev/null)
EOF
[ -z "$mounts" ] || while IFS= read -r line; do say mountinfo "$line"; done <<EOF
$(grep -E "^($mounts) " /proc/self/mountinfo 2>/dev/null)
EOF
