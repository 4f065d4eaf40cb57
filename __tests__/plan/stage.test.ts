import { describe, expect, it } from 'vitest'
import type { Observed } from '../../src/cluster/observed.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { stageKindsOf } from '../../src/plan/stages/planners.js'
import { findingsOf, stagesOf } from './acts.js'
import { changed, down, running, service } from './change/fixtures.js'
import { digestFor } from './digest.fixture.js'
import * as w from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const marked = w.but(w.runningHost, { bootstrapMarker: w.marker })
const left = (index: number, observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host, at) => (at === index ? { ...host, unconfirmed: true } : host)),
})
const planOf = (observed: Observed) => makePlan(w.desired, observed, { now: w.now })

/** "KIND: the members, by their numbers" of every stage. */
const CASES: readonly [name: string, world: Observed, stages: readonly string[]][] = [
  [
    'a bootstrap',
    w.freshState,
    ['fetch: 1 2 3', 'prepare: 1 2 3', 'bootstrap: 1 2 3', 'guard: 1 2 3', 'verify: 1 2 3', 'confirm: 1 2 3'],
  ],
  [
    'a bootstrap whose members all run, which still writes markers and adds the WAL check to every unit',
    w.observedState(w.hostsOf(w.waitingHost, w.waitingHost, w.waitingHost)),
    ['prepare: 1 2 3', 'guard: 1 2 3', 'verify: 1 2 3', 'confirm: 1 2 3'],
  ],
  [
    'remaining bootstrap markers',
    w.observedState(w.hostsOf(w.runningHost, marked, w.runningHost), { cluster: w.cluster }),
    ['verify: 1 2 3', 'confirm: 2'],
  ],
  ['nothing', changed({}), []],
  [
    'an upgrade',
    running('3.6.11', '3.6.11', '3.6.11'),
    ['fetch: 1 2 3', 'snapshot: 2', 'staging: 1 2 3', 'roll: 2 3 1', 'prune: 1 2 3', 'verify: 1 2 3'],
  ],
  [
    'a host correction and a certificate renewal',
    changed({ 0: service({ unitFileState: 'disabled' }), 2: w.files({ certificate: undefined }) }),
    ['correct: 1', 'certificates: 3', 'verify: 1 2 3'],
  ],
  [
    'a certificate renewal while a member is down',
    changed({ 0: down, 2: () => ({ handshake: { kind: 'served', serial: 'abc' } }) }),
    ['staging: 1', 'roll: 1', 'late-certificates: 3', 'verify: 1 2 3'],
  ],
  [
    'a change that an earlier run left unconfirmed',
    left(1, changed({})),
    ['revert-leftovers: 2', 'verify: 1 2 3'],
  ],
  [
    'an unconfirmed change and a new change of the same member',
    left(1, running('3.6.14', '3.6.13', '3.6.14')),
    [
      'revert-leftovers: 2',
      'fetch: 2',
      'snapshot: 2',
      'staging: 2',
      'roll: 2',
      'prune: 1 2 3',
      'verify: 1 2 3',
    ],
  ],
]

const numbered = (members: readonly string[]): string =>
  [...new Set(members)].map((name) => [one, two, three].indexOf(name) + 1).join(' ')

describe('the steps of a plan', () => {
  it.each(CASES)('are the expected ones for %s', (_, observed, stages) => {
    const plan = planOf(observed)
    expect(findingsOf(plan)).toEqual([])
    expect(
      stagesOf(plan).map(({ kind, items }) => `${kind}: ${numbered(items.map(({ member }) => member))}`),
    ).toEqual(stages)
  })

  it('follow a fixed order, each at most once', () => {
    const contents = stageKindsOf('deploy')
    for (const [, observed] of CASES) {
      const kinds = stagesOf(planOf(observed)).map(({ kind }) => kind)
      expect(kinds).toEqual(contents.filter((kind) => kinds.includes(kind)))
    }
  })

  it('explain what happens to a change that an earlier run left unconfirmed', () => {
    const reasons = CASES.flatMap(([, observed]) => stagesOf(planOf(observed)))
      .filter(({ kind }) => kind === 'revert-leftovers')
      .flatMap(({ items }) => items.map(({ reason }) => reason))
    expect(reasons).toEqual([
      'an earlier run left its change unconfirmed',
      'an earlier run left its change unconfirmed, and a different one is planned: it is rolled back',
    ])
  })

  it('keep their digest if only an unconfirmed change is added, since the host rolls that back anyway', () => {
    const digest = (observed: Observed) => digestFor(planOf(observed), w.desired)
    const before = changed({ 0: service({ unitFileState: 'disabled' }) })
    expect(digest(left(1, before))).toBe(digest(before))
    expect(digest(before)).not.toBe(digest(changed({})))
  })
})
