# `sha256` prints a line that begins with the digest of stdin. openssl takes a quarter of the time, because it
# uses CPU instructions that most builds of sha256sum lack. It is skipped if a policy or its configuration
# breaks it.

case $(openssl dgst -sha256 -r </dev/null 2>/dev/null) in
  e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855*) hasher='openssl dgst -sha256 -r' ;;
  *) hasher=sha256sum ;;
esac
# shellcheck disable=SC2086 # word splitting is intended
sha256() { $hasher; }
