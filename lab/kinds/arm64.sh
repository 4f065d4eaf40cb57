# Debian 12 on arm64, in virtual machines.

KIND_ARCH=arm64
. "$LAB_HOME/lib/virtual"
