import { expect, it } from 'vitest'
import { rulesForFrozenMembers } from '../../src/engine/restart.js'
import { memberOf, taskOf, viewOf } from './views.fixture.js'

const silent = (name: string) => memberOf(name, { ready: false, status: undefined })

it.each([
  ['is restarted first', [silent('c')], [], { kind: 'next', member: 'c' }],
  [
    'waits while another member is unhealthy',
    [silent('b'), silent('c')],
    [],
    { kind: 'blocked', member: 'b' },
  ],
  ['is not killed while it catches up', [memberOf('c', { ready: false })], [], { kind: 'blocked' }],
  ['blocks the others if it freezes again', [silent('c')], ['c'], { kind: 'blocked', member: 'c' }],
  ['has a normal turn if it has recovered', [], [], { kind: 'next', member: 'b' }],
])('a member that was frozen at planning time %s', (_, unhealthy, done, next) => {
  const notReady = unhealthy.map(({ name }) => ({ member: name, reason: 'it is not ready' }))
  expect(
    rulesForFrozenMembers(['c']).nextMember(viewOf(unhealthy), taskOf(''), done, notReady),
  ).toMatchObject(next)
})
