import { describe, expect, it } from 'vitest'
import type { ReadyPlan } from '../../src/plan/plan.js'
import type { Stage } from '../../src/plan/stage.js'
import { layOut } from '../../src/report/markdown.js'
import type { Outcome } from '../../src/report/outcome.js'
import { membersTable } from '../../src/report/summary/members.js'
import { endpoint, outcome, verdict } from './samples.js'

const [one, two, three] = [1, 2, 3].map((number) => endpoint(number).name) as [string, string, string]
const everybody = [one, two, three]
const item = (member: string) => ({ member, reason: 'so' })
const planOf = (...stages: readonly Stage[]): ReadyPlan => ({
  kind: 'ready',
  stages,
  summary: 'change',
  units: [],
})
const guarded: Stage = { kind: 'guard', items: everybody.map(item) }

/** Returns the non-empty cells of the "This run" column, with their members. */
const touchedIn = (plan: ReadyPlan, more: Partial<Outcome> = {}): readonly string[] => {
  const page = layOut(membersTable(outcome({ changed: true, verdict: verdict(), plan, ...more })), 100_000)
  const rows = page.split('\n').map((line) => line.split('|').map((cell) => cell.trim()))
  const place = rows.find(([, head]) => head === 'Member')!.indexOf('This run')
  return rows.flatMap((cells) => {
    const name = everybody.find((of) => cells[1]?.startsWith(of))
    return name === undefined || place < 0 || cells[place] === '' ? [] : [`${name}: ${cells[place]}`]
  })
}

it('the members table of a backup has no health column', () => {
  const before = [{ member: one, version: '3.6.14', storageVersion: '', isLeader: true }]
  const page = layOut(membersTable(outcome({ operation: 'backup', verdict: undefined, before })), 100_000)
  expect(page).toContain('| Member | Version | Role |')
})

describe('the "This run" column of the members table', () => {
  it.each<readonly [string, ReadyPlan, readonly string[]]>([
    [
      'marks the members that a stage writes to',
      planOf({ kind: 'correct', items: [item(two)] }, { kind: 'verify', items: everybody.map(item) }),
      [`${two}: corrected without a restart`],
    ],
    [
      'marks no member for marker files, downloads or deleted releases',
      planOf(
        { kind: 'fetch', items: everybody.map((member) => ({ ...item(member), version: '3.6.14' })) },
        { kind: 'prune', items: everybody.map((member) => ({ ...item(member), keep: ['3.6.14'] })) },
        { kind: 'confirm', items: everybody.map(item) },
      ),
      [],
    ],
    [
      'marks only the newly prepared or started members of a resumed bootstrap',
      planOf(
        {
          kind: 'prepare',
          items: [
            ...everybody.map((member) => ({ ...item(member), act: 'note-bootstrap' as const })),
            { ...item(three), act: 'write-unit' },
          ],
        },
        { kind: 'bootstrap', items: [item(three)] },
        guarded,
      ),
      [`${three}: created`],
    ],
  ])('%s', (_, plan, touched) => {
    expect(touchedIn(plan)).toEqual(touched)
  })

  it.each(['backup', 'deploy'] as const)(
    'shows "snapshot taken" for the source of a snapshot in a %s',
    (operation) => {
      const plan = planOf({ kind: 'snapshot', items: [item(one)] } as Stage)
      expect(touchedIn(plan, { operation })).toEqual([`${one}: snapshot taken`])
    },
  )

  it('shows "may be incomplete" if the run failed', () => {
    const plan = planOf({ kind: 'correct', items: [item(one)] })
    expect(touchedIn(plan, { failure: { what: 'it failed' } })).toEqual([`${one}: may be incomplete`])
  })
})
