import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly resume: Item
  }
}

/**
 * Dependent units are systemd units that stop with etcd. A marker file lists them, and remains on a host if a
 * run died or failed between stopping etcd and starting it successfully.
 */
export const startDependents: StageDefinition<'resume'> = {
  kind: 'resume',
  description: 'Starts dependent units that an interrupted run left stopped.',
  label: { mark: '~', action: 'start the units that depend on etcd on', noun: 'host' },
  writes: true,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: ({ observed: { hosts, cluster } }) =>
    hosts
      .filter(({ service }) => service.notedDependents && service.activeState === 'active')
      // The units may need a working cluster. Confirming or rolling back a change starts them anyway.
      .filter(({ unconfirmed }) => cluster !== undefined && !unconfirmed)
      .map(({ member }) => ({
        member,
        reason: 'an earlier run stopped them, and ended before they were running again',
      })),
}
