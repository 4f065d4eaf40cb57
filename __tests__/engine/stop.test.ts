import { describe, expect, it } from 'vitest'
import { ROLL_RULES } from '../../src/engine/engine.js'
import type { RollPolicy, RollWorld } from '../../src/engine/port.js'
import { cancelledBefore, rollFailure } from '../../src/engine/stop.js'
import { createState } from '../../src/engine/work.js'

const member = (name: string, unconfirmed: boolean, roll = true) => ({
  name,
  unconfirmed,
  roll,
  votes: true,
  version: '3.5.30',
})

const workOn = (...members: readonly ReturnType<typeof member>[]) =>
  createState(
    { members, clusterId: 'abc', quotaBytes: undefined, minorUpgrade: false },
    {} as RollPolicy,
    { now: () => 0 } as RollWorld,
    new AbortController().signal,
    ROLL_RULES,
    {},
  )

describe('what a roll that stopped says of its members', () => {
  it('does not call one untouched that an earlier run left unconfirmed: its host may have reverted it meanwhile', () => {
    const work = workOn(member('etcd-1', true), member('etcd-2', false), member('etcd-3', false, false))
    const failure = cancelledBefore(work, 'the rolling restart began')
    expect(failure.result.untouched).toEqual(['etcd-2'])
    expect(failure.message).toContain(
      'no member was updated, still unconfirmed from an earlier run: etcd-1, not touched: etcd-2; run again',
    )
  })

  it('names it once only where it was reverted, or is the one in hand', () => {
    const work = workOn(member('etcd-1', true), member('etcd-2', true))
    work.revertedLeftovers.push('etcd-1')
    const { message, result } = rollFailure(work, { what: 'it failed', member: 'etcd-2', inHand: true })
    expect(message).not.toContain('still unconfirmed')
    expect(message).toContain('reverted because an earlier run left it unconfirmed: etcd-1')
    expect(result.untouched).toEqual([])
  })
})
