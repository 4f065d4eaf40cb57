import { describe, expect, it } from 'vitest'
import { healthAdvice } from '../../src/health/advice.js'
import { toAttempt, withAttempts } from '../../src/health/attempts.js'
import { findCauses } from '../../src/health/causes.js'
import type { HostReadings } from '../../src/health/host-readings.js'
import type { MemberReadings } from '../../src/health/readings.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import { enforceFailOn, unhealthyFailure } from '../../src/run/health/failure.js'
import { withLostQuorumAdvice } from '../../src/run/health/lost-quorum.js'
import {
  endpoint,
  expected,
  failed,
  good,
  IDS,
  member,
  nameOf,
  ok,
  unhealthy,
  urlOf,
  withEndpoint,
  withMembers,
  withStatus,
} from '../cluster/answers.fixture.js'
import { examined } from '../cluster/examination.fixture.js'
import { healthRun } from '../run/health-run.fixture.js'
import { metricsAfter } from './metrics.fixture.js'
import { verdictOn } from './readings.fixture.js'

const DOWN = withEndpoint(1, (answers) => unhealthy(answers, 'context deadline exceeded'))
const ALL_DOWN = { ...good, endpoints: good.endpoints.map((one) => unhealthy(one, 'timeout')) }

const hostWith = (signals: object): MemberReadings => {
  const parts = ['service', 'restarts', 'boot', 'process', 'lostFiles', 'disks', 'clock']
  const unread = Object.fromEntries(parts.map((part) => [part, failed('unread')]))
  return { host: ok({ ...unread, ...signals } as unknown as HostReadings) }
}
const STOPPED = hostWith({
  service: ok({ name: 'etcd', loadState: 'loaded', activeState: 'inactive', subState: 'dead', result: '' }),
})
const FROZEN = hostWith({ process: ok({ pid: 7, serviceName: 'etcd', frozen: { by: 'signal' } }) })

const kindsIn = ({ findings }: HealthVerdict) => findings.map(({ kind }) => kind)
const stepsIn = ({ findings }: HealthVerdict) => [...new Set(findings.map(({ next }) => next))]
const adviceOn = (verdict: HealthVerdict) => healthAdvice(verdict, { queriedFrom: 'hosts' })

describe('a root cause among the health findings', () => {
  it('is listed before its symptoms, and its advice replaces theirs', () => {
    const verdict = verdictOn({ members: [{}, STOPPED] }, DOWN)
    expect(kindsIn(verdict)).toEqual(['stopped', 'down'])
    expect(stepsIn(verdict)).toEqual([`run systemctl start etcd on ${nameOf(1)}`])
    expect(verdict.problems.map(({ kind }) => kind)).toEqual(['stopped', 'down'])
  })

  it('does not explain the outage of another member', () => {
    const { findings } = verdictOn({ members: [{}, STOPPED] }, ALL_DOWN)
    const explained = findings.filter(({ rootCause }) => rootCause)
    expect(explained).toMatchObject([{ kind: 'down', members: [nameOf(1)] }])
  })
})

describe('a defragmentation', () => {
  it('is named as the reason why a member is down and slow, with the advice to wait', () => {
    const verdict = verdictOn(
      { members: [{}, metricsAfter({ defragmenting: 1 }, { slowApplies: 50 })] },
      DOWN,
    )
    expect(verdict.findings).toMatchObject([
      { kind: 'down', members: [nameOf(1)], cause: expect.stringContaining('is being defragmented') },
      { kind: 'slow-requests' },
    ])
    expect(stepsIn(verdict)).toEqual([adviceOn(verdict)])
    expect(adviceOn(verdict)).toContain('do not restart the member')
  })

  it('is no finding while the member serves', () => {
    expect(kindsIn(verdictOn({ members: [{}, metricsAfter({ defragmenting: 1 })] }))).toEqual([])
  })
})

describe('a learner in a health check', () => {
  const listed = withMembers([member(0), { ...member(1), isLearner: true }, member(2)])
  const { status } = withStatus(1, { isLearner: true }).endpoints[1]!
  const endpoints = DOWN.endpoints.with(1, { ...DOWN.endpoints[1]!, status })

  it.each(['hosts', 'endpoints'] as const)(
    'gets the advice to run a plan if it is running, in a check through %s',
    (from) => {
      const verdict = verdictOn({ from }, { ...listed, endpoints })
      expect(kindsIn(verdict)).toEqual(['members', 'down'])
      expect(stepsIn(verdict)).toEqual([adviceOn(verdict)])
      expect(adviceOn(verdict)).toContain('the plan operation')
    },
  )

  it('gets the advice for a member that is down if it does not answer', () => {
    expect(adviceOn(verdictOn({}, { ...listed, endpoints: DOWN.endpoints }))).toContain('journalctl')
  })
})

it('a member that serves no read gets no error for max-latency', () => {
  expect(kindsIn(verdictOn({ expected: { ...expected, maxLatencyMs: 500 } }, DOWN))).toEqual(['down'])
})

