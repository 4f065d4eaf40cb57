/** Values of `systemd-settings`, and what the kernel then shows of etcd's process. */
export const SETTINGS = 'Nice=5\nEnvironment=GOMEMLIMIT=1GiB\nEnvironment="NOTE=hunter22 50%% $HOME"'

/** systemd cannot start a service with a path that does not exist. */
export const BAD_SETTINGS = 'Nice=6\nReadWritePaths=/srv/missing'

export const IN_EFFECT = 'nice 5\nGOMEMLIMIT=1GiB\nNOTE=hunter22 50% $HOME'
export const DEFAULTS = 'nice 0'

export const showSettings = (service: string): string =>
  `pid=$(systemctl show --value -p MainPID ${service}); echo nice $(cut -d ' ' -f 19 /proc/$pid/stat)
tr '\\0' '\\n' </proc/$pid/environ | sed -n '/^GOMEMLIMIT=/p; /^NOTE=/p'`
