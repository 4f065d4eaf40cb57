import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { BEST_PATCH } from '../../../src/etcd/releases/upgrade-rules.js'
import { renderMessage } from '../../../src/message.js'
import { diffLines } from '../../../src/plan/differences/text-diff.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { shownPlan } from '../../../src/plan/plan.js'
import { IS_LONG_RUN } from '../../long.js'
import { actsOf, findingsOf, readyOf, shortly, stagesOf } from '../acts.js'
import { advice, expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { MUTATIONS, REFUSED } from './mutations.js'
import { type Change, changed, cluster, down, planOf, running, statuses, unit } from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]

describe('a deploy where one member differs from the inputs in one way', () => {
  it.each(MUTATIONS)('plans the expected steps: %s', (_, change, steps) => {
    const plan = planOf(changed({ 1: change }))
    expect(findingsOf(plan)).toEqual([])
    expect(actsOf(plan).map(shortly)).toEqual(steps.map((step) => step.replace('@', two)))
    expect(planKind(plan)).toBe(steps.length === 0 ? 'none' : 'change')
  })

  it.each(REFUSED)('is refused: %s', (_, change, kind, problem, next) => {
    const plan = planOf(changed({ 1: change }))
    expect(plan).toMatchObject({ kind: 'blocked' })
    expect(findingsOf(plan).map(({ advice: _, ...told }) => told)).toContainEqual({
      kind,
      member: two,
      problem: mentioning(...problem),
      next: mentioning(...next),
    })
  })

  it('has the expected wording for each refusal', async () => {
    const wordedElsewhere = ['unit-masked', 'other-etcd', 'no-space']
    await expectWording(
      'change',
      REFUSED.filter(([, , kind]) => !wordedElsewhere.includes(kind)).flatMap(([, change, kind]) =>
        findingsOf(planOf(changed({ 1: change }))).filter((found) => found.kind === kind),
      ),
    )
  })

  it('plans the same steps for any member, also if another member differs too', async () => {
    const index = fc.integer({ min: 0, max: 2 })
    await fc.assert(
      fc.property(fc.constantFrom(...MUTATIONS), index, ([, change, steps], at) => {
        const plan = planOf(changed({ [at]: change }))
        expect(actsOf(plan).map(shortly)).toEqual(steps.map((step) => step.replace('@', w.names[at]!)))
        expect(readyOf(plan).quorum === undefined).toBe(!steps.some((step) => step.startsWith('roll')))
      }),
      { numRuns: IS_LONG_RUN ? 50 : 15 },
    )
    const hot = MUTATIONS.filter(([, , steps]) => steps.length === 1)
    const restarts = MUTATIONS.filter(([, change, steps]) => steps.length === 2 && change !== down)
    await fc.assert(
      fc.property(fc.constantFrom(...hot), fc.constantFrom(...restarts), ([, a, first], [, b, second]) => {
        // A certificate cannot be renewed while a member does not trust its CA. Other tests cover that.
        fc.pre(!first[0]!.startsWith('certificates') || !second[1]!.endsWith('ca'))
        const plan = planOf(changed({ 0: a, 2: b }))
        fc.pre(
          plan.kind !== 'blocked' &&
            !plan.notes?.some((note) => renderMessage(note).includes('stays in this run')),
        )
        // No certificate is replaced while a member is down. Other tests cover that too.
        fc.pre(
          !first[0]!.startsWith('certificates') ||
            !actsOf(plan).some((act) => 'turn' in act && act.turn === 'first'),
        )
        expect(actsOf(plan).map(shortly)).toEqual([
          ...first.map((step) => step.replace('@', one)),
          ...second.map((step) => step.replace('@', three)),
        ])
      }),
      { numRuns: IS_LONG_RUN ? 50 : 15 },
    )
  })
})

