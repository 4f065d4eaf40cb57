import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'

describe('a deploy to hosts that are not ready for etcd', () => {
  let lab: Lab
  let address: (host: number) => string

  beforeAll(async () => {
    lab = await e2eLab()
    address = (host) => lab.hosts[host - 1]?.address ?? ''
    await blankHosts(lab)
  })

  test('reports the problems of all hosts at once, before the first change', async () => {
    // A bogus ARP entry loses packets silently, like a firewall that drops them.
    const nobody = `${address(1)} lladdr 02:00:00:00:00:01 dev eth0`
    onTestFinished(async () => {
      await lab.on(5, `ip neigh del ${nobody} || true`)
      await blankHosts(lab)
    })
    await Promise.all([
      lab.command('occupy', '1', '2379'),
      lab.on(1, 'mkdir /var/lib/etcd && echo mine >/var/lib/etcd/notes'),
      lab.command('occupy', '2', '2380'),
      lab.command('occupy', '2', '2381', '127.0.0.1'),
      lab.command('clock', '3', '+1h'),
      lab.on(3, 'mkdir -p /etc/kubernetes').then(() => lab.command('readonly', '3', '/etc/kubernetes')),
      lab.command('readonly', '4', '/opt'),
      lab.command('tmpfs', '4', '/var/lib/etcd', '16M'),
      lab.command('tmpfs', '5', '/opt/kube', '16M'),
      lab.on(5, `systemctl mask etcd && ip neigh replace ${nobody} nud permanent`),
    ])
    const result = await refused(lab, await lab.inputs([1, 2, 3, 4, 5], VERSION), [1, 2, 3, 4, 5])

    const has = (host: number, kind: string, ...facts: readonly string[]): void =>
      expect(findingsOf(result)).toContainEqual(finding(kind, `etcd-${address(host)}`, ...facts))
    has(1, 'port-in-use', '2379', 'systemd-socket')
    has(1, 'directory-not-empty', '/var/lib/etcd')
    has(2, 'port-in-use', '2380', 'systemd-socket')
    has(2, 'port-in-use', '2381', 'systemd-socket')
    has(3, 'clock-skew', 'ahead')
    expect(result.failure).toMatch(/60 min|59 min 5\ds/)
    has(3, 'not-writable', '/etc/kubernetes/ssl')
    has(4, 'not-writable', '/opt/kube/bin')
    has(4, 'no-space', '/var/lib/etcd', '16 MiB', '512 MiB')
    has(5, 'no-space', '/opt/kube/bin', '16 MiB', '200 MiB')
    has(5, 'unit-masked', 'etcd.service')
    has(5, 'peer-unreachable', `https://${address(1)}:2380`)
    has(1, 'peer-unreachable', `https://${address(5)}:2380`)
    expect(result.tookMs).toBeLessThan(60_000)
  })
})
