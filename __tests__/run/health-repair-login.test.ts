import { expect, it } from 'vitest'
import { Failure } from '../../src/failure.js'
import type { SignalSource } from '../../src/health/readings.js'
import { layOutError } from '../../src/report/error-layout.js'
import { enforceFailOn, unhealthyFailure } from '../../src/run/health/failure.js'
import { rootLoginHints, withRootLoginAdvice } from '../../src/run/health/repair-login.js'
import { good, IDS, withAlarms, withStatus } from '../cluster/answers.fixture.js'
import { verdictOn } from '../health/readings.fixture.js'
import { healthRun } from './health-run.fixture.js'

const FULL = verdictOn({}, withAlarms({ memberId: IDS[0]!, alarm: 'NOSPACE' }))
const NEARLY_FULL = verdictOn({}, withStatus(0, { dbSize: 90 * 2 ** 20, dbSizeQuota: 100 * 2 ** 20 }))

/** Returns the error of a check with `fail-on: warning`, with the inputs of its command as JSON. */
const errorOf = (verdict: typeof FULL, from: SignalSource): string => {
  const run = healthRun({ 'fail-on': 'warning' })
  run.progress.verdict = verdict
  let failure: unknown = unhealthyFailure(run, verdict, 0)
  try {
    if (verdict.healthy) enforceFailOn(run)
  } catch (error) {
    failure = error
  }
  return layOutError(withRootLoginAdvice(failure, from), String, ({ set }) => JSON.stringify(set))
}

it.each([
  ['an error', FULL],
  ['a warning', NEARLY_FULL],
])('a check without root advises the login of deployments for the repair of %s', (_, verdict) => {
  const error = errorOf(verdict, 'metrics')
  expect(error).toMatch(
    /Next: .*; run the \w+ operation with the ssh-user and SSH key that you deploy with, /,
  )
  expect(error).toMatch(/\{"operation":"\w+".*"ssh-user":"DEPLOY_USER"\}/)
})

it('a check of endpoints advises hosts and the login of deployments for a repair', () => {
  expect(errorOf(FULL, 'endpoints')).toMatch(
    /Next: .*; run the defrag operation with hosts and the SSH login that you deploy with, /,
  )
})

it('the advice to correct endpoints does not begin with doing without them', () => {
  const verdict = verdictOn({ from: 'endpoints' }, withStatus(2, { clusterId: 'abc' }))
  expect(errorOf(verdict, 'endpoints')).toMatch(
    /Next: +if \S+ should be in another cluster, correct endpoints; .*; run the plan operation with hosts /,
  )
})

it('a check with root advises its own login', () => {
  expect(errorOf(FULL, 'hosts')).not.toMatch(/deploy with,|DEPLOY_USER/)
})

it.each([undefined, null, {}, { set: { operation: 'health' } }])(
  'advice with the run %j keeps the restricted login, because it repairs nothing',
  (nextRun) => {
    const { facts } = new Failure({ what: 'it failed', next: 'wait', nextRun })
    expect(withRootLoginAdvice(new Failure(facts), 'metrics')).toMatchObject({ facts })
  },
)

it('a restricted check with any finding notes which login repairs need', () => {
  expect(rootLoginHints(NEARLY_FULL, 'metrics')).toEqual([
    'run any command or operation that repairs the cluster with the ssh-user and SSH key that you deploy with, because this login cannot become root',
  ])
  expect(rootLoginHints(NEARLY_FULL, 'hosts')).toEqual([])
  expect(rootLoginHints(verdictOn({}, good), 'metrics')).toEqual([])
})
