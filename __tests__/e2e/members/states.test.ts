import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { expiredPair } from '../support/openssl.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const SSL = '/etc/kubernetes/ssl'

/**
 * States from docs/develop/states.md that no other test covers on real hosts. An ordinary deploy repairs
 * each.
 */
describe('a deploy that repairs one member of three', () => {
  let cluster: RunningCluster

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION)
    return () => cluster.leave()
  })

  const isWhole = async (): Promise<string> => {
    const result = await cluster.go(VERSION)
    passed(result)
    expect(await cluster.versions()).toEqual([VERSION, VERSION, VERSION])
    expect((await cluster.go(VERSION)).outputs['changed']).toBe('false')
    return result.log
  }

  test('replaces certificates from another CA', async () => {
    const names = `subjectAltName=IP:${cluster.addresses[2]},IP:127.0.0.1,DNS:localhost`
    await cluster.lab.on(
      3,
      `cd ${SSL} && openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=other -addext ${names} ` +
        '-keyout new-key.pem -out ca.pem 2>/dev/null && cat new-key.pem >etcd-key.pem && rm new-key.pem && ' +
        'cat ca.pem >etcd.pem && systemctl restart --no-block etcd && sleep 1',
    )
    await isWhole()
  })

  test('renews an expired certificate before it replaces another member with an empty disk', async () => {
    const { certificate, key } = await expiredPair(cluster.lab, cluster.addresses[1]!)
    await cluster.lab.on(2, `echo '${key}' >${SSL}/etcd-key.pem; echo '${certificate}' >${SSL}/etcd.pem`)
    await cluster.lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
    // The disk may be a new one, so it is measured again.
    expect(await isWhole()).toMatch(/disk .*[\d.]+ ms \(p50\), [\d.]+ ms \(p99\)/)
  })

  test("refuses to start a member with a copy of another member's data, and replaces it once the copy is gone", async () => {
    const { lab, addresses } = cluster
    await lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
    await lab.on(2, 'systemctl stop etcd')
    const dataOn = (host: number): string => join(lab.dir, `hosts/${host}/root/var/lib/etcd/member`)
    await cp(dataOn(2), dataOn(3), { recursive: true })
    await lab.on(3, 'chown -R etcd: /var/lib/etcd/member')
    await lab.on(2, 'systemctl start etcd')
    const refused = await cluster.go(VERSION)
    expect(findingsOf(refused)).toContainEqual(
      finding('data-copied', cluster.name(3), cluster.name(2), `https://${addresses[1]}:2380`),
    )
    expect(refused.outputs['changed']).toBe('false')
    await lab.on(3, 'mv /var/lib/etcd/member /root/copy')
    await isWhole()
  })
})
