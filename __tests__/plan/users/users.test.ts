import { describe, expect, it } from 'vitest'
import { callsOfChange } from '../../../src/apply/stages/users.js'
import type { UserSeen, UsersSeen } from '../../../src/cluster/auth/users.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { trialsOf } from '../../../src/observe/logins.js'
import { allStages, type Plan, stepsIn } from '../../../src/plan/plan.js'
import { planLines } from '../../../src/report/lines.js'
import { decideNextStep } from '../../../src/run/deploy/decide.js'
import type { Run } from '../../../src/run/run.js'
import { findingsOf, readyOf } from '../acts.js'
import { changed, running } from '../change/worlds.js'
import { expectWording } from '../findings.js'
import * as w from '../world.js'
import {
  APP,
  asking,
  declared,
  LOGIN,
  NAMELESS,
  NOBODY,
  ON,
  onApp,
  OWN,
  planOf,
  RESTART,
  seen,
  WITH_PASSWORD,
  withApp,
  withoutMembersUser,
  world,
} from './worlds.js'

/** The stages of each step, and in place of the stage `users` its calls of etcdctl. */
const workOf = (plan: Plan): readonly string[] =>
  allStages(readyOf(plan)).flatMap((stage) =>
    stage.kind === 'users'
      ? stage.items.flatMap((item) =>
          callsOfChange(item, 'x').map(({ words }) => words.filter((word) => word !== '--').join(' ')),
        )
      : stage.kind === 'verify'
        ? []
        : stage.kind,
  )

const TYPED = '--interactive=false app'

describe('the difference', () => {
  it.each<[string, Desired, UsersSeen, readonly string[]]>([
    ['nothing differs', asking(APP, ON), withApp(true), []],
    ['the password is the same', asking(WITH_PASSWORD, ON), withApp(true, { password: 'same' }), []],
    ['no password can be compared, as it is off', asking(WITH_PASSWORD), withApp(false), []],
    ['it stays on if the input is omitted', asking(APP), withApp(true), []],
    [
      'other roles give the same rights',
      asking(APP),
      seen(true, [{ name: 'app', roles: ['r', 'w'] }], {
        r: [{ ...onApp, right: 'read' }],
        w: [{ ...onApp, right: 'write' }],
      }),
      [],
    ],
    [
      'a user is added while it is off',
      asking(APP),
      NOBODY,
      [
        'role add etcd-deploy:app',
        'role grant-permission --prefix etcd-deploy:app readwrite /app/',
        'user add --no-password app',
        'user grant-role app etcd-deploy:app',
      ],
    ],
    [
      'the switch needs root and the name of the members',
      asking('', ON),
      NOBODY,
      [
        'user add --no-password root',
        'user grant-role root root',
        'user add --no-password etcd',
        'user grant-role etcd root',
        'authentication',
        'logins',
      ],
    ],
    [
      'the switch gives etcd-user its password',
      asking('', { ...ON, etcdUser: 'root' }),
      seen(false),
      [
        'user delete root',
        'user add --interactive=false root',
        'user grant-role root root',
        'authentication',
        'logins',
      ],
    ],
    [
      'a password is set before the switch',
      asking(WITH_PASSWORD, { ...ON, ...LOGIN }),
      withoutMembersUser(withApp(false)),
      [
        'user delete root',
        'user add --interactive=false root',
        'user grant-role root root',
        'user delete app',
        `user add ${TYPED}`,
        'user grant-role app etcd-deploy:app',
        'authentication',
        'logins',
      ],
    ],
    [
      'a password differs',
      asking(WITH_PASSWORD),
      withApp(true, { password: 'different' }),
      [`user passwd ${TYPED}`, 'logins'],
    ],
    ['a password is not known', asking(WITH_PASSWORD), withApp(true), [`user passwd ${TYPED}`, 'logins']],
    [
      'a user takes no password',
      asking(WITH_PASSWORD, LOGIN),
      withoutMembersUser(withApp(true, { password: 'none' })),
      ['user delete app', `user add ${TYPED}`, 'user grant-role app etcd-deploy:app', 'logins'],
    ],
    [
      'rights are given before others are taken',
      asking('app: { read: [/app/, /b/] }'),
      withApp(true, { roles: ['etcd-deploy:app', 'root'] }, [
        onApp,
        { right: 'read', from: '\0', to: '\0' },
        { right: 'read', from: '/b/', to: '' },
        { right: 'read', from: 'k', to: '\0' },
      ]),
      [
        'role grant-permission --prefix etcd-deploy:app read /app/',
        'role grant-permission --prefix etcd-deploy:app read /b/',
        'role revoke-permission --prefix etcd-deploy:app ',
        'role revoke-permission etcd-deploy:app /b/',
        'role revoke-permission --from-key etcd-deploy:app k',
        'user revoke-role app root',
        'logins',
      ],
    ],
    ['it is switched off', asking(APP, { authentication: false }), withApp(true), ['authentication']],
  ])('%s', (_, desired, users, work) => expect(workOf(planOf(world(users), desired))).toEqual(work))

  it('is worded', () => {
    const users = seen(false, [
      { name: 'app', roles: ['shared'] },
      { name: 'other', roles: [] },
    ])
    const desired = asking(`${WITH_PASSWORD}\napi: { read: '*' }`, { ...ON, ...LOGIN })
    expect(planLines(planOf(world(withoutMembersUser(users)), desired)).join('\n')).toMatchInlineSnapshot(`
      "change cluster cdf818194e3a8c32: add 1 user, change 2 users, enable authentication
        Restarts: none
        clients will notice: once authentication is enabled, only users are served; a client with a password must log in, and a call that is under way may fail once
          check all 3 members: every endpoint is healthy, and all hold the same data
        ~ change the user root: this action logs in as it, with etcd-password; its password is set, because etcd cannot compare it while authentication is off
        ~ add the user api: it logs in with a certificate; it gets read on all keys
        ~ change the user app: its password is set, because etcd cannot compare it while authentication is off; it gets readwrite on /app/, and loses the role shared
        ~ enable authentication: a timer on etcd-10.0.0.1 disables it again, unless all logins work
          test the logins on all 3 members: api, app, this action: each has its declared permissions, and no more
        note: users that are not in the input users are left as they are: other"
    `)
  })
})

