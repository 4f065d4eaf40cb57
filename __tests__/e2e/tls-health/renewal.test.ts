import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test, vi } from 'vitest'
import { start } from '../../../lab/runner.js'
import { membersIn } from '../../../src/plan/stage.js'
import { downtimes } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { expiredPair } from '../support/openssl.js'
import { turnsIn } from '../support/readable-log.js'
import { failed } from '../support/refusal.js'
import { expectUndisturbed, watch } from '../support/roll-watch.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const HOSTS = [1, 2, 3]
const SSL = '/etc/kubernetes/ssl'
const SERIAL = `sha256sum <${SSL}/etcd.pem`
/** Returns a shell command that waits up to a minute for `line` to succeed. */
const until = (line: string): string => `timeout 60 sh -c 'until ${line}; do sleep 0.2; done'`
/** Restarts etcd, and waits for the new process. */
const RESTARTED =
  'export old="$(systemctl show -p ExecMainStartTimestampMonotonic etcd)"; systemctl restart --no-block etcd; ' +
  until('[ "$(systemctl show -p ExecMainStartTimestampMonotonic etcd)" != "$old" ]')
/** etcd has read its certificate and key, and waits for its peers. */
const WAITS_FOR_PEERS = until('ss -Hltn | grep -q ":2380 "')
/** etcd has exited because of its certificate or key. */
const HAS_ENDED = until('systemctl show -P SubState etcd | grep -Eqx "auto-restart|failed"')
const PROCESS = 'systemctl show -p MainPID -p ExecMainStartTimestampMonotonic etcd'

let cluster: RunningCluster

/** Replaces a member's certificate and key, keeping the files' owner. */
const installCertificate = async (
  host: number,
  pair: { readonly certificate: string; readonly key: string },
): Promise<void> => {
  const coded = (text: string): string => Buffer.from(text).toString('base64')
  await cluster.lab.on(
    host,
    `cd ${SSL} && echo ${coded(pair.key)} | base64 -d >etcd-key.pem && echo ${coded(pair.certificate)} | base64 -d >etcd.pem`,
  )
}

const expectBack = async (processes: readonly string[] | undefined): Promise<void> => {
  await expect.poll(cluster.versions, { timeout: 20_000 }).toEqual([VERSION, VERSION, VERSION])
  if (processes) expect(await cluster.onAll(PROCESS)).toEqual(processes)
  await cluster.expectClean()
}

