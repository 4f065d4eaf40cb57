import { describe, expect, it } from 'vitest'
import { healthAdvice } from '../../src/health/advice.js'
import { findingMessage } from '../../src/health/finding.js'
import { type HostSignalContext, parseHostReadings } from '../../src/observe/health/host-readings.js'
import { withoutHostReadings } from '../../src/run/health/running-members.js'
import {
  good,
  nameOf,
  ok,
  unhealthy,
  withEndpoint,
  withMembers,
  member,
  withStatus,
} from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const KINDS = ['data-missing', 'frozen', 'disk-full', 'stopped', 'restarts', 'boot', 'clock']
const DOWN = withEndpoint(1, (answers) => unhealthy(answers, 'context deadline exceeded'))

interface HostOutput extends Partial<HostSignalContext> {
  readonly unit?: string
  /** Fields are separated by `|`. */
  readonly rows?: readonly string[]
  /** Total and free MiB, and total and free inodes. */
  readonly disk?: string
  readonly mode?: string
  readonly read?: readonly string[]
}

/** Parses the script's output for a healthy host, with the given overrides. */
const hostWith = ({
  unit = '',
  rows = [],
  disk = '50000 40000 900000 800000',
  mode = 'rw',
  read = ['files', 'disks', 'data', 'all', 'mounts'],
  ...context
}: HostOutput = {}) => {
  const properties = `LoadState=loaded ActiveState=active SubState=running Result=success MainPID=7 NRestarts=0 UnitFileState=enabled ${unit}`
  const lines = [
    ...rows,
    'now|1000',
    'state|7|S',
    ...properties.split(' ').map((property) => `unit|${property}`),
    `disk|data|${mode} 1048576 ${disk}|/d`,
    `disk|wal|${mode} 1048576 ${disk}|/d/member/wal`,
    ...read.map((part) => `read|${part}`),
  ]
  const usual = {
    serviceName: 'kv',
    isInContainer: false,
    hasUnknownPaths: false,
    sentMs: 1e6,
    receivedMs: 1e6,
  }
  return { host: ok(parseHostReadings(lines.join('\n').replaceAll('|', '\t'), { ...usual, ...context })) }
}

const withSecond = (output: HostOutput, answers = good) =>
  verdictOn({ members: [hostWith(), hostWith(output), hostWith()] }, answers)
const hostFindings = (output: HostOutput, answers = good) =>
  withSecond(output, answers).findings.filter(({ kind }) => KINDS.includes(kind))
const journalRow = (...messages: readonly string[]) =>
  `journal|${btoa(messages.map((text) => `2026-01-01T00:00:00+0000 h systemd[1]: kv.service: ${text}`).join('\n'))}`

const LOST_DATABASE = 'lost|database|/d/member/snap/db|/d/member/snap/db (deleted)'
const LOST_WAL = 'lost|wal|/w/0.wal|/w/0.wal (deleted)'
const STOPPED = 'ActiveState=inactive SubState=dead MainPID=0'
const FAILED = 'ActiveState=failed SubState=failed Result=exit-code MainPID=0'
const EXIT = journalRow('Main process exited, code=exited, status=1/FAILURE')
const OOM = journalRow('Main process exited, code=killed, status=9/KILL', "Failed with result 'oom-kill'.")

type Case = readonly [title: string, output: HostOutput, finding: string, answers?: typeof good]

const RETRYING = 'ActiveState=activating SubState=auto-restart Result=exit-code MainPID=0'
const DROP_IN = 'deleted-drop-in|/kv.service.d/zz-etcd-deploy.conf'
const BY_HAND = 'holder|89|0::/user.slice/session-1.scope'

