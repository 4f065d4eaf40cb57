import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Fate, type Gates, openGates } from '../../../lab/gate.js'
import { run, start } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'

/** The commands at which successive runs are killed, and whether each command still runs. */
const MOMENTS: readonly (readonly [command: string, fate: Fate])[] = [
  ['run etcdctl member add', 'orphan'],
  ['start etcd', 'drop'],
  ['run etcdctl member promote', 'drop'],
  ['run etcdctl member remove', 'orphan'],
]

describe('runs that are killed while they add one member and remove another', () => {
  let cluster: RunningCluster
  let gates: Gates

  beforeAll(async () => {
    cluster = await runningCluster(3, VERSION)
    gates = await openGates(cluster.lab, [1, 2, 3, 4])
  })
  afterAll(async () => {
    await gates?.close()
    await cluster?.leave()
  })

  test('are finished by the next run without losing a write', async () => {
    const { lab, client, options } = cluster
    const [one, ...others] = lab.hosts.slice(0, 4).map(({ address }) => address)
    const inputs = await cluster.inputs(VERSION, { hosts: [...others, `${one} leave`].join('\n') })
    const killedAt = async ([command, fate]: (typeof MOMENTS)[number]): Promise<string> => {
      const started = await start(inputs, { ...options, post: false })
      gates.decide(async ({ name }) => {
        if (!name.startsWith(command)) return 'run'
        gates.decide(() => 'run')
        started.signal('SIGKILL')
        await started.done
        return fate
      })
      const { signal } = await started.done
      return `${command}: ${signal}`
    }
    const seen = await attend({ addresses: others.slice(0, 2), client }, async () => {
      const killed: string[] = []
      for (const moment of MOMENTS) killed.push(await killedAt(moment))
      return { killed, last: await run(inputs, options) }
    })
    const { killed, last } = seen.result
    expect(killed).toEqual(MOMENTS.map(([command]) => `${command}: SIGKILL`))
    passed(last)
    expect(seen.free.failed, shownLog(last)).toEqual([])
    expect(brokenSafety(seen)).toEqual([])
    const listed = await lab.on(2, `${etcdctl(lab, 2)} member list`)
    const rows = listed
      .trim()
      .split('\n')
      .map((row) => row.split(', '))
    expect(rows.map(([, status, name, , , learner]) => `${name} ${status} ${learner}`).sort()).toEqual(
      others.map((address) => `etcd-${address} started false`),
    )
    expect(await lab.on(1, 'systemctl is-enabled etcd; systemctl is-active etcd; ls /var/lib/etcd')).toMatch(
      /^disabled\ninactive\nmember\.removed-\S+\n$/,
    )
    expect((await run(inputs, options)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  })
})
