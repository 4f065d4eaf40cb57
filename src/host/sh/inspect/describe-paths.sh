# Describes files and directories of an adopted member. Read-only.
# Arguments: pairs of `entry`, `program`, `certificate` or `text` and a path.
# Prints a line for each pair: `missing`, `unsafe`, or MODE OWNER GROUP and the content in base64. The content
# of a program is its version.

. lib/path-checks.sh
. lib/user-owned-paths.sh
. lib/unprivileged.sh
. lib/unsupported-arch.sh

content() { dd if="./$last" iflag=fullblock,nofollow,nonblock bs=262144 count=1; }
while [ $# -ge 2 ]; do
  pin "$2"
  found=$?
  if [ $found -eq 29 ] || { [ $found -eq 0 ] && [ -L "./$last" ]; }; then echo unsafe
  elif [ $found -eq 0 ] && stat --printf='%a\t%U\t%G\t' -- "./$last"; then
    case $1 in
      program) unprivileged env "$any_machine" timeout 20 "./$last" --version </dev/null | version_line | sed -n 's/^etcd Version: //p' ;;
      certificate) content | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END/p' ;;
      text) content ;;
    esac | base64 -w0
    echo
  else echo missing; fi
  shift 2
done 2>/dev/null