const FAULTS: readonly Case[] = [
  ['an etcd that was started by hand', { unit: RETRYING, rows: [BY_HAND] }, 'warning stopped'],
  ['a deleted database', { rows: [LOST_DATABASE] }, 'error data-missing'],
  ['a deleted database in a container', { rows: [LOST_DATABASE], isInContainer: true }, 'error data-missing'],
  ['a deleted WAL', { rows: [LOST_WAL] }, 'error data-missing'],
  ['a deleted snap directory', { rows: ['lost|snap-directory|/d/member/snap/db|'] }, 'error data-missing'],
  ['a moved WAL', { rows: ['lost|wal|/w/0.wal|/old/0.wal'] }, 'error data-missing'],
  [
    'lost data in a container',
    { rows: [LOST_WAL, LOST_DATABASE], isInContainer: true },
    'error data-missing',
  ],
  ['SIGSTOP', { rows: ['state|7|T'] }, 'error frozen', DOWN],
  ['SIGSTOP in a container', { rows: ['state|7|T'], isInContainer: true }, 'error frozen', DOWN],
  [
    'systemctl freeze',
    { rows: ['freezer|/c/cgroup.freeze'], unit: 'FreezerState=frozen' },
    'error frozen',
    DOWN,
  ],
  ['a frozen cgroup v2', { rows: ['freezer|/c/cgroup.freeze'] }, 'error frozen', DOWN],
  ['a frozen cgroup v1', { rows: ['freezer|/c/freezer.state'] }, 'error frozen', DOWN],
  ['less than 128 MiB', { disk: '500 127 0 0' }, 'warning disk-full'],
  ['a disk that is filling up', { disk: '50000 2000 0 0' }, 'warning disk-full'],
  [
    'no room for a snapshot',
    { disk: '20000 4000 0 0' },
    'warning disk-full',
    withStatus(1, { dbSize: 6 * 2 ** 30 }),
  ],
  ['few inodes', { disk: '50000 40000 900000 9000' }, 'warning disk-full'],
  ['a read-only disk', { mode: 'ro' }, 'warning disk-full'],
  ['a stopped service', { unit: STOPPED }, 'error stopped', DOWN],
  [
    'a stopped host that is not a member',
    { unit: STOPPED },
    'error stopped',
    { ...DOWN, members: withMembers([member(0), member(2)]).members },
  ],
  ['a stopped and masked service', { unit: `${STOPPED} LoadState=masked` }, 'error stopped', DOWN],
  ['no service', { unit: `${STOPPED} LoadState=not-found` }, 'error stopped', DOWN],
  [
    'a failed assertion',
    { unit: `${STOPPED} AssertResult=no AssertTimestampMonotonic=1` },
    'error stopped',
    DOWN,
  ],
  ['a failed service', { unit: FAILED, rows: [EXIT] }, 'error stopped', DOWN],
  ['the start limit', { unit: `${FAILED} NRestarts=5`, rows: [EXIT] }, 'error stopped', DOWN],
  [
    'a crash loop',
    { unit: 'ActiveState=activating SubState=auto-restart NRestarts=3', rows: [EXIT] },
    'error stopped',
    DOWN,
  ],
  ['recent restarts', { unit: 'NRestarts=9', rows: ['restarts|2', OOM] }, 'warning restarts'],
  ['a disabled unit', { unit: 'UnitFileState=disabled' }, 'warning boot'],
  ['a static unit', { unit: 'UnitFileState=static' }, 'warning boot'],
  [
    'a unit that is enabled at runtime',
    { unit: 'UnitFileState=enabled-runtime WantedBy=multi-user.target' },
    'warning boot',
  ],
  ['a masked unit', { unit: 'LoadState=masked' }, 'warning boot'],
  ['a deleted unit', { unit: 'LoadState=not-found' }, 'warning boot'],
  ['deleted files', { rows: ['missing|/bin/etcd', 'missing|/k.pem', 'missing|/k.pem'] }, 'warning boot'],
  [
    'a data disk that nothing mounts at boot',
    { rows: ['fleeting|unlisted|/d|/d', 'fleeting|unlisted|/d/member/wal|/d'] },
    'warning boot',
  ],
  ['a WAL in memory', { rows: ['fleeting|memory|/fast/wal|/fast'] }, 'warning boot'],
  [
    'a disabled unit on a host whose mounts are unknown',
    { unit: 'UnitFileState=disabled', rows: ['fleeting|unknown|/d|'] },
    'warning boot',
  ],
  ['a wrong clock', { rows: ['now|1030'] }, 'warning clock'],
  ['a deleted drop-in', { rows: [`${DROP_IN}|in-use`] }, 'warning boot'],
  ['a crash without the drop-in', { unit: FAILED, rows: [EXIT, DROP_IN] }, 'error stopped', DOWN],
  ['a crash without the data disk', { unit: FAILED, rows: [EXIT, 'unmounted|/d'] }, 'error stopped', DOWN],
  ['a stop without the data disk', { unit: STOPPED, rows: ['unmounted|/d'] }, 'error stopped', DOWN],
  ['a crash with a log file', { unit: FAILED, rows: [EXIT, 'log-outputs|/e.log'] }, 'error stopped', DOWN],
]

