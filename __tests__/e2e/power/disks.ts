/** Cuts the power of hosts of the kind `power`, and finds the changes that their disks have lost. */
import { createHash } from 'node:crypto'
import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { labOfKind } from '../support/lab.js'

/** Each of the first three hosts has another file system. */
export const FILE_SYSTEMS = [
  [1, 'ext4'],
  [2, 'XFS'],
  [3, 'btrfs'],
] as const

/** Boots a lab for the tests of a file, and returns its getter. */
export const usePowerLab = (): (() => Lab) => {
  let lab: Lab
  beforeAll(async () => void (lab = await labOfKind('power', FILE_SYSTEMS.length)))
  afterAll(() => lab.command('down'))
  return () => lab
}

/** Gives blank hosts a separate disk at each of the paths. */
export const addDisks = async (lab: Lab, hosts: readonly number[], ...paths: readonly string[]) => {
  const numbers = hosts.map(String)
  await lab.command('kill', ...numbers)
  for (const path of paths) await Promise.all(numbers.map((host) => lab.command('disk', host, path, '2G')))
  await lab.command('boot', ...numbers)
}

/** The system's own files, the WAL segments that etcd prepares, and lock files, which are made on demand. */
const IGNORED = /^\/var\/(?:log|lib\/systemd|tmp)$|\/\d\.tmp$|\.lock$/

/** etcd writes to these all the time. The tests check their content by reading the keys. */
const WRITTEN_BY_ETCD = /\/member\/snap\/db$|\.wal$/

/** Returns a line for each file below `root`, which the host sees as `path`. */
const describeFiles = (root: string, path: string): readonly string[] =>
  readdirSync(root).flatMap((name) => {
    const [file, onHost] = [join(root, name), `${path}/${name}`]
    if (IGNORED.test(onHost)) return []
    const stats = lstatSync(file)
    const line = `${onHost} ${stats.mode.toString(8)} ${stats.uid}:${stats.gid}`
    if (stats.isDirectory()) return [line, ...describeFiles(file, onHost)]
    if (stats.isSymbolicLink()) return [`${line} -> ${readlinkSync(file)}`]
    if (!stats.isFile() || WRITTEN_BY_ETCD.test(onHost)) return [line]
    return [`${line} ${stats.size} bytes ${createHash('sha1').update(readFileSync(file)).digest('hex')}`]
  })

/** Lists all that differs from the base image. This reads the disks, so it works while the host is off. */
const filesOf = (lab: Lab, host: number): readonly string[] => {
  const directory = join(lab.dir, 'hosts', String(host))
  const paths = readFileSync(join(directory, 'disk-paths'), 'utf8').split('\n').filter(Boolean)
  return [
    ...describeFiles(join(directory, 'disks/0/upper'), ''),
    ...paths.flatMap((path, at) => describeFiles(join(directory, `disks/${at + 1}/data`), path)),
  ].map((line) => `${FILE_SYSTEMS[host - 1]![1]}: ${line}`)
}

/**
 * Cuts the power of the hosts and boots them. Returns the files that were lost, and deleted files that
 * reappeared. The lab fails if a disk has kept its unsynced control file.
 */
export const cutPower = async (lab: Lab, hosts: readonly number[]) => {
  const numbers = hosts.map(String)
  // Some scripts clean up after their run has ended. The brackets keep pgrep from finding its own shell.
  const commands = () => Promise.all(hosts.map((host) => lab.on(host, 'pgrep -af "etcd-deplo[y]: " || :')))
  await expect.poll(async () => (await commands()).join(''), { timeout: 30_000 }).toBe('')
  const before = hosts.flatMap((host) => filesOf(lab, host))
  await lab.command('kill', ...numbers)
  const after = hosts.flatMap((host) => filesOf(lab, host))
  await lab.command('boot', ...numbers)
  await lab.command('flush', ...numbers)
  return {
    lost: before.filter((line) => !after.includes(line)),
    returned: after.filter((line) => !before.includes(line)),
  }
}

export const expectDurable = async (lab: Lab, hosts: readonly number[]): Promise<void> =>
  expect.soft(await cutPower(lab, hosts)).toEqual({ lost: [], returned: [] })

const LIST_LEFTOVERS = `
systemctl list-units --all --plain --no-legend 'etcd-deploy-*'
find /etc /opt /srv /var -path /var/lib/lab-shared -prune -o -path /var/lib/etcd-deploy -o \\
  \\( -name '*etcd-deploy*' -o -name '.upload-*' -o -name '.link-*' -o -name '*.part' -o -name '*.part-*' \\) -prune -print
cd /var/lib/etcd-deploy || exit
for name in next previous .previous .done authentication restore bootstrap 'turn*'; do ls -d */$name; done 2>/dev/null
true`

/** Lists the temporary files, the units and the markers of unfinished work that runs have left on a host. */
export const leftoversOn = async (lab: Lab, host: number): Promise<readonly string[]> =>
  (await lab.on(host, LIST_LEFTOVERS)).split('\n').filter(Boolean)
