import { expect, it } from 'vitest'
import { DEFAULT_TIMEOUTS, parseVitalMetrics } from '../../src/etcd/api/vital-signs.js'
import { type HealthVerdict, uncheckedItems } from '../../src/health/verdict.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { makeRedactor, redactAll } from '../../src/report/redact.js'
import { renderSummary } from '../../src/report/summary.js'
import {
  failed,
  good,
  IDS,
  nameOf,
  ok,
  unhealthy,
  urlOf,
  withAlarms,
  withEndpoint,
  withStatus,
  expected,
} from '../cluster/answers.fixture.js'
import { outcome } from '../report/samples.js'
import { metricsText, NOW } from './metrics.fixture.js'
import { SAME_HASHES, verdictOn } from './readings.fixture.js'

const findingsOutput = (verdict: HealthVerdict) => JSON.parse(renderOutputs(outcome({ verdict })).findings)
const oneDown = withEndpoint(1, (answers) => unhealthy(answers, 'context deadline exceeded'))

it('the summary has the result of each rule', () => {
  const page = (answers: typeof good) =>
    renderSummary(outcome({ verdict: verdictOn({ data: SAME_HASHES }, answers) }))
  expect(page(oneDown)).toContain('| Every endpoint is healthy | ❌ | 2 of 3 |')
  expect(page(withStatus(0, { leader: '' }))).toContain('| All agree on one leader | ❌ | no |')
  expect(page(withAlarms({ memberId: IDS[2]!, alarm: 'NOSPACE' }))).toContain(
    `| No alarm is raised | ❌ | NOSPACE of ${nameOf(2)} |`,
  )
  expect(page(good)).toContain('| The members hold the same data in every key | ✅ |')
})

it('cluster-wide rules are "not checked" if no member answers', () => {
  const endpoints = good.endpoints.map((answers) => unhealthy(answers, 'context deadline exceeded'))
  const { rules } = verdictOn(
    { data: { unknown: 'no voter answers' } },
    { endpoints, members: failed('timeout'), alarms: failed('timeout') },
  )
  for (const kind of ['data', 'leader', 'cluster', 'members', 'alarm'])
    expect(rules.find((rule) => rule.kind === kind)?.result, kind).toBe('not checked')
})

it('rules that were skipped for the same reason are listed as one item', () => {
  const unread = { certificates: failed('no root'), settingRisks: failed('no root') }
  expect(uncheckedItems(verdictOn({ members: [{}, unread] }))).toEqual([
    `when the certificates expire; insecure or risky settings of the members (on ${nameOf(1)}, no root)`,
  ])
})

it('the findings output has an entry for each member of a warning, and the cluster stays healthy', () => {
  const risky = { settingRisks: ok(['a risk']) }
  const verdict = verdictOn({ members: [risky, {}, risky] })
  expect(verdict.healthy).toBe(true)
  expect(findingsOutput(verdict)).toEqual(
    [0, 2].map((at) => ({
      kind: 'settings',
      severity: 'warning',
      member: nameOf(at),
      message: expect.stringContaining('a risk'),
    })),
  )
})

it('the findings output identifies a member in `endpoints` by its URL, which is known even if it is down', () => {
  expect(findingsOutput(verdictOn({ from: 'endpoints' }, oneDown))).toMatchObject([
    { kind: 'down', severity: 'error', member: urlOf(1) },
  ])
})

it('a listed endpoint that is down is not reported as missing from endpoints', () => {
  expect(
    verdictOn({ from: 'endpoints', expected: { ...expected, members: undefined } }, oneDown).notes,
  ).toBeUndefined()
})

it('a health check distinguishes frequent elections from one member that keeps losing contact with the leader', () => {
  const causeFor = (...counts: number[]) => {
    const members = counts.map((leaders) => {
      const read = parseVitalMetrics([metricsText({ leaders })], { now: NOW, ...DEFAULT_TIMEOUTS })!
      return { metrics: ok({ ...read, ...DEFAULT_TIMEOUTS, knowsTimeouts: true, windowMs: 0 }) }
    })
    return verdictOn({ members }).findings.find(({ kind }) => kind === 'leader-changes')?.cause
  }
  expect(causeFor(5, 5, 5)).toContain('the leader changes')
  expect(causeFor(1, 1, 5)).toContain(`${nameOf(2)} keeps losing contact`)
})

it('redacting a short password does not change the machine-readable fields of a finding', () => {
  const redaction = { redact: makeRedactor(['error', 'etcd']), redactName: (name: string) => name }
  const verdict = redactAll(verdictOn({}, oneDown), redaction)
  expect(findingsOutput(verdict)).toMatchObject([{ severity: 'error', member: nameOf(1) }])
  expect(verdict.rules).toContainEqual(expect.objectContaining({ kind: 'down', result: 'error' }))
})

it('a check with endpoints claims nothing about peer certificates or the expected members', () => {
  const members = [{ certificates: failed('the TLS handshake failed') }]
  const titles = verdictOn({ from: 'endpoints', members }).rules.map(({ title }) => title)
  expect(titles).toContain('No certificate of a client port is due for renewal')
  expect(titles).toContain('Every listed member is a voter that has started')
})
