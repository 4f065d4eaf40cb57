/** Support for tests of `restore`. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { expect, onTestFinished } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { type Lab, mirrorDigests } from '../../../lab/lab.js'
import type { RunResult, StartOptions } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from './running-cluster.js'
import { type Disturbance, disturbed, killing } from './kill-at.js'
import { VERSION } from './lab.js'
import { putKeys } from './lost-disks.js'
import { etcdctl } from './roll-faults.js'
import { passed, shownLog } from './shape.js'
import { readBack, startWriter } from './writers.js'

type Texts = Readonly<Record<string, string>>

/** Prints what a restore must not leave on a host. */
const LEFT_OVER =
  'ls -d /var/lib/etcd/.etcd-deploy* /var/lib/.etcd-deploy* /var/lib/etcd-deploy/etcd/restore /var/lib/etcd-deploy/etcd/restore-* ' +
  '/etc/systemd/system/etcd.service.d 2>/dev/null; pgrep -ax etcd | grep quota-backend-bytes=-1; true'

export type Restorable = Awaited<ReturnType<typeof restorable>>

/** Deploys three members, writes keys below `kept/`, and takes a snapshot. */
export const restorable = async (version = VERSION, always: Texts = {}) => {
  const cluster: RunningCluster = await runningCluster(3, version, { 'snapshot-keep': '1000', ...always })
  const { lab, client } = cluster
  const address = (host: number): string => lab.hosts[host - 1]!.address
  await putKeys(cluster, 'kept/', 20)
  const kept = await readBack(address(1), client, 'kept/')
  const state = { id: '', snapshot: '' }
  const succeed = async (inputs: Texts): Promise<RunResult> => {
    const result = await cluster.go('', { 'archive-sha256': mirrorDigests(lab), ...inputs })
    passed(result)
    state.id = result.outputs['cluster-id'] || state.id
    return result
  }
  const backUp = async (more: Texts = {}): Promise<void> => {
    const { outputs } = await cluster.go('', { operation: 'backup', ...more })
    expect(outputs['failure']).toBe('')
    state.snapshot = outputs['snapshot']!.split('/').at(-1)!
    state.id = state.snapshot.split('-')[1]!
  }
  await backUp()
  return {
    ...cluster,
    state,
    address,
    succeed,
    backUp,
    /** Takes a snapshot and returns the path of its copy on the runner, which is removed after the test. */
    download: async (): Promise<string> => {
      const directory = await mkdtemp(`${tmpdir()}/restore-`)
      onTestFinished(() => rm(directory, { recursive: true }))
      await backUp({ 'snapshot-download': directory })
      return `${directory}/${state.snapshot}`
    },
    /** Returns the inputs that restore the snapshot over the present cluster. */
    asking: (more: Texts = {}): Texts => ({
      operation: 'restore',
      'restore-from': state.snapshot,
      confirm: state.id,
      ...more,
    }),
    ctl: (words: string, host = 1) => lab.on(host, `${etcdctl(lab, host)} ${words}`),
    expectNothingLeft: () =>
      expect.poll(() => cluster.onAll(LEFT_OVER), { timeout: 10_000 }).toEqual(['', '', '']),
    /** Checks that members have the snapshot's keys with their revisions, and none below `later/`. */
    expectRestored: async (hosts = cluster.hosts): Promise<void> => {
      for (const host of hosts) {
        expect(await readBack(address(host), client, 'kept/')).toEqual(kept)
        expect((await readBack(address(host), client, 'later/')).size).toBe(0)
      }
    },
    /**
     * Does `work` while a client writes. Its revisions must only rise, with one jump if it has seen the old
     * cluster. All writes after the jump must exist, and none from before.
     */
    underWrites: async (work: () => Promise<unknown>): Promise<void> => {
      const prefix = `writes/${Date.now()}/`
      const writer = startWriter({ prefix, addresses: cluster.addresses, tls: client, everyMs: 100 })
      await work().finally(writer.stop)
      const { acknowledged } = await writer.stop()
      const steps = acknowledged
        .slice(1)
        .map(({ revision }, index) => revision - acknowledged[index]!.revision)
      expect(steps.filter((step) => step <= 0n)).toEqual([])
      const leap = steps.findIndex((step) => step > 100_000_000n) + 1
      const stored = await readBack(address(1), client, prefix)
      expect(stored.size).toBeGreaterThan(0)
      expect(acknowledged.filter(({ key }) => stored.has(key))).toEqual(acknowledged.slice(leap))
    },
  }
}

/** The point of a restore at which every host has moved its old data aside, and no new member has started. */
export const ALL_ASIDE = ['start the new member without clients', 1] as const

/** Kills a run before the `turn`-th command of that name, which is held until `ready` resolves. */
export const killRun = async (
  { lab, hosts, options }: { lab: Lab; hosts: readonly number[]; options?: StartOptions },
  inputs: Texts,
  [command, turn]: readonly [string, number],
  ready = (): Promise<unknown> => Promise.resolve(),
): Promise<void> => {
  const gates = await openGates(lab, hosts)
  const kill = killing({ fate: 'drop' })
  const point: Disturbance = { command, turn, act: (...at) => ready().then(() => kill(...at)) }
  const ended = await disturbed(gates, inputs, point, { ...options, post: false })
  await gates.close()
  expect(ended.signal, shownLog(ended)).toBe('SIGKILL')
}
