import { expect, it } from 'vitest'
import type { HealthBaseline } from '../../src/cluster/roll/restarts.js'
import { RESTART_RULES, restartEngine } from '../../src/engine/restart.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { POLICY, setUp } from '../engine/rolling.fixture.js'
import { portReading, simulatedHealthHosts } from '../simulation/health-hosts.js'
import { play, SEED } from '../simulation/play.js'
import { type Fault, QUIET, type Scenario, scenarios } from '../simulation/scenario.js'
import { simulate } from '../simulation/simulate.js'
import { startRun } from '../simulation/simulated-run.js'

it('simulated rolling changes that compare health before and after each restart keep the invariants in 100 random scenarios', () => {
  const simulateWithGate = (scenario: Scenario) => {
    const markers = new Map<string, HealthBaseline>()
    return simulate(scenario, (task, policy, driver, signal) => {
      const health = simulatedHealthHosts(driver, markers, () => portReading(true))
      return rollingRestartEngine(task, policy, { ...driver, health }, signal)
    })
  }
  return play(scenarios, simulateWithGate, ['rolled', 'stopped', 'died'], { numRuns: 100, seed: SEED })
})

/** Runs `reboot` three times on hosts that come back with a closed client port, and returns those hosts. */
const closedByReboots = async (fault: Fault, hooks: boolean): Promise<readonly string[]> => {
  const { cluster, task } = setUp(['good', 'good', 'good'], '3.5.16')
  const markers = new Map<string, HealthBaseline>()
  const isClosed = (member: string) => cluster.hosts.some(({ name, stops }) => name === member && stops > 0)
  for (const faults of [[fault], [], []]) {
    const { driver, signal, died } = startRun(cluster, { ...QUIET, faults, hooks }, () => 0.5)
    const health = simulatedHealthHosts(driver, markers, (member) => portReading(!isClosed(member)))
    const members = task.members.map((member) => ({ ...member, needsChange: !isClosed(member.name) }))
    const engine = restartEngine({
      needsRestart: () => Promise.resolve(true),
      markTurnBegun: (member) => driver.audit(member, ''),
      restartFrozen: (member) => driver.restart(member),
      reboot: (member) => driver.restart(member),
      markTurnEnded: () => Promise.resolve(undefined),
    })
    const running = engine(
      { ...task, members, kind: 'reboot' },
      { ...POLICY, hasAfterHook: hooks },
      { ...driver, health },
      signal,
      RESTART_RULES,
    )
    await Promise.race([running.catch(() => undefined), died])
  }
  return task.members.map(({ name }) => name).filter(isClosed)
}

it.each(['die-after', 'cancel', 'lost-before'] as const)(
  'repeated simulated reboots never leave a second host with a closed client port, after the fault %s at any call',
  async (kind) => {
    for (let call = 1; call <= 30; call++)
      for (const hooks of [false, true])
        expect(await closedByReboots({ call, kind }, hooks), `call ${call}, hooks ${hooks}`).toEqual([
          'etcd-2',
        ])
  },
)
