import type { Operation } from '../cluster/operations.js'
import { count } from '../text.js'

/** The parts of a member that a restart can change. `address` is its peer URL in the member list. */
export type Restarted = 'address' | 'release' | 'unit' | 'ca' | 'certificate' | 'process'

/** The work of a stage for one member, with its reason. */
export interface Item {
  readonly member: string
  /** One clause. */
  readonly reason: string
}

/** An item of a stage that handles one member at a time. */
export interface InTurn extends Item {
  /** Set if the order does not follow `hosts`: a member that is down goes first, the leader last. */
  readonly turn?: 'first' | 'last'
}

/** One step that prepares a host for a new member. */
export type Preparation =
  | 'create-user'
  | 'make-directories'
  | 'note-bootstrap'
  | 'install-release'
  | 'place-certificates'
  | 'write-unit'

/** A new key and certificate for a member, without a restart. */
export interface Renewal extends Item {
  /** True if the member is down because all others reject its certificate. */
  readonly cutOff?: boolean
}

/** One step that prepares the host of a joining member. `clear` retires the former member with that ID. */
export type Readying = Item & ({ readonly act: Preparation } | { readonly act: 'clear'; readonly id: string })

/**
 * The item type of each kind of stage. Items hold no secret, because plans are printed.
 *
 * Each file in stages/ adds its own kinds by declaration merging. This file cannot import them: their
 * planners depend on the types of a plan, which depend on this one.
 */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface StageItems {}

export type StageKind = keyof StageItems

/** A planned stage, with at least one item. */
export type StageOf<K extends StageKind> = {
  [Kind in K]: { readonly kind: Kind; readonly items: readonly StageItems[Kind][] }
}[K]

export type Stage = StageOf<StageKind>

/** Returns the members that have an item in a stage of these kinds, in order. */
export const membersIn = (stages: readonly Stage[], ...kinds: readonly StageKind[]): readonly string[] =>
  stages.flatMap(({ kind, items }) => (kinds.includes(kind) ? items.map(({ member }) => member) : []))

/** Stages that write nothing to a host, or our own notes about it alone. */
const QUIET: ReadonlySet<StageKind> = new Set(['fetch', 'guard', 'verify', 'confirm'] as const)

/** The members on whose hosts a stage writes more than our own notes about them. */
export const touchedBy = (stage: Stage): readonly string[] => {
  if (QUIET.has(stage.kind)) return []
  const items: readonly Item[] =
    stage.kind === 'prepare' ? stage.items.filter(({ act }) => act !== 'note-bootstrap') : stage.items
  return items.map(({ member }) => member)
}

/** Returns the stages to run before the next look. No stage may build on files that may be reverted. */
export const firstLeg = (stages: readonly Stage[]): readonly Stage[] =>
  stages[0]?.kind === 'revert-leftovers' ? stages.slice(0, 1) : stages

/** The members that get a new certificate in one of these stages, each once. */
export const certifiedIn = (stages: readonly Stage[]): readonly string[] => [
  ...new Set(
    stages.flatMap((stage) => {
      const items: readonly Item[] =
        stage.kind === 'prepare' || stage.kind === 'make-ready'
          ? (stage.items as readonly Readying[]).filter(({ act }) => act === 'place-certificates')
          : stage.kind === 'staging'
            ? stage.items.filter(({ parts }) => parts.includes('certificate'))
            : stage.kind === 'certificates' || stage.kind === 'late-certificates'
              ? stage.items
              : []
      return items.map(({ member }) => member)
    }),
  ),
]

/** Stages that people see as one part of the run. */
export interface Chapter {
  /** Of its group in the log; `items` of its first stage. Absent: it has none of its own. */
  readonly title?: (items: number) => string
  readonly stages: readonly StageKind[]
  /** They do not disturb each other, and are carried out side by side; absent: one after the other. */
  readonly beside?: boolean
}

const savesSnapshots = (items: number): string => `Save a raft snapshot of ${count(items, 'member')}`

/**
 * The table of contents of the program: everything that an operation may do, in this order. Planners say which stages a world needs, and
 * nothing changes a host outside of them. What restarts nothing comes first: it may be what a member needs to be healthy, and
 * everything else takes healthy members.
 */
const DEPLOY: readonly Chapter[] = [
  {
    title: (items) => `Confirm or revert ${count(items, 'member')} of an earlier run`,
    stages: ['revert-leftovers'],
  },
  { title: () => 'Make one member the cluster again', stages: ['disband', 'force'] },
  { title: () => 'Fetch the release', stages: ['fetch'] },
  { title: () => 'Bootstrap the cluster', stages: ['prepare', 'found', 'guard'] },
  { title: () => 'Correct the hosts', stages: ['correct', 'tools'] },
  { title: (items) => `Renew the certificate of ${count(items, 'member')}`, stages: ['certificates'] },
  {
    title: (items) => `Start ${count(items, 'member')} that ${items === 1 ? 'is' : 'are'} stopped`,
    stages: ['start'],
  },
  { title: () => 'Cancel the downgrade of an earlier run', stages: ['cancel-downgrade'] },
  { title: savesSnapshots, stages: ['save-snapshots'] },
  { title: (items) => `Complete the member list on ${count(items, 'host')}`, stages: ['member-rows'] },
  // Both take long.
  { title: () => 'Prepare the change', stages: ['snapshot', 'staging'], beside: true },
  {
    title: (items) => `Take ${count(items, 'member')} out of the member list`,
    stages: ['take-out'],
  },
  { title: () => 'Prepare the hosts of new members', stages: ['make-ready'] },
  { title: (items) => `Add ${count(items, 'member')}`, stages: ['join'] },
  { title: (items) => `Remove ${count(items, 'member')}`, stages: ['remove'] },
  { title: (items) => `Stop etcd on ${count(items, 'host')} without a member`, stages: ['retire'] },
  { title: (items) => `Correct the address of ${count(items, 'member')}`, stages: ['readdress'] },
  { title: (items) => `Move the data of ${count(items, 'member')}`, stages: ['relocate'] },
  { title: (items) => `Roll ${count(items, 'member')}`, stages: ['roll', 'prune'] },
  { title: savesSnapshots, stages: ['late-save-snapshots'] },
  { title: (items) => `Renew the certificate of ${count(items, 'member')}`, stages: ['late-certificates'] },
  { stages: ['verify', 'confirm'] },
]

const DEFRAG: readonly Chapter[] = [
  { title: () => 'Compact the history', stages: ['compact'] },
  { title: (items) => `Defragment ${count(items, 'member')}`, stages: ['defragment'] },
  { title: () => 'Disarm the alarm NOSPACE', stages: ['disarm'] },
  { stages: ['verify'] },
]

export const CONTENTS: Readonly<Record<Operation, readonly Chapter[]>> = {
  deploy: DEPLOY,
  health: [],
  backup: [{ title: () => 'Take a snapshot', stages: ['snapshot'] }],
  defrag: DEFRAG,
}
