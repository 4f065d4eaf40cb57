import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import { etcdLoginOf } from '../../src/inputs/etcd-login.js'
import { secretTexts } from '../../src/inputs/secrets.js'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

describe('etcd-user and etcd-password', () => {
  const login = { 'etcd-user': 'root', 'etcd-password': 'open: sesame # $1' }

  it('produce a login whose password is masked and never printed', () => {
    const inputs = readWith({ ...deploy, ...login })
    expect(etcdLoginOf(inputs)?.user).toBe('root')
    expect(etcdLoginOf(inputs)?.password()).toBe(login['etcd-password'])
    expect(inspect([inputs, etcdLoginOf(inputs)], { depth: null })).not.toContain('sesame')
    expect(secretTexts((name) => (login as Texts)[name] ?? '')).toContain(login['etcd-password'])
  })

  it('produce no login if they are omitted', () => {
    expect(etcdLoginOf(readWith(deploy))).toBeUndefined()
  })

  it.each<[Texts, RegExp]>([
    [{ 'etcd-password': 'sesame' }, /^etcd-user is empty, but etcd-password is set/],
    [{ 'etcd-user': 'root' }, /^etcd-password is empty, but etcd-user is set/],
    [
      { 'etcd-user': 'root:sesame' },
      /^etcd-user must be only the user name; set the password in etcd-password/,
    ],
    [{ ...login, 'etcd-user': 'root\nsesame' }, /^etcd-user has more than one line/],
    [{ ...login, 'etcd-password': 'open\nsesame' }, /^etcd-password has more than one line/],
  ])('refuse %j without showing the password', (texts, problem) => {
    const problems = problemsIn({ ...deploy, ...texts })
    expect(problems).toEqual([expect.stringMatching(problem)])
    expect(problems.join()).not.toContain('sesame')
  })
})
