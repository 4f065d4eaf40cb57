# etcd 3.4 exits on arm64 without this variable, even for --version. With it, a notice precedes the version on
# stdout (etcdmain/etcd.go checkSupportArch). Other releases and architectures do not need it.

allow_arm64=ETCD_UNSUPPORTED_ARCH=arm64
# `version_line` prints the first line of stdin that is neither etcd 3.4's notice about an unsupported
# architecture, nor a part of the warning about a protobuf package that later 3.4 releases print at every
# start (see the output in etcd issue 20846).
version_line() {
  sed -n -e '/^running etcd on unsupported architecture/d' -e '/^WARNING: Package /,/^$/d' -e 'p;q'
}
