/** The stage of `restore-keys`. It has one item for each key prefix to restore. */
import { showPrefix } from '../../cluster/keys/keys.js'
import type { Item } from '../stage.js'
import type { StageDefinition } from './definition.js'

/** The keys below one prefix that are written through a member. */
export interface KeysToWrite extends Item {
  readonly prefix: string
  /** The SHA-256 of the snapshot, and that of the keys' names and present revisions. */
  readonly snapshot: string // The SHA-256 of the snapshot file.
  readonly keys: string // The SHA-256 of the keys' names and current revisions.
  /** The number of prefixes that share its line of the plan, and its reason; absent if it has its own. */
  readonly among?: number // Set if the plan groups several prefixes into one line, "N more prefixes".
}

declare module '../stage.js' {
  interface StageItems {
    readonly 'write-keys': KeysToWrite
  }
}

declare module './planned-work.js' {
  interface PlannedWork {
    readonly keysToWrite?: readonly KeysToWrite[]
  }
}

export const writeKeys: StageDefinition<'write-keys'> = {
  kind: 'write-keys',
  description:
    'Writes keys of a snapshot into the running cluster, each only if it has not changed since the plan.',
  label: {
    mark: '+',
    action: ({ prefix, among: groupSize }) =>
      `restore keys below ${groupSize ? `${groupSize} more prefixes` : showPrefix(prefix)}`,
  },
  writes: true,
  plan: ({ keysToWrite = [] }) => keysToWrite,
}
