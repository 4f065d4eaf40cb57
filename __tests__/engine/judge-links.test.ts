import { describe, expect, it } from 'vitest'
import { judgeCluster, judgeLinks } from '../../src/engine/gates.js'
import type { RollTask } from '../../src/engine/port.js'
import { nextMember } from '../../src/engine/work.js'
import { idOf, IDS, memberOf, NAMES, taskOf, viewOf } from './views.fixture.js'

/** Who has live connections of its own to whom: 'a>bc b>ac c>ab'. One that is not in it does not tell. */
const viewWith = (links: string, down: readonly string[] = []) =>
  viewOf(
    NAMES.map((name) => {
      const to = links
        .split(' ')
        .find((of) => of.startsWith(`${name}>`))
        ?.slice(2)
      return memberOf(name, {
        ...(to === undefined ? {} : { peers: [...to].map(idOf) }),
        ...(down.includes(name) ? { status: undefined, reason: 'connection refused' } : {}),
      })
    }),
  )
/** The restart of these is to mend their own links; of one with a star those to it too. */
const mending = (...names: readonly string[]): RollTask => {
  const task = taskOf('3.5.30')
  const mendedBy = (name: string) =>
    names.includes(`${name}*`) ? 'all' : names.includes(name) ? 'own' : undefined
  return { ...task, members: task.members.map((one) => ({ ...one, mendsLinks: mendedBy(one.name) })) }
}

interface Case {
  readonly links: string
  readonly down?: readonly string[]
  readonly mending?: readonly string[]
  readonly done?: readonly string[]
  readonly except?: readonly string[]
  readonly of?: string
  /** `a>b`: the link that is missed first; empty: it passes. */
  readonly missed: string
}

describe('judgeLinks', () => {
  it.each<[string, Case]>([
    ['all are up', { links: 'a>bc b>ac c>ab', missed: '' }],
    ['one direction is cut', { links: 'a>bc b>a c>ab', missed: 'b>c' }],
    ['both are', { links: 'a>bc b>a c>a', missed: 'b>c' }],
    ['one has none at all', { links: 'a>bc b>ac c>', missed: 'c>a' }],
    ['nobody tells', { links: '', missed: '' }],
    ['one does not tell, and the other end misses nothing', { links: 'a>bc c>ab', missed: '' }],
    ['one does not tell, and the other end misses it', { links: 'a>c c>ab', missed: 'a>b' }],
    ['one that is down is missed by nobody', { links: 'a>b b>a', down: ['c'], missed: '' }],
    ['one that is not looked at', { links: 'a>bc b>a c>ab', except: ['c'], missed: '' }],
    ['that of another member', { links: 'a>bc b>a c>ab', of: 'a', missed: '' }],
    ['its own', { links: 'a>bc b>a c>ab', of: 'b', missed: 'b>c' }],
    ['one to it', { links: 'a>bc b>a c>ab', of: 'c', missed: 'b>c' }],
    ['one whose restart is to mend it', { links: 'a>bc b>a c>ab', mending: ['b'], missed: '' }],
    [
      'that was restarted and did not',
      { links: 'a>bc b>a c>ab', mending: ['b'], done: ['b'], missed: 'b>c' },
    ],
    [
      'one to a member whose restart is to mend its own',
      { links: 'a>b b>ac c>ab', mending: ['c'], missed: 'a>c' },
    ],
    [
      'those to a member that listens somewhere else until it is restarted',
      { links: 'a>b b>a c>ab', mending: ['c*'], missed: '' },
    ],
    ['the same, restarted', { links: 'a>b b>a c>ab', mending: ['c*'], done: ['c'], missed: 'a>c' }],
    ['the same, not linked itself', { links: 'a>b b>a c>b', mending: ['c*'], missed: 'a>c' }],
    ['one that no restart is to mend beside it', { links: 'a>b b>a c>ab', mending: ['b'], missed: 'a>c' }],
    ['two that see each other through the third', { links: 'a>bc b> c>', mending: ['b', 'c'], missed: '' }],
    [
      'the same without the third',
      { links: 'a>bc b> c>', mending: ['b', 'c'], except: ['a'], missed: 'b>c' },
    ],
    ['the first of them is back', { links: 'a>bc b>ac c>', mending: ['b', 'c'], done: ['b'], missed: '' }],
  ])('%s', (_name, { links, down, missed, of, mending: mends = [], done = [], except = [] }) => {
    const verdict = judgeLinks(viewWith(links, down), {
      members: mending(...mends).members,
      ids: IDS,
      done,
      except,
      ...(of === undefined ? {} : { of }),
    })
    const said = verdict.ok ? '' : `${verdict.member}>${/ to ([a-e])\b/.exec(verdict.reason)?.[1]}`
    expect(said).toBe(missed)
    expect(verdict.ok || verdict.final).toBe(missed === '')
  })
})

it('a cluster whose members cannot all reach each other passes no gate', () => {
  const want = { task: taskOf('3.5.30'), ids: IDS, done: NAMES, except: [] }
  expect(judgeCluster(viewWith('a>bc b>ac c>ab'), want).ok).toBe(true)
  const verdict = judgeCluster(viewWith('a>bc b>a c>ab'), want)
  expect(verdict).toMatchObject({ ok: false, condition: 'links up', member: 'b' })
  expect(verdict.ok || verdict.reason).toMatchInlineSnapshot(
    `"it has no outgoing connection to c; search its journal for "dial", then check firewalls and routes to the peer port of c, and proxy variables in its environment"`,
  )
})

it('those whose restart mends links go first, and the leader last all the same', () => {
  const view = viewWith('a>bc b>ac c>')
  const next = (task: RollTask, done: readonly string[] = []) => nextMember(view, task, done, [])
  expect(next(mending('c'))).toMatchObject({ member: 'c' })
  expect(next(mending('c'), ['c'])).toMatchObject({ member: 'b' })
  expect(next(mending('a', 'c'))).toMatchObject({ member: 'c' })
  expect(next(mending('a'))).toMatchObject({ member: 'b' })
})
