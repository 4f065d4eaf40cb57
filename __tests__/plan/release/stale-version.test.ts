import { describe, expect, it } from 'vitest'
import { planKind } from '../../../src/plan/plan-kind.js'
import { findingsOf, readyOf } from '../acts.js'
import { planOf, running } from '../change/worlds.js'
import { mentioning } from '../findings.js'
import * as w from '../world.js'

const to = (version: string) => ({ ...w.desired, release: { ...w.desired.release, version } })
const warned = (observed: ReturnType<typeof running>, version: string): readonly string[] =>
  (readyOf(planOf(observed, to(version))).warnings ?? []).filter((line) => line.startsWith('version asks'))

describe('a version that was left behind by an upgrade', () => {
  it('is warned of where the members can go back to it', () => {
    expect(warned(running('3.6.14', '3.6.14', '3.6.14'), '3.6.11')).toEqual([
      'version asks for etcd 3.6.11, which is older than what the members run: unless that is intended, ' +
        'set version, or the variable that it comes from, to 3.6.14, or leave it out',
    ])
  })

  it('is what a refusal names first where they cannot', () => {
    const plan = planOf(running('3.6.14', '3.6.14', '3.6.14'), to('3.5.33'))
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)[0]).toMatchObject({
      kind: 'release-unreachable',
      next: mentioning('set version', '3.6.14', 'allow-downgrade'),
    })
  })

  it('is none where an upgrade is under way, or taken back', () => {
    expect(warned(running('3.6.11', '3.6.11', '3.6.11'), '3.6.14')).toEqual([])
    expect(warned(running('3.6.14', '3.6.11', '3.6.11'), '3.6.11')).toEqual([])
  })
})
