/** Checks that no run loses a file that belongs to the system, to another program or to the original tool. */
import { basename } from 'node:path'
import type { Cluster } from './cluster.js'
import { CA_DIRS, HOSTS } from './desired-state.js'
import { SNAPSHOT_DIR } from './initial-state.js'
import { assertNone } from './violations.js'

/** By path, a text that changes with the content of the file. */
export type Inventory = ReadonlyMap<string, string>

const KUBELET_FILES = CA_DIRS.map((dir) => `${dir}/kubelet.pem`)

/** Files of other programs, in the directories that a chain's runs write to and clean up. */
const NEIGHBORS = [
  ...KUBELET_FILES,
  '/opt/kube/bin/kubectl',
  '/opt/other/bin/etcd-helper',
  '/etc/systemd/system/etcd-backup.service',
  `${SNAPSHOT_DIR}/etcd-by-hand.db`,
]

/** Hashing the binaries after each step would take seconds, so large files get their size and time instead. */
const LIST_FILES = `
set -- $(ls -d /etc /opt /usr/local /usr/bin/etcd* /usr/lib/systemd/system/etcd* ${SNAPSHOT_DIR} /var/lib/etcd-deploy 2>/dev/null)
find "$@" -type f -size -2M -exec md5sum {} + -o -type f -printf '%s@%T@  %p\\n'
true`

/** A new service user changes these files. */
const USER_DATABASE = /^\/etc\/(?:passwd|g?shadow|group|sub[ug]id)-?$/

const readInventory = async ({ lab }: Cluster, host: number): Promise<Inventory> =>
  new Map(
    [...(await lab.on(host, LIST_FILES)).matchAll(/^(\S+) {2}(\/.*)$/gm)]
      .map(([, digest, path]) => [path!, digest!] as const)
      .filter(([path]) => !USER_DATABASE.test(path)),
  )

/** Returns the key pairs that a host's member runs with. A renewal replaces them, whoever issued them. */
const keyPairFiles = async ({ lab, service }: Cluster, host: number): Promise<readonly string[]> => {
  const process = `/proc/$(systemctl show -P MainPID ${service})`
  const settings = await lab.on(host, `cat ${process}/cmdline ${process}/environ 2>/dev/null; true`)
  return [...settings.matchAll(/(?:cert|key)[-_]file=([^\0]+)/gi)].map(([, path]) => path!)
}

/** Adds files of other programs to hosts that the action has not changed yet, and records all their files. */
export const recordForeignFiles = (cluster: Cluster, hosts: readonly number[]): Promise<unknown> =>
  Promise.all(
    hosts.map(async (host) => {
      const create = NEIGHBORS.map((path) => `mkdir -p $(dirname ${path}) && echo '# ${path}' >${path}`)
      await cluster.lab.on(host, ['set -e', 'umask 022', ...create].join('\n'))
      const [files, keyPairs] = await Promise.all([readInventory(cluster, host), keyPairFiles(cluster, host)])
      if (!NEIGHBORS.every((path) => files.has(path))) throw new Error(`host ${host} did not list its files`)
      cluster.foreignFiles.set(host, new Map([...files].filter(([path]) => !keyPairs.includes(path))))
    }),
  )

/** Updates the record after the campaign itself has replaced or deleted these files. */
export const acceptChanges = async (
  cluster: Cluster,
  host: number,
  paths: readonly string[],
): Promise<void> => {
  const now = await readInventory(cluster, host)
  const files = [...cluster.foreignFiles.get(host)!].flatMap(([path, recorded]) => {
    const digest = paths.includes(path) ? now.get(path) : recorded
    return digest === undefined ? [] : [[path, digest] as const]
  })
  cluster.foreignFiles.set(host, new Map(files))
}

/** Removes Kubernetes from the hosts. The action refuses to change a CA file that it shares. */
export const removeKubernetes = (cluster: Cluster): Promise<unknown> =>
  Promise.all(
    HOSTS.map(async (host) => {
      await cluster.lab.on(host, `rm -f ${KUBELET_FILES.join(' ')} && sync`)
      await acceptChanges(cluster, host, KUBELET_FILES)
    }),
  )

/**
 * Returns the recorded files whose content is gone. A run may rename a file to `NAME.replaced`, or keep it in
 * a directory named `replaced`.
 */
export const lostFiles = (recorded: Inventory, now: Inventory): readonly string[] => {
  const isKept = (path: string, digest: string): boolean =>
    now.get(path) === digest ||
    now.get(`${path}.replaced`) === digest ||
    [...now].some(
      ([other, its]) => its === digest && other.includes('/replaced/') && basename(other) === basename(path),
    )
  return [...recorded].flatMap(([path, digest]) => (isKept(path, digest) ? [] : path))
}

export const checkForeignFiles = async (cluster: Cluster): Promise<void> => {
  const lost = HOSTS.map(async (host) =>
    lostFiles(cluster.foreignFiles.get(host)!, await readInventory(cluster, host)).map(
      (path) => `host ${host}: ${path}`,
    ),
  )
  assertNone('foreign-file', (await Promise.all(lost)).flat())
}
