# `systemd_version` prints the version number of systemd, or an empty line if there is none.

systemd_version() { systemctl --version 2>/dev/null | { read -r _ _number _; echo "${_number%%[!0-9]*}"; }; }
