import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { membersIn } from '../../../src/plan/stage.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, newestIn, OLD, BEST_OF_35, VERSION } from '../support/lab.js'
import { failed, refused } from '../support/refusal.js'
import { etcdctl, HOSTS, mainPids, servesOn } from '../support/roll-faults.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'

/**
 * With TLS 1.2, the served certificate must be read from a failed handshake, because members ask for a client
 * certificate before it completes.
 */
const TLS12 = { 'etcd-args': '--tls-max-version=TLS1.2' }

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>

const inputsFor = async (
  version: string,
  more: Readonly<Record<string, string>>,
  hosts: readonly number[],
) => ({
  ...(await lab.inputs(hosts, version)),
  soak: '0s',
  'health-timeout': '30s',
  ...more,
})
const go = async (
  version: string,
  more: Readonly<Record<string, string>> = {},
  hosts: readonly number[] = HOSTS,
): Promise<RunResult> => run(await inputsFor(version, more, hosts), cache.options)
/** Returns the findings of a run that has to be refused. */
const refuses = async (version: string, more: Readonly<Record<string, string>> = {}, hosts = HOSTS) =>
  findingsOf(await refused(lab, await inputsFor(version, more, hosts), hosts))
const unreachable = (...facts: readonly string[]): unknown =>
  finding('release-unreachable', undefined, ...facts)
const onAll = (line: string): Promise<readonly string[]> =>
  Promise.all(HOSTS.map((host) => lab.on(host, line)))
/** etcdctl's own status of each member, from the first host. */
const statuses = async (): Promise<readonly Record<string, unknown>[]> =>
  Promise.all(
    HOSTS.map(async (host) => {
      const [row] = JSON.parse(await lab.on(1, `${etcdctl(lab, host)} endpoint status -w json`)) as [
        { Status: Record<string, unknown> },
      ]
      return row.Status
    }),
  )
/** Upgrades the three members to 3.5, unless they have left 3.4 already. */
const leave34 = async (): Promise<void> => {
  if ((await statuses()).some(({ version }) => version === OLD)) passed(await go(VERSION, TLS12))
}
/** Requests /health on the metrics port `times` times, as monitoring would. */
const pollHealth = (host: number, times: number): Promise<string> =>
  lab.on(
    host,
    `bash -c 'for i in $(seq ${times}); do exec 3<>/dev/tcp/127.0.0.1/2381; printf "GET /health HTTP/1.0\\r\\n\\r\\n" >&3; grep -q true <&3 || exit 1; exec 3>&-; done'`,
  )

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
})
afterAll(() => cache?.remove())

