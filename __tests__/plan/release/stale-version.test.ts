import { describe, expect, it } from 'vitest'
import { planKind } from '../../../src/plan/plan-kind.js'
import { findingsOf, readyOf } from '../acts.js'
import { planOf, running } from '../change/fixtures.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const to = (version: string) => ({ ...w.desired, release: { ...w.desired.release, version } })
const warned = (observed: ReturnType<typeof running>, version: string): readonly string[] =>
  (readyOf(planOf(observed, to(version))).warnings ?? []).filter((line) => line.startsWith('version asks'))

describe('a version input that is older than the cluster', () => {
  it('causes a warning if the members can be downgraded to it', () => {
    expect(warned(running('3.6.14', '3.6.14', '3.6.14'), '3.6.11')).toEqual([
      'version asks for etcd 3.6.11, which is older than what the members run: unless that is intended, ' +
        'set version, or the variable that it comes from, to 3.6.14, or leave it out',
    ])
  })

  it('is the first finding if the members cannot be downgraded to it', () => {
    const plan = planOf(running('3.6.14', '3.6.14', '3.6.14'), to('3.5.33'))
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)[0]).toMatchObject({
      kind: 'release-unreachable',
      next: mentioning('set version', '3.6.14', 'allow-downgrade'),
    })
  })

  it('causes no warning for an upgrade, or for the rollback of a partial upgrade', () => {
    expect(warned(running('3.6.11', '3.6.11', '3.6.11'), '3.6.14')).toEqual([])
    expect(warned(running('3.6.14', '3.6.11', '3.6.11'), '3.6.11')).toEqual([])
  })
})
