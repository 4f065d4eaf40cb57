import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { makeOverview, overviewFailure, overviewLines, overviewPage } from '../../src/fleet/overview.js'
import { parseReportSummary, readReports, type ReportSummary } from '../../src/fleet/reports.js'
import { renderReportJson } from '../../src/report/json.js'
import type { Outcome } from '../../src/report/outcome.js'
import { blockedPlan, endpoint, outcome, rollPlan, unhealthyEndpoint, verdict } from '../report/samples.js'

const NOW = new Date('2027-01-10T12:00:00Z')
const hoursAgo = (hours: number): string => new Date(NOW.getTime() - hours * 3_600_000).toISOString()

const report = (clusterName: string, more: Partial<Outcome> = {}): string =>
  renderReportJson(
    outcome({ clusterName, operation: 'health', plan: undefined, startedAt: hoursAgo(1), ...more }),
  )
const planned = (name: string, more: Partial<Outcome> = {}): string =>
  report(name, { operation: 'plan', verdict: undefined, plan: rollPlan, ...more })

const overviewOf = (names: readonly string[], texts: readonly string[]) =>
  makeOverview(
    names.map((name) => ({ name, wave: 1 })),
    { summaries: texts.map((text) => parseReportSummary(text) as ReportSummary), unreadable: [] },
    NOW,
  )
const rowOf = (...texts: readonly string[]) => overviewOf(['a'], texts).clusters[0]!

const DOWN = {
  failure: { what: 'the cluster is not healthy' },
  verdict: verdict({
    healthy: false,
    endpoints: [endpoint(1), endpoint(2), unhealthyEndpoint(3, 'refused')],
  }),
}
const listed = (...found: readonly object[]) =>
  ({ snapshots: { found, hosts: 3, hostsRead: 3 } }) as Partial<Outcome>
const stored = (hours: number, more = {}) => ({
  time: hoursAgo(hours),
  complete: true,
  clusterId: verdict().clusterId,
  ...more,
})

