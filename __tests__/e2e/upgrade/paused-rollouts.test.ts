/**
 * Replays sequences of the search over paused rollouts on hosts, to verify its model. `SEQUENCES=3,7` selects
 * random sequences by number, and `SEED` draws other ones.
 */
import { afterAll, expect, test, type TestContext } from 'vitest'
import { longUnless } from '../../long.js'
import { drawSequence, type Sequence } from '../../plan/rollouts/draw.js'
import { isForeignEvent } from '../../plan/rollouts/foreign-events.js'
import { describeMove } from '../../plan/rollouts/moves.js'
import { CHANGES, nightlyInputs } from '../../plan/rollouts/rollouts.js'
import { describeSequence } from '../../plan/rollouts/search.js'
import { pausedState, tryMove } from '../../plan/rollouts/sequence.js'
import { e2eLab, missingIn } from '../support/lab.js'
import { makeToolCache } from '../support/shape.js'
import { pauseOnHosts, predictedEvidence, predictedHosts, predictedResult } from './paused-rollouts.js'

const cache = await makeToolCache()
afterAll(cache.remove)

const replay = async ({ start, outcomes }: Sequence, { skip }: TestContext): Promise<void> => {
  const { state: end } = outcomes.at(-1)!
  const { change } = start.rollout
  const sequence = describeSequence(end)
  const lab = await e2eLab(start.cluster.hosts.length)
  skip(missingIn(lab, [change.old, change.new]).length > 0, 'the lab lacks a release')

  const hosts = await pauseOnHosts(lab, end, cache.options)
  const settled = { timeout: 90_000, interval: 500 }
  await expect.poll(hosts.read, { ...settled, message: sequence }).toEqual(predictedHosts(start))
  for (const { state, run } of outcomes) {
    const move = state.moves.at(-1)!
    const message = `after ${describeMove(move)} in ${sequence}`
    if ('run' in move) {
      const { log, ...result } = await hosts.run(move.run)
      expect(result, `${message}\n${log}`).toEqual(predictedResult(run!))
    } else if (isForeignEvent(move.event)) throw new Error(`only the model has the event ${move.event}`)
    else await hosts.strike({ ...move, event: move.event })
    await expect.poll(hosts.read, { ...settled, message }).toEqual(predictedHosts(state))
  }
  expect(await hosts.crashEvidence(), sequence).toEqual(await predictedEvidence(end))
}

test('the last stage of a setting records the end of the rollout, as the model predicts', async (context) => {
  const change = CHANGES['setting']!
  const start = await pausedState({ change, size: 3, layout: 'own', stopAfter: '1' })
  const finished = await tryMove(start, { run: nightlyInputs(change, start.cluster.members, '') })
  expect(predictedHosts(finished.state).hosts[0]!.entries.at(-1)).toContain('staged settings ended')
  await replay({ start, outcomes: [finished] }, context)
})

test('a rollout first records the end of one that a removal completed, as the model predicts', async (context) => {
  const change = CHANGES['setting']!
  const start = await pausedState({ change, size: 3, layout: 'own', stopAfter: 'all-but-one' })
  const nightly = nightlyInputs(change, start.cluster.members, '1')
  const run = { ...nightly, hosts: '1,2,3 leave', 'etcd-args': '', 'allow-downtime': 'true' }
  const next = await tryMove(start, { run })
  for (const { entries } of predictedHosts(next.state).hosts.slice(0, 2))
    expect(entries).toContain('staged settings ended service=etcd')
  await replay({ start, outcomes: [next] }, context)
})

const selected = process.env['SEQUENCES']?.split(',').map(Number)

for (const number of selected ?? Array.from({ length: 20 }, (_, index) => index + 1)) {
  test(
    `random sequence ${number} in a paused rollout ends as the model predicts`,
    longUnless(selected !== undefined || number === 2),
    async (context) => replay(await drawSequence(number), context),
  )
}
