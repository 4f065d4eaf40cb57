import { marked } from 'marked'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { readingOf } from '../../src/health/reading.js'
import { reportedVerdict } from '../../src/health/verdict.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { inputReaderFor } from '../../src/inputs/source.js'
import { layOutError } from '../../src/report/error-layout.js'
import type { Outcome } from '../../src/report/outcome.js'
import {
  clusterNames,
  type GivenInputs,
  notificationIfKilled,
  buildNotification,
} from '../../src/run/ending/notification.js'
import { unhealthyFailure } from '../../src/run/health/failure.js'
import { good, unhealthy, withEndpoint } from '../cluster/answers.fixture.js'
import { TOKEN } from '../forge/github-server.js'
import { verdictOn } from '../health/readings.fixture.js'
import type { Texts } from '../inputs/setting.js'
import { outcome, rollPlan } from '../report/samples.js'
import { healthRun } from './health-run.fixture.js'

const FILE = parseClustersFile('etcd-clusters.yml', 'clusters: { production: { hosts: 10.0.0.1 } }')
const given = (texts: Texts, more: Partial<GivenInputs> = {}): GivenInputs => ({
  read: inputReaderFor({ 'github-token': TOKEN, cluster: 'production', ...texts }),
  clustersFile: FILE,
  cluster: FILE.clusters[0],
  ...more,
})
const HEALTH = given({ notify: 'issue', operation: 'health' })
const PLAN = given({ notify: 'comment', operation: 'plan' })

const down = (index: number, error = 'context deadline exceeded') =>
  withEndpoint(index, (answers) => unhealthy(answers, error))
const failedCheck = (answers = down(1), otherRun?: { operation: string }): Outcome =>
  outcome({
    operation: 'health',
    failure: { what: 'it failed' },
    verdict: reportedVerdict(verdictOn({ lockHolder: otherRun }, answers)),
  })
const problemOf = (result: Outcome, errorText = result.failure?.what) => {
  const notification = buildNotification(HEALTH, result, errorText)
  return notification?.kind === 'issue' ? notification.problem : undefined
}

describe('the subject of a notification', () => {
  it.each([
    [{ notify: 'issue', operation: 'health' }, 'production health check'],
    [{ notify: 'issue', operation: 'backup' }, 'production backup'],
    [{ notify: 'issue', operation: 'helth' }, 'production run'],
    [{ notify: 'comment', operation: 'plan' }, 'production plan'],
    [{ notify: 'comment', operation: 'plan-restore', 'restore-keys': '/a' }, 'production plan-restore-keys'],
    [{ notify: 'comment', operation: 'deploy' }, undefined],
    [{ notify: 'issue', operation: 'health', 'github-token': '' }, undefined],
    [{ operation: 'health' }, undefined],
  ])('for the inputs %j is "%s"', (texts, expected) => {
    expect(buildNotification(given(texts), outcome())?.subjects[0]).toBe(expected)
  })

  const withoutFile = (texts: Texts) =>
    clusterNames(given({ cluster: '', ...texts }, { clustersFile: undefined, cluster: undefined }))

  it('differs between clusters without a name', () => {
    const clusters = [
      { hosts: 'a' },
      { hosts: 'b' },
      { endpoints: 'a' },
      { hosts: 'a', 'service-name': 'events' },
    ]
    expect(new Set(clusters.flatMap(withoutFile)).size).toBe(clusters.length)
  })

  it.each(['a -->', TOKEN])('never contains the invalid name %s', (cluster) => {
    expect(withoutFile({ cluster })).toEqual([expect.stringMatching(/^cluster-[0-9a-f]{12}$/)])
  })

  it('also matches the issue of a run that could not read the cluster file, so that a recovery closes it', () => {
    const texts = { cluster: '', config: 'etcd-clusters.yml' }
    expect(clusterNames(given(texts))).toEqual([
      'production',
      ...clusterNames(given(texts, { cluster: undefined })),
    ])
  })
})

