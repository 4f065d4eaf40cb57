import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { run, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { atTurn, etcdctl } from '../support/roll-faults.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { passed } from '../support/shape.js'
import { reportedFailure } from './reported-failure.js'

const FROM = '3.5.16'

let cluster: RunningCluster
let tempDir: string

/** Returns the leader, and the followers in the order in which they are restarted. */
const roles = async () => {
  const leader = await cluster.leaderNow()
  const [first, second] = cluster.hosts.filter((host) => host !== leader)
  return { leader, first: first!, second: second! }
}
const hostIndexes = (...hosts: readonly number[]): readonly number[] => hosts.map((host) => host - 1)
/** Returns the hosts whose etcd was restarted. */
const restartedSince = async (before: readonly number[]): Promise<readonly number[]> =>
  (await cluster.starts()).flatMap((at, place) => (at === before[place] ? [] : [place + 1]))

describe('a rolling change under outside interference', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(3, FROM)
    tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-disturbed-'))
    return async () => {
      await cluster.leave()
      await rm(tempDir, { recursive: true, force: true })
    }
  })

  test('refuses a second run and reports the first, which continues undisturbed', async () => {
    const goOn = join(tempDir, 'go-on')
    const inputs = await cluster.inputs(FROM, {
      'etcd-args': '--snapshot-count=40000',
      'before-member': `echo in the middle; until [ -e ${goOn} ]; do sleep 0.1; done`,
    })
    const watched = await watch(cluster, async () => {
      const first = await start(inputs, cluster.options)
      await first.sees('in the middle')
      const env = { ...cluster.options.env, GITHUB_RUN_ID: '43', GITHUB_ACTOR: 'hubot' }
      const refused = await run(await cluster.inputs(VERSION), { env })
      await writeFile(goOn, '')
      const { outputs } = failed(refused)
      expect(reportOf(refused).failed?.what).toContain('another run')
      expect(reportOf(refused).failed?.why).toMatch(
        /https:\/\/github\.com\/org\/repo\/actions\/runs\/42\b.*octocat/,
      )
      expect(outputs['changed']).toBe('false')
      return first.done
    })
    expectUndisturbed('with a second run', watched)
    expect(watched.restarted).toHaveLength(3)
    expect(await cluster.versions()).toEqual([FROM, FROM, FROM])
  })

  test(
    'transfers leadership to an updated member if someone moved it to the member that is about to restart',
    { tags: ['long'] },
    async () => {
      const { leader, first, second } = await roles()
      const list = await cluster.lab.on(1, `${etcdctl(cluster.lab, 1)} member list`)
      const idOf = (host: number): string =>
        new RegExp(`^([0-9a-f]+), started, ${cluster.name(host)},`, 'm').exec(list)?.[1] ?? ''
      const move = (host: number, lab: string): string =>
        `${lab} exec ${leader} -- ${etcdctl(cluster.lab, leader)} move-leader ${idOf(host)}`
      const watched = await watch(cluster, () =>
        cluster.go(FROM, {
          'etcd-args': '--snapshot-count=30000',
          'before-member': atTurn(cluster.lab, 2, move),
        }),
      )
      expectUndisturbed('the leader moved by hand', watched)
      expect(watched.restarted).toEqual(hostIndexes(first, second, leader))
      expect(watched.result.log).toContain(
        `leadership transferred from ${cluster.name(second)} to ${cluster.name(first)}`,
      )
    },
  )

  test('repairs a stopped member before it touches any other', async () => {
    const { leader, first, second } = await roles()
    await cluster.lab.on(second, 'systemctl stop etcd')
    const watched = await watch(cluster, () => cluster.go(FROM, { 'etcd-args': '--snapshot-count=20000' }))
    expectUndisturbed('a member down before', watched)
    expect(watched.restarted).toEqual(hostIndexes(second, first, leader))
    expect(reportOf(watched.result).roll?.rolled).toEqual(
      [second, first, leader].map((host) => cluster.name(host)),
    )
  })

  test.for([
    {
      problem: 'cannot read its own log',
      inject: 'chmod 0 /var/lib/etcd/member/wal/*.wal',
      inputs: { 'etcd-args': '--snapshot-count=20000' },
      advice: /run (chmod .*?) there/,
    },
    {
      problem: 'has a read-only file system',
      inject: 'mount -o bind,ro /var/lib/etcd /var/lib/etcd',
      inputs: { 'etcd-args': '--snapshot-count=25000' },
      advice: /check that its file system is not read-only/,
      fix: 'umount /var/lib/etcd',
    },
  ])(
    'is refused if a stopped member $problem, and succeeds after the advised fix',
    { tags: ['long'] },
    async ({ inject, inputs, advice, fix }) => {
      const { second } = await roles()
      await cluster.lab.on(second, `systemctl stop etcd; ${inject}`)
      const { failure, outputs } = failed(await cluster.go(FROM, inputs))
      expect(outputs['changed']).toBe('false')
      expect(failure).toMatch(advice)
      await cluster.lab.on(second, fix ?? advice.exec(failure!)![1]!)
      passed(await cluster.go(FROM, inputs))
    },
  )

  test(
    'leaves the other members alone if a stopped member cannot be repaired',
    { tags: ['long'] },
    async () => {
      const { second } = await roles()
      // No plan notices an empty log file, but etcd panics on it.
      const stray = '/var/lib/etcd/member/wal/0000000000000005-0000000000000000.wal'
      await cluster.lab.on(second, `systemctl stop etcd; install -o etcd -m 600 /dev/null ${stray}`)
      const before = await cluster.starts()
      const inputs = { 'etcd-args': '--snapshot-count=10000', 'health-timeout': '10s' }
      const result = failed(await cluster.go(FROM, inputs))
      const { member, what, why, state, rolled, untouched } = reportedFailure(cluster, result)
      expect([member, rolled, untouched]).toEqual([
        second,
        [],
        cluster.hosts.filter((host) => host !== second),
      ])
      expect(what).toContain('did not become healthy')
      expect(why).toContain('panic: cannot use none as id')
      expect(state).toMatch(/was rolled back.*still not healthy.*cannot use none as id/)
      expect(result.outputs['changed']).toBe('true')
      expect(await restartedSince(before)).toEqual([second])
      await cluster.lab.on(second, `rm ${stray}`)
      passed(await cluster.go(FROM, inputs))
    },
  )

  test(
    'stops if an updated member is downgraded by hand, and the next run corrects it',
    { tags: ['long'] },
    async () => {
      const { leader, first, second } = await roles()
      const before = await cluster.starts()
      const back = (_: number, lab: string): string =>
        `${lab} exec ${first} -- sh -c 'cd /opt/kube/bin && ln -sfn .etcd/v${FROM}-*/etcd etcd && systemctl restart etcd'`
      const result = failed(await cluster.go(VERSION, { 'before-member': atTurn(cluster.lab, 2, back) }))
      const { member, what, why, rolled, untouched } = reportedFailure(cluster, result)
      expect([member, rolled, untouched]).toEqual([first, [first], [second, leader].sort()])
      expect(what).toContain(`${cluster.name(second)} was not touched`)
      expect(why).toMatch(new RegExp(`${FROM}.*expected ${VERSION}`))
      expect(result.outputs['changed']).toBe('true')
      expect(await restartedSince(before)).toEqual([first])
      const watched = await watch(cluster, () => cluster.go(VERSION))
      expectUndisturbed('after a change by hand', watched)
      expect(watched.restarted).toEqual(hostIndexes(first, second, leader))
      expect(await cluster.versions()).toEqual([VERSION, VERSION, VERSION])
      await cluster.expectClean()
    },
  )
})
