# The start of every script. src/ssh/shell.ts sets the environment and frames the output, but does not reset
# the umask of the login user.
#
# `script/generate` stores the scripts in sh.json, and src/host/scripts.ts adds this head and their includes.
# Comment lines are dropped, because every byte is sent. ShellCheck reads the scripts, and the tests run them
# under dash and bash.
set -u
umask 077
