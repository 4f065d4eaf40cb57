import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { RunnerEnvironment } from '../../src/inputs/read.js'
import { writePem } from '../../src/pki/certificate.js'
import { craft, ecKeys, EXT } from '../pki/craft.js'
import { makeCa } from '../pki/openssl.js'
import {
  ca,
  client,
  deploy,
  healthByEndpoints,
  now,
  otherCa,
  problemsIn,
  readWith,
  type Texts,
} from './setting.js'

const NOT_SET =
  'the secret it comes from is probably not set, or not visible to this workflow (forks and other environments do not see it)'
const from = (input: string): string =>
  `(example: \${{ secrets.${input.toUpperCase().replaceAll('-', '_')} }})`
const empty = (input: string): string => `${input} is empty: ${NOT_SET} ${from(input)}`
const noCa = makeCa({ subject: '/CN=leaf', extensions: ['basicConstraints=CA:FALSE'] })
const serverOnly = makeCa({
  subject: '/CN=server',
  issuer: ca,
  extensions: ['basicConstraints=CA:FALSE', 'extendedKeyUsage=serverAuth'],
})
const oddClient = {
  certPem: writePem('CERTIFICATE', craft({ extensions: [EXT.both, EXT.both] }).der),
  keyPem: ecKeys().privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
}
const base64 = (text: string): string => Buffer.from(text).toString('base64')

describe('the CA inputs of a deploy', () => {
  it.each<[string, Texts, string[]]>([
    [
      'neither certificate nor key is set for layout own',
      { 'ca-cert': '', 'ca-key': '', layout: 'own' },
      [empty('ca-cert'), empty('ca-key')],
    ],
    [
      'only ca-sign-command is set',
      { 'ca-cert': '', 'ca-key': '', 'ca-sign-command': 'sign' },
      [empty('ca-cert')],
    ],
    [
      'the certificate is not set',
      { 'ca-cert': '' },
      [
        empty('ca-cert').replace(
          'empty',
          'empty, although ca-key is set (omit ca-key if the cluster has no CA)',
        ),
      ],
    ],
    [
      'the key belongs to another CA',
      { 'ca-key': otherCa.keyPem },
      [
        'ca-key (secret) does not belong to the certificate in ca-cert (C=CN,O=k8s,CN=test-ca); give the key that it ' +
          `was made with ${from('ca-key')}`,
      ],
    ],
    [
      'the certificate is not a CA',
      { 'ca-cert': noCa.certPem, 'ca-key': noCa.keyPem },
      [
        'ca-cert (secret) is not the certificate of a CA (CN=leaf has CA:FALSE); give the certificate that signs ' +
          `others ${from('ca-cert')}`,
      ],
    ],
    [
      'swapped',
      { 'ca-cert': ca.keyPem, 'ca-key': ca.certPem },
      [
        `ca-cert (secret) contains a private key, not a certificate; were ca-cert and ca-key swapped? ${from('ca-cert')}`,
        `ca-key (secret) contains a certificate, not a private key; were ca-cert and ca-key swapped? ${from('ca-key')}`,
      ],
    ],
  ])('are rejected: %s', (_, texts, problems) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual(problems)
  })

  it('may omit the key until the hosts show whether the cluster is adopted', () => {
    expect(problemsIn({ ...deploy, 'ca-key': ' ' })).toEqual([])
  })

  it('are rejected if the CA has expired', () => {
    const late = new Date('2100-01-01T00:00:00Z')
    expect(problemsIn(deploy, {}, late)).toEqual([expect.stringMatching(/^ca-cert \(secret\) expired at 20/)])
  })

  it('are accepted as base64-encoded PEM, and are optional for a health check', () => {
    const encoded = { 'ca-cert': base64(ca.certPem), 'ca-key': base64(ca.keyPem) }
    const { desired, authority } = readWith({ ...deploy, ...encoded })
    expect(desired.certificates.caPem).toBe(ca.certPem)
    expect(desired.certificates.issuerPem).toBe(ca.certPem)
    expect(authority?.caPem).toBe(ca.certPem)
    const health = readWith({ ...deploy, operation: 'health', 'ca-cert': '', 'ca-key': '' })
    expect(health.authority).toBeUndefined()
    expect(health.desired.certificates.caPem).toBe('')
  })
})

