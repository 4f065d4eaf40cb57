import type { Operation } from '../../cluster/operations.js'
import { count } from '../../text.js'
import type { Stage, StageKind, StageOf } from '../stage.js'
import * as bootstrap from './bootstrap.js'
import * as change from './change.js'
import * as defrag from './defrag.js'
import { resume } from './dependents.js'
import * as destroy from './destroy.js'
import * as downgrade from './downgrade.js'
import { finishTurns } from './finish-turns.js'
import { writeKeys } from './keys.js'
import * as members from './members.js'
import { newPlaces } from './new-places.js'
import { removeOldData } from './old-data.js'
import type { PlannedWork } from './planned-work.js'
import type { StageRecord } from './record.js'
import * as restart from './restart.js'
import * as restore from './restore.js'
import * as raft from './save-snapshots.js'
import { tlsFiles } from './tls-files.js'
import * as users from './users.js'

type RecordsByKind<Kinds extends StageKind> = { readonly [K in Kinds]: StageRecord<K> }

/** Stages that the log shows as one part of the run. */
export interface Chapter {
  /** Returns the title of the log group, given the number of items in the first stage. Absent: no group. */
  readonly title?: (n: number) => string
  readonly stages: readonly RecordsByKind<StageKind>[StageKind][]
  /** Set if the stages are independent and run at the same time. */
  readonly parallel?: true
}

const raftSnapshotTitle = (n: number): string => `Save a raft snapshot of ${count(n, 'member')}`

const EARLIER_TURNS = {
  title: (n) => `Finish ${count(n, 'turn')} of an earlier run`,
  stages: [finishTurns],
} satisfies Chapter

/** The stages before the first restart of `restart` and `reboot`. */
const BEFORE_TURNS = [
  { title: () => 'Cancel the downgrade of an earlier run', stages: [downgrade.cancelDowngrade] },
  EARLIER_TURNS,
  { title: raftSnapshotTitle, stages: [raft.saveSnapshots] },
] satisfies readonly Chapter[]

/**
 * Every stage that an operation may carry out, in order. Nothing changes a host outside of these stages.
 * Stages that restart nothing come first: a member may need them to be healthy, and the rest needs healthy
 * members.
 */