describe('behind a load balancer, a missing peer connection', () => {
  const BALANCER = 'https://balancer:2379'
  const findingsIf = (answering: number, peers: readonly string[]) =>
    verdictOn(
      {
        from: 'endpoints',
        expected: { ...expected, members: undefined },
        links: [
          { name: BALANCER, memberId: IDS[0]!, peers },
          ...[1, 2].map((at) => ({ name: nameOf(at), memberId: IDS[at]!, peers: undefined })),
        ],
      },
      { ...good, endpoints: [{ ...endpoint(answering), endpoint: BALANCER, name: '' }] },
    ).findings

  it('is reported for the member that may be down', () => {
    expect(findingsIf(0, [IDS[1]!])).toMatchObject([
      {
        kind: 'peer-link',
        members: [urlOf(2)],
        cause: `${nameOf(2)} (${urlOf(2)}) may be down`,
        evidence: `${BALANCER} has no outgoing connection to it`,
      },
    ])
  })

  it('is reported for the endpoint that lacks the connection if the other member has answered', () => {
    expect(findingsIf(2, [IDS[1]!])).toMatchObject([{ kind: 'peer-link', members: [BALANCER] }])
  })
})

describe('a diagnosis', () => {
  const causesOf = (members: readonly MemberReadings[]) => {
    const examination = examined({})
    const named = examination.members.map((one, at) => ({ ...one, name: nameOf(at) }))
    return findCauses({ ...examination, members: named }, verdictOn({ members }, DOWN).findings).findings
  }

  it('lists a cause before the member that is down, with one next step', () => {
    const next = `run systemctl start etcd on ${nameOf(1)}`
    expect(causesOf([{}, STOPPED])).toMatchObject([
      { kind: 'stopped', next },
      { kind: 'member-down', next },
    ])
  })

  it('names a defragmentation as the cause', () => {
    expect(causesOf([{}, metricsAfter({ defragmenting: 1 })])).toMatchObject([
      { kind: 'member-down', cause: expect.stringContaining('is being defragmented') },
    ])
  })
})

describe('a lock that another run holds during a health check', () => {
  const otherRun = {
    run: 'https://ci/7',
    actor: 'octocat',
    since: '2026-11-23T08:00:00Z',
    operation: 'reboot',
  }
  const WAIT = 'let that run finish without changing anything by hand, and then check again'
  const failOnWarning = (verdict: HealthVerdict) => () => {
    const run = healthRun({ 'fail-on': 'warning' })
    run.progress.verdict = verdict
    enforceFailOn(run)
  }

  it('gives only a "maintenance" warning on a healthy cluster', () => {
    expect(verdictOn({ lockHolder: otherRun })).toMatchObject({
      healthy: true,
      findings: [
        {
          kind: 'maintenance',
          severity: 'warning',
          members: [],
          evidence: 'reboot in https://ci/7, started by octocat, since 2026-11-23T08:00:00Z',
        },
      ],
    })
  })

  it('is reported first if a member is stopped, with the advice to wait instead of repairing', () => {
    const verdict = verdictOn({ lockHolder: otherRun, members: [{}, STOPPED] }, DOWN)
    expect([verdict.healthy, kindsIn(verdict), stepsIn(verdict)]).toEqual([
      false,
      ['maintenance', 'stopped', 'down'],
      [WAIT],
    ])
    expect(unhealthyFailure(healthRun({}), verdict, 0).facts).toMatchObject({
      why: expect.stringMatching(/^another run of etcd-deploy .*reboot.* is stopped/),
      next: WAIT,
      member: undefined,
    })
  })

  it('keeps a check without a quorum from advising a recovery', async () => {
    const run = healthRun({})
    const verdict = (run.progress.verdict = verdictOn({ lockHolder: otherRun }, ALL_DOWN))
    const failure = unhealthyFailure(run, verdict, 0)
    await expect(withLostQuorumAdvice(run, [], () => Promise.reject(failure))).rejects.toBe(failure)
  })

  it('does not explain an outage if that run is a backup', () => {
    const verdict = verdictOn(
      { lockHolder: { ...otherRun, operation: 'backup' }, members: [{}, STOPPED] },
      DOWN,
    )
    expect(kindsIn(verdict)).toEqual(['stopped', 'down', 'maintenance'])
    expect(adviceOn(verdict)).toBe(`run systemctl start etcd on ${nameOf(1)}`)
  })

  it('does not hide a problem that no run causes, such as a frozen process', () => {
    const verdict = verdictOn({ lockHolder: otherRun, members: [{}, FROZEN] }, DOWN)
    expect(kindsIn(verdict)).toEqual(['frozen', 'down', 'maintenance'])
    expect(adviceOn(verdict)).toMatch(/resume the process.*let that run finish/)
  })

  it('passes fail-on: warning together with the warnings that it explains, but other warnings still fail', () => {
    const upgrading = withStatus(0, { storageVersion: '3.5.0' })
    const attempts = [toAttempt(0, 1, verdictOn({}, DOWN)), toAttempt(2, 3, verdictOn({}))]
    const verdict = withAttempts(verdictOn({ lockHolder: otherRun }, upgrading), attempts, false)
    expect(kindsIn(verdict)).toEqual(['maintenance', 'recovered', 'cluster-version'])
    expect(stepsIn(verdict)).toEqual([WAIT])
    expect(failOnWarning(verdict)).not.toThrow()
    expect(
      failOnWarning(verdictOn({ lockHolder: otherRun, members: [{ settingRisks: ok(['a risk']) }] })),
    ).toThrow('has 1 warning')
  })
})

it('a check that fails after its wait names the input health-timeout', () => {
  expect(unhealthyFailure(healthRun({ 'health-timeout': '5s' }), verdictOn({}, DOWN), 5000).facts.what).toBe(
    'the cluster is not healthy after 5.0 s (health-timeout)',
  )
})
