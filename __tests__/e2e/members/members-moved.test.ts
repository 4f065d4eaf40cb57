import { describe, expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { resetHosts, VERSION } from '../support/lab.js'
import { keysOn, putKeys } from '../support/lost-disks.js'
import { etcdctl } from '../support/roll-faults.js'
import { secondAddress } from '../support/second-address.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { readBack } from '../support/writers.js'

describe('changing the addresses of members', () => {
  let cluster: RunningCluster
  /** Each host has its new address in addition to the old one. */
  let moved: readonly string[]

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    moved = cluster.addresses.map(secondAddress)
    for (const host of cluster.hosts)
      await cluster.lab.on(host, `ip addr replace ${moved[host - 1]}/24 dev eth0`)
    await putKeys(cluster, 'old/', 20)
    return () => cluster.leave()
  })

  const movedHosts = (): string =>
    moved
      .map((address, index) => `${address} name=${cluster.name(index + 1)} ssh=${cluster.addresses[index]}`)
      .join('\n')
  const movedInputs = (): Promise<Record<string, string>> =>
    cluster.inputs(VERSION, { hosts: movedHosts(), 'certificate-sans': cluster.addresses.join('\n') })

  test('moves one member at a time in one run, without failing a write', async () => {
    const { lab, addresses, client, options, name } = cluster
    expect(findingsOf(await cluster.go(VERSION, { hosts: movedHosts() }))).toContainEqual(
      finding(
        'old-address-not-in-certificate',
        `${name(1)} (${moved[0]})`,
        addresses[0]!,
        'certificate-sans',
      ),
    )
    const inputs = await movedInputs()
    const result = await run(inputs, options)
    passed(result)
    expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
    const listed = await lab.on(1, `${etcdctl(lab, 1).replace(addresses[0]!, moved[0]!)} member list`)
    for (const address of moved)
      expect(listed).toContain(`https://${address}:2380, https://${address}:2379, false`)
    for (const address of moved) expect((await readBack(address, client, 'old/')).size).toBe(20)
    expect((await run(inputs, options)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
  })

  test(
    'moves a stopped member whose host already has another address, before adding a new member',
    { tags: ['long'] },
    async () => {
      const { lab, addresses, options, name } = cluster
      passed(await run(await movedInputs(), options))
      await lab.on(3, `systemctl stop etcd; ip addr del ${moved[2]}/24 dev eth0`)
      const now = [moved[0]!, moved[1]!, addresses[2]!]
      const hosts = now.map((address, index) => `${address} name=${name(index + 1)} ssh=${addresses[index]}`)
      await resetHosts(lab, [4])
      const both = {
        hosts: [...hosts, lab.hosts[3]!.address].join('\n'),
        'allow-even-members': 'true',
        'certificate-sans': addresses.join('\n'),
      }
      const result = await run(await cluster.inputs(VERSION, both), options)
      passed(result)
      expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
      for (const address of [...now, lab.hosts[3]!.address])
        expect((await readBack(address, cluster.client, 'old/')).size).toBe(20)
    },
  )
})

describe('moving the WAL to a separate disk', () => {
  let cluster: RunningCluster
  const LOG = '/mnt/fast/etcd'

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    await putKeys(cluster, 'old/', 20)
    await cluster.lab.command('tmpfs', '2', '/mnt/fast', '400m')
    return () => cluster.leave()
  })

  const moved = async (more: Readonly<Record<string, string>>): Promise<void> => {
    const result = await cluster.go(VERSION, { 'move-data': 'true', ...more })
    passed(result)
    expect(result.outputs['failed-writes'], shownLog(result)).toBe('0')
    expect((await cluster.go(VERSION, more)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
    expect(await keysOn(cluster, 'old/')).toEqual([20, 20, 20])
  }

  test('moves it there and back, one member at a time, without failing a write', async () => {
    expect(findingsOf(await cluster.go(VERSION, { 'wal-dir': LOG }))).toContainEqual(
      finding('identity-flag-differs', cluster.name(1), '--wal-dir', LOG, 'move-data'),
    )
    await moved({ 'wal-dir': LOG })
    expect(await cluster.onAll(`ls ${LOG}/wal/*.wal >/dev/null && ls /var/lib/etcd/member`)).toEqual([
      'snap',
      expect.stringMatching(/^snap\nwal\.moved-\d{8}T\d{6}Z$/),
      'snap',
    ])
    await moved({ 'wal-dir': 'none' })
  })

  test('is not stopped by crashes from before the move', async () => {
    passed(await cluster.go(VERSION, { operation: 'restart' }))
    for (const host of [1, 2, 3])
      await cluster.lab.on(host, 'systemctl kill -s KILL etcd; sleep 1; systemctl restart etcd')
    await moved({ 'wal-dir': '/srv/after-crash' })
    await moved({ 'wal-dir': 'none' })
  })

  test('can be combined with a change of the client port', { tags: ['long'] }, async () => {
    for (const more of [
      { 'wal-dir': '/srv/other', 'client-port': '2479' },
      { 'wal-dir': 'none', 'client-port': '2379' },
    ]) {
      passed(await cluster.go(VERSION, { 'move-data': 'true', ...more }))
      expect((await cluster.go(VERSION, more)).outputs['plan-kind']).toBe('none')
    }
  })

  test('moves it back if the member does not start', { tags: ['long'] }, async () => {
    const { lab } = cluster
    const dropIn = '/etc/systemd/system/etcd.service.d'
    const fails = '[Service]\\nExecStartPre=/usr/bin/test ! -e /srv/log/wal\\n'
    await lab.on(3, `mkdir -p ${dropIn}; printf '${fails}' >${dropIn}/fail.conf; systemctl daemon-reload`)
    const result = await cluster.go(VERSION, { 'move-data': 'true', 'wal-dir': '/srv/log' })
    expect(reportOf(result).failed?.state).toContain('in the old directory, and it serves')
    expect(await lab.on(3, 'systemctl is-active etcd; ls /var/lib/etcd/member')).toBe('active\nsnap\nwal\n')
    await lab.on(3, `rm -r ${dropIn}; systemctl daemon-reload`)
    await moved({ 'wal-dir': '/srv/log' })
  })
})

test("changes the address of one member, and updates the other members' certificates for it", async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(cluster.leave)
  const [first, ...others] = cluster.addresses
  await cluster.lab.on(1, `ip addr replace ${first}0/24 dev eth0`)
  const hosts = [`${first}0 name=${cluster.name(1)} ssh=${first}`, ...others].join('\n')
  const inputs = { hosts, 'certificate-sans': first! }
  passed(await cluster.go(VERSION, inputs))
  expect((await cluster.go(VERSION, { ...inputs, operation: 'plan' })).outputs['plan-kind']).toBe('none')
})

