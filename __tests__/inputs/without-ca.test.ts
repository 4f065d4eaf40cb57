import { describe, expect, it } from 'vitest'
import { deploy, problemsIn, readWith } from './setting.js'

describe('a missing CA', () => {
  it('is reported before connecting if the SSH key is missing too', () =>
    expect(
      problemsIn({
        ...deploy,
        'ca-cert': '',
        'ca-key': '',
        'ssh-private-key': '',
        'ssh-known-hosts': '',
      }).map((problem) => problem.split(' ')[0]),
    ).toEqual(['ssh-known-hosts', 'ssh-private-key', 'ca-cert', 'ca-key']))

  it('is not reported just because another input is invalid', () =>
    expect(problemsIn({ ...deploy, 'ca-cert': '', 'ca-key': '', version: '3.5' })).toEqual([
      expect.stringMatching(/^version/),
    ]))

  it.each(['status', 'snapshots', 'plan-restart'])(
    'only causes a warning in %s if ca-key is set',
    (operation) =>
      expect(readWith({ ...deploy, operation, 'ca-cert': '' }).warnings).toContain(
        'ca-key does nothing here: ca-cert is not set',
      ),
  )
})
