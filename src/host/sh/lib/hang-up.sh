# `hang_up_once_closed PID` shortens the shutdown of an etcd. In the background, it sends etcd SIGHUP once
# etcd has closed its WAL and its database.
#
# etcd 3.4 to 3.7 syncs and closes the WAL, then commits and closes the database (server/etcdserver/server.go,
# run). After that it only waits up to a second for idle connections of its peers (server/embed/etcd.go,
# Close). It does not handle SIGHUP, which systemd counts as a clean exit, as it does SIGTERM
# (systemd.service(5), SuccessExitStatus).
#
# A process that does not have both files open now, such as a wrapper, is left alone. So is one that takes
# more than a few seconds to close them.

hang_up_once_closed() (
  exec </dev/null >/dev/null 2>&1
  # Work inside /proc/PID, which stays tied to this process even if its PID is reused.
  cd "/proc/$1" && open_files=$(ls -l fd) || exit 0
  case $open_files in */member/snap/db*.wal* | *.wal*/member/snap/db*) ;; *) exit 0 ;; esac
  tries=0
  while [ $tries -lt 60 ] && sleep 0.03 && [ -e exe ]; do
    tries=$((tries + 1))
    # Try again if ls fails, which it does if a file is closed while it is listed.
    open_files=$(ls -l fd) || continue
    case $open_files in */member/* | *.wal*) ;; *) kill -s HUP "$1"; break ;; esac
  done &
)