describe('certificates of three members', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(HOSTS.length, VERSION)
    return () => cluster.leave()
  })

  test('are renewed one at a time under writes, the leader last, without a restart', async () => {
    const processes = await cluster.onAll(PROCESS)
    const before = await cluster.onAll(SERIAL)
    const leader = await cluster.leaderNow()
    const watched = await watch(
      cluster,
      () => cluster.go(VERSION, { 'certificate-sans': 'one.example.com' }),
      { answerMs: 20_000, patienceMs: 20_000 },
    )
    expectUndisturbed('a renewal', watched)
    // Slow members are waited for, so a missing answer means a refused connection.
    expect(watched.samples.flatMap(downtimes)).toEqual([])
    const refusals = watched.pinned.flatMap(({ failed }) => failed)
    expect(refusals.filter((why) => /certificate|tls|ssl|ECONN|EPROTO|socket/i.test(why))).toEqual([])
    const after = await cluster.onAll(SERIAL)
    for (const host of HOSTS) expect(after[host - 1]).not.toBe(before[host - 1])
    const renewed = turnsIn(watched.result).flatMap(({ member, said }) =>
      said.includes('accepted and confirmed') ? member : [],
    )
    expect([...renewed].sort()).toEqual(HOSTS.map(cluster.name).sort())
    // Leadership may have moved meanwhile.
    if ((await cluster.leaderNow()) === leader) {
      expect(renewed).toEqual([...HOSTS.filter((host) => host !== leader), leader].map(cluster.name))
    }
    await expectBack(processes)
  })

  test('are renewed without a quorum if all have expired, and the members recover without a restart', async () => {
    for (const host of HOSTS)
      await installCertificate(host, await expiredPair(cluster.lab, cluster.addresses[host - 1]!))
    await cluster.onAll(`${RESTARTED}; ${WAITS_FOR_PEERS}`)
    const processes = await cluster.onAll(PROCESS)
    const planned = await cluster.go(VERSION, { operation: 'plan' })
    expect(planned.errors).toEqual([])
    const { first, stages = [] } = reportOf(planned).plan ?? {}
    expect(first, 'the plan only brings members back').toBe(true)
    expect([...membersIn(stages, 'certificates')].sort()).toEqual(HOSTS.map(cluster.name).sort())
    passed(await cluster.go(VERSION))
    await expectBack(processes)
  })

  test.each([[[2]], [HOSTS]])(
    'are renewed without a restart if they do not match their keys on hosts %j',
    { tags: ['long'] },
    async (hosts) => {
      const processes = await cluster.onAll(PROCESS)
      const { key } = await expiredPair(cluster.lab, cluster.addresses[0]!)
      for (const host of hosts) await cluster.lab.on(host, `echo '${key}' >${SSL}/etcd-key.pem`)
      passed(await cluster.go(VERSION))
      await expectBack(processes)
    },
  )

  test(
    'are renewed if a mismatched key made the members exit, and the members are started',
    { tags: ['long'] },
    async () => {
      const { key } = await expiredPair(cluster.lab, cluster.addresses[0]!)
      for (const host of HOSTS) await cluster.lab.on(host, `echo '${key}' >${SSL}/etcd-key.pem`)
      await cluster.onAll(`${RESTARTED}; ${HAS_ENDED}`)
      passed(await cluster.go(VERSION))
      await expectBack(undefined)
    },
  )

  test.each([
    ['new certificate staged', 0],
    ['accepted and confirmed', 0],
    ['accepted and confirmed', 900],
  ] as const)(
    'are renewed by the next run after a kill (at "%s" plus %d ms)',
    { tags: ['long'] },
    async (text, afterMs) => {
      const processes = await cluster.onAll(PROCESS)
      const sans = { 'certificate-sans': `${text.replaceAll(' ', '-')}-${afterMs}.example.com`, soak: '2s' }
      const started = await start(await cluster.inputs(VERSION, sans), { ...cluster.options, post: false })
      await started.sees(text)
      await sleep(afterMs)
      started.signal('SIGKILL')
      expect((await started.done).signal).toBe('SIGKILL')
      passed(await cluster.go(VERSION, sans))
      const texts = await cluster.onAll(`openssl x509 -in ${SSL}/etcd.pem -noout -ext subjectAltName`)
      for (const text of texts) expect(text).toContain(sans['certificate-sans'])
      // The killed run's canary key stays until its one-minute lease expires, which a new leader restarts.
      await vi.waitFor(() => expectBack(processes), { timeout: 150_000, interval: 1000 })
    },
  )

  test('are rolled back if a peer rejects the first new one, and the others are not touched', async () => {
    const [old, young] = await Promise.all(
      [cluster.lab.ca.certFile, cluster.lab.ca.ecdsaCertFile].map((file) => readFile(file, 'utf8')),
    )
    const bundle = { 'ca-cert': `${old}${young}` }
    passed(await cluster.go(VERSION, bundle))
    // Host 3 has had the bundle on disk since before its process started, but that process read only the old
    // CA.
    const ca = `${SSL}/ca.pem`
    await cluster.lab.on(
      3,
      `sed '/END/q' ${ca} >/run/old.pem; mount --bind /run/old.pem ${ca}; systemctl restart etcd; umount ${ca}; systemctl is-active etcd`,
    )
    const processes = await cluster.onAll(PROCESS)
    const before = await cluster.onAll(SERIAL)
    const leader = await cluster.leaderNow()
    const key = {
      ...bundle,
      'ca-key': await readFile(cluster.lab.ca.ecdsaKeyFile, 'utf8'),
      'ca-rotation': 'finish',
    }
    const result = failed(await cluster.go(VERSION, key))
    const { where, what, why, state } = reportOf(result).failed ?? {}
    expect(what).toContain('certificate is rejected')
    expect(why).toContain(`peer of ${cluster.name(3)}`)
    // Leadership may have moved by the time that the run chose the order.
    const mayBeFirst = (await cluster.leaderNow()) === leader ? [leader === 1 ? 2 : 1] : [1, 2]
    expect(mayBeFirst.map(cluster.name)).toContain(where)
    expect(state).toMatch(/rolled back and is healthy.*not touched: /)
    expect(result.log).not.toContain('accepted and confirmed')
    expect(await cluster.onAll(SERIAL)).toEqual(before)
    await expectBack(processes)

    await cluster.lab.on(3, 'systemctl restart etcd')
    passed(await cluster.go(VERSION, key))
    for (const host of HOSTS) expect((await cluster.onAll(SERIAL))[host - 1]).not.toBe(before[host - 1])
  })
})
