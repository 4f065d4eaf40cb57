import type { StageRecord } from './record.js'

declare module '../stage.js' {
  interface StageItems {
    readonly resume: Item
  }
}

/**
 * The marker file remains on a host if a run died or failed between stopping etcd and starting it
 * successfully.
 */
export const resume: StageRecord<'resume'> = {
  kind: 'resume',
  description: 'Starts dependent units that an interrupted run left stopped.',
  words: { mark: '~', action: 'start the units that depend on etcd on', noun: 'host' },
  writes: true,
  closes: true,
  digest: 'nothing',
  plan: ({ observed: { hosts, cluster } }) =>
    hosts
      .filter(({ service }) => service.notedDependents && service.activeState === 'active')
      // They may need a cluster that serves, and a change that is confirmed or reverted starts them itself.
      .filter(({ unconfirmed }) => cluster !== undefined && !unconfirmed)
      .map(({ member }) => ({
        member,
        reason: 'an earlier run stopped them, and ended before they were running again',
      })),
}
