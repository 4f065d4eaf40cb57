import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { uncheckedItems } from '../../../src/health/verdict.js'
import { SSHD_ANEW } from '../access/sshd.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { endpointInputs } from '../support/endpoints.js'
import { addHealthLogin } from '../support/example-settings.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

type More = Readonly<Record<string, string>>

let at: RunningCluster
let deployed: Record<string, string>

beforeAll(async () => {
  at = await runningCluster(3, VERSION)
  deployed = await at.inputs(VERSION)
  for (const host of at.hosts) await at.lab.command('user', String(host), 'plain')
  await addHealthLogin(at.lab, at.hosts)
})
afterAll(() => at.leave())

const uncheckedIn = (result: RunResult): readonly string[] =>
  [...new Set((reportOf(result).verdict?.unchecked ?? []).map(({ kind }) => kind))].sort()

/** The rules that need root on a member's host. */
const ON_HOST = [
  'boot',
  'clock',
  'data-missing',
  'disk-full',
  'frozen',
  'recent-outage',
  'restarts',
  'settings',
  'slow-link',
  'stopped',
]

/** Checks that each unchecked item in the report also appears in the log and on the summary page. */
const expectGapsShown = (result: RunResult): void => {
  const page = result.summary.replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
  for (const text of uncheckedItems(reportOf(result).verdict!)) {
    expect(shownLog(result)).toContain(`not checked: ${text}`)
    expect(page.replaceAll('\\', '')).toContain(text)
  }
}

/** Raises the alarm NOSPACE until the test ends, by giving the first member a tiny quota for a moment. */
const raiseNoSpace = async (login = ''): Promise<void> => {
  const ctl = `${etcdctl(at.lab, 1)} ${login}`
  await at.lab.on(
    1,
    `cp -p /etc/systemd/system/etcd.service /root/unit
    sed -i 's/--quota-backend-bytes=[0-9]*/--quota-backend-bytes=1/' /etc/systemd/system/etcd.service
    systemctl daemon-reload; systemctl restart etcd; ${ctl} put full yes 2>&1 || true
    cp -p /root/unit /etc/systemd/system/etcd.service
    systemctl daemon-reload; systemctl restart etcd`,
  )
  onTestFinished(async () => void (await at.lab.on(1, `${ctl} alarm disarm`)))
}

