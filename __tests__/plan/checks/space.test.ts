import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { DirectoryFact, MountFact } from '../../../src/cluster/facts/files.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { renderMessage } from '../../../src/message.js'
import { checkHost } from '../../../src/plan/checks/checks.js'
import { storageNotes, type HostTask, type WorkOnHost } from '../../../src/plan/checks/space.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const MIB = 1024 * 1024
const mount = (more: Partial<MountFact> = {}): MountFact => ({
  device: '8:1',
  point: '/',
  type: 'ext4',
  noexec: false,
  ...more,
})

const [member] = w.members
const directoryWith = (change: Partial<DirectoryFact>) => (of: DirectoryFact) => ({ ...of, ...change })
describe('the free space check', () => {
  const facts = (
    host: HostObserved,
    free: Readonly<Record<string, readonly [device: string, mib: number]>>,
  ) =>
    Object.fromEntries(
      Object.entries(free).map(([key, [device, mib]]) => [
        key,
        directoryWith({ availableBytes: mib * MIB, mount: mount({ device }) })(host.dataDir),
      ]),
    )
  const problems = (
    works: readonly HostTask[],
    free: Parameters<typeof facts>[1],
    more: Partial<WorkOnHost> = {},
  ) => {
    const host = { ...w.runningHost(member!), ...facts(w.runningHost(member!), free) }
    return checkHost({
      desired: w.desired,
      observed: w.observedState([host]),
      host,
      tasks: new Set(works),
      ...more,
    }).map(({ kind, problem }) => ({ kind, problem, isShared: problem.includes('file system') }))
  }
  /** Matches a lack of space with these facts. `isShared`: it adds up two directories on one file system. */
  const noSpace = (isShared: boolean, ...named: readonly string[]) => ({
    kind: 'no-space',
    isShared,
    problem: mentioning(...named),
  })

  it.each([
    ['passes with enough space on two disks', { dataDir: ['8:1', 193], binDir: ['8:2', 201] }, []],
    [
      'adds up the needs of two directories on one disk',
      { dataDir: ['8:1', 300], binDir: ['8:1', 300] },
      [noSpace(true, '/opt/kube/bin', '/var/lib/etcd', '300 MiB', '392 MiB', ': ')],
    ],
    [
      'reports only the directory that is too small by itself',
      { dataDir: ['8:1', 100], binDir: ['8:1', 300] },
      [noSpace(false, '/var/lib/etcd', '100 MiB')],
    ],
    [
      'checks a WAL on a separate disk',
      { dataDir: ['8:1', 64], walDir: ['8:2', 127], binDir: ['8:3', 300] },
      [noSpace(false, '127 MiB', '128 MiB')],
    ],
    [
      'adds up the needs of the WAL and the data on one disk',
      { dataDir: ['8:1', 130], walDir: ['8:1', 130], binDir: ['8:3', 300] },
      [noSpace(true, '130 MiB', '192 MiB')],
    ],
  ] as const)('%s', (_, free, expected) => {
    expect(problems(['restart', 'install'], free)).toEqual(expected)
  })

  it('includes the snapshot that is taken before the change', () => {
    const free = { dataDir: ['8:1', 400], snapshotDir: ['8:1', 400] } as const
    expect(problems(['restart'], free)).toEqual([])
    expect(problems(['restart'], free, { snapshotDbSize: 200 * MIB })).toEqual([])
    expect(problems(['restart'], free, { snapshotDbSize: 201 * MIB })).toEqual([
      noSpace(true, '/var/lib/etcd', '/var/backups/etcd', '400 MiB', '402 MiB'),
    ])
  })

  it('reports the full disk of a member that is down, and marks it so that its journal is shown', () => {
    const host = w.butService(w.runningHost, { activeState: 'failed' })(member!)
    const full = { ...host, dataDir: directoryWith({ availableBytes: 0 })(host.dataDir) }
    const found = checkHost({
      desired: w.desired,
      observed: w.observedState([full]),
      host: full,
      tasks: new Set(['restart']),
    })
    expect(found).toMatchObject([
      { kind: 'no-space', problem: mentioning('/var/lib/etcd', ' 0 MiB'), down: true },
    ])
  })
})

