# Debian 12 with SELinux enforcing Debian's default policy, in virtual machines.

KIND_PACKAGES=policycoreutils,selinux-utils,selinux-policy-default
. "$LAB_HOME/lib/virtual"
KIND_KERNEL_OPTIONS='security=selinux enforcing=1'

virtual_prepare() {
  # shellcheck disable=SC2016 # the inner shell expands it
  unshare --mount sh -ec 'mount -t proc proc "$0/proc"
    chroot "$0" setfiles -m -F -e /proc /etc/selinux/default/contexts/files/file_contexts /' "$1"
}
