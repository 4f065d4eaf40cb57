import { describe, expect, it } from 'vitest'
import type { DesiredState } from '../../campaign/desired-state.js'
import { checkNotFinal, checkStage, type MemberStatus } from '../../campaign/paused-rollout.js'

const [OLD, PATCH, MINOR] = ['3.5.30', '3.5.33', '3.6.15']

const paused = (version: string, limit: string, members = [1, 2, 3]): DesiredState => ({
  members,
  leaving: [],
  pausedFrom: OLD,
  inputs: { version, 'stop-after': limit },
})

/** An empty version stands for a listed member that does not answer. */
const running = (...versions: readonly string[]): readonly MemberStatus[] => {
  const listed = versions.map((_, index) => BigInt(index + 1))
  return versions.flatMap((version, index) =>
    version ? { host: index + 1, id: listed[index]!, version, listed } : [],
  )
}

describe('the checker of the point of no return', () => {
  it.for([
    ['upgraded', running(MINOR, MINOR, MINOR)],
    ['removed', running(MINOR, MINOR)],
  ] as const)('reports that the last old member was %s', ([, statuses]) =>
    expect(() => checkNotFinal(paused(MINOR, 'all-but-one'), statuses)).toThrow('became final'),
  )

  it.for([
    ['an old member that runs', paused(MINOR, 'all-but-one'), running(MINOR, MINOR, OLD)],
    ['a listed member that is down', paused(MINOR, 'all-but-one'), running(MINOR, MINOR, '')],
    ['a cluster that is down', paused(MINOR, '1'), running('', '', '')],
    ['a patch upgrade', paused(PATCH, '1'), running(PATCH, PATCH, PATCH)],
    ['a limit that includes every member', paused(MINOR, '1', [1]), running(MINOR)],
  ] as const)('accepts %s', ([, desired, statuses]) =>
    expect(() => checkNotFinal(desired, statuses)).not.toThrow(),
  )
})

describe('the checker of a stage', () => {
  const result = (remaining: number, changesHosts = false) => ({
    remaining: Array<string>(remaining).fill('member'),
    changesHosts,
  })

  it('returns the hosts that are held back', () => {
    expect(checkStage(paused(MINOR, '1'), running(OLD, MINOR, OLD), result(2))).toEqual([1, 3])
    expect(checkStage(paused(PATCH, 'all-but-one'), running(PATCH, PATCH, OLD), result(1))).toEqual([3])
  })

  it.for([
    ['exceeds its limit', running(PATCH, PATCH, OLD), result(1), 'than stop-after allows'],
    [
      'exceeds its limit while hosts change',
      running(PATCH, PATCH, OLD),
      result(1, true),
      'than stop-after allows',
    ],
    ['changes every member', running(PATCH, PATCH, PATCH), result(0), 'than stop-after allows'],
    ['changes no member', running(OLD, OLD, OLD), result(3), 'not what was asked for'],
    ['has a wrong output', running(PATCH, OLD, OLD), result(1), 'remaining: [member]'],
  ] as const)('reports a stage that %s', ([, statuses, stage, message]) =>
    expect(() => checkStage(paused(PATCH, '1'), statuses, stage)).toThrow(message),
  )

  it('lets the loss of the last old member complete a patch upgrade, but not a minor one', () => {
    const check = (version: string) =>
      checkStage(paused(version, 'all-but-one'), running(version, version, version), result(0, true))
    expect(check(PATCH)).toEqual([])
    expect(() => check(MINOR)).toThrow('became final')
  })
})
