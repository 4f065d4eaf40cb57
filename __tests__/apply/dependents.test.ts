import { describe, expect, it } from 'vitest'
import type { ApplyContext } from '../../src/apply/context.js'
import { withDependentUnitChecks } from '../../src/apply/dependents.js'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import type { Command } from '../../src/ssh/host-session.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { failureOf, POLICY, setUp } from '../engine/rolling.fixture.js'

/** Sets up a roll in which etcd-1 leads, and an earlier run has left a unit down on the host of etcd-3. */
const afterFailedRun = (stateAfterStart: string) => {
  const { cluster, run, task, calls } = setUp(['good', 'good', 'good'], '3.5.16')
  const desired = desiredOf()
  const answer = ({ args = [] }: Command) =>
    Promise.resolve({
      code: 0,
      stdout: args.includes('db.service') ? `db.service\t${stateAfterStart}\n` : '',
    })
  const context = {
    desired,
    signal: run.signal,
    say: () => {},
    observed: { hosts: [{ member: 'etcd-3', service: { downDependents: ['db.service'] } }] },
    hosts: task.members.map(({ name }) => ({
      member: { name },
      site: { member: name, layout: desired.layout, run: answer },
    })),
  } as unknown as ApplyContext
  const roll = (...names: readonly string[]) => {
    const members = task.members.map((member) => ({ ...member, needsChange: names.includes(member.name) }))
    const engine = withDependentUnitChecks(context, rollingRestartEngine)
    return engine({ ...task, members }, POLICY, run.driver, run.signal, DEFAULT_RULES, {})
  }
  return { cluster, roll, calls }
}

describe('a systemd unit that depends on etcd and that an earlier run left down', () => {
  it('blocks the next member and its hooks, and the error explains how to continue', async () => {
    const { roll, calls } = afterFailedRun('failed')
    const { message, facts } = await failureOf(roll('etcd-1', 'etcd-2'))
    expect(facts.kinds).toEqual(['dependent-unit-down'])
    expect(message).toMatch(
      /etcd-3, db.service is failed[^]*rm \/var\/lib\/etcd-deploy\/etcd\/dependents-down/,
    )
    expect(calls().filter((call) => !call.startsWith('compareData'))).toEqual([])
  })

  it('lets the run continue once the unit starts', async () =>
    expect((await afterFailedRun('active').roll('etcd-1', 'etcd-2')).rolled).toEqual(['etcd-2', 'etcd-1']))

  it('does not block the member on its own host, but stops the run if it is still down afterwards', async () =>
    expect((await failureOf(afterFailedRun('failed').roll('etcd-1', 'etcd-3'))).result).toMatchObject({
      rolled: ['etcd-3'],
      untouched: ['etcd-1'],
    }))

  it.each([1, 2])('does not block the repair of a member that is down (member index %i)', async (index) => {
    const { cluster, roll } = afterFailedRun('failed')
    const host = cluster.hosts[index]!
    cluster.kill(host)
    expect((await roll(host.name)).rolled).toEqual([host.name])
  })
})
