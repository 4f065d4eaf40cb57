import { describe, expect, it } from 'vitest'
import type { PhaseSpan } from '../../src/cluster/roll/phase.js'
import type { RollListener, ClusterDriver } from '../../src/engine/port.js'
import { nextMember } from '../../src/engine/work.js'
import { mentioning } from '../plan/findings.js'
import type { Behaviour } from '../simulation/host.js'
import { POLICY, setUp } from './rolling.fixture.js'
import { memberOf, statusOf, taskOf, viewOf } from './views.fixture.js'

const DOWN = { activeState: 'failed', status: undefined, ready: false }
const LOST = { activeState: '', status: undefined, ready: false }
const sick = (...names: string[]) => names.map((member) => ({ member, reason: 'it is not ready' }))
const healthy = viewOf()
const bLeads = viewOf(
  ['a', 'b', 'c'].map((name) => memberOf(name, { status: statusOf(name, { leader: 'b1' }) })),
)

describe('nextMember', () => {
  it.each([
    { name: 'the first follower', done: [], rolling: ['a', 'b', 'c'], expected: 'b' },
    { name: 'the next follower', done: ['b'], rolling: ['a', 'b', 'c'], expected: 'c' },
    { name: 'the leader last', done: ['b', 'c'], rolling: ['a', 'b', 'c'], expected: 'a' },
    { name: 'the leader where it is the only one', done: [], rolling: ['a'], expected: 'a' },
    { name: 'only those that have to be rolled', done: [], rolling: ['a', 'c'], expected: 'c' },
  ])('takes $name', ({ done, rolling, expected }) =>
    expect(nextMember(healthy, taskOf('3.5.33', rolling), done, [])).toEqual({
      kind: 'next',
      member: expected,
    }),
  )

  it('goes by who leads now', () =>
    expect(nextMember(bLeads, taskOf('3.5.33'), [], [])).toMatchObject({ member: 'a' }))

  it('ends when all are done', () =>
    expect(nextMember(healthy, taskOf('3.5.33'), ['a', 'b', 'c'], [])).toEqual({ kind: 'finished' }))

  it('repairs first', () =>
    expect(nextMember(viewOf([memberOf('c', DOWN)]), taskOf('3.5.33'), [], sick('c'))).toEqual({
      kind: 'next',
      member: 'c',
    }))

  it('repairs a member that is down beside another one that is', () => {
    const view = viewOf([memberOf('b', DOWN), memberOf('c', { ready: false })])
    expect(nextMember(view, taskOf('3.5.33'), [], sick('b', 'c'))).toMatchObject({
      member: 'b',
    })
  })

  it.each([
    {
      name: 'one is unhealthy that is not to be rolled',
      view: viewOf([memberOf('c', DOWN)]),
      rolling: ['a', 'b'],
      unhealthy: ['c'],
      member: 'c',
    },
    {
      name: 'the unhealthy one was rolled already',
      view: viewOf([memberOf('b', DOWN)]),
      rolling: ['a', 'b', 'c'],
      done: ['b'],
      unhealthy: ['b'],
      member: 'b',
    },
    {
      name: 'the host of the unhealthy one does not answer',
      view: viewOf([memberOf('c', LOST)]),
      rolling: ['a', 'b', 'c'],
      unhealthy: ['c'],
      member: 'c',
    },
    {
      name: 'two are unhealthy and still run, as they may be voting',
      view: viewOf([memberOf('b', { ready: false }), memberOf('c', { ready: false })]),
      rolling: ['a', 'b', 'c'],
      unhealthy: ['b', 'c'],
      member: 'b',
    },
  ])('takes none while $name', ({ view, rolling, unhealthy, member, done = [] }) =>
    expect(nextMember(view, taskOf('3.5.33', rolling), done, sick(...unhealthy))).toEqual({
      kind: 'blocked',
      member,
      reason: 'it is not ready',
    }),
  )
})

/** Rolls three simulated members, led by etcd-1, and gives all that a listener heard. */
const heard = async (behaviours: readonly Behaviour[], more: Partial<ClusterDriver> = {}) => {
  const spans: PhaseSpan[] = []
  const waited: string[] = []
  const decided: string[] = []
  const listener: RollListener = {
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

describe('the phases of a roll', () => {
  it('are told for each member and for the cluster, one after the other by the clock of the world', async () => {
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

  it('say what was waited for', async () => {
    const { waited } = await heard(['good', 'good', 'good'])
    expect(waited.filter((reason) => reason !== '').length).toBeGreaterThan(0)
    expect(waited.at(-1)).toBe('')
  })

  it('name the condition that a member failed at, and end with its way back', async () => {
    const { spans, phasesOf } = await heard(['good', 'good', 'no-start'])
    expect(phasesOf('etcd-3').slice(-2)).toEqual(['join FAILED', 'revert'])
    expect(spans.find(({ ok }) => !ok)?.verdict).toEqual({
      ok: false,
      condition: 'service runs',
      reason: mentioning('exited', 'activating/auto-restart'),
    })
    expect(phasesOf('etcd-1')).toEqual([])
  })

  it('tell of a way back that failed', async () => {
    const { phasesOf } = await heard(['good', 'good', 'no-start'], {
      revert: () => Promise.reject(new Error('connection lost')),
    })
    expect(phasesOf('etcd-3').slice(-2)).toEqual(['join FAILED', 'revert FAILED'])
  })

  it('tell who leads now where leadership was moved', async () => {
    const { decided } = await heard(['good', 'good', 'good'])
    expect(decided).toEqual(['leadership transferred from etcd-1 to etcd-2'])
  })
})
