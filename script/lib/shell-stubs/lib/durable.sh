# Stands in for src/host/sh/lib/durable.sh, which script/lint checks once by itself. ShellCheck takes twice as long if it
# reads that library again for each script.
export user_prefix=
