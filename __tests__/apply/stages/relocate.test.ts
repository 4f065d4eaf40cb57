import { expect, it } from 'vitest'
import type { ApplyContext, RunEngine } from '../../../src/apply/context.js'
import { relocate } from '../../../src/apply/stages/relocate.js'
import type { DirectoryMove } from '../../../src/cluster/paths.js'
import { POLICY, setUp } from '../../engine/rolling.fixture.js'
import { hostsThat } from '../context.fixture.js'

const SHOWN = 'LoadState=loaded\nActiveState=failed\nSubState=failed\nResult=exit-code\n'

/** Returns the error for a member that starts neither after `moves` nor after they are rolled back. */
const failureWith = async (moves: readonly DirectoryMove[]): Promise<string> => {
  const { run } = setUp(['good', 'good', 'good'])
  const { context } = hostsThat((_, { label }) =>
    label === 'move the data of the member'
      ? { code: 23 }
      : label === 'inspect etcd'
        ? { stdout: SHOWN }
        : {},
  )
  const named = <T extends { readonly name: string }>(members: readonly T[]): readonly T[] =>
    members.map((member, index) => ({ ...member, name: `etcd-${index + 1}` }))
  const members = named(context.desired.members)
  // This test does not check the version or the cluster ID.
  const runEngine: RunEngine = (task, way, rules) => {
    const members = task.members.map((member) => ({ ...member, version: '' }))
    return way({ ...task, members, clusterId: '' }, POLICY, run.driver, run.signal, rules)
  }
  const within: ApplyContext = {
    ...context,
    runEngine,
    cleanupSites: [],
    desired: { ...context.desired, members },
    hosts: context.hosts.map((host, index) => ({ ...host, member: members[index]! })),
  }
  return relocate([{ member: 'etcd-2', reason: 'other places', moves }], within).then(
    () => '',
    (error: Error) => error.message,
  )
}

it('the error says where the data is if a member does not start after its data was moved', async () => {
  expect(await failureWith([['/old', '/new']])).toContain('in the old directory, but it does not serve')
  const failure = await failureWith([])
  expect(failure).toContain('its data was not moved')
  expect(failure).toMatch(/fix the reported error, then run again: [^:]+$/)
  expect(failure).not.toContain('not touched: etcd-2')
})
