import { expect, it } from 'vitest'
import type { ClusterAnswers, EndpointAnswers } from '../../src/cluster/status/answers.js'
import { healthAnswer } from '../../src/etcd/api/replies.js'
import { SLOW_LOGIN, SLOW_LOGIN_ADVICE } from '../../src/health/advice.js'
import { unhealthyFailure } from '../../src/run/health/failure.js'
import type { Run } from '../../src/run/run.js'
import { failed, urlOf, withEndpoint, withStatus } from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const TIMEOUT = 'context deadline exceeded'
const run = { desired: { health: { timeoutMs: 0 }, endpoints: [] } } as unknown as Run
const failureOn = (answers: ClusterAnswers) => unhealthyFailure(run, verdictOn({}, answers), 0).facts
const failureWith = (changes: Partial<EndpointAnswers>) =>
  failureOn(withEndpoint(0, (answers) => ({ ...answers, ...changes })))
const timedOut = (stderr: string, took = '') => {
  const stdout = JSON.stringify([{ endpoint: urlOf(0), health: false, took, error: TIMEOUT }])
  return healthAnswer({ code: 1, stdout, stderr }, urlOf(0))
}
const CONNECTED = `{"peer":"Peer{Addr: '10.0.0.1:2379'}"}`

it.each([
  ['the member reports a leader', { health: timedOut('') }],
  ['the status needs a login too', { health: timedOut(CONNECTED), status: failed(TIMEOUT) }],
])('a health check reports a slow login if %s', (_, changes) => {
  const { why, next } = failureWith(changes)
  expect(why).toContain(SLOW_LOGIN)
  expect(next).toBe(SLOW_LOGIN_ADVICE)
})

it.each([
  ['the read is slow', { health: timedOut(CONNECTED, '5s') }],
  ['there is no sign of a connection', { health: timedOut(''), status: failed(TIMEOUT) }],
  ['there is no leader', { ...withStatus(0, { leader: '' }).endpoints[0], health: timedOut(CONNECTED) }],
])('a health check reports no slow login if %s', (_, changes) => {
  expect(failureWith(changes).why).not.toContain(SLOW_LOGIN)
})

it("a health check is incomplete, not unhealthy, if only the login for a member's status is slow", () => {
  expect(failureWith({ status: failed(TIMEOUT) })).toMatchObject({
    what: 'the health check is incomplete',
    state: '3 of 3 endpoints serve reads',
    next: SLOW_LOGIN_ADVICE,
  })
})
