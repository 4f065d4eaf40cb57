import { X509Certificate } from 'node:crypto'
import { createServer as createTcpServer, type Server } from 'node:net'
import { createServer } from 'node:tls'
import { describe, expect, it } from 'vitest'
import type { ClusterObserved } from '../../src/cluster/observed.js'
import type { Site } from '../../src/host/site.js'
import type { ObservedMember } from '../../src/observe/links.js'
import { observeExitReason } from '../../src/observe/crash-loop.js'
import { observeUpgrade, retryAtCurrentAddress, observeServedCertificate } from '../../src/observe/observe.js'
import { type CommandResult, OpenFailure } from '../../src/ssh/host-session.js'
import { siteOf } from '../host/site.js'
import { memberAt } from '../pki/members.js'
import { makeCa } from '../pki/openssl.js'
import { desired, members, runningHost } from '../plan/fixtures.js'
import { hostWith } from './host.fixture.js'

const ok = (stdout: string): CommandResult => ({ code: 0, stdout, stderr: '' })
const failing = (stderr: string): CommandResult => ({ code: 1, stdout: '', stderr })
const ON = failing('Error: etcdserver: authentication failed, invalid user ID or password\n')
const CLEAN = ok('No custom content found in both v2store and WAL records.\n')
const DIRTY = failing('Error: detected custom v2 content in WAL records\n')

/** Builds members from their running version and the result that their etcd tool returns. */
const membersAnswering = (
  ...answers: readonly (readonly [version: string, answer: CommandResult | Error])[]
) => {
  const ran: string[] = []
  const hosts = answers.map(([, answer], index): ObservedMember => {
    const member = members[index]!
    const run: Site['run'] = ({ args = [] }) => {
      ran.push(`${member.name}: ${args.slice(1).join(' ')}`)
      return answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer)
    }
    return { member, host: runningHost(member), site: siteOf({ member: member.name, run }) }
  })
  const statuses = answers.map(([version], index) => ({
    member: members[index]!.name,
    version,
    storageVersion: '',
    isLeader: index === 0,
  }))
  const cluster: ClusterObserved = { clusterId: 'c', members: [], statuses }
  const observe = (to: string) =>
    observeUpgrade({ ...desired, release: { ...desired.release, version: to } }, hosts, cluster)
  return { observe, ran }
}

describe('the host inspection before an upgrade', () => {
  it.each([
    ['3.5.33', ['3.4.23', '3.4.23'], 2],
    ['3.5.33', ['3.5.30', '3.4.23'], 1],
    // One v2 data check and two reads of the database's members, because the quick read finds none here.
    ['3.6.14', ['3.5.33', '3.6.14'], 3],
    ['3.5.33', ['3.5.16', '3.5.16'], 0],
    ['3.6.14', ['3.6.13', '3.6.14'], 0],
    ['3.7.1', ['3.6.14', '3.6.14'], 0],
    // The raft snapshots, which reveal v2 keys, are read together with the host facts.
    ['3.6.14', ['3.4.23', '3.4.23'], 2],
    ['3.7.1', ['3.5.33', '3.5.33'], 6],
  ])('to %s from %j runs only the %i commands that this upgrade needs', async (to, versions, count) => {
    const { observe, ran } = membersAnswering(...versions.map((version) => [version, CLEAN] as const))
    const facts = await observe(to)
    expect(ran).toHaveLength(count)
    expect(facts === undefined).toBe(count === 0)
  })

  it.each([
    ['enabled', [ON, ON], { authentication: true }],
    ['disabled', [ok('[{}]'), ON], { authentication: false }],
    ['enabled if only one member can report it', [new Error('lost'), ON], { authentication: true }],
    [
      'unknown if no member can report it',
      [failing('Error: context deadline exceeded'), new Error('lost')],
      { authenticationError: expect.stringContaining('deadline exceeded') as unknown },
    ],
  ])('reports authentication as %s', async (_name, answers, facts) => {
    const { observe } = membersAnswering(...answers.map((answer) => ['3.4.23', answer] as const))
    expect(await observe('3.5.33')).toEqual(facts)
  })

  it('checks every member for v2 data, using the etcdutl of its running release', async () => {
    const { observe, ran } = membersAnswering(
      ['3.5.33', CLEAN],
      ['3.5.33', DIRTY],
      ['3.5.33', new Error('the host is away.')],
    )
    const [first, second, third] = members.map(({ name }) => name)
    expect(await observe('3.6.14')).toEqual({
      // These results contain no database pages.
      rows: [first, second, third].map((member) => ({ member, rows: [] })),
      v2: [
        { member: first, kind: 'none', reason: '' },
        { member: second, kind: 'found', reason: 'detected custom v2 content in WAL records' },
        { member: third, kind: 'unknown', reason: 'the host is away' },
      ],
    })
    expect(ran[0]).toBe(`${first}: /opt/kube/bin/etcdutl check v2store --data-dir=/var/lib/etcd`)
  })
})

const host = runningHost(members[0]!)
const journal = (line: string): string =>
  [
    `2026-11-26T01:00:00+0000 host etcd[7]: ${line}`,
    '2026-11-26T01:00:01+0000 host systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE',
  ].join('\n')

