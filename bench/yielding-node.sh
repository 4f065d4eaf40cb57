#!/bin/bash
# Runs Node.js at the lowest priority, also among autogroups, because a real runner takes no CPU time from the
# hosts. Needs bash: dash drops variables with a hyphen in their name, such as those of action inputs.
# shellcheck disable=SC2016 # the inner shell expands it
exec setsid bash -c '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 19 node "$@"' node "$@"
