import type { Item } from '../stage.js'
import type { StageDefinition } from './definition.js'

/** The folders that are deleted on one host. */
export interface OldDataRemoval extends Item {
  readonly serviceName: string
  readonly paths: readonly string[]
}

declare module '../stage.js' {
  interface StageItems {
    readonly 'remove-old-data': OldDataRemoval
  }
}

declare module './planned-work.js' {
  interface PlannedWork {
    readonly removals?: readonly OldDataRemoval[]
  }
}

/**
 * Runs in a backup, after its new snapshot is verified. More directories may expire while a plan awaits
 * approval, so they are not hashed with its work. The approved list is an upper limit (steps/deletions.ts).
 */
export const removeOldData: StageDefinition<'remove-old-data'> = {
  kind: 'remove-old-data',
  description: 'Deletes old data directories that have been kept for longer than `remove-old-data`.',
  label: {
    mark: '-',
    action: 'once the snapshot is verified, remove old data from',
    noun: 'host',
    deletions: ({ paths }) => paths.map((path) => ({ path, reason: 'it is older than remove-old-data' })),
  },
  writes: true,
  digestCovers: 'nothing',
  plan: ({ removals = [] }) => removals,
}