describe('the clock check', () => {
  const said = (
    ...skews: readonly (readonly [skew: number, error: number])[]
  ): readonly (readonly string[])[] => {
    const hosts = skews.map(([clockSkewMs, clockErrorMs], index) => ({
      ...w.runningHost(w.members[index]!),
      clockSkewMs,
      clockErrorMs,
    }))
    return hosts.map((host) =>
      checkHost({
        desired: w.desired,
        observed: w.observedState(hosts),
        host,
        tasks: new Set(['renew']),
      }).map(({ kind, problem }) => `${kind}: ${problem}`),
    )
  }

  it.each([
    [
      'passes synchronized clocks',
      [
        [0, 5],
        [100, 5],
        [-100, 5],
      ],
      ['', '', ''],
    ],
    [
      'passes an offset within the measurement error',
      [
        [5400, 500],
        [0, 5],
        [0, 5],
      ],
      ['', '', ''],
    ],
    [
      'reports a clock that is ahead',
      [
        [60_000, 5],
        [0, 5],
        [0, 5],
      ],
      ['clock-skew:.* 1 min 0 s ahead', '', ''],
    ],
    [
      'reports a clock that is behind',
      [
        [0, 5],
        [-7000, 5],
        [0, 5],
      ],
      ['', 'clock-skew:.* 7.0 s behind', ''],
    ],
    [
      "reports two clocks that differ, although each is close to the runner's",
      [
        [4000, 5],
        [-4000, 5],
        [0, 5],
      ],
      [`clock-skew-between-hosts:.* 8.0 s ahead of that of ${w.names[1]}`, '', ''],
    ],
    [
      'passes two clocks whose difference is within the measurement errors',
      [
        [4000, 1000],
        [-2500, 1000],
        [0, 5],
      ],
      ['', '', ''],
    ],
    [
      "reports the runner's clock if all hosts have the same offset",
      [
        [60_000, 5],
        [60_100, 5],
        [59_900, 5],
      ],
      Array(3).fill('^runner-clock-skew:.*that of this machine'),
    ],
  ] as const)('%s', (_, skews, expected) => {
    expect(said(...skews)).toEqual(expected.map((text) => (text === '' ? [] : [expect.stringMatching(text)])))
  })
})

describe('a data or WAL directory in memory', () => {
  const layout = { ...w.desired.layout, walDir: '/fast/wal' }
  const [bare, running] = [w.bareHost(member!), w.runningHost(member!)]
  const found = (host: HostObserved, task: HostTask, operation: 'deploy' | 'restore', of = 'dataDir') => {
    const inMemory = { ...host.dataDir, mount: mount({ type: 'tmpfs', point: '/fast' }) }
    return checkHost({
      desired: { ...w.desired, operation, layout },
      observed: w.observedState([host]),
      host: { ...host, [of]: inMemory },
      tasks: new Set([task]),
    }).filter(({ kind }) => kind === 'lost-at-boot')
  }

  it.each([
    ['deploy', 'dataDir', '/var/lib/etcd', 'data-dir'],
    ['deploy', 'walDir', '/fast/wal', 'wal-dir'],
    ['restore', 'dataDir', '/var/lib/etcd', 'data-dir'],
  ] as const)('is refused for a new member of a %s: %s', (operation, of, path, input) =>
    expect(found(bare, 'bootstrap', operation, of)).toMatchObject([
      { problem: mentioning(path, 'in memory'), next: mentioning('mount a disk', input) },
    ]),
  )

  it('does not block the start or the restore of an existing member', () => {
    expect(found(running, 'start', 'deploy')).toEqual([])
    expect(found(running, 'bootstrap', 'deploy')).toEqual([])
    expect(found({ ...running, hasMemberData: false }, 'bootstrap', 'restore')).toEqual([])
  })
})

describe("the plan's note about unsuitable storage", () => {
  it.each([
    ['ext4', []],
    ['overlay', []],
    ['fuseblk', []],
    ['tmpfs', ['in memory']],
    ['ramfs', ['in memory']],
    ['nfs4', ['over a network']],
    ['cifs', ['over a network']],
    ['fuse.sshfs', ['over a network']],
  ])('appears only for memory and network file systems: %s', (type, says) => {
    const host = w.runningHost(member!)
    const on = { ...host, dataDir: { ...host.dataDir, mount: mount({ type }) } }
    expect(storageNotes(on, w.desired.layout).map(renderMessage)).toEqual(
      says.map((text) => expect.stringContaining(text)),
    )
  })
})

it('the free space that a new member needs is what docs/hosts.md states', () => {
  const bare = w.bareHost(member!)
  const host = { ...bare, dataDir: { ...bare.dataDir, availableBytes: MIB, mount: mount({ device: '8:9' }) } }
  const found = checkHost({
    desired: w.desired,
    observed: w.observedState([host]),
    host,
    tasks: new Set(['bootstrap']),
  })
  const needed = /(\d+)(?:\.0)? MiB are needed/.exec(found.map(({ problem }) => problem).join())?.[1]
  const manual = readFileSync(new URL('../../../docs/hosts.md', import.meta.url), 'utf8')
  expect(manual).toContain(`${needed} MiB free in \`data-dir\``)
})
