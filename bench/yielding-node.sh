#!/bin/bash
# Node at the lowest priority, also among the kernel's autogroups. A real runner takes no processor time from the hosts.
# In bash, because dash drops variables with a hyphen in their name, as those of inputs have.
# shellcheck disable=SC2016 # the inner shell expands it
exec setsid bash -c '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 node "$@"' node "$@"
