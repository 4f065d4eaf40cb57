import { describe, expect, it } from 'vitest'
import type { StatusEntry } from '../../src/cluster/status/answers.js'
import { whyCannotGoBack } from '../../src/engine/gates.js'
import { memberOf, statusOf, viewOf } from './views.fixture.js'

describe('the look before a member goes back to 3.5', () => {
  const OLDER = {}
  const LOWERED = { version: '3.6.15', storageVersion: '3.5.0' }
  const ENABLED = { ...LOWERED, downgradeTo: '3.5.0' }
  const RISEN = { version: '3.6.15', storageVersion: '3.6.0' }

  it.each<[string, readonly Partial<StatusEntry>[], string | undefined]>([
    ['the data is ready', [ENABLED, ENABLED, ENABLED], undefined],
    ['a 3.5 leader has ended the downgrade half-way', [OLDER, LOWERED, LOWERED], undefined],
    ['the older binary would come too early', [ENABLED, { ...ENABLED, ...RISEN }, ENABLED], 'data of b'],
    ['the only 3.5 member has returned to 3.6', [LOWERED, LOWERED, LOWERED], 'about to rise'],
    ['the cluster has risen since', [RISEN, RISEN, RISEN], 'the format of 3.6'],
  ])('%s', (_, statuses, why) => {
    const view = viewOf(
      ['a', 'b', 'c'].map((name, at) => memberOf(name, { status: statusOf(name, statuses[at]) })),
    )
    expect(whyCannotGoBack(view, '3.5.33')).toEqual(why && expect.stringContaining(why))
    expect([whyCannotGoBack(view, '3.6.14'), whyCannotGoBack(view, '')]).toEqual([undefined, undefined])
  })
})
