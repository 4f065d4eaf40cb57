/** The verdict depends only on the findings, so every unhealthy endpoint must cause an error. */
import { expect, it } from 'vitest'
import { DEADLINE_EXCEEDED, ALARM_LIST_ERROR } from '../../src/cluster/status/answers.js'
import { evaluateHealth } from '../../src/health/evaluate.js'
import {
  type MetricsAnswers,
  NO_FORWARDING,
  NO_SESSION,
  METRICS_PORT_CLOSED,
  type SelfReport,
} from '../../src/health/metrics-port.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import {
  expected,
  failed,
  IDS,
  nameOf,
  ok,
  unhealthy,
  withAlarms,
  withEndpoint,
} from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const expectUnhealthy = ({ endpoints, healthy, problems }: HealthVerdict): void => {
  expect(endpoints[1]?.healthy).toBe(false)
  expect(problems).not.toEqual([])
  expect(healthy).toBe(false)
}

const NOSPACE = { memberId: IDS[0]!, alarm: 'NOSPACE' }
const withError = (error: string) => withEndpoint(1, (answers) => unhealthy(answers, error))

it.each([
  ['does not answer', withEndpoint(1, (answers) => ({ ...answers, health: failed('') }))],
  ['gives no reason', withError('')],
  ['times out', withError(DEADLINE_EXCEEDED)],
  ['cannot write', withError(ALARM_LIST_ERROR)],
  ['reports an alarm that is not listed', withError('Active Alarm(s): NOSPACE')],
  ['reports a listed alarm', { ...withError('Active Alarm(s): NOSPACE'), alarms: ok([NOSPACE]) }],
  ['passes its check despite an alarm', withAlarms(NOSPACE)],
])('the cluster is unhealthy if an endpoint %s', (_, answers) => expectUnhealthy(verdictOn({}, answers)))

const reportOf = (index: number): SelfReport => ({
  memberId: IDS[index]!,
  version: '3.6.15',
  hasLeader: true,
  isLeader: index === 0,
  isLearner: false,
  dbSize: 1,
  dbSizeQuota: undefined,
  peers: IDS.toSpliced(index, 1),
})
const PASSED = { error: '', tookMs: 1, alarm: '' }

it.each<readonly [string, Partial<MetricsAnswers>]>([
  ['is closed', { report: failed(METRICS_PORT_CLOSED), check: undefined }],
  ['is on an unreachable host', { report: failed(NO_SESSION), check: undefined }],
  ['cannot be forwarded to', { report: failed(NO_FORWARDING), check: undefined }],
  ['reports no leader', { report: ok({ ...reportOf(1), hasLeader: false }) }],
  ['reports a failed read', { check: { ...PASSED, error: 'timed out' } }],
  ['reports an alarm', { check: { ...PASSED, alarm: 'NOSPACE' } }],
])('the cluster is unhealthy if a metrics port %s', (_, change) => {
  const ports = IDS.map((_id, index) => ({
    name: nameOf(index),
    endpoint: `http://127.0.0.1:2381 on ${nameOf(index)}`,
    report: ok(reportOf(index)),
    check: PASSED,
    ...(index === 1 && change),
  }))
  expectUnhealthy(evaluateHealth({ from: 'hosts', expected, metricsAnswers: ports }))
})
