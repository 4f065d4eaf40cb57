/** Hosts, inputs and records for the tests of a restore's plan. */
import type {
  RestorePhase,
  RestoreRecord,
  RestoreHostFacts,
} from '../../../src/cluster/data/restore-record.js'
import type { ChosenSnapshot } from '../../../src/cluster/data/snapshots.js'
import type { Desired } from '../../../src/cluster/desired.js'
import { clientCounter } from '../../../src/cluster/keys/clients.js'
import type { SnapshotContents } from '../../../src/cluster/keys/keys.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Finding, Plan } from '../../../src/plan/plan.js'
import type { RestoreSituation } from '../../../src/plan/restore/old-cluster.js'
import { newRestoreRecord } from '../../../src/plan/restore/restore.js'
import * as w from '../fixtures.js'

export const OLD_ID = w.cluster.clusterId
export const snapshot: ChosenSnapshot = {
  name: 'etcd.db',
  member: '',
  path: 'etcd.db',
  sha256: 'ab',
  size: 1024 ** 2,
  hasHash: true,
  minor: '3.6',
  release: '3.6.9',
  clusterId: OLD_ID,
  revision: '40',
  time: new Date(w.now.getTime() - 600_000).toISOString(),
}
export const contents: SnapshotContents = {
  revision: '40',
  compactRevision: '0',
  keys: 7,
  hash: '1',
  sizeBytes: 4096,
  sizeInUseBytes: 4096,
  release: '3.6',
  alarms: [],
  authState: { isOn: false, users: new Map(), roles: new Map() },
  leases: 0,
  members: w.cluster.members,
}
export const proven = { snapshot, contents, clients: clientCounter().result(), outsiders: [], loss: [] }

export const holding = (clusterId: string) =>
  w.but(w.runningHost, { dataIdentity: { clusterId, memberId: 'a1' } })

export interface Changes {
  readonly all?: typeof w.bareHost
  readonly first?: Partial<HostObserved>
  readonly desired?: Partial<Desired>
  readonly confirm?: string
  readonly records?: readonly (RestoreRecord | undefined)[]
  readonly site?: Partial<RestoreHostFacts>
}

export const situation = ({
  all = holding(OLD_ID),
  first = {},
  desired,
  confirm = OLD_ID,
  records = [],
  site,
}: Changes = {}): RestoreSituation => ({
  desired: {
    ...w.desired,
    operation: 'restore',
    certificates: { ...w.desired.certificates, issuerPem: w.testCa.certPem },
    ...desired,
  },
  restoreRequest: {
    from: { kind: 'latest' },
    confirm,
    gone: [],
    allowUnhashed: false,
    keys: [],
    overwrite: false,
  },
  restoreFromKey: 'latest',
  observed: w.observedState(w.hostsOf(w.but(all, first), all, all)),
  hostFacts: w.names.map((member, index) => ({
    member,
    unrenamable: [],
    unwritable: [],
    leftoverBytes: 0,
    ...site,
    ...(records[index] && { record: records[index] }),
  })),
})

export const shared = newRestoreRecord(situation(), proven, 'token')
export const record = (phase: RestorePhase): RestoreRecord => ({
  ...shared,
  phase,
  suffix: 'removed-1',
  wasRunning: true,
})
export const interrupted = (phases: readonly RestorePhase[], more: Changes = {}): RestoreSituation =>
  situation({ all: w.readyHost, records: phases.map(record), ...more })
export const findingsIn = (plan: Plan): readonly Finding[] => (plan.kind === 'blocked' ? plan.findings : [])
export const kindsIn = (plan: Plan): string =>
  plan.kind === 'ready' ? plan.stages.map(({ kind }) => kind.replace('restore-', '')).join(' ') : plan.summary
