import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { withAllScopes } from '../../src/apply/restore-state.js'

it.each([
  [['a', 'b'], 'open a, open b, work a+b, close a, close b, resolved'],
  [['broken', 'b'], 'open b, close b, rejected'],
])('a restore releases all per-host resources of %j before it returns or fails', async (items, expected) => {
  const events: string[] = []
  const scope = async (item: string, inside: (value: string) => Promise<void>): Promise<void> => {
    if (item === 'broken') throw new Error(item)
    await nextTurn()
    events.push(`open ${item}`)
    await inside(item)
    await nextTurn()
    events.push(`close ${item}`)
  }
  const work = (values: readonly string[]) => Promise.resolve(events.push(`work ${values.join('+')}`))
  events.push(
    await withAllScopes(items, scope, work).then(
      () => 'resolved',
      () => 'rejected',
    ),
  )
  expect(events.join(', ')).toBe(expected)
})