describe('a cluster that matches the inputs', () => {
  it('has nothing to change', () => {
    const plan = planOf(changed({}))
    expect(planKind(plan)).toBe('none')
    expect(shownPlan(plan)).toEqual({
      kind: 'ready',
      stages: [],
      clusterId: 'cdf818194e3a8c32',
      summary: 'nothing to change: cluster cdf818194e3a8c32 already has 3 members with etcd 3.6.14',
    })
  })

  it('has nothing to change if the service started a new process during the observation', () => {
    const newer = [{ pid: 4712, unit: 'etcd.service', argv: ['/opt/kube/bin/etcd'] }]
    expect(planKind(planOf(changed({ 1: () => ({ otherRunningEtcds: newer }) })))).toBe('none')
  })

  it('finishes its bootstrap if a bootstrap marker file remains', () => {
    const plan = planOf(changed({ 2: () => ({ bootstrapMarker: w.marker }) }))
    expect(planKind(plan)).toBe('bootstrap')
    expect(stagesOf(plan).map(({ kind }) => kind)).toEqual(['verify', 'confirm'])
  })

  it('gets an empty plan from the whole planner too', () => {
    expect(planKind(makePlan(w.desired, changed({}), { now: w.now }))).toBe('none')
  })
})

describe('an upgrade', () => {
  const to = (version: string, more: Partial<Desired> = {}): Desired => ({
    ...w.desired,
    release: { ...w.desired.release, version },
    ...more,
  })

  it('takes a snapshot, uploads the new files to all hosts, and restarts the leader last', () => {
    const plan = planOf(running('3.6.11', '3.6.11', '3.6.11'))
    expect(actsOf(plan).map(shortly)).toEqual([
      `snapshot ${two}`,
      ...[one, two, three].map((name) => `staging ${name}`),
      ...[two, three, one].map((name) => `roll ${name} release`),
    ])
    expect(actsOf(plan).at(-1)).toMatchObject({ turn: 'last' })
    expect(plan.summary).toBe(
      'upgrade cluster cdf818194e3a8c32 from 3.6.11 to 3.6.14: restart 3 of 3 members, one at a time',
    )
    expect(readyOf(plan).quorum).toEqual({
      voters: 3,
      quorum: 2,
      tolerance: 1,
      note: '3 voters, 1 down at a time, quorum 2 held',
    })
    expect(readyOf(plan).upgrade).toEqual({
      from: w.names.map((member) => ({ member, version: '3.6.11' })),
      to: '3.6.14',
      minor: false,
    })
  })

  it('notes that etcd rejects the old minor version after an upgrade', () => {
    const plan = planOf(running('3.5.33', '3.5.33', '3.5.33'))
    expect(readyOf(plan).upgrade?.minor).toBe(true)
    expect(readyOf(plan).notes).toContain(
      'once the last member runs 3.6.14, etcd no longer accepts members on 3.5',
    )
  })

  it('continues after an interruption', () => {
    const plan = planOf(running('3.6.14', '3.5.33', '3.6.14'))
    expect(actsOf(plan).map(shortly)).toEqual([`snapshot ${two}`, `staging ${two}`, `roll ${two} release`])
  })

  it.each([
    ['always', 'unit', true],
    ['auto', 'unit', false],
    ['never', 'release', false],
    ['auto', 'release', true],
  ] as const)('with snapshot: %s and a changed %s, a snapshot is planned: %s', (when, what, taken) => {
    const desired = { ...w.desired, snapshot: { ...w.desired.snapshot, when } }
    const observed =
      what === 'unit' ? changed({ 0: unit('Restart=always', 'Restart=no') }) : running('3.6.13')
    const plan = planOf(observed, desired)
    expect(actsOf(plan).some(({ kind }) => kind === 'snapshot')).toBe(taken)
  })

  it('is refused if it cannot be done directly, with a supported upgrade path', () => {
    expect(findingsOf(planOf(running('3.5.16', '3.5.16', '3.5.16'), to('3.6.2')))).toMatchObject([
      advice('release-unreachable', 'version', `3.5.16 -> ${BEST_PATCH['3.5']} -> ${BEST_PATCH['3.6']}`),
    ])
  })

  it('is refused for a flag that the release does not know, as is setting that flag alone', () => {
    const args = { etcd: { ...w.desired.etcd, args: [{ name: 'enable-v2', value: 'true' }] } }
    for (const plan of [
      planOf(running('3.5.33', '3.5.33', '3.5.33'), to('3.6.14', args)),
      planOf(changed({}), { ...w.desired, ...args }),
    ]) {
      expect(planKind(plan)).toBe('blocked')
      expect(findingsOf(plan)[0]).toEqual(finding('release-unreachable', 'version', '3.6.14', '--enable-v2'))
    }
  })

  it('uses the version of the running process, not of a binary that was replaced under it', () => {
    const swapped: Change = ({ process }) => ({ process: { ...process!, exeSha256: 'old' } })
    const plan = planOf(
      changed({ 0: swapped }, { cluster: { ...cluster, statuses: statuses(1, ['3.6.12']) } }),
    )
    expect(readyOf(plan).upgrade?.from[0]).toEqual({ member: one, version: '3.6.12' })
    expect(actsOf(plan).map(shortly)).toContain(`roll ${one} process`)
  })
})

