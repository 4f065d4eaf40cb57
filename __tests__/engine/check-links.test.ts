import { describe, expect, it } from 'vitest'
import { checkCluster, checkLinks } from '../../src/engine/gates.js'
import type { RolloutTask } from '../../src/engine/driver.js'
import { nextMember } from '../../src/engine/state.js'
import { idOf, IDS, memberOf, NAMES, taskOf, viewOf } from './views.fixture.js'

/** A view with the given outgoing peer connections, such as 'a>bc b>ac c>ab'. Omitted members report none. */
const viewWith = (links: string, down: readonly string[] = []) =>
  viewOf(
    NAMES.map((name) => {
      const to = links
        .split(' ')
        .find((of) => of.startsWith(`${name}>`))
        ?.slice(2)
      return memberOf(name, {
        ...(to === undefined ? {} : { connectedPeerIds: [...to].map(idOf) }),
        ...(down.includes(name) ? { status: undefined, reason: 'connection refused' } : {}),
      })
    }),
  )
/** A task in which restarting these members fixes their outgoing links; with a `*`, incoming links too. */
const mending = (...names: readonly string[]): RolloutTask => {
  const task = taskOf('3.5.30')
  const mendedBy = (name: string) =>
    names.includes(`${name}*`) ? 'both-ways' : names.includes(name) ? 'outgoing' : undefined
  return {
    ...task,
    members: task.members.map((one) => ({ ...one, linksFixedByRestart: mendedBy(one.name) })),
  }
}

interface Case {
  readonly links: string
  readonly down?: readonly string[]
  readonly mending?: readonly string[]
  readonly done?: readonly string[]
  readonly except?: readonly string[]
  readonly of?: string
  /** The first missing link, such as `a>b`; empty if the check passes. */
  readonly missed: string
}

describe('the peer connection check of a rolling change', () => {
  it.each<[string, Case]>([
    ['passes if all peer links are up', { links: 'a>bc b>ac c>ab', missed: '' }],
    ['reports a link that is down in one direction', { links: 'a>bc b>a c>ab', missed: 'b>c' }],
    ['reports a link that is down in both directions', { links: 'a>bc b>a c>a', missed: 'b>c' }],
    ['reports a member without any outgoing link', { links: 'a>bc b>ac c>', missed: 'c>a' }],
    ['passes if no member reports its links', { links: '', missed: '' }],
    [
      'passes if one member reports nothing and the others are connected to it',
      { links: 'a>bc c>ab', missed: '' },
    ],
    ['reports a missing link to a member that reports nothing itself', { links: 'a>c c>ab', missed: 'a>b' }],
    ['ignores links to a member that is down', { links: 'a>b b>a', down: ['c'], missed: '' }],
    ['ignores links to an excluded member', { links: 'a>bc b>a c>ab', except: ['c'], missed: '' }],
    [
      'ignores links between other members when checking one member',
      { links: 'a>bc b>a c>ab', of: 'a', missed: '' },
    ],
    [
      'reports a missing outgoing link when checking one member',
      { links: 'a>bc b>a c>ab', of: 'b', missed: 'b>c' },
    ],
    [
      'reports a missing incoming link when checking one member',
      { links: 'a>bc b>a c>ab', of: 'c', missed: 'b>c' },
    ],
    [
      'tolerates a missing link that a pending restart will fix',
      { links: 'a>bc b>a c>ab', mending: ['b'], missed: '' },
    ],
    [
      'reports a link that the restart did not fix',
      { links: 'a>bc b>a c>ab', mending: ['b'], done: ['b'], missed: 'b>c' },
    ],
    [
      'reports a missing incoming link if the pending restart fixes only outgoing links',
      { links: 'a>b b>ac c>ab', mending: ['c'], missed: 'a>c' },
    ],
    [
      'tolerates missing links to a member that listens on another address until its restart',
      { links: 'a>b b>a c>ab', mending: ['c*'], missed: '' },
    ],
    [
      'reports incoming links that are still missing after the restart that should fix them',
      { links: 'a>b b>a c>ab', mending: ['c*'], done: ['c'], missed: 'a>c' },
    ],
    [
      'reports missing incoming links despite a pending restart if an outgoing link is missing too',
      { links: 'a>b b>a c>b', mending: ['c*'], missed: 'a>c' },
    ],
    [
      'reports a missing link that no restart fixes, even if a restart fixes another link',
      { links: 'a>b b>a c>ab', mending: ['b'], missed: 'a>c' },
    ],
    [
      'tolerates two unlinked members that await a restart if a third member reaches both',
      { links: 'a>bc b> c>', mending: ['b', 'c'], missed: '' },
    ],
    [
      'reports two unlinked members that await a restart if the third member is excluded',
      { links: 'a>bc b> c>', mending: ['b', 'c'], except: ['a'], missed: 'b>c' },
    ],
    [
      'passes after the first of two unlinked members has restarted and reconnected',
      { links: 'a>bc b>ac c>', mending: ['b', 'c'], done: ['b'], missed: '' },
    ],
  ])('%s', (_name, { links, down, missed, of, mending: mends = [], done = [], except = [] }) => {
    const verdict = checkLinks(viewWith(links, down), {
      members: mending(...mends).members,
      ids: IDS,
      mustBeConnected: done,
      except,
      ...(of === undefined ? {} : { onlyMember: of }),
    })
    const said = verdict.ok ? '' : `${verdict.member}>${/ to ([a-e])\b/.exec(verdict.reason)?.[1]}`
    expect(said).toBe(missed)
    expect(verdict.ok || verdict.isPermanent).toBe(missed === '')
  })
})

it('the cluster health check fails if the members cannot all reach each other', () => {
  const want = { task: taskOf('3.5.30'), ids: IDS, upToDate: NAMES, except: [] }
  expect(checkCluster(viewWith('a>bc b>ac c>ab'), want).ok).toBe(true)
  const verdict = checkCluster(viewWith('a>bc b>a c>ab'), want)
  expect(verdict).toMatchObject({ ok: false, condition: 'links up', member: 'b' })
  expect(verdict.ok || verdict.reason).toMatchInlineSnapshot(
    `"it has no outgoing connection to c; search its journal for "dial", then check firewalls and routes to the peer port of c, and proxy variables in its environment"`,
  )
})

it('members whose restart fixes peer links go first, but the leader still goes last', () => {
  const view = viewWith('a>bc b>ac c>')
  const next = (task: RolloutTask, done: readonly string[] = []) => nextMember(view, task, done, [])
  expect(next(mending('c'))).toMatchObject({ member: 'c' })
  expect(next(mending('c'), ['c'])).toMatchObject({ member: 'b' })
  expect(next(mending('a', 'c'))).toMatchObject({ member: 'c' })
  expect(next(mending('a'))).toMatchObject({ member: 'b' })
})
