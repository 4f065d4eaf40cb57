/**
 * A turn is one member's part of a rolling operation: `before-member`, the change, the soak and
 * `after-member`. This stage finishes the turns that an interrupted run began.
 */

import { isRestartOperation } from '../../cluster/operations.js'
import { canAdvanceTurn, describeUnfinishedTurn } from '../../cluster/roll/turn.js'
import { frozenHosts } from '../checks/frozen.js'
import { type Item, membersIn, type Stage } from '../stage.js'
import { hasAfterHook, recordedTurns } from '../state/unfinished-turns.js'
import { rollingRestart } from './change.js'
import { defragment } from './defrag.js'
import { join, relocate, removeServingMembers, removeDownMembers } from './members.js'
import type { PlannedWork } from './planned-work.js'
import type { StageDefinition } from './definition.js'
import { hasOpenRestartTurn } from './restart-turns.js'
import { restart } from './restart.js'

declare module '../stage.js' {
  interface StageItems {
    readonly 'finish-turns': Item
  }
}

/** Returns the members that get a new turn in this step. */
const membersWithTurn = (facts: PlannedWork): readonly string[] => {
  const { operation } = facts.desired
  const stages = isRestartOperation(operation)
    ? [restart]
    : operation === 'defrag'
      ? [defragment]
      : [removeDownMembers, join, removeServingMembers, relocate, rollingRestart]
  return stages.flatMap(({ plan }) => plan(facts).map(({ member }) => member))
}

/** Checks whether the step first has to get members running. The turns are finished after that. */
const revivesMembers = ({ observed, stopped = [], force, changes }: PlannedWork): boolean =>
  observed.cluster === undefined ||
  stopped.length > 0 ||
  force !== undefined ||
  changes.some(({ isCertRejected }) => isCertRejected) ||
  frozenHosts(observed).length > 0

/** Skips members that this step changes anyway: they repeat their whole turn, before the others. */
const recordedTurnItems = (facts: PlannedWork): readonly Item[] => {
  const { desired, observed } = facts
  const serves = (name: string) => observed.cluster?.statuses?.some(({ member }) => member === name)
  return recordedTurns(observed)
    .filter((turn) => canAdvanceTurn(turn, hasAfterHook(desired)) && !revivesMembers(facts))
    .filter(
      ({ member, act }) => act === 'remove' || (serves(member) && !membersWithTurn(facts).includes(member)),
    )
    .map((turn) => ({ member: turn.member, reason: describeUnfinishedTurn(turn) }))
}

/** Lists the interrupted turns of `restart` and `reboot`. They must also check the host's other services. */
const openRestartItems = ({ desired, observed }: PlannedWork): readonly Item[] =>
  desired.members
    .filter(({ name }) => isRestartOperation(desired.operation) && hasOpenRestartTurn(observed, name))
    .map(({ name }) => ({
      member: name,
      reason: `an earlier run was interrupted during its ${desired.operation}`,
    }))

/**
 * `before-member` may have taken the member out of a load balancer, so `after-member` must still run. The
 * stage is not in the digest, because it depends on the hooks, which the job that plans may lack.
 */
export const finishTurns: StageDefinition<'finish-turns'> = {
  kind: 'finish-turns',
  description:
    'Completes the soak, `after-member` and unit checks of turns that an earlier run left unfinished.',
  label: { mark: '~', action: 'finish the remaining steps for', noun: 'member' },
  writes: true,
  finishesEarlierWork: true,
  digestCovers: 'nothing',
  plan: (facts) => {
    const restarts = openRestartItems(facts)
    return [
      ...restarts,
      ...recordedTurnItems(facts).filter((item) => !restarts.some(({ member }) => member === item.member)),
    ]
  },
}

export const summariseEarlierTurns = (stages: readonly Stage[]): string =>
  `finish the turn of ${membersIn(stages, 'finish-turns').join(' and ')}, which an earlier run began`