const seen = (activeState: string, subState: string, line: string, runs = false) => {
  const site = siteOf({
    run: () => Promise.resolve({ code: 0, stdout: journal(line), stderr: '' }),
  })
  const { service, process } = host
  return observeExitReason(site, {
    service: { ...service, activeState, subState },
    process: runs ? process : undefined,
  })
}
const NO_PAIR =
  '{"level":"fatal","msg":"discovery failed","error":"tls: private key does not match public key"}'
const KEY_MISMATCH = 'tls: private key does not match public key'

describe('an exit caused by a rejected key and certificate', () => {
  it.each<[string, Parameters<typeof seen>, string | undefined]>([
    ['is detected between automatic restarts', ['activating', 'auto-restart', NO_PAIR], KEY_MISMATCH],
    ['is detected for a failed service', ['failed', 'failed', NO_PAIR], KEY_MISMATCH],
    [
      'is detected in the log format of 3.4',
      ['failed', 'failed', '2026-11-26 01:00:00.1 C | etcdmain: tls: private key does not match public key'],
      KEY_MISMATCH,
    ],
    [
      'is not reported if etcd exited for another reason',
      ['failed', 'failed', '{"level":"fatal","error":"no space left"}'],
      undefined,
    ],
    ['is not reported if the service was stopped', ['inactive', 'dead', NO_PAIR], undefined],
    ['is not reported if etcd is running', ['active', 'running', NO_PAIR, true], undefined],
  ])('%s', async (_name, args, pairRefused) =>
    expect(await seen(...args)).toEqual(pairRefused === undefined ? {} : { keyPairError: pairRefused }),
  )
})

describe('an exit caused by damaged data', () => {
  const LOG = '{"level":"fatal","msg":"failed to read WAL, cannot be repaired","error":"walpb: crc mismatch"}'
  const DATABASE = 'panic: assertion failed: Page expected to be: 21, but self identifies as 0'
  it.each([
    ['the WAL', LOG, 'failed to read WAL, cannot be repaired: walpb: crc mismatch'],
    ['the database', DATABASE, DATABASE],
  ])('is detected for %s, unless etcd is running', async (_name, line, damaged) => {
    expect(await seen('activating', 'auto-restart', line)).toEqual({ damaged })
    expect(await seen('active', 'running', line, true)).toEqual({})
  })
})

const member = memberAt('127.0.0.1')
const ca = makeCa({ key: 'P-256', subject: '/CN=wire' })

/** Starts a server that sends this TLS alert, as Go does if it has no usable key and certificate. */
const alert = (number: number): Server =>
  createTcpServer((socket) =>
    socket.once('data', () => socket.end(Buffer.from([0x15, 3, 3, 0, 2, 2, number]))),
  )

describe('reading the certificate that a member serves', () => {
  it('returns the serial number of the served certificate', async () => {
    const host = await hostWith(createServer({ cert: ca.certPem, key: ca.keyPem }))
    const serial = new X509Certificate(ca.certPem).serialNumber.toLowerCase().replace(/^0+/, '')
    expect(await observeServedCertificate(host, member)).toEqual({ kind: 'served', serial })
  })

  it.each([
    ['reports a broken certificate after an internal_error alert', 80, { kind: 'broken' }],
    ['is inconclusive after a bad_certificate alert', 42, undefined],
    ['is inconclusive after a certificate_required alert', 116, undefined],
  ])('%s', async (_name, number, fact) => {
    expect(await observeServedCertificate(await hostWith(alert(number)), member)).toEqual(fact)
  })

  it.each(['refused', 'prohibited', 'timeout'] as const)(
    'is inconclusive after a connection error of kind %s',
    async (kind) => {
      const host = { openTcp: () => Promise.reject(new OpenFailure(kind, 'open failed')) }
      expect(await observeServedCertificate(host, member)).toBeUndefined()
    },
  )
})

describe('retrying queries for a member whose address is changing', () => {
  const member = members[0]!
  const moving = { ...member, clientUrl: 'https://10.0.0.99:2379', peerUrl: 'https://10.0.0.99:2380' }
  const run: Site['run'] = ({ args = [] }) => Promise.resolve(ok(args.join(' ')))
  const retry = (wanted: typeof member, results: readonly CommandResult[]) =>
    retryAtCurrentAddress(wanted, siteOf({ member: member.name, run }), {
      host: runningHost(member),
      results,
      checksumChanges: new Map(),
      walHead: Buffer.alloc(0),
      raftSnapshot: undefined,
    })

  it("replaces failed results with those from the member's current address", async () => {
    const fromThere = { code: 0, stdout: expect.stringContaining(member.clientUrl) }
    expect(await retry(moving, [failing('refused'), failing('refused')])).toMatchObject({
      member: { clientUrl: member.clientUrl },
      results: [fromThere, fromThere],
    })
  })

  it.each([
    ['has responded', moving, [ok(''), ok('')]],
    ['is not running', moving, []],
    ['keeps its address', member, [failing('refused'), failing('refused')]],
  ])('replaces nothing if the member %s', async (_, wanted, results) => {
    expect(await retry(wanted, results)).toEqual({})
  })
})
