import { describe, expect, it } from 'vitest'
import { renderSummary } from '../../src/report/summary.js'
import { OUTCOMES, rolledBackUpgrade, rolled } from './outcomes.js'
import { blockedPlan, bootstrapPlan, endpoint, outcome, unhealthyEndpoint, verdict } from './samples.js'

/** Decodes the character references in a page. */
const read = (page: string): string =>
  page.replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))

const pageOf = (of: Parameters<typeof renderSummary>[0]): string => read(renderSummary(of))

describe('the heading of the summary', () => {
  const first = (page: string): string => page.split('\n')[0] ?? ''
  const cases: readonly [name: string, line: string][] = [
    ['nothing to do', '✅ etcd deploy: 3 of 3 endpoints healthy, nothing was changed'],
    ['health that passed', '✅ etcd health: 3 of 3 endpoints healthy'],
    ['health that failed', '❌ etcd health: 2 of 3 endpoints healthy'],
    ['a bootstrap', '✅ etcd deploy: 3 of 3 endpoints healthy, bootstrap 1 member with etcd 3.6.14'],
    ['a plan', '✅ etcd plan: change cluster abc: restart 1 of 3 members'],
    ['a refusal', '❌ etcd deploy refused: existing cluster differs from what is asked'],
    ['wrong inputs', '❌ etcd deploy failed: nothing was changed'],
    ['a roll of 3', '✅ etcd 3.5.16 → 3.6.14, 3 of 3 endpoints healthy'],
    [
      'a member reverted',
      '❌ etcd deploy failed: etcd-192.168.1.2 was rolled back, 1 member updated, 1 not touched',
    ],
    [
      'a cancelled roll',
      '🛑 etcd deploy was cancelled: etcd-192.168.1.2 was rolled back, 1 member updated, 1 not touched',
    ],
  ]
  it.each(cases)('states the result of the run for "%s"', (name, line) =>
    expect(first(pageOf(OUTCOMES[name]!))).toBe(`## ${line}`),
  )

  it.each([
    [['3.6.14', '3.6.14'], 'deploy: 3 of 3 endpoints healthy, 3 members restarted'],
    [['3.5.16', '3.5.30', '3.6.14', ''], '3.5.16 and 3.5.30 → 3.6.14, 3 of 3 endpoints healthy'],
    [['3.6.15'], '3.6.15 → 3.6.14 (downgrade), 3 of 3 endpoints healthy'],
  ])('states the version change or the restarts if the members ran %j before', (versions, line) => {
    const before = versions.map((version) => ({ member: 'm', version, storageVersion: '', isLeader: false }))
    expect(first(pageOf({ ...rolled(3), before }))).toBe(`## ✅ etcd ${line}`)
  })

  it('does not claim that nothing restarted after a change that is not rolling, such as a data move', () =>
    expect(first(pageOf(outcome({ changed: true })))).toMatch(/applied the plan; 3 of 3 endpoints healthy$/))

  it('claims no version change for a cluster that still has several versions', () => {
    const mixed = verdict({ version: '3.5.16', endpoints: [endpoint(1, { version: '3.5.16' }), endpoint(2)] })
    const before = mixed.endpoints.map(({ name, version }) => ({
      member: name,
      version,
      storageVersion: '',
      isLeader: false,
    }))
    expect(first(pageOf({ ...rolled(2), verdict: mixed, before }))).not.toContain('→')
  })
})