describe('the fleet overview', () => {
  it('shows a cluster as yellow if no run has checked its health', () =>
    expect(rowOf(report('a', { operation: 'backup', verdict: undefined }))).toMatchObject({
      state: 'yellow',
      concerns: ['no run has checked its health'],
    }))

  it('reports the findings of diagnose until a later diagnosis has none', () => {
    const diagnosed = (hours: number, ...causes: readonly string[]) =>
      report('a', {
        operation: 'diagnose',
        verdict: undefined,
        startedAt: hoursAgo(hours),
        diagnosis: { findings: causes.map((cause) => ({ cause })) } as unknown as Outcome['diagnosis'],
      })
    const slow = [report('a'), diagnosed(3, 'the disk of b is too slow')]
    expect(rowOf(...slow).concerns).toEqual(['diagnose found that the disk of b is too slow'])
    expect(rowOf(...slow, diagnosed(2)).state).toBe('green')
  })

  it('joins the items of a failure into one line', () =>
    expect(rowOf(report('a', { failure: { what: 'two faults', each: ['one', 'two'] } })).problems).toEqual([
      'health failed: two faults: one; two',
    ]))

  it('lists the worst clusters first, and marks unknown values', () => {
    const overview = overviewOf(
      ['fine', 'drifted', 'silent', 'down'],
      [
        report('fine', { certificateDaysLeft: 300, ...listed(stored(5)) }),
        planned('fine', { plan: { ...rollPlan, stages: [] } }),
        planned('drifted'),
        report('down', DOWN),
        report('stranger', DOWN),
      ],
    )
    expect(overviewLines(overview).join('\n')).toMatchInlineSnapshot(`
      "State  Cluster Wave Version Health  Drift   Cert  Backup  Size   Reported
      red    down    1    3.6.14  bad 2/3 ?       ?     ?       20 KiB 1 h ago
      red    silent  1    ?       ?       ?       ?     ?       ?      never
      yellow drifted 1    ?       ?       changes ?     ?       ?      1 h ago
      green  fine    1    3.6.14  ok 3/3  none    300 d 5 h ago 20 KiB 1 h ago
      note: drifted: no run has checked its health
      note: drifted: deploy would change it: change cluster abc: restart 1 of 3 members"
    `)
    expect(overviewFailure(overview)?.message).toMatchInlineSnapshot(`
      "4 clusters: 2 red, 1 yellow, 1 green:
      - down: health failed: the cluster is not healthy.
      - silent: there is no report: its run did not start, or did not end"
    `)
  })

  it('passes with yellow clusters', () =>
    expect(overviewFailure(overviewOf(['a'], [planned('a')]))).toBeUndefined())

  it('uses only the newest run of each operation', () => {
    expect(rowOf(report('a', { ...DOWN, startedAt: hoursAgo(2) }), report('a')).state).toBe('green')
    expect(rowOf(report('a', { startedAt: hoursAgo(2) }), report('a', DOWN)).state).toBe('red')
  })

  it('does not let one operation hide the failure of another', () => {
    const backup = { operation: 'backup', failure: { what: 'no space' }, startedAt: hoursAgo(9) } as const
    expect(rowOf(report('a', backup), report('a')).problems).toEqual(['backup failed: no space.'])
  })

  it('clears a failed health check once a later run finds the cluster healthy, but not a failed deploy', () => {
    const early = { ...DOWN, startedAt: hoursAgo(2) }
    expect(rowOf(report('a', early), report('a', { operation: 'deploy' })).state).toBe('green')
    expect(rowOf(report('a', { ...early, operation: 'deploy' }), report('a')).state).toBe('red')
  })

  it('takes the drift from the last plan or deploy', () => {
    const early = planned('a', { startedAt: hoursAgo(2) })
    const refused = planned('a', { plan: blockedPlan, failure: { what: 'no' }, startedAt: hoursAgo(2) })
    const deploy = { operation: 'deploy', plan: rollPlan, changed: true } as const
    expect(rowOf(early, report('a', deploy))).toMatchObject({ drift: 'none', state: 'green' })
    expect(rowOf(early, report('a', { ...deploy, ...DOWN }))).toMatchObject({ drift: null, state: 'red' })
    expect(rowOf(refused)).toMatchObject({ drift: 'refused', state: 'red' })
    expect(rowOf(refused, report('a', deploy)).state).toBe('green')
    expect(rowOf(planned('a', { operation: 'plan-defrag' })).drift).toBeNull()
  })

  it('does not show the release from before a change that failed', () => {
    const before = [{ member: 'a', version: '3.5.1', storageVersion: '', isLeader: true }]
    const failed = { operation: 'deploy', before, changed: true, failure: { what: 'no' } } as const
    expect(rowOf(planned('a', { before })).versions).toEqual(['3.5.1'])
    expect(rowOf(planned('a', { before, startedAt: hoursAgo(2) }), planned('a', failed)).versions).toBeNull()
  })

  it.each([
    [30, 1, 'green'],
    [29, 1, 'yellow'],
    [30, 25, 'yellow'],
    [1, 49, 'red'],
  ])('rates a certificate that had %i days left %i hours ago as %s', (certificateDaysLeft, hours, state) =>
    expect(rowOf(report('a', { certificateDaysLeft, startedAt: hoursAgo(hours) })).state).toBe(state),
  )

  it('does not count a truncated snapshot, or one of another cluster, as a backup', () => {
    const useless = [stored(1, { complete: false }), stored(2, { clusterId: 'f' })]
    expect(rowOf(report('a', listed(...useless, stored(3)))).backup).toBe('2027-01-10T09:00:00Z')
    expect(rowOf(report('a', listed(...useless)))).toMatchObject({ backup: 'none', state: 'yellow' })
  })

  it('reports a database that is near its quota', () => {
    const full = verdict({ endpoints: [endpoint(1, { dbSize: 85, dbSizeQuota: 100 })] })
    expect(rowOf(report('a', { verdict: full })).concerns).toEqual(['its database is near the quota'])
  })

  it('escapes text from a report in the summary', () => {
    const page = overviewPage(
      overviewOf(['a'], [report('a', { failure: { what: '<img>|[x](y)\n# \x1b[0m' } })]),
    )
    expect(page).toContain('a: health failed: &#60;img&#62;&#124;&#91;x&#93;(y) / &#35; {U+001B}')
  })

  it('stays below 1 MiB, and keeps the worst clusters', () => {
    const names = Array.from({ length: 10_000 }, (_, n) => `${'c'.repeat(50)}-${n}`)
    const summaries = parseReportSummary(report('a')) as ReportSummary
    const failure = (n: number) => (n < 5000 ? undefined : `${n} ${'<'.repeat(590)}`)
    const reports = names.map((cluster, n) => ({ ...summaries, cluster, failure: failure(n) }))
    const expected = names.map((name) => ({ name, wave: 1 }))
    const page = overviewPage(makeOverview(expected, { summaries: reports, unreadable: [] }, NOW))
    expect(Buffer.byteLength(page)).toBeLessThan(1024 * 1024)
    expect(page).toContain('10000 clusters: 5000 red, 5000 green')
    expect(page).toContain(`| 🔴 red | ${names[5000]} |`)
    expect(page).toContain('left out')
  })
})

