import { describe, expect, it } from 'vitest'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { ROLLBACK_MARGIN_MS, rollBackAndExplain } from '../../src/engine/rollback.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { createState } from '../../src/engine/state.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

const MEMBER = 'etcd-2'
const TIMER_SECONDS = 60

/** Starts the rollback timer of a member, and swaps in the files of `version`. */
const startChange = async (version?: string) => {
  const { cluster, run, task, calls } = setUp(['good', 'good', 'good'], version)
  await run.driver.startRollbackTimer(MEMBER, TIMER_SECONDS)
  const armedUntil = cluster.now + TIMER_SECONDS * 1000
  await run.driver.swapFiles(MEMBER)
  const stateWith = (driver: Partial<ClusterDriver> = {}) =>
    createState(task, POLICY, { ...run.driver, ...driver }, run.signal, DEFAULT_RULES, {})
  return { cluster, driver: run.driver, calls, armedUntil, stateWith }
}

describe('a failed member in a minor upgrade', () => {
  it.each([
    ['is rolled back while the cluster accepts its old version', '3.5.16', '3.5.0', true],
    ['is kept once the cluster rejects its old version', '3.5.16', '3.6.0', false],
    ['is rolled back to an earlier patch of the new minor version', '3.6.5', '3.6.0', true],
  ])('%s', async (_, version, clusterVersion, isRolledBack) => {
    const { driver, calls, armedUntil, stateWith } = await startChange('3.6.15')
    const seen = { ...(await driver.observe()), clusterVersion }
    await rollBackAndExplain(
      stateWith(),
      { member: MEMBER, version, rollbackAt: armedUntil },
      { what: 'it failed', view: seen },
    )
    expect(calls().filter((call) => /^(?:revert|disarm)/.test(call))).toEqual([
      `${isRolledBack ? 'revert' : 'disarm'} ${MEMBER}`,
    ])
  })
})

it('a healthy member is confirmed well before its timer fires if another member stays down', async () => {
  const { cluster, driver, calls, armedUntil, stateWith } = await startChange()
  const observe = async () => {
    const view = await driver.observe()
    const down = { status: undefined, ready: false, activeState: 'failed' }
    return {
      ...view,
      members: view.members.map((one) => (one.name === 'etcd-3' ? { ...one, ...down } : one)),
    }
  }
  const pending = { member: MEMBER, version: '3.5.16', rollbackAt: armedUntil }
  const failure = await rollBackAndExplain(stateWith({ observe }), pending, { what: 'it failed' })
  expect(failure.message).toContain('would take a second member down')
  expect(calls().at(-1)).toBe(`disarm ${MEMBER}`)
  expect(armedUntil - cluster.now).toBeGreaterThan(ROLLBACK_MARGIN_MS / 2)
})

it('a member whose host does not answer is left to its timer while another member is down', async () => {
  const { cluster, driver, calls, armedUntil, stateWith } = await startChange()
  cluster.takeDown(cluster.hosts[2]!, 'other', true)
  const observe = async () => {
    const view = await driver.observe()
    const unreachable = { status: undefined, ready: false, activeState: '', subState: '', mainPid: 0 }
    return {
      ...view,
      members: view.members.map((one) => (one.name === MEMBER ? { ...one, ...unreachable } : one)),
    }
  }
  const pending = { member: MEMBER, version: '3.5.16', rollbackAt: armedUntil }
  const failure = await rollBackAndExplain(stateWith({ observe }), pending, { what: 'it failed' })
  expect(calls().filter((call) => /^(?:revert|disarm)/.test(call))).toEqual([])
  expect(failure.message).toContain('its host does not answer; its host rolls it back automatically')
})

it('a rollback writes the old peer URL back to the member list', async () => {
  const { run, task } = setUp(['good', 'good', 'good'])
  const moves = { id: 'b1', from: 'https://old:2380', to: 'https://new:2380' }
  const members = task.members.map((one) =>
    one.name === MEMBER ? { ...one, peerUrlChange: moves } : { ...one, version: '', needsChange: false },
  )
  const written: string[] = []
  const driver: ClusterDriver = {
    ...run.driver,
    updatePeerUrls: (_, peerUrl) => Promise.resolve(void written.push(peerUrl)),
    restart: () => Promise.reject(new Error('systemd refused')),
  }
  const failure = await failureOf(rollingRestartEngine({ ...task, members }, POLICY, driver, run.signal))
  expect(failure.result.reverted).toBe(MEMBER)
  expect(written).toEqual([moves.to, moves.from])
})

it("a run stops if a host has rolled back an earlier run's change since the plan", async () => {
  const { cluster, run, task } = setUp(['good', 'good', 'good'])
  await run.driver.startRollbackTimer(MEMBER, TIMER_SECONDS)
  await run.driver.swapFiles(MEMBER)
  cluster.advance(2 * TIMER_SECONDS * 1000)
  const members = task.members.map((one) => ({
    ...one,
    version: '',
    needsChange: false,
    unconfirmed: one.name === MEMBER,
  }))
  const failure = await failureOf(rollingRestartEngine({ ...task, members }, POLICY, run.driver, run.signal))
  expect(failure.message).toContain('its host has rolled it back since')
})

it('a run restarts no other member if a confirmation may not have arrived', async () => {
  const { go, calls } = setUp(['good', 'good', 'good'])
  const failure = await failureOf(
    go({ confirmChange: () => Promise.reject(new Error('the connection is lost')) }),
  )
  expect(failure.message).toContain('became healthy but could not be confirmed')
  expect(failure.result.rolled).toEqual([])
  expect(calls().filter((call) => call.startsWith('restart'))).toHaveLength(1)
})
