/** Lists the stages (kinds of work) of each operation in order, and plans them for one step of a run. */
import type { Operation } from '../../cluster/operations.js'
import { count } from '../../text.js'
import type { Stage, StageKind, StageOf } from '../stage.js'
import * as bootstrap from './bootstrap.js'
import * as change from './change.js'
import * as defrag from './defrag.js'
import { startDependents } from './dependents.js'
import * as destroy from './destroy.js'
import * as downgrade from './downgrade.js'
import { finishTurns } from './finish-turns.js'
import { writeKeys } from './keys.js'
import * as members from './members.js'
import { prepareNewLayout } from './new-layout.js'
import { removeOldData } from './old-data.js'
import type { PlannedWork } from './planned-work.js'
import type { StageDefinition } from './definition.js'
import * as restart from './restart.js'
import * as restore from './restore.js'
import * as raft from './save-snapshots.js'
import { tlsFiles } from './tls-files.js'
import * as users from './users.js'

type DefinitionsByKind<Kinds extends StageKind> = { readonly [K in Kinds]: StageDefinition<K> }

/** Stages that share one group in the log. */
export interface StageGroup {
  /** Returns the title of the log group, given the number of items in the first stage. Absent: no group. */
  readonly title?: (n: number) => string
  readonly stages: readonly DefinitionsByKind<StageKind>[StageKind][]
  /** Set if the stages are independent and run at the same time. */
  readonly parallel?: true
}

const raftSnapshotTitle = (n: number): string => `Save a raft snapshot of ${count(n, 'member')}`

/** A turn is one member's part of a rolling operation, including its hooks. */
const FINISH_TURNS = {
  title: (n) => `Finish ${count(n, 'turn')} of an earlier run`,
  stages: [finishTurns],
} satisfies StageGroup

/** The stages before the first restart of `restart` and `reboot`. */
const BEFORE_RESTARTS = [
  { title: () => 'Cancel the downgrade of an earlier run', stages: [downgrade.cancelDowngrade] },
  FINISH_TURNS,
  { title: raftSnapshotTitle, stages: [raft.saveSnapshots] },
] satisfies readonly StageGroup[]

/**
 * Every stage that an operation may apply, in order. Nothing changes a host outside of these stages.
 * Stages that restart nothing come first: a member may need them to be healthy, and the rest needs healthy
 * members.
 */