describe("the members' name, which the gateway lends out", () => {
  const same = withApp(true, { password: 'same' })
  const withEtcd = (more: Partial<Desired['etcd']>) => ({ ...ON, etcd: { ...w.desired.etcd, ...more } })
  const noGateway = withEtcd({ args: [{ name: 'enable-grpc-gateway', value: 'false' }] })
  const asRoot = {
    ...ON,
    ...LOGIN,
    certificates: { ...w.desired.certificates, subject: [['CN', 'root']] as const },
  }

  it.each<[string, Desired, UsersSeen, RegExp]>([
    ['it becomes a user', asking(WITH_PASSWORD, ON), NOBODY, /^refused: set etcd-user to root, and [^;]*$/],
    [
      'it is left over',
      asking(WITH_PASSWORD, { ...ON, ...LOGIN }),
      seen(false),
      /^refused: delete etcd with/,
    ],
    [
      'it is declared',
      asking(`${WITH_PASSWORD}\netcd: { root: true }`, { ...ON, ...LOGIN }),
      NOBODY,
      /^refused: take etcd out of users$/,
    ],
    ['it is root', asking(WITH_PASSWORD, asRoot), NOBODY, /^refused: first give the members another CN/],
    [
      'a password is added',
      asking(WITH_PASSWORD),
      seen(true),
      /^refused: deploy only a further.*then delete etcd/,
    ],
    ['the advised user is added', asking('admin: { root: true, login: password }'), seen(true), /^$/],
    ['it is so already', asking(WITH_PASSWORD), same, /^whoever has a certificate.*make it etcd-user/],
    ['a password changes', asking(WITH_PASSWORD), withApp(true), /^whoever has a certificate/],
    [
      'only on loopback',
      asking(APP, withEtcd({ localHttpListener: true })),
      NOBODY,
      /^whoever reaches.*on loopback/,
    ],
    ['it is no user', asking(WITH_PASSWORD, { ...ON, ...LOGIN }), NOBODY, /^$/],
    ['the gateway is off', asking(WITH_PASSWORD, noGateway), NOBODY, /^$/],
    ['all certificates have a name', asking(APP, ON), NOBODY, /^$/],
  ])('%s', (_, desired, users, expected) => {
    const plan = planOf(world(users), desired)
    const said =
      plan.kind === 'blocked'
        ? plan.findings.map(({ next }) => `refused: ${next}`)
        : stepsIn(plan).flatMap(({ warnings = [] }) => warnings.filter((one) => one.includes('lends')))
    expect(said.join('\n')).toMatch(expected)
  })
})

