# The start of every script. src/ssh/shell.ts sets the environment, but leaves the login user's umask.
#
# `script/generate` stores the scripts in sh.json without their comment lines, because every byte is sent over
# SSH. src/host/scripts.ts prepends this file, and replaces each line `. PATH` with the text of that file.
# Exit codes from 21 up are mapped to messages by each script's caller in src/host/. ShellCheck checks the
# scripts, and the tests run them under dash and bash.
# Shared exit codes: 28 a directory is missing, 29 a non-root user can write to a directory on a path
# (lib/path-checks.sh), and 31 to 33 the state directory cannot be locked (lib/member-change.sh).
set -u
umask 077
