import { describe, expect, it } from 'vitest'
import { callsForUserChange } from '../../../src/apply/stages/users.js'
import type { UserObserved, AuthObserved } from '../../../src/cluster/auth/users.js'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { renderMessage } from '../../../src/message.js'
import { accessChecksFor } from '../../../src/observe/logins.js'
import { allStages, type Plan, stepsIn } from '../../../src/plan/plan.js'
import { planLines } from '../../../src/report/lines.js'
import { decideNextStep } from '../../../src/run/deploy/decide.js'
import type { Run } from '../../../src/run/run.js'
import { requestOf } from '../../request.fixture.js'
import { findingsOf, readyOf } from '../acts.js'
import { changed, running } from '../change/fixtures.js'
import { expectWording } from '../findings.js'
import * as w from '../fixtures.js'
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
  observedWithUsers,
} from './fixtures.js'

/** The stages of each step, with the stage `users` replaced by its etcdctl calls. */
const workOf = (plan: Plan): readonly string[] =>
  allStages(readyOf(plan)).flatMap((stage) =>
    stage.kind === 'users'
      ? stage.items.flatMap((item) =>
          callsForUserChange(item, 'x').map(({ args }) => args.filter((word) => word !== '--').join(' ')),
        )
      : stage.kind === 'verify'
        ? []
        : stage.kind,
  )

const TYPED = '--interactive=false app'