describe('a cluster of three that starts on 3.4', () => {
  shareUntilFailure(async () => {
    await blankHosts(lab)
    passed(await go(OLD))
    await lab.on(1, `${etcdctl(lab, 1)} put kept 'since before'`)
  })

  test('is upgraded to 3.5 only while authentication is off, and keeps its users', async () => {
    const at = etcdctl(lab, 1)
    await lab.on(
      1,
      `for user in root etcd; do ${at} user add $user:pw; ${at} user grant-role $user root; done; ${at} auth enable`,
    )
    expect(await refuses(VERSION)).toContainEqual(unreachable('authentication: false'))

    passed(await go(OLD, { authentication: 'false' }))
    passed(await go(VERSION, { ...TLS12, authentication: 'true' }))
    expect(await lab.on(1, `${at} auth status`)).toContain('Status: true')
    await servesOn(lab, HOSTS)
    expect(await lab.on(1, `${at} user list`)).toBe('etcd\nroot\n')
    await lab.on(1, `${at} auth disable`)
  })

  test('is left unchanged if etcd does not know a flag or rejects its value', async () => {
    await leave34()
    const before = await mainPids(lab)
    const goWith = async (flag: string) =>
      failed(await go(VERSION, { 'etcd-args': `${TLS12['etcd-args']}\n${flag}` })).failure
    expect(await goWith('--no-such-flag=1')).toMatch(/etcd-args "--no-such-flag" is not a flag.* 3\.5/)
    expect(await goWith('--max-wals=many')).toContain('"--max-wals=many" is not a whole number')
    // Only etcd's own URL parser finds the invalid character.
    const failure = await goWith('--cors=http://a^b:80')
    expect(failure).toContain(`${VERSION} rejects the flags`)
    expect(failure).toContain('invalid value "http://a^b:80" for flag --cors')
    expect(failure).toContain('no member was restarted')
    expect(await mainPids(lab)).toEqual(before)
    expect(await onAll('ls -A /var/lib/etcd-deploy/etcd/next 2>/dev/null || true')).toEqual(['', '', ''])
    expect(await onAll('grep -c such-flag /etc/systemd/system/etcd.service || true')).toEqual([
      '0\n',
      '0\n',
      '0\n',
    ])
  })

  test('gets a new certificate without a restart if a key no longer matches', async () => {
    await leave34()
    const before = await mainPids(lab)
    const key = '/etc/kubernetes/ssl/etcd-key.pem'
    await lab.on(2, `openssl genrsa -out /root/key 2048 2>/dev/null && cat /root/key >${key} && rm /root/key`)
    const result = await go(VERSION, TLS12)
    passed(result)
    expect(result.log).toContain(`${lab.hosts[1]!.address}:2379 aborts every TLS handshake`)
    expect(membersIn(reportOf(result).plan?.stages ?? [], 'certificates', 'late-certificates')).toEqual([
      `etcd-${lab.hosts[1]!.address}`,
    ])
    expect(await mainPids(lab)).toEqual(before)
    await servesOn(lab, HOSTS)
  })

  test(
    'is upgraded on to 3.6 at once, although nothing was written in between',
    { tags: ['long'] },
    async (context) => {
      const newest = newestIn(lab)
      if (newest === VERSION) return context.skip()
      await leave34()
      const planned = await go(newest, { operation: 'plan' })
      expect(planned.log).toMatch(/v2 API.*etcdutl of 3\.5\.32/)
      passed(await go(newest))
      expect((await statuses()).map(({ version }) => version)).toEqual(HOSTS.map(() => newest))
      // The previous release is kept for a rollback, and the one before it is deleted.
      const stores = await onAll('ls /opt/kube/bin/.etcd | cut -d- -f1 | tr "\\n" " "')
      expect(stores).toEqual(HOSTS.map(() => `v${VERSION} v${newest} `))
      await servesOn(lab, HOSTS)
    },
  )

  test(
    'is downgraded to 3.5 after the downgrade was enabled by hand',
    { tags: ['long'] },
    async (context) => {
      const newest = newestIn(lab)
      if (newest === VERSION) return context.skip()
      await leave34()
      passed(await go(newest))
      expect(await refuses(VERSION)).toContainEqual(unreachable('allow-downgrade'))

      const at = etcdctl(lab, 1)
      await lab.on(1, `${at} downgrade validate 3.5 && ${at} downgrade enable 3.5`)
      const ready = async () =>
        (await statuses()).filter(({ storageVersion }) => storageVersion === '3.5.0').length
      await expect.poll(ready, { timeout: 30_000 }).toBe(3)
      expect(await refuses(newest, { 'etcd-args': '--max-wals=4' })).toContainEqual(
        unreachable('3.5', 'etcdctl downgrade cancel'),
      )
      const result = await go(VERSION)
      passed(result)
      expect(result.log).toMatch(/downgrade to 3\.5.*data is ready/)
      expect((await statuses()).map(({ version }) => version)).toEqual(HOSTS.map(() => VERSION))
      await servesOn(lab, HOSTS)
    },
  )
})

describe('a single member', { tags: ['long'] }, () => {
  const ALONE = [4]
  const alone = { 'allow-downtime': 'true' }

  test('is upgraded from 3.4 to 3.6 although /health requests on 3.4 left v2 entries in its raft log', async (context) => {
    const newest = newestIn(lab)
    if (newest === VERSION || lab.mirror.archives[BEST_OF_35] === undefined) return context.skip()
    await blankHosts(lab, [4])
    passed(await go(OLD, {}, ALONE))
    await pollHealth(4, 3)
    expect(await refuses(BEST_OF_35, {}, ALONE)).toContainEqual(
      finding('downtime-not-allowed', undefined, '1 voter'),
    )
    passed(await go(BEST_OF_35, alone, ALONE))

    const result = await go(newest, alone, ALONE)
    passed(result)
    expect(shownLog(result)).toMatch(/1 voter.*writes stop once.* 30\.0 s/)
    expect(result.log).toContain('the log has requests of the v2 API')
    expect(await lab.on(4, 'systemctl cat etcd')).toContain('--snapshot-count=50000')
  })
})
