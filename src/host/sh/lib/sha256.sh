# `sha256` prints a line that begins with the digest of stdin. openssl takes a quarter of the time, because it
# uses CPU instructions that most builds of sha256sum lack. A policy or its configuration can break openssl,
# so it is first tested on empty input.

case $(openssl dgst -sha256 -r </dev/null 2>/dev/null) in
  e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855*) sha256_command='openssl dgst -sha256 -r' ;;
  *) sha256_command=sha256sum ;;
esac
# shellcheck disable=SC2086 # word splitting is intended
sha256() { $sha256_command; }