describe('a failure in the summary', () => {
  it('has its next step in a separate paragraph', () => {
    const page = pageOf(rolledBackUpgrade())
    expect(page).toContain(
      '**Failed:** etcd-192.168.1.2 did not become healthy after its restart: etcd exited; it was rolled back.\n\n' +
        '**Next:** fix this problem and run again: the next run continues from here.\n',
    )
  })

  it("is followed by the member's service status and journal, collapsed and safely fenced", () => {
    const lines = ['systemctl status etcd on etcd-1:', '  | Active: failed', '  | ```</details>']
    const page = renderSummary(
      outcome({ failure: { what: 'it failed' }, service: { member: 'etcd-1', lines } }),
    )
    expect(page).toContain(
      '<summary>Status and journal of etcd-1</summary>\n\n````text\n' + lines.join('\n') + '\n````\n',
    )
    expect(pageOf(outcome({ failure: { what: 'it failed' } }))).not.toContain('<summary>Status')
  })

  it('renders its items as a list, before the next step', () => {
    const page = renderSummary(
      outcome({ failure: { what: 'two things failed', next: 'run again', each: ['one *x*', 'two'] } }),
    )
    expect(page).toContain(
      '**Failed:** two things failed:\n\n- one &#42;x&#42;\n- two\n\n**Next:** run again.\n',
    )
  })

  it('lists every problem of the health check', () => {
    const page = pageOf(OUTCOMES['health that failed']!)
    expect(page).toContain('| etcd-192.168.1.2 | ❌ unhealthy: context deadline exceeded |')
    expect(page).toContain('### Problems\n\n- etcd-192.168.1.2 is unhealthy: context deadline exceeded\n')
  })
})

describe('members in the summary', () => {
  it('are shown with health, version and role, and their other details are collapsed', () => {
    const [open, folded] = pageOf(outcome()).split('<summary><b>Member details</b>')
    expect(open).toContain('| etcd-192.168.1.1 | ✅ healthy | 3.6.14 | leader | 1.5 ms |\n')
    expect(folded).toContain('| etcd-192.168.1.1 | 8e9e05c521646941 | https://192.168.1.1:2379 | 0.0 MiB |\n')
  })

  it('are shown by their endpoint if their name is unknown', () => {
    const endpoints = [{ ...unhealthyEndpoint(2, 'refused'), name: '' }]
    expect(pageOf(outcome({ verdict: verdict({ endpoints }) }))).toContain(
      '| https://192.168.1.2:2379 | ❌ unhealthy: refused |',
    )
  })

  it('are shown with their previous version and role, and with what the run changed', () => {
    const page = pageOf(rolled(3))
    expect(page).toContain('| Member | Health | Version | Role | Read latency | This run |\n')
    expect(page).toContain(
      '| ✅ healthy | 3.5.16 → 3.6.14 | follower → leader | 1.5 ms | updated: release, unit |',
    )
    expect(page).toContain(
      '| ✅ healthy | 3.5.16 → 3.6.14 | leader → follower | 2.5 ms | updated: release, unit |',
    )
  })

  it('are shown as last observed if there is no final health check', () => {
    expect(pageOf(rolledBackUpgrade())).toContain(
      [
        '| etcd-192.168.1.1 | ✅ healthy | 3.5.16 → 3.6.14 | follower | updated: release, unit |',
        '| etcd-192.168.1.2 | ✅ healthy | 3.5.16 | leader → follower | ⏪ rolled back: release, unit |',
        '| etcd-192.168.1.3 | ✅ healthy | 3.5.16 | follower → leader | not touched (planned: release, unit) |',
      ].join('\n'),
    )
  })

  it('each show the longest write gap of all their restarts', () => {
    const turns = [40, 90, 60].map((ms) => ({ name: 'etcd-192.168.1.1', ms }))
    expect(pageOf({ ...rolled(3), writeGap: { longestMs: 90, failed: 0, turns } })).toContain(
      '| 0.0 MiB | 90 ms |\n',
    )
  })
})

describe('checks in the summary', () => {
  it.each([
    ['a rolling change of 3 members', rolled(3), false],
    ['a health check that passed', outcome({ operation: 'health' }), false],
    ['a member that was rolled back', rolledBackUpgrade(), true],
    ['a health check that failed', OUTCOMES['health that failed']!, true],
    [
      'a failed health check after a successful rolling change',
      { ...rolled(3), verdict: verdict({ healthy: false }) },
      true,
    ],
  ])('are expanded only if one failed: %s', (_, run, isOpen) => {
    expect(pageOf(run).includes('### Checks')).toBe(isOpen)
    expect(pageOf(run).includes('<summary><b>Checks</b>')).toBe(!isOpen)
  })

  it('have one row for each member', () => {
    expect(pageOf(rolled(3))).toContain(
      '| etcd-192.168.1.1 | ✅ 120 ms | ✅ 2.6 s | ✅ 5.1 s | – | ✅ 130 ms |',
    )
  })

  it('show the condition that failed, and the checks before and after it', () => {
    const page = pageOf(rolledBackUpgrade())
    expect(page).toContain('| etcd-192.168.1.2 | ✅ 120 ms | ❌ 3.7 s: "service runs" failed | – | – | – |')
    expect(page).toContain(
      '- etcd-192.168.1.2, healthy after its restart: condition "service runs" failed: etcd exited\n\n',
    )
  })
})

