import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import { SSHD_ANEW } from '../access/sshd.js'
import { disturbed, killing } from '../support/kill-at.js'
import { LATEST, missingIn } from '../support/lab.js'
import { base64, memberGateway } from '../support/member-gateway.js'
import { type Restorable, restorable } from '../support/restoring.js'
import { shownLog } from '../support/shape.js'
import { readBack } from '../support/writers.js'

const REVOKE = { 'restore-leases': 'revoke' }
const HOLDER = 'the-name-of-the-holder'

describe('a restore of keys with leases', () => {
  let cluster: Restorable
  beforeAll(async () => {
    cluster = await restorable()
  })
  afterAll(() => cluster?.leave())

  /** Writes keys that each have a lease of their own, and takes a snapshot. */
  const backUpWith = async (prefix: string, number: number): Promise<void> => {
    const { ask, close } = memberGateway(cluster.address(1), cluster.client, { timeoutMs: 120_000 })
    const put = async (_: unknown, index: number): Promise<void> => {
      // A client may choose the ID, also one that looks like a flag.
      const { ID: lease } = await ask('/v3/lease/grant', { TTL: 3600, ID: index === 0 ? -Date.now() : 0 })
      await ask('/v3/kv/put', { key: base64(`${prefix}${index}`), value: base64(HOLDER), lease })
    }
    await Promise.all(Array.from({ length: number }, put)).finally(close)
    await cluster.backUp()
  }
  const expectRevoked = async (prefix: string): Promise<void> => {
    await cluster.expectRestored()
    for (const host of cluster.hosts) {
      expect((await readBack(cluster.address(host), cluster.client, prefix)).size).toBe(0)
      expect(await cluster.ctl('lease list', host)).toBe('found 0 leases\n')
    }
  }

  test('lists the leased keys and affected clients, and revokes the leases on request, even without SSH forwarding and after a kill', async () => {
    await backUpWith('/locks/job/', 20)
    await cluster.ctl('put /apisix/routes/1 newer')
    const plan = await cluster.go('', cluster.asking({ operation: 'plan-restore' }))
    expect(plan.warnings.join()).toContain('/locks/job (20 keys)')
    expect(plan.log).toMatch(/clients will notice: .*\/locks\/job \(20 keys\)[^]*clients will notice: APISIX/)
    expect(plan.log).not.toMatch(new RegExp(`Kubernetes|Patroni|${HOLDER}`))

    const settings = '/etc/ssh/sshd_config.d/no-forwarding.conf'
    onTestFinished(async () => void (await cluster.lab.on(1, `rm ${settings} && ${SSHD_ANEW}`)))
    await cluster.lab.on(1, `echo 'AllowTcpForwarding no' >${settings} && ${SSHD_ANEW}`)
    const gates = await openGates(cluster.lab, cluster.hosts)
    const point = { command: 'revoke leases', turn: 2, act: killing({ fate: 'run' }) }
    const killed = await disturbed(
      gates,
      await cluster.inputs('', cluster.asking(REVOKE)),
      point,
      cluster.options,
    )
    await gates.close()
    expect(killed.signal, shownLog(killed)).toBe('SIGKILL')
    expect((await cluster.succeed(cluster.asking(REVOKE))).log).toContain('revoked 20 leases')
    await expectRevoked('/locks/')
    await cluster.expectNothingLeft()
  })

  test('warns if it disables authentication, and lists the users that it removes', async () => {
    for (const user of ['root', 'etcd']) {
      await cluster.ctl(`user add ${user} --no-password`)
      await cluster.ctl(`user grant-role ${user} root`)
    }
    await cluster.ctl('auth enable')
    const { warnings } = await cluster.go('', cluster.asking({ operation: 'plan-restore' }))
    await cluster.ctl('auth disable')
    expect(warnings.join()).toContain('disables authentication')
    expect(warnings.join()).toContain('users that go: etcd, root')
  })

  const revokeMany = async (number: number): Promise<void> => {
    await backUpWith('/registry/events/', number)
    const { log } = await cluster.succeed(cluster.asking(REVOKE))
    expect(log).toContain(`/registry/events (${number} keys)`)
    expect(log).not.toContain('revoked with etcdctl')
    await expectRevoked('/registry/')
  }
  test('revokes hundreds of leases over one connection', () => revokeMany(200))
  test('revokes thousands of leases', { tags: ['long'] }, () => revokeMany(3000))

  test(
    'lists and keeps leased keys with etcd 3.7, whose index has no leases',
    { tags: ['long'] },
    async ({ skip }) => {
      const [, ...versions] = LATEST
      skip(missingIn(cluster.lab, versions).length > 0, 'these releases are not on this machine')
      await backUpWith('/kept/locks/', 100)
      await cluster.succeed(cluster.asking({ version: versions[0] }))
      await cluster.backUp()
      const { warnings } = await cluster.succeed(cluster.asking({ version: versions[1] }))
      expect(warnings.join()).toContain('/kept/locks (100 keys)')
      expect((await readBack(cluster.address(1), cluster.client, '/kept/')).size).toBe(100)
    },
  )
})
