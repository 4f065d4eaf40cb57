import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { newMemberFindings } from '../../../src/plan/bootstrap/bootstrap.js'
import type { Finding } from '../../../src/plan/plan.js'
import { refusalToOpenSnapshot } from '../../../src/plan/restore/keys.js'
import { preflightFindings } from '../../../src/plan/restore/restore.js'
import { addedKeysSpaceFindings } from '../../../src/plan/restore/space.js'
import { statuses } from '../change/fixtures.js'
import * as w from '../fixtures.js'
import { type Changes, findingsIn, holding, OLD_ID, record, situation, snapshot } from './fixtures.js'

const MIB = 1024 ** 2
const large = { ...snapshot, size: 1000 * MIB }
const { dataDir } = situation().observed.hosts[0]!

const disk = (device: string, freeMib: number) => ({
  ...dataDir,
  availableBytes: freeMib * MIB,
  mount: { device, point: '/', type: 'ext4', noexec: false },
})

/** A host with one file system. */
const withFree = (freeMib: number): Partial<HostObserved> => {
  const fact = disk('1', freeMib)
  return { dataDir: fact, stateDir: fact, snapshotDir: fact }
}

/** Returns the MiB that each finding on a lack of space asks for. */
const needed = (findings: readonly Finding[]): readonly number[] =>
  findings.flatMap(({ kind, problem }) =>
    kind === 'no-space' ? Number(/(\d+) MiB are/.exec(problem)![1]) : [],
  )

const preflight = (changes: Changes) => preflightFindings(situation(changes), large, w.now)

describe('the disk space for a restore', () => {
  it('is a copy of the snapshot, the new data with its WAL, and the reserve, on every host', () => {
    const onAll = (freeMib: number) => needed(preflight({ all: w.but(holding(OLD_ID), withFree(freeMib)) }))
    expect([onAll(3159), onAll(3160)]).toEqual([[3160, 3160, 3160], []])
  })

  it('may use the reserve while the cluster is down', () => {
    const stopped = w.butService(holding(OLD_ID), { activeState: 'failed' })
    const desired = { snapshot: { ...w.desired.snapshot, when: 'never' as const } }
    const onAll = (freeMib: number) => needed(preflight({ all: w.but(stopped, withFree(freeMib)), desired }))
    expect([onAll(2287), onAll(2500)]).toEqual([
      [expect.any(Number), expect.any(Number), expect.any(Number)],
      [],
    ])
  })

  it('is counted for each file system by itself', () => {
    const findings = preflight({ first: { dataDir: disk('1', 100), stateDir: disk('2', 100) } })
    expect(findings.map(({ problem }) => problem)).toEqual([
      '/var/lib has 100 MiB free, and 2224 MiB are needed: it holds a copy of the snapshot, a temporary etcd opens it, and 64 MiB must stay free',
      '/var/lib/etcd has 100 MiB free, and 2160 MiB are needed: the new data is built beside the old, and 1000 MiB must stay free',
    ])
  })

  it('includes the first backup, which can be skipped', () => {
    const first = { ...withFree(9000), snapshotDir: disk('2', 500) }
    expect(preflight({ first })).toMatchObject([
      { kind: 'no-space', next: 'set snapshot to never to skip that backup, or free up space there' },
    ])
    expect(preflight({ first, desired: { snapshot: { ...w.desired.snapshot, when: 'never' } } })).toEqual([])
  })

  it('may use the reserve to continue an interrupted restore, whose new data counts as free', () => {
    const records = w.names.map(() => record('begun'))
    const all = w.but(holding(OLD_ID), withFree(1320))
    const site = { leftoverBytes: 1000 * MIB }
    expect(needed(preflight({ all, first: withFree(2288), records, site }))).toEqual([])
  })
})

describe('the disk space for other operations that copy the database', () => {
  const cluster = { ...w.cluster, statuses: statuses().map((status) => ({ ...status, dbSize: 1000 * MIB })) }
  const serving = (first: Partial<HostObserved>, all = holding(OLD_ID)) => ({
    ...situation({ first, all }).observed,
    cluster,
  })

  it('restore-keys needs room for the snapshot and a temporary etcd', () => {
    const refusal = refusalToOpenSnapshot(w.desired, serving(withFree(100)), w.members[0]!, large)
    expect(needed(findingsIn(refusal!))).toEqual([3160])
  })

  it('restore-keys needs room for the keys on every member', () => {
    const opened = { member: w.names[1]!, size: MIB }
    const withKeys = (mib: number) =>
      addedKeysSpaceFindings(w.desired, serving(withFree(200)), mib * MIB, opened)
    expect([needed(withKeys(100)), withKeys(50)]).toEqual([[228], []])
  })

  it('a new member needs room for the database and its reserve', () => {
    const observed = serving({ dataDir: disk('1', 600) }, w.bareHost)
    expect(needed(newMemberFindings(w.desired, observed, w.members[0]!))).toEqual([2000])
  })
})
