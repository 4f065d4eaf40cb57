import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterEach, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { clientCertificate } from '../support/openssl.js'
import { failed } from '../support/refusal.js'
import { etcdctl, makeToolCache, passed, shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
let toDeploy: Record<string, string>
/** Without the CA inputs, which health does not need over SSH. */
let overSsh: Record<string, string>
let fromRunner: Record<string, string>
let deployed: RunResult

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
  await resetHosts(lab, HOSTS)
  const inputs = await lab.inputs(HOSTS, VERSION)
  toDeploy = { ...inputs, soak: '0s' }
  deployed = await run(inputs, cache.options)
  passed(deployed)
  const timeout = { 'health-timeout': '1s' }
  overSsh = { ...inputs, ...timeout, operation: 'health', 'ca-cert': '', 'ca-key': '' }
  fromRunner = {
    ...timeout,
    operation: 'health',
    endpoints: HOSTS.map(urlOf).join('\n'),
    version: VERSION,
    'ca-cert': inputs['ca-cert'] ?? '',
    ...(await clientCertificate(lab)),
    'download-base-url': lab.mirror.url,
    'archive-sha256': inputs['archive-sha256'] ?? '',
  }
  return () => cache.remove()
})

/** Undoes what a test broke, before the next one runs. */
let repair: (() => Promise<unknown>) | undefined
afterEach(async () => {
  await repair?.()
  repair = undefined
})

const addressOf = (host: number): string => lab.hosts[host - 1]?.address ?? ''
const urlOf = (host: number): string => `https://${addressOf(host)}:2379`
const nameOf = (host: number): string => `etcd-${addressOf(host)}`
const health = (inputs: Readonly<Record<string, string>>): Promise<RunResult> => run(inputs, cache.options)

/**
 * Checks for one health line per host, in the order of hosts, all healthy except for the one that is down.
 */
const expectLines = (result: RunResult, down: number): void => {
  const lines = shownLog(result)
    .split('\n')
    .filter((line) => /^https:\/\/\S+ is (un)?healthy: /.test(line))
  expect(lines).toHaveLength(3)
  HOSTS.forEach((host, index) => {
    expect(lines[index]).toContain(
      host === down
        ? `${urlOf(host)} is unhealthy: failed to commit proposal: `
        : `${urlOf(host)} is healthy: successfully committed proposal: took = `,
    )
  })
}

interface Row {
  readonly endpoint: string
  readonly name: string
  readonly memberId: string
  readonly healthy: boolean
  readonly error: string
}
const rowsOf = (result: RunResult): readonly Row[] => JSON.parse(result.outputs['endpoints'] ?? '') as Row[]

test('health passes over SSH without the CA inputs, and changes nothing', async () => {
  const result = await health(overSsh)
  passed(result)
  expect(result.outputs['changed']).toBe('false')
  expect(result.outputs['cluster-id']).toBe(deployed.outputs['cluster-id'])
  expect(Object.keys(result.outputs)).toEqual(Object.keys(deployed.outputs))
  expect(result.outputs['plan']).toBe('null')
  expectLines(result, 0)
  for (const { memberId } of rowsOf(result)) expect(memberId).toMatch(/^[1-9a-f][0-9a-f]{0,15}$/)
  expect(rowsOf(result).map(({ memberId }) => memberId)).toContain(result.outputs['leader'])
  expect(Number(result.outputs['certificate-days-left'])).toBeGreaterThan(3000)
})

test('health fails for a stopped member and shows its journal, and a deploy starts it as advised', async () => {
  await lab.on(2, 'systemctl stop etcd')
  repair = () => lab.on(2, 'systemctl start etcd')
  const result = failed(await health(overSsh))
  expectLines(result, 2)
  expect(kindsOf(result)).toContain('down')
  expect(reportOf(result).failed).toMatchObject({
    member: nameOf(2),
    why: expect.stringMatching(
      new RegExp(`${nameOf(2)} is stopped \\(since \\w+ \\d{4}-\\d\\d-\\d\\d [\\d:]+ `),
    ),
    state: expect.stringContaining('2 of 3'),
    next: expect.stringMatching(
      new RegExp(`the deploy operation starts it .*systemctl start etcd on ${nameOf(2)}`),
    ),
  })
  expect(result.failure).not.toContain(nameOf(1))
  expect(result.log).toContain(`systemctl status etcd on ${nameOf(2)}:`)
  expect(result.log).toMatch(/\| .*Stopped etcd\.service/)
  expect(Object.keys(result.outputs)).toEqual(Object.keys(deployed.outputs))
  expect(rowsOf(result).map(({ healthy }) => healthy)).toEqual([true, false, true])
  expect(result.outputs['cluster-id']).toBe(deployed.outputs['cluster-id'])
  expect(result.summary).toContain('❌ etcd health: 2 of 3 endpoints healthy')
  expect(result.summary).toMatch(
    /<summary>Status and journal of etcd-\S+<\/summary>[^]*Active: inactive[^]*Stopped etcd\.service/,
  )
  expect(result.summary).toMatch(new RegExp(`\\| ${nameOf(2)} \\| ❌ unhealthy: `))

  const there = failed(await health(fromRunner))
  expectLines(there, 2)
  expect(there.failure).toContain(`${urlOf(2)} is unhealthy`)
  // From outside, the port is either closed or does not answer in time.
  expect(there.failure).toMatch(/connection refused|context deadline exceeded/)
  expect(Object.keys(there.outputs)).toEqual(Object.keys(deployed.outputs))
  expect(rowsOf(there).map(({ name }) => name)).toEqual([nameOf(1), '', nameOf(3)])

  passed(await run(toDeploy, cache.options))
})

test('health fails for an unreachable host, and still reports the other members', async () => {
  await lab.command('cut', '3')
  // Without the cached ARP entry, the connection fails within seconds.
  await promisify(execFile)('ip', ['neighbour', 'flush', 'to', addressOf(3)])
  repair = async () => {
    await lab.command('mend', '3')
    passed(await health({ ...overSsh, 'health-timeout': '30s' }))
  }
  const result = failed(await health(overSsh))
  expectLines(result, 3)
  expect(kindsOf(result)).toContain('down')
  expect(reportOf(result).failed?.why).toContain(`${nameOf(3)} (${urlOf(3)})`)
  expect(result.warnings.join('\n')).toContain(
    `${nameOf(3)} (root@${addressOf(3)}:22): cannot connect over SSH`,
  )
})

test("health passes with a warning if only a host's sshd is down", async () => {
  await lab.on(1, 'systemctl stop ssh')
  repair = () => lab.on(1, 'systemctl start ssh')
  const result = await health(overSsh)
  passed(result)
  expectLines(result, 0)
  expect(result.warnings.join('\n')).toMatch(
    new RegExp(`${nameOf(1)} .*connection refused.*from the other hosts`),
  )
})

test('health fails for a learner that never started, and reports its ID and peer URL', async () => {
  const at = etcdctl({ url: urlOf(1) })
  const peer = `https://${addressOf(5)}:2380`
  const added = await lab.on(1, `${at} member add late --learner --peer-urls=${peer}`)
  const id = /Member +([0-9a-f]+) added/.exec(added)?.[1] ?? ''
  repair = () => lab.on(1, `${at} member remove ${id}`)
  for (const inputs of [overSsh, fromRunner]) {
    const result = failed(await health(inputs))
    expect(result.failure).toContain(id)
    expect(result.failure).toContain(peer)
    expect(kindsOf(result)).toContain('members')
    expect(result.failure).toMatch(/learner|never started/)
    expectLines(result, 0)
  }
})
