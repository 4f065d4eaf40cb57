import type { MemberPaths } from '../../cluster/data/destroy.js'
import type { Item } from '../stage.js'
import type { StageDefinition } from './definition.js'

/** The end of one member. */
export interface Destruction extends Item {
  readonly home: MemberPaths
  readonly act: 'set-aside' | 'delete'
  readonly isOurUnit: boolean
}

declare module '../stage.js' {
  interface StageItems {
    readonly 'shut-down': Item & { readonly home: MemberPaths }
    readonly dispose: Destruction
  }
}

declare module './planned-work.js' {
  interface PlannedWork {
    readonly destructions?: readonly Destruction[]
  }
}

export const shutDown: StageDefinition<'shut-down'> = {
  kind: 'shut-down',
  description: 'Stops and disables all members at once.',
  label: { mark: '-', action: ({ home }) => `stop and disable ${home.serviceName}.service on`, noun: 'host' },
  writes: true,
  plan: ({ destructions = [] }) =>
    destructions.map(({ member, home }) => ({
      member,
      home,
      reason: 'the cluster serves no client after that',
    })),
}

export const dispose: StageDefinition<'dispose'> = {
  kind: 'dispose',
  description:
    "Renames the members' data, or deletes it with `remove-data`. Removes this action's unit and drop-ins.",
  label: {
    mark: '-',
    action: ({ act, isOurUnit }) =>
      `${isOurUnit ? 'remove the unit and ' : ''}${act === 'delete' ? 'permanently delete' : 'rename and keep'} the data of`,
    noun: 'member',
    irreversible: ({ act }) => act === 'delete',
  },
  writes: true,
  plan: ({ destructions = [] }) => destructions,
}
