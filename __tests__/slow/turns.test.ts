import { it } from 'vitest'
import { playEveryPoint, type Sweep } from '../simulation/every-point.js'

const OPERATIONS = [
  'patch upgrade',
  'minor upgrade',
  'staged upgrade',
  'defragmentation',
  'change of members',
] as const
const KINDS = ['lost-before', 'lost-after', 'die-before', 'die-after', 'cancel'] as const
const HOOKS = [
  [true, true],
  [true, false],
  [false, false],
] as const

/** Without a hook or a rollback timer, nothing on the host records that a soak was interrupted. */
const losesSoak = ({ operation, kind, hooks: [first] }: Sweep): boolean =>
  operation === 'defragmentation' && !first && kind.startsWith('die')

const SWEEPS = OPERATIONS.flatMap((operation) =>
  KINDS.flatMap((kind) => HOOKS.map((hooks): Sweep => ({ operation, kind, hooks }))),
).filter((sweep) => !losesSoak(sweep))

it.each(SWEEPS)(
  'the next run finishes the interrupted member of a $operation after the fault $kind at any call, with hooks $hooks',
  playEveryPoint,
)
