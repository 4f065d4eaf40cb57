import { generateKeyPairSync } from 'node:crypto'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { writePem } from '../../../src/pki/certificate.js'
import { cn, craft, type Crafted, EXT } from '../../pki/craft.js'
import { makeCa, type TestCa } from '../../pki/openssl.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { failed, refused, tracesOf } from '../support/refusal.js'
import { passed } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const HOSTS = [1, 2, 3]
const USUAL = ['basicConstraints=critical,CA:TRUE', 'keyUsage=critical,keyCertSign']
const permitting = (...names: readonly string[]): TestCa =>
  makeCa({
    subject: '/CN=limited',
    extensions: [...USUAL, `nameConstraints=critical,${names.map((name) => `permitted;${name}`).join(',')}`],
  })
const asTestCa = ({ der, keys }: Crafted): TestCa => ({
  certPem: writePem('CERTIFICATE', der),
  keyPem: keys.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
})
const explicitCurve = (): TestCa => {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256', paramEncoding: 'explicit' })
  const keyPem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  return makeCa({ keyPem, subject: '/CN=explicit' })
}
const given = ({ certPem, keyPem }: TestCa): Record<string, string> => ({
  'ca-cert': certPem,
  'ca-key': keyPem,
})

/** Only etcd finds this flaw: OpenSSL allows an @ in a PrintableString, and Go does not. */
const unreadableForGo = (): TestCa => asTestCa(craft({ subject: cn('a@b', 0x13) }))

let lab: Lab
let inputs: Record<string, string>

beforeAll(async () => {
  lab = await e2eLab()
  await resetHosts(lab)
  inputs = await lab.inputs(HOSTS, VERSION)
})
afterAll(() => resetHosts(lab))

/** Returns sshd's journal on each host. */
const connections = (): Promise<readonly string[]> =>
  Promise.all(
    HOSTS.map((host) =>
      lab.on(host, 'journalctl --sync && journalctl -q -o cat _COMM=sshd + _COMM=sshd-session | sort'),
    ),
  )

describe('a CA whose certificates etcd would reject', () => {
  test.each<[string, () => TestCa, RegExp]>([
    [
      "name constraints that lack the hosts' addresses",
      () => permitting('IP:203.0.113.0/255.255.255.0', 'IP:127.0.0.0/255.0.0.0'),
      /ca-cert .*CN=limited .*203\.0\.113\.0\/24, 127\.0\.0\.0\/8 .*name constraints/,
    ],
    [
      'name constraints that lack localhost',
      () => permitting('DNS:example.com'),
      /ca-cert .*sign for localhost, .*CN=limited .*example\.com/,
    ],
    ['explicit EC parameters', explicitCurve, /CN=explicit .*spells out its curve/],
    [
      'a duplicate extension',
      () => asTestCa(craft({ extensions: [EXT.ca(), EXT.certSign, EXT.ca()] })),
      /CN=ca .*basicConstraints twice/,
    ],
    [
      'a negative serial number',
      () => asTestCa(craft({ serial: Buffer.from('0201ff', 'hex') })),
      /negative serial number/,
    ],
  ])('is refused before any connection: %s', async (_, makeOne, sentence) => {
    const before = await connections()
    const ca = given(makeOne())
    const deployed = await refused(lab, { ...inputs, ...ca }, HOSTS)
    const planned = await run({ ...inputs, ...ca, operation: 'plan' })
    expect(deployed.failure).toMatch(sentence)
    expect(deployed.failure).toContain('no host was contacted')
    expect([planned.exitCode, planned.outputs['failure']]).toEqual([1, deployed.failure])
    expect(await connections()).toEqual(before)
  })
})

/** Returns, for each host, its etcd processes and the digests of its certificates and keys. */
const membersAndPairs = (): Promise<readonly string[]> =>
  Promise.all(
    HOSTS.map((host) =>
      lab.on(
        host,
        "pgrep -x etcd; find /etc -type f \\( -name ca.pem -o -name 'etcd*.pem' \\) -exec sha256sum {} + | sort",
      ),
    ),
  )

/** Runs a deploy that must fail with etcd's own reason, before any member or certificate has changed. */
const expectRejectedByEtcd = async (more: Record<string, string>, reason: RegExp): Promise<void> => {
  const before = await membersAndPairs()
  expect(failed(await run({ ...inputs, ...more })).failure).toMatch(reason)
  expect(await membersAndPairs()).toEqual(before)
}

describe('a certificate flaw that only etcd on the host detects stops a bootstrap', () => {
  afterEach(() => resetHosts(lab, HOSTS))

  test('a CA that Go cannot parse', () =>
    expectRejectedByEtcd(given(unreadableForGo()), /x509: .*PrintableString/))

  test('a signer that uses SHA-1', () => {
    const command = `openssl x509 -req -sha1 -CA ${lab.ca.certFile} -CAkey ${lab.ca.keyFile} -set_serial 7 -days 90 -copy_extensions copyall`
    return expectRejectedByEtcd({ 'ca-key': '', 'ca-sign-command': command }, /x509: .*insecure algorithm/)
  })
})

describe('a running cluster whose CA has name constraints', () => {
  let ca: Record<string, string>

  shareUntilFailure(async () => {
    const addresses = HOSTS.map((host) => `IP:${lab.hosts[host - 1]?.address}/255.255.255.255`)
    ca = given(permitting(...addresses, 'IP:127.0.0.0/255.0.0.0', 'DNS:localhost', 'DNS:.etcd.test'))
    passed(await run({ ...inputs, ...ca }))
    return () => resetHosts(lab, HOSTS)
  })

  test('refuses a name that the CA may not sign for, and keeps its certificates', async () => {
    const more = { ...inputs, ...ca, 'certificate-sans': 'etcd.example.com' }
    const before = await tracesOf(lab, HOSTS)
    for (const operation of ['plan', 'deploy']) {
      const result = await run({ ...more, operation })
      const failure = result.outputs['failure']
      expect(result.exitCode).toBe(1)
      expect(failure).toContain('sign for etcd.example.com')
      expect(failure).toContain('etcd.example.com from certificate-sans')
    }
    expect(await tracesOf(lab, HOSTS)).toEqual(before)
    passed(await run({ ...inputs, ...ca, operation: 'health' }))
  })

  test('is not restarted with a bundle that etcd cannot parse', async () => {
    expect((await membersAndPairs()).join()).toContain('ca.pem')
    const bundle = `${ca['ca-cert']}${unreadableForGo().certPem}`
    await expectRejectedByEtcd({ ...ca, 'ca-cert': bundle }, /x509: .*PrintableString/)
  })

  test('gets an additional name that the CA may sign for', { tags: ['long'] }, async () => {
    const more = { ...inputs, ...ca, 'certificate-sans': 'api.etcd.test' }
    for (const changed of ['true', 'false']) {
      const result = await run(more)
      passed(result)
      expect(result.outputs['changed']).toBe(changed)
    }
  })
})
