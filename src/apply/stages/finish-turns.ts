import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { DEFRAGMENT_RULES } from '../../engine/defragment.js'
import { finishEarlierTurns } from '../../engine/end-of-turn.js'
import { defineEngine, DEFAULT_RULES } from '../../engine/engine.js'
import type { EngineState } from '../../engine/state.js'
import type { Item } from '../../plan/stage.js'
import { memberOfListEntry } from '../../plan/state/moved-members.js'
import { recordedTurns } from '../../plan/state/unfinished-turns.js'
import type { ApplyContext } from '../context.js'
import { withDependentUnitChecks } from '../dependents.js'
import { defragmentTask } from '../tasks.js'

/** Returns the members that have left the cluster in a turn that is unfinished. */
const removedMembers = ({ observed }: ApplyContext): readonly Member[] =>
  recordedTurns(observed).flatMap(({ member: name, act, removal }) =>
    act === 'remove' && removal
      ? memberOfListEntry({
          id: removal.id,
          name,
          peerUrls: [],
          clientUrls: [removal.endpoint],
          isLearner: false,
        })
      : [],
  )

/**
 * Finishes the turns (one member's part of a rollout) that an earlier run began: completes the soak and
 * `after-member`. `afterEach` runs any steps that are specific to the operation. Throws Failure.
 */
export const finishTurns = (
  items: readonly Item[],
  context: ApplyContext,
  afterEach?: (state: EngineState, member: string) => Promise<void>,
): Promise<void> => {
  const { desired, observed } = context
  // Only responding members are checked, because a later stage may add or repair the others.
  const checked = stayingAndLeavingMembers(desired).filter(({ name }) =>
    observed.cluster?.statuses?.some(({ member }) => member === name),
  )
  // With no items, this task changes no member and only lists the members to check.
  const task = defragmentTask({ desired: { ...desired, members: checked }, observed }, [])
  const members = items.map(({ member }) => member)
  const engine = defineEngine((state) =>
    finishEarlierTurns(state, members, async (member) => afterEach?.(state, member)),
  )
  const isDefrag = desired.operation === 'defrag'
  return context.runEngine(
    isDefrag ? task : { ...task, kind: desired.operation === 'reboot' ? 'reboot' : 'restart' },
    withDependentUnitChecks(context, engine),
    isDefrag ? DEFRAGMENT_RULES : DEFAULT_RULES,
    { checked, down: removedMembers(context) },
  )
}