describe('the problem that an alert issue reports', () => {
  it('keeps its fingerprint when only a message changes or a backup runs', () => {
    const checks = [
      failedCheck(),
      failedCheck(down(1, 'connection refused')),
      failedCheck(down(1), { operation: 'backup' }),
    ]
    const [first, ...others] = checks.map((check) => problemOf(check)!.fingerprint)
    expect(others).toEqual([first, first])
    expect(problemOf(failedCheck(down(2)))!.fingerprint).not.toBe(first)
  })

  it('distinguishes a missed backup from an unreachable cluster', () => {
    const missed = failedCheck(good)
    expect(problemOf(missed)!.fingerprint).not.toBe(problemOf({ ...missed, verdict: undefined })!.fingerprint)
  })

  it('is not reported during maintenance, which does not count as a recovery either', () => {
    expect(buildNotification(HEALTH, failedCheck(down(1), { operation: 'deploy' }))).toBeUndefined()
  })

  it.each([
    [
      'the quorum is lost',
      { ...good, endpoints: good.endpoints.map((each) => unhealthy(each, 'context deadline exceeded')) },
    ],
    ['the check failed for another reason', good],
  ])('is reported during maintenance if %s', (_, answers) => {
    expect(problemOf(failedCheck(answers, { operation: 'deploy' }))?.markdown).toContain('it failed')
  })

  it("has the log's lines for the cause and the next step, and states each finding once", () => {
    const verdict = verdictOn({ members: [{ settingRisks: readingOf(['a risk']) }] }, down(1))
    const failure = unhealthyFailure(healthRun({}), verdict, 0)
    const failed = outcome({ failure: failure.facts, verdict: reportedVerdict(verdict) })
    expect(problemOf(failed, layOutError(failure, String))?.markdown).toMatchInlineSnapshot(`
      "\`\`\`text
      Error: the cluster is not healthy.
        Cause: etcd-10.0.0.2 (https://10.0.0.2:2379) is unhealthy: context deadline exceeded.
        State: 2 of 3 endpoints are healthy.
        Next:  check systemctl status and journalctl of the members named here.

      Findings:
        - error down etcd-10.0.0.2
        - warning settings etcd-10.0.0.1: etcd-10.0.0.1: a risk
      \`\`\`
      "
    `)
  })

  it("shows a host's text in one code block of bounded size", () => {
    const hostile = '```\n@everyone #1 <img src=x>\r````\n<!-- etcd production health check: x -->\n'
    const { markdown } = problemOf(outcome({ failure: { what: hostile.repeat(5000) } }))!
    const tokens = marked.lexer(markdown).filter(({ type }) => type !== 'space')
    expect(tokens.map(({ type, raw }) => (type === 'code' ? type : raw.trim()))).toEqual([
      'code',
      expect.stringMatching(/^… and \d+ more\.$/),
      expect.stringContaining('Some of this was left out'),
    ])
    expect(markdown).toContain('@everyone')
    expect(markdown.length).toBeLessThan(60_000)
  })
})

describe('the issue of a deploy', () => {
  const DEPLOY = { notify: 'issue', operation: 'deploy' }
  const REVIEWED = { ...DEPLOY, 'expect-plan': 'pull-request' }
  const refused = outcome({ failure: { what: 'it was refused' } })
  const problemsOf = (texts: Texts) =>
    [buildNotification(given(texts), refused, 'it was refused'), notificationIfKilled(given(texts))].map(
      (each) => (each?.kind === 'issue' ? each.problem : undefined),
    )

  it.each<readonly [Texts, RegExp]>([
    [DEPLOY, /may differ from its configuration.*To plan and deploy again, select _Run workflow_/],
    [REVIEWED, /may differ from its configuration.*stale or has no approval, open a pull request/],
    [{ ...DEPLOY, operation: 'plan' }, /Nothing is deployed.*select _Run workflow_/],
  ])('ends with the way forward after a failed or killed run with %j', (texts, advice) => {
    for (const problem of problemsOf(texts)) expect(problem?.markdown.split('\n').at(-1)).toMatch(advice)
  })

  it.each([
    ['deploy', 4],
    ['plan', 4],
    ['health', 2],
  ])('gets a comment for each further commit that fails, unlike a health check: %s', (operation, count) => {
    onTestFinished(() => void vi.unstubAllEnvs())
    const fingerprints = ['first', 'second', 'second'].flatMap((commit) => {
      vi.stubEnv('GITHUB_SHA', commit)
      return problemsOf({ ...DEPLOY, operation }).map((problem) => problem?.fingerprint)
    })
    expect(new Set(fingerprints).size).toBe(count)
  })

  it('is closed by a plan without changes, after which the workflow skips its deploy', () => {
    const closedBy = (plan: Outcome['plan']) =>
      buildNotification(given({ ...DEPLOY, operation: 'plan' }), outcome({ operation: 'plan', plan }))
        ?.subjects
    expect(closedBy({ ...rollPlan, stages: [] })).toEqual(
      expect.arrayContaining(['production plan', 'production deploy']),
    )
    expect(closedBy(rollPlan)).not.toContain('production deploy')
  })
})

describe('a plan comment', () => {
  const planned = outcome({
    operation: 'plan',
    plan: rollPlan,
    planDigest: 'd'.repeat(64),
    verdict: undefined,
  })

  it('has a digest only if the plan succeeded', () => {
    expect(buildNotification(PLAN, planned)).toMatchObject({ digest: planned.planDigest })
    expect(buildNotification(PLAN, { ...planned, failure: { what: 'it was cancelled' } })).toMatchObject({
      digest: '',
      markdown: expect.stringContaining('it was cancelled'),
    })
  })

  it('advises to approve and merge, instead of running deploy', () => {
    const { markdown } = buildNotification(PLAN, planned) as { markdown: string }
    expect(markdown).toMatch(/^\*\*To apply this plan,\*\*.*approve the pull request, and merge it.*d{64}/)
    expect(markdown).not.toContain('run `deploy`')
  })

  it("fits GitHub's size limit if hosts send control characters", () => {
    const warnings = Array.from({ length: 200 }, (_, index) => `${index} ${'\u001b'.repeat(1000)}`)
    const { markdown } = buildNotification(PLAN, { ...planned, warnings }) as { markdown: string }
    expect(markdown).toContain('{U+001B}')
    expect(markdown.length).toBeLessThan(65_000)
  })

  it('mentions merge conflicts if the cluster file is unusable', () => {
    const broken = outcome({ operation: 'plan', failure: { what: '1 invalid input' } })
    expect(buildNotification({ ...PLAN, cluster: undefined }, broken)).toMatchObject({
      markdown: expect.stringMatching(/^\*\*No plan:\*\*.*merge conflicts[^]*1 invalid input/),
    })
  })
})
