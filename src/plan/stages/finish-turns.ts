import { isRestartOperation } from '../../cluster/operations.js'
import { canAdvanceTurn, describeUnfinishedTurn } from '../../cluster/roll/turn.js'
import { frozenHosts } from '../checks/frozen.js'
import { type Item, membersIn, type Stage } from '../stage.js'
import { hasAfterHook, recordedTurns } from '../state/unfinished-turns.js'
import { roll } from './change.js'
import { defragment } from './defrag.js'
import { join, relocate, remove, takeOut } from './members.js'
import type { PlannedWork } from './planned-work.js'
import type { StageRecord } from './record.js'
import { hasOpenRestartTurn } from './restart-turns.js'
import { restart } from './restart.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'finish-turns': Item
  }
}

const membersWithTurn = (facts: PlannedWork): readonly string[] => {
  const { operation } = facts.desired
  const stages = isRestartOperation(operation)
    ? [restart]
    : operation === 'defrag'
      ? [defragment]
      : [takeOut, join, remove, relocate, roll]
  return stages.flatMap(({ plan }) => plan(facts).map(({ member }) => member))
}

/** Checks whether the step first has to get members running. The turns are finished after that. */
const revivesMembers = ({ observed, stopped = [], force, changes }: PlannedWork): boolean =>
  observed.cluster === undefined ||
  stopped.length > 0 ||
  force !== undefined ||
  changes.some(({ cutOff }) => cutOff) ||
  frozenHosts(observed).length > 0

/** A member that has a turn in this step repeats its whole turn instead, before the others. */
const recordedItems = (facts: PlannedWork): readonly Item[] => {
  const { desired, observed } = facts
  const serves = (name: string) => observed.cluster?.statuses?.some(({ member }) => member === name)
  return recordedTurns(observed)
    .filter((turn) => canAdvanceTurn(turn, hasAfterHook(desired)) && !revivesMembers(facts))
    .filter(
      ({ member, act }) => act === 'remove' || (serves(member) && !membersWithTurn(facts).includes(member)),
    )
    .map((turn) => ({ member: turn.member, reason: describeUnfinishedTurn(turn) }))
}

/** `restart` and `reboot` also have to check the host's other services, which their own marker file lists. */
const restartItems = ({ desired, observed }: PlannedWork): readonly Item[] =>
  desired.members
    .filter(({ name }) => isRestartOperation(desired.operation) && hasOpenRestartTurn(observed, name))
    .map(({ name }) => ({
      member: name,
      reason: `an earlier run was interrupted during its ${desired.operation}`,
    }))

/**
 * `before-member` may have taken the member out of a load balancer, so its counterpart must not be lost. The
 * stage depends on the hooks, which the job that makes the plan need not have, so it is not in the digest.
 */
export const finishTurns: StageRecord<'finish-turns'> = {
  kind: 'finish-turns',
  description:
    'Completes the soak, `after-member` and unit checks of turns that an earlier run left unfinished.',
  words: { mark: '~', action: 'finish the remaining steps for', noun: 'member' },
  writes: true,
  closes: true,
  digest: 'nothing',
  plan: (facts) => {
    const own = restartItems(facts)
    return [
      ...own,
      ...recordedItems(facts).filter((item) => !own.some(({ member }) => member === item.member)),
    ]
  },
}

export const summariseEarlierTurns = (stages: readonly Stage[]): string =>
  `finish the turn of ${membersIn(stages, 'finish-turns').join(' and ')}, which an earlier run began`
