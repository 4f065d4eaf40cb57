import { describe, expect, it } from 'vitest'
import type { Observed } from '../../src/cluster/observed.js'
import { blockedFailure, blocked } from '../../src/plan/blocked.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planKind } from '../../src/plan/plan-kind.js'
import {
  type FindingSubject,
  ABOUT_CLUSTER,
  aboutInput,
  aboutMembers,
  subjectName,
  type PlanKind,
  shownPlan,
} from '../../src/plan/plan.js'
import { planJson } from '../../src/report/json.js'
import { changed } from './change/fixtures.js'
import * as w from './fixtures.js'

const row = { id: '8e9e', name: '', peerUrls: ['https://10.0.0.9:2380'] }

describe('the subject of a refusal', () => {
  it.each<readonly [FindingSubject, string]>([
    [aboutMembers('m1'), 'm1'],
    [aboutMembers('m1', 'm2'), 'm1, m2'],
    [{ kind: 'requested-member', member: w.members[0]! }, 'etcd-10.0.0.1'],
    [{ kind: 'requested-member', member: { ...w.members[0]!, name: 'infra0' } }, 'infra0 (10.0.0.1)'],
    [{ kind: 'listed-member', row: { ...row, name: 'm9' } }, 'm9 (8e9e)'],
    [{ kind: 'listed-member', row }, '8e9e (https://10.0.0.9:2380, never started)'],
    [ABOUT_CLUSTER, 'the cluster'],
    [{ kind: 'cluster-id' }, 'cluster id'],
    [aboutInput('version'), 'version'],
  ])('is printed with the right name for %j', (about, name) => {
    expect(subjectName(about)).toBe(name)
  })
})

describe('the error for a refused plan', () => {
  it('identifies a member that is down, but never treats the cluster as a member', () => {
    const failureOf = (about: FindingSubject) =>
      blockedFailure(
        blocked('no', {
          findings: [{ kind: 'member-down', about, problem: 'is off', next: 'look', down: true }],
        }),
      )
    expect(failureOf(aboutMembers('m1')).facts.member).toBe('m1')
    expect(failureOf(ABOUT_CLUSTER).facts.member).toBeUndefined()
  })
})

describe('the reported kind of a plan', () => {
  it.each<readonly [string, Observed, PlanKind, string]>([
    ['is bootstrap for blank hosts', w.freshState, 'bootstrap', 'bootstrap'],
    [
      'is bootstrap while marker files remain',
      changed({ 0: () => ({ bootstrapMarker: w.marker }) }),
      'bootstrap',
      'bootstrap',
    ],
    ['is none for a converged cluster', w.convergedState, 'none', 'none'],
    [
      'is change for a change that an earlier run left unconfirmed',
      changed({ 0: () => ({ unconfirmed: true }) }),
      'change',
      'roll',
    ],
    [
      'is blocked if only one host has data',
      w.observedState(w.hostsOf(w.runningHost, w.bareHost, w.bareHost)),
      'blocked',
      'blocked',
    ],
  ])('%s', (_, observed, kind, word) => {
    const plan = shownPlan(makePlan(w.desired, observed, { now: w.now }))
    expect(planKind(plan)).toBe(kind)
    expect(planJson(plan).kind).toBe(word)
  })
})
