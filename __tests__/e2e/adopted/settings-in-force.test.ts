/**
 * After a successful run its settings are in effect, and warnings describe what the members really run with.
 */
import { X509Certificate } from 'node:crypto'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { adopt } from '../support/adopted.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'

const HOSTS = [1, 2]
const CLOSE = { 'local-http-listener': 'false', 'allow-downtime': 'true' }
const PLAIN = 'every user of the host can read and write'

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

const listening = (host = 1): Promise<string> => lab.on(host, 'ss -Htln')
const saying = ({ warnings }: { warnings: readonly string[] }, text: string): number =>
  warnings.filter((warning) => warning.includes(text)).length

test('health notes a plain HTTP listener in a flag that also uses a variable, and a deploy closes it', async () => {
  const cluster = await adopt(lab, 'by-hand', [1])
  const { address } = lab.hosts[0]!
  await lab.on(
    1,
    `sed -i -e 's|--listen-client-urls [^ ]*|--listen-client-urls https://\${IP}:2379,http://127.0.0.1:2379|' ` +
      `-e 's|^User=etcd|&\\nEnvironment=IP=${address}|' /etc/systemd/system/etcd3.service; ` +
      'systemctl daemon-reload; systemctl restart etcd3',
  )
  const health = await cluster.succeed('health')
  const closed = await cluster.succeed('deploy', CLOSE)
  expect(await listening()).not.toContain('127.0.0.1:2379')
  const notes = reportOf(health).verdict?.notes
  for (const text of [PLAIN, 'without a sandbox']) expect(notes).toContainEqual(expect.stringContaining(text))
  expect([saying(health, PLAIN), saying(closed, PLAIN)]).toEqual([0, 0])
  expect(closed.log).not.toContain('could not check')
  expect((await cluster.succeed('plan', CLOSE)).outputs['plan-kind']).toBe('none')
}, 300_000)

test('a deploy applies settings to an adopted member through a copy of its config file, and fails if they do not take effect', async () => {
  const cluster = await adopt(lab, 'config-file', [1])
  const asked = (quota: number) => ({
    'etcd-args': `--auto-compaction-retention=1h\n--quota-backend-bytes=${quota}`,
    'metrics-urls': 'http://{address}:2381',
    'allow-downtime': 'true',
  })
  const changed = await cluster.succeed('deploy', asked(3_000_000_000))
  expect(saying(changed, 'can read the metrics')).toBe(1)
  const health = await cluster.succeed('health')
  expect(reportOf(health).verdict?.notes).toContainEqual(expect.stringContaining('can read the metrics'))
  expect(saying(health, 'can read the metrics')).toBe(0)

  // Mount an old file over the copy, so that etcd never sees the new settings.
  const dir = '/etc/systemd/system/etcd-prod.service.d'
  await lab.on(
    1,
    `cp -p ${dir}/zz-etcd-deploy.yml /etc/etcd/old.yml; ` +
      `printf '[Service]\\nBindReadOnlyPaths=/etc/etcd/old.yml:${dir}/zz-etcd-deploy.yml\\n' >${dir}/10-old.conf; ` +
      'systemctl daemon-reload',
  )
  const ignored = await cluster.refusal('deploy', {
    ...asked(4_000_000_000),
    'metrics-urls': 'http://127.0.0.1:2381',
  })
  expect(kindsOf(ignored)).toEqual(['port-still-open', 'quota-not-in-force'])
}, 300_000)

test(
  'a new member with a host name listens at the address of that name',
  { tags: ['long'], timeout: 300_000 },
  async () => {
    await blankHosts(lab, [2])
    const cluster = await adopt(lab, 'by-hand', [1])
    const [first, second] = lab.hosts.map(({ address }) => address)
    const onAll = (line: string) => Promise.all(HOSTS.map((host) => lab.on(host, line)))
    await onAll(`cp /etc/hosts /run/hosts.kept; echo '${second} db2.test' >>/etc/hosts`)
    onTestFinished(async () => void (await onAll('cat /run/hosts.kept >/etc/hosts')))
    const { 'ssh-known-hosts': knownHosts = '' } = await lab.inputs(HOSTS, VERSION)
    await cluster.succeed('deploy', {
      hosts: `${first}\ndb2.test ssh=${second}`,
      'ssh-known-hosts': knownHosts,
      'allow-even-members': 'true',
      'allow-downtime': 'true',
    })
    expect((await listening(2)).match(/\S+:23(?:79|80)\b/g)?.sort()).toEqual(
      [`${second}:2379`, `${second}:2380`, '127.0.0.1:2379'].sort(),
    )
    expect(new X509Certificate(await lab.on(2, 'cat /etc/etcd/certs/server.crt')).checkIP(second!)).toBe(
      second,
    )
  },
)
