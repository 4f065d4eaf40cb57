import { applyStages } from '../../../src/apply/apply-stages.js'
import type { RestoreContext } from '../../../src/apply/restore-state.js'
import type { RestoreRecord } from '../../../src/cluster/data/restore-record.js'
import type { SnapshotContents } from '../../../src/cluster/keys/keys.js'
import type { Stage } from '../../../src/plan/stage.js'
import { statuses } from '../../plan/change/fixtures.js'
import * as w from '../../plan/fixtures.js'
import { ALL, hashReply, json, type Script, scriptedHosts, statusReply } from '../scripted-hosts.fixture.js'

export const RESTORED_REVISION = 1_000_000_050

export const RECORD = {
  phase: 'begun',
  token: 'ab'.repeat(16),
  clusterId: 'c1',
  oldClusterId: 'c0',
  from: 'latest',
  snapshot: { name: 'a.db', sha256: 'ab', size: 1, hasHash: true },
  version: '3.6.14',
  members: Object.fromEntries(w.members.map(({ name, peerUrl }) => [name, peerUrl])),
  revision: '50',
  oldRevision: '70',
  suffix: 'removed-c0-now',
  wasRunning: true,
} as RestoreRecord

const CONTENTS = { keys: 5, hash: '7', sizeBytes: 1000, alarms: [] } as unknown as SnapshotContents

/** The answers of restored members that hold the snapshot's data. */
const restoredMembers: Script = (call) =>
  ({
    'endpoint status': statusReply(call, {}, { revision: RESTORED_REVISION }),
    'endpoint hashkv': hashReply(call, 7, RESTORED_REVISION, RESTORED_REVISION),
    'member list': json({ members: [1, 2, 3].map((ID) => ({ ID })) }),
    'lease list': json({ leases: [] }),
    get: json({ count: 5 }),
  })[call.what]

const STAGES = ['build', 'stop', 'set-aside', 'prove', 'commit', 'open', 'finish'].map(
  (step) => ({ kind: `restore-${step}`, items: ALL }) as Stage,
)

export interface RestoreOptions {
  readonly record?: Partial<RestoreRecord>
  readonly contents?: Partial<SnapshotContents>
  /** The position of a host that leaves the cluster. */
  readonly leaving?: number
}

/** A restore of three running members, of which the first leads. */
export const restoring = (script: Script = () => undefined, options: RestoreOptions = {}) => {
  const hosts = scriptedHosts([script, restoredMembers], STAGES)
  const { desired, cleanupSites } = hosts.context
  const note = async (label: string) => void (await cleanupSites[0]!.run({ label, script: '', timeoutMs: 0 }))
  const context: RestoreContext = {
    ...hosts.context,
    desired: { ...desired, members: desired.members.filter((_, at) => at + 1 !== options.leaving) },
    observed: { ...w.convergedState, cluster: { ...w.cluster, statuses: statuses() } },
    restore: {
      record: { ...RECORD, ...options.record },
      hasBegun: false,
      stateBeforeRestore: (member) => ({ suffix: RECORD.suffix, wasRunning: member !== w.names[2] }),
      source: {
        contents: { ...CONTENTS, ...options.contents },
        testedBump: '1000000000',
        quota: 1_000_000,
        protectFromDeletion: () => note('protect the snapshot'),
        deleteCopies: () => note('delete the copies'),
        copyToHosts: () => Promise.resolve(w.names.map(() => '/snapshot.db')),
        readBumpedContents: () => note('test the snapshot again').then(() => CONTENTS),
        trialPems: () => [],
      },
    },
  }
  return { ...hosts, context, start: () => applyStages('restore', STAGES, context) }
}
