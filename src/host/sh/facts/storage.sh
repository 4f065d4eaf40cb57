# Prints the total and free inodes and the free space for each directory in `"$@"`, and then the mountinfo
# lines of their mounts.

stat -f -c '%c %d %a %S' -- "$@" 2>/dev/null | while IFS= read -r line; do say storage "$line"; done
[ -z "$mounts" ] || grep -E "^($mounts) " /proc/self/mountinfo 2>/dev/null | while IFS= read -r line; do say mountinfo "$line"; done
