import { describe, expect, it } from 'vitest'
import type { Observed } from '../../src/cluster/observed.js'
import type { UserCall } from '../../src/observe/user-calls.js'
import { observeUnmanagedUsers, queryAuthEnabled, withObservedUsers } from '../../src/observe/users.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { statusOf } from '../engine/views.fixture.js'
import { siteOf } from '../host/site.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'

const [OLD, NEW] = ['3.4.23', '3.5.33']

/** Returns the words that both ways of reading the users send to the first member's etcdctl. */
const argumentsSent = async (observed: Observed): Promise<readonly string[][]> => {
  const sent: string[][] = []
  const run: HostSession['run'] = ({ stdin = '' }) => {
    sent.push(
      String(stdin)
        .split(/\s/)
        .map((word) => Buffer.from(word.slice(1), 'base64').toString()),
    )
    return Promise.resolve({ code: 0, stdout: '', stderr: '' })
  }
  const hosts = w.members.map((member, at) => ({
    member,
    host: observed.hosts[at]!,
    site: siteOf({ member: member.name, run }),
  }))
  await observeUnmanagedUsers(w.desired, {
    hosts,
    serving: [{ observed: hosts[0]!, status: statusOf('a', { version: NEW }) }],
    metrics: [{ peers: [], clusterVersion: undefined, hasUsers: true }],
    cluster: observed.cluster,
    clusterVersion: observed.clusterVersion,
  })
  const sites = hosts.map(({ site }) => site)
  await withObservedUsers({ ...w.desired, authentication: false }, { sites, observed }, new Map())
  return sent
}

const withSilentLastMember = (observed: Observed): Observed => ({
  ...observed,
  cluster: { ...observed.cluster!, statuses: observed.cluster!.statuses!.slice(0, 2) },
})

describe('auth status, which crashes every 3.4 member,', () => {
  it.each<[string, Observed, boolean]>([
    ['is sent if all members run 3.5', running(NEW, NEW, NEW), true],
    ['is not sent to an upgraded member while another one runs 3.4', running(NEW, OLD, OLD), false],
    ['is not sent while a 3.4 member is down', withSilentLastMember(running(NEW, NEW, OLD)), false],
    [
      'is not sent while the cluster version is 3.4',
      { ...withSilentLastMember(running(NEW, NEW, NEW)), clusterVersion: '3.4.0' },
      false,
    ],
  ])('%s', async (_, observed, isSent) =>
    expect((await argumentsSent(observed)).map((words) => words.includes('auth'))).toEqual([isSent, isSent]),
  )

  it.each([
    [true, { code: 1, stdout: '', stderr: 'etcdserver: authentication failed, invalid user ID or password' }],
    [false, { code: 0, stdout: '{}', stderr: '' }],
  ])(
    'is not needed to find that authentication is %s on members of unknown versions',
    async (isOn, result) => {
      const calls: UserCall[] = []
      expect(await queryAuthEnabled((asked) => (calls.push(...asked), Promise.resolve([result])))).toBe(isOn)
      expect(calls.map(({ args }) => args)).toEqual([['member', 'list']])
    },
  )
})
