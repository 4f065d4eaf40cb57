# `tool_error PROGRAM STATUS` prints why a program of etcd has failed, from its output on stdin. etcdutl can
# exit without a word, and its last line is then only a report of progress.

tool_error() {
  _output=$(cat)
  {
    printf '%s\n' "$_output" | grep -E '^(Error|panic|fatal error)|"level":"(fatal|panic)"|	(fatal|panic)	| C \| ' ||
      printf '%s\n' "$_output" | tail -n 1 | grep -vE '^$|^Deprecated|"level":"(info|warn)"|	(info|warn)	| [INW] \| ' ||
      echo "${1##*/} exited with status $2 and gave no reason"
  } | head -n 1 | cut -c 1-400
}
