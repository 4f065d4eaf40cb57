import { describe, expect, it } from 'vitest'
import { ONE_RANGE_BYTES } from '../../src/cluster/keys/ranges.js'
import type { RunEtcdctl } from '../../src/etcd/api/etcdctl.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import type { Site } from '../../src/host/site.js'
import { checkData } from '../../src/observe/data.js'
import { readMetricsAsRoot } from '../../src/observe/health/metrics.js'
import { metricsGetter } from '../../src/observe/metrics-client.js'
import { comparableMembers } from '../../src/observe/health/probe.js'
import { findRaftMismatches } from '../../src/run/health/raft-members.js'
import { inspectRunningMembers, withoutHostReadings } from '../../src/run/health/running-members.js'
import type { Run } from '../../src/run/run.js'
import { OpenFailure } from '../../src/ssh/host-session.js'
import {
  expected,
  failed,
  good,
  IDS,
  nameOf,
  ok,
  unhealthy,
  withEndpoint,
  withStatus,
} from '../cluster/answers.fixture.js'
import { digestOutput, errorOutput } from '../observe/key-store.fixture.js'
import { memberAt } from '../pki/members.js'
import { verdictOn } from './readings.fixture.js'

const resultOf = ({ rules }: HealthVerdict, kind: string) => rules.find((rule) => rule.kind === kind)?.result
const gapOf = ({ unchecked = [] }: HealthVerdict, kind: string) =>
  unchecked.find((gap) => gap.kind === kind)?.text
const warnedMembers = ({ findings }: HealthVerdict) =>
  findings.filter(({ kind }) => kind === 'unchecked').map(({ members }) => members.join())

const SECOND_DOWN = withEndpoint(1, (answers) => unhealthy(answers, 'context deadline exceeded'))

describe("the rule that compares the members' data", () => {
  const compare = async (answers = good, { error = '', answeredBy = '' } = {}) => {
    const etcdctls = answers.endpoints.map(
      ({ status }): RunEtcdctl =>
        async () =>
          error || !status.ok
            ? errorOutput(error)
            : digestOutput(answeredBy || status.value.memberId, Number(status.value.revision), []),
    )
    const endpoints = answers.endpoints.map((one, localEtcdctlIndex) => ({ ...one, localEtcdctlIndex }))
    return verdictOn(
      { data: await checkData(comparableMembers({ endpoints, etcdctls }, answers), 0) },
      answers,
    )
  }

  it.each([
    ['every member has the same keys', good],
    ['members of different releases have the same keys', withStatus(0, { version: '3.4.37' })],
  ])('passes if %s', async (_, answers) => expect(resultOf(await compare(answers), 'data')).toBe('passed'))

  it.each<[string, Parameters<typeof compare>, RegExp]>([
    [
      'a large database',
      [withStatus(0, { dbSize: ONE_RANGE_BYTES + 1, dbSizeInUse: ONE_RANGE_BYTES + 1 })],
      /older keys .*newest changes agree; above 16 MiB, backup compares every key/,
    ],
    ['one of three endpoints', [{ ...good, endpoints: good.endpoints.slice(0, 1) }], /fewer than two/],
    [
      'two of three endpoints',
      [{ ...good, endpoints: good.endpoints.slice(0, 2) }],
      /keys of etcd.* were not read/,
    ],
    ['a load balancer that picks one member', [good, { answeredBy: IDS[0]! }], /another member answers/],
    ['a member that is down', [SECOND_DOWN], /keys of etcd.* were not read/],
    ['frequent compactions', [good, { error: 'mvcc: required revision has been compacted' }], /compacted/],
    ['a user without the role root', [good, { error: 'etcdserver: permission denied' }], /denied/],
    ['a certificate that names no etcd user', [good, { error: 'auth: user not found' }], /user not found/],
    ['an unknown user on etcd 3.6', [good, { error: 'etcdserver: user name not found' }], /name not found/],
  ])('is not checked, without a warning, with %s', async (_, scene, reason) => {
    const verdict = await compare(...scene)
    expect([resultOf(verdict, 'data'), warnedMembers(verdict)]).toEqual(['not checked', []])
    expect(gapOf(verdict, 'data')).toMatch(reason)
  })

  it.each([
    ['the reads time out', 'context deadline exceeded'],
    ['etcdctl cannot read its key', 'open /etc/etcd/key.pem: permission denied'],
    ['every new token is rejected', 'etcdserver: invalid auth token'],
  ])('warns if %s', async (_, error) => {
    const verdict = await compare(good, { error })
    expect([verdict.healthy, resultOf(verdict, 'data'), warnedMembers(verdict)]).toEqual([
      true,
      'not checked',
      [''],
    ])
  })
})