describe('the planned changes to users and authentication', () => {
  it.each<[string, Desired, AuthObserved, readonly string[]]>([
    ['are empty if nothing differs', asking(APP, ON), withApp(true), []],
    [
      'are empty if the password is the same',
      asking(WITH_PASSWORD, ON),
      withApp(true, { password: 'same' }),
      [],
    ],
    [
      'are empty if the password cannot be compared because authentication is disabled',
      asking(WITH_PASSWORD),
      withApp(false),
      [],
    ],
    ['leave authentication enabled if the input is omitted', asking(APP), withApp(true), []],
    [
      'are empty if other roles give the same permissions',
      asking(APP),
      seen(true, [{ name: 'app', roles: ['r', 'w'] }], {
        r: [{ ...onApp, right: 'read' }],
        w: [{ ...onApp, right: 'write' }],
      }),
      [],
    ],
    [
      'add a user while authentication is disabled',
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
      "add root and the members' user before enabling authentication",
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
      'set the password of etcd-user before enabling authentication',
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
      'set the passwords of users before enabling authentication',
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
      'change a password that differs',
      asking(WITH_PASSWORD),
      withApp(true, { password: 'different' }),
      [`user passwd ${TYPED}`, 'logins'],
    ],
    [
      'set a password that could not be compared',
      asking(WITH_PASSWORD),
      withApp(true),
      [`user passwd ${TYPED}`, 'logins'],
    ],
    [
      're-create a user that was created without a password',
      asking(WITH_PASSWORD, LOGIN),
      withoutMembersUser(withApp(true, { password: 'none' })),
      ['user delete app', `user add ${TYPED}`, 'user grant-role app etcd-deploy:app', 'logins'],
    ],
    [
      'grant new permissions before revoking old ones',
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
    [
      'disable authentication on request',
      asking(APP, { authentication: false }),
      withApp(true),
      ['authentication'],
    ],
  ])('%s', (_, desired, users, work) =>
    expect(workOf(planOf(observedWithUsers(users), desired))).toEqual(work),
  )

  it('have the expected wording', () => {
    const users = seen(false, [
      { name: 'app', roles: ['shared'] },
      { name: 'other', roles: [] },
    ])
    const desired = asking(`${WITH_PASSWORD}\napi: { read: '*' }`, { ...ON, ...LOGIN })
    expect(planLines(planOf(observedWithUsers(withoutMembersUser(users)), desired)).join('\n'))
      .toMatchInlineSnapshot(`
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

describe("the members' certificate CN as an etcd user, whose permissions JSON gateway callers get,", () => {
  const same = withApp(true, { password: 'same' })
  const withEtcd = (more: Partial<Desired['etcd']>) => ({ ...ON, etcd: { ...w.desired.etcd, ...more } })
  const noGateway = withEtcd({ args: [{ name: 'enable-grpc-gateway', value: 'false' }] })
  const asRoot = {
    ...ON,
    ...LOGIN,
    certificates: { ...w.desired.certificates, subject: [['CN', 'root']] as const },
  }

  it.each<[string, Desired, AuthObserved, RegExp]>([
    [
      'is refused as a new user if password users exist',
      asking(WITH_PASSWORD, ON),
      NOBODY,
      /^refused: set etcd-user to root, and [^;]*$/,
    ],
    [
      'is refused as a leftover user when authentication is enabled',
      asking(WITH_PASSWORD, { ...ON, ...LOGIN }),
      seen(false),
      /^refused: delete etcd with/,
    ],
    [
      'is refused as a declared user',
      asking(`${WITH_PASSWORD}\netcd: { root: true }`, { ...ON, ...LOGIN }),
      NOBODY,
      /^refused: take etcd out of users$/,
    ],
    [
      'is refused if it is root',
      asking(WITH_PASSWORD, asRoot),
      NOBODY,
      /^refused: first give the members another CN/,
    ],
    [
      'blocks adding a password user while it is a user',
      asking(WITH_PASSWORD),
      seen(true),
      /^refused: deploy only a further.*then delete etcd/,
    ],
    [
      'does not block adding the advised root user with a password',
      asking('admin: { root: true, login: password }'),
      seen(true),
      /^$/,
    ],
    [
      'causes only a warning if the cluster already has this problem',
      asking(WITH_PASSWORD),
      same,
      /^whoever has a certificate.*make it etcd-user/,
    ],
    [
      'causes only a warning if a password changes',
      asking(WITH_PASSWORD),
      withApp(true),
      /^whoever has a certificate/,
    ],
    [
      'causes a warning about the plain HTTP listener on loopback',
      asking(APP, withEtcd({ localHttpListener: true })),
      NOBODY,
      /^whoever reaches.*on loopback/,
    ],
    ['is harmless if it is not a user', asking(WITH_PASSWORD, { ...ON, ...LOGIN }), NOBODY, /^$/],
    ['is harmless if the gateway is disabled', asking(WITH_PASSWORD, noGateway), NOBODY, /^$/],
    ['is harmless if all users log in with certificates', asking(APP, ON), NOBODY, /^$/],
  ])('%s', (_, desired, users, expected) => {
    const plan = planOf(observedWithUsers(users), desired)
    const said =
      plan.kind === 'blocked'
        ? plan.findings.map(({ next }) => `refused: ${next}`)
        : stepsIn(plan).flatMap(({ warnings = [] }) =>
            warnings.map(renderMessage).filter((one) => one.includes('lends')),
          )
    expect(said.join('\n')).toMatch(expected)
  })
})

it.each(['Patroni from before', 'a gRPC client'])(
  'the warning that starts with "%s" appears only when authentication is being enabled with password users',
  (start) => {
    const warns = (desired: Desired, users: AuthObserved) =>
      readyOf(planOf(observedWithUsers(users), desired)).warnings?.some((one) => one.startsWith(start)) ===
      true
    expect(warns(asking(WITH_PASSWORD, { ...ON, ...LOGIN }), NOBODY)).toBe(true)
    expect(warns(asking(WITH_PASSWORD, ON), withApp(true))).toBe(false)
    expect(warns(asking(APP, ON), NOBODY)).toBe(false)
  },
)

describe('a run that manages users', () => {
  const kindsIn = (plan: Plan) =>
    stepsIn(readyOf(plan)).map(({ stages }) => stages.map(({ kind }) => kind).join(' '))

  it('sets up users after all restarts, and as part of a bootstrap', () => {
    expect(kindsIn(planOf(observedWithUsers(NOBODY), asking(APP, { ...ON, ...RESTART })))).toEqual([
      'staging roll verify',
      'verify users authentication logins',
    ])
    expect(kindsIn(planOf(observedWithUsers(withApp(true)), asking(APP, RESTART)))).toEqual([
      'staging roll verify',
    ])
    expect(kindsIn(planOf(w.freshState, asking(APP, ON)))).toEqual([
      expect.stringMatching(/bootstrap.*verify confirm users authentication logins$/),
    ])
  })

  it.each<[string, Desired, string[]]>([
    ['the same inputs', asking(APP, ON), ['revert-authentication', 'verify authentication logins']],
    ['no user inputs', w.desired, ['revert-authentication']],
  ])('first rolls back an unverified enabling of authentication, with %s', (_, desired, kinds) => {
    const observed = observedWithUsers(withApp(true), () => ({
      unverifiedAuthClusterId: w.cluster.clusterId,
    }))
    expect(kindsIn(planOf(observed, desired))).toEqual(kinds)
  })

  it('disables authentication that an earlier run enabled but never verified, even if etcd refuses its login, and only for the same cluster', () => {
    const dataOf = { clusterId: 'abc', memberId: '1' }
    const silent = w.names.map((member) => ({ member, reason: 'etcdserver: user name is empty' }))
    const outdated = (unprovenSwitch: string) =>
      readyOf(
        planOf(
          changed(
            { 0: () => ({ dataIdentity: dataOf, unverifiedAuthClusterId: unprovenSwitch }) },
            { cluster: undefined, silentMembers: silent },
          ),
        ),
      ).stages
    expect(outdated('abc')).toMatchObject([{ kind: 'revert-authentication', items: [{ isOutdated: false }] }])
    expect(outdated('def')).toMatchObject([{ items: [{ isOutdated: true }] }])
  })

  it('tests the logins that an earlier run did not verify', () =>
    expect(
      kindsIn(
        planOf(
          observedWithUsers(withApp(true), () => ({ hasUnverifiedUsers: true })),
          asking(APP),
        ),
      ),
    ).toEqual(['verify logins']))
})

describe('the approval of a plan with users', () => {
  const decide = (desired: Desired, observed: Observed): string => {
    const ci = { info: () => {}, warning: () => {} }
    const run = {
      ci,
      desired,
      inputs: { request: requestOf(desired) },
      progress: {},
      startedAt: w.now,
    } as unknown as Run
    decideNextStep(run, observed)
    return run.progress.planDigest!
  }
  const closed = (more: Partial<UserObserved> = {}) =>
    observedWithUsers(withoutMembersUser(withApp(true, more)))
  const blind = decide(asking(WITH_PASSWORD, { ...LOGIN, mode: 'plan' }), closed())

  it.each(['same', 'different', 'none'] as const)(
    "made without the passwords stays valid if the user's current password is: %s",
    (password) => {
      const deploy = () =>
        decide(asking(WITH_PASSWORD, { ...LOGIN, expectPlan: blind }), closed({ password }))
      expect(deploy).not.toThrow()
    },
  )

  it('does not cover a password that was the same at planning time, or other permissions', () => {
    const expectPlan = decide(asking(WITH_PASSWORD), observedWithUsers(withApp(true, { password: 'same' })))
    const differs = observedWithUsers(withApp(true, { password: 'different' }))
    expect(() => decide(asking(WITH_PASSWORD, { expectPlan }), differs)).toThrow('expect-plan')
    const wider = asking('app: { readwrite: /, login: password }', { ...LOGIN, expectPlan: blind })
    expect(() => decide(wider, differs)).toThrow('expect-plan')
  })

  it('covers the users of a later step', () => {
    const digests = [APP, 'app: { read: /app/ }'].map((users) =>
      decide(asking(users, RESTART), observedWithUsers(NOBODY)),
    )
    expect(new Set(digests).size).toBe(2)
  })
})

describe('a change of users', () => {
  const subject = { ...w.desired.certificates, subject: [['CN', 'other']] as const }
  const CASES: [string, Desired, Observed][] = [
    ['user-is-the-action', asking('etcd: { read: /a/ }'), observedWithUsers(seen(true))],
    ['no-login-of-action', asking('', ON), observedWithUsers({ ...NOBODY, withOtherPair: [w.names[0]!] })],
    ['new-name-without-root', asking('', { ...ON, certificates: subject }), observedWithUsers(seen(true))],
    [
      'user-takes-no-password',
      asking('root: { root: true, login: password }'),
      observedWithUsers({ ...seen(true), users: [{ ...OWN[0]!, password: 'none' }, OWN[1]!] }),
    ],
    [
      'release-before-users',
      asking(APP, { release: { ...w.desired.release, version: '3.5.5' } }),
      { ...running('3.5.5', '3.5.5', '3.5.5'), users: NOBODY },
    ],
    ['members-name-lent', asking(WITH_PASSWORD, ON), observedWithUsers(NOBODY)],
    ['members-name-lent', asking('', NAMELESS), observedWithUsers(seen(true))],
    ['users-unread', asking(APP), changed({}, { usersUnread: 'no answer within 20 s' })],
  ]

  it.each(CASES)('is refused with the problem kind %s', (kind, desired, observed) =>
    expect(new Set(findingsOf(planOf(observed, desired)).map((found) => found.kind))).toEqual(
      new Set([kind]),
    ),
  )

  it('has the expected wording for its refusals', () =>
    expectWording(
      'users',
      CASES.flatMap(([, desired, observed]) => findingsOf(planOf(observed, desired))),
    ))

  it('is not refused for a new CN that has the root role', () => {
    const users = seen(true, [{ name: 'other', roles: ['root'] }])
    expect(planOf(observedWithUsers(users), asking('', { ...ON, certificates: subject })).kind).toBe('ready')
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
])('the expected read and write tests verify the permissions of the users %j', (text, expected) => {
  const users = declared(text)
  expect(
    accessChecksFor(users[0]!, users).map(
      ({ isAllowed, action }) => `${isAllowed ? 'may' : 'not'} ${action}`,
    ),
  ).toEqual(expected)
})
