import { expect, it } from 'vitest'
import { keepingFlags, ofMember, partsOf, settingFlags } from '../../src/cluster/member-sentence.js'
import { describeFinding } from '../../src/plan/blocked.js'
import { aboutMembers } from '../../src/plan/plan.js'

const ADVICE = settingFlags(['max-txn-ops'], 'raise that limit in etcd-args')

it('a warning that is built from a finding keeps the flags of its advice', () => {
  const finding = { kind: 'near-quota', about: aboutMembers('m1'), problem: 'is full', next: ADVICE } as const
  const warning = keepingFlags`the run will stop: ${describeFinding(finding)}`
  expect(warning).toBe('the run will stop: m1: is full (raise that limit in etcd-args)')
  expect(partsOf(warning).flags).toEqual(['max-txn-ops'])
})

it('advice to set etcd-args without a named flag differs from no such advice', () => {
  const advised = (clause: string) => partsOf(keepingFlags`first ${clause}`).flags
  expect([advised(settingFlags([], 'move them to etcd-args')), advised('wait')]).toEqual([[], undefined])
})

it("a host's text that quotes our advice is not treated as advice", () => {
  expect(partsOf(ofMember('m1', `its unit says "${ADVICE}"`)).flags).toBeUndefined()
})
