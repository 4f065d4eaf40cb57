import { describe, expect, it } from 'vitest'
import {
  chooseSnapshot,
  newestSnapshotsOfLaterClusters,
  refuseSnapshotOfNeighbour,
  refuseSnapshotOfSuccessor,
  requireRecentSnapshot,
  type SnapshotSelector,
  storedSnapshot,
} from '../../../src/plan/restore/choose-snapshot.js'

const dir = '/backups'
const file = (member: string, name: string, size = 8224) =>
  storedSnapshot(member, dir, { name, size, recordedSize: 8224, release: '', sha256: '', proven: false })

const OLD = file('a', 'etcd-c1-20260101T000000Z-rev1.db')
const SAME_SECOND = file('a', 'etcd-c1-20260102T000000Z-rev9.db')
const NEW = file('b', 'etcd-c1-20260102T000000Z-rev10.db')
const OTHER = file('a', 'etcd-c2-20260103T000000Z-rev99.db')
const BY_HAND = file('b', 'mine.db')
const FILES = [
  OLD,
  file('a', NEW.name, 4128),
  SAME_SECOND,
  OTHER,
  NEW,
  BY_HAND,
  file('a', 'cron.db'),
  file('b', 'cron.db'),
]

const LATEST = { kind: 'latest' } as const
const at = (time: string) => ({ kind: 'time', time }) as const
const named = (name: string) => ({ kind: 'name', name }) as const

describe('the choice of a snapshot file for a restore', () => {
  it.each([
    [LATEST, NEW],
    [at('2026-01-02T00:00:00Z'), NEW],
    [at('2026-01-01T23:59:59Z'), OLD],
    [named(NEW.name), NEW],
    [named(OTHER.name), OTHER],
    [named('mine.db'), BY_HAND],
  ])('finds the file for %j, in any order of the files', (from, chosen) => {
    for (const files of [FILES, FILES.toReversed()])
      expect(chooseSnapshot(files, { from, clusterId: 'c1', dir })).toBe(chosen)
  })

  it('needs no cluster ID if all snapshots are of one cluster', () => {
    expect(chooseSnapshot([OLD, NEW, BY_HAND], { from: LATEST, clusterId: '', dir })).toBe(NEW)
  })

  it.each<[SnapshotSelector['from'], string, string]>([
    [LATEST, '', 'the hosts have snapshots of several clusters'],
    [at('2025-12-31T00:00:00Z'), 'c1', 'of cluster c1 from 2025-12-31T00:00:00Z or earlier'],
    [named('lates'), 'c1', 'lates is neither a file on this machine nor in /backups on any host'],
    [named('cron.db'), 'c1', '2 hosts have a file cron.db'],
  ])('fails with the reason for the request %j and cluster "%s"', (from, clusterId, why) => {
    expect(() => chooseSnapshot(FILES, { from, clusterId, dir })).toThrow(why)
  })

  it("never falls back to another cluster's snapshot, and lists those", () => {
    expect(() => chooseSnapshot([OTHER], { from: LATEST, clusterId: 'c1', dir }))
      .toThrowErrorMatchingInlineSnapshot(`
      [Failure: cannot choose a snapshot: no host has a snapshot of cluster c1 in /backups; set restore-from to one of the names that the snapshots operation lists:
      - cluster c2 has 1 snapshot since 2026-01-03T00:00:00Z, the newest is etcd-c2-20260103T000000Z-rev99.db]
    `)
  })
})

describe('the choice of a snapshot for a cluster without data', () => {
  it.each([
    ['c1', FILES, NEW],
    ['c2', FILES, OTHER],
    ['c3', [OTHER], OTHER],
  ])('prefers the snapshots of the destroyed cluster %s, if it has any', (destroyedId, files, chosen) =>
    expect(chooseSnapshot(files, { from: LATEST, clusterId: '', destroyedId, dir })).toBe(chosen),
  )

  const own = { peerUrls: ['https://10.0.0.1:2382'], addresses: ['10.0.0.1', '10.0.1.1'], unitPeerUrls: [] }
  it.each([[['https://10.0.0.1:2380']], [['https://10.0.0.9:2380', 'https://10.0.1.1:2382']]])(
    'refuses the snapshot of a neighboring cluster with members at %j',
    (urls) => expect(() => refuseSnapshotOfNeighbour(OTHER, urls, own)).toThrow('another one on these hosts'),
  )
  it.each([[['http://10.0.0.1:2382']], [['https://10.0.0.9:2380']], [[]]])(
    'accepts a snapshot with members at %j',
    (urls) => expect(() => refuseSnapshotOfNeighbour(OTHER, urls, own)).not.toThrow(),
  )

  it('refuses if a later cluster has newer snapshots, unless that cluster is a neighbor', () => {
    expect(['c1', 'c2', 'c3'].map((id) => newestSnapshotsOfLaterClusters(FILES, id))).toEqual([
      [OTHER],
      [],
      [],
    ])
    for (const urls of [own.peerUrls, ['https://10.0.0.9:2380'], []])
      expect(() => refuseSnapshotOfSuccessor(OTHER, urls, own)).toThrow(`restore-from to ${OTHER.name}`)
    expect(() => refuseSnapshotOfSuccessor(OTHER, ['https://10.0.0.1:2380'], own)).not.toThrow()
  })

  it("also refuses if the later cluster's units have other peer URLs than the inputs", () => {
    const inUnits = ['https://10.0.0.1:2380']
    expect(() => refuseSnapshotOfSuccessor(OTHER, inUnits, { ...own, unitPeerUrls: inUnits })).toThrow(
      'a newer snapshot',
    )
  })
})

describe('the check that a recent snapshot exists', () => {
  const wanted = { clusterId: 'c1', dir, maxAgeMs: 26 * 3_600_000, now: '2026-01-03T02:00:00Z' }

  it('accepts a snapshot exactly at the age limit', () =>
    expect(requireRecentSnapshot(FILES, wanted)).toBe(NEW))

  it('ignores snapshots that are truncated, from another cluster, or from the future', () => {
    const files = [OLD, OTHER, file('a', NEW.name, 4128), file('a', 'etcd-c1-20300101T000000Z-rev1.db')]
    expect(() => requireRecentSnapshot(files, wanted)).toThrowErrorMatchingInlineSnapshot(
      `[Failure: cluster c1 has no recent snapshot: the newest complete one, etcd-c1-20260101T000000Z-rev1.db on a, is 2 d 2 h old, and max-snapshot-age is 1 d 2 h; all endpoints are healthy; run the backup operation, and check that it runs on a schedule.]`,
    )
  })
})
