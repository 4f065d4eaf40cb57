import { describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { processes } from '../support/lost-disks.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

/** Makes a host connect to the others from a second address, as happens with a virtual or DHCP address. */
const connectingFrom = (source: string, others: readonly string[]): string =>
  [
    `ip addr add ${source}/24 dev eth0`,
    ...others.map((to) => `ip route replace ${to} dev eth0 src ${source}`),
  ].join(' && ')

/** Waits until the current etcd process has logged `what` this many times. */
const untilLogged = (what: string, times: number): string =>
  `timeout 120 sh -c 'until [ $(journalctl -q --output=cat _PID=$(systemctl show -P MainPID etcd) | grep -c "${what}") -ge ${times} ]; do sleep 0.3; done'`

describe('a member that connects from an address which its certificate lacks', () => {
  let cluster: RunningCluster
  const sourceOf = (address: string, more: number): string =>
    address.replace(/\d+$/, (last) => String(Number(last) + more))
  let source: string

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    const [address = '', ...others] = cluster.addresses
    source = sourceOf(address, 100)
    await cluster.lab.on(1, `${connectingFrom(source, others)} && systemctl restart etcd`)
    // Connections that the others opened to it keep it active for a few seconds.
    await cluster.lab.on(1, untilLogged('peer became inactive', others.length))
    return () => cluster.leave()
  })

  test('is reported with that address, which its own journal does not show', async () => {
    const { name } = cluster
    const result = await cluster.go(VERSION, { 'etcd-args': '--snapshot-count=9000' })
    expect(result.exitCode, shownLog(result)).toBe(1)
    expect(findingsOf(result)).toContainEqual(
      finding('source-address-rejected', name(1), source, 'certificate-sans'),
    )
  })

  test('gets a certificate with that address, without a restart', async () => {
    const before = await processes(cluster)
    const asked = { 'certificate-sans': source }
    passed(await cluster.go(VERSION, asked))
    expect(await processes(cluster)).toEqual(before)
    expect((await cluster.go(VERSION, asked)).outputs).toMatchObject({
      changed: 'false',
      'plan-kind': 'none',
    })
  })

  test('is also repaired if all members are affected and there is no quorum', async () => {
    const { lab, hosts, addresses, name } = cluster
    // Repair the first member before the cluster loses its quorum.
    passed(await cluster.go(VERSION, { 'certificate-sans': source }))
    const sources = addresses.map((address) => sourceOf(address, 150))
    for (const host of hosts) {
      const others = addresses.filter((_, index) => index !== host - 1)
      await lab.on(host, connectingFrom(sources[host - 1]!, others))
    }
    await cluster.onAll('systemctl restart --no-block etcd')
    await cluster.onAll(
      `timeout 120 sh -c 'until [ $(systemctl show -P ActiveState etcd) = activating ]; do sleep 0.3; done'; ${untilLogged('rejected connection', 2)}`,
    )
    const refused = await cluster.go(VERSION, { 'certificate-sans': source })
    for (const host of hosts) {
      expect(findingsOf(refused)).toContainEqual(
        finding('source-address-rejected', name(host), sources[host - 1]!),
      )
    }
    const asked = { 'certificate-sans': [source, ...sources].join('\n') }
    passed(await cluster.go(VERSION, asked))
    expect((await cluster.go(VERSION, asked)).outputs).toMatchObject({
      changed: 'false',
      'plan-kind': 'none',
    })
  })
})