describe('the health rules for hosts', () => {
  it.for(FAULTS)('report %s', ([, output, expected, answers]) => {
    expect(
      hostFindings(output, answers).map(({ severity, kind, members }) => [`${severity} ${kind}`, members]),
    ).toEqual([[expected, [nameOf(1)]]])
  })

  it('give the cause and the next step', async () => {
    const texts = FAULTS.map(
      ([title, output, , answers]) =>
        `${title}\n  ${hostFindings(output, answers).map(findingMessage).join()}\n`,
    )
    await expect(texts.join('')).toMatchFileSnapshot('wording/host-rules.txt')
  })

  it.each<readonly [string, HostOutput]>([
    ['a healthy host', {}],
    ['a member that has returned to its original tool', { rows: [DROP_IN] }],
    ['a large disk with 2% free', { disk: '1000000 20000 60000000 1000000' }],
    ['a small disk that is half empty', { disk: '512 256 1000 500' }],
    ['a file system without an inode limit', { disk: '50000 40000 0 0' }],
    ['old restarts', { unit: 'NRestarts=4' }],
    ['a unit that another one pulls in', { unit: 'UnitFileState=disabled RequiredBy=patroni.service' }],
    ['a member that answers after a brief freeze', { rows: ['state|7|T'] }],
    ['a member that has started since its service was read', { unit: STOPPED }],
    [
      'a process that the unit has started since it was read',
      { unit: RETRYING, rows: ['holder|89|0::/system.slice/kv.service'] },
    ],
    ['a unit that has started etcd elsewhere', { unit: 'SubState=exited MainPID=0', rows: [BY_HAND] }],
    ['a container that outlives its unit', { unit: STOPPED, rows: [BY_HAND], isInContainer: true }],
    ['a slow reply', { receivedMs: 1e6 + 14_000 }],
  ])('find no problem with %s', (_, output) => {
    const rules = withSecond(output).rules.filter(({ kind }) => KINDS.includes(kind))
    expect(rules.map(({ result }) => result)).toEqual(KINDS.map(() => 'passed'))
  })

  it('advise once for members that fail in the same way', () => {
    const endpoints = good.endpoints.map((answers) => unhealthy(answers, 'context deadline exceeded'))
    const members = endpoints.map(() => hostWith({ unit: FAILED, rows: [EXIT, DROP_IN] }))
    expect(healthAdvice(verdictOn({ members }, { ...good, endpoints }), { queriedFrom: 'hosts' })).toBe(
      'run the deploy operation, which restores the deleted drop-in /kv.service.d/zz-etcd-deploy.conf; if it was deleted on purpose, fix the cause that journalctl -u kv shows on etcd-10.0.0.1, etcd-10.0.0.2, etcd-10.0.0.3',
    )
  })

  it('do not advise stopping the temporary etcd of a restore', () => {
    const members = [hostWith(), hostWith({ unit: STOPPED, rows: [BY_HAND] }), hostWith()]
    const unfinishedRestore = { why: 'a restore is unfinished', next: 'run it again' }
    expect(verdictOn({ members, unfinishedRestore }).findings.map(({ kind }) => kind)).not.toContain(
      'stopped',
    )
  })

  it('report a service that is still starting only if the other members have a quorum', () => {
    const starting = { unit: 'ActiveState=activating SubState=start' }
    const endpoints = good.endpoints.map((answers) => unhealthy(answers, 'context deadline exceeded'))
    expect(hostFindings(starting, { ...good, endpoints })).toEqual([])
    expect(hostFindings(starting, DOWN)).toMatchObject([
      { cause: expect.stringContaining('not finished starting') },
    ])
  })

  it('report the exit reason during the first automatic restart', () => {
    const retrying = { unit: 'ActiveState=activating SubState=start NRestarts=1', rows: [EXIT] }
    expect(hostFindings(retrying, DOWN)).toMatchObject([
      { cause: expect.stringContaining('exited with status'), next: expect.stringContaining('reset-failed') },
    ])
  })

  it('give the advice for a crash loop even if the service is running between two crashes', () => {
    const verdict = withSecond({ unit: 'NRestarts=1', rows: ['restarts|1', EXIT] }, DOWN)
    expect(healthAdvice(verdict, { queriedFrom: 'hosts' })).toContain('the plan operation')
  })

  it("ignore the runner's clock", () => {
    expect(verdictOn({ members: [0, 1, 2].map(() => hostWith({ rows: ['now|5000'] })) }).findings).toEqual([])
  })

  it.each([
    ['without systemd', hostWith({ serviceName: undefined }), ['stopped', 'restarts', 'boot']],
    ['with a hung disk', hostWith({ read: ['files'] }), ['data-missing', 'disk-full', 'boot']],
    ['with unknown mounts', hostWith({ rows: ['fleeting|unknown|/d|'] }), ['boot']],
    [
      'with an unread config file',
      hostWith({ hasUnknownPaths: true, rows: [LOST_WAL] }),
      ['data-missing', 'disk-full', 'boot'],
    ],
    ['without root', withoutHostReadings('this needs root'), KINDS],
  ])('are marked "not checked" where they cannot run on a host %s', (_, signals, kinds) => {
    const { rules } = verdictOn({ members: [hostWith(), signals, hostWith()] })
    const unchecked = rules.filter(({ kind, result }) => KINDS.includes(kind) && result === 'not checked')
    expect(unchecked.map(({ kind }) => kind)).toEqual(kinds)
  })
})

