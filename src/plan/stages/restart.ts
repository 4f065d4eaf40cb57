import { describeFrozen, frozenHostsToResume } from '../checks/frozen.js'
import type { StageDefinition } from './definition.js'
import { bootFactsOf, recentRestartMarker, type RestartTurn, restartTurns } from './restart-turns.js'

declare module '../stage.js' {
  interface StageItems {
    readonly thaw: Item
    readonly restart: RestartTurn
    readonly reboot: RestartTurn
    readonly 'forget-turns': Item
  }
}

export const thaw: StageDefinition<'thaw'> = {
  kind: 'thaw',
  description: 'Resumes suspended members if the cluster has no quorum without them.',
  label: { mark: '~', action: 'resume', noun: 'member' },
  writes: true,
  plan: ({ desired, observed }) =>
    frozenHostsToResume(desired, observed).map((host) => ({
      member: host.member,
      reason: describeFrozen(host),
    })),
}

export const restart: StageDefinition<'restart'> = {
  kind: 'restart',
  description: 'Restarts one member at a time with its current configuration, the leader last.',
  label: { mark: '~', action: 'restart', noun: 'member', oneAtATime: true },
  writes: true,
  affectsMember: true,
  plan: ({ desired, observed }) => restartTurns(desired, observed),
}

export const reboot: StageDefinition<'reboot'> = {
  ...restart,
  kind: 'reboot',
  description: "Reboots one host at a time, the leader's last, and locks it again when it is back.",
  label: { mark: '~', action: 'reboot', noun: 'host', oneAtATime: true },
}

export const forgetTurns: StageDefinition<'forget-turns'> = {
  kind: 'forget-turns',
  description: 'Deletes the marker files that record which members have been restarted.',
  label: { mark: ' ', action: 'delete the progress marker on', noun: 'host', housekeeping: true },
  writes: false,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: ({ desired, observed }) => {
    const turns = restartTurns(desired, observed).map(({ member }) => member)
    return desired.members
      .filter(({ name }) => turns.includes(name) || recentRestartMarker(bootFactsOf(observed, name)))
      .map(({ name }) => ({ member: name, reason: 'the next run starts from the beginning' }))
  },
}
