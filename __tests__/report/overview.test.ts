import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Stage } from '../../src/plan/stage.js'
import { planLines } from '../../src/report/lines.js'
import type { Outcome } from '../../src/report/outcome.js'
import { planOverview } from '../../src/report/overview.js'
import type { ShownReadyPlan } from '../../src/report/plan-steps.js'
import { renderSummary } from '../../src/report/summary.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { planned, PLANS, withLeaderSeen } from './plans.js'
import { rollPlan } from './samples.js'

const [one, two, three] = w.names as [string, string, string]

const pageOf = (outcome: Outcome): string =>
  renderSummary(outcome).replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))

const answersOf = (plan: Outcome['plan'], asked: Desired = w.desired): Record<string, string> =>
  Object.fromEntries(planOverview(plan as ShownReadyPlan, asked).map(({ about, text }) => [about, text]))

const withStages = (...stages: Stage[]): ShownReadyPlan => ({ kind: 'ready', summary: '', stages })
const item = { member: 'm1', reason: '' }
const GATES = 'Gates (not in the digest)'

describe('the overview of a plan', () => {
  const roll = { ...w.desired.roll, soakMs: 30_000, maxWriteGapMs: 2000, afterMember: 'undrain --token=abc' }
  const upgrade = {
    ...planned(withLeaderSeen(running('3.5.16', '3.5.16', '3.5.16')), { roll }),
    warnings: ['the disk is slow'],
  }

  it('covers all steps of an upgrade, and ends with the warnings', () => {
    expect(pageOf(upgrade).split('### Changes')[0]).toMatchInlineSnapshot(`
      "## ✅ etcd plan: upgrade cluster cdf818194e3a8c32 from 3.5.16 to 3.5.37: restart 3 of 3 members, one at a time; then to 3.6.14 in the same way

      - **Version:** 3.5.16 -> 3.5.37 -> 3.6.14
      - **Cluster now:** healthy (3 of 3 members in service, no alarms)
      - **Estimated duration:** about 4 min, plus the hooks
      - **Cluster version:** once the last member runs 3.6.14, etcd no longer accepts members on 3.5
      - **To go back:** deploy version 3.5.37 with allow-downgrade
      - **Restarts in all 2 steps:** etcd-10.0.0.2 (2 times), etcd-10.0.0.3 (2 times), etcd-10.0.0.1 (2 times)
      - **Quorum:** 3 voters, 1 down at a time, quorum 2 held
      - **Gates (not in the digest):** each member must be healthy within 1 min (health-timeout) and stay so for 30 s (soak); a write gap above 2 s stops the run (max-write-gap); hooks: after-member
      - **On failure:** the run stops before the next member; a member that does not become healthy is rolled back, except the last one to reach 3.6 once it has served

      **What clients will notice:**

      - each restart closes the connections to that member
      - etcd drops writes during a leadership transfer: they fail, or hang until they time out (7 s by default), so clients must retry
      - from etcd 3.6.0 on, errors of the JSON gateway have a message field but no error field, which Patroni before 4.1.1 needs to recognize them
      - from etcd 3.6.0 on, scripts must use etcdutl for snapshot status, snapshot restore and defrag --data-dir; etcdctl snapshot status checks nothing and exits with 0

      ### Warnings

      - the disk is slow

      "
    `)
  })

  it('is the same in the log', () => {
    const log = planLines(upgrade.plan!, upgrade.planContext)
    const bullets = [
      ...pageOf(upgrade)
        .split('### Changes')[0]!
        .matchAll(/^- \*\*(.*):\*\* (.*)/gm),
    ]
    expect(bullets).toHaveLength(9)
    expect(log.slice(1, 10)).toEqual(bullets.map(([, about, text]) => `  ${about}: ${text}`))
  })

  it('states the point of no return only once', () => {
    expect(pageOf(upgrade).match(/no longer accepts/g)).toHaveLength(1)
  })

  it('does not print the command of a hook', () => {
    expect([pageOf(upgrade), ...planLines(upgrade.plan!, { ...w.desired, roll })].join()).not.toContain(
      'undrain',
    )
  })

  it('lists the members that already run the new version', () => {
    expect(answersOf(planned(running('3.5.33', '3.6.14', '3.6.14')).plan)).toMatchObject({
      Version: '3.5.33 -> 3.6.14',
      'Already on 3.6.14': `${two}, ${three} (2 of 3 members)`,
      'Cluster version': expect.stringContaining('no longer accepts members on 3.5') as string,
      'To go back': 'deploy version 3.5.33 with allow-downgrade',
      Restarts: one,
    })
  })

  it('reports nothing irreversible for a patch upgrade', () => {
    const answers = answersOf(planned(running('3.6.13', '3.6.13', '3.6.13')).plan)
    expect(Object.keys(answers).join()).not.toMatch(/Cannot be undone|Cluster version/)
    expect(answers['On failure']).toMatch(/is rolled back$/)
  })

  it('lists the members that stop-after postpones, and a way to undo that gives a valid plan', () => {
    const old = running('3.5.16', '3.5.16', '3.5.16')
    const answers = answersOf(planned(old, { stopAfter: 'all-but-one' }).plan)
    expect(answers).toMatchObject({
      'Left for a later run (stop-after)': three,
      'Before the stage': 'all members get 3.5.37, because they cannot go to 3.6.14 directly',
      'To go back': 'deploy version 3.5.37 without stop-after',
    })
    expect(Object.keys(answers).join()).not.toMatch(/Cannot be undone|Cluster version/)
    expect(answers['On failure']).toMatch(/is rolled back$/)

    const release = { ...w.desired.release, version: '3.5.33' }
    const back = planned(running('3.6.14', '3.6.14', '3.5.33'), { release })
    expect(answersOf(back.plan)).toMatchObject({ Version: '3.6.14 -> 3.5.33' })
  })

  it('lists a member that an earlier run left unfinished, with the hook that finishes it', () => {
    const plan = withStages({
      kind: 'finish-turns',
      items: [{ member: 'm1', reason: 'after-member has not succeeded for m1' }],
    })
    expect(answersOf(plan, { ...w.desired, roll })).toMatchObject({
      'Unfinished from an earlier run': 'after-member has not succeeded for m1',
      [GATES]: 'hooks: after-member',
    })
  })

  it('lists compaction and deletions as irreversible', () => {
    const deletes = ['/a', '/b'].map((path) => ({ path, reason: '' }))
    const plan = withStages(
      { kind: 'snapshot', items: [{ ...item, deletes }] },
      { kind: 'compact', items: [item] },
    )
    expect(answersOf(plan)['Cannot be undone']).toBe(
      'compact the history of m1; 2 deletions of older snapshots or data',
    )
  })

  it('promises no rollback for a restart, which changes no files', () => {
    expect(answersOf(withStages({ kind: 'restart', items: [item] }))['On failure']).toBe(
      'the run stops before the next member; nothing is rolled back',
    )
  })

  it('lists no hooks for a certificate renewal, which runs none', () => {
    expect(answersOf(PLANS.renewal.plan, { ...w.desired, roll })[GATES]).not.toMatch(/hook/)
  })

  it('reports a disabled soak and missing hooks', () => {
    const asked = { ...w.desired, roll: { ...w.desired.roll, soakMs: 0 } }
    expect(answersOf(rollPlan, asked)[GATES]).toMatch(/with no soak$/)
  })

  it.each(['none', 'bootstrap', 'backup'] as const)(
    'says nothing about health checks or rollback for the plan "%s", which restarts no member',
    (name) => {
      const labels = Object.keys(answersOf(PLANS[name].plan))
      expect(labels.filter((about) => !['Restarts', 'Estimated duration'].includes(about))).toEqual([])
    },
  )
})

describe('housekeeping in a plan', () => {
  const upgrade = planned(running('3.6.13', '3.6.13', '3.6.13'))

  it('is collapsed on the summary page, but the digest is not', () => {
    const [open, folded, end] = pageOf(upgrade).split(/<\/?details>/)
    expect(open).toMatch(/take snapshot[^]*restart all 3 members/)
    expect(open).not.toMatch(/fetch etcd|stage files|delete older releases/)
    expect(folded).toMatch(
      /Housekeeping \(4 tasks\)[^]*delete older releases on all 3 hosts \| only 3\.6\.13/,
    )
    expect(end).toContain(`\`\`\`text\n${upgrade.planDigest}\n\`\`\``)
  })

  it('takes one line in the log', () => {
    expect(planLines(upgrade.plan!)).toContain(
      '  housekeeping: fetch etcd 3.6.14; stage files on all 3 hosts; delete older releases on all 3 hosts; check all 3 members',
    )
  })

  it('is not collapsed if it is the only work', () => {
    const plan = withStages({ kind: 'save-snapshots', items: [item] }, { kind: 'verify', items: [item] })
    expect(planLines(plan)).toContain('  + save a raft snapshot of m1: ')
  })
})
