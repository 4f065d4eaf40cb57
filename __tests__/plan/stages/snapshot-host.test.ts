import { describe, expect, it } from 'vitest'
import type { StoredSnapshot } from '../../../src/cluster/data/snapshots.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { findingsOf, readyOf } from '../acts.js'
import { changed, running, statuses, withArgs } from '../change/fixtures.js'
import { finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import * as membership from '../members/fixtures.js'

const MIB = 1024 ** 2
const [leader, second, third] = w.names as [string, string, string]
const seen = running('3.5.30', '3.5.30', '3.5.30')
const withRaft = seen.cluster!.statuses!.map((status) => ({ ...status, raft: { term: '2', index: '40' } }))
const healthy: Observed = { ...seen, cluster: { ...seen.cluster!, statuses: withRaft } }
const backup: Desired = { ...w.desired, operation: 'backup' }

const planOf = (observed: Observed, desired: Desired): Plan => makePlan(desired, observed, { now: w.now })

const snapshotIn = (plan: Plan) =>
  readyOf(plan).stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []))[0]!

const storedOn = (member: string, night: number, more: Partial<StoredSnapshot> = {}): StoredSnapshot => ({
  name: `${night}.db`,
  path: `/${night}.db`,
  member,
  clusterId: healthy.cluster!.clusterId,
  revision: String(night),
  time: new Date(Date.UTC(2026, 0, night)).toISOString(),
  size: 544,
  release: '3.5.30',
  sha256: '',
  proven: false,
  complete: true,
  ...more,
})

/** Returns the hosts of the snapshots that remain after some nightly backups, the newest first. */
const holdersAfter = (nights: number, observed: Observed, keep = 5, earlier: StoredSnapshot[] = []) => {
  const desired = { ...backup, snapshot: { ...backup.snapshot, keep } }
  let found = earlier
  for (let night = 10; night < 10 + nights; night++) {
    const plan = planOf({ ...observed, snapshots: { found, hosts: 3, hostsRead: 3 } }, desired)
    const { member, deletes = [] } = snapshotIn(plan)
    found = [
      storedOn(member, night),
      ...found.filter(({ path }) => !deletes.some((one) => one.path === path)),
    ]
  }
  return found.map(({ member }) => member)
}

describe('nightly backups', () => {
  it('alternate between the followers, and keep snapshot-keep on each host', () => {
    expect(holdersAfter(8, healthy, 2)).toEqual([third, second, third, second])
  })

  it('stay on two hosts if snapshot-keep is 1', () => {
    expect(holdersAfter(5, healthy, 1)).toEqual([second, third])
  })

  it('go to another host first if one host has all earlier snapshots', () => {
    const earlier = [5, 4, 3, 2, 1].map((night) => storedOn(second, night))
    expect(holdersAfter(1, healthy, 5, earlier)).toEqual([third, ...earlier.map(() => second)])
  })

  it('use the leader every other night if only one follower is healthy', () => {
    const observed = { ...healthy, hosts: healthy.hosts.slice(0, 2) }
    expect(holdersAfter(4, observed)).toEqual([leader, second, leader, second])
  })

  it.each<readonly [string, Partial<StoredSnapshot>]>([
    ['a truncated file', { complete: false }],
    ["another cluster's snapshot", { clusterId: 'ab' }],
  ])('do not count %s as a backup', (_, more) => {
    expect(holdersAfter(1, healthy, 5, [storedOn(third, 2, more), storedOn(second, 1)])[0]).toBe(third)
  })
})

interface Disk {
  readonly dbMib?: number
  readonly totalMib?: number
  readonly snapshotDevice?: string
}

/** Gives each host one disk for its data and snapshots, with that many MiB free. */
const withFree = (
  observed: Observed,
  freeMib: readonly number[],
  { dbMib = 150, totalMib = 1024, snapshotDevice = '8:1' }: Disk = {},
): Observed => ({
  ...observed,
  cluster: {
    ...observed.cluster!,
    statuses: (observed.cluster!.statuses ?? statuses()).map((one) => ({ ...one, dbSize: dbMib * MIB })),
  },
  hosts: observed.hosts.map((host, at) => {
    const on = (device: string) => ({
      ...host.dataDir,
      availableBytes: freeMib[at]! * MIB,
      totalBytes: totalMib * MIB,
      mount: { device, point: '/', type: 'ext4', noexec: false },
    })
    return { ...host, dataDir: on('8:1'), snapshotDir: on(snapshotDevice) }
  }),
})

describe('the disk space of a backup', () => {
  it.each<readonly [string, Disk, number]>([
    ['the space for a restart', {}, 150 + 192],
    ['the size of the database', { dbMib: 300 }, 300 + 300],
    ['a tenth of the disk', { totalMib: 10_000 }, 150 + 1000],
    ['2 GiB of a large disk', { totalMib: 500_000 }, 150 + 2048],
    ['only a margin on a disk without data', { totalMib: 500_000, snapshotDevice: '8:2' }, 150 + 64],
  ])('leaves %s free', (_, disk, needed) => {
    const planWith = (free: number) => planOf(withFree(healthy, [free, free, free], disk), backup)
    expect(snapshotIn(planWith(needed)).member).toBe(second)
    expect(findingsOf(planWith(needed - 1))).toEqual(
      [second, third, leader].map((name) => finding('no-space', name, `${needed} MiB are needed`)),
    )
  })

  it.each([
    ['the other follower', [900, 300, 900], third],
    ['the leader', [900, 300, 300], leader],
  ])('comes from %s if a host lacks it, with a warning', (_, free, expected) => {
    const plan = planOf(withFree(healthy, free), backup)
    expect(snapshotIn(plan).member).toBe(expected)
    expect(readyOf(plan).warnings).toContainEqual(mentioning(expected, second, '300 MiB free'))
  })
})

describe('the snapshot before a change', () => {
  const restart = withArgs('max-txn-ops', '256')
  const beforeRestart = (free: readonly number[]): Plan =>
    planOf(withFree(changed({}), free), {
      ...restart,
      snapshot: { ...restart.snapshot, when: 'always' },
    })
  const beforeRemoval = (free: readonly number[]): Plan =>
    membership.planOf(withFree(membership.observedCluster(membership.rows, w.runningHost), free), {
      members: w.members.slice(0, 2),
      leaving: w.members.slice(2),
    })

  it.each([
    ['a restart', beforeRestart],
    ['a removal', beforeRemoval],
  ])('uses the only host with space before %s, and is refused if there is none', (_, plan) => {
    expect(snapshotIn(plan([900, 300, 300])).member).toBe(leader)
    expect(snapshotIn(plan([300, 900, 300])).member).toBe(second)
    expect(findingsOf(plan([300, 300, 300]))).toMatchObject([{ kind: 'no-space' }])
  })
})
