import type { StageItems, StageKind } from '../stage.js'
import type { PlannedWork } from './planned-work.js'

/**
 * Everything about one kind of stage, except its executor (apply/apply-stages.ts). A stage is one kind of
 * work within a step, and has an item for each member that it works on.
 *
 * To add a stage, write its definition, declare its item in `StageItems` in the same file, and list the
 * definition in `STAGE_GROUPS`. The compiler then requires the executor.
 */
export interface StageDefinition<K extends StageKind> {
  readonly kind: K
  /** A sentence or two for the architecture page and the report's schema. */
  readonly description: string
  readonly label: StageLabel<StageItems[K]>
  /** True if the stage changes a host. The action's own markers and guards do not count. */
  readonly writes: ItemPredicate<StageItems[K]>
  /** True if the member gets a new key and certificate. */
  readonly certifies?: ItemPredicate<StageItems[K]>
  /** Set if a failure can leave staged files on a host, which must then be removed. */
  readonly leavesStagedFiles?: true
  /** Set if a member of an existing cluster is started, restarted or given a new certificate. */
  readonly affectsMember?: true
  /** Set if the stage only finishes earlier work, and is not a change of its own. */
  readonly finishesEarlierWork?: true
  /** What the digest, by which a plan is approved, covers of the stage. By default: its kind and items. */
  readonly digestCovers?: 'kind' | 'nothing'
  /**
   * Set if a later step of a run may have this stage although the printed plan lacked it. Such a stage only
   * serves another stage, or the need for it depends on what etcd has written to its disk by then.
   */
  readonly needsNoApproval?: true
  /** Returns the items in the order of the work, or none if the stage is not needed. Must be pure. */
  readonly plan: (facts: PlannedWork) => readonly StageItems[K][]
}

/** One value for all items of a stage, or a function that returns the value for each item. */
export type ItemPredicate<I> = boolean | ((item: I) => boolean)

/** The effect on a host: `+` adds, `~` changes, `-` removes, and a blank does none of these. */
export type Mark = '+' | '~' | '-' | ' '

/** The parts of a stage's line in the plan, such as "~ restart all 3 members, one at a time (unit)". */
export interface StageLabel<I> {
  readonly mark: Mark
  /** The text before the member names: "restart". */
  readonly action: string | ((item: I) => string)
  /** The noun in "all 3 members". Without it, the line names no member. */
  readonly noun?: 'host' | 'member'
  /** Set if each member waits for the one before it. */
  readonly oneAtATime?: true
  /** Returns the text in parentheses: "unit". */
  readonly detail?: (item: I) => string
  /** One reason to show instead of the reasons of the items. */
  readonly reason?: string
  /** Set if the stage only prepares, checks or cleans up for other stages. Plans collapse its line. */
  readonly housekeeping?: true
  /** True if no later run can undo the item. The plan repeats such a line at its top. */
  readonly irreversible?: ItemPredicate<I>
  /** Returns the files that an item deletes. Each gets a line of its own. */
  readonly deletions?: (item: I) => readonly { readonly path: string; readonly reason: string }[]
}