it.each(['Patroni from before', 'a gRPC client'])('warns only at a switch with passwords: %s', (start) => {
  const warns = (desired: Desired, users: UsersSeen) =>
    readyOf(planOf(world(users), desired)).warnings?.some((one) => one.startsWith(start)) === true
  expect(warns(asking(WITH_PASSWORD, { ...ON, ...LOGIN }), NOBODY)).toBe(true)
  expect(warns(asking(WITH_PASSWORD, ON), withApp(true))).toBe(false)
  expect(warns(asking(APP, ON), NOBODY)).toBe(false)
})

describe('a run', () => {
  const kindsIn = (plan: Plan) =>
    stepsIn(readyOf(plan)).map(({ stages }) => stages.map(({ kind }) => kind).join(' '))

  it('sets users up after all restarts, and as a part of a bootstrap', () => {
    expect(kindsIn(planOf(world(NOBODY), asking(APP, { ...ON, ...RESTART })))).toEqual([
      'staging roll verify',
      'verify users authentication logins',
    ])
    expect(kindsIn(planOf(world(withApp(true)), asking(APP, RESTART)))).toEqual(['staging roll verify'])
    expect(kindsIn(planOf(w.freshWorld, asking(APP, ON)))).toEqual([
      expect.stringMatching(/bootstrap.*verify confirm users authentication logins$/),
    ])
  })

  it.each<[string, Desired, string[]]>([
    ['the same', asking(APP, ON), ['revert-authentication', 'verify authentication logins']],
    ['none', w.desired, ['revert-authentication']],
  ])('undoes an unproven switch first, with %s of the inputs', (_, desired, kinds) => {
    const observed = world(withApp(true), () => ({ unprovenSwitch: w.cluster.clusterId }))
    expect(kindsIn(planOf(observed, desired))).toEqual(kinds)
  })

  it('undoes it also if it is locked out, and not in another cluster', () => {
    const dataOf = { clusterId: 'abc', memberId: '1' }
    const silent = w.names.map((member) => ({ member, reason: 'etcdserver: user name is empty' }))
    const outdated = (unprovenSwitch: string) =>
      readyOf(planOf(changed({ 0: () => ({ dataOf, unprovenSwitch }) }, { cluster: undefined, silent })))
        .stages
    expect(outdated('abc')).toMatchObject([{ kind: 'revert-authentication', items: [{ isOutdated: false }] }])
    expect(outdated('def')).toMatchObject([{ items: [{ isOutdated: true }] }])
  })

  it('tries the logins that an earlier run has not seen work', () =>
    expect(
      kindsIn(
        planOf(
          world(withApp(true), () => ({ unprovenUsers: true })),
          asking(APP),
        ),
      ),
    ).toEqual(['verify logins']))
})

