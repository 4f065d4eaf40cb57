/** Series of health checks, from their outcomes to the issue on a server. */
import { describe, expect, it } from 'vitest'
import { notify } from '../../src/forge/notify.js'
import type { HealthFinding } from '../../src/health/finding.js'
import type { HealthKind } from '../../src/health/kind.js'
import type { SignalSource } from '../../src/health/readings.js'
import { inputReaderFor } from '../../src/inputs/source.js'
import type { Outcome } from '../../src/report/outcome.js'
import { buildNotification } from '../../src/run/ending/notification.js'
import { BOT, deny, TOKEN } from '../forge/github-server.js'
import { startJob } from '../forge/job.fixture.js'
import { outcome, verdict } from '../report/samples.js'

const warning = (kind: HealthKind, more: Partial<HealthFinding> = {}): HealthFinding => ({
  kind,
  severity: 'warning',
  members: ['etcd-1 -->'],
  cause: `it has ${kind}`,
  next: 'fix it',
  ...more,
})
const [EXPIRY, FULL, ELECTIONS] = [
  warning('certificates'),
  warning('database-full'),
  warning('leader-changes'),
]

const check = (
  findings: readonly HealthFinding[],
  from: SignalSource = 'hosts',
  ...unchecked: string[]
): Outcome =>
  outcome({
    operation: 'health',
    statusDetails: { from, members: [] },
    verdict: verdict({ findings, unchecked: unchecked.map((kind) => ({ kind, text: kind })) }),
  })
const failed = (checked: Outcome, ...kinds: HealthKind[]): Outcome => ({
  ...checked,
  failure: { what: 'it failed', kinds },
})
const HEALTHY = check([])
const UNREACHABLE = failed(outcome({ operation: 'health', verdict: undefined }))

const startChecks = async () => {
  const job = await startJob()
  const jobFailures: string[] = []
  /** Reports the runs, and returns the state of each issue and the number of comments. */
  const after = async (...runs: readonly Outcome[]) => {
    for (const run of runs) {
      const texts = {
        notify: 'issue',
        operation: run.operation,
        cluster: 'production',
        'github-token': TOKEN,
      }
      const inputs = { read: inputReaderFor(texts), cluster: undefined, clustersFile: undefined }
      await notify(buildNotification(inputs, run, run.failure?.what)!, job.access, (text) =>
        jobFailures.push(text),
      )
    }
    return [...job.github.issues.map(({ state }) => state), job.github.comments.length]
  }
  return { ...job, after, jobFailures }
}

