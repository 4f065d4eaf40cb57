import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { documentPart, documentUnit } from '../support/document.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { certificateText } from '../support/openssl.js'
import { refused } from '../support/refusal.js'
import { deployTwice, etcdctl, makeToolCache, passed } from '../support/shape.js'
import { hostState } from '../support/host-state.js'

const HOSTS = [1, 2, 3]

/** `shared`, the plain listener, root and no sandbox: exactly what kubeasz installs. */
describe("three members with kubeasz's settings", () => {
  let lab: Lab
  let cache: Awaited<ReturnType<typeof makeToolCache>>
  let inputs: Record<string, string>
  let first: RunResult

  beforeAll(async () => {
    lab = await e2eLab()
    cache = await makeToolCache()
    inputs = {
      ...(await lab.inputs(HOSTS, VERSION)),
      'certificate-mode': 'shared',
      'local-http-listener': 'true',
      'service-user': 'root',
      hardening: 'false',
      'cluster-token': 'etcd-cluster-0',
    }
    first = await deployTwice({ lab, hosts: HOSTS, inputs, options: cache.options })
  })
  afterAll(() => cache.remove())

  test("each unit matches kubeasz's line by line, apart from the added safety settings", async () => {
    const addresses = lab.hosts.slice(0, 3).map(({ address }) => address)
    const cluster = addresses.map((address) => `etcd-${address}=https://${address}:2380`).join(',')
    for (const [index, address] of addresses.entries()) {
      const unit = await lab.on(index + 1, 'cat /etc/systemd/system/etcd.service')
      expect(documentPart(unit)).toEqual(documentUnit(address, cluster))
    }
  })

  test('all hosts have one and the same certificate, with the address of every member', async () => {
    const pems = await Promise.all(HOSTS.map((host) => lab.on(host, 'cat /etc/kubernetes/ssl/etcd.pem')))
    const keys = await Promise.all(
      HOSTS.map((host) => lab.on(host, 'sha256sum </etc/kubernetes/ssl/etcd-key.pem')),
    )
    expect(new Set(pems).size).toBe(1)
    expect(new Set(keys).size).toBe(1)
    const text = await certificateText(pems[0] ?? '', lab.ca.certFile)
    for (const { address } of lab.hosts.slice(0, 3)) expect(text).toContain(`IP Address:${address}`)
    expect(text).toContain('IP Address:127.0.0.1')
    expect(text).not.toContain(`IP Address:${lab.hosts[3]?.address}`)
  })

  test('etcdctl works on loopback without TLS, and etcd runs as root', async () => {
    const plain = 'ETCDCTL_API=3 /opt/kube/bin/etcdctl --endpoints=http://127.0.0.1:2379'
    expect(await lab.on(2, `${plain} put document form && ${plain} get document --print-value-only`)).toBe(
      'OK\nform\n',
    )
    expect((await lab.on(2, 'ps -o user= -C etcd')).trim()).toBe('root')
    expect(await lab.on(2, 'getent passwd etcd || echo none')).toBe('none\n')
  })

  test('warns about the plain HTTP listener in the log and on the summary page', () => {
    expect(first.warnings.join('\n')).toContain('local-http-listener: false closes it')
    expect(first.summary).toContain('every user of the host can read and write')
  })

  test('the summary page has a row for each member, with its id, health and version', async () => {
    const list = await lab.on(
      1,
      `${etcdctl({ url: `https://${lab.hosts[0]?.address}:2379` })} member list | cut -d, -f1,3`,
    )
    for (const row of list.trim().split('\n')) {
      const [id, name] = row.split(', ')
      const [cells, details] = first.summary.split('\n').filter((line) => line.startsWith(`| ${name} | `))
      expect(cells).toMatch(/^\| [^|]+ \| ✅ healthy \| 3\.5\.30 \| (leader|follower) \| [≤ 0-9.]+ ms \|/)
      expect(details).toContain(`| ${id} |`)
      expect(details).toMatch(/ \| https[^|]+ \| [0-9.]+ MiB \|$/)
    }
  })

  test('cluster-state: new refuses an existing cluster', async () => {
    const result = await refused(lab, { ...inputs, 'cluster-state': 'new' }, HOSTS)
    expect(findingsOf(result)).toContainEqual(finding('ruled-out-by-inputs', undefined, 'cluster-state'))
  })

  test('accepts cluster-state: existing with the right expect-cluster-id', async () => {
    const before = await hostState(lab, HOSTS)
    const result = await run(
      { ...inputs, 'cluster-state': 'existing', 'expect-cluster-id': first.outputs['cluster-id'] ?? '' },
      cache.options,
    )
    passed(result)
    expect(result.outputs['changed']).toBe('false')
    expect(await hostState(lab, HOSTS)).toEqual(before)
  })

  test('health passes with the right expect-cluster-id', async () => {
    const expected = { 'expect-cluster-id': first.outputs['cluster-id'] ?? '' }
    passed(await run({ ...inputs, operation: 'health', ...expected }, cache.options))
  })
})

test('a deploy refuses to bootstrap blank hosts if cluster-state is existing or expect-cluster-id is set', async () => {
  const lab = await e2eLab()
  await blankHosts(lab, [4])
  const inputs = await lab.inputs([4], VERSION)
  const existing = await refused(lab, { ...inputs, 'cluster-state': 'existing' }, [4])
  expect(findingsOf(existing)).toEqual([finding('ruled-out-by-inputs', undefined, 'cluster-state')])
  const expected = await refused(lab, { ...inputs, 'expect-cluster-id': 'abc123' }, [4])
  expect(findingsOf(expected)).toEqual([finding('ruled-out-by-inputs', undefined, 'expect-cluster-id')])
  expect(expected.failure).toContain('abc123')
  expect(await lab.on(4, 'ls -d /opt/kube /etc/kubernetes /var/lib/etcd* 2>/dev/null; true')).toBe('')
})
