import { afterEach, expect, it, vi } from 'vitest'
import { Failure, NOTHING_CHANGED } from '../../src/failure.js'
import type { Stage } from '../../src/plan/stage.js'
import { decideNextStep } from '../../src/run/deploy/decide.js'
import * as operation from '../../src/run/deploy/deploy.js'
import { failureBeforeAnyChange } from '../../src/run/locate/search.js'
import { performOperation } from '../../src/run/operations.js'
import type { Progress, Run } from '../../src/run/run.js'
import { makeActivityReporter } from '../../src/time/live.js'
import * as w from '../plan/fixtures.js'
import { requestOf } from '../request.fixture.js'

afterEach(() => void vi.restoreAllMocks())

const [first, second] = w.names as [string, string]
const stage = (kind: 'revert-leftovers' | 'start', ...members: string[]): Stage => ({
  kind,
  items: members.map((member) => ({ member, reason: '' })),
})

/** Returns the state that a deploy reports if `fail` ends it after `work`. */
const stateAfter = async (work: Partial<Progress>, fail: (run: Run) => unknown) => {
  const desired = { ...w.desired, expectPlan: 'ab' }
  const ci = { info: () => {}, warning: () => {} }
  const run = {
    ci,
    activity: makeActivityReporter(() => {}),
    desired,
    inputs: { request: requestOf(desired) },
    progress: { ...work },
    startedAt: w.now,
  } as unknown as Run
  vi.spyOn(operation, 'deploy').mockImplementation((begun) => Promise.resolve(void fail(begun)))
  const error: unknown = await performOperation(run).catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(Failure)
  return (error as Failure).facts.state
}

const refuseDigest = (run: Run) => decideNextStep(run, w.convergedState)
const refusePlan = (run: Run) =>
  decideNextStep(run, w.observedState(w.hostsOf(w.runningHost, w.bareHost, w.bareHost)))
const failToFindMember = () => {
  throw failureBeforeAnyChange({ what: 'no etcd was found' })
}

it.each([
  ['a refused digest', refuseDigest],
  ['a refused plan', refusePlan],
  ['a failed search for the members', failToFindMember],
])('%s reports that no host was changed only if that is true of the whole run', async (_, fail) => {
  expect(await stateAfter({}, fail)).toBe('nothing was changed on any host')
  expect(await stateAfter({ begunStages: [stage('revert-leftovers', first)] }, fail)).toBe(
    `this run confirmed the change that an earlier run left unconfirmed on ${first}; nothing else was changed`,
  )
})

it('a failure lists what the run has confirmed, rolled back and applied before it', async () => {
  const begunStages = [stage('revert-leftovers', first, second), stage('start', second)]
  expect(await stateAfter({ begunStages, rolledBack: [second] }, failToFindMember)).toMatchInlineSnapshot(
    `"this run confirmed the change that an earlier run left unconfirmed on etcd-10.0.0.1; this run rolled back the change that an earlier run left unconfirmed on etcd-10.0.0.2; this run has applied: start etcd-10.0.0.2; nothing else was changed"`,
  )
})

it('a failure keeps a state that describes the changes itself', async () => {
  const fail = () => {
    throw new Failure({ what: 'it did not start', state: 'it was rolled back' })
  }
  expect(await stateAfter({ begunStages: [stage('start', first)] }, fail)).toBe('it was rolled back')
})

it('a failure keeps the clauses around the claim that no host was changed', async () => {
  const fail = () => {
    throw new Failure({ what: 'it failed', state: 'no file was left' })
      .withState(NOTHING_CHANGED)
      .withState('all serve')
  }
  expect(await stateAfter({ begunStages: [stage('start', first)] }, fail)).toBe(
    `no file was left, this run has applied: start ${first}; nothing else was changed, all serve`,
  )
})

it.each([
  [
    'only quotes that claim',
    new Failure({ what: 'it failed', state: `a hook printed "${NOTHING_CHANGED.state}"` }),
  ],
  [
    'has replaced that claim',
    failureBeforeAnyChange({ what: 'it failed' }).withFacts({ state: 'it is down' }),
  ],
])('a failure keeps a state that %s', async (_, failure) => {
  const fail = () => {
    throw failure
  }
  expect(await stateAfter({ begunStages: [stage('start', first)] }, fail)).toBe(failure.facts.state)
})
