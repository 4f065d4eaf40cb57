import { expect, it } from 'vitest'
import { compareWithBaseline, createBaseline, uncheckedRules } from '../../src/engine/regressions.js'
import { memberOf, viewOf } from './views.fixture.js'

const sampleWithDown = (...names: readonly string[]) => ({
  member: 'b',
  readings: {},
  view: viewOf(names.map((name) => memberOf(name, { ready: false, status: undefined, reason: 'refused' }))),
})

it.each([
  ['the same member', ['c'], false],
  ['another member', ['b'], true],
  ['one more member', ['b', 'c'], true],
])(
  'tells whether a health problem from before a restart is new if %s has it afterwards',
  (_, down, isNew) => {
    const { regressions } = compareWithBaseline(createBaseline(sampleWithDown('c')), sampleWithDown(...down))
    expect(regressions.length > 0).toBe(isNew)
  },
)

it('checks the member list of a healthy cluster, although the view has no cluster ID for it', () => {
  expect(uncheckedRules(sampleWithDown()).map(({ kind }) => kind)).not.toContain('members')
})