describe('health over SSH without root', () => {
  const health = (user: string, more: More = {}): Promise<RunResult> =>
    run(
      {
        ...deployed,
        operation: 'health',
        'ssh-user': user,
        'ca-cert': '',
        'ca-key': '',
        'health-timeout': '20s',
        ...more,
      },
      at.options,
    )
  const HURRIED = { 'health-timeout': '1s' }

  test.each([
    ['a login without sudo', 'plain'],
    ['a key that may only forward to one port', 'etcd-health'],
  ])('passes with %s, and lists what it could not check', async (_, user) => {
    const result = await health(user)
    passed(result)
    expect(result.warnings.filter((text) => !text.includes(VERSION))).toEqual([])
    const leader = reportOf(result).verdict?.endpoints.find(({ isLeader }) => isLeader)
    expect(leader?.name).toBe(at.name(await at.leaderNow()))
    expect(result.outputs).toMatchObject({ version: VERSION, leader: leader?.memberId, 'cluster-id': '' })
    expect(await at.lab.on(1, `${etcdctl(at.lab, 1)} member list`)).toContain(`${leader?.memberId}, started`)
    expect(uncheckedIn(result)).toEqual(
      [
        ...ON_HOST,
        'client-port',
        'certificates',
        'cluster',
        'members',
        'data',
        'raft',
        'peer-link',
        'writes',
      ].sort(),
    )
    expectGapsShown(result)
  })

  test('refuses inputs that need root, instead of ignoring them', async () => {
    const result = failed(
      await health('etcd-health', { 'max-snapshot-age': '26h', 'expect-cluster-id': 'abc' }),
    )
    expect(kindsOf(result)).toEqual(['needs-root'])
    expect(reportOf(result).next).toMatch(/expect-cluster-id.*max-snapshot-age/)
  })

  test('requires metrics-urls if service-name suggests a second cluster on the hosts', async () => {
    const second = { 'service-name': 'etcd2' }
    expect(reportOf(failed(await health('etcd-health', second))).next).toMatch(
      /^leave out both .* set metrics-urls/,
    )
    const port = { ...second, 'metrics-urls': 'http://127.0.0.1:2382', ...HURRIED }
    const mute = failed(await health('plain', port))
    expect(mute.failure).toMatch(/serves no metrics at http:\/\/127.0.0.1:2382.*cannot be checked/s)
    expect(mute.log).not.toContain('is unhealthy')
  })

  test('fails if hosts omits a member', async () => {
    const hosts = (deployed['hosts'] ?? '').split('\n').slice(0, 2).join('\n')
    expect(kindsOf(failed(await health('etcd-health', { hosts, ...HURRIED })))).toContain('members')
  })

  test('fails for a stopped member, and for the last running one after quorum loss', async () => {
    onTestFinished(async () => {
      await at.onAll('systemctl start etcd')
    })
    await at.lab.on(3, 'systemctl stop etcd')
    const one = failed(await health('etcd-health', HURRIED))
    expect(one.failure).toMatch(new RegExp(`${at.name(3)} \\(.*\\) is unhealthy: nothing listens there`))
    await at.lab.on(2, 'systemctl stop etcd')
    const two = failed(await health('etcd-health', HURRIED))
    expect(reportOf(two).verdict?.endpoints.map(({ healthy }) => healthy)).toEqual([false, false, false])
  })

  test('fails on an alarm', async () => {
    await raiseNoSpace()
    const result = failed(await health('etcd-health', { 'health-timeout': '5s' }))
    expect(kindsOf(result)).toEqual(['alarm'])
    expect(reportOf(result).next).toContain('recover-space')
  })

  test('reports disabled SSH forwarding instead of an unhealthy member, and the advice works', async () => {
    const file = '/etc/ssh/sshd_config.d/00-test.conf'
    const allow = (): Promise<string> => at.lab.on(2, `rm -f ${file}; ${SSHD_ANEW}`)
    onTestFinished(async () => void (await allow()))
    await at.lab.on(2, `echo 'AllowTcpForwarding no' >${file}; ${SSHD_ANEW}`)
    const result = failed(await health('plain'))
    expect(kindsOf(result)).toEqual(['no-forwarding'])
    expect(result.failure).toMatch(/cannot be checked.*AllowTcpForwarding/)
    expect(shownLog(result)).not.toContain('unhealthy')
    await allow()
    passed(await health('plain'))
  })

  test('one host with sudo checks every endpoint, and lists the other hosts as not checked', async () => {
    await at.lab.command('sudoer', '1', 'plain')
    onTestFinished(async () => void (await at.lab.command('user', '1', 'plain')))
    const result = await health('plain')
    passed(result)
    expect(uncheckedIn(result)).toEqual(expect.arrayContaining(ON_HOST))
    for (const kind of ['data', 'cluster', 'members', 'writes'])
      expect(uncheckedIn(result)).not.toContain(kind)
    expect(result.warnings.filter((text) => text.includes('checked from the other hosts'))).toHaveLength(2)
    // Earlier tests stop members and raise an alarm, which the first host's journal rightly shows.
    const findings = reportOf(result).verdict?.findings?.filter(({ kind }) => kind !== 'recent-outage')
    expect(findings).toMatchObject([2, 3].map((host) => ({ kind: 'unchecked', members: [at.name(host)] })))
  })

  test('every other operation still needs root', async () => {
    const result = await health('plain', { operation: 'backup' })
    expect([result.exitCode, result.outputs['failure']]).toEqual([
      1,
      expect.stringContaining('cannot become root'),
    ])
  })
})

