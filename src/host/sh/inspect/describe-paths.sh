# Describes files and directories of a member that another tool installed. Read-only.
# Arguments: KIND PATH for each, where KIND is `entry` (no content), `program`, `certificate` or `text`.
# Prints a line for each: `missing`, `unsafe` (a symlink), or MODE OWNER GROUP and the content in base64. The
# content of a program is its version.

. lib/path-checks.sh
. lib/user-owned-paths.sh
. lib/unprivileged.sh
# `$allow_arm64` is a variable assignment that etcd 3.4 needs on arm64. `version_line` skips its notices.
. lib/unsupported-arch.sh

content() { dd if="./$base_name" iflag=fullblock,nofollow,nonblock bs=262144 count=1; }
while [ $# -ge 2 ]; do
  # This enters the parent and sets `$base_name` to the last component, or returns 29 at an unsafe symlink.
  enter_parent_no_symlinks "$2"
  status=$?
  if [ $status -eq 29 ] || { [ $status -eq 0 ] && [ -L "./$base_name" ]; }; then echo unsafe
  elif [ $status -eq 0 ] && stat --printf='%a\t%U\t%G\t' -- "./$base_name"; then
    case $1 in
      program) unprivileged env "$allow_arm64" timeout 20 "./$base_name" --version </dev/null |
        version_line | sed -n 's/^etcd Version: //p' ;;
      certificate) content | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END/p' ;;
      text) content ;;
    esac | base64 -w0
    echo
  else echo missing; fi
  shift 2
done 2>/dev/null
