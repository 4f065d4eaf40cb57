import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { PASSED } from '../../src/engine/driver.js'
import { RESTART_RULES, restartEngine } from '../../src/engine/restart.js'
import { checkProperty } from '../check-property.js'
import { simulateDefragment } from './defragment.js'
import { play } from './play.js'
import { type Scenario, scenarios } from './scenario.js'
import type { Engine } from './simulate.js'

/**
 * Runs the defragmentation scenario with restarts. To the cluster, a reboot is a restart that takes longer.
 */
const simulateRestart = (scenario: Scenario, act: 'restart' | 'reboot', rules = RESTART_RULES) => {
  const engine: Engine = (task, policy, driver, signal) =>
    restartEngine({
      needsRestart: () => Promise.resolve(true),
      markTurnBegun: (member) => driver.audit(member, ''),
      restartFrozen: (member) => driver.restart(member),
      reboot: (member, wake) => driver.restart(member).then(() => driver.sleep(5_000, wake)),
      markTurnEnded: (member) => driver.audit(member, '').then(() => undefined),
    })({ ...task, kind: act }, policy, driver, signal, rules)
  return simulateDefragment(scenario, engine, ({ stops }) => stops > 0)
}

it.each(['restart', 'reboot'] as const)(
  'a simulated %s holds the invariants in 100 random scenarios',
  (act) =>
    play(scenarios, (scenario) => simulateRestart(scenario, act), ['done', 'stopped', 'died'], {
      numRuns: 100,
    }),
)

it('the simulation catches restarts without health checks between members', async () => {
  const rules = { ...RESTART_RULES, checkMember: () => PASSED, checkCluster: () => PASSED }
  const holdsLaw2 = async (scenario: Scenario) =>
    !(await simulateRestart(scenario, 'restart', rules)).violations.some((one) =>
      one.startsWith('one voter at a time'),
    )
  const { failed, errorInstance } = await checkProperty(fc.property(scenarios, holdsLaw2), {
    numRuns: 500,
    endOnFailure: true,
  })
  expect([failed, String(errorInstance)]).toEqual([true, expect.stringContaining('returning false')])
})