const STAGE_GROUPS = {
  deploy: [
    { title: () => 'Cancel the restore', stages: [restore.cancel] },
    {
      title: (n) => `Confirm or roll back ${count(n, 'member')} of an earlier run`,
      stages: [change.resolveUnconfirmed],
    },
    { stages: [startDependents] },
    {
      title: () => 'Roll back the authentication change of an earlier run',
      stages: [users.rollBackAuthentication],
    },
    {
      title: () => 'Rebuild the cluster from one member',
      stages: [members.retireAllButSurvivor, members.force],
    },
    { title: () => 'Fetch the release', stages: [bootstrap.fetch] },
    {
      title: () => 'Bootstrap the cluster',
      stages: [bootstrap.prepare, bootstrap.startAll, bootstrap.requireWal],
    },
    { title: () => 'Prepare the new layout', stages: [prepareNewLayout] },
    { title: (n) => `Give ${count(n, 'member')} a certificate`, stages: [tlsFiles] },
    { title: () => 'Correct the hosts', stages: [change.correct, change.tools] },
    FINISH_TURNS,
    { title: (n) => `Renew the certificate of ${count(n, 'member')}`, stages: [change.certificates] },
    {
      title: (n) => `Start ${count(n, 'member')} that ${n === 1 ? 'is' : 'are'} stopped`,
      stages: [change.start],
    },
    { title: () => 'Cancel the downgrade of an earlier run', stages: [downgrade.cancelDowngrade] },
    { title: raftSnapshotTitle, stages: [raft.saveSnapshots] },
    {
      title: (n) => `Complete the member list on ${count(n, 'host')}`,
      stages: [members.completeStoredMemberList],
    },
    // Both are slow, so they run in parallel.
    { title: () => 'Prepare the change', stages: [change.snapshot, change.staging], parallel: true },
    {
      title: (n) => `Take ${count(n, 'member')} out of the member list`,
      stages: [members.removeDownMembers],
    },
    { title: () => 'Prepare the hosts of new members', stages: [members.makeReady] },
    { title: (n) => `Add ${count(n, 'member')}`, stages: [members.join] },
    { title: (n) => `Remove ${count(n, 'member')}`, stages: [members.removeServingMembers] },
    { title: (n) => `Stop etcd on ${count(n, 'host')} without a member`, stages: [members.retire] },
    { title: (n) => `Correct the address of ${count(n, 'member')}`, stages: [members.readdress] },
    { title: (n) => `Move the data of ${count(n, 'member')}`, stages: [members.relocate] },
    { title: () => 'Prepare the data for the downgrade', stages: [downgrade.enableDowngrade] },
    { title: (n) => `Roll ${count(n, 'member')}`, stages: [change.rollingRestart, change.prune] },
    { title: () => 'End the downgrade', stages: [downgrade.endDowngrade] },
    { title: raftSnapshotTitle, stages: [raft.lateSaveSnapshots] },
    { title: (n) => `Renew the certificate of ${count(n, 'member')}`, stages: [change.lateCertificates] },
    { stages: [change.verify, bootstrap.removeMarkers] },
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
    FINISH_TURNS,
    { title: () => 'Compact the history', stages: [defrag.compact] },
    { title: (n) => `Defragment ${count(n, 'member')}`, stages: [defrag.defragment] },
    { title: () => 'Disarm the alarm NOSPACE', stages: [defrag.disarm] },
    { stages: [change.verify] },
  ],
  restart: [
    { title: (n) => `Resume ${count(n, 'member')}`, stages: [restart.thaw] },
    ...BEFORE_RESTARTS,
    { title: (n) => `Restart ${count(n, 'member')}`, stages: [restart.restart] },
    { stages: [change.verify, restart.forgetTurns] },
  ],
  reboot: [
    ...BEFORE_RESTARTS,
    { title: (n) => `Reboot ${count(n, 'host')}`, stages: [restart.reboot] },
    { stages: [change.verify, restart.forgetTurns] },
  ],
  restore: [
    { title: () => 'Fetch the release', stages: [bootstrap.fetch] },
    { title: () => 'Build the new data', stages: [restore.prepare, restore.build] },
    { title: () => 'Stop the old cluster', stages: [restore.stop, restore.keepOldData] },
    { title: (n) => `Check ${count(n, 'member')} without clients`, stages: [restore.verify] },
    { title: () => 'Start the restored cluster', stages: [restore.commit, restore.install, restore.open] },
    { stages: [change.verify] },
    { title: () => 'Finish the restore', stages: [change.snapshot, restore.finish] },
  ],
  snapshots: [],
  'restore-keys': [{ title: () => 'Restore the keys', stages: [writeKeys] }, { stages: [change.verify] }],
  destroy: [{ title: () => 'Destroy the cluster', stages: [destroy.shutDown, destroy.dispose] }],
} satisfies Record<Operation, readonly StageGroup[]>

export const stageGroupsOf = (operation: Operation): readonly StageGroup[] => STAGE_GROUPS[operation]

/** Returns the kinds of all stages that an operation may apply, in order. */
export const stageKindsOf = (operation: Operation): readonly StageKind[] =>
  stageGroupsOf(operation).flatMap(({ stages }) => stages.map(({ kind }) => kind))

export type StageKindOf<O extends Operation> = (typeof STAGE_GROUPS)[O][number]['stages'][number]['kind']

/** The stage definitions by kind. A type error here means that a stage is missing from `STAGE_GROUPS`. */
export const STAGES: { readonly [K in StageKind]: StageDefinition<K> } = Object.fromEntries(
  Object.values<readonly StageGroup[]>(STAGE_GROUPS)
    .flat()
    .flatMap(({ stages }) => stages.map((stage) => [stage.kind, stage])),
) as DefinitionsByKind<StageKindOf<Operation>>

/** Plans every stage of the operation, and returns those with work; none if only `verify` has any. */
export const planStages = (facts: PlannedWork): readonly Stage[] => {
  const stages = stageKindsOf(facts.desired.operation)
    .map((kind) => ({ kind, items: STAGES[kind].plan(facts) }) as Stage)
    .filter(({ items }) => items.length > 0)
  return stages.every(({ kind }) => kind === 'verify') ? [] : stages
}

/**
 * Returns the members whose hosts a stage changes. Bookkeeping, such as the bootstrap marker or the stage
 * `guard`, does not count.
 */
export const membersChangedBy = (stage: Stage): readonly string[] => membersWithEffect('writes', stage)

export const membersWithNewCertificate = (stages: readonly Stage[]): readonly string[] => [
  ...new Set(stages.flatMap((stage) => membersWithEffect('certifies', stage))),
]

const membersWithEffect = <K extends StageKind>(
  effect: 'writes' | 'certifies',
  { kind, items }: StageOf<K>,
): readonly string[] => {
  const test = STAGES[kind][effect]
  return items.filter((item) => (typeof test === 'function' ? test(item) : test)).map(({ member }) => member)
}
