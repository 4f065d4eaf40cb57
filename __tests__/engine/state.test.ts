import { describe, expect, it } from 'vitest'
import type { PhaseSpan } from '../../src/cluster/roll/phase.js'
import type { RolloutListener, ClusterDriver } from '../../src/engine/driver.js'
import { nextMember } from '../../src/engine/state.js'
import { mentioning } from '../plan/findings.js'
import type { Behaviour } from '../simulation/host.js'
import { POLICY, setUp } from './rolling.fixture.js'
import { memberOf, statusOf, taskOf, viewOf } from './views.fixture.js'

const DOWN = { activeState: 'failed', status: undefined, ready: false }
const LOST = { activeState: '', status: undefined, ready: false }
const notReady = (...names: string[]) => names.map((member) => ({ member, reason: 'it is not ready' }))
const healthy = viewOf()
const bLeads = viewOf(
  ['a', 'b', 'c'].map((name) => memberOf(name, { status: statusOf(name, { leader: 'b1' }) })),
)

describe('the choice of the next member in a rolling change', () => {
  it.each([
    { name: 'the first follower first', done: [], rolling: ['a', 'b', 'c'], expected: 'b' },
    { name: 'the next follower after the first', done: ['b'], rolling: ['a', 'b', 'c'], expected: 'c' },
    { name: 'the leader last', done: ['b', 'c'], rolling: ['a', 'b', 'c'], expected: 'a' },
    { name: 'the leader if no other member needs the change', done: [], rolling: ['a'], expected: 'a' },
    { name: 'only members that need the change', done: [], rolling: ['a', 'c'], expected: 'c' },
  ])('selects $name', ({ done, rolling, expected }) =>
    expect(nextMember(healthy, taskOf('3.5.33', rolling), done, [])).toEqual({
      kind: 'next',
      member: expected,
    }),
  )

  it('orders members by the current leader', () =>
    expect(nextMember(bLeads, taskOf('3.5.33'), [], [])).toMatchObject({ member: 'a' }))

  it('finishes when all members are done', () =>
    expect(nextMember(healthy, taskOf('3.5.33'), ['a', 'b', 'c'], [])).toEqual({ kind: 'finished' }))

  it('selects a member that is down first', () =>
    expect(nextMember(viewOf([memberOf('c', DOWN)]), taskOf('3.5.33'), [], notReady('c'))).toEqual({
      kind: 'next',
      member: 'c',
    }))

  it('selects a member that is down even if another member is unhealthy', () => {
    const view = viewOf([memberOf('b', DOWN), memberOf('c', { ready: false })])
    expect(nextMember(view, taskOf('3.5.33'), [], notReady('b', 'c'))).toMatchObject({
      member: 'b',
    })
  })

  it.each([
    {
      name: 'a member that needs no change is unhealthy',
      view: viewOf([memberOf('c', DOWN)]),
      rolling: ['a', 'b'],
      unhealthy: ['c'],
      member: 'c',
    },
    {
      name: 'an already updated member is unhealthy',
      view: viewOf([memberOf('b', DOWN)]),
      rolling: ['a', 'b', 'c'],
      done: ['b'],
      unhealthy: ['b'],
      member: 'b',
    },
    {
      name: 'the host of an unhealthy member does not answer',
      view: viewOf([memberOf('c', LOST)]),
      rolling: ['a', 'b', 'c'],
      unhealthy: ['c'],
      member: 'c',
    },
    {
      name: 'two unhealthy members are still running and may be voting',
      view: viewOf([memberOf('b', { ready: false }), memberOf('c', { ready: false })]),
      rolling: ['a', 'b', 'c'],
      unhealthy: ['b', 'c'],
      member: 'b',
    },
  ])('selects no member while $name', ({ view, rolling, unhealthy, member, done = [] }) =>
    expect(nextMember(view, taskOf('3.5.33', rolling), done, notReady(...unhealthy))).toEqual({
      kind: 'blocked',
      member,
      reason: 'it is not ready',
    }),
  )
})

/** Rolls three simulated members, led by etcd-1, and returns all events that the listener received. */
const heard = async (behaviours: readonly Behaviour[], more: Partial<ClusterDriver> = {}) => {
  const spans: PhaseSpan[] = []
  const waited: string[] = []
  const decided: string[] = []
  const listener: RolloutListener = {
    ended: (span) => void spans.push(span),
    waiting: (reason) => void waited.push(reason),
    decided: (what) => void decided.push(what),
  }
  await setUp(behaviours)
    .go(more, {}, undefined, listener)
    .catch(() => undefined)
  return { spans, waited, decided, phasesOf: (member: string) => phases(spans, member) }
}

const phases = (spans: readonly PhaseSpan[], member: string): readonly string[] =>
  spans.filter((span) => span.member === member).map(({ phase, ok }) => (ok ? phase : `${phase} FAILED`))

describe('the progress events of a rolling change', () => {
  it('are emitted for each member and for the cluster, in chronological order', async () => {
    const { spans, phasesOf } = await heard(['good', 'good', 'good'])
    const rolled = ['arm', 'swap', 'restart', 'join', 'soak', 'confirm', 'gate after', 'after-member']
    expect(phasesOf('etcd-2')).toEqual(['before-member', 'gate', ...rolled])
    expect(phasesOf('etcd-1')).toEqual(['before-member', 'gate', 'hand over', ...rolled])
    expect(phasesOf('')).toEqual([
      'look',
      'compare data',
      'choose',
      'choose',
      'choose',
      'whole cluster',
      'compare data',
    ])
    spans.forEach(({ from, to }, index) => {
      expect(to).toBeGreaterThanOrEqual(from)
      expect(from).toBeGreaterThanOrEqual(spans[index - 1]?.to ?? 0)
    })
    const soak = spans.find(({ phase }) => phase === 'soak')!
    expect(soak.to - soak.from).toBeGreaterThanOrEqual(POLICY.soakMs)
    expect(soak.verdict).toEqual({ ok: true, condition: '', reason: '' })
  })

  it('report the reason for each wait', async () => {
    const { waited } = await heard(['good', 'good', 'good'])
    expect(waited.filter((reason) => reason !== '').length).toBeGreaterThan(0)
    expect(waited.at(-1)).toBe('')
  })

  it('report the condition that a member failed, and end with its rollback', async () => {
    const { spans, phasesOf } = await heard(['good', 'good', 'no-start'])
    expect(phasesOf('etcd-3').slice(-2)).toEqual(['join FAILED', 'revert'])
    expect(spans.find(({ ok }) => !ok)?.verdict).toEqual({
      ok: false,
      condition: 'service runs',
      reason: mentioning('exited', 'activating/auto-restart'),
    })
    expect(phasesOf('etcd-1')).toEqual([])
  })

  it('report a failed rollback', async () => {
    const { phasesOf } = await heard(['good', 'good', 'no-start'], {
      rollBack: () => Promise.reject(new Error('connection lost')),
    })
    expect(phasesOf('etcd-3').slice(-2)).toEqual(['join FAILED', 'revert FAILED'])
  })

  it('report the new leader after a leadership transfer', async () => {
    const { decided } = await heard(['good', 'good', 'good'])
    expect(decided).toEqual(['leadership transferred from etcd-1 to etcd-2'])
  })
})
