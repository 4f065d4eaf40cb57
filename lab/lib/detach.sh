# Processes that outlive the command that starts them.

# detach CMD...: runs CMD in the background in its own session, and closes all but the standard streams.
# Otherwise CMD would inherit the caller's locks and hold them for as long as the lab is up.
detach() {
  (
    local descriptor
    for descriptor in /proc/self/fd/*; do
      descriptor=${descriptor##*/}
      [ "$descriptor" -le 2 ] || eval "exec $descriptor>&-"
    done
    exec setsid "$@"
  ) &
}
