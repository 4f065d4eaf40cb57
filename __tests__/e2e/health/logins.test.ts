import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { RunResult } from '../../../lab/runner.js'
import { longUnless } from '../../long.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, newestIn, VERSION } from '../support/lab.js'
import { expiredPair } from '../support/openssl.js'
import { passed } from '../support/shape.js'
import { CHECK_MODES, deployForChecks, type LoginCluster, MEMBER_HOSTS } from './login-cluster.js'

let lab: Lab

const GET_METRICS = `bash -c 'exec 3<>/dev/tcp/127.0.0.1/2381; printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3; cat <&3'`

const loginCounters = (): Promise<number[]> =>
  Promise.all(
    MEMBER_HOSTS.map(async (host) => {
      const line = await lab.on(host, `${GET_METRICS} | grep '^grpc_server_started_total.*"Authenticate"'`)
      return Number(line.split(' ').at(-1))
    }),
  )

const countLogins = async (check: () => Promise<RunResult>) => {
  const before = await loginCounters()
  const result = await check()
  return { result, logins: (await loginCounters()).map((count, index) => count - before[index]!) }
}

for (const isNewest of [true, false]) {
  describe(
    `health with a password on ${isNewest ? 'the newest etcd' : VERSION}`,
    longUnless(isNewest),
    () => {
      let cluster: LoginCluster
      let version: string
      beforeAll(async () => {
        lab = await e2eLab()
        version = isNewest ? newestIn(lab) : VERSION
        cluster = await deployForChecks(lab, version, true)
        return cluster.cleanUp
      })

      test('logs in at each endpoint once for its queries, and with one etcdctl for its keys', async () => {
        const { result, logins } = await countLogins(() => cluster.check('endpoints'))
        passed(result)
        expect(logins).toEqual([2, 2, 2])
      })

      test('logs in on the hosts only for the commands that need it', async () => {
        const { result, logins } = await countLogins(() => cluster.check('hosts'))
        passed(result)
        // The read and the keys. In 3.5.30 also the status, for which its etcdctl logs in twice. Those
        // logins are raft entries. A follower that answers after the leader then seems to be ahead of it, and
        // the data comparison asks every member for its status once more.
        const counts = version === VERSION ? [4, 6] : [2]
        expect(counts.map((count) => MEMBER_HOSTS.map(() => count))).toContainEqual(logins)
      })

      test.each(CHECK_MODES)('reports a wrong password when checking by %s', async (mode) => {
        const result = await cluster.check(mode, { 'etcd-password': 'not-the-password' })
        expect(kindsOf(result)).toEqual(['authentication'])
        expect(reportOf(result).next).toContain('etcd-password its password')
      })

      test.each(CHECK_MODES)(
        'does not report a frozen member as a login failure when checking by %s',
        async (mode) => {
          await lab.on(3, 'systemctl kill -s STOP etcd')
          onTestFinished(async () => void (await lab.on(3, 'systemctl kill -s CONT etcd')))
          const result = await cluster.check(mode, { 'health-timeout': '5s' })
          expect(result.outputs['failure']).toMatch(
            new RegExp(`${lab.hosts[2]!.address}:2379\\)? is unhealthy`),
          )
        },
      )

      test('advises a deploy for an expired certificate at an endpoint', async () => {
        const { certificate, key } = await expiredPair(lab, lab.hosts[0]!.address)
        await lab.on(
          1,
          `cd /etc/kubernetes/ssl; echo '${certificate}' >etcd.pem; echo '${key}' >etcd-key.pem; sleep 1`,
        )
        const result = await cluster.check('endpoints', { 'health-timeout': '1s' })
        expect(kindsOf(result)).toContain('certificates')
        expect(reportOf(result).next).toContain('deploy with ca-cert and ca-key')
        expect(result.summary).toContain('a certificate has expired')
      })
    },
  )
}
