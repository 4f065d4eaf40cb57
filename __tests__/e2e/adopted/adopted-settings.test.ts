/** Settings and certificates of clusters that other tools have set up. */
import type { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { connect } from 'node:tls'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { checkAuthority } from '../../../src/pki/authority.js'
import { readCertificate } from '../../../src/pki/certificate.js'
import { issueCertificate } from '../../../src/pki/issue.js'
import { requestLike } from '../../../src/pki/reissue.js'
import { longUnless } from '../../long.js'
import { makeCa } from '../../pki/openssl.js'
import { adopt, type Adopted, CHANGEABLE } from '../support/adopted.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { blankHosts, e2eLab, LATEST } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>
const HOSTS = [1, 2, 3]
const TIMEOUT_MS = 600_000

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

const onAll = (line: string) => Promise.all(HOSTS.map((host) => lab.on(host, line)))

/** Returns the certificate that each member serves at a port. */
const served = ({ client }: Adopted, port: number): Promise<X509Certificate[]> =>
  Promise.all(
    HOSTS.map(async (number) => {
      const host = lab.hosts[number - 1]!.address
      const socket = connect({
        host,
        port,
        cert: client.certificate,
        key: client.key,
        rejectUnauthorized: false,
      })
      await once(socket, 'secureConnect')
      const certificate = socket.getPeerX509Certificate()!
      socket.destroy()
      return certificate
    }),
  )
const allServed = async (cluster: Adopted) => [
  ...(await served(cluster, cluster.form.placesOn(1).ports.client)),
  ...(await served(cluster, cluster.form.placesOn(1).ports.peer)),
]
const serials = (all: X509Certificate[]) => all.map(({ serialNumber }) => serialNumber)
const content = ({ subject, subjectAltName, keyUsage, publicKey }: X509Certificate) => [
  subject,
  subjectAltName,
  keyUsage,
  publicKey.asymmetricKeyDetails,
]

const expectEmptyPlan = async (cluster: Adopted, more: Texts = {}): Promise<string> => {
  const plan = await cluster.succeed('plan', more)
  expect(plan.outputs['plan-kind'], shownLog(plan)).toBe('none')
  return shownLog(plan)
}

/** Checks the settings that each running etcd has logged at its start. */
const expectInEffect = async ({ form }: Adopted, ...texts: string[]): Promise<void> => {
  const pid = `$(systemctl show --value -p MainPID ${form.placesOn(1).service})`
  for (const log of await onAll(`journalctl -o cat _PID=${pid} | grep 'starting an etcd server'`))
    for (const text of texts) expect(log).toContain(text)
}

/** Returns the paths of the certificates that a host's member uses. */
const CERTIFICATES: Readonly<Record<string, (host: number) => string[]>> = {
  kubeasz: () => ['/etc/kubernetes/ssl/etcd.pem'],
  debian: () => ['/etc/etcd/server.crt'],
  kubespray: (host) => [`/etc/ssl/etcd/ssl/member-node${host}.pem`],
  etcdadm: () => ['/etc/etcd/pki/server.crt', '/etc/etcd/pki/peer.crt'],
  'config-file': () => ['/etc/etcd/tls/node.crt'],
  'by-hand': () => ['/etc/etcd/certs/server.crt', '/etc/etcd/certs/peer.crt'],
}

/** Signs certificates on the hosts again with the same keys, so that they expire in `ms`. */
const expireIn = async (
  ms: number,
  ca: Pick<Adopted['ca'], 'certificate' | 'key'>,
  paths: (host: number) => string[],
): Promise<void> => {
  const authority = checkAuthority(ca.certificate, ca.key, new Date()).authority!
  const validity = { notBefore: authority.issuer.notBefore, notAfter: new Date(Date.now() + ms) }
  for (const host of HOSTS) {
    for (const path of paths(host)) {
      const old = readCertificate(await lab.on(host, `cat ${path}`))!
      const pem = issueCertificate(authority, {
        ...requestLike(old),
        ...validity,
        publicKey: old.x509.publicKey,
      })
      await lab.on(host, `printf %s '${pem}' >${path}`)
    }
  }
}
const WEEK_MS = 7 * 86_400_000

/** Returns the fingerprint without the times and checksums of the members' certificates and keys. */
const apartFromPairs = async (cluster: Adopted, name: string): Promise<string[]> =>
  (await cluster.fingerprint()).split('\n').flatMap((line) => {
    const words = line.split(' ')
    const paths = CERTIFICATES[name]!(parseInt(line)).flatMap((path) => [
      path,
      path.replace('.crt', '.key').replace('.pem', '-key.pem'),
    ])
    if (paths.includes(words[3] ?? '')) return []
    return paths.includes(words[1] ?? '') ? words.slice(0, 4).join(' ') : line
  })

const SETTINGS = { 'etcd-args': '--snapshot-count=12345\n--experimental-corrupt-check-time=90m' }

for (const name of CHANGEABLE) {
  test(
    `an adopted ${name} cluster gets a new setting and new certificates, and its other files stay unchanged`,
    { ...longUnless(name === 'config-file' || name === 'by-hand'), timeout: TIMEOUT_MS },
    async () => {
      const cluster = await adopt(lab, name)
      const { log } = await cluster.underWrites(() => cluster.succeed('deploy', SETTINGS))
      expect(log).toMatch(/--snapshot-count: (\d+|\(none\)) -> 12345/)
      await expectInEffect(cluster, '"snapshot-count":12345', '"corrupt-check-time-interval":"1h30m0s"')
      await cluster.expectFilesUnchanged()
      // The config file has this token.
      expect(log).not.toContain('db-prod')
      expect(await onAll("find /etc/systemd/system -name '*.yml' -perm /o=r")).toEqual(['', '', ''])

      const original = await allServed(cluster)
      await expireIn(WEEK_MS, cluster.ca, CERTIFICATES[name]!)
      expect(await expectEmptyPlan(cluster, { 'ca-key': '' })).toMatch(/expires in 6 days.*set ca-key/)
      const state = async () => [await apartFromPairs(cluster, name), await onAll('pgrep -x etcd')]
      const before = await state()
      const signing = { 'ca-key': cluster.ca.key }
      const { outputs } = await cluster.underWrites(() => cluster.succeed('deploy', signing))
      expect(Number(outputs['certificate-days-left'])).toBeGreaterThan(30)
      const renewed = await allServed(cluster)
      expect(renewed.map(content)).toEqual(original.map(content))
      expect(renewed.filter(({ publicKey }, index) => publicKey.equals(original[index]!.publicKey))).toEqual(
        [],
      )
      expect(await state()).toEqual(before)
      await cluster.events?.etcdctl('endpoint', 'health')
      expect(await expectEmptyPlan(cluster, { ...signing, ...SETTINGS })).not.toContain('expires in')
    },
  )
}

test(
  'a deploy renews the expired certificates of an adopted cluster, also on a stopped member',
  { tags: ['long'], timeout: TIMEOUT_MS },
  async () => {
    const cluster = await adopt(lab, 'by-hand')
    await expireIn(-1000, cluster.ca, CERTIFICATES['by-hand']!)
    await cluster.stop([3])
    await cluster.succeed('deploy', { 'ca-key': cluster.ca.key })
    await cluster.etcdctl('endpoint', 'health')
    await expectEmptyPlan(cluster, { 'ca-key': cluster.ca.key })
  },
)

test(
  'a deploy changes the listeners of an adopted cluster, and rolls back a certificate that the peers reject',
  { tags: ['long'], timeout: TIMEOUT_MS },
  async () => {
    const cluster = await adopt(lab, 'kubeasz')
    const ONLY_RSA = '--tls-max-version=TLS1.2\n--cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256'
    await cluster.succeed('deploy', {
      'etcd-args': ONLY_RSA,
      'local-http-listener': 'false',
      'metrics-urls': 'http://{address}:2391',
    })
    await expectInEffect(cluster, ':2391"')
    expect((await onAll('pgrep -ax etcd')).join()).not.toContain('http://127.0.0.1:2379')
    const state = async () => [serials(await allServed(cluster)), await onAll('pgrep -x etcd')]
    const before = await state()
    const refusal = await cluster.refusal('deploy', {
      'ca-key': cluster.ca.key,
      'certificate-key': 'ecdsa-p256',
    })
    expect(refusal.failure).toContain('certificate is rejected')
    expect(reportOf(refusal).roll).toMatchObject({ rolled: [], reverted: reportOf(refusal).failed?.where })
    expect(await state()).toEqual(before)
    await cluster.expectFilesUnchanged()
    await expectEmptyPlan(cluster)
  },
)

test(
  "an adopted cluster's peer certificates from a separate CA are renewed in a separate run, and an unrelated CA is refused",
  { tags: ['long'], timeout: TIMEOUT_MS },
  async () => {
    const cluster = await adopt(lab, 'etcdadm')
    const { certPem, keyPem } = makeCa({ subject: '/CN=peers' })
    const peers = { 'ca-cert': certPem, 'ca-key': keyPem }
    expect(findingsOf(await cluster.refusal('plan', peers))).toContainEqual(
      finding('adopted-ca-differs', undefined, 'CN=peers'),
    )
    await cluster.stop()
    await expireIn(WEEK_MS, cluster.ca, () => ['/etc/etcd/pki/server.crt'])
    await expireIn(WEEK_MS, { certificate: certPem, key: keyPem }, () => ['/etc/etcd/pki/peer.crt'])
    await onAll(
      `cd /etc/etcd; echo '${certPem}' >pki/peers.crt; sed -i '/PEER_TRUSTED/s/ca.crt/peers.crt/' etcd.env`,
    )
    await cluster.start()
    for (const [inputs, port] of [
      [{ 'ca-key': cluster.ca.key }, 0],
      [peers, 1],
    ] as const) {
      const before = serials(await allServed(cluster))
      await cluster.underWrites(() => cluster.succeed('deploy', inputs))
      const changed = serials(await allServed(cluster)).map((serial) => !before.includes(serial))
      expect(changed).toEqual([0, 0, 0, 1, 1, 1].map((one) => one === port))
    }
    expect(await expectEmptyPlan(cluster)).not.toContain('expires in')
  },
)

for (const name of ['kubespray', 'config-file'] as const) {
  test(
    `an upgrade of an adopted ${name} cluster to 3.7 keeps the settings that 3.7 has renamed`,
    { tags: ['long'], timeout: TIMEOUT_MS },
    async () => {
      const cluster = await adopt(lab, name)
      await cluster.stop()
      await onAll(
        name === 'kubespray'
          ? 'echo ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=1h >>/etc/etcd.env'
          : `printf 'experimental-%s\\n' 'initial-corrupt-check: true' 'corrupt-check-time: 3600000000000' >>/etc/etcd/prod.yml`,
      )
      await cluster.start()
      await cluster.underWrites(() => cluster.succeed('deploy', { version: LATEST[2] }))
      await expectInEffect(
        cluster,
        `"${LATEST[2]}"`,
        'InitialCorruptCheck=true',
        '"corrupt-check-time-interval":"1h0m0s"',
      )
      await expectEmptyPlan(cluster)
    },
  )
}
