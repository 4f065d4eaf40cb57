import { describe, expect, it } from 'vitest'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { readyOf } from '../acts.js'
import * as w from '../world.js'
import { base, following, inFolder, NEW, one, outline, planFor, WISHES } from './interrupted.js'
import { rows, worldOf } from './worlds.js'

describe('a member that an interrupted run has listed at its new address is restarted there', () => {
  const { members } = WISHES['new address']
  const world = worldOf([{ ...rows[0]!, peerUrls: [members[0].peerUrl] }, ...rows.slice(1)], w.runningHost)

  it('before any data is moved', () => {
    const asked = { ...inFolder(NEW), members }
    const plan = planFor(asked, world)
    expect(outline(plan)).toBe('refused: old-address-during-move')
    const [advice] = (plan.kind === 'blocked' && blockedFailure(plan).facts.advice) || []
    expect(outline(planFor(following(asked, advice!), world))).toBe('roll 1')
  })

  it('before the others get new certificates', () => {
    const asked = { ...base, members, certificates: { ...base.certificates, sans: [one.address] } }
    const kinds = readyOf(planFor(asked, world)).stages.map(({ kind }) => kind)
    expect(kinds).toEqual(['staging', 'roll', 'late-certificates', 'verify'])
  })
})
