import { describe, expect, it } from 'vitest'
import { clusterNamed } from '../../src/cluster/observed.js'
import { readyOf } from '../plan/acts.js'
import { changed, cluster, planOf, unit } from '../plan/change/fixtures.js'

describe('referring to a cluster in messages', () => {
  it.each([
    ['8149bcdbc6aad324', 'cluster 8149bcdbc6aad324'],
    ['', 'a cluster of unknown id'],
    [undefined, 'a cluster of unknown id'],
  ])('describes the ID %j as %s', (id, named) => expect(clusterNamed(id)).toBe(named))

  const unknown = { cluster: { ...cluster, clusterId: '' } }
  it('produces a readable plan summary if the ID is unknown', () => {
    expect(planOf(changed({}, unknown)).summary).toMatch(
      /^nothing to change: a cluster of unknown id already has /,
    )
    const plan = planOf(changed({ 1: unit('--snapshot-count=50000', '--snapshot-count=1') }, unknown))
    expect(plan.summary).toMatch(/^change the cluster: /)
    expect(readyOf(plan).clusterId).toBeUndefined()
  })
})
