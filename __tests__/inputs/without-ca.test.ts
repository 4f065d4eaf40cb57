import { describe, expect, it } from 'vitest'
import { deploy, problemsIn, readWith } from './setting.js'

describe('the CA of a cluster that may have none', () => {
  it('is asked for at once if the SSH key has not arrived either', () =>
    expect(
      problemsIn({
        ...deploy,
        'ca-cert': '',
        'ca-key': '',
        'ssh-private-key': '',
        'ssh-known-hosts': '',
      }).map((problem) => problem.split(' ')[0]),
    ).toEqual(['ssh-known-hosts', 'ssh-private-key', 'ca-cert', 'ca-key']))

  it('is not asked for because of a slip in another input', () =>
    expect(problemsIn({ ...deploy, 'ca-cert': '', 'ca-key': '', version: '3.5' })).toEqual([
      expect.stringMatching(/^version/),
    ]))

  it.each(['status', 'snapshots', 'plan-restart'])(
    'is not asked for by %s because of a stray key',
    (operation) =>
      expect(readWith({ ...deploy, operation, 'ca-cert': '' }).warnings).toContain(
        'ca-key does nothing here: ca-cert is not set',
      ),
  )
})