describe('a lasting risk', () => {
  it('opens an issue that stays open until the risk is gone, whereas a passing event opens none', async () => {
    const { after, github } = await startChecks()
    expect(await after(check([ELECTIONS, warning('restarts'), warning('recovered')]))).toEqual([0])
    expect(await after(check([EXPIRY, ELECTIONS]))).toEqual(['open', 0])
    expect(github.issues[0]!.title).toBe('etcd production health check found a risk')
    expect(github.issues[0]!.body).toMatchInlineSnapshot(`
      "<!-- etcd production health check: risk -->
      <!-- findings: certificates/657463642d31202d2d3e/hosts/full -->

      [This run](https://github.com/org/repo/actions/runs/42) found a lasting risk, and its log has the full output:

      \`\`\`text
      Warning (certificates): it has certificates: fix it
      \`\`\`
      "
    `)
    expect(await after(check([ELECTIONS]))).toEqual(['closed', 1])
  })

  it.each([
    ['passes', (checked: Outcome) => checked],
    ['fails because of fail-on', (checked: Outcome) => failed(checked, 'certificates')],
  ])('gets one comment for each new risk, however often a check %s', async (_, end) => {
    const { after } = await startChecks()
    const flapping = [[EXPIRY], [EXPIRY, ELECTIONS], [EXPIRY, FULL], [EXPIRY], [EXPIRY, FULL]]
    expect(await after(...flapping.map((findings) => end(check(findings))))).toEqual(['open', 1])
  })

  it('has its figures updated without a comment', async () => {
    const { after, github } = await startChecks()
    const later = check([{ ...EXPIRY, cause: 'it expires tomorrow' }])
    expect(await after(check([EXPIRY]), later, later)).toEqual(['open', 0])
    expect(github.issues[0]!.body).toContain('tomorrow')
    expect(github.requests.filter((line) => line.startsWith('PATCH'))).toHaveLength(1)
  })

  it('shares its issue with a failure, which gets a comment when it begins and when it ends', async () => {
    const { after, github } = await startChecks()
    expect(await after(check([EXPIRY]), failed(check([EXPIRY])))).toEqual(['open', 1])
    expect(github.issues[0]!.title).toMatch(/failed$/)
    expect(await after(check([EXPIRY]), check([EXPIRY]))).toEqual(['open', 2])
    expect(github.issues[0]!.title).toMatch(/found a risk$/)
  })

  it('continues and closes an issue of 1.3.0', async () => {
    const { after, github } = await startChecks()
    const body = '<!-- etcd production health check: 0123456789ab -->\n\n[This run](…) failed'
    github.addIssue(BOT, 'etcd production health check failed', body)
    expect(await after(check([EXPIRY]))).toEqual(['open', 1])
    expect(await after(HEALTHY)).toEqual(['closed', 2])
  })

  it('opens no issue after a deploy, which would stay open until the next one', async () => {
    const { after } = await startChecks()
    expect(await after({ ...check([EXPIRY]), operation: 'deploy' })).toEqual([0])
  })

  it('fails the job if its issue cannot be opened, unlike a healthy or a failed check', async () => {
    const { after, github, jobFailures, warnings } = await startChecks()
    deny(github, /issues$/)
    await after(HEALTHY, UNREACHABLE)
    expect([jobFailures.length, warnings.length]).toEqual([0, 2])
    await after(check([EXPIRY]))
    expect(jobFailures).toEqual([expect.stringMatching(/lasting risk[^]*add "issues: write"/)])
  })
})

describe('the issue of a finding', () => {
  const DURING_REBOOT = warning('unchecked', { rootCause: { kind: 'maintenance' } })

  it.each([
    ['has no root', check([], 'metrics')],
    ['uses endpoints', check([], 'endpoints')],
    ['skips that rule', check([], 'hosts', 'certificates')],
    ['cannot read a host during maintenance', check([warning('maintenance'), DURING_REBOOT])],
  ])('is not closed by a check that %s, also after an outage', async (_, partial) => {
    const { after } = await startChecks()
    expect(await after(check([EXPIRY]), partial, UNREACHABLE, partial)).toEqual(['open', 1])
    expect(await after(HEALTHY)).toEqual(['closed', 2])
  })

  it('keeps its text and gets one comment if a check that sees less finds another risk', async () => {
    const { after, github } = await startChecks()
    const [asRoot, withoutRoot] = [check([EXPIRY, FULL]), check([FULL], 'metrics')]
    expect(await after(check([EXPIRY]), withoutRoot, asRoot, withoutRoot)).toEqual(['open', 1])
    expect(github.issues[0]!.body).toContain('it has certificates')
  })

  it('is closed by a check that skips no more than the one that opened it', async () => {
    const { after } = await startChecks()
    const opening = check([warning('peer-link')], 'metrics', 'peer-link')
    expect(await after(opening, check([], 'metrics', 'peer-link'))).toEqual(['closed', 1])
  })

  it('about different data is not closed by a check that skips some of the data', async () => {
    const { after } = await startChecks()
    const diverged = failed(check([warning('data', { severity: 'error' })], 'hosts', 'data'))
    expect(await after(diverged, check([], 'hosts', 'data'))).toEqual(['open', 0])
  })
})
