import { expect, it, test } from 'vitest'
import { keysBehind } from '../../bench/doors.js'
import { readWish } from '../../bench/wish.js'

it('is short unless told', () => {
  expect(readWish([], {})).toEqual({
    cases: ['fresh', 'nothing', 'health', 'roll'],
    changes: ['add', 'remove', 'repair'],
    restore: true,
    members: [3],
    rtts: [],
    databaseMb: 0,
    rounds: 5,
    against: undefined,
    write: false,
  })
})

it('is long where that is asked for, and what the environment says wins', () => {
  const env = {
    BENCH_MEMBERS: '5, 1',
    BENCH_ROUNDS: '2',
    BENCH_AGAINST: '/other',
    BENCH_CASES: 'roll fresh add',
  }
  expect(readWish(['--long', '--write'], env)).toEqual({
    cases: ['fresh', 'roll'],
    changes: ['add'],
    restore: false,
    members: [1, 5],
    rtts: [0, 50, 100],
    databaseMb: 2000,
    rounds: 2,
    against: '/other',
    write: true,
  })
})

test.each<[readonly string[], Record<string, string>, string]>([
  [['--lnog'], {}, 'not --lnog'],
  [['--write'], {}, '--write needs --long'],
  [[], { BENCH_MEMBERS: '3 x' }, 'BENCH_MEMBERS: "x" is no number'],
])('refuses %j %j', (args, env, said) => {
  expect(() => readWish(args, env)).toThrow(said)
})

it('knows a host behind a door by the keys of the host', () => {
  const known = 'a,10.0.0.11 ssh-ed25519 AAAA\n10.0.0.1 ssh-ed25519 BBBB\n10.0.0.11 ssh-rsa CCCC\n'
  expect(keysBehind(known, '10.0.0.11', 4022)).toBe(
    '[127.0.0.1]:4022 ssh-ed25519 AAAA\n[127.0.0.1]:4022 ssh-rsa CCCC',
  )
  expect(() => keysBehind(known, '10.0.0.2', 4022)).toThrow('no key of 10.0.0.2')
})
