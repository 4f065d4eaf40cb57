import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  toAnswer,
  healthAnswer,
  parseEndpointHealth,
  parseEndpointStatus,
  parseGoDuration,
  parseAlarmList,
  parseLeaseGrant,
  parseMemberList,
  statusAnswer,
} from '../../src/etcd/api/replies.js'
import { Failure } from '../../src/failure.js'
import { RECORDED, VERSIONS } from './recorded.fixture.js'

it.each([
  ['2.210885ms', 2.210885],
  ['925.4\u00b5s', 0.9254],
  ['925.4\u03bcs', 0.9254],
  ['15us', 0.015],
  ['800ns', 0.0008],
  ['5.001s', 5001],
  ['1m2.5s', 62_500],
  ['1h0m0s', 3_600_000],
  ['0s', 0],
  ['0', 0],
  ['-1.5s', -1500],
])('the Go duration %s is parsed as %d ms', (text, ms) => expect(parseGoDuration(text)).toBe(ms))

it.each(['', 'ms', '5', '5 ms', '1.ms', 'abc', '5d', '1s x'])('"%s" is rejected as a Go duration', (text) =>
  expect(parseGoDuration(text)).toBeUndefined(),
)

it('the units of a compound Go duration are added up', () =>
  fc.assert(
    fc.property(fc.nat(999), fc.nat(59), fc.nat(59), fc.nat(999), (h, m, s, ms) => {
      expect(parseGoDuration(`${h}h${m}m${s}.${String(ms).padStart(3, '0')}s`)).toBeCloseTo(
        h * 3_600_000 + m * 60_000 + s * 1000 + ms,
        6,
      )
    }),
  ))

const UP = 'http://127.0.0.1:24790'
const DOWN = 'http://127.0.0.1:1'
const DOWN_ROW = `[{"endpoint":"${DOWN}","health":false,"took":"1.000498114s","error":"context deadline exceeded"}]\n`

describe.each(VERSIONS)('interpreting the results of etcdctl %s', (version) => {
  const recorded = RECORDED[version]

  it('reports a healthy endpoint', () =>
    expect(healthAnswer({ code: 0, stdout: recorded.health, stderr: '' }, UP)).toMatchObject({
      ok: true,
      value: { healthy: true, error: '', cause: '' },
    }))

  it('reports an unhealthy endpoint with the error from its row and the cause from the log', () =>
    expect(
      healthAnswer(
        { code: 1, stdout: DOWN_ROW, stderr: `${recorded.downLog}Error: unhealthy cluster\n` },
        DOWN,
      ),
    ).toEqual({
      ok: true,
      value: {
        failedAt: 'connection',
        endpoint: DOWN,
        healthy: false,
        took: '1.000498114s',
        tookMs: 1000.498114,
        error: 'context deadline exceeded',
        cause: 'dial tcp 127.0.0.1:1: connect: connection refused',
      },
    }))

  it('takes the reason and cause for a missing status from stderr', () => {
    const stderr = `${recorded.downLog}Failed to get the status of endpoint ${DOWN} (context deadline exceeded)\n`
    expect(statusAnswer({ code: 1, stdout: recorded.downStatus, stderr }, DOWN)).toEqual({
      ok: false,
      reason: `Failed to get the status of endpoint ${DOWN} (context deadline exceeded) (dial tcp 127.0.0.1:1: connect: connection refused)`,
    })
  })

  it('reports why a member list failed', () =>
    expect(
      toAnswer(
        { code: 1, stdout: '', stderr: `${recorded.downLog}Error: context deadline exceeded\n` },
        parseMemberList,
      ),
    ).toEqual({
      ok: false,
      reason: 'context deadline exceeded (dial tcp 127.0.0.1:1: connect: connection refused)',
    }))

  it('returns an available status', () =>
    expect(statusAnswer({ code: 0, stdout: recorded.status, stderr: '' }, UP)).toMatchObject({
      ok: true,
      value: { version },
    }))
})

describe('etcdctl calls that never reached etcd', () => {
  it.each([
    {
      title: 'a missing certificate',
      result: { code: 128, stdout: '', stderr: 'Error: open /x: no such file or directory\n' },
      reason: 'open /x: no such file or directory',
    },
    {
      title: 'a missing etcdctl',
      result: { code: 127, stdout: '', stderr: 'sh: 1: /opt/kube/bin/etcdctl: not found\n' },
      reason: 'sh: 1: /opt/kube/bin/etcdctl: not found',
      isEtcdctlMissing: true,
    },
    {
      title: 'empty output',
      result: { code: 0, stdout: '\n', stderr: '' },
      reason: 'etcdctl ended with exit code 1 and no message',
    },
    {
      title: 'output from a different program',
      result: { code: 0, stdout: 'Welcome!\n', stderr: '' },
      reason:
        'cannot read the answer of etcdctl endpoint health: it begins with "Welcome!"; check that this etcdctl comes from an etcd release',
    },
  ])('report $title', ({ title, result, ...failure }) =>
    expect(healthAnswer(result, UP)).toEqual({ ok: false, ...failure }),
  )

  it('do not accept a row for a different endpoint', () =>
    expect(healthAnswer({ code: 0, stdout: RECORDED['3.6.14'].health, stderr: '' }, DOWN).ok).toBe(false))
})

