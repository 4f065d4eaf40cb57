import { randomUUID } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import { startWriter } from '../__tests__/e2e/support/writers.js'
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
export const restoreByHand = async (
  floor: Floor,
  addresses: readonly string[],
  file: string,
): Promise<void> => {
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

/** Returns the longest time in which a client could write to neither of the first two members during `work`. */
export const gapDuring = async (lab: Lab, work: () => Promise<unknown>, everyMs = 20): Promise<number> => {
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab)
  const tls = { ca: await readFile(lab.ca.certFile, 'utf8'), cert, key }
  const addresses = lab.hosts.slice(0, 2).map(({ address }) => address)
  const writer = startWriter({ prefix: 'bench/', addresses, tls, everyMs })
  // A gap counts only between two writes that succeed.
  await sleep(10 * everyMs)
  await work()
    .then(() => sleep(10 * everyMs))
    .finally(writer.stop)
  return Math.round((await writer.stop()).longestGap.ms)
}

/**
 * Restores a file on the runner over three running members: by hand and with the action, in turn. Then measures
 * how long no member serves: in a plain restart of all at once, in a restore, and in one with a host cut off.
 */
export const measureRestore = async (
  { lab, bundles, version, rounds }: Setting,
  say: () => void,
): Promise<NonNullable<Result['restore']>> => {
  const addresses = lab.hosts.slice(0, HOSTS.length).map(({ address }) => address)
  const floor = floorOf(lab, HOSTS.length)
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  const act = async (more = {}) => bundles.act({ ...(await lab.inputs(HOSTS, version)), ...more }, 'ours')
  const etcdctl = (words: string): Promise<string> =>
    lab.on(1, `${etcdctlFor(addresses.slice(0, 1))} ${words}`)
  /** Throws unless a restore brings the key back, because a run that did nothing would look fast. */
  const checked = async (restore: () => Promise<number>): Promise<number> => {
    await etcdctl('del key')
    const ms = await restore()
    if (!(await etcdctl('get key')).includes('value')) throw new Error('the key was not restored')
    return ms
  }
  const deploy = async (): Promise<void> => {
    await lab.command('reset', 'all')
    await act()
  }
  await deploy()
  await etcdctl('put key value')
  const file = (await act({ operation: 'backup', 'snapshot-download': dir })).outputs['snapshot-file'] ?? ''
  const times = { ours: [] as number[], floor: [] as number[] }
  const downtime = { restart: [] as number[], whole: [] as number[], hostGone: [] as number[] }
  const asking = async () => {
    const { 'cluster-id': confirm } = (await act({ operation: 'health' })).outputs
    return { operation: 'restore', 'restore-from': file, confirm, snapshot: 'never' }
  }
  const restartAll = async (): Promise<void> => {
    await Promise.all(HOSTS.map((host) => floor.on(host, 'systemctl restart etcd')))
    await floor.health()
  }
  const withoutThird = {
    hosts: addresses.slice(0, 2).join('\n'),
    'gone-members': `etcd-${addresses[2]}`,
    'allow-even-members': 'true',
  }
  for (let round = 0; round < rounds; round++) {
    times.floor.push(await checked(() => timed(() => restoreByHand(floor, addresses, file))))
    const inputs = await asking()
    times.ours.push(await checked(async () => (await act(inputs)).tookMs))
    downtime.restart.push(await gapDuring(lab, restartAll))
    const second = await asking()
    downtime.whole.push(await checked(() => gapDuring(lab, () => act(second))))
    const third = { ...(await asking()), ...withoutThird }
    const withHostGone = async (): Promise<number> => {
      await lab.command('cut', '3')
      await lab.on(1, `until ${etcdctlFor(addresses.slice(0, 1))} endpoint health; do :; done`)
      return gapDuring(lab, () => act(third))
    }
    downtime.hostGone.push(await checked(withHostGone))
    await lab.command('mend', '3')
    await deploy()
    say()
  }
  await rm(dir, { recursive: true })
  return { ...times, downtime }
}
