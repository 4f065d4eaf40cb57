/** Direct changes to the hosts, which simulate an administrator or an accident. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../lab/lab.js'
import { CA_DIRS, DISKS } from './desired-state.js'

const DISK_SIZE = '4G'

/** Returns the releases on the lab's mirror from 3.5 on, the oldest first. */
export const mirroredReleases = (lab: Lab): readonly string[] =>
  Object.keys(lab.mirror.archives)
    .filter((release) => release >= '3.5')
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))

/** Gives the hosts a new system and empty disks. */
export const reinstall = async (lab: Lab, hosts: readonly number[]): Promise<void> => {
  const numbers = hosts.map(String)
  await lab.command('wipe', ...numbers)
  await lab.command('kill', ...numbers)
  for (const path of DISKS)
    await Promise.all(numbers.map((host) => lab.command('disk', host, path, DISK_SIZE)))
  await lab.command('boot', ...numbers)
}

/** Powers hosts on and waits for SSH. Waiting for the boot to finish would also wait for etcd's quorum. */
export const powerOn = async (lab: Lab, hosts: readonly number[]): Promise<void> => {
  await lab.command('on', ...hosts.map(String))
  const hasSsh = (host: number) => lab.on(host, 'systemctl is-active ssh.service').then(Boolean, () => false)
  for (const host of hosts)
    if (!(await eventually(() => hasSsh(host), 90_000))) throw new Error(`host ${host} did not boot`)
}

/** Repeats a check until it holds. Returns false if the time is up. */
export const eventually = async (holds: () => Promise<boolean> | boolean, ms: number): Promise<boolean> => {
  const end = performance.now() + ms
  while (!(await holds())) {
    if (performance.now() > end) return false
    await sleep(250)
  }
  return true
}

/** A unit that simulates an API server: systemd stops it with etcd, and does not start it again. */
export const DEPENDENT = 'api-server.service'
const DEPENDENT_FILE = `/etc/systemd/system/${DEPENDENT}`

export const startDependent = (lab: Lab, host: number, service: string): Promise<unknown> =>
  lab.on(
    host,
    `systemctl is-active --quiet ${DEPENDENT} && exit
printf '%s\\n' '[Unit]' Requires=${service}.service After=${service}.service '[Service]' 'ExecStart=/bin/sleep infinity' >${DEPENDENT_FILE}
systemctl daemon-reload && systemctl start ${DEPENDENT}`,
  )

export const removeDependent = (lab: Lab, host: number): Promise<unknown> =>
  lab.on(host, `[ ! -f ${DEPENDENT_FILE} ] || { systemctl stop ${DEPENDENT}; rm ${DEPENDENT_FILE}; }`)

/**
 * Deletes the TLS files that a change of `ca-dir` has left, as docs/hosts.md advises. After a CA rotation, the
 * action cannot recognize them as its own, and would refuse to return to their directory. Returns their paths.
 */
export const removeUnusedTlsFiles = async (lab: Lab, host: number): Promise<readonly string[]> => {
  const script = `for dir in ${CA_DIRS.join(' ')}; do
  grep -rqsF $dir /etc/systemd/system && continue
  for name in ca.pem etcd.pem etcd-key.pem; do rm -f $dir/$name && echo $dir/$name; done
done`
  return (await lab.on(host, script)).split('\n')
}

/**
 * Kills a running member, and deletes its data and WAL. If `service` is not active, the unit is looked up,
 * because an interrupted run may have renamed it on only some hosts.
 */
export const loseData = (lab: Lab, host: number, service: string): Promise<unknown> =>
  lab.on(
    host,
    `set -e
unit=${service}
systemctl is-active --quiet $unit || unit=$(ps -o unit= -p "$(pgrep -x -P 1 etcd)")
# A descriptor may close meanwhile, and the readlink of uutils would stop at it.
files=$(find /proc/$(systemctl show -P MainPID $unit)/fd -type l -printf '%l\\n' || :)
dirs=$(echo "$files" | sed -n 's|/snap/db$||p; s|/[^/]*\\.wal$||p')
[ -n "$dirs" ]
systemctl kill -s KILL $unit
systemctl stop $unit
rm -rf $dirs`,
  )
