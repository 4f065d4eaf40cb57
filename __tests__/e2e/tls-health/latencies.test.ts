import { beforeAll, expect, test } from 'vitest'
import { withPeerDelay } from '../../../bench/peer-delay.js'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { clientCertificate } from '../support/openssl.js'
import { failed } from '../support/refusal.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const PEER_RTT_MS = 40

let lab: Lab
let inputs: Record<string, string>

beforeAll(async () => {
  lab = await e2eLab()
  await resetHosts(lab, HOSTS)
  inputs = await lab.inputs(HOSTS, VERSION)
  passed(await run(inputs))
  for (const host of HOSTS) await lab.command('user', String(host), 'plain')
})

const health = (more: Readonly<Record<string, string>>): Promise<RunResult> =>
  run({ ...inputs, operation: 'health', ...more })

/** Only a request that goes through raft can show the delay. */
const expectDelayShown = (result: RunResult): void => {
  passed(result)
  const { verdict, commitLatencies } = reportOf(result)
  expect(verdict?.endpoints.map(({ latencyMethod }) => latencyMethod)).toEqual(HOSTS.map(() => 'reads'))
  const reads = Object.values(JSON.parse(result.outputs['latencies']!) as Record<string, number>)
  expect(Math.min(...reads, ...commitLatencies.map(({ p50 }) => p50))).toBeGreaterThan(PEER_RTT_MS / 2)
}

test('max-latency fails the job after health-timeout, and passes once the reads are fast again', async () => {
  const limit = { 'max-latency': '30ms' }
  const { waiting } = await withPeerDelay(lab, PEER_RTT_MS, async () => {
    expectDelayShown(await run(inputs))
    const result = failed(await health({ ...limit, 'health-timeout': '1s' }))
    expect(kindsOf(result)).toContain('latency')
    expect(reportOf(result).failed?.why).toMatch(/etcd-\S+ \(https:\S+\) took [\d.]+ms for a read .* 30ms/)
    expect(shownLog(result).match(/ is healthy: .*took = /g)).toHaveLength(3)
    return new Promise<{ waiting: Promise<RunResult> }>((resolve) => {
      const onText = (text: string): void => {
        if (text.includes('longer than the limit')) resolve({ waiting: started })
      }
      const started = run({ ...inputs, ...limit, operation: 'health' }, { onText })
    })
  })
  const recovered = await waiting
  passed(recovered)
  expect(reportOf(recovered).verdict?.findings?.map(({ kind }) => kind)).toContain('recovered')
})

test('health reports a network delay between the members with every kind of login, with authentication enabled', () =>
  withPeerDelay(lab, PEER_RTT_MS, async () => {
    const ctl = etcdctl(lab, 1)
    await lab.on(1, `${ctl} user add root:latency-password && ${ctl} auth enable`)
    const login = { 'etcd-user': 'root', 'etcd-password': 'latency-password', 'commit-probe': '4' }
    expectDelayShown(await health(login))
    const withoutKey = await health({ ...login, 'ca-key': '' })
    expectDelayShown(withoutKey)
    expect(reportOf(withoutKey).commitLatencies).toMatchObject(HOSTS.map(() => ({ isUpperBound: false })))
    expectDelayShown(await health({ 'ssh-user': 'plain', 'ca-key': '' }))
    const endpoints = HOSTS.map((host) => `https://${lab.hosts[host - 1]!.address}:2379`).join('\n')
    const withoutSsh = {
      hosts: '',
      'ssh-user': '',
      'ssh-private-key': '',
      'ssh-known-hosts': '',
      'ca-key': '',
    }
    expectDelayShown(await health({ ...login, ...withoutSsh, endpoints, ...(await clientCertificate(lab)) }))
  }))
