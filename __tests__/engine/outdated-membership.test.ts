import { describe, expect, it } from 'vitest'
import { OUTDATED_LIST_ADVICE } from '../../src/cluster/status/raft-members.js'
import type { RolloutTask } from '../../src/engine/driver.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

const SAYS = 'uses an outdated member list: it leaves out etcd-3'

describe('a member that uses an outdated member list', () => {
  it('stops the rolling change after its restart, is reported, and is not rolled back', async () => {
    const { go, calls } = setUp(['good', 'good', 'good'], '3.6.14')
    const asked: string[] = []
    const oldMembers = async (member: string, version: string, listed: readonly unknown[]) => {
      asked.push(`${member} ${version} ${listed.length}`)
      return member === 'etcd-3' ? SAYS : undefined
    }
    const { facts, result } = await failureOf(go({ compareMembership: oldMembers }))
    expect(facts).toMatchObject({
      what: 'its restart triggered a bug in etcd 3.6',
      where: 'etcd-3',
      why: `it ${SAYS}`,
      next: expect.stringContaining(OUTDATED_LIST_ADVICE),
    })
    expect(asked).toEqual(['etcd-2 3.6.14 3', 'etcd-3 3.6.14 3'])
    expect(result).toMatchObject({ rolled: ['etcd-2', 'etcd-3'], untouched: ['etcd-1'] })
    expect(calls().filter((call) => call.startsWith('restart'))).toEqual(['restart etcd-2', 'restart etcd-3'])
  })

  it('is reported as the cause if it does not become healthy', async () => {
    const { go, run } = setUp(['good', 'deaf', 'good'], '3.6.14')
    // The version does not change in this test.
    const observe = async (queryHosts?: readonly string[]) => {
      const view = await run.driver.observe(queryHosts)
      const members = view.members.map((member) =>
        member.status ? { ...member, status: { ...member.status, version: '3.6.14' } } : member,
      )
      return { ...view, members }
    }
    const { message, facts } = await failureOf(
      go({ observe, compareMembership: () => Promise.resolve(SAYS) }),
    )
    expect(message).toContain(`etcd-2 ${SAYS}; `)
    expect(facts.next).toContain(OUTDATED_LIST_ADVICE)
  })

  it('does not stop the rolling change if the host cannot be checked for it', async () => {
    const { go } = setUp(['good', 'good', 'good'], '3.6.14')
    const oldMembers = () => Promise.reject(new Error('no answer'))
    expect((await go({ compareMembership: oldMembers })).rolled).toHaveLength(3)
  })

  /**
   * Rolls `names` and returns who received leadership. etcd-1 leads at first; `old` have outdated member
   * lists.
   */
  const heirs = async (names: readonly string[], old: readonly string[]): Promise<readonly string[]> => {
    const { run, task } = setUp(['good', 'good', 'good'])
    const members = task.members.map((member): RolloutTask['members'][number] => ({
      ...member,
      version: '',
      needsChange: names.includes(member.name),
      ...(old.includes(member.name) ? { hasOutdatedMembership: true } : {}),
    }))
    const given: string[] = []
    const moveLeader: typeof run.driver.moveLeader = (from, to) => {
      given.push(to.name)
      return run.driver.moveLeader(from, to)
    }
    await rollingRestartEngine({ ...task, members }, POLICY, { ...run.driver, moveLeader }, run.signal)
    return given
  }

  it('never receives leadership, and loses it before any other step', async () => {
    expect(await heirs(['etcd-1'], [])).toEqual(['etcd-2'])
    expect(await heirs(['etcd-1'], ['etcd-2'])).toEqual(['etcd-3'])
    expect(await heirs(['etcd-3'], [])).toEqual([])
    expect(await heirs(['etcd-3'], ['etcd-1'])).toEqual(['etcd-2'])
  })
})
