/** Backs up, restores and copies keys with the bare tools, as the baseline for a cluster with much data. */
import { execFile, execFileSync } from 'node:child_process'
import { rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import type { Lab } from '../lab/lab.js'
import { FIRST_DIRECTORY } from './databases.js'
import { etcdctlFor, floorOf } from './floor.js'
import { restoreByHand } from './restore.js'

const HOSTS = [1, 2, 3]

export const DATA_OPERATIONS = ['backup', 'restore-keys', 'restore'] as const
export type DataOperation = (typeof DATA_OPERATIONS)[number]

/** One operation, as inputs for etcd-deploy and as work with the bare tools. */
export interface DataWork {
  readonly inputs: () => Promise<Readonly<Record<string, string>>>
  readonly bare: () => Promise<unknown>
  /** Runs a measurement of either. Throws if the work had no effect, because that would look fast. */
  readonly verified: <T>(measure: () => Promise<T>) => Promise<T>
}

/** Takes a snapshot of a filled cluster into `dir`, and returns the operations that use it. */
export const dataOperations = async (lab: Lab, dir: string) => {
  const addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
  const [floor, etcdctl] = [floorOf(lab, HOSTS.length), etcdctlFor(addresses.slice(0, 1))]
  const recipient = await identityToRecipient(await generateX25519Identity())
  const age = execFileSync(join(import.meta.dirname, '../script/lib/tools'), ['path', 'age'])
    .toString()
    .trim()
  const save = `${etcdctl} snapshot save /root/saved.db >/dev/null`
  const ssh = (line: string, pipeline: string) =>
    promisify(execFile)('sh', [
      '-c',
      `ssh -i "$0" -o UserKnownHostsFile="$1" -o BatchMode=yes "root@$2" "$3" ${pipeline}`,
      lab.ssh.keyFile,
      lab.ssh.knownHostsFile,
      addresses[0]!,
      line,
    ])
  const [file, encrypted] = [join(dir, 'etcd.db'), join(dir, 'encrypted')]
  await ssh(`${save} && cat /root/saved.db`, `>${file}`)

  const ask = (words: string): Promise<string> => lab.on(1, `${etcdctl} --command-timeout=5m ${words}`)
  const countCommand = `get --prefix ${FIRST_DIRECTORY} --limit=1 --keys-only -w fields`
  const countLine = async (): Promise<string> => /^"Count" : \d+$/m.exec(await ask(countCommand))![0]
  const fullCount = await countLine()
  const afterLoss: DataWork['verified'] = async (measure) => {
    await ask(`del --prefix ${FIRST_DIRECTORY}`)
    const measured = await measure()
    const found = await countLine()
    if (found !== fullCount) throw new Error(`keys are missing: ${found} instead of ${fullCount}`)
    return measured
  }
  const clusterId = async (): Promise<string> =>
    BigInt(/"ClusterID" : (\d+)/.exec(await ask('member list -w fields'))![1]!).toString(16)

  // A temporary etcd serves the snapshot, and `make-mirror` copies the keys from it.
  const mirrorKeys = `set -e; cd /root; PATH=/opt/kube/bin:$PATH; trap 'kill $(jobs -p); wait; rm -r scratch' EXIT
cat >etcd.db; etcdutl snapshot restore etcd.db --data-dir=scratch; url=http://127.0.0.1:23790
etcd --data-dir=scratch --listen-client-urls=$url --advertise-client-urls=$url --listen-peer-urls=http://127.0.0.1:23800 &
until etcdctl --endpoints=$url endpoint health; do sleep 0.2; done
etcdctl --endpoints=$url make-mirror --prefix=${FIRST_DIRECTORY} ${etcdctl.replace(/^\S+ --endpoints=(\S+) (.*)/, '$2 $1').replaceAll('--', '--dest-')} &
until ${etcdctl} ${countCommand} | grep -qx '${fullCount}'; do sleep 1; done`

  const work: Readonly<Record<DataOperation, DataWork>> = {
    backup: {
      inputs: () =>
        Promise.resolve({
          operation: 'backup',
          'snapshot-download': encrypted,
          'snapshot-encrypt-to': recipient,
        }),
      bare: () => ssh(`${save} && cat /root/saved.db`, `| ${age} -r ${recipient} >${encrypted}`),
      verified: (measure) => measure().finally(() => stat(encrypted)),
    },
    'restore-keys': {
      inputs: () =>
        Promise.resolve({ operation: 'restore-keys', 'restore-from': file, 'restore-keys': FIRST_DIRECTORY }),
      bare: () => ssh(`exec >/dev/null 2>&1; ${mirrorKeys}`, `<${file}`),
      verified: afterLoss,
    },
    restore: {
      inputs: async () => ({ operation: 'restore', 'restore-from': file, confirm: await clusterId() }),
      // A restore ends with a backup, so the bare tools take one too.
      bare: () => restoreByHand(floor, addresses, file).then(() => floor.on(1, save)),
      verified: afterLoss,
    },
  }

  /** Deletes the old data and the snapshots that an operation leaves. */
  const cleanUp = async (): Promise<void> => {
    const remove = 'rm -rf /var/lib/etcd/member.* /var/backups/etcd/* /root/*.db'
    await Promise.all(lab.hosts.map(({ number }) => lab.on(number, remove)))
    await rm(encrypted, { recursive: true, force: true })
  }
  return { work, cleanUp, clusterId, snapshotBytes: (await stat(file)).size }
}
