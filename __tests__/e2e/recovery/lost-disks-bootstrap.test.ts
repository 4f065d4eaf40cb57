import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { type Gates, openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { finding, findingsOf } from '../support/findings.js'
import { e2eLab, resetHosts } from '../support/lab.js'
import { GUARD } from '../support/lost-disks.js'
import { refused } from '../support/refusal.js'
import { makeToolCache, passed } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const VERSION = '3.5.16'

describe('a runner that is killed at the end of a bootstrap', () => {
  let lab: Lab
  let gates: Gates
  let inputs: Record<string, string>
  let cache: Awaited<ReturnType<typeof makeToolCache>>

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    inputs = { ...(await lab.inputs(HOSTS, VERSION)), soak: '0s' }
  })
  afterEach(() => gates?.close())
  afterAll(() => cache?.remove())

  const onEach = (hosts: readonly number[], line: string): Promise<readonly string[]> =>
    Promise.all(hosts.map(async (host) => (await lab.on(host, line)).trim()))
  const onAll = (line: string): Promise<readonly string[]> => onEach(HOSTS, line)
  const STATE =
    'grep -c ^AssertPathExists= /etc/systemd/system/etcd.service; ls /var/lib/etcd-deploy/etcd | grep -c bootstrap; true'
  const [BEGUN, GUARDED, DONE] = ['0\n1', '1\n1', '1\n0']
  const RECORD = '/var/lib/etcd-deploy/.etcd.loaded'
  /** Checks that the record belongs to the running etcd, and verifies its checksums. */
  const CHECK_RECORD = `head -n 1 ${RECORD} | grep -qx "$(systemctl show -P InvocationID etcd)" && tail -n +2 ${RECORD} | sha256sum -c`

  /** Gives up after a minute. The caller's assertion then shows the state. */
  const othersAre = async (wanted: string): Promise<void> => {
    const until = Date.now() + 60_000
    while ((await onEach([1, 3], STATE)).some((state) => state !== wanted) && Date.now() < until)
      await sleep(200)
  }

  /**
   * Kills the run instead of sending this command to host 2 (or any host), once hosts 1 and 3 are in state
   * `others`.
   */
  const killAt = async (command: RegExp, others: string, on?: 'any'): Promise<void> => {
    await resetHosts(lab)
    gates = await openGates(lab, HOSTS)
    const started = await start(inputs, { ...cache.options, post: false })
    gates.decide(async ({ host, name }) => {
      if ((host !== 2 && on !== 'any') || !command.test(name)) return 'run'
      await othersAre(others)
      started.signal('SIGKILL')
      return 'drop'
    })
    expect((await started.done).signal).toBe('SIGKILL')
    gates.decide(() => 'run')
  }

  /** Kills the run after it has started only one member, which waits for the others. */
  const killWithoutQuorum = async (): Promise<void> => {
    await resetHosts(lab)
    gates = await openGates(lab, HOSTS)
    const started = await start(inputs, { ...cache.options, post: false })
    gates.decide(async ({ host, name }) => {
      if (!/^start etcd/.test(name) || host === 1) return 'run'
      await lab.on(1, 'timeout 60 sh -c "until [ -e /var/lib/etcd/member/wal ]; do sleep 0.2; done"')
      started.signal('SIGKILL')
      return 'drop'
    })
    expect((await started.done).signal).toBe('SIGKILL')
    gates.decide(() => 'run')
  }

  test('the next run bootstraps again if the cluster never had a quorum and its data was moved away', async () => {
    await killWithoutQuorum()
    expect(await onAll(STATE)).toEqual([BEGUN, BEGUN, BEGUN])
    await onAll('systemctl stop etcd; mv /var/lib/etcd/member /root/ || true')
    passed(await run(inputs, cache.options))
    expect(await onAll(STATE)).toEqual([DONE, DONE, DONE])
  })

  test('the next run refuses to bootstrap again if the cluster had a quorum and most disks are then lost', async () => {
    await killAt(/endpoint health/, GUARDED, 'any')
    expect(await onAll(STATE)).toEqual([GUARDED, GUARDED, GUARDED])
    await onAll('systemctl stop etcd')
    await onEach([1, 2], 'mv /var/lib/etcd/member /root/')
    const findings = findingsOf(await refused(lab, inputs, HOSTS))
    for (const { address } of lab.hosts.slice(0, 2)) {
      expect(findings).toContainEqual(finding('log-missing', `etcd-${address}`))
    }
    await onEach([1, 2], 'mv /root/member /var/lib/etcd/')
    passed(await run(inputs, cache.options))
    expect(await onAll(STATE)).toEqual([DONE, DONE, DONE])
  })

  const leavesToNextRun = async (command: RegExp, others: string, left: readonly string[]): Promise<void> => {
    await killAt(command, others)
    expect(await onAll(STATE)).toEqual(left)
    const processes = await onAll('systemctl show -p MainPID,ExecMainStartTimestampMonotonic etcd')
    const unfinished = HOSTS.filter((_, index) => left[index] !== DONE)
    await onEach(unfinished, `test ! -e ${RECORD}`)
    passed(await run(inputs, cache.options))
    expect(await onAll(STATE)).toEqual([DONE, DONE, DONE])
    expect(await onEach(unfinished, CHECK_RECORD)).toEqual(
      unfinished.map(() => '/etc/kubernetes/ssl/ca.pem: OK\n/etc/systemd/system/etcd.service: OK'),
    )
    expect(await onAll('grep ^Assert /etc/systemd/system/etcd.service')).toEqual([GUARD, GUARD, GUARD])
    expect(await onAll('systemctl show -p MainPID,ExecMainStartTimestampMonotonic etcd')).toEqual(processes)
    const again = await run(inputs, cache.options)
    passed(again)
    expect(again.outputs['changed']).toBe('false')
  }

  test("the next run adds the unit's missing AssertPathExists for the WAL without a restart", () =>
    leavesToNextRun(/have systemd read it/, GUARDED, [GUARDED, BEGUN, GUARDED]))

  test('the next run removes the leftover bootstrap marker file without a restart', { tags: ['long'] }, () =>
    leavesToNextRun(/^remove/, DONE, [DONE, GUARDED, DONE]),
  )
})