describe('the directory of run reports that the fleet overview reads', () => {
  const folderWith = (files: Readonly<Record<string, string | Buffer>>): string => {
    const dir = mkdtempSync(join(tmpdir(), 'reports-'))
    onTestFinished(() => rmSync(dir, { recursive: true }))
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(dir, path)), { recursive: true })
      writeFileSync(join(dir, path), text)
    }
    return dir
  }

  it('is read recursively, with byte order marks and UTF-16, without following directory symlinks', () => {
    const dir = folderWith({
      'a.json': `\ufeff${report('a').replaceAll('\n', '\r\n')}`,
      'x/y/b.JSON': Buffer.from(`\ufeff${report('b')}`, 'utf16le'),
      'x/summary.md': 'not a report',
    })
    symlinkSync(dir, join(dir, 'loop'))
    expect(readReports(dir)).toMatchObject({
      summaries: [{ cluster: 'a' }, { cluster: 'b' }],
      unreadable: [],
    })
    expect(readReports(join(dir, 'missing'))).toEqual({ summaries: [], unreadable: [] })
  })

  it('fails the overview if files are unusable, and lists each of them', () => {
    const altered = (more: object) => JSON.stringify({ ...(JSON.parse(report('a')) as object), ...more })
    const dir = folderWith({
      'good.json': report('a'),
      'cut.json': report('a').slice(0, 99),
      'empty.json': '',
      'huge.json': '',
      'nameless.json': altered({ clusterName: undefined }),
      'newer.json': altered({ schema: 4 }),
      'package.json': '{}',
      'undecided.json': altered({ failure: undefined }),
    })
    truncateSync(join(dir, 'huge.json'), 17 * 1024 * 1024)
    const overview = makeOverview([{ name: 'a', wave: 1 }], readReports(dir), NOW)
    expect(overviewFailure(overview)?.message).toMatchInlineSnapshot(`
      "1 cluster: 1 green; 7 reports cannot be used:
      - cut.json cannot be used: it is not JSON, or is cut off
      - empty.json cannot be used: it is empty
      - huge.json cannot be used: it is larger than 16 MiB, the limit for a report
      - nameless.json cannot be used: it has no cluster name, because its run did not use a cluster file
      - newer.json cannot be used: its schema is not 3
      - package.json cannot be used: it is not a report of etcd-deploy
      - undecided.json cannot be used: it has no valid failure field"
    `)
  })

  it.each([null, 7, 'x', [], [null, 1], { endpoints: 3, found: [null], kind: {} }])(
    'renders without undefined or NaN if any field of a report is %j',
    (value) => {
      const whole = JSON.parse(report('a', listed(stored(1)))) as object
      for (const key of Object.keys(whole)) {
        const summaries = parseReportSummary(JSON.stringify({ ...whole, [key]: value }))
        if (typeof summaries === 'string') continue
        const overview = makeOverview(
          [{ name: 'a', wave: 1 }],
          { summaries: [summaries], unreadable: [] },
          NOW,
        )
        expect(overviewPage(overview), key).not.toMatch(/undefined|NaN|object/)
      }
    },
  )
})