describe('the client certificate', () => {
  it.each<[string, Texts, string[]]>([
    [
      'nothing is set',
      { 'ca-cert': '', 'client-cert': '', 'client-key': '' },
      ['ca-cert', 'client-cert', 'client-key'].map(empty),
    ],
    ['the key is missing', { 'client-key': '' }, [empty('client-key')]],
    [
      'the key belongs to another certificate',
      { 'client-key': otherCa.keyPem },
      [`client-key (secret) does not belong to the certificate in client-cert ${from('client-key')}`],
    ],
    [
      'it lacks the clientAuth usage',
      { 'client-cert': serverOnly.certPem, 'client-key': serverOnly.keyPem },
      [
        `client-cert (secret) is not a client certificate: its extended key usage lacks clientAuth ${from('client-cert')}`,
      ],
    ],
    [
      'etcd cannot parse it',
      { 'client-cert': oddClient.certPem, 'client-key': oddClient.keyPem },
      [
        'client-cert (secret) would be rejected by etcd: it has the extension extendedKeyUsage twice, which Go does not read ' +
          from('client-cert'),
      ],
    ],
    [
      'swapped',
      { 'client-cert': client.keyPem, 'client-key': client.certPem },
      [
        `client-cert (secret) contains a private key, not a certificate; were client-cert and client-key swapped? ${from('client-cert')}`,
        `client-key (secret) contains a certificate, not a private key; were client-cert and client-key swapped? ${from('client-key')}`,
      ],
    ],
    [
      'not PEM',
      { 'client-cert': 'x', 'client-key': 'y' },
      [
        `client-cert (secret) is not a certificate in PEM: there is no line "-----BEGIN CERTIFICATE-----" ${from('client-cert')}`,
        `client-key (secret) is not a private key in PEM: there is no line "-----BEGIN PRIVATE KEY-----" ${from('client-key')}`,
      ],
    ],
    [
      'truncated',
      { 'client-cert': client.certPem.slice(0, 200), 'client-key': client.keyPem.slice(0, 100) },
      [
        `client-cert (secret) is damaged; copy all of it again ${from('client-cert')}`,
        `client-key (secret) is damaged: it has no END line, so it was probably cut off ${from('client-key')}`,
      ],
    ],
  ])('is refused: %s', (_, texts, problems) => {
    expect(problemsIn({ ...healthByEndpoints, ...texts })).toEqual(problems)
  })

  it('is refused when it has expired', () => {
    const late = new Date('2100-01-01T00:00:00Z')
    const lines = problemsIn(
      { ...healthByEndpoints, 'ca-cert': '', endpoints: 'http://10.0.0.1:2379' },
      {},
      late,
    )
    expect(lines).toEqual([expect.stringMatching(/^client-cert \(secret\) expired at 20/)])
  })

  it('is decoded from base64 to plain PEM', () => {
    const texts = { 'client-cert': base64(client.certPem), 'client-key': base64(client.keyPem) }
    const { secrets } = readWith({ ...healthByEndpoints, ...texts })
    expect(secrets.clientCert).toBe(client.certPem)
    expect(secrets.clientKey).toBe(client.keyPem)
  })
})

describe('certificate settings', () => {
  const SUBJECT = '(example: C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd)'
  it.each<[Texts, string]>([
    [
      { 'certificate-mode': 'single' },
      'certificate-mode "single" is not one of per-member, shared (example: per-member)',
    ],
    [
      { 'certificate-key': 'rsa-1024' },
      'certificate-key "rsa-1024" is not one of rsa-2048, rsa-3072, rsa-4096, ecdsa-p256, ecdsa-p384 (example: rsa-2048)',
    ],
    [
      { 'certificate-days': '0' },
      'certificate-days "0" is not a whole number from 1 to 36500 (example: 3650)',
    ],
    [
      { 'certificate-days': '1e3' },
      'certificate-days "1e3" is not a whole number from 1 to 36500 (example: 3650)',
    ],
    [{ 'renew-before': '30' }, 'renew-before "30" has no unit: ms, s, m, h or d (example: 30d)'],
    [
      { 'renew-before': 'a month' },
      'renew-before "a month" is not a duration: numbers with ms, s, m, h or d (example: 30d)',
    ],
    [
      { 'renew-before': '30d', 'certificate-days': '30' },
      'renew-before "30d" is not shorter than certificate-days (30), so every run would renew every certificate (example: 30d)',
    ],
    [
      { 'certificate-subject': 'etcd' },
      `certificate-subject "etcd" is not KEY=VALUE; a comma inside a value is written \\, ${SUBJECT}`,
    ],
    [
      { 'certificate-subject': 'O=a,b,CN=x' },
      `certificate-subject "b" is not KEY=VALUE; a comma inside a value is written \\, ${SUBJECT}`,
    ],
    [
      { 'certificate-subject': 'C=CHN,CN=etcd' },
      `certificate-subject "C=CHN,CN=etcd" is not a subject: C=CHN must be a country code of two letters ${SUBJECT}`,
    ],
    [
      { 'certificate-subject': 'O=k8s' },
      `certificate-subject "O=k8s" has no CN, which etcd uses to identify clients ${SUBJECT}`,
    ],
    [
      { 'certificate-subject': 'CN=a,CN=b' },
      `certificate-subject "CN=a,CN=b" has more than one CN ${SUBJECT}`,
    ],
    [
      { 'certificate-sans': 'https://lb' },
      'certificate-sans "https://lb" is a URL; only the address goes here (example: etcd.example.com)',
    ],
    [
      { 'certificate-sans': '*.10.0.0.1' },
      'certificate-sans "*.10.0.0.1" has a wildcard before an IP address (example: etcd.example.com)',
    ],
    [
      { 'certificate-sans': '0.0.0.0' },
      'certificate-sans "0.0.0.0" is not an address that a client can connect to (example: etcd.example.com)',
    ],
  ])('reject the invalid value %o', (texts, problem) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual([problem])
  })

  it('parse an escaped subject, deduplicate SANs and read the lifetime', () => {
    const { certificates } = readWith({
      ...deploy,
      'certificate-subject': 'C=CN, O=Acme\\, Inc.,CN=a\\\\b',
      'certificate-sans': '*.Example.com\nFD00::0:1, lb, lb',
      'certificate-days': '90',
    }).desired
    expect(certificates.subject).toEqual([
      ['C', 'CN'],
      ['O', 'Acme, Inc.'],
      ['CN', 'a\\b'],
    ])
    expect(certificates.sans).toEqual(['*.example.com', 'fd00::1', 'lb'])
    expect(certificates.days).toBe(90)
  })

  it('warn if the CA expires soon', () => {
    const soon = makeCa({ days: 10 })
    const { warnings } = readWith({ ...deploy, 'ca-cert': soon.certPem, 'ca-key': soon.keyPem }, {}, now)
    expect(warnings).toEqual([expect.stringMatching(/^the CA certificate expires in 10 days/)])
  })
})

