/**
 * A run consists of steps, between which the hosts are observed. A stage is one kind of work within a step,
 * such as a rolling restart. It has one item for each piece of work on a member.
 */

/** The parts of a member that a restart can change. `address` is its peer URL in the member list. */
export type RestartCause = 'address' | 'release' | 'unit' | 'ca' | 'certificate' | 'process' | 'layout'

/** The work of a stage for one member, with its reason. */
export interface Item {
  readonly member: string
  /** One clause. */
  readonly reason: string
}

/** An item of a stage that handles one member at a time. */
export interface RollingItem extends Item {
  /** Set if the order does not follow `hosts`: a member that is down goes first, the leader last. */
  readonly turn?: 'first' | 'last'
}

/** One step that prepares a host for a new member. */
export type Preparation =
  | 'create-user'
  | 'make-directories'
  | 'note-bootstrap' // Writes the marker file that lets a later run resume the bootstrap.
  | 'clear-failed-start'
  | 'install-release'
  | 'place-certificates'
  | 'remove-old-unit'
  | 'write-unit'

/** A new key and certificate for a member, without a restart. */
export interface Renewal extends Item {
  /** True if the member is down because all others reject its certificate. */
  readonly cutOff?: boolean
}

/** One step that prepares the host of a joining member. `clear` retires the former member with that ID. */
export type PreparationItem = Item &
  // `act` is the action on the host. `clear` renames the former member's data directory.
  ({ readonly act: Preparation } | { readonly act: 'clear'; readonly id: string })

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

/** A stage as reports have it. */
export type ReportedStage = {
  [Kind in StageKind]: {
    readonly kind: Kind extends 'bootstrap' ? 'found' : Kind
    readonly items: readonly StageItems[Kind][]
  }
}[StageKind]

/**
 * Renames the stage `bootstrap` to `found` (as in "to found a cluster"). That is its name in reports and
 * digests, which must never change.
 */
export const toReportedStage = (stage: Stage): ReportedStage =>
  stage.kind === 'bootstrap' ? { ...stage, kind: 'found' } : stage

/** Returns the members that have an item in a stage of these kinds, in order. */
export const membersIn = <K extends string>(
  stages: readonly { readonly kind: K; readonly items: readonly Item[] }[],
  ...kinds: readonly NoInfer<K>[]
): readonly string[] =>
  stages.flatMap(({ kind, items }) => (kinds.includes(kind) ? items.map(({ member }) => member) : []))

/** `roll` is the rolling restart, and `parts` lists what it changes. */
export const membersInNewLayout = (stages: readonly Stage[]): readonly string[] =>
  stages.flatMap((stage) =>
    stage.kind === 'roll'
      ? stage.items.filter(({ parts }) => parts.includes('layout')).map(({ member }) => member)
      : [],
  )

/**
 * Returns the stages to run before the hosts are observed again: all of them, or only the first if it cleans
 * up after an earlier run. `revert-leftovers` confirms or rolls back that run's change, and `resume` starts
 * the dependent units that it left stopped. No stage may build on files that may be rolled back.
 */
export const stagesBeforeReplan = (stages: readonly Stage[]): readonly Stage[] =>
  stages[0]?.kind === 'revert-leftovers' || stages[0]?.kind === 'resume' ? stages.slice(0, 1) : stages

export const replacesCa = (stages: readonly Stage[]): boolean =>
  stages.some((stage) => stage.kind === 'roll' && stage.items.some(({ parts }) => parts.includes('ca')))
