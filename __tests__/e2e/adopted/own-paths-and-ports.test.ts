import { afterAll, beforeAll, expect, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { FAILS_AT_START } from '../../../lab/start-failure.js'
import { adopt, type Adopted, underWrites } from '../support/adopted.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'

type Texts = Readonly<Record<string, string>>
const HOSTS = [1, 2, 3]
const MINUTES = 600_000
const BY_PORT = { 'client-port': '12379' }

let lab: Lab
/** An existing cluster with the default paths and ports. */
let first: Adopted
let closeGates = async (): Promise<void> => {}
let firstPids: readonly string[]

const onAll = (line: string) => Promise.all(HOSTS.map(async (host) => (await lab.on(host, line)).trim()))
const pids = (service: string) => onAll(`systemctl show -p MainPID --value ${service}`)
const unit = (service: string, host = 1) => lab.on(host, `cat /etc/systemd/system/${service}.service`)
const deploy = (more: Texts) => first.succeed('deploy', more)
const expectEmptyPlan = async (more: Texts): Promise<void> =>
  expect((await first.succeed('plan', more)).outputs['plan-kind']).toBe('none')

/** Does `work` while a client writes to the second cluster. */
const whileWriting = <T>(work: () => Promise<T>): Promise<T> => {
  const clientUrls = first.clientUrls.map((url) => url.replace(':2379', ':12379'))
  const etcdctl = (...args: readonly string[]) => first.etcdctl(`--endpoints=${clientUrls.join()}`, ...args)
  return underWrites({ ...first, clientUrls, etcdctl }, work)
}

beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  first = await adopt(lab, 'kubeasz')
  firstPids = await pids('etcd')
  await deploy({
    ...BY_PORT,
    version: VERSION,
    'service-name': 'etcd-b',
    'peer-port': '12380',
    'wal-dir': '/srv/wal',
    hardening: 'false',
    'metrics-urls': 'http://127.0.0.1:9379',
    'certificate-subject': 'CN=b',
    'certificate-sans': 'b.example',
    'certificate-key': 'ecdsa-p256',
  })
})
afterAll(() => blankHosts(lab, HOSTS).then(closeGates))

test(
  'a second cluster gets its own paths, and keeps settings that are later omitted',
  async () => {
    expect(await unit('etcd-b')).toMatch(
      /\/opt\/etcd-deploy\/etcd-b\/bin\/etcd .*\/etc\/etcd-deploy\/etcd-b\/ca.pem .*=\/var\/lib\/etcd-b /s,
    )
    await Promise.all([BY_PORT, { 'service-name': 'etcd-b' }].map(expectEmptyPlan))
    expect(await pids('etcd')).toEqual(firstPids)
  },
  MINUTES,
)

test("a plan without path inputs gathers facts only once on each host, and does not read etcd's log position", async () => {
  const inputs = { ...first.inputs, operation: 'plan', 'service-name': 'etcd-b' }
  const { log, exitCode } = await run(inputs, { env: { RUNNER_DEBUG: '1' } })
  expect(exitCode).toBe(0)
  expect(log.match(/: read host facts with /g)).toHaveLength(HOSTS.length)
  expect(log).not.toContain('read the log position')
})

const ELSEWHERE = {
  'service-name': 'etcd-c',
  'service-user': 'other',
  'ca-dir': '/etc/c',
  'bin-dir': '/opt/c',
}
const moveElsewhere = () => deploy({ ...BY_PORT, ...ELSEWHERE, 'metrics-urls': 'none' })

test(
  'a change of service, user and paths is rolled back after a failure, a killed run or a power loss',
  { tags: ['long'], timeout: MINUTES },
  async () => {
    const state = () =>
      onAll(
        'systemctl cat etcd-b; systemctl is-enabled etcd-b; systemctl is-active etcd-b; ls /etc/systemd/system; find /var/lib/etcd-b /srv/wal ! -user etcd',
      )
    const before = await state()
    const moving = { ...BY_PORT, ...ELSEWHERE }
    await whileWriting(async () => {
      const refusal = await first.refusal('deploy', {
        ...moving,
        ...FAILS_AT_START,
      })
      expect(reportOf(refusal).roll?.reverted).toBeDefined()
      expect(await state()).toEqual(before)
      const gates = await openGates(lab, HOSTS)
      closeGates = () => gates.close()
      const kill = (command: string) =>
        disturbed(
          gates,
          { ...first.inputs, ...moving },
          { command, turn: 1, act: killing({ fate: 'drop' }) },
          {},
        )
      expect((await kill('confirm the change')).exitCode).toBeNull()
      const host = String((await pids('etcd-b')).indexOf('0') + 1)
      await lab.command('kill', host)
      await lab.command('boot', host)
      await expect.poll(() => state().catch(String), { timeout: 60_000, interval: 1000 }).toEqual(before)
      expect((await kill('restart etcd-c')).exitCode).toBeNull()
    })
  },
)

test(
  'starts a stopped member, then changes service name, user, bin-dir and ca-dir in one rolling restart',
  async () => {
    const before = await pids('etcd')
    await lab.on(3, 'systemctl stop etcd-b')
    await whileWriting(moveElsewhere)
    expect(await unit('etcd-c')).toMatch(
      /User=other.*=\/opt\/c\/etcd .*=\/etc\/c\/ca.pem .*=\/srv\/wal\/wal .*metrics-urls=http:\/\/127.0.0.1:2381\s/s,
    )
    expect(await lab.on(2, 'openssl x509 -noout -text -in /etc/c/etcd.pem')).toMatch(
      /Subject: CN ?= ?b\n.*DNS:b.example/s,
    )
    expect(await onAll('find /etc/systemd/system -name "*etcd-b*"; systemctl is-enabled etcd-c')).toEqual(
      HOSTS.map(() => 'enabled'),
    )
    await expectEmptyPlan(BY_PORT)
    expect(await pids('etcd')).toEqual(before)
    await first.expectFilesUnchanged()
  },
  MINUTES,
)

test(
  'two clusters on the same hosts can be changed concurrently, and a replaced member gets the same unit as before',
  { tags: ['long'], timeout: MINUTES },
  async () => {
    await moveElsewhere()
    const third = { 'service-name': 'etcd-d' }
    const ports = { ...third, 'client-port': '22379', 'peer-port': '22380', version: VERSION }
    expect(findingsOf(await first.refusal('plan', { ...ports, 'ca-dir': '/etc/c' }))).toContainEqual(
      finding('place-of-other-cluster', undefined, '/etc/c', 'etcd-c', 'ca-dir'),
    )
    await deploy(ports)
    expect(await unit('etcd-d')).toMatch(/--listen-metrics-urls=http:\/\/127.0.0.1:22381\s/)
    await whileWriting(() =>
      Promise.all([
        deploy({ 'service-name': 'etcd-c', 'service-user': 'etcd' }),
        deploy({ ...third, 'peer-port': '22390', 'client-port': '22389' }),
      ]),
    )
    await expectEmptyPlan({ 'peer-port': '22390' })
    for (const more of [third, BY_PORT])
      expect((await first.succeed('health', more)).log).not.toMatch(/no outgoing connection|cannot check/)

    const before = await unit('etcd-d', 3)
    await blankHosts(lab, [3])
    await deploy({ 'client-port': '22389' })
    const lasting = (text: string) => text.replace(/"?--initial-.*/g, '')
    expect(lasting(await unit('etcd-d', 3))).toBe(lasting(before))
  },
)