it.each([
  [
    'x509: certificate signed by unknown authority',
    'transport: authentication handshake failed: x509: certificate signed by unknown authority',
  ],
  [
    'tls: failed to verify certificate: x509: certificate has expired',
    'authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired',
  ],
  ['remote error: tls: bad certificate', 'connection error: remote error: tls: bad certificate'],
  [
    'write tcp 10.0.0.1:2379: write: connection reset by peer',
    'transport: failed to write client preface: write tcp 10.0.0.9:33084->10.0.0.1:2379: write: connection reset by peer',
  ],
  [
    'remote error: tls: unknown certificate authority',
    'write tcp 10.0.0.9:33084->10.0.0.1:2379: write: connection reset by peer, then: remote error: tls: unknown certificate authority',
  ],
])('the cause "%s" of an unhealthy endpoint is found in etcdctl\'s log', (cause, log) => {
  const stderr = `{"level":"warn","error":"rpc error: desc = \\"${log}\\""}\nError: unhealthy cluster\n`
  expect(healthAnswer({ code: 1, stdout: DOWN_ROW, stderr }, DOWN)).toMatchObject({ value: { cause } })
})

const CLUSTER = '7f017e38852508e3'
const MEMBER = '2bc21162cab8eb93'

describe.each(VERSIONS)('parsing the output of etcdctl %s', (version) => {
  const recorded = RECORDED[version]

  it('reads endpoint health', () =>
    expect(parseEndpointHealth(recorded.health)).toEqual([
      {
        endpoint: 'http://127.0.0.1:24790',
        healthy: true,
        took: expect.stringMatching(/^\d\.\d{6}ms$/),
        tookMs: Number(/[\d.]+(?=ms)/.exec(recorded.health)?.[0]),
        error: '',
        cause: '',
      },
    ]))

  it('reads endpoint status, with exact IDs', () =>
    expect(parseEndpointStatus(recorded.status)).toMatchObject([
      {
        endpoint: 'http://127.0.0.1:24790',
        clusterId: CLUSTER,
        memberId: MEMBER,
        leader: MEMBER,
        version,
        raftTerm: '2',
        isLearner: false,
        dbSizeQuota: version < '3.6' ? undefined : 2_000_000,
        storageVersion: version < '3.6' ? '' : `${version.slice(0, 3)}.0`,
        errors: version < '3.6' ? [] : [expect.stringMatching(/alarm:NOSPACE/)],
      },
    ]))

  it('reads endpoint status, which has no row for an endpoint that is down', () =>
    expect(parseEndpointStatus(recorded.downStatus)).toEqual([]))

  it('reads member list, with a member that never started', () => {
    const { clusterId, memberId, members } = parseMemberList(recorded.members)
    const unstarted = BigInt(/"ID":(\d+),"peerURLs"/.exec(recorded.members)?.[1] ?? 0).toString(16)
    expect({ clusterId, memberId }).toEqual({ clusterId: CLUSTER, memberId: MEMBER })
    expect(members).toEqual([
      {
        id: MEMBER,
        name: 'n1',
        peerUrls: ['http://127.0.0.1:24791'],
        clientUrls: ['http://127.0.0.1:24790'],
        isLearner: false,
      },
      { id: unstarted, name: '', peerUrls: ['http://127.0.0.1:9'], clientUrls: [], isLearner: true },
    ])
  })

  it('reads lease grant', () =>
    expect(BigInt(`0x${parseLeaseGrant(recorded.lease)}`)).toBe(
      BigInt(/"ID":(\d+)/.exec(recorded.lease)?.[1] ?? 0),
    ))
})

