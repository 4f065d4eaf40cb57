import { describe, expect, it } from 'vitest'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import { base, following, withDataDir, NEW, one, outline, planFor, REQUESTED_CHANGES } from './interrupted.js'
import { rows, observedCluster } from './fixtures.js'

describe('a member that an interrupted run has listed at its new address is restarted there', () => {
  const { members } = REQUESTED_CHANGES['new address']
  const observed = observedCluster(
    [{ ...rows[0]!, peerUrls: [members[0].peerUrl] }, ...rows.slice(1)],
    w.runningHost,
  )

  it('before any data is moved', () => {
    const asked = { ...withDataDir(NEW), members }
    const plan = planFor(asked, observed)
    expect(outline(plan)).toBe('refused: old-address-during-move')
    const [advice] = (plan.kind === 'blocked' && blockedFailure(plan).facts.advice) || []
    expect(outline(planFor(following(asked, advice!), observed))).toBe('roll 1')
  })

  it('before the others get new certificates', () => {
    const asked = { ...base, members, certificates: { ...base.certificates, sans: [one.address] } }
    const kinds = readyOf(planFor(asked, observed)).stages.map(({ kind }) => kind)
    expect(kinds).toEqual(['staging', 'roll', 'late-certificates', 'verify'])
  })
})