describe('the advice of a failed health check', () => {
  const adviceOn = (verdict: ReturnType<typeof verdictOn>) => healthAdvice(verdict, { queriedFrom: 'hosts' })

  it('blames a full disk for a crash, but not for a manual stop', () => {
    expect(adviceOn(withSecond({ unit: FAILED, disk: '500 1 0 0' }, DOWN))).toMatch(
      /^free up space.*systemctl restart kv/,
    )
    expect(adviceOn(withSecond({ unit: STOPPED, disk: '500 1 0 0' }, DOWN))).toContain('systemctl start kv')
  })

  it('does not suggest stopping a member that the quorum needs', () => {
    const lost = hostWith({ rows: [LOST_WAL] })
    const verdicts = [
      verdictOn({ members: [lost, lost, hostWith()] }),
      verdictOn({ members: [lost, hostWith(), hostWith()] }, DOWN),
      verdictOn({ members: [lost] }, { ...good, endpoints: good.endpoints.slice(0, 1) }),
    ]
    for (const verdict of verdicts) expect(adviceOn(verdict)).toMatch(/^do not stop.*the restore operation/)
  })

  it('suggests a defrag before the backup if every member has lost its database file', () => {
    const members = [0, 1, 2].map(() => hostWith({ rows: [LOST_WAL, LOST_DATABASE] }))
    expect(adviceOn(verdictOn({ members })).match(/defrag|backup|restore/g)).toEqual([
      'defrag',
      'backup',
      'restore',
    ])
  })

  it('has one recommendation for each member', () => {
    const members = [hostWith({ rows: [LOST_DATABASE] }), hostWith({ unit: FAILED, mode: 'ro' }), hostWith()]
    expect(adviceOn(verdictOn({ members }, DOWN)).match(/etcdctl defrag|dmesg|journalctl/g)).toEqual([
      'etcdctl defrag',
      'dmesg',
    ])
  })

  it('does not suggest starting a member during an unfinished restore', () => {
    const unfinishedRestore = { why: 'a restore is unfinished', next: 'run it again' }
    const members = [hostWith(), hostWith({ unit: STOPPED }), hostWith()]
    expect(adviceOn(verdictOn({ members, unfinishedRestore }, DOWN))).toBe('run it again')
  })
})

it.each<[string, HostOutput, boolean]>([
  ['a container', { serviceName: undefined, isInContainer: true, read: ['files', 'disks', 'all'] }, false],
  ['an unreadable config file', { hasUnknownPaths: true }, false],
  ['a file system without a size', { disk: '0 0 0 0' }, false],
  ['a disk that does not respond', { read: [] }, true],
])(
  'a health check lists host rules as not checked for %s, and warns only if that is unexpected',
  (_, output, warns) => {
    const { findings, unchecked } = withSecond(output)
    expect(unchecked).toBeDefined()
    expect(findings).toMatchObject(warns ? [{ kind: 'unchecked', members: [nameOf(1)] }] : [])
  },
)

it('a member that has run out of memory gets advice on memory', () => {
  const [finding] = hostFindings({ unit: 'NRestarts=1', rows: ['restarts|1', OOM] })
  expect(finding?.next).toMatch(/give etcd more memory, or limit the reads of large ranges/)
})
