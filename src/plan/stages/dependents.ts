import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly resume: Item
  }
}

/**
 * The stage `resume` starts dependent units: systemd units that stop with etcd. A marker file lists them
 * (`notedDependents`), and remains on a host if a run ended between stopping etcd and starting it again.
 */
export const startDependents: StageDefinition<'resume'> = {
  kind: 'resume',
  description: 'Starts dependent units that an interrupted run left stopped.',
  label: { mark: '~', action: 'start the units that depend on etcd on', noun: 'host' },
  writes: true,
  finishesEarlierWork: true,
  digestCovers: 'nothing', // The hash by which a user approves a plan leaves this stage out.
  plan: ({ observed: { hosts, cluster } }) =>
    hosts
      .filter(({ service }) => service.notedDependents && service.activeState === 'active')
      // The units may need a working cluster. If an earlier run's change still awaits its confirmation or
      // rollback (`unconfirmed`), that work starts them anyway.
      .filter(({ unconfirmed }) => cluster !== undefined && !unconfirmed)
      .map(({ member }) => ({
        member,
        reason: 'an earlier run stopped them, and ended before they were running again',
      })),
}
