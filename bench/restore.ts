import { randomUUID } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Lab } from '../lab/lab.js'
import type { Bundles } from './bundles.js'
import { timed } from './cases.js'
import { etcdctlFor, type Floor, floorOf } from './floor.js'
import type { Result } from './result.js'

const HOSTS = [1, 2, 3]

interface Setting {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly version: string
  readonly rounds: number
}

/** Follows etcd's guide to disaster recovery on all hosts at once, without any check before the end. */
const restoreByHand = async (floor: Floor, addresses: readonly string[], file: string): Promise<void> => {
  const token = randomUUID()
  const members = addresses.map((address) => `etcd-${address}=https://${address}:2380`).join()
  const restore = (address: string): string => `set -e; cd /var/lib/etcd; mv member member.${token}
/opt/kube/bin/etcdutl snapshot restore /root/etcd.db --data-dir=new --name=etcd-${address} --initial-cluster=${members} \
  --initial-advertise-peer-urls=https://${address}:2380 --initial-cluster-token=${token} --bump-revision=1000000000 --mark-compacted
mv new/member .; rmdir new; chown -R etcd: member; systemctl start etcd`
  await floor.send(file, 'cat >/root/etcd.db && systemctl stop etcd')
  await Promise.all(addresses.map((address, index) => floor.on(index + 1, restore(address))))
  await floor.health()
}

/** Restores a file on the runner over three running members: by hand and with the action, in turn. */
export const measureRestore = async (
  { lab, bundles, version, rounds }: Setting,
  say: () => void,
): Promise<NonNullable<Result['restore']>> => {
  const addresses = lab.hosts.slice(0, HOSTS.length).map(({ address }) => address)
  const floor = floorOf(lab, HOSTS.length)
  const folder = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  const act = async (more = {}) => bundles.act({ ...(await lab.inputs(HOSTS, version)), ...more }, 'ours')
  const etcdctl = (words: string): Promise<string> => lab.on(1, `${etcdctlFor(addresses)} ${words}`)
  /** Throws unless a restore brings the key back, because a run that did nothing would look fast. */
  const checked = async (restore: () => Promise<number>): Promise<number> => {
    await etcdctl('del key')
    const ms = await restore()
    if (!(await etcdctl('get key')).includes('value')) throw new Error('the key was not restored')
    return ms
  }
  await lab.command('reset', 'all')
  await act()
  await etcdctl('put key value')
  const file =
    (await act({ operation: 'backup', 'snapshot-download': folder })).outputs['snapshot-file'] ?? ''
  const times = { ours: [] as number[], floor: [] as number[] }
  for (let round = 0; round < rounds; round++) {
    times.floor.push(await checked(() => timed(() => restoreByHand(floor, addresses, file))))
    const { 'cluster-id': confirm } = (await act({ operation: 'health' })).outputs
    const inputs = { operation: 'restore', 'restore-from': file, confirm, snapshot: 'never' }
    times.ours.push(await checked(async () => (await act(inputs)).tookMs))
    say()
  }
  await rm(folder, { recursive: true })
  return times
}
