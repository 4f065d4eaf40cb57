# `set_run_as USER` sets `$run_as` to the command prefix that runs a program as that user. Fails if the host
# has neither setpriv nor runuser. The setpriv of util-linux 2.23 takes only numeric IDs.

set_run_as() {
  if [ "$1" = root ]; then run_as=
  elif command -v setpriv >/dev/null; then run_as="setpriv --reuid=$(id -u -- "$1") --regid=$(id -g -- "$1") --clear-groups"
  elif command -v runuser >/dev/null; then run_as="runuser -u $1 --"
  else return 1; fi
}
