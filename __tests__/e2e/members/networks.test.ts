import { describe, expect, onTestFinished, test } from 'vitest'
import { run } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { readBack, startWriter } from '../support/writers.js'

const QUICK = { 'certificate-key': 'ecdsa-p256', snapshot: 'never' }

describe('members with listen= and peer= in hosts', () => {
  let cluster: RunningCluster
  /** The hosts' IPv6 addresses, which form a separate network. */
  let second: readonly string[]

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION, QUICK)
    second = cluster.lab.hosts.slice(0, 3).map(({ address6 }) => address6)
    return () => cluster.leave()
  })

  const lines = (words: (address: string, index: number) => string): Record<string, string> => ({
    hosts: cluster.addresses.map((address, index) => `${address} ${words(address, index)}`).join('\n'),
  })
  const sockets = () =>
    cluster.onAll("ss -Hltn '( sport = :2379 or sport = :2380 )' | awk '{print $4}' | LC_ALL=C sort | xargs")

  const deployUnderWriter = async (prefix: string, inputs: Record<string, string>): Promise<void> => {
    const { addresses, client: tls } = cluster
    const writer = startWriter({ prefix, addresses, tls, everyMs: 50, patienceMs: 5000 })
    const result = await cluster.go(VERSION, inputs)
    const { acknowledged, failed } = await writer.stop()
    passed(result)
    expect(shownLog(result)).not.toContain('not in the plan that was shown')
    expect(failed).toEqual([])
    expect((await readBack(addresses[0]!, tls, prefix)).size).toBe(acknowledged.length)
  }

  test('get a peer network and a second client address, keep both when omitted, and switch back', async () => {
    const partly = await cluster.go(
      VERSION,
      lines((_, at) => (at === 0 ? `peer=${second[0]}` : '')),
    )
    expect(kindsOf(partly), shownLog(partly)).toEqual(['source-address-not-in-certificate'])
    await deployUnderWriter(
      'apart/',
      lines((own, at) => `listen=${own}+${second[at]} peer=${second[at]}`),
    )
    expect(await sockets()).toEqual(
      cluster.addresses.map((own, at) => `${own}:2379 [${second[at]}]:2379 [${second[at]}]:2380`),
    )
    expect((await readBack(second[1]!, cluster.client, 'apart/')).size).toBeGreaterThan(0)
    expect((await cluster.go(VERSION, { operation: 'plan' })).outputs['plan-kind']).toBe('none')
    passed(await cluster.go(VERSION, { operation: 'health' }))
    await deployUnderWriter(
      'back/',
      lines((own) => `listen=${own} peer=${own}`),
    )
    expect(await sockets()).toEqual(cluster.addresses.map((own) => `${own}:2379 ${own}:2380`))
    expect((await cluster.go(VERSION, { operation: 'plan' })).outputs['plan-kind']).toBe('none')
  })
})

test('a cluster moves to a host with an IPv6 address, even if that host is already a learner', async () => {
  const always = { ...QUICK, 'allow-even-members': 'true', 'allow-downtime': 'true' }
  const cluster = await runningCluster(1, VERSION, always)
  onTestFinished(cluster.leave)
  const { lab } = cluster
  const [old, next] = [lab.hosts[0]!, lab.hosts[1]!]
  const inputs = {
    'ssh-known-hosts': (await lab.inputs([1, 2], VERSION))['ssh-known-hosts']!,
    hosts: `${old.address} leave\n${next.address6} name=next ssh=${next.address}`,
  }
  const refused = await cluster.go(VERSION, inputs)
  expect(new Set(kindsOf(refused)), shownLog(refused)).toEqual(new Set(['source-address-not-in-certificate']))
  const advised = { ...inputs, 'certificate-sans': `${old.address6},${next.address}` }
  const learner = `next --learner --peer-urls='https://[${next.address6}]:2380'`
  await lab.on(1, `${etcdctl(lab, 1)} member add ${learner}`)
  const moved = await cluster.go(VERSION, advised)
  passed(moved)
  expect(shownLog(moved)).not.toContain('not in the plan that was shown')
  expect(JSON.parse(moved.outputs['endpoints']!)).toMatchObject([{ name: 'next' }])
})

