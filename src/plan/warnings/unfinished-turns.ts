import type { Observed } from '../../cluster/observed.js'
import type { RunSettings } from '../../cluster/request.js'
import { describeUnfinishedTurn, type UnfinishedTurn, waitsForHook } from '../../cluster/roll/turn.js'
import { stageKindsOf } from '../stages/planners.js'
import { hasAfterHook, recordedTurns } from '../state/unfinished-turns.js'

const adviceWithoutHook = (turn: UnfinishedTurn): string =>
  waitsForHook(turn)
    ? 'this run has no after-member, so run again with that hook, or with the command true as after-member if the member is back in service'
    : 'this run has no after-member, so it ends that turn without the hook'

/** Warns of each member whose `after-member` hook an earlier run did not run, if the operation has hooks. */
export const unfinishedTurnWarnings = (desired: RunSettings, observed: Observed): readonly string[] =>
  recordedTurns(observed)
    .filter(({ needsHook }) => needsHook && stageKindsOf(desired.operation).includes('finish-turns'))
    .map(
      (turn) =>
        `${describeUnfinishedTurn(turn)}; ${hasAfterHook(desired) ? 'no other healthy member is changed until that hook succeeds' : adviceWithoutHook(turn)}`,
    )
