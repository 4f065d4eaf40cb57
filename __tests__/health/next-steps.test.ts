import { expect, it } from 'vitest'
import { healthAdvice, healthNextStep } from '../../src/health/advice.js'
import { evaluateHealth } from '../../src/health/evaluate.js'
import { NO_SESSION } from '../../src/health/metrics-port.js'
import { reportedVerdict } from '../../src/health/verdict.js'
import {
  expected,
  failed,
  IDS,
  unhealthy,
  withAlarms,
  withEndpoint,
  withStatus,
} from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const TIMEOUT = 'context deadline exceeded'

it('the advice mentions the peer port only if every unhealthy member runs without a leader', () => {
  const answers = withStatus(1, { leader: '' })
  const adviceWithDown = (...down: readonly number[]): string => {
    const endpoints = answers.endpoints.map((one, at) =>
      down.includes(at) ? { ...unhealthy(one, TIMEOUT), status: one.status } : one,
    )
    return healthAdvice(verdictOn({}, { ...answers, endpoints }), { queriedFrom: 'hosts' })
  }
  expect(adviceWithDown(1)).toContain('peer port')
  expect(adviceWithDown(1, 2)).toContain('systemctl status')
})

it('the advice mentions the firewall if the runner gets no answer from an endpoint', () => {
  const verdict = verdictOn(
    { from: 'endpoints' },
    withEndpoint(1, (one) => unhealthy(one, TIMEOUT)),
  )
  expect(verdict.findings[0]?.next).toContain('no firewall blocks the client port')
  expect(healthAdvice(verdict, { queriedFrom: 'runner' })).toBe(verdict.findings[0]?.next)
})

it('the advice does not point to the journal of a host that a check without root cannot reach', () => {
  const ports = [
    {
      name: 'a',
      endpoint: 'port of a',
      report: failed(NO_SESSION),
      check: undefined,
    } as const,
  ]
  expect(evaluateHealth({ from: 'metrics', metricsAnswers: ports, expected }).findings[0]?.next).toMatch(
    /^check that each host/,
  )
})

it('the advice is to disarm the alarm of a removed member before deleting any history', () => {
  const findingFor = (memberId: string) =>
    verdictOn({}, withAlarms({ memberId, alarm: 'NOSPACE' })).findings[0]
  expect(findingFor('abc')).toMatchObject({
    cause: expect.stringMatching(/^the removed member abc has raised/),
    next: expect.stringMatching(/run etcdctl alarm disarm; otherwise .*recover-space/),
  })
  expect(findingFor(IDS[0]!)?.next).toMatch(/^run the defrag operation/)
})

it('a failed health check suggests defrag for NOSPACE, diagnose for latency, and no command for CORRUPT', () => {
  const runFor = (verdict: ReturnType<typeof verdictOn>) =>
    healthNextStep(verdict, { queriedFrom: 'hosts' }).nextRun
  const alarmed = (alarm: string) => verdictOn({}, withAlarms({ memberId: IDS[0]!, alarm }))
  expect(runFor(alarmed('NOSPACE'))).toEqual({ set: { operation: 'defrag', 'recover-space': 'true' } })
  expect(runFor(alarmed('CORRUPT'))).toBeNull()
  expect(runFor(verdictOn({ expected: { ...expected, maxLatencyMs: 0 } }))).toEqual({
    set: { operation: 'diagnose' },
  })
})

it('reported health findings contain no internal fields', () => {
  const answers = {
    ...withStatus(1, { leader: '' }),
    alarms: withAlarms({ memberId: '', alarm: 'NOSPACE' }).alarms,
  }
  const verdict = verdictOn({ expected: { ...expected, maxLatencyMs: 0 } }, answers)
  const fieldsOf = ({ findings }: typeof verdict) => [...new Set(findings.flatMap(Object.keys))]
  expect(fieldsOf(verdict)).toEqual(
    expect.arrayContaining(['symptom', 'alarm', 'nextRun', 'nextInDiagnosis']),
  )
  expect(fieldsOf(reportedVerdict(verdict))).toEqual(['kind', 'severity', 'members', 'cause', 'next'])
})
