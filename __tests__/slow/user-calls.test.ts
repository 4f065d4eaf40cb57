/** Runs many requests about users against a real etcd on loopback, over gRPC and with etcdctl. */
import { describe, expect, it } from 'vitest'
import { callsForUserChange } from '../../src/apply/stages/users.js'
import { type DeclaredUser, type Grant, permissionOf, roleOfUser } from '../../src/cluster/auth/users.js'
import { ALL_KEYS } from '../../src/cluster/keys/keys.js'
import { AUTH, parsePermissions } from '../../src/etcd/api/users.js'
import type { Site } from '../../src/host/site.js'
import { testLogins, tlsOfPairs } from '../../src/observe/logins.js'
import { callRunnerOn, type UserCall } from '../../src/observe/user-calls.js'
import { queryAccounts } from '../../src/observe/users.js'
import type { UserChange } from '../../src/plan/stages/users.js'
import { OpenFailure } from '../../src/ssh/host-session.js'
import { VERSION } from '../e2e/support/lab.js'
import { loopbackEtcd } from '../e2e/support/loopback-etcd.js'
import { localSession } from '../host/local-session.js'
import { siteOf } from '../host/site.js'
import { memberAt } from '../pki/members.js'

const PASSWORD = 'pä$$'
const NAMES = Array.from({ length: 18 }, (_, index) => `user-${String(index).padStart(2, '0')}`)

const grantsOf = (name: string): readonly Grant[] => [
  { right: 'read', prefix: `/${name}/a/` },
  { right: 'readwrite', prefix: `/${name}/b/` },
  { right: 'write', prefix: `/${name}/é` },
]

const change = (user: string, parts: Partial<UserChange>, password = PASSWORD): readonly UserCall[] =>
  callsForUserChange(
    { member: 'a', reason: '', user, grants: [], revokes: [], gains: [], loses: [], ...parts },
    password,
  )

const adding = (account: 'add' | 'add-with-password'): readonly UserCall[] =>
  NAMES.flatMap((name) =>
    change(name, { account, addsRole: true, grants: grantsOf(name), gains: [roleOfUser(name)] }),
  )

const prohibited = () => Promise.reject(new OpenFailure('prohibited', 'forwarding is disabled'))

/** `forward` decides about each connection that the host is asked to open. */
const start = async (forward: (open: Site['openTcp']) => Site['openTcp'] = (open) => open) => {
  const { binaries, endpoint } = await loopbackEtcd(VERSION, ['--bcrypt-cost=4'])
  const session = localSession()
  const site = {
    ...siteOf({ ...session, openTcp: forward(session.openTcp) }, { binDir: binaries }),
    login: { user: 'root', password: () => PASSWORD },
  }
  const target = { member: { ...memberAt('127.0.0.1'), name: 'a', clientUrl: endpoint }, site }
  const progress: string[] = []
  const activity = { set: (text: string) => void progress.push(text), clear: () => {} }
  const run = callRunnerOn(target, 'work', { activity })
  const permissions = async () =>
    (await run(NAMES.map((name) => AUTH.getRole(roleOfUser(name))))).map(({ stdout }) =>
      parsePermissions(stdout),
    )
  return { target, run, progress, permissions, commands: () => session.ran.length }
}

describe('many requests about users', () => {
  it.each([
    ['without a command on the host', undefined, 0],
    ['with etcdctl if sshd forbids forwarding', () => prohibited, 6],
    [
      'with etcdctl from where the connections begin to fail',
      (open: Site['openTcp']): Site['openTcp'] => {
        let opened = 0
        return (...args) => (++opened <= 2 ? open(...args) : prohibited())
      },
      4,
    ],
  ])('add the users %s, and show progress', async (_, forward, commands) => {
    const etcd = await start(forward)
    const results = await etcd.run(adding('add'))
    expect(results.map(({ code }) => code)).toEqual(Array(108).fill(0))
    expect(etcd.commands()).toBe(commands)
    expect(etcd.progress).toEqual([18, 36, 54, 72, 90, 108].map((done) => `a: work, ${done} of 108 requests`))
    expect(await etcd.permissions()).toEqual(NAMES.map((name) => grantsOf(name).map(permissionOf)))
    expect(await queryAccounts(etcd.run, [...NAMES, 'missing'])).toEqual({
      names: NAMES,
      users: NAMES.map((name) => ({ name, roles: [roleOfUser(name)] })),
    })
  })

  it('can be repeated, and revoke permissions and roles', async () => {
    const etcd = await start()
    await etcd.run(adding('add'))
    const calls = NAMES.flatMap((name) => [
      ...change(name, { addsRole: true, account: 'add', grants: [{ right: 'read', prefix: '' }] }),
      ...change(name, { revokes: grantsOf(name).map(permissionOf), loses: [roleOfUser(name)] }),
    ])
    await etcd.run(calls)
    expect(await etcd.run(calls)).toHaveLength(calls.length)
    expect(await etcd.permissions()).toEqual(NAMES.map(() => [{ right: 'read', ...ALL_KEYS }]))
    expect((await queryAccounts(etcd.run, NAMES)).users.flatMap(({ roles }) => roles)).toEqual([])
    expect(etcd.commands()).toBe(0)
  })

  it("end at the first failure, with etcdctl's error", async () => {
    const etcd = await start()
    const results = await etcd.run(adding('add').with(20, AUTH.grantRole('nobody', 'root')))
    expect(results).toHaveLength(21)
    expect(results.at(-1)).toMatchObject({ code: 1, stderr: expect.stringContaining('user name not found') })
  })

  it('find the logins with too many or too few permissions, or with another password', async () => {
    const etcd = await start()
    const [wide, narrow, other, renewed] = NAMES as [string, string, string, string]
    await etcd.run([
      ...change('root', { account: 'add-with-password', gains: ['root'] }),
      ...adding('add-with-password'),
    ])
    await etcd.run([
      ...NAMES.slice(4).flatMap((name) => change(name, { account: 'password' })),
      ...change(wide, { grants: [{ right: 'readwrite', prefix: `/${wide}/a/` }] }),
      ...change(narrow, { grants: [{ right: 'read', prefix: `/${narrow}/b/` }] }),
      ...change(other, { account: 'password' }, 'another'),
      ...change(renewed, { account: 'replace', gains: [roleOfUser(renewed)] }),
    ])
    await etcd.run([{ ...AUTH.status(), args: ['auth', 'enable'] }])
    const credentials = NAMES.map((name) => {
      const user: DeclaredUser = { name, usesPassword: true, isRoot: false, grants: grantsOf(name) }
      return { user, password: () => PASSWORD }
    })
    expect((await testLogins(etcd.target, credentials, tlsOfPairs([]))).problems).toEqual([
      `${wide}, with its password, can write /${wide}/a/etcd-deploy-trial, which should be denied`,
      `${narrow}, with its password, cannot use its keys: etcdserver: permission denied`,
      expect.stringMatching(
        `^${other}, with its password, cannot use its keys: .*invalid user ID or password`,
      ),
    ])
    // One command has enabled authentication, and one has tested the host's own login.
    expect(etcd.commands()).toBe(2)
  })
})