describe('the plan in the summary', () => {
  it('is collapsed, with the title "What changed" after success and "Plan" after a failure', () => {
    const done = outcome({ plan: bootstrapPlan, changed: true })
    expect(pageOf(done)).toContain(
      '<details>\n<summary><b>What changed</b>: bootstrap 1 member with etcd 3.6.14</summary>\n\n' +
        '| Change | What | Why |\n',
    )
    expect(pageOf(done)).toContain('| + | start etcd-192.168.1.1 | all at once |')
    expect(pageOf({ ...done, failure: { what: 'x' } })).toContain('<summary><b>Plan</b>: ')
  })

  it('lists its differences and findings uncollapsed if it is blocked', () => {
    const page = pageOf(outcome({ plan: blockedPlan, failure: { what: 'blocked' } }))
    expect(page).toContain('| etcd-192.168.1.1 | version: runs 3.5.16, expected 3.6.14 |  |')
    expect(page).toContain('| etcd-192.168.1.2 | no systemd | choose another host |')
    expect(page).not.toContain('<summary><b>Plan')
  })
})

it.each([
  [{ member: 'etcd-2', phase: 'hand over' }, '(etcd-2: transferring leadership; limit 1.0 s)'],
  [{ member: '', phase: 'preparation' }, '(preparing the change; limit 1.0 s for the restarts)'],
] as const)('the summary names the phase of the longest write gap: %j', (during, text) => {
  const writeGap = { longestMs: 20, during, failed: 0, limitMs: 1000 }
  expect(pageOf({ ...rolled(3), writeGap })).toContain(`20 ms** ${text} ·`)
})

it('the summary shows the longest write gap and the location of the snapshot', () => {
  const page = pageOf(rolled(3))
  expect(page.split('\n')[2]).toBe(
    'Took 25.5 s · **longest write gap 344 ms** (limit 1.0 s) · no failed writes',
  )
  expect(pageOf({ ...rolled(3), writeGap: { longestMs: 20, failed: 2 } })).toContain(
    '20 ms** · 2 failed writes\n',
  )
  expect(pageOf({ ...rolled(3), writeGap: { longestMs: 20, failed: 0, unmeasuredMs: 300 } })).toContain(
    'no failed writes · not measured for 300 ms of the preparation\n',
  )
  expect(page).toContain('- On etcd-2: /var/backups/etcd/a.db, revision 812, SHA-256 ab12\n')
  expect(pageOf(outcome())).not.toContain('write gap')
})

it('the summary shows commit latencies, warnings, notes, certificate expiry and a link to the run', () => {
  const page = pageOf({
    ...outcome({
      warnings: ['old release'],
      commitLatencies: [{ endpoint: 'https://192.168.1.1:2379', p50: 3, p99: 9, max: 12.54 }],
      certificateDaysLeft: 42,
      runUrl: 'https://ci.example/run/1',
    }),
    verdict: verdict({ notes: ['one more member'], endpoints: [endpoint(1), unhealthyEndpoint(2, 'x')] }),
  })
  expect(page).toContain('| https://192.168.1.1:2379 | 3.0 | 9.0 | 12.5 |')
  expect(page).toContain('- old release')
  expect(page).toContain('- one more member')
  expect(page).toContain('certificates expire in 42 days · [run](https://ci.example/run/1)')
  expect(page).toMatch(/^Started \d{4}-\d\d-\d\d \d\d:\d\d UTC · took 2\.0 s/m)
})