test("a run warns if sudo records input and output, and the advice keeps secrets out of sudo's log", async () => {
  for (const host of at.hosts) await at.lab.command('sudoer', String(host), 'ops')
  await at.onAll("echo 'Defaults use_pty' >/etc/sudoers.d/a-pty")
  await at.lab.on(2, "echo 'Defaults log_input,log_output,!compress_io' >/etc/sudoers.d/z-io-log")
  const aboutSudo = ({ warnings }: RunResult) => warnings.filter((text) => text.includes('sudo records'))
  const keysInLog = async (): Promise<string> =>
    (await at.lab.on(2, "grep -rl 'PRIVATE KEY' /var/log/sudo-io | wc -l; rm -rf /var/log/sudo-io/0*")).trim()

  const plan = await at.go(VERSION, { operation: 'plan', 'ssh-user': 'ops' })
  expect(aboutSudo(plan)).toEqual([
    expect.stringMatching(`^${at.name(2)}: sudo records the input and output`),
  ])
  passed(await at.go(VERSION, { 'ssh-user': 'ops', 'certificate-key': 'ecdsa-p384' }))
  expect(await keysInLog()).not.toBe('0')

  const rule = /"(ops ALL=.*ALL)"/.exec(aboutSudo(plan)[0]!)?.[1]
  await at.lab.on(2, `echo '${rule}' >/etc/sudoers.d/ops`)
  const renewed = await at.go(VERSION, { 'ssh-user': 'ops', 'certificate-key': 'ecdsa-p256' })
  passed(renewed)
  expect([renewed.outputs['changed'], aboutSudo(renewed), await keysInLog()]).toEqual(['true', [], '0'])
})

describe('health with endpoints, as an etcd user without the root role', () => {
  const ROOT = '--user=root:of-root'
  let inputs: Record<string, string>
  beforeAll(async () => {
    const ctl = etcdctl(at.lab, 1)
    await at.lab.on(
      1,
      `set -e; ${ctl} user add root:of-root; ${ctl} user grant-role root root
      ${ctl} role add monitor; ${ctl} role grant-permission monitor read health
      ${ctl} user add monitor --no-password; ${ctl} user grant-role monitor monitor
      ${ctl} user add watcher:the-password-of-the-watcher; ${ctl} user grant-role watcher monitor; ${ctl} auth enable`,
    )
    inputs = { ...(await endpointInputs(at, VERSION)), operation: 'health' }
    return () => at.lab.on(1, `${ctl} ${ROOT} auth disable`)
  })
  const health = (more: More = {}): Promise<RunResult> => run({ ...inputs, ...more }, at.options)

  test.each([
    ['by its certificate', {}],
    ['by a password', { 'etcd-user': 'watcher', 'etcd-password': 'the-password-of-the-watcher' }],
  ])('passes when logged in %s, and lists what etcd does not let it check', async (_, more) => {
    const result = await health(more)
    passed(result)
    expect(uncheckedIn(result)).toEqual(
      [...ON_HOST, 'raft', 'peer-link', 'status', 'leader', 'data', 'cluster-version'].sort(),
    )
    expectGapsShown(result)
    expect(Number(result.outputs['certificate-days-left'])).toBeGreaterThan(0)
    expect(result.outputs['cluster-id']).toMatch(/^[0-9a-f]{8,16}$/)
    expect(reportOf(result).verdict?.endpoints.map(({ name }) => name)).toEqual(at.hosts.map(at.name))
  })

  test('still fails for an unexpected cluster ID and for an alarm', async () => {
    await raiseNoSpace(ROOT)
    const result = failed(await health({ 'expect-cluster-id': 'abc', 'health-timeout': '5s' }))
    expect(kindsOf(result)).toEqual(['cluster', 'alarm'])
    expect(result.failure).toContain(`member ${at.name(1)} has raised the alarm NOSPACE`)
  })
})
