/** The health workflow that `init` writes, on a cluster that works but will not keep working. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { blocksOf } from '../../docs/quick-start.js'
import { deny } from '../../forge/github-server.js'
import { gitIn } from '../../workflows/git.js'
import type { Workflow } from '../../workflows/workflow.js'
import { missingIn } from '../support/lab.js'
import { askOnce, base64 } from '../support/member-gateway.js'
import { clientCertificate, pairExpiringIn } from '../support/openssl.js'
import { DEFAULT_RELEASE, HOSTS, newUser, type User } from './user.js'

const [INIT = '', CREATE = ''] = blocksOf('README.md', 'sh').filter((text) => text.startsWith('etcd-deploy '))
const UNIT = '/etc/systemd/system/etcd.service'
const DATA = '/var/lib/etcd'
const QUOTA = 32 * 2 ** 20
const flagOf = (name: string): string => `"$(sed -n 's/^ *--${name}=\\([^ ]*\\).*/\\1/p' ${UNIT})"`

const followReadme = async (user: User): Promise<Workflow> => {
  await user.installHosts()
  await user.init(INIT)
  user.useOwnSshKey()
  const steps = readFileSync(join(user.keysDir, 'setup-production.txt'), 'utf8').match(/^ {5}\S.*/gm)!
  const { failed, log } = await user.paste([CREATE, 'etcd-deploy backup', ...steps].join('\n'))
  expect(failed, log).toBe(false)
  gitIn(user.repository)('add', '--all')
  gitIn(user.repository)('commit', '--message', 'Add the cluster')
  const path = join(user.repository, '.github/workflows/etcd-production-health.yml')
  return parse(readFileSync(path, 'utf8')) as Workflow
}

/** Injects six risks at once, and returns a function that removes them. */
const injectRisks = async ({ lab, repository, keysDir }: User): Promise<() => Promise<void>> => {
  const ca = {
    ...lab.ca,
    certFile: join(repository, 'production/ca.pem'),
    keyFile: join(keysDir, 'ca-key.pem'),
  }
  const addressOf = (host: number): string => lab.hosts[host - 1]!.address
  const firewalls = (...rule: readonly string[]) =>
    Promise.all(HOSTS.map((host) => lab.command('firewall', String(host), ...rule)))

  await lab.on(1, 'systemctl disable etcd')

  const { certificate, key } = await pairExpiringIn({ ca }, addressOf(2), 2)
  const [certFile, keyFile] = [flagOf('cert-file'), flagOf('key-file')]
  await lab.on(
    2,
    `set -e; cp ${certFile} /run/cert; cp ${keyFile} /run/key; echo '${certificate}' >${certFile}; echo '${key}' >${keyFile}`,
  )

  // etcd allocates 128 MB for its WAL.
  await lab.on(3, `systemctl stop etcd; mv ${DATA} ${DATA}.moved`)
  await lab.command('tmpfs', '3', DATA, '240M')
  await lab.on(
    3,
    `set -e; cp -a ${DATA}.moved/. ${DATA}; cp ${UNIT} /run/unit
    sed -i -e 's#--listen-client-urls=[^ ]*#&,http://${addressOf(3)}:2389#' -e 's#\\(--quota-backend-bytes=\\)[0-9]*#\\1${QUOTA}#' ${UNIT}
    systemctl daemon-reload; systemctl start etcd`,
  )
  const pair = await clientCertificate({ ca })
  const tls = { ca: readFileSync(ca.certFile, 'utf8'), cert: pair['client-cert']!, key: pair['client-key']! }
  const ask = (path: string, body: object) =>
    askOnce(addressOf(3), tls, path, body) as Promise<{ dbSize?: string }>
  for (let n = 0; n < 100 && Number((await ask('/v3/maintenance/status', {})).dbSize) < 0.82 * QUOTA; n++)
    await ask('/v3/kv/put', { key: base64(`/data/${n}`), value: base64('x'.repeat(400_000)) })

  await firewalls('drop-new', '2380')
  onTestFinished(async () => void (await firewalls('off')))

  return async () => {
    await firewalls('off')
    await lab.on(1, 'systemctl enable etcd')
    await lab.on(2, `cat /run/cert >${certFile}; cat /run/key >${keyFile}`)
    await lab.on(3, `systemctl stop etcd; rm -r ${DATA}.moved; cp -a ${DATA} ${DATA}.moved`)
    await lab.command('readwrite', '3', DATA)
    await lab.on(
      3,
      `mv -T ${DATA}.moved ${DATA}; cat /run/unit >${UNIT}; systemctl daemon-reload; systemctl start etcd`,
    )
  }
}

test('lasting risks keep one issue open without failing the job, and a past crash does not', async ({
  skip,
}) => {
  const user = await newUser()
  onTestFinished(user.leave)
  const { lab, github } = user
  skip(missingIn(lab, [DEFAULT_RELEASE]).length > 0, `the lab's mirror lacks ${DEFAULT_RELEASE}`)
  const workflow = await followReadme(user)
  const check = () => user.checker.check({}, () => user.start(workflow, { name: 'schedule' }))
  const expectPass = async (issues: readonly string[], comments: number) => {
    const { failed, log, outputs } = await check()
    expect([failed, github.issues.map(({ state }) => state), github.comments.length], log).toEqual([
      false,
      issues,
      comments,
    ])
    return outputs
  }

  await lab.on(1, 'systemctl kill --signal=KILL etcd')
  await expect
    .poll(() => lab.on(1, 'systemctl show etcd -p NRestarts -p ActiveState'), { timeout: 60_000 })
    .toMatch(/^(?=[^]*NRestarts=1)(?=[^]*State=active)/)
  expect((await expectPass([], 0))['findings']).toContain('"restarts"')

  const removeRisks = await injectRisks(user)
  await expectPass(['open'], 0)
  const reported = github.issues[0]!.body.replace(/\s+/g, ' ')
  for (const risk of [
    /\(certificates\): a certificate expires in [12] day/,
    /\(database-full\)/,
    /\(disk-full\)/,
    /\(boot\): [^(]*\(it is disabled\)/,
    /\(peer-link\): \S+ cannot open new connections/,
    /\(settings\): .*listens without TLS at http:\S+:2389/,
  ])
    expect(reported).toMatch(risk)
  await expectPass(['open'], 0)
  await removeRisks()

  // A host that was replaced from a terminal lacks the workflows' key. The backups must stay readable.
  const snapshots = await Promise.all(
    HOSTS.map((host) => lab.on(host, 'ls /var/backups/etcd 2>/dev/null || :')),
  )
  const replaced = HOSTS[snapshots.indexOf('')]!
  const KEYS = '/root/.ssh/authorized_keys'
  await lab.on(replaced, `cp ${KEYS} /run/keys; sed -i '/ etcd-deploy$/d' ${KEYS}`)
  await expectPass(['open'], 1)
  expect(github.comments[0]!.body).toContain('could not be checked completely')

  deny(github, /issues/)
  expect(await check()).toMatchObject({
    failed: true,
    log: expect.stringContaining('"issues: write"') as string,
  })
  github.hooks.intercept = (_, proceed) => proceed()

  await lab.on(replaced, `cat /run/keys >${KEYS}`)
  await expectPass(['closed'], 2)
})