test('finishes an interrupted address change before it allows a data move', async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(cluster.leave)
  const { lab, addresses, name } = cluster
  const [first, ...others] = addresses
  await lab.on(
    1,
    `ip addr replace ${first}0/24 dev eth0
id=$(${etcdctl(lab, 1)} member list | grep ${name(1)} | cut -d, -f1)
${etcdctl(lab, 1)} member update $id --peer-urls=https://${first}0:2380`,
  )
  const hosts = [`${first}0 name=${name(1)} ssh=${first}`, ...others].join('\n')
  const inputs = { hosts, 'certificate-sans': first! }
  const withMove = { ...inputs, 'data-dir': '/srv/etcd', 'move-data': 'true', operation: 'plan' }
  expect(reportOf(await cluster.go(VERSION, withMove)).failed?.kinds).toEqual(['old-address-during-move'])
  passed(await cluster.go(VERSION, inputs))
  expect((await cluster.go(VERSION, withMove)).outputs['plan-summary']).toContain('move the data')
})

test('removes a member at any stage of an interrupted address change', async () => {
  const cluster = await runningCluster(5, VERSION, { 'allow-even-members': 'true' })
  onTestFinished(cluster.leave)
  const { lab, addresses, name } = cluster
  const memberList = () => lab.on(1, `${etcdctl(lab, 1)} member list | cut -d, -f3`)
  const leaveAt = (host: number, address: string, more = `name=${name(host)}`) => ({
    hosts: [...addresses.slice(0, host - 1), `${address} ${more} ssh=${addresses[host - 1]} leave`].join(
      '\n',
    ),
    'allow-downtime': 'true',
  })
  const listAt = (host: number, address: string) =>
    lab.on(
      1,
      `id=$(${etcdctl(lab, 1)} member list | grep ${name(host)} | cut -d, -f1)
${etcdctl(lab, 1)} member update $id --peer-urls=https://${address}:2380`,
    )
  const second = (host: number): string => `${addresses[host - 1]}0`
  for (const host of [3, 4, 5]) await lab.on(host, `ip addr replace ${second(host)}/24 dev eth0`)

  expect(findingsOf(await cluster.go(VERSION, leaveAt(5, second(5), '')))).toEqual([
    finding('leaving-member-moves', undefined, `listed at https://${addresses[4]}:2380`),
  ])
  passed(await cluster.go(VERSION, leaveAt(5, second(5))))
  await listAt(4, second(4))
  passed(await cluster.go(VERSION, leaveAt(4, addresses[3]!)))
  await listAt(3, second(3))
  passed(await cluster.go(VERSION, leaveAt(3, second(3))))
  expect((await memberList()).trim().split(/\s+/).sort()).toEqual([name(1), name(2)])
  expect(await cluster.onAll('systemctl is-active etcd; true')).toEqual(
    cluster.hosts.map((host) => (host <= 2 ? 'active' : 'inactive')),
  )
})

test('a member that lost its data gets a new address under the same name with the advised prune', async () => {
  const cluster = await runningCluster(3, VERSION)
  onTestFinished(cluster.leave)
  const [first, ...others] = cluster.addresses
  await cluster.lab.on(
    1,
    `systemctl stop etcd; rm -r /var/lib/etcd/member; ip addr replace ${first}0/24 dev eth0`,
  )
  const hosts = [`${first}0 name=${cluster.name(1)} ssh=${first}`, ...others].join('\n')
  const inputs = { hosts, 'certificate-sans': first! }
  expect(reportOf(await cluster.go(VERSION, inputs)).failed?.advice).toEqual([{ set: { prune: 'true' } }])
  passed(await cluster.go(VERSION, { ...inputs, prune: 'true' }))
  expect((await cluster.go(VERSION, { ...inputs, operation: 'plan' })).outputs['plan-kind']).toBe('none')
})
