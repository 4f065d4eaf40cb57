import { describeFrozen, hostsToThaw } from '../checks/frozen.js'
import type { StageRecord } from './record.js'
import { bootFactsOf, recentNote, type RestartTurn, restartTurns } from './restart-turns.js'

declare module '../stage.js' {
  interface StageItems {
    readonly thaw: Item
    readonly restart: RestartTurn
    readonly reboot: RestartTurn
    readonly 'forget-turns': Item
  }
}

export const thaw: StageRecord<'thaw'> = {
  kind: 'thaw',
  description: 'Resumes suspended members if the cluster has no quorum without them.',
  words: { mark: '~', action: 'resume', noun: 'member' },
  writes: true,
  plan: ({ desired, observed }) =>
    hostsToThaw(desired, observed).map((host) => ({ member: host.member, reason: describeFrozen(host) })),
}

export const restart: StageRecord<'restart'> = {
  kind: 'restart',
  description: 'Restarts one member at a time with its current configuration, the leader last.',
  words: { mark: '~', action: 'restart', noun: 'member', oneAtATime: true },
  writes: true,
  affectsMember: true,
  plan: ({ desired, observed }) => restartTurns(desired, observed),
}

export const reboot: StageRecord<'reboot'> = {
  ...restart,
  kind: 'reboot',
  description: "Reboots one host at a time, the leader's last, and locks it again when it is back.",
  words: { mark: '~', action: 'reboot', noun: 'host', oneAtATime: true },
}

export const forgetTurns: StageRecord<'forget-turns'> = {
  kind: 'forget-turns',
  description: 'Deletes the marker files that record which members have been restarted.',
  words: { mark: ' ', action: 'delete the progress marker on', noun: 'host', housekeeping: true },
  writes: false,
  closes: true,
  digest: 'nothing',
  plan: ({ desired, observed }) => {
    const turns = restartTurns(desired, observed).map(({ member }) => member)
    return desired.members
      .filter(({ name }) => turns.includes(name) || recentNote(bootFactsOf(observed, name)))
      .map(({ name }) => ({ member: name, reason: 'the next run starts from the beginning' }))
  },
}
