import { describe, expect, it } from 'vitest'
import type { AuthObserved } from '../../../src/cluster/auth/users.js'
import type { Desired } from '../../../src/cluster/desired.js'
import { type Plan, stepsIn } from '../../../src/plan/plan.js'
import { planLines } from '../../../src/report/lines.js'
import { readyOf } from '../acts.js'
import { changed } from '../change/fixtures.js'
import * as w from '../fixtures.js'
import {
  APP,
  asking,
  LOGIN,
  NAMELESS,
  NOBODY,
  ON,
  onApp,
  planOf,
  RESTART,
  seen,
  withApp,
  withCertificates,
  withoutMembersUser,
  observedWithUsers,
} from './fixtures.js'

const refusalsOf = (plan: Plan) =>
  plan.kind === 'blocked' ? [...new Set(plan.findings.map(({ kind }) => kind))] : []
const warningsOf = (plan: Plan): string =>
  stepsIn(readyOf(plan))
    .flatMap(({ warnings = [] }) => warnings)
    .join('\n')

describe.each([
  ['with', ON],
  ['without', {}],
])('the planned certificates, %s the authentication input,', (_, input) => {
  const renamed = withCertificates({ subject: [['CN', 'other']] })

  it.each<[string, Partial<Desired>, AuthObserved, string[]]>([
    ['are refused for a client without a CN or a user', NAMELESS, seen(true), ['members-name-lent']],
    [
      'are refused for a client without a CN whose user has limited permissions',
      NAMELESS,
      withApp(true),
      ['members-name-lent'],
    ],
    [
      'are refused for a client without a CN even if the members restart first',
      { ...NAMELESS, ...RESTART },
      seen(true),
      ['members-name-lent'],
    ],
    [
      "are refused for a client without a CN while the members' user still exists",
      { ...NAMELESS, ...LOGIN },
      seen(true),
      ['members-name-lent'],
    ],
    [
      "are allowed for a client without a CN once the members' user is deleted",
      { ...NAMELESS, ...LOGIN },
      withoutMembersUser(seen(true)),
      [],
    ],
    [
      'are allowed for a client without a CN that has the root role',
      NAMELESS,
      withApp(true, { roles: ['root'] }),
      [],
    ],
    ["are refused if the members' new CN has no user", renamed, seen(true), ['new-name-without-root']],
    [
      'are refused if the members lose their CN',
      withCertificates({ subject: [['O', 'a']] }),
      seen(true),
      ['new-name-without-root'],
    ],
    [
      'are allowed if the new CN has the root role',
      renamed,
      seen(true, [{ name: 'other', roles: ['root'] }]),
      [],
    ],
    [
      'are allowed with a new CN if the action logs in with a password',
      { ...renamed, ...LOGIN },
      seen(true),
      [],
    ],
  ])('%s', (_, more, users, kinds) =>
    expect(refusalsOf(planOf(observedWithUsers(users), asking('', { ...input, ...more })))).toEqual(kinds),
  )

  it('cause a warning about a missing user, which mentions denied access only if the CN is the login', () => {
    const warnings = (more: Partial<Desired>) =>
      warningsOf(
        planOf(
          observedWithUsers(withoutMembersUser(seen(true))),
          asking('', { ...input, ...LOGIN, ...more }),
        ),
      )
    expect(warnings(withCertificates({ clients: [{ name: 'app', folder: '/run/app' }] }))).toContain(
      'no such user, so the certificate gives access to no keys',
    )
    expect(warnings(NAMELESS)).toContain('no such user; add the user to users with login: password')
  })
})

describe('a deploy that does not manage users', () => {
  const unread = changed({}, { usersUnread: 'no answer within 20 s' })

  it.each([{}, RESTART])('has the same plan with and without authentication (%#)', (more) => {
    const expected = planOf(changed({}), asking('', more))
    expect(
      planOf(
        observedWithUsers(withApp(true), () => ({ hasUnverifiedUsers: true })),
        asking('', more),
      ),
    ).toEqual(expected)
    expect(planOf(unread, asking('', more))).toEqual(expected)
  })

  it('issues a certificate without a CN only if the authentication status is known', () => {
    const plans = [unread, observedWithUsers(seen(false)), changed({}), w.freshState].map((one) =>
      planOf(one, asking('', NAMELESS)),
    )
    expect(plans.map(refusalsOf)).toEqual([['users-unread'], [], [], []])
  })
})

describe("the plan's warnings about connected clients", () => {
  it.each<[string, AuthObserved, boolean]>([
    ['readwrite: /b/', withApp(true), true],
    ['readwrite: /app/a/', withApp(true), true],
    ['write: /app/', withApp(true), true],
    ['read: /app/', withApp(true, { roles: ['root'] }), true],
    ['read: /b/', seen(true, [{ name: 'app', roles: ['shared'] }], { shared: [onApp] }), true],
    ['read: /app/', withApp(true, {}, [{ ...onApp, to: '\0' }]), true],
    ['read: /app/', withApp(true, {}, [{ ...onApp, from: '/b', to: '' }]), true],
    ['read: /app/', withApp(true, {}, [{ ...onApp, to: '' }]), false],
    ['read: /app/', withApp(true), false],
    ['read: /', withApp(true), false],
    ["read: '*'", withApp(true, { roles: ['root'] }), false],
    ['root: true', withApp(true), false],
    ['read: /b/', withApp(false), false],
  ])('cover open watches only if read access is lost (%#: %s)', (rights, users, warns) =>
    expect(
      /from app, but watches.*restart/.test(
        warningsOf(planOf(observedWithUsers(users), asking(`app: { ${rights} }`))),
      ),
    ).toBe(warns),
  )

  it('cover open watches when authentication is enabled, unless the cluster is new', () => {
    expect(warningsOf(planOf(observedWithUsers(NOBODY), asking(APP, ON)))).toContain(
      'watches that were opened',
    )
    expect(warningsOf(planOf(w.freshState, asking(APP, ON)))).not.toContain('watches that were opened')
  })

  it.each([
    ['read: /app/', 'read on /app/, and loses write on /app/'],
    ['write: /app/', 'write on /app/, and loses read on /app/'],
    ['read: /app/, write: /', 'write on /, read on /app/'],
  ])('list the lost permissions when readwrite becomes %s', (rights, text) =>
    expect(planLines(planOf(observedWithUsers(withApp(true)), asking(`app: { ${rights} }`)))).toContain(
      `  ~ change the user app: it gets ${text}`,
    ),
  )

  it.each<[string, AuthObserved, boolean]>([
    ['jwt,priv-key=/a,sign-method=RS256', seen(true), true],
    ['jwt,priv-key=/a,sign-method=RS256', withApp(true), false],
    ['jwt,priv-key=/a,sign-method=RS256', seen(false), false],
    ['simple', seen(true), false],
  ])('say that a new user invalidates tokens only if they are JWT (%#)', (value, users, isInvalidated) => {
    const etcd = { ...w.desired.etcd, args: [{ name: 'auth-token', value }] }
    const text = planLines(planOf(observedWithUsers(users), asking(APP, { etcd }))).join('\n')
    expect(/clients will notice: .*tokens of all users/.test(text)).toBe(isInvalidated)
  })
})