const to = join(tmpdir(), 'backup')
const asking = (lines: string): Texts => ({ ...deploy, 'client-certificates': lines })

describe('client-certificates', () => {
  it('parses NAME=DIR lines for deploy, plan and health', () => {
    const texts = asking(`backup=${to} # nightly\nkube-apiserver = ${to}-2`)
    for (const operation of ['deploy', 'plan', 'health']) {
      expect(readWith({ ...texts, operation }).desired.certificates.clients).toEqual([
        { name: 'backup', folder: to },
        { name: 'kube-apiserver', folder: `${to}-2` },
      ])
    }
    expect(readWith(deploy).desired.certificates.clients).toBeUndefined()
  })

  it('accepts login= after the directory', () => {
    const texts = asking(`patroni=${to}  Login=Password # JSON\napi=${to}-2 login=certificate`)
    expect(readWith(texts).desired.certificates.clients).toEqual([
      { name: 'patroni', folder: to, usesPassword: true },
      { name: 'api', folder: `${to}-2` },
    ])
  })

  it('accepts a quoted directory', () => {
    expect(readWith(asking(`patroni="${to} 2" login=password`)).desired.certificates.clients).toEqual([
      { name: 'patroni', folder: `${to} 2`, usesPassword: true },
    ])
  })

  it.each([
    ', login=password',
    '\n  login=password',
    ' login = password',
    ' login: password',
    ' login password',
  ])('rejects the misplaced login %j instead of reading it as a directory or a client', (login) =>
    expect(problemsIn(asking(`a=${to}${login}`))).toEqual([
      expect.stringMatching(/has a misplaced login.*example: \S+ login=password/),
    ]),
  )

  it.each<[string, Texts, RunnerEnvironment, RegExp]>([
    ['an unknown login method', asking(`a=${to} login=token`), {}, /neither password nor certificate/],
    ['a line without a directory', asking('backup'), {}, /"backup" is not NAME=DIR \(example: backup=/],
    [
      'a name that is too long',
      asking(`${'x'.repeat(65)}=${to}`),
      {},
      /cannot be the CN of a certificate: .*longer than 64/,
    ],
    [
      'a directory in the CI workspace',
      asking('backup=out'),
      { GITHUB_WORKSPACE: process.cwd() },
      /is inside the CI system's workspace/,
    ],
    [
      'two clients with the same directory',
      asking(`a=${to}, b=${to}/`),
      {},
      /same directory as another client/,
    ],
    [
      'a directory inside snapshot-download',
      { ...asking(`a=${to}/keys`), 'snapshot-download': to },
      {},
      /is inside snapshot-download/,
    ],
    [
      'an operation that issues no certificates',
      { ...asking(`a=${to}`), operation: 'backup' },
      {},
      /is for deploy and health/,
    ],
    [
      'a run without ca-key or ca-sign-command',
      { ...asking(`a=${to}`), operation: 'health', 'ca-key': '' },
      {},
      /needs ca-key or/,
    ],
  ])('is refused for %s', (_, texts, env, problem) => {
    expect(problemsIn(texts, env)).toEqual([expect.stringMatching(problem)])
  })
})

describe('ca-rotation', () => {
  it('defaults to pause, and accepts only pause or finish', () => {
    expect(readWith(deploy).desired.certificates.rotation).toBe('pause')
    expect(readWith({ ...deploy, 'ca-rotation': 'finish' }).desired.certificates.rotation).toBe('finish')
    expect(problemsIn({ ...deploy, 'ca-rotation': 'end' })).toEqual([
      expect.stringMatching(/^ca-rotation "end" is not one of pause, finish/),
    ])
  })
})
