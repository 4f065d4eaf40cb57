/** Requests and clusters that differ only in their housekeeping. */
import type { StoredSnapshot } from '../../../src/cluster/data/snapshots.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { cluster, running } from '../change/fixtures.js'
import * as w from '../fixtures.js'

const DAY_MS = 86_400_000
const timeOf = (day: number): string => new Date(Date.UTC(2020, 0, day)).toISOString()

export const upgrade: Desired = { ...w.desired, snapshot: { ...w.desired.snapshot, isKeepOmitted: true } }
export const backup: Desired = { ...upgrade, operation: 'backup', removeOldDataMs: 7 * DAY_MS }

export interface Housekeeping {
  readonly leader?: number
  /** The number of snapshots on each host. A backup has set `snapshot-keep` to 2. */
  readonly snapshots?: readonly number[]
  /** The members whose databases are too busy to be read. */
  readonly busy?: readonly number[]
  /** The days on which the first host's old data was set aside. */
  readonly oldData?: readonly number[]
  readonly today?: number
}

const snapshotOf = (host: number, day: number): StoredSnapshot => ({
  name: `${day}.db`,
  path: `/snapshots/${day}.db`,
  member: w.names[host]!,
  clusterId: cluster.clusterId,
  revision: '1',
  time: timeOf(day),
  size: 544,
  release: '3.5.33',
  sha256: '',
  proven: false,
  complete: true,
  keep: { count: 2, time: timeOf(1) },
})

export const clusterWith = ({
  leader = 0,
  snapshots = [],
  busy = [],
  oldData = [],
  today = 10,
}: Housekeeping): Observed => {
  const seen = running('3.5.33', '3.5.33', '3.5.33')
  const raft = { term: '2', index: '9' }
  const statuses = seen.cluster!.statuses!.map((status, index) => ({
    ...status,
    isLeader: index === leader,
    raft,
  }))
  const member = w.names[0]!
  const facts = { member, size: 1, clusterId: 'c1', revision: '5', index: '9' }
  return {
    ...seen,
    cluster: { ...seen.cluster!, statuses },
    source: { kind: 'same', members: w.names },
    upgrade: {
      rows: w.names.map((name, index) => ({
        member: name,
        rows: busy.includes(index) ? [] : cluster.members,
      })),
    },
    snapshots: {
      found: snapshots.flatMap((count, host) =>
        Array.from({ length: count }, (_, age) => snapshotOf(host, count - age)),
      ),
      hosts: 3,
      hostsRead: 3,
    },
    oldData: {
      found: oldData.map((day) => ({ ...facts, name: String(day), path: `/old/${day}`, time: timeOf(day) })),
      services: { [member]: 'etcd' },
      unread: [],
      now: timeOf(today),
    },
  }
}

/** The test CA is new in each run, so a digest that is compared with a constant must not cover it. */
export const withoutCa = (desired: Desired): Desired => ({
  ...desired,
  certificates: { ...desired.certificates, caPem: '' },
})
