import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { DEFRAGMENT_RULES } from '../../engine/defragment.js'
import { finishEarlierTurns } from '../../engine/end-of-turn.js'
import { defineEngine, ROLL_RULES } from '../../engine/engine.js'
import type { EngineState } from '../../engine/work.js'
import type { Item } from '../../plan/stage.js'
import { memberOfRow } from '../../plan/state/moved-members.js'
import { recordedTurns } from '../../plan/state/unfinished-turns.js'
import type { ApplyContext } from '../context.js'
import { waitingForDependentUnits } from '../dependents.js'
import { defragmentTask } from '../tasks.js'

/** Returns the members that have left the cluster in a turn that is unfinished. */
const removedMembers = ({ observed }: ApplyContext): readonly Member[] =>
  recordedTurns(observed).flatMap(({ member: name, act, removal }) =>
    act === 'remove' && removal
      ? memberOfRow({ id: removal.id, name, peerUrls: [], clientUrls: [removal.endpoint], isLearner: false })
      : [],
  )

/**
 * Completes the soak and `after-member` where an earlier run did not. `afterEach` takes the steps that only
 * some operations have. Throws Failure.
 */
export const finishTurns = (
  items: readonly Item[],
  context: ApplyContext,
  afterEach?: (work: EngineState, member: string) => Promise<void>,
): Promise<void> => {
  const { desired, observed } = context
  // The others may be what a later stage adds or repairs.
  const asked = stayingAndLeavingMembers(desired).filter(({ name }) =>
    observed.cluster?.statuses?.some(({ member }) => member === name),
  )
  const task = defragmentTask({ desired: { ...desired, members: asked }, observed }, [])
  const members = items.map(({ member }) => member)
  const engine = defineEngine((work) =>
    finishEarlierTurns(work, members, async (member) => afterEach?.(work, member)),
  )
  const isDefrag = desired.operation === 'defrag'
  return context.runEngine(
    isDefrag ? task : { ...task, act: desired.operation === 'reboot' ? 'reboot' : 'restart' },
    waitingForDependentUnits(context, engine),
    isDefrag ? DEFRAGMENT_RULES : ROLL_RULES,
    { asked, gone: removedMembers(context) },
  )
}