describe('a member list that differs from hosts', () => {
  it.each([
    ['a host is not a member', w.cluster.members.slice(1), one, 'not-a-member', /member list|leave/],
    [
      'a member is not in hosts',
      [...w.cluster.members, { ...w.cluster.members[0]!, id: 'ff', name: 'x', peerUrls: ['https://x:1'] }],
      'x (ff)',
      'not-in-hosts',
      /leave/,
    ],
    [
      'a member is a learner',
      w.cluster.members.map((row) => ({ ...row, isLearner: true })),
      one,
      'learner',
      /finishes adding it/,
    ],
  ])('blocks a rolling change if %s', (_, members, member, kind, next) => {
    const plan = planOf(changed({}, { cluster: { ...cluster, members } }))
    expect(plan).toMatchObject({ kind: 'blocked' })
    expect(findingsOf(plan)).toContainEqual(
      expect.objectContaining({ kind, member, next: expect.stringMatching(next) as string }),
    )
  })
})

describe('the files that a plan changes', () => {
  it('are shown with a diff', () => {
    const { files } = readyOf(planOf(changed({ 1: unit('RestartSec=15', 'RestartSec=1') })))
    expect(files).toEqual([
      {
        member: two,
        path: '/etc/systemd/system/etcd.service',
        before: expect.stringMatching(/^[0-9a-f]{64}$/),
        after: expect.stringMatching(/^[0-9a-f]{64}$/),
        diff: expect.arrayContaining(['-RestartSec=1', '+RestartSec=15', '...']),
      },
    ])
  })

  it('hide the environment of a hand-written unit', () => {
    const plan = planOf(changed({ 1: unit('[Service]', '[Service]\nEnvironment=PASSWORD=hunter2') }))
    expect(actsOf(plan)).not.toEqual([])
    expect(JSON.stringify(plan)).not.toContain('hunter2')
  })
})

describe('the line diff of a file in a plan', () => {
  it.each<[string, string, string[]]>([
    ['', '', []],
    ['a\n', 'a\n', []],
    ['', 'a\nb\n', ['+a', '+b']],
    ['a\nb\n', '', ['-a', '-b']],
    ['a\nb\nc\n', 'a\nx\nc\n', [' a', '-b', '+x', ' c']],
    ['1\n2\n3\n4\n5\n6\n7\n8\n', '1\n2\n3\n4\n5\n6\n7\nX\n', ['...', ' 6', ' 7', '-8', '+X']],
    [
      '0\n1\n2\n3\n4\n5\n6\n7\n8\n',
      'x\n1\n2\n3\n4\n5\n6\n7\ny\n',
      ['-0', '+x', ' 1', ' 2', '...', ' 6', ' 7', '-8', '+y'],
    ],
    ['Environment=A=1\nx\n', 'x\n', ['-Environment=(not shown)', ' x']],
  ])('shows the changes from %j to %j', (before, after, lines) => {
    expect(diffLines(before, after)).toEqual(lines)
  })

  it('accounts for every added and removed line', async () => {
    const text = fc
      .array(fc.constantFrom('a', 'b', 'c'), { maxLength: 8 })
      .map((lines) => lines.map((line) => `${line}\n`).join(''))
    await fc.assert(
      fc.property(text, text, (before, after) => {
        const lines = diffLines(before, after)
        const count = (all: string, line: string) => all.split('\n').filter((one) => one === line).length
        for (const line of ['a', 'b', 'c']) {
          const gone = lines.filter((one) => one === `-${line}`).length
          const come = lines.filter((one) => one === `+${line}`).length
          expect(count(after, line) - count(before, line)).toBe(come - gone)
        }
        expect(lines.length === 0).toBe(before === after)
      }),
    )
  })

  it('truncates the diff of a very large text', () => {
    const lines = diffLines('x\n'.repeat(5000), 'y\n'.repeat(5000))
    expect(lines).toHaveLength(201)
    expect(lines.at(-1)).toBe('... 9800 more lines')
  })
})