describe('a host without an SSH session', () => {
  const run = { desired: { members: [{ name: nameOf(1) }], etcd: { args: [] } } }
  const signals = async () => {
    const { members } = await inspectRunningMembers(run as unknown as Run, [])
    return { members: [{}, members[0]!, {}] }
  }

  it('causes one warning for its member, and the cluster stays healthy', async () => {
    const verdict = verdictOn(await signals())
    expect(verdict.healthy).toBe(true)
    expect(verdict.findings).toMatchObject([{ kind: 'unchecked', severity: 'warning', members: [nameOf(1)] }])
  })

  it('adds no warning if its member is down', async () =>
    expect(warnedMembers(verdictOn(await signals(), SECOND_DOWN))).toEqual([]))

  it('causes no warning in a mode that does not inspect hosts', () =>
    expect(verdictOn({ members: IDS.map(() => withoutHostReadings('this needs root')) }).findings).toEqual(
      [],
    ))
})

it.each<[OpenFailure['kind'], readonly string[]]>([
  ['prohibited', []],
  ['refused', []],
  ['failed', []],
  ['timeout', [nameOf(0)]],
])(
  'a health check warns about missing metrics only if SSH forwarding timed out (forwarding error: %s)',
  async (kind, warned) => {
    const site = {
      metricsUrl: 'http://127.0.0.1:2381',
      openTcp: () => Promise.reject(new OpenFailure(kind, kind)),
      run: async () => ({ stdout: '', stderr: 'bash: not found' }),
      layout: { caDir: '/ca' },
    } as unknown as Site
    const member = { ...memberAt('10.0.0.1'), clientUrl: 'http://10.0.0.1:2379' }
    const metrics = await readMetricsAsRoot(site, member, metricsGetter(site))
    const verdict = verdictOn({ members: metrics.ok ? [] : [{ metrics }] })
    expect([resultOf(verdict, 'slow-disk'), warnedMembers(verdict)]).toEqual(['not checked', warned])
  },
)

it.each<[string, string, () => HealthVerdict | Promise<HealthVerdict>]>([
  ['alarm', 'the alarms', () => verdictOn({}, { ...good, alarms: failed('timeout') })],
  ['members', 'the member list', () => verdictOn({}, { ...good, members: failed('timeout') })],
  [
    'latency',
    'a timed read',
    () =>
      verdictOn(
        { expected: { ...expected, maxLatencyMs: 500 } },
        withEndpoint(1, (answers) => ({ ...answers, health: failed('no etcdctl') })),
      ),
  ],
  [
    'raft',
    'the raft snapshots of etcd 3.6',
    async () => verdictOn(await findRaftMismatches(verdictOn({}, withStatus(0, { version: '3.6.14' })), [])),
  ],
  ['cluster-version', 'a cluster version', () => verdictOn({}, withStatus(0, { version: '3.4.37' }))],
  [
    'certificates',
    'a certificate',
    () => verdictOn({ members: [{ certificates: ok({ certificate: '', ca: '' }) }] }),
  ],
])('the rule %s is "not checked" without %s', async (kind, _, verdict) =>
  expect(resultOf(await verdict(), kind)).toBe('not checked'),
)
