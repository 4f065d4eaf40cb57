/**
 * Follows docs/enable-tls.md, using its code blocks as written.
 * @module-tag long
 */
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { parse, stringify } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { readPage } from '../../docs/markdown.js'
import { textOf } from '../../docs/pages.js'
import { adopt, underWrites } from '../support/adopted.js'
import { blankHosts, e2eLab, LATEST, missingIn } from '../support/lab.js'
import { findPatroni, NODES, type Patroni, startPatroni } from '../support/patroni.js'
import { caInputs } from '../support/to-tls.js'
import { accessByClient } from '../support/client-access.js'

type Texts = Readonly<Record<string, string>>

const HOSTS = [1, 2, 3]
const PAGE = textOf('docs/enable-tls.md')
const { missing, ...programs } = findPatroni()

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

/** Returns the page's code blocks with their placeholders filled in. Certificates are in `folder`. */
const filledPage = (dir: string) => {
  const [root, patroni, app] = [1, 2, 3].map(() => randomBytes(12).toString('hex'))
  const blocksBelow = (heading: string, password = '') =>
    readPage(PAGE.split(/^##+ /m).find((section) => section.startsWith(heading))!).blocks.map(({ text }) =>
      text
        .replaceAll(/10\.0\.0\.(\d)/g, (_, host: string) => lab.hosts[Number(host) - 1]!.address)
        .replaceAll(/\$\{\{ runner\.temp \}\}|\/etc(?=\/)/g, dir)
        .replace('${{ secrets.ETCD_PASSWORD }}', root!)
        .replace('${{ secrets.USER_PASSWORDS }}', JSON.stringify(`patroni=${patroni}\napp=${app}`))
        .replace(/\bPASSWORD$/m, password),
    )
  const [settings = '', restart = ''] = blocksBelow('Patroni\n', patroni)
  return {
    inputsOf: (step: number): Texts => {
      const { users, ...others } = parse(blocksBelow(`${step}. `)[0]!, { schema: 'failsafe' }) as Texts
      // The page has users as a mapping for the cluster file, and a step needs them as text.
      return { ...others, ...(users && { users: stringify(users) }) }
    },
    etcd3: (parse(settings) as { etcd3: object }).etcd3,
    restart,
    exports: blocksBelow('etcdctl', app)[0]!,
  }
}

/**
 * Runs the page's commands. The nodes have no systemd: as with `KillMode=process`, only Patroni is stopped.
 */
const restartAsTold = async (patroni: Patroni, commands: string): Promise<void> => {
  for (const [program, ...words] of commands.split('\n').map((line) => line.split(' '))) {
    if (program === 'patronictl') await patroni.patronictl(...words)
    else
      for (const name of NODES) {
        await patroni.stop(name)
        const seen = patroni.logs[name].length
        patroni.start(name)
        await patroni.until(`${name} is back`, () => patroni.logs[name].includes('PAUSE: no action', seen))
      }
  }
}

/** Returns the outcomes that a kind of client must get at the client port and at the peer port. */
const outcomes = (who: string, atClientPort: string, atPeerPort: string): Texts => ({
  [`${who}: gRPC`]: atClientPort,
  [`${who}: JSON`]: atClientPort,
  [`${who}: JSON without Accept`]: atClientPort,
  [`${who}: peer port`]: atPeerPort,
})

const TITLE =
  'enabling TLS and authentication does not disturb Patroni or a gRPC client, and locks others out'

describe.skipIf(missing)(missing ? `${TITLE} (skipped: ${missing})` : TITLE, () => {
  test.for(LATEST.slice(0, 2))('with etcd %s', { timeout: 900_000 }, async (version, { skip }) => {
    skip(missingIn(lab, [version]).length > 0, 'that release is not on this machine')
    const dir = await mkdtemp(join(tmpdir(), 'clients-'))
    onTestFinished(() => rm(dir, { recursive: true }))
    const page = filledPage(dir)
    const cluster = await adopt(lab, 'plain-http', HOSTS, version)
    const addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
    const patroni = await startPatroni(programs, { addresses })
    onTestFinished(patroni.remove)

    let inputs: Texts = caInputs(cluster)
    const deploy = (step: number) => {
      inputs = { ...inputs, 'client-certificates': '', ...page.inputsOf(step) }
      return cluster.succeed('deploy', inputs)
    }
    const bin = (await lab.command('stock', 'programs', version)).trim()
    const asApp = async (...words: readonly string[]): Promise<string> => {
      const env = { PATH: `${bin}:/usr/bin:/bin` }
      return (await promisify(execFile)('sh', ['-c', `${page.exports}\n"$@"`, 'sh', ...words], { env }))
        .stdout
    }
    /** Returns the gRPC client, with the settings that the page gives etcdctl. */
    const preparedApp = async () => {
      const setting = async (name: string) => (await asApp('printenv', `ETCDCTL_${name}`)).trim()
      const file = async (name: string) => readFile(await setting(name), 'utf8')
      return {
        form: {},
        clientUrls: (await setting('ENDPOINTS')).split(','),
        ca: { certificate: await file('CACERT') },
        client: { certificate: await file('CERT'), key: await file('KEY') },
        login: { name: await setting('USER'), password: await setting('PASSWORD') },
        prefix: '/app/',
        etcdctl: (...words: readonly string[]) => asApp('etcdctl', ...words),
      }
    }
    const tryWaysIn = async () => {
      const [nameless, named] = [(await preparedApp()).client, cluster.client]
      return accessByClient(addresses, cluster.ca.certificate, {
        'a certificate without a CN': { cert: nameless.certificate, key: nameless.key },
        'a certificate with a CN': { cert: named.certificate, key: named.key },
      })
    }

    await patroni.unnoticed('the way', 'p1', async () => {
      await cluster.underWrites(async () => {
        await deploy(1)
        await deploy(2)
      })
      await underWrites(await preparedApp(), async () => {
        await patroni.setEtcd(page.etcd3)
        await restartAsTold(patroni, page.restart)
        // The same attempts succeed while the cluster is open, so their failure at the end is meaningful.
        expect.soft(await tryWaysIn()).toEqual({
          ...outcomes('plain HTTP', 'served', 'turned away'),
          ...outcomes('no certificate', 'turned away', 'turned away'),
          ...outcomes('a certificate without a CN', 'served', 'served'),
          ...outcomes('a certificate with a CN', 'served', 'served'),
        })
        for (const step of [3, 4, 5]) await deploy(step)
        // Patroni's leader key would have expired by the end of this many rounds, had it not been renewed.
        for (let round = 0; round < 3; round++) await patroni.settled()
      })
    })
    expect(Object.values(patroni.logs).join()).not.toMatch(/demot|promot|Error communicating with DCS/i)
    expect(await patroni.patronictl('list')).toMatch(/p1 .* Leader /)

    expect.soft(await tryWaysIn()).toEqual({
      ...outcomes('plain HTTP', 'turned away', 'turned away'),
      ...outcomes('no certificate', 'turned away', 'turned away'),
      ...outcomes('a certificate without a CN', 'no login', 'turned away'),
      ...outcomes('a certificate with a CN', 'no login', 'turned away'),
    })
    await expect(asApp('etcdctl', 'get', '/service/pg/leader')).rejects.toThrow('permission denied')
    const { outputs, log } = await cluster.succeed('plan', inputs)
    expect(outputs['plan-kind'], log).toBe('none')
    expect(log).not.toMatch(/without TLS|peer port|lends it/)
    await cluster.expectFilesUnchanged()
  })
})
