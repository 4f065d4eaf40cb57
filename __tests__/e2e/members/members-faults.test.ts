/** @module-tag long */
import { describe, expect, test } from 'vitest'
import { type Fate, openGates } from '../../../lab/gate.js'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { labCommand, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

let cluster: RunningCluster
const address = (host: number): string => cluster.lab.hosts[host - 1]!.address
const WITH = (): string => [1, 2, 3, 4].map(address).join('\n')
const WITHOUT = (): string => `${WITH()} leave`

const inputs = async (hosts: string, more: Readonly<Record<string, string>> = {}) =>
  cluster.inputs(VERSION, { hosts, 'allow-even-members': 'true', 'health-timeout': '15s', ...more })
const go = async (hosts: string, more?: Readonly<Record<string, string>>): Promise<RunResult> =>
  run(await inputs(hosts, more), cluster.options)

/** Returns a hook that runs `line` on a host just before the run changes a member. */
const meanwhile = (host: number, line: string): Readonly<Record<string, string>> => ({
  'before-member': `${labCommand(cluster.lab)} exec ${host} -- sh -c '${line}'`,
})

const memberNames = async (): Promise<readonly string[]> => {
  const rows = (await cluster.lab.on(1, `${etcdctl(cluster.lab, 1)} member list`)).trim().split('\n')
  return rows.filter((row) => row.endsWith('false')).map((row) => row.split(', ')[2] ?? '')
}

/** Adds or removes the fourth member, unless the cluster has that size already. */
const beginWith = async (members: 3 | 4): Promise<void> => {
  if ((await memberNames()).length !== members) passed(await go(members === 4 ? WITH() : WITHOUT()))
}

/** Checks that the next, undisturbed run reaches the requested membership. */
const converges = async (hosts: string, members: number): Promise<void> => {
  passed(await go(hosts))
  expect(await memberNames()).toHaveLength(members)
  expect((await go(hosts)).outputs).toMatchObject({ changed: 'false', healthy: 'true' })
}

const blackhole = (): string =>
  `ip route replace blackhole ${address(1)}; ip route replace blackhole ${address(2)}`

describe('a deploy that meets a fault while adding or removing a member', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    return () => cluster.leave()
  })

  test('refuses to add a host that cannot reach the others or has a wrong clock', async () => {
    await beginWith(3)
    await cluster.lab.command('clock', '4', '+3h')
    await cluster.lab.on(4, blackhole())
    const refused = await go(WITH())
    await cluster.lab.command('clock', '4', '0')
    await cluster.lab.on(4, 'ip route flush type blackhole')
    expect(refused.outputs).toMatchObject({ changed: 'false', 'plan-kind': 'blocked' })
    const name = `etcd-${address(4)}`
    expect(findingsOf(refused)).toContainEqual(
      finding('peer-unreachable', name, `https://${address(1)}:2380`),
    )
    expect(findingsOf(refused)).toContainEqual(finding('clock-skew', name, '180 min 0 s ahead'))
    expect(await memberNames()).toHaveLength(3)
  })

  test('leaves a new member as a learner if it is cut off, and the next run promotes it', async () => {
    await beginWith(3)
    const failed = await go(WITH(), meanwhile(4, `${blackhole()}; ip route replace blackhole ${address(3)}`))
    await cluster.lab.on(4, 'ip route flush type blackhole')
    expect(failed.outputs['failure'], shownLog(failed)).toContain('still a learner')
    expect(await memberNames()).toHaveLength(3)
    await converges(WITH(), 4)
  })

  test('does not promote a learner after quorum loss, and promotes it once the others are back', async () => {
    await beginWith(3)
    const gates = await openGates(cluster.lab, [1, 2, 3])
    gates.decide(async ({ name }): Promise<Fate> => {
      if (!name.startsWith('run etcdctl member promote')) return 'run'
      gates.decide(() => 'run')
      await Promise.all(
        [2, 3].map((host) => cluster.lab.on(host, 'systemctl kill -s KILL etcd; systemctl stop etcd')),
      )
      return 'run'
    })
    const failed = await go(WITH()).finally(() => gates.close())
    for (const host of [2, 3]) await cluster.lab.on(host, 'systemctl start --no-block etcd')
    expect(failed.outputs['failure'], shownLog(failed)).toContain('could not be promoted')
    await converges(WITH(), 4)
  })

  test('does not remove a member if another one stops meanwhile', async () => {
    await beginWith(4)
    const failed = await go(WITHOUT(), meanwhile(2, 'systemctl stop etcd'))
    await cluster.lab.on(2, 'systemctl start etcd')
    expect(failed.outputs['failure'], shownLog(failed)).toContain(`etcd-${address(4)} was not touched`)
    expect(await memberNames()).toHaveLength(4)
    await converges(WITHOUT(), 3)
  })

  test('stops adding a member if another one is removed by hand, and the next run adds both', async () => {
    await beginWith(3)
    const id = `$(${etcdctl(cluster.lab, 1)} member list | grep -F ${address(3)}: | cut -d, -f1)`
    const failed = await go(WITH(), meanwhile(1, `${etcdctl(cluster.lab, 1)} member remove ${id}`))
    expect(failed.outputs['failure'], shownLog(failed)).toContain('no longer in the member list')
    await converges(WITH(), 4)
  })

  test('refuses a second run while the first one removes a member', async () => {
    await beginWith(4)
    const first = await start(await inputs(WITHOUT(), { 'before-member': 'sleep 8' }), cluster.options)
    await first.sees('Remove 1 member')
    const second = await go(WITHOUT())
    expect(second.outputs, shownLog(second)).toMatchObject({ changed: 'false' })
    expect(second.outputs['failure']).toContain('another run')
    passed(await first.done)
    expect(await memberNames()).toHaveLength(3)
  })
})