describe('an approval', () => {
  const decide = (desired: Desired, observed: Observed): string => {
    const ci = { info: () => {}, warning: () => {} }
    const run = { ci, inputs: { desired }, given: desired, progress: {}, startedAt: w.now } as unknown as Run
    decideNextStep(run, observed)
    return run.progress.planDigest!
  }
  const closed = (more: Partial<UserSeen> = {}) => world(withoutMembersUser(withApp(true, more)))
  const blind = decide(asking(WITH_PASSWORD, { ...LOGIN, mode: 'plan' }), closed())

  it.each(['same', 'different', 'none'] as const)(
    'without the passwords covers one that is %s',
    (password) => {
      const deploy = () =>
        decide(asking(WITH_PASSWORD, { ...LOGIN, expectPlan: blind }), closed({ password }))
      expect(deploy).not.toThrow()
    },
  )

  it('covers no password that it has seen to be the same, and no other rights', () => {
    const expectPlan = decide(asking(WITH_PASSWORD), world(withApp(true, { password: 'same' })))
    const differs = world(withApp(true, { password: 'different' }))
    expect(() => decide(asking(WITH_PASSWORD, { expectPlan }), differs)).toThrow('expect-plan')
    const wider = asking('app: { readwrite: /, login: password }', { ...LOGIN, expectPlan: blind })
    expect(() => decide(wider, differs)).toThrow('expect-plan')
  })

  it('covers the users of a later step', () => {
    const digests = [APP, 'app: { read: /app/ }'].map((users) =>
      decide(asking(users, RESTART), world(NOBODY)),
    )
    expect(new Set(digests).size).toBe(2)
  })
})

describe('a refusal', () => {
  const subject = { ...w.desired.certificates, subject: [['CN', 'other']] as const }
  const CASES: [string, Desired, Observed][] = [
    ['user-is-the-action', asking('etcd: { read: /a/ }'), world(seen(true))],
    ['no-login-of-action', asking('', ON), world({ ...NOBODY, withOtherPair: [w.names[0]!] })],
    ['new-name-without-root', asking('', { ...ON, certificates: subject }), world(seen(true))],
    [
      'user-takes-no-password',
      asking('root: { root: true, login: password }'),
      world({ ...seen(true), users: [{ ...OWN[0]!, password: 'none' }, OWN[1]!] }),
    ],
    [
      'release-before-users',
      asking(APP, { release: { ...w.desired.release, version: '3.5.5' } }),
      { ...running('3.5.5', '3.5.5', '3.5.5'), users: NOBODY },
    ],
    ['members-name-lent', asking(WITH_PASSWORD, ON), world(NOBODY)],
    ['members-name-lent', asking('', NAMELESS), world(seen(true))],
    ['users-unread', asking(APP), changed({}, { usersUnread: 'no answer within 20 s' })],
  ]

  it.each(CASES)('%s', (kind, desired, observed) =>
    expect(new Set(findingsOf(planOf(observed, desired)).map((found) => found.kind))).toEqual(
      new Set([kind]),
    ),
  )

  it('is worded', () =>
    expectWording(
      'users',
      CASES.flatMap(([, desired, observed]) => findingsOf(planOf(observed, desired))),
    ))

  it('is not made for a new name that has the role root', () => {
    const users = seen(true, [{ name: 'other', roles: ['root'] }])
    expect(planOf(world(users), asking('', { ...ON, certificates: subject })).kind).toBe('ready')
  })
})

it.each([
  ['a: { root: true }', ['may use the permissions of the role root']],
  ["a: { readwrite: '*' }", ['may use its keys']],
  [
    'a: { read: /r/, write: /w/ }',
    ['may use its keys', 'not read /w/etcd-deploy-trial', 'not write /r/etcd-deploy-trial'],
  ],
  [
    'a: { readwrite: / }\nb: { read: /b/ }',
    ['may use its keys', 'not read ~etcd-deploy-trial', 'not write ~etcd-deploy-trial'],
  ],
  [
    'a: { readwrite: /a/ }\nb: { read: /b/ }',
    ['may use its keys', 'not read /b/etcd-deploy-trial', 'not write /b/etcd-deploy-trial'],
  ],
])('the trials of %j', (text, expected) => {
  const users = declared(text)
  expect(
    trialsOf(users[0]!, users).map(({ isAllowed, what }) => `${isAllowed ? 'may' : 'not'} ${what}`),
  ).toEqual(expected)
})
