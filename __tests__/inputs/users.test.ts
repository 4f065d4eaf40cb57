import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import { describePermissions } from '../../src/cluster/auth/users.js'
import { parseClustersFile } from '../../src/inputs/clusters-file.js'
import { secretTexts } from '../../src/inputs/secrets.js'
import { parseUsers } from '../../src/inputs/users.js'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

const usersIn = (users: string) => readWith({ ...deploy, operation: 'plan', users }).desired.users ?? []

describe('the users input', () => {
  it.each([
    ['a: { readwrite: [/a/] }', 'readwrite on /a/'],
    ['a:\r\n  read:\r\n  - /b/\r\n  - /a/\r\n  write: /c/', 'read on /a/, read on /b/, write on /c/'],
    ['a: { read: /a/, write: /a/ }', 'readwrite on /a/'],
    ['a:\n  read: /a/, /b/', 'read on /a/, read on /b/'],
    ['a:\n  read: |\n    /a/\n    /b/ # shared', 'read on /a/, read on /b/'],
    ["a: { read: ['/cn=a,ou=b/'] }", 'read on /cn=a,ou=b/'],
    [`a: { read: ['["/a /b"]'] }`, 'read on /a /b'],
    ["a: { read: '*' }", 'read on all keys'],
    ['a: { read: [007, /é/] }', 'read on /é/, read on 007'],
    ['{"a": {"root": true}}', 'the role root'],
  ])('parses %j as the permissions "%s"', (text, rights) =>
    expect(usersIn(text).map(describePermissions)).toEqual([rights]),
  )

  it('sorts users by name, and defaults to certificate login', () =>
    expect(usersIn('b: { root: true, login: password }\nsystem:a: { root: true }')).toMatchObject([
      { name: 'b', usesPassword: true },
      { name: 'system:a', usesPassword: false },
    ]))

  const many = (n: number, entry: (at: number) => string) => Array.from({ length: n }, (_, at) => entry(at))
  it.each([
    ['app', 'is not a mapping'],
    ['- a: { root: true }', 'is not a mapping'],
    ['a:\n\tread: /a/', 'in its line 2 is indented with a tab'],
    ['a: { root: true }\na: { root: true }', 'repeats the key of line 1'],
    ['a:', '"a" has no permissions'],
    ['a: { login: password }', 'has no permissions'],
    ['a: { root: true, raed: /a/ }', 'has a key that is not one of read'],
    ['a: { root: true, password: sesame }', 'belongs in user-passwords'],
    ['a: { root: true, login: sesame }', 'neither certificate nor password'],
    ['a: { root: yes }', 'neither true nor false'],
    ['a: { root: true, read: /a/ }', 'allows everything'],
    ['root: { read: /a/ }', 'must have root: true'],
    ['"-a": { root: true }', 'is not a valid user name'],
    ['a:b: { root: true, login: password }', 'has a colon'],
    ["a: { read: [''] }", 'an empty prefix'],
    ['a: { read: [] }', 'an empty prefix or none'],
    ['a:\n  read:', 'an empty prefix or none'],
    ['a: { read: [/a/*] }', 'ends with a star'],
    ['a: { read: /a/ /b/ }', 'one prefix or several'],
    ['a:\n  read: a/,b', 'one prefix or several'],
    ['a: { read: { x: y } }', 'a mapping instead of prefixes'],
    ['a: { read: ["/a\\0b/"] }', 'an invisible character'],
    [`a: { read: /${'a/'.repeat(300)} }`, 'more than 512 bytes'],
    [`a: { read: [${many(101, (at) => `/${at}/`).join()}] }`, 'more than 100 prefixes'],
    [many(101, (at) => `u${at}: { root: true }`).join('\n'), 'at most 100'],
    [`# ${'a '.repeat(40_000)}`, 'longer than 64 KiB'],
  ])('rejects invalid text with one specific error (case %#): %.40j', (users, words) => {
    const problems = problemsIn({ ...deploy, operation: 'plan', users })
    expect(problems).toEqual([expect.stringContaining(words)])
    expect(problems.join()).not.toContain('sesame')
  })

  it('can be a YAML mapping in etcd-clusters.yml, unlike other inputs', () => {
    const text = 'a: { read: [/a/, "1, 2"], login: password }'
    const { clusters, problems } = parseClustersFile('f', `clusters:\n  c:\n    users:\n      ${text}`)
    expect(problems).toEqual([])
    expect(parseUsers(clusters[0]!.values.get('users')!.text)).toEqual(parseUsers(text))
    expect(parseClustersFile('f', 'clusters: { c: { hosts: { a: b } } }').problems).toHaveLength(1)
  })

  it('is ignored with a warning by a backup', () => {
    const inputs = readWith({
      ...deploy,
      operation: 'backup',
      users: 'a: { root: true }',
      authentication: 'true',
    })
    expect(inputs.desired).not.toHaveProperty('users')
    expect(inputs.desired).not.toHaveProperty('authentication')
    expect(inputs.warnings.filter((warning) => warning.includes('does nothing here'))).toHaveLength(2)
  })
})

