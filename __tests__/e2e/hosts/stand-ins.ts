/**
 * Scripts that make a lab host's tools behave like another distribution's, where the difference affects this
 * action. They are imitations, each written from the source of that release.
 */

/** Returns a script that shadows the host's program of that name with a shell script. */
export const standIn = (program: string, body: string): string =>
  `cat >/usr/local/bin/${program} <<'TEXT'\n#!/bin/bash\n${body}\nTEXT\nchmod 0755 /usr/local/bin/${program}\n`

/** Makes systemctl report this version. */
export const systemdOf = (version: number): string =>
  standIn(
    'systemctl',
    `[ "$1" != --version ] || exec echo 'systemd ${version}'\nexec /usr/bin/systemctl "$@"`,
  )

/** util-linux 2.23 and coreutils 8.22, with bash as `sh`. */
export const TOOLS_OF_CENTOS_7 = [
  'ln -sf bash /usr/bin/sh\n',
  standIn(
    'setpriv',
    `for word; do
  case $word in
    --init-groups) echo "setpriv: unrecognized option '$word'" >&2; exit 1 ;;
    --re[ug]id=*[!0-9]*) echo "setpriv: failed to parse $word" >&2; exit 1 ;;
    --) break ;; -*) ;; *) break ;;
  esac
done
exec /usr/bin/setpriv "$@"`,
  ),
  // The real sync would then flush every disk, which here means those of the whole machine.
  standIn(
    'sync',
    `case \${1-} in --) shift ;; -?*) echo "sync: invalid option -- '\${1#-}'" >&2; exit 1 ;; esac
[ $# -eq 0 ] || echo 'sync: ignoring all arguments' >&2`,
  ),
].join('')

/** uutils: df has no -m, and `chown USER:` leaves the group. */
export const TOOLS_OF_UUTILS = [
  standIn(
    'df',
    `[[ " $* " != *' -m '* ]] || { echo "error: unexpected argument '-m' found" >&2; exit 1; }\nexec /usr/bin/df "$@"`,
  ),
  standIn('chown', 'exec /usr/bin/chown "${@%:}"'),
].join('')

/**
 * Imitates an enforcing SELinux: the types of Red Hat's policy, and the tools that set them. Nothing is
 * denied.
 */
export const SELINUX = [
  standIn('getenforce', 'echo Enforcing'),
  standIn('semanage', 'echo "${@: -1}" >>/etc/contexts'),
  standIn('restorecon', 'cp /etc/contexts /etc/labels'),
  standIn(
    'stat',
    `[[ " $* " == *' %C '* ]] || exec /usr/bin/stat "$@"
case \${@: -1} in /) type=root_t ;; /opt* | /usr*) type=usr_t ;; *) type=default_t ;; esac
! echo "\${@: -1}" | grep -qsxEf /etc/labels || type=bin_t
echo "system_u:object_r:$type:s0"`,
  ),
].join('')

/** Imitates a running fapolicyd with its default rules. Nothing is denied. */
export const FAPOLICYD = `${standIn('fapolicyd', 'exec sleep infinity')}
${standIn('fagenrules', 'cat /etc/fapolicyd/rules.d/*.rules >/etc/fapolicyd/compiled.rules')}
mkdir -p /etc/fapolicyd/rules.d
echo 'permissive = 0' >/etc/fapolicyd/fapolicyd.conf
printf '%s\\n' 'allow perm=any uid=0 trust=1 : all' 'allow perm=any all : ftype=text/x-shellscript' \\
  'allow perm=execute all : trust=1' 'deny_audit perm=execute all : all' 'allow perm=open all : all' \\
  >/etc/fapolicyd/rules.d/90-shipped.rules
/usr/local/bin/fagenrules
printf '[Service]\\nExecStart=/usr/local/bin/fapolicyd\\n' >/etc/systemd/system/fapolicyd.service
systemctl daemon-reload && systemctl start fapolicyd
`
