import { get } from 'node:https'
import { describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { readBack, startWriter } from '../support/writers.js'

describe('the peer port', () => {
  let cluster: RunningCluster

  shareUntilFailure(async () => {
    cluster = await runningCluster(3, VERSION, { 'certificate-key': 'ecdsa-p256' })
    return () => cluster.leave()
  })

  /** Returns for each member whether it serves the client of the tests at its peer port. */
  const servesClient = (): Promise<readonly boolean[]> =>
    Promise.all(
      cluster.addresses.map(
        (host) =>
          new Promise<boolean>((resolve, reject) => {
            get({ host, port: 2380, path: '/members', agent: false, ...cluster.client }, (response) =>
              resolve(response.resume().statusCode === 200),
            ).on('error', (error) => (/bad certificate/.test(error.message) ? resolve(false) : reject(error)))
          }),
      ),
    )
  const admitted = () => cluster.onAll("pgrep -ax etcd | grep -o 'allowed-cn=[^ ]*' || true")
  const thrice = <T>(value: T): readonly T[] => [value, value, value]

  test("of a new cluster rejects client certificates, and no client certificate gets the members' CN", async () => {
    expect(await readBack(cluster.addresses[0]!, cluster.client, 'none/')).toEqual(new Map())
    expect(await servesClient()).toEqual(thrice(false))
    for (const operation of ['plan', 'health']) {
      const result = await cluster.go(VERSION, { operation, 'client-certificates': 'etcd=/run/never' })
      expect(kindsOf(result), shownLog(result)).toEqual(['client-named-like-members'])
    }
  })

  test('switches to a new common name in one approved run, without failing a write', async () => {
    const { addresses, client: tls } = cluster
    const inputs = { 'certificate-subject': 'O=ours,CN=our members' }
    const plan = await cluster.go(VERSION, { ...inputs, operation: 'plan' })
    const writer = startWriter({ prefix: 'name/', addresses, tls, everyMs: 50, patienceMs: 5000 })
    const result = await cluster.go(VERSION, { ...inputs, 'expect-plan': plan.outputs['plan-digest']! })
    const { acknowledged, failed } = await writer.stop()
    passed(result)
    expect(failed).toEqual([])
    expect((await readBack(addresses[0]!, tls, 'name/')).size).toBe(acknowledged.length)
    expect(await admitted()).toEqual(thrice('allowed-cn=our'))
    expect(await servesClient()).toEqual(thrice(false))
    expect((await cluster.go(VERSION, { operation: 'plan' })).outputs['plan-kind']).toBe('none')
  })

  test('accepts the common name that a restore sets', { tags: ['long'] }, async () => {
    const backup = await cluster.go(VERSION, { operation: 'backup' })
    const restore = { operation: 'restore', 'restore-from': 'latest', confirm: backup.outputs['cluster-id']! }
    passed(await cluster.go(VERSION, { ...restore, 'certificate-subject': 'CN=etcd' }))
    expect(await admitted()).toEqual(thrice('allowed-cn=etcd'))
  })

  test(
    "keeps accepting client certificates if its unit allows them, until the flag from the plan's warning is set",
    { tags: ['long'] },
    async () => {
      const named = { 'certificate-subject': 'CN=etcd' }
      passed(await cluster.go(VERSION, named))
      const withoutFlag = String.raw`sed -zi 's/ \\\n *--peer-cert-allowed-cn=etcd//' /etc/systemd/system/etcd.service`
      await cluster.onAll(`${withoutFlag} && systemctl daemon-reload && systemctl restart etcd`)
      expect(await servesClient()).toEqual(thrice(true))
      const plan = async () => reportOf(await cluster.go(VERSION, { operation: 'plan' })).plan
      expect(await plan()).toMatchObject({ stages: [] })
      expect(JSON.stringify(await plan())).not.toContain('allowed-cn')
      await cluster.lab.on(1, `${etcdctl(cluster.lab, 1)} user add app --no-password`)
      const [flag = ''] = /--peer-cert-allowed-cn=\w+/.exec(JSON.stringify(await plan())) ?? []
      passed(await cluster.go(VERSION, { 'etcd-args': flag }))
      expect(await servesClient()).toEqual(thrice(false))
      expect(await plan()).toMatchObject({ stages: [] })
    },
  )
})