test('a member that lost its disk rejoins on a new peer network, and the others move there too', async () => {
  const cluster = await runningCluster(3, VERSION, QUICK)
  onTestFinished(cluster.leave)
  const hosts = cluster.lab.hosts.slice(0, 3)
  await cluster.lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
  const inputs = { hosts: hosts.map(({ address, address6 }) => `${address} peer=${address6}`).join('\n') }
  passed(await cluster.go(VERSION, { ...inputs, prune: 'true' }))
  expect((await cluster.go(VERSION, { ...inputs, operation: 'plan' })).outputs['plan-kind']).toBe('none')
})

test('a cluster behind NAT is created, changed, backed up and restored, and replaces a member', async () => {
  const [lab, cache] = await Promise.all([e2eLab(), makeToolCache()])
  onTestFinished(cache.remove)
  await resetHosts(lab)
  const own = lab.hosts.slice(0, 3).map(({ address }) => address)
  const outside = own.map((address) => `${address}0`)
  for (const [at, address] of outside.entries()) await lab.command('nat', String(at + 1), address)
  const always = { ...(await lab.inputs([1, 2, 3], VERSION)), ...QUICK, soak: '0s' }
  const hostsWith = (words: (at: number) => string): string =>
    outside.map((address, at) => `${address} ssh=${own[at]} ${words(at)}`).join('\n')
  const go = async (inputs: Record<string, string>) => {
    const result = await run({ ...always, hosts: hostsWith(() => ''), ...inputs }, cache.options)
    expect(result.exitCode, shownLog(result)).toBe(0)
    return result.outputs
  }
  const unaware = await run({ ...always, hosts: hostsWith(() => ''), operation: 'plan' }, cache.options)
  expect(new Set(kindsOf(unaware)), shownLog(unaware)).toEqual(new Set(['address-not-on-host']))
  expect(unaware.outputs['failure']).toContain('write listen=')
  const created = await go({ hosts: hostsWith((at) => `listen=${own[at]}`), 'local-http-listener': 'true' })
  expect(JSON.parse(created['endpoints']!)).toMatchObject(
    outside.map((address) => ({ endpoint: `https://${address}:2379` })),
  )
  expect(await go({ operation: 'plan' })).toMatchObject({ 'plan-kind': 'none' })
  const changed = { 'certificate-sans': 'etcd.example.com', 'etcd-args': '--max-txn-ops=256' }
  expect(await go(changed)).toMatchObject({ 'failed-writes': '0' })
  await go({ operation: 'backup' })
  await go({ operation: 'restore', 'restore-from': 'latest', confirm: created['cluster-id']! })
  await lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
  await go(changed)
  await go({ operation: 'health' })
})

test('an adopted cluster with a peer network grows, and keeps that network with layout: own', async () => {
  const lab = await e2eLab()
  const lineOf = (host: number): string => {
    const { address, address6 } = lab.hosts[host - 1]!
    return `${address} peer=${address6}`
  }
  const always = { ...QUICK, 'allow-even-members': 'true', 'allow-downtime': 'true' }
  const cluster = await runningCluster(1, VERSION, { ...always, hosts: lineOf(1) })
  onTestFinished(cluster.leave)
  // Without these lines the unit looks hand-written.
  await lab.on(1, "sed -i '/^#/d; /^Assert/d' /etc/systemd/system/etcd.service; systemctl daemon-reload")
  const known = (await lab.inputs([1, 2], VERSION))['ssh-known-hosts']!
  const go = (inputs: Record<string, string>) => cluster.go(VERSION, { 'ssh-known-hosts': known, ...inputs })
  const [first, second] = lab.hosts
  const elsewhere = await go({ operation: 'plan', hosts: `${first!.address} peer=${first!.address}` })
  expect(kindsOf(elsewhere), shownLog(elsewhere)).toEqual(['adopted-addresses-differ'])
  passed(await go({ hosts: `${first!.address}\n${lineOf(2)}` }))
  const omitted = { hosts: `${first!.address}\n${second!.address}` }
  passed(await go({ ...omitted, layout: 'own' }))
  expect(await lab.on(2, 'cat /etc/systemd/system/etcd.service')).toContain(`peer=${second!.address6}`)
  expect((await go({ ...omitted, operation: 'plan' })).outputs['plan-kind']).toBe('none')
})
