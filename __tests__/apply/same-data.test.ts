import { describe, expect, it } from 'vitest'
import { sshDriver } from '../../src/apply/ssh-driver.js'
import { DIVERGED_NEXT } from '../../src/cluster/status/divergence.js'
import type { CommandResult } from '../../src/ssh/host-session.js'
import { failureOf, setUp } from '../engine/rolling.fixture.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { digestOutput, errorOutput, FUTURE } from '../observe/key-store.fixture.js'
import { mentioning } from '../plan/findings.js'
import { host } from './shut-host.fixture.js'

/** Rolls a simulated cluster, but compares its data through etcdctl. etcd-3 gives `answers` first. */
const rolling = (answers: readonly (string | CommandResult)[]) => {
  const { cluster, run, go, calls } = setUp(['good', 'good', 'good'], '3.5.16')
  const left = [...answers]
  const members = cluster.hosts.map(({ name }) => ({
    ...desiredOf().members[0]!,
    name,
    clientUrl: `https://${name}:2379`,
  }))
  const sites = cluster.hosts.map(
    ({ name, memberId }) =>
      host(name, {
        run: () => {
          const answer = (name === 'etcd-3' && left.shift()) || 'value'
          return Promise.resolve(
            typeof answer === 'string' ? digestOutput(memberId, 100, [['key', answer]]) : answer,
          )
        },
      }).site,
  )
  const { compareData } = sshDriver({
    members,
    sites,
    requestMs: 7000,
    run: { url: '', actor: '' },
    runHook: async () => false,
    turnMarkers: run.driver.turnMarkers,
    writeGap: () => undefined,
    say: () => {},
  })
  const skipped: string[] = []
  const listener = { checkSkipped: (text: string) => void skipped.push(text) }
  return { go: () => go({ compareData }, {}, run.signal, listener), calls, skipped }
}

describe("a rolling restart's comparison of the members' data", () => {
  it('passes if a member is behind for a moment', async () =>
    expect((await rolling([errorOutput(FUTURE)]).go()).rolled).toHaveLength(3))

  it('stops before any change if a value differs', async () => {
    const { go, calls } = rolling(['other'])
    expect((await failureOf(go())).facts).toMatchObject({
      why: mentioning('etcd-1 and etcd-2 have one version', 'etcd-3 has another'),
      next: mentioning(DIVERGED_NEXT),
    })
    expect(calls()).toEqual([])
  })

  it('stops before any change, without reporting different data, if a member cannot be read', async () => {
    const { go, calls } = rolling(Array(100).fill(errorOutput('etcdserver: permission denied')))
    const { facts } = await failureOf(go())
    expect(facts.why).toEqual(mentioning('etcd-3', 'permission denied'))
    expect(facts.next).not.toContain(DIVERGED_NEXT)
    expect(calls()).toEqual([])
  })

  it('does not block the change if an old release refuses reads because its database is full', async () => {
    const full = errorOutput('etcdserver: mvcc: database space exceeded')
    expect((await rolling(Array(3).fill(full)).go()).rolled).toHaveLength(3)
  })

  it('reports a database that stays too full at the start and the end, not before each member', async () => {
    const { go, skipped } = rolling(Array(100).fill(errorOutput('etcdserver: mvcc: database space exceeded')))
    await go()
    expect(skipped.map((text) => text.split(':')[0])).toEqual([
      "the members' data was not compared before the rolling restart",
      "the members' data was not compared after the rolling restart",
    ])
  })
})
