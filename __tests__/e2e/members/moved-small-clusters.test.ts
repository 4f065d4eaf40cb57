import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Fate, type Gates, openGates } from '../../../lab/gate.js'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { casesOf } from '../../long.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { VERSION } from '../support/lab.js'
import { putKeys } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

const KEYS = 20
const OTHER_PORT = { 'peer-port': '2390' }

/** A second address on the same host. */
const besides = (address: string): string => address.replace(/\d+$/, (last) => String(Number(last) + 100))

/**
 * While one of so few members is down there is no quorum, without which nobody can change the member list. So a run must not depend on that between the stop of a
 * member and its start.
 */
describe.each([1, 2])('a cluster of %i that moves', (size) => {
  let cluster: AtWork
  let gates: Gates
  /** Where the first member is to be. */
  let address: string
  let other: string

  beforeAll(async () => {
    cluster = await clusterAtWork(size, VERSION, { 'allow-even-members': 'true' })
    address = cluster.addresses[0]!
    other = besides(address)
    await cluster.lab.on(1, `ip addr replace ${other}/24 dev eth0`)
    await putKeys(cluster, 'old/', KEYS)
    gates = await openGates(cluster.lab, cluster.hosts)
  })
  afterAll(async () => {
    await gates?.close()
    await cluster?.leave()
  })

  /** Inputs with the first member at `to`. */
  const inputs = async (to: string, more: Readonly<Record<string, string>> = {}) =>
    cluster.inputs(VERSION, {
      hosts: [`${to} name=${cluster.name(1)} ssh=${address}`, ...cluster.addresses.slice(1)].join('\n'),
      'certificate-sans': `${address}\n${other}`,
      'peer-port': '2380',
      ...more,
    })

  const ask = (to: string): string => etcdctl(cluster.lab, 1).replace(address, to)

  /** It did all of it, the next run finds nothing to do, and all members serve, where they are listed, what was written before. */
  const isThere = async (result: RunResult, to: string, asked: Readonly<Record<string, string>>) => {
    passed(result)
    const { 'allow-downtime': _, ...later } = asked
    expect((await run(later, cluster.options)).outputs).toMatchObject({
      changed: 'false',
      'plan-kind': 'none',
    })
    const port = asked['peer-port'] ?? '2380'
    const rows = (await cluster.lab.on(1, `${ask(to)} member list`)).trim().split('\n').sort()
    const places = [to, ...cluster.addresses.slice(1)]
    expect(rows.map((row) => row.split(', ').slice(1)).sort()).toEqual(
      places
        .map((place, index) => [
          'started',
          cluster.name(index + 1),
          `https://${place}:${port}`,
          `https://${place}:2379`,
          'false',
        ])
        .sort(),
    )
    for (const place of places) {
      const found = await cluster.lab.on(1, `${ask(place)} get old/ --prefix --keys-only | grep -c old/`)
      expect(found.trim()).toBe(String(KEYS))
    }
  }

  test('gets another peer port in one run, and back', async () => {
    for (const port of [OTHER_PORT, {}]) {
      const asked = await inputs(address, port)
      const refused = await run(asked, cluster.options)
      expect(refused.outputs['failure']).toContain('set allow-downtime to true')
      const allowed = { ...asked, 'allow-downtime': 'true' }
      await isThere(await run(allowed, cluster.options), address, allowed)
    }
  })

  test('gets another address in one run, and back', async () => {
    for (const to of [other, address]) {
      const asked = await inputs(to, { 'allow-downtime': 'true' })
      await isThere(await run(asked, cluster.options), to, asked)
    }
  })

  test('is back where it was, for the others too, where it cannot start at the new one', async () => {
    // No host has it.
    const nowhere = address.replace(/\d+$/, '250')
    const result = await run(
      await inputs(nowhere, { 'allow-downtime': 'true', 'health-timeout': '20s' }),
      cluster.options,
    )
    expect(result.exitCode).toBe(1)
    expect(result.outputs['failure'], shownLog(result)).toContain('it was reverted and is healthy')
    const as = await inputs(address)
    await isThere(await run(as, cluster.options), address, as)
  })

  test('is started where it is to be after it was left stopped, and listed there already', async () => {
    for (const [to, more] of [
      [address, OTHER_PORT],
      [other, {}],
      [address, {}],
    ] as const) {
      const from = to === address && !('peer-port' in more) ? other : address
      const url = `https://${to}:${more['peer-port'] ?? '2380'}`
      const id = `$(${ask(from)} member list | grep ' ${cluster.name(1)},' | cut -d, -f1)`
      await cluster.lab.on(1, `${ask(from)} member update ${id} --peer-urls=${url} && systemctl stop etcd`)
      // Nothing is taken from anybody, so that nothing has to be allowed for the first member.
      const asked = await inputs(to, { ...more, 'allow-downtime': 'true' })
      await isThere(await run(asked, cluster.options), to, asked)
    }
  })

  test('is started at the new address of a host that has lost the old one', async () => {
    const there = await inputs(other, { 'allow-downtime': 'true' })
    await isThere(await run(there, cluster.options), other, there)
    await cluster.lab.on(
      1,
      `systemctl stop etcd; ip addr del ${other}/24 dev eth0; systemctl start --no-block etcd`,
    )
    const asked = await inputs(address)
    const result = await run(asked, cluster.options)
    await isThere(result, address, asked)
    await cluster.lab.on(1, `ip addr replace ${other}/24 dev eth0`)
  })

  const MOMENTS: readonly (readonly [command: string, fate: Fate])[] = [
    ['run etcdctl member update', 'orphan'],
    ['restart etcd', 'drop'],
    ['restart etcd', 'orphan'],
    ['confirm the change', 'drop'],
    ['run etcdctl member update', 'drop'],
    ['set the timer', 'orphan'],
  ]

  test.each(casesOf(MOMENTS, ...(size === 1 ? [0, 2] : [2])))(
    'is healed by the next run after one was killed: %s, %s',
    async (command, fate) => {
      const asked = await inputs(other, { 'allow-downtime': 'true' })
      const started = await start(asked, { ...cluster.options, post: false })
      gates.decide(async ({ name }) => {
        if (!name.startsWith(command)) return 'run'
        gates.decide(() => 'run')
        started.signal('SIGKILL')
        await started.done
        return fate
      })
      const killed = await started.done
      expect(killed.signal, shownLog(killed)).toBe('SIGKILL')
      await isThere(await run(asked, cluster.options), other, asked)
      const back = await inputs(address, { 'allow-downtime': 'true' })
      await isThere(await run(back, cluster.options), address, back)
    },
  )
})
