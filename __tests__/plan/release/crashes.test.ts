import { describe, expect, it } from 'vitest'
import type { MemberHistory } from '../../../src/cluster/roll/history.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { BlockedPlan } from '../../../src/plan/plan.js'
import { findingsOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

const [first] = w.names as [string]
const [OLD, NEW] = ['3.5.33', '3.6.14']
const CRASHED = { crashes: 1, lastCrash: { agoMs: 7_200_000, result: 'oom-kill' } }

/** Plans a deploy of `version`. The first member has `history`. */
const planFor = (version: string, versions: readonly string[], history: Partial<MemberHistory>) =>
  makePlan(
    { ...w.desired, release: { ...w.desired.release, version } },
    { ...running(...versions), histories: [{ member: first, version: versions[0]!, ...history }] },
    { now: w.now },
  )

describe('a plan after a crash of an upgraded member', () => {
  it.each([
    ['the last member of a minor upgrade', NEW, [NEW, NEW, OLD]],
    ['the second member of a minor upgrade', NEW, [NEW, OLD, OLD]],
    ['the rest of a patch upgrade', OLD, [OLD, '3.5.30', '3.5.30']],
    ['the next release of the same run', NEW, [OLD, OLD, OLD]],
    ['the rest of an intermediate step on a former default release', '3.7.3', ['3.6.15', OLD, OLD]],
  ])('refuses %s', (_, version, versions) => {
    expect(findingsOf(planFor(version, versions, CRASHED))).toEqual([
      finding('crashed-since-change', first, versions[0]!, '2 h ago', 'oom-kill'),
    ])
    expect(planFor(version, versions, { crashes: 0 }).kind).toBe('ready')
  })

  it.each([
    ['the rollback', OLD, [NEW, NEW, OLD]],
    ['a later patch release, which may have the fix', OLD, ['3.5.30', '3.5.26', '3.5.26']],
  ])('allows %s', (_, version, versions) => {
    expect(planFor(version, versions, CRASHED).kind).toBe('ready')
  })
})

it('an unreadable crash history blocks continuing an upgrade, but not rolling it back', () => {
  const unread = { unread: 'the connection was lost' }
  expect(findingsOf(planFor(NEW, [NEW, NEW, OLD], unread))).toEqual([
    finding('crashes-unknown', first, 'lost'),
  ])
  expect(planFor(OLD, [NEW, NEW, OLD], unread).kind).toBe('ready')
})

it('the refusals after a crash have the expected wording', () =>
  expectWording(
    'crashes',
    [CRASHED, { unread: 'the connection was lost' }].flatMap(
      (history) => (planFor(NEW, [NEW, NEW, OLD], history) as BlockedPlan).findings,
    ),
  ))
