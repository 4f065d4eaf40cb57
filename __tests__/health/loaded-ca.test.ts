import { expect, it } from 'vitest'
import type { TargetCertificates } from '../../src/cluster/target.js'
import type { DetailReadings } from '../../src/health/readings.js'
import { parseHostReadings } from '../../src/observe/health/host-readings.js'
import { good, nameOf, ok, unhealthy, withEndpoint } from '../cluster/answers.fixture.js'
import { makeCa } from '../pki/openssl.js'
import { verdictOn } from './readings.fixture.js'

const ca = makeCa()
const extensions = ['basicConstraints=CA:FALSE', 'subjectAltName=IP:10.0.0.1']
const { certPem } = makeCa({ subject: '/CN=etcd', issuer: ca, days: 100, extensions })
const NOW = Math.ceil(Date.now() / 1000)
const NEWER = 'newer-ca|/ca.pem|changed'
const WRITTEN = 'newer-ca|/ca.pem|written'
const CHANGED = [NEWER, 'loaded|changed|/ca.pem']

/** Returns the findings on certificates and the gaps on the CA, for rows that the first host has printed. */
const check = (
  rows: readonly string[],
  { answers = good, startedAt = NOW, more = {} as DetailReadings } = {},
) => {
  const text = [`born|${startedAt}`, 'unit|ActiveState=active', ...rows].join('\n').replaceAll('|', '\t')
  const context = {
    serviceName: 'kv',
    isInContainer: false,
    hasUnknownPaths: false,
    sentMs: 0,
    receivedMs: 0,
  }
  const first = {
    host: ok(parseHostReadings(text, context)),
    certificates: ok({ certificate: certPem, ca: ca.certPem }),
  }
  const certificateCheck = {
    now: new Date(NOW * 1000),
    inputs: { caPem: '', renewBeforeMs: 0 } as TargetCertificates,
  }
  const { findings, unchecked = [] } = verdictOn({ members: [first], certificateCheck, ...more }, answers)
  return {
    findings: findings.filter(({ kind }) => kind === 'certificates'),
    gaps: unchecked.filter(({ kind }) => kind === 'loaded-ca').map(({ reason }) => reason),
  }
}

it.each([
  ['has other content than etcd has loaded', check(CHANGED)],
  ['was written after a start that no run has recorded', check([WRITTEN])],
  ['has a CA that was issued after etcd started', check([NEWER], { startedAt: NOW - 86_400 })],
])('a CA file that %s is a warning that advises a restart', (_, { findings }) =>
  expect(findings).toMatchObject([
    { severity: 'warning', members: [nameOf(0)], nextRun: { set: { operation: 'restart' } } },
  ]),
)

it.each([
  ['is older than etcd', []],
  ['was rewritten with the same content', [WRITTEN, 'loaded|same|/ca.pem', 'loaded|changed|/kv.service']],
])('a CA file that %s passes', (_, rows) => expect(check(rows)).toEqual({ findings: [], gaps: [] }))

it('a CA file with new metadata, whose earlier content is unknown, is listed as not checked', () =>
  expect(check([NEWER])).toEqual({
    findings: [],
    gaps: [expect.stringContaining('/ca.pem was touched after')],
  }))

it.each([
  ['deploy', 0],
  ['backup', 1],
])('a changed CA file during a %s gives %i findings', (operation, length) => {
  const lockHolder = { run: 'a', actor: 'b', since: '2027-01-04T10:00:00Z', operation }
  expect(check(CHANGED, { more: { lockHolder } }).findings).toHaveLength(length)
})

it.each(['remote error: tls: expired certificate', 'write: broken pipe'])(
  'a member whose clients get "%s" after its CA file was written is advised to restart',
  (cause) => {
    const answers = withEndpoint(0, (one) => unhealthy(one, 'context deadline exceeded', cause))
    expect(check([NEWER], { answers }).findings).toMatchObject([
      { severity: 'error', isRootCause: true, next: expect.stringContaining('systemctl restart kv') },
    ])
    expect(check([], { answers }).findings).toEqual([])
  },
)
