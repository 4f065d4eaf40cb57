import { expect, it } from 'vitest'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { playEveryPoint, type Sweep, threeMembers } from './every-point.js'
import { QUIET } from './scenario.js'
import { type Engine, simulate } from './simulate.js'

// slow/turns.test.ts has the other combinations.
it.each<Sweep>([
  { operation: 'patch upgrade', kind: 'lost-before', hooks: [true, true] },
  { operation: 'minor upgrade', kind: 'die-after', hooks: [false, false] },
  { operation: 'defragmentation', kind: 'cancel', hooks: [true, true] },
])(
  'the next run finishes the interrupted member of a simulated $operation after the fault $kind at any call',
  playEveryPoint,
)

it.each<[string, Engine]>([
  [
    'skips after-member',
    (task, policy, driver, signal) =>
      rollingRestartEngine(
        task,
        policy,
        { ...driver, runHook: async (when, member) => when === 'after' || driver.runHook(when, member) },
        signal,
      ),
  ],
  [
    'cuts the soak short',
    (task, policy, driver, signal) => rollingRestartEngine(task, { ...policy, soakMs: 0 }, driver, signal),
  ],
])('the simulation catches an engine that %s', async (_, engine) => {
  const { violations } = await simulate(threeMembers('3.5.33', [{ ...QUIET, hooks: true }]), engine)
  expect(violations).toContainEqual(expect.stringMatching(/^one turn at a time: .* was touched/))
})
