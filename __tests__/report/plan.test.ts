import { describe, expect, it } from 'vitest'
import type { PlanKind } from '../../src/plan/plan.js'
import { finalSentence, planLines } from '../../src/report/lines.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { renderSummary } from '../../src/report/summary.js'
import { diagramsIn } from './mermaid-parser.js'
import { PLANS } from './plans.js'
import { outcome, rollPlan } from './samples.js'

const planned = outcome({
  operation: 'plan',
  healthy: false,
  verdict: undefined,
  plan: rollPlan,
  planDigest: 'ab12',
})
const [one, two, three] = ['etcd-10.0.0.1', 'etcd-10.0.0.2', 'etcd-10.0.0.3']

/** Renders the summary page with its character references decoded. */
const pageOf = (of: Outcome): string =>
  renderSummary(of).replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
const timesIn = (text: string, part: string): number => text.split(part).length - 1

describe('a plan with changes', () => {
  it('is logged with its restarts, steps, notes and file differences', () => {
    expect(planLines(rollPlan)).toEqual([
      'change cluster abc: restart 1 of 3 members',
      '  To go back: deploy the previous value of each changed setting',
      '  Restarts: m1',
      '  Quorum: 3 voters, 1 down at a time, quorum 2 held',
      '  clients will notice: each restart closes the connections to that member',
      '  clients will notice: etcd drops writes during a leadership transfer: they fail, or hang until they time out (7 s by default), so clients must retry',
      '  ~ renew certificate of m2: expires in 3 days',
      '  ~ restart m1 (unit): its unit differs: Restart: no -> always',
      '  housekeeping: stage files on m1; check all 3 members',
      '  note: clients with a certificate from CN=old are refused',
      '  /etc/systemd/system/etcd.service of m1',
      '     [Service]',
      '    -Restart=no',
      '    +Restart=always',
      '     ```',
    ])
  })

  it('is shown as successful on the summary page, although health was not checked', () => {
    const page = pageOf(planned)
    expect(page).toContain(
      '## ✅ etcd plan: change cluster abc: restart 1 of 3 members\n\n- **To go back:** deploy the previous value of each changed setting\n- **Restarts:** m1\n',
    )
    expect(page).toContain('| ~ | restart m1 (unit) |')
    // The code fence is longer than any fence in the file.
    expect(page).toContain('````diff\n [Service]\n-Restart=no\n+Restart=always\n ```\n````')
    expect(page).toMatch(/run `deploy` .*`expect-plan`.*\n\n```text\nab12\n```\n/)
  })

  it('ends with a sentence that gives the next step', () => {
    expect(finalSentence(planned)).toMatch(
      /^Plan: change cluster abc: restart 1 of 3 members \(.*\)\. Nothing was changed\. Run deploy to do this\.$/,
    )
    expect(finalSentence(PLANS.none)).toMatch(/^Plan: nothing to change: .* \(2\.0 s\)\.$/)
  })
})

describe('rendered plans', () => {
  const cases: readonly [name: keyof typeof PLANS, kind: PlanKind, lines: readonly string[]][] = [
    ['none', 'none', []],
    ['bootstrap', 'bootstrap', ['+ create user on all 3 hosts', '+ start all 3 members']],
    [
      'roll',
      'change',
      [
        `Restarts: ${two}, then ${three}, then ${one} (last, because it is the leader)`,
        '~ restart all 3 members, one at a time (unit): its unit differs: --snapshot-count: 9 -> 50000',
        '/etc/systemd/system/etcd.service of all 3 members',
      ],
    ],
    ['one that differs', 'change', [`Restarts: ${two}`, `~ restart ${two} (unit)`]],
    [
      'two minors',
      'change',
      [
        'Version: 3.4.23 -> 3.5.37 -> 3.6.14',
        '2. then, in the same run: upgrade it from 3.5.37 to 3.6.14: restart all 3 members, one at a time',
      ],
    ],
    ['renewal', 'change', ['Restarts: none', '~ renew certificate of all 3 members, one at a time']],
    ['backup', 'change', ['Restarts: none', `+ take snapshot on ${two}`]],
    ['defrag', 'change', ['Restarts: none', `Defragmented: ${two}, then ${three}, then ${one}`]],
    ['down', 'change', [`Restarts: ${two} (first, because it is down), then ${one}`]],
    ['blocked', 'blocked', [`- ${one}, ${two}, ${three}: /opt/kube/bin`]],
  ]

  it.each(cases)('for "%s" set plan-kind to %s, and list their restarts and changes', (name, kind, lines) => {
    const of = PLANS[name]
    const log = planLines(of.plan!)
    for (const line of lines) expect(log.filter((one) => one.trim().startsWith(line))).toHaveLength(1)
    expect(renderOutputs(of)['plan-kind']).toBe(kind)
  })

  it.each(Object.keys(PLANS) as (keyof typeof PLANS)[])(
    'for "%s" have no chart on the summary page',
    (name) => {
      expect(diagramsIn(renderSummary(PLANS[name]))).toEqual([])
    },
  )

  it('show a change that applies to all hosts only once', () => {
    const page = pageOf(PLANS.roll)
    expect(timesIn(page, '--snapshot-count: 9 -> 50000')).toBe(1)
    expect(timesIn(page, '+  --snapshot-count=50000')).toBe(1)
    const refused = pageOf(PLANS.blocked)
    for (const part of ['the hosts are not ready', 'has 0 MiB free', 'nothing was changed'])
      expect(timesIn(refused, part)).toBe(1)
  })

  it('show the problems and advice of a refusal, and no digest to approve', () => {
    const page = pageOf(PLANS.blocked)
    expect(page).toMatch(/^## ❌ etcd plan refused: /)
    expect(page).toContain(
      `| Where | Problem | What to do |\n| --- | --- | --- |\n| ${one}, ${two}, ${three} | `,
    )
    expect(page).toContain('**Next:** ')
    expect(page).not.toContain('expect-plan')
  })

  it('show each later step under a heading', () => {
    expect(pageOf(PLANS['two minors'])).toMatch(
      /#### Step 2: upgrade it from 3\.5\.37 to 3\.6\.14: restart all 3 members/,
    )
  })

  it('are in the plan-markdown output of the plan operation only, within the size limit of a comment', () => {
    expect(renderOutputs(PLANS.roll)['plan-markdown']).toBe(renderSummary(PLANS.roll))
    expect(renderOutputs({ ...PLANS.roll, operation: 'deploy' })['plan-markdown']).toBe('')
    const notes = Array<string>(3000)
      .fill('x'.repeat(100))
      .map((text, at) => `${text} ${at}`)
    const long = { ...PLANS.roll, plan: { ...rollPlan, notes } }
    // GitHub allows 65,536 characters.
    expect(renderOutputs(long)['plan-markdown'].length).toBeLessThan(61_000)
  })
})