describe('etcdctl output with omitted or unusual fields', () => {
  it('omitted fields default to empty or zero', () =>
    expect(parseEndpointStatus('[{"Endpoint":"e","Status":{"header":{},"isLearner":true}}]')).toEqual([
      {
        endpoint: 'e',
        clusterId: '',
        memberId: '',
        revision: '0',
        version: '',
        dbSize: 0,
        dbSizeInUse: 0,
        dbSizeQuota: undefined,
        leader: '',
        raftIndex: '0',
        raftAppliedIndex: '0',
        raftTerm: '0',
        isLearner: true,
        storageVersion: '',
        errors: [],
      },
    ]))

  it('a leader ID of 0 means no leader', () =>
    expect(parseEndpointStatus('[{"Endpoint":"e","Status":{"leader":0}}]')[0]?.leader).toBe(''))

  it('a health row has no duration if the client could not be created', () =>
    expect(
      parseEndpointHealth('[{"endpoint":"e","health":false,"took":"","error":"open /x: no such file"}]'),
    ).toEqual([
      {
        endpoint: 'e',
        healthy: false,
        took: '',
        tookMs: undefined,
        error: 'open /x: no such file',
        cause: '',
      },
    ]))

  it('large numbers inside strings are unchanged', () =>
    expect(
      parseEndpointHealth(
        String.raw`[{"endpoint":"https://10.0.0.1:2379","health":false,"took":"","error":"id \"18446744073709551615\" 1"}]`,
      )[0],
    ).toMatchObject({ endpoint: 'https://10.0.0.1:2379', error: 'id "18446744073709551615" 1' }))
})

describe('64-bit IDs', () => {
  const id = fc.bigInt({ min: 1n, max: 2n ** 64n - 1n })

  it("are parsed exactly in every field, as numbers or as the JSON gateway's strings", () =>
    fc.assert(
      fc.property(id, id, id, fc.boolean(), (cluster, member, leader, quoted) => {
        const write = (value: bigint) => (quoted ? `"${value}"` : `${value}`)
        const text =
          `[{"Endpoint":"e","Status":{"header":{"cluster_id":${write(cluster)},"member_id":${write(member)}},` +
          `"leader":${write(leader)},"raftIndex":${write(member)}}}]`
        expect(parseEndpointStatus(text)[0]).toMatchObject({
          clusterId: cluster.toString(16),
          memberId: member.toString(16),
          leader: leader.toString(16),
          raftIndex: member.toString(),
        })
      }),
    ))

  it('of members are parsed exactly, whatever their names and URLs contain', () =>
    fc.assert(
      fc.property(id, fc.string({ unit: 'grapheme' }), (member, name) => {
        const text = `{"members":[{"ID":${member},"name":${JSON.stringify(name)},"peerURLs":[${JSON.stringify(name)}]}]}`
        expect(parseMemberList(text).members[0]).toMatchObject({
          id: member.toString(16),
          name,
          peerUrls: [name],
        })
      }),
    ))
})

describe('unexpected etcdctl output', () => {
  const readers = {
    parseEndpointHealth,
    parseEndpointStatus,
    parseMemberList,
    parseLeaseGrant,
    parseAlarmList,
  }

  it.each(Object.entries(readers))('makes the parser %s fail and quote the first line', (_, parse) => {
    expect(() => parse('bash: etcdctl: command not found\nmore\n')).toThrow(
      /^cannot read the answer of etcdctl [a-z ]+: it begins with "bash: etcdctl: command not found"; check /,
    )
    expect(() => parse('')).toThrow(/: it is empty; /)
    expect(() => parse('"text"')).toThrow(Failure)
  })

  it.each([
    ['parseEndpointHealth with an object', () => parseEndpointHealth('{}')],
    ['parseEndpointStatus with a list of strings', () => parseEndpointStatus('["a"]')],
    ['parseMemberList without members', () => parseMemberList('{}')],
    ['parseLeaseGrant without an ID', () => parseLeaseGrant('{"TTL":60}')],
  ])('makes the parser fail: %s', (_, read) => expect(read).toThrow(Failure))

  it('is truncated in the error if the line is long', () =>
    expect(() => parseMemberList('x'.repeat(5000))).toThrow(/x{200}\.\.\./))

  it('never causes an exception other than Failure', () =>
    fc.assert(
      fc.property(
        fc.oneof(fc.string(), fc.json()),
        fc.constantFrom(...Object.values(readers)),
        (text, parse) => {
          try {
            parse(text)
          } catch (error) {
            expect(error).toBeInstanceOf(Failure)
          }
        },
      ),
    ))
})

it('the alarm list is parsed with exact IDs and unknown alarm types', () => {
  const alarms = '[{"memberID":11417610130673999598,"alarm":1},{"alarm":2},{"memberID":1,"alarm":7},{}]'
  expect(parseAlarmList(`{"header":{},"alarms":${alarms}}`)).toEqual([
    { memberId: 11417610130673999598n.toString(16), alarm: 'NOSPACE' },
    { memberId: '', alarm: 'CORRUPT' },
    { memberId: '1', alarm: 'alarm 7' },
  ])
  expect(parseAlarmList('{"header":{}}')).toEqual([])
})
