import { describe, expect, it } from 'vitest'
import type { StatusEntry } from '../../src/cluster/status/answers.js'
import { whyCannotDowngrade } from '../../src/engine/gates.js'
import { memberOf, statusOf, viewOf } from './views.fixture.js'

describe('the check before a member is downgraded to 3.5', () => {
  const OLDER = {}
  const LOWERED = { version: '3.6.15', storageVersion: '3.5.0' }
  const ENABLED = { ...LOWERED, downgradeTo: '3.5.0' }
  const RISEN = { version: '3.6.15', storageVersion: '3.6.0' }

  it.each<[string, readonly Partial<StatusEntry>[], string | undefined]>([
    [
      'passes if the downgrade is enabled and all data is in the 3.5 format',
      [ENABLED, ENABLED, ENABLED],
      undefined,
    ],
    ['passes if a 3.5 leader has ended the downgrade halfway', [OLDER, LOWERED, LOWERED], undefined],
    [
      'fails if a member still has data in the 3.6 format',
      [ENABLED, { ...ENABLED, ...RISEN }, ENABLED],
      'data of b',
    ],
    ['fails if the only 3.5 member has returned to 3.6', [LOWERED, LOWERED, LOWERED], 'about to rise'],
    ['fails if the whole cluster has returned to the 3.6 format', [RISEN, RISEN, RISEN], 'the format of 3.6'],
  ])('%s', (_, statuses, why) => {
    const view = viewOf(
      ['a', 'b', 'c'].map((name, at) => memberOf(name, { status: statusOf(name, statuses[at]) })),
    )
    expect(whyCannotDowngrade(view, '3.5.33')).toEqual(why && expect.stringContaining(why))
    expect([whyCannotDowngrade(view, '3.6.14'), whyCannotDowngrade(view, '')]).toEqual([undefined, undefined])
  })

  it('passes if a lost member is still listed, which keeps the cluster version from rising', () => {
    const all = viewOf(['a', 'b', 'c'].map((name) => memberOf(name, { status: statusOf(name, LOWERED) })))
    expect(whyCannotDowngrade({ ...all, members: all.members.slice(0, 2) }, '3.5.33')).toBeUndefined()
  })
})
