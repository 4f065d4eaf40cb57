import { beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { documentPart, documentUnit } from '../support/document.js'
import { findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { certificateText } from '../support/openssl.js'
import { sampleSecrets, secretsSeen, type SecretSampler } from '../support/secrets.js'
import { etcdctl } from '../support/shape.js'
import { hostState } from '../support/host-state.js'

/** Deploys three members once, checks the result in detail, and then deploys again. */
describe('a deploy to three blank hosts', () => {
  let lab: Lab
  let inputs: Record<string, string>
  let sampler: SecretSampler
  let first: RunResult

  beforeAll(async () => {
    lab = await e2eLab()
    await blankHosts(lab)
    inputs = {
      ...(await lab.inputs([1, 2, 3], VERSION)),
      'commit-probe': '20',
      'cluster-token': 'etcd-cluster-0',
    }
    // These tests check the default key type.
    delete inputs['certificate-key']
    sampler = sampleSecrets(lab, [1, 2, 3])
    first = await run(inputs, { post: true })
    await sampler.stop()
  })

  const ctl = (): string => etcdctl({ url: `https://${lab.hosts[0]?.address}:2379` })

  test('creates a healthy TLS cluster', () => {
    expect(first.log).not.toContain('::error::')
    expect(first.exitCode).toBe(0)
    expect(first.outputs['healthy']).toBe('true')
    expect(first.outputs['changed']).toBe('true')
    expect(first.outputs['failure']).toBe('')
    expect(first.outputs['version']).toBe(VERSION)
    expect(first.post).toEqual({ exitCode: 0, log: 'No temporary files were left on this machine.\n' })
  })

  test('logs the same health lines as kubeasz, in the order of hosts', () => {
    const lines = first.log.split('\n').filter((line) => line.includes(' is healthy: '))
    expect(lines).toHaveLength(3)
    lines.forEach((line, index) => {
      expect(line).toMatch(
        new RegExp(
          `^https://${lab.hosts[index]?.address}:2379 is healthy: successfully committed proposal: took = [0-9.]+(µs|ms|s)$`,
        ),
      )
    })
  })

  test("outputs IDs in etcd's format, latencies, members and the leader", async () => {
    const list = await lab.on(1, `${ctl()} member list`)
    const ids = list
      .trim()
      .split('\n')
      .map((row) => row.split(', ')[0])
    const members = JSON.parse(first.outputs['members'] ?? '') as { id: string; name: string }[]
    expect(new Set(members.map(({ id }) => id))).toEqual(new Set(ids))
    expect(ids).toContain(first.outputs['leader'])
    expect(first.outputs['cluster-id']).toMatch(/^[1-9a-f][0-9a-f]{0,15}$/)
    const latencies = JSON.parse(first.outputs['latencies'] ?? '') as Record<string, number>
    const urls = lab.hosts.slice(0, 3).map(({ address }) => `https://${address}:2379`)
    expect(Object.keys(latencies)).toEqual(urls)
    expect(Number(first.outputs['max-latency-ms'])).toBe(Math.max(...Object.values(latencies)))
    const endpoints = JSON.parse(first.outputs['endpoints'] ?? '') as { isLeader: boolean; name: string }[]
    expect(endpoints.filter(({ isLeader }) => isLeader)).toHaveLength(1)
    expect(endpoints.map(({ name }) => name)).toEqual(lab.hosts.slice(0, 3).map((h) => `etcd-${h.address}`))
    expect(Number(first.outputs['certificate-days-left'])).toBeGreaterThan(3000)
  })

  test('commit-probe reports real commits and leaves no key behind', async () => {
    const latencies = JSON.parse(first.outputs['commit-latencies'] ?? '') as Record<
      string,
      { p50: number; p99: number; max: number }
    >
    expect(Object.keys(latencies)).toHaveLength(3)
    for (const { p50, p99, max } of Object.values(latencies)) {
      expect(p50).toBeGreaterThan(0)
      expect(p99).toBeGreaterThanOrEqual(p50)
      expect(max).toBeGreaterThanOrEqual(p99)
    }
    expect(await lab.on(1, `${ctl()} get --prefix '' --keys-only`)).toBe('')
    expect(Number(await lab.on(1, `${ctl()} get x -w fields | sed -n 's/"Revision" : //p'`))).toBeGreaterThan(
      60,
    )
  })

  test("the unit has kubeasz's lines, but no listener without TLS", async () => {
    const unit = await lab.on(2, 'cat /etc/systemd/system/etcd.service')
    const peers = lab.hosts.slice(0, 3).map((h) => `etcd-${h.address}=https://${h.address}:2380`)
    const lines = documentUnit(lab.hosts[1]!.address, peers.join(',')).map((line) =>
      line.replace(',http://127.0.0.1:2379', ''),
    )
    expect(documentPart(unit)).toEqual(expect.arrayContaining(lines))
    expect(unit).not.toContain('http://127.0.0.1:2379')
  })

  test('etcd runs as its own user in a sandbox that systemd rates as safe', async () => {
    expect((await lab.on(1, 'ps -o user= -C etcd')).trim()).toBe('etcd')
    const score = await lab.on(1, 'systemd-analyze security etcd.service --no-pager | tail -n 1')
    expect(Number(/: ([0-9.]+)/.exec(score)?.[1])).toBeLessThan(2.5)
  })

  test('the key, certificates and data directory get the right modes and owners, and the CA key is not on the host', async () => {
    const stat = await lab.on(
      3,
      'stat -c "%a %U %n" /etc/kubernetes/ssl/etcd-key.pem /etc/kubernetes/ssl/etcd.pem /etc/kubernetes/ssl/ca.pem /var/lib/etcd',
    )
    expect(stat.trim().split('\n')).toEqual([
      '600 etcd /etc/kubernetes/ssl/etcd-key.pem',
      '644 root /etc/kubernetes/ssl/etcd.pem',
      '644 root /etc/kubernetes/ssl/ca.pem',
      '700 etcd /var/lib/etcd',
    ])
    expect((await lab.on(3, 'find / -xdev -name "ca-key*" -not -path "/proc/*"')).trim()).toBe('')
  })

  test('openssl accepts the certificate, which covers only its own member', async () => {
    const certificate = await lab.on(1, 'cat /etc/kubernetes/ssl/etcd.pem')
    const text = await certificateText(certificate, lab.ca.certFile)
    expect(text).toContain(`IP Address:${lab.hosts[0]?.address}`)
    expect(text).not.toContain(`IP Address:${lab.hosts[1]?.address}`)
    expect(text).toContain('TLS Web Server Authentication, TLS Web Client Authentication')
    expect(text).toMatch(/C ?= ?CN, ST ?= ?HangZhou, L ?= ?XS, O ?= ?k8s, OU ?= ?System, CN ?= ?etcd/)
  })

  test('no secret was in the log, in a process list, in a journal or in a temporary file', async () => {
    expect(await secretsSeen(lab, sampler, first.log, [1, 2, 3])).toEqual([])
  })

  test('the summary page shows the result and every member', () => {
    for (const { address } of lab.hosts.slice(0, 3)) expect(first.summary).toContain(address)
    expect(first.summary).toMatch(/healthy/i)
  })

  test('a second run changes nothing: same files, same processes', async () => {
    const before = await hostState(lab, [1, 2, 3])
    const second = await run({ ...inputs, 'commit-probe': '0' })
    expect(second.exitCode).toBe(0)
    expect(second.outputs['changed']).toBe('false')
    expect(second.outputs['healthy']).toBe('true')
    expect(second.outputs['plan-kind']).toBe('none')
    // The member's own data must not be reported as another etcd's.
    expect(second.log).not.toContain('also on this host')
    expect(await hostState(lab, [1, 2, 3])).toEqual(before)
  })

  test('refuses hosts that omit a member, reports the member, and changes nothing', async () => {
    const before = await hostState(lab, [1, 2, 3])
    const [first, second, third] = lab.hosts.map(({ address }) => address)
    const result = await run({ ...inputs, hosts: `${first}\n${second}`, 'allow-even-members': 'true' })
    expect(result.exitCode).toBe(1)
    expect(result.outputs['changed']).toBe('false')
    const unlisted = findingsOf(result).filter(({ kind }) => kind === 'not-in-hosts')
    expect(unlisted.map(({ member }) => member)).toEqual([expect.stringContaining(`etcd-${third} `)])
    expect(await hostState(lab, [1, 2, 3])).toEqual(before)
  })

  test('members come back by themselves after their host was rebooted', async () => {
    await lab.command('reboot', '2')
    const health = await run({ ...inputs, operation: 'health', 'commit-probe': '0' })
    expect(health.exitCode).toBe(0)
    expect(health.outputs['healthy']).toBe('true')
    expect((await lab.on(2, 'systemctl is-enabled etcd')).trim()).toBe('enabled')
  })
})