const CONTENTS = {
  deploy: [
    { title: () => 'Cancel the restore', stages: [restore.cancel] },
    {
      title: (n) => `Confirm or roll back ${count(n, 'member')} of an earlier run`,
      stages: [change.revertLeftovers],
    },
    { stages: [resume] },
    {
      title: () => 'Roll back the authentication change of an earlier run',
      stages: [users.revertAuthentication],
    },
    { title: () => 'Rebuild the cluster from one member', stages: [members.disband, members.force] },
    { title: () => 'Fetch the release', stages: [bootstrap.fetch] },
    {
      title: () => 'Bootstrap the cluster',
      stages: [bootstrap.prepare, bootstrap.firstStart, bootstrap.guard],
    },
    { title: () => 'Prepare the new layout', stages: [newPlaces] },
    { title: (n) => `Give ${count(n, 'member')} a certificate`, stages: [tlsFiles] },
    { title: () => 'Correct the hosts', stages: [change.correct, change.tools] },
    EARLIER_TURNS,
    { title: (n) => `Renew the certificate of ${count(n, 'member')}`, stages: [change.certificates] },
    {
      title: (n) => `Start ${count(n, 'member')} that ${n === 1 ? 'is' : 'are'} stopped`,
      stages: [change.start],
    },
    { title: () => 'Cancel the downgrade of an earlier run', stages: [downgrade.cancelDowngrade] },
    { title: raftSnapshotTitle, stages: [raft.saveSnapshots] },
    { title: (n) => `Complete the member list on ${count(n, 'host')}`, stages: [members.memberRows] },
    // Both take long.
    { title: () => 'Prepare the change', stages: [change.snapshot, change.staging], parallel: true },
    { title: (n) => `Take ${count(n, 'member')} out of the member list`, stages: [members.takeOut] },
    { title: () => 'Prepare the hosts of new members', stages: [members.makeReady] },
    { title: (n) => `Add ${count(n, 'member')}`, stages: [members.join] },
    { title: (n) => `Remove ${count(n, 'member')}`, stages: [members.remove] },
    { title: (n) => `Stop etcd on ${count(n, 'host')} without a member`, stages: [members.retire] },
    { title: (n) => `Correct the address of ${count(n, 'member')}`, stages: [members.readdress] },
    { title: (n) => `Move the data of ${count(n, 'member')}`, stages: [members.relocate] },
    { title: () => 'Prepare the data for the downgrade', stages: [downgrade.enableDowngrade] },
    { title: (n) => `Roll ${count(n, 'member')}`, stages: [change.roll, change.prune] },
    { title: () => 'End the downgrade', stages: [downgrade.endDowngrade] },
    { title: raftSnapshotTitle, stages: [raft.lateSaveSnapshots] },
    { title: (n) => `Renew the certificate of ${count(n, 'member')}`, stages: [change.lateCertificates] },
    { stages: [change.verify, bootstrap.confirm] },
    { title: () => 'Users and authentication', stages: [users.users, users.authentication, users.logins] },
  ],
  health: [],
  status: [],
  diagnose: [],
  backup: [
    { title: () => 'Take a snapshot', stages: [change.snapshot] },
    { title: () => 'Remove old data', stages: [removeOldData] },
  ],
  defrag: [
    EARLIER_TURNS,
    { title: () => 'Compact the history', stages: [defrag.compact] },
    { title: (n) => `Defragment ${count(n, 'member')}`, stages: [defrag.defragment] },
    { title: () => 'Disarm the alarm NOSPACE', stages: [defrag.disarm] },
    { stages: [change.verify] },
  ],
  restart: [
    { title: (n) => `Resume ${count(n, 'member')}`, stages: [restart.thaw] },
    ...BEFORE_TURNS,
    { title: (n) => `Restart ${count(n, 'member')}`, stages: [restart.restart] },
    { stages: [change.verify, restart.forgetTurns] },
  ],
  reboot: [
    ...BEFORE_TURNS,
    { title: (n) => `Reboot ${count(n, 'host')}`, stages: [restart.reboot] },
    { stages: [change.verify, restart.forgetTurns] },
  ],
  restore: [
    { title: () => 'Fetch the release', stages: [bootstrap.fetch] },
    { title: () => 'Build the new data', stages: [restore.prepare, restore.build] },
    { title: () => 'Stop the old cluster', stages: [restore.stop, restore.setAside] },
    { title: (n) => `Check ${count(n, 'member')} without clients`, stages: [restore.prove] },
    { title: () => 'Start the restored cluster', stages: [restore.commit, restore.install, restore.open] },
    { stages: [change.verify] },
    { title: () => 'Finish the restore', stages: [change.snapshot, restore.finish] },
  ],
  snapshots: [],
  'restore-keys': [{ title: () => 'Restore the keys', stages: [writeKeys] }, { stages: [change.verify] }],
  destroy: [{ title: () => 'Destroy the cluster', stages: [destroy.shutDown, destroy.dispose] }],
} satisfies Record<Operation, readonly Chapter[]>

/** Returns the stages of an operation in order, in the groups that the log shows as parts of the run. */
export const chaptersOf = (operation: Operation): readonly Chapter[] => CONTENTS[operation]

/** Returns the kinds of all stages that an operation may carry out, in order. */
export const stageKindsOf = (operation: Operation): readonly StageKind[] =>
  chaptersOf(operation).flatMap(({ stages }) => stages.map(({ kind }) => kind))

export type StageKindOf<O extends Operation> = (typeof CONTENTS)[O][number]['stages'][number]['kind']

/** The records by kind. A type error here means that a stage is missing from `CONTENTS`. */
export const STAGES: { readonly [K in StageKind]: StageRecord<K> } = Object.fromEntries(
  Object.values<readonly Chapter[]>(CONTENTS)
    .flat()
    .flatMap(({ stages }) => stages.map((record) => [record.kind, record])),
) as RecordsByKind<StageKindOf<Operation>>

/** Plans every stage of the operation, and returns those with work; none if only `verify` has any. */
export const stagesFor = (facts: PlannedWork): readonly Stage[] => {
  const stages = stageKindsOf(facts.desired.operation)
    .map((kind) => ({ kind, items: STAGES[kind].plan(facts) }) as Stage)
    .filter(({ items }) => items.length > 0)
  return stages.every(({ kind }) => kind === 'verify') ? [] : stages
}

/**
 * Returns the members whose hosts a stage changes. Bookkeeping, such as the bootstrap marker or the stage
 * `guard`, does not count.
 */
export const touchedBy = (stage: Stage): readonly string[] => membersWithEffect('writes', stage)

/** Returns the members that get a new certificate in these stages, each once. */
export const certifiedIn = (stages: readonly Stage[]): readonly string[] => [
  ...new Set(stages.flatMap((stage) => membersWithEffect('certifies', stage))),
]

const membersWithEffect = <K extends StageKind>(
  effect: 'writes' | 'certifies',
  { kind, items }: StageOf<K>,
): readonly string[] => {
  const test = STAGES[kind][effect]
  return items.filter((item) => (typeof test === 'function' ? test(item) : test)).map(({ member }) => member)
}