describe('user-passwords', () => {
  const users = 'a: { root: true, login: password }\nb: { root: true }'
  const login = { 'etcd-user': 'a', 'etcd-password': 'sesame' }

  it('are masked one by one, and never printed', () => {
    const texts: Texts = { users, 'user-passwords': '# ours\r\n\r\n a = ses=a#me \r\nold=other' }
    const inputs = readWith({ ...deploy, ...texts })
    expect(inputs.secrets.userPasswords.get('a')).toBe('ses=a#me')
    expect(inputs.warnings).toContainEqual(expect.stringContaining('line 4 is not used'))
    expect(inspect(inputs, { depth: null })).not.toContain('a#me')
    expect(secretTexts((name) => texts[name] ?? '')).toEqual(expect.arrayContaining(['ses=a#me', 'other']))
  })

  it.each<[string, Texts]>([
    ['a plan', { operation: 'plan' }],
    ['etcd-user', login],
    ['a health check', { operation: 'health' }],
  ])('are not needed for %s', (_, texts) => expect(problemsIn({ ...deploy, users, ...texts })).toEqual([]))

  it.each<[string, string, Texts?]>([
    ['', 'is empty, but a must have one'],
    ['c=sesame', 'has no line for a', { operation: 'plan' }],
    ['a=x\nsesame', 'in its line 2 is not NAME=PASSWORD'],
    ['a=', 'is not NAME=PASSWORD'],
    ['a=sesame\na=sesame', 'repeats the name'],
    ['a=x\nb=sesame', 'logs in with a certificate'],
    ['a="sesame"', 'has quotes'],
    ['a=sesame # comment', 'contains whitespace'],
    ['a=sesame\u200b', 'invisible character'],
    [`a=${'sesame'.repeat(13)}`, 'more than 72 bytes'],
    ['a=sesame2', 'lock this action out; to change it, log in as a second user', login],
    ['a=x', 'must have root: true and login: password', { ...login, 'etcd-user': 'b' }],
    ['', 'contains whitespace', { ...login, 'etcd-password': 'open sesame' }],
    [`a=x${'\n#'.repeat(1000)}`, 'more than 1000 lines'],
  ])('are rejected if they are %.30j, with the error "%s"', (passwords, words, more = {}) => {
    const problems = problemsIn({ ...deploy, users, 'user-passwords': passwords, ...more })
    expect(problems).toEqual([expect.stringContaining(words)])
    expect(problems.join()).not.toContain('sesame')
  })
})

describe('client-certificates', () => {
  const texts = {
    ...deploy,
    operation: 'health',
    users: 'a: { root: true, login: password }\nb: { root: true }',
  }

  it('have no CN for a user with a password', () =>
    expect(
      readWith({ ...texts, 'client-certificates': 'a=/run/a\nb=/run/b' }).desired.certificates.clients,
    ).toEqual([
      { name: 'a', folder: '/run/a', usesPassword: true },
      { name: 'b', folder: '/run/b' },
    ]))

  it.each(['a=/run/a login=certificate', 'b=/run/b login=password'])(
    'may not contradict the login method in users: %s',
    (line) =>
      expect(problemsIn({ ...texts, 'client-certificates': line })).toEqual([
        expect.stringContaining('a login that differs'),
      ]),
  )
})

it('the error for a prefix in users that ends with a star suggests two spellings that both work', () => {
  const withPrefix = (item: string) => parseUsers(`{"c": {"readwrite": [${item}]}}`)
  expect(withPrefix('"/a/*"')).toMatchObject({
    errors: [{ rule: expect.stringMatching(/remove the star.* write '\["PREFIX\*"\]'/) as string }],
  })
  expect(withPrefix('"/a/"')).toMatchObject({ value: [{ grants: [{ prefix: '/a/' }] }] })
  expect(withPrefix(`'["/a/*"]'`)).toMatchObject({ value: [{ grants: [{ prefix: '/a/*' }] }] })
})
