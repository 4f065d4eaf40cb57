import './uncaught-errors.js'
import * as fc from 'fast-check'
import { renewals, simulateRenewal } from '../../__tests__/simulation/renew.js'
import { scenarios } from '../../__tests__/simulation/scenario.js'
import { simulate, type Simulated } from '../../__tests__/simulation/simulate.js'

const [first = '100000', ...rest] = process.argv.slice(2)
const count = Number(first)
if (!Number.isInteger(count) || count < 1) throw new Error('usage: script/simulate [COUNT] [--seed N]')
const seed = rest[0] === '--seed' ? Number(rest[1]) : Date.now() & 0x7fffffff

/**
 * Simulates `count` scenarios of one kind, and prints their outcomes, or the first that breaks an invariant.
 */
const play = async <S,>(
  kind: string,
  among: fc.Arbitrary<S>,
  simulation: (scenario: S) => Promise<Simulated>,
): Promise<void> => {
  const start = performance.now()
  const endings = new Map<string, number>()
  let played = 0
  const checking = fc.assert(
    fc.property(among, async (scenario) => {
      const simulated = await simulation(scenario)
      for (const ending of simulated.endings) endings.set(ending, (endings.get(ending) ?? 0) + 1)
      if (++played % 10_000 === 0) console.log(`${played} ${kind}`)
      if (simulated.violations.length === 0) return
      throw new Error([...simulated.violations, 'what happened:', ...simulated.story].join('\n'))
    }),
    { numRuns: count, seed },
  )
  await checking.catch(({ message, cause }: Error) => {
    console.error(message)
    if (cause instanceof Error) console.error(cause.message)
    process.exitCode = 1
  })
  const seconds = ((performance.now() - start) / 1000).toFixed(1)
  const runs = [...endings].map(([ending, times]) => `${times} ${ending}`).join(', ')
  console.log(`${played} ${kind} in ${seconds} s, seed ${seed}; runs in them: ${runs}`)
}

await play('rolls', scenarios, simulate)
await play('renewals', renewals, simulateRenewal)
