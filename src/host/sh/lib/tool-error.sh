# `tool_error PROGRAM STATUS` prints why an etcd binary failed, given its output on stdin. etcdutl can exit
# without an error message, and its last line is then only a progress message.

tool_error() {
  _output=$(cat)
  {
    printf '%s\n' "$_output" | grep -E '^(Error|panic|fatal error)|"level":"(fatal|panic)"|	(fatal|panic)	| C \| ' ||
      printf '%s\n' "$_output" | tail -n 1 | grep -vE '^$|^Deprecated|"level":"(info|warn)"|	(info|warn)	| [INW] \| ' ||
      echo "${1##*/} exited with status $2 and gave no reason"
  } | head -n 1 | cut -c 1-400
}
