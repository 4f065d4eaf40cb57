import { describe, expect, test } from 'vitest'
import { type Gates, openGates } from '../../../lab/gate.js'
import type { RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { e2eLab, LATEST, missingIn } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const [, VERSION] = LATEST
const EVEN = { 'allow-even-members': 'true' }
/**
 * The first check for a saved snapshot. The downgrade is enabled by then, and is not cancelled until it ends.
 */
const WAITING = { command: 'read its newest raft snapshot', turn: 1 }
const missing = missingIn(await e2eLab(), [VERSION])

describe.skipIf(missing.length > 0)('raft snapshots of etcd 3.6, with authentication', () => {
  let cluster: RunningCluster
  let gates: Gates

  const on = (line: string): Promise<string> => cluster.lab.on(1, `${etcdctl(cluster.lab, 1)} ${line}`)
  const hosts = (...numbers: readonly number[]): { readonly hosts: string } => ({
    hosts: numbers.map((number) => cluster.lab.hosts[number - 1]!.address).join('\n'),
  })
  interface Status {
    readonly storageVersion?: string
    readonly downgradeInfo?: { readonly enabled?: boolean; readonly targetVersion?: string }
  }
  const status = async (): Promise<Status> => {
    const [row] = JSON.parse(await on('endpoint status -w json')) as { readonly Status: Status }[]
    return row!.Status
  }
  const storageVersion = async (): Promise<string | undefined> => (await status()).storageVersion
  /** Returns the target version of the enabled downgrade; empty if there is none. */
  const downgrade = async (): Promise<string> => {
    const { enabled = false, targetVersion = '' } = (await status()).downgradeInfo ?? {}
    return enabled ? targetVersion : ''
  }
  const notes = (): Promise<string> =>
    cluster.lab.on(1, 'ls /var/lib/etcd-deploy/etcd | grep downgrade || true')
  /** Does nothing if the member is gone already. */
  const removeByHand = async (host: number): Promise<void> => {
    const rows = (await on('member list')).split('\n')
    const id = rows.find((row) => row.includes(cluster.name(host)))?.split(',')[0]
    if (id === undefined) return
    // etcd refuses it for some seconds after a start.
    await expect.poll(() => on(`member remove ${id}`), { timeout: 30_000 }).toContain('removed')
  }
  const isSettled = async (result: RunResult, members: { readonly hosts: string }): Promise<void> => {
    passed(result)
    expect([await downgrade(), await notes()]).toEqual(['', ''])
    const again = await cluster.go(VERSION, members)
    expect(again.outputs, shownLog(again)).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  }

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION, EVEN)
    await on('user add root:pw')
    await on('user grant-role root root')
    await on('user add etcd:pw')
    await on('user grant-role etcd root')
    await on('auth enable')
    gates = await openGates(cluster.lab, cluster.hosts)
    return async () => {
      await gates.close()
      await cluster.leave()
    }
  })

  test('are saved without a restart if members were changed by hand', async () => {
    await removeByHand(3)
    const before = await cluster.starts()
    const planned = await cluster.go(VERSION, { ...hosts(1, 2), operation: 'plan' })
    expect(planned.outputs['plan-summary'], shownLog(planned)).toContain('snapshot of 2 members')
    const result = await cluster.go(VERSION, {
      ...hosts(1, 2),
      'expect-plan': planned.outputs['plan-digest'] ?? '',
    })
    await isSettled(result, hosts(1, 2))
    expect((await cluster.starts()).slice(0, 2)).toEqual(before.slice(0, 2))
  })

  test('are saved after a member was added, and the next run cancels the downgrade that a killed run left enabled', async () => {
    await removeByHand(3)
    const started = await disturbed(
      gates,
      await cluster.inputs(VERSION, hosts(1, 2, 3)),
      { ...WAITING, act: killing({ fate: 'orphan' }) },
      { ...cluster.options, post: false },
    )
    expect(started.signal, shownLog(started)).toBe('SIGKILL')
    gates.decide(() => 'run')
    expect([await downgrade(), await notes()]).toEqual(['3.5.0', 'downgrade\n'])

    const next = await cluster.go(VERSION, hosts(1, 2, 3))
    expect(next.log).toMatch(/downgrade.*earlier run.*is cancelled/)
    await isSettled(next, hosts(1, 2, 3))
  })

  test('leave no downgrade enabled if the run is cancelled while saving them', async () => {
    const leaving = { hosts: `${hosts(1, 2).hosts}\n${hosts(3).hosts} leave` }
    const cancelled = await disturbed(
      gates,
      await cluster.inputs(VERSION, leaving),
      {
        ...WAITING,
        act: (run) => {
          run.signal('SIGINT')
          return 'run'
        },
      },
      cluster.options,
    )
    gates.decide(() => 'run')
    expect(reportOf(cancelled).cancelled, shownLog(cancelled)).toBe(true)
    expect([await downgrade(), await notes()]).toEqual(['', ''])
    await isSettled(await cluster.go(VERSION, leaving), leaving)
  })

  test('are not saved while someone else has a downgrade enabled, but are once it is cancelled', async () => {
    await removeByHand(3)
    await on('downgrade enable 3.5.0')
    await expect.poll(storageVersion, { timeout: 30_000 }).toBe('3.5.0')
    await removeByHand(2)
    const waits = await cluster.go(VERSION, hosts(1))
    passed(waits)
    expect(waits.log).toMatch(/downgrade to 3\.5.*must end first/)
    expect(await downgrade()).toBe('3.5.0')

    await on('downgrade cancel')
    const saved = await cluster.go(VERSION, hosts(1))
    expect(saved.log).toContain('has saved a raft snapshot')
    await isSettled(saved, hosts(1))
  })

  test('are saved while only a new member has the requested client port', async () => {
    const inputs = { ...hosts(1, 2), 'client-port': '2479', 'allow-downtime': 'true' }
    // The removed member is in a crash loop, so a run may see its process with the old port. This one always
    // does.
    await cluster.lab.on(
      2,
      "systemctl restart --no-block etcd; timeout 30 sh -c 'until pkill -STOP -x etcd; do :; done'",
    )
    const result = await cluster.go(VERSION, inputs)
    passed(result)
    expect(result.log).toContain('has saved a raft snapshot')
    expect((await cluster.go(VERSION, inputs)).outputs).toMatchObject({ 'plan-kind': 'none' })
  })

  test('are read from the new data directory of a former member that joins again', async () => {
    expect(await cluster.lab.on(3, 'systemctl cat etcd')).toMatch(/--data-dir=\/var\/lib\/etcd\s/)
    const inputs = {
      ...hosts(1, 2, 3),
      'client-port': '2479',
      'data-dir': '/var/lib/etcd-moved',
      'move-data': 'true',
      'allow-downtime': 'true',
    }
    passed(await cluster.go(VERSION, { ...inputs, ...hosts(1, 2) }))
    const result = await cluster.go(VERSION, inputs)
    passed(result)
    expect(result.log).toContain('has saved a raft snapshot')
    expect((await cluster.go(VERSION, inputs)).outputs).toMatchObject({ 'plan-kind': 'none' })
  })
})
