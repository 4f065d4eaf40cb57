import { describe, expect, it } from 'vitest'
import { sshDriver } from '../../src/apply/ssh-driver.js'
import { FAST_HASH_BYTES, DIVERGED_NEXT } from '../../src/cluster/status/divergence.js'
import type { ClusterDriver } from '../../src/engine/driver.js'
import type { CommandResult } from '../../src/ssh/host-session.js'
import { failureOf, setUp } from '../engine/rolling.fixture.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { mentioning } from '../plan/findings.js'
import { host, ok } from './shut-host.fixture.js'

/** Rolls a simulated cluster, but compares its data through etcdctl. etcd-3 returns `hashes`, and then 7. */
const rolling = (hashes: readonly (string | CommandResult)[], dbSize = 1) => {
  const { cluster, run, go, calls } = setUp(['good', 'good', 'good'], '3.5.16')
  const left = [...hashes]
  const asked: string[] = []
  const members = cluster.hosts.map(({ name }) => ({
    ...desiredOf().members[0]!,
    name,
    clientUrl: `https://${name}:2379`,
  }))
  const sites = cluster.hosts.map(
    ({ name, memberId }) =>
      host(name, {
        run: (_, words) => {
          if (words.endsWith('endpoint status')) return undefined
          const isHash = words.includes('hashkv')
          asked.push(`${isHash ? 'hash' : 'preload'} ${name}`)
          const hash = (isHash && name === 'etcd-3' && left.shift()) || '7'
          if (typeof hash !== 'string') return Promise.resolve(hash)
          const header = `{"member_id":${BigInt(`0x${memberId}`)},"revision":100}`
          const reply = `{"header":${header},"hash":${hash},"compact_revision":1}`
          return Promise.resolve(ok(`[{"Endpoint":"https://${name}:2379","HashKV":${reply}}]`))
        },
      }).site,
  )
  const { hashKv } = sshDriver({
    members,
    sites,
    requestMs: 7000,
    run: { url: '', actor: '' },
    runHook: async () => false,
    turnMarkers: run.driver.turnMarkers,
    writeGap: () => undefined,
    say: () => {},
  })
  const observe: ClusterDriver['observe'] = async (queryHosts) => {
    const view = await run.driver.observe(queryHosts)
    const sized = view.members.map((member) => ({
      ...member,
      status: member.status && { ...member.status, dbSize, dbSizeInUse: dbSize },
    }))
    return { ...view, members: sized }
  }
  return { go: () => go({ hashKv, observe }), calls, asked }
}

describe("a rolling restart's comparison of the members' data", () => {
  it.each([
    ['a hash differs once', '9'],
    [
      'a member is behind for a moment',
      { code: 1, stdout: '[]', stderr: 'mvcc: required revision is a future revision' },
    ],
  ])('passes if %s', async (_, answer) => {
    expect((await rolling([answer]).go()).rolled).toHaveLength(3)
  })

  it('stops before any change if a hash keeps differing', async () => {
    const { go, calls } = rolling(['9', '9', '9'])
    expect((await failureOf(go())).facts).toMatchObject({
      why: mentioning('etcd-1 and etcd-2 hash to 7', 'etcd-3 hashes to 9'),
      next: mentioning(DIVERGED_NEXT),
    })
    expect(calls()).toEqual([])
  })

  it('stops before any change, without reporting different data, if a member returns no hash', async () => {
    const denied = { code: 1, stdout: '[]', stderr: 'etcdserver: permission denied' }
    const { go, calls } = rolling(Array(100).fill(denied))
    const { facts } = await failureOf(go())
    expect(facts.why).toEqual(mentioning('etcd-3', 'permission denied'))
    expect(facts.next).not.toContain(DIVERGED_NEXT)
    expect(calls()).toEqual([])
  })

  it.each([
    ['hashes a small database at once', 1, ['hash etcd-1', 'hash etcd-2', 'hash etcd-3']],
    [
      'preloads and hashes a large database on one member at a time',
      FAST_HASH_BYTES + 1,
      ['preload etcd-1', 'hash etcd-1', 'preload etcd-2', 'hash etcd-2', 'preload etcd-3', 'hash etcd-3'],
    ],
  ])('%s', async (_, dbSize, comparison) => {
    const { go, asked } = rolling([], dbSize)
    await go()
    expect(asked).toEqual([...comparison, ...comparison])
  })
})
