import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planRestore } from '../../../src/plan/restore/restore.js'
import { findingsOf, readyOf } from '../acts.js'
import { finding } from '../findings.js'
import { CLUSTER, planOf, rows, stopped, observedCluster } from '../members/fixtures.js'
import { proven, situation } from '../restore/fixtures.js'
import * as w from '../fixtures.js'

const emptyHosts = 'items 2 and 3 of 3 are empty'
const REFUSAL = [finding('ruled-out-by-inputs', 'hosts', emptyHosts)]
const [first, third] = [w.members.slice(0, 1), w.members.slice(2)]

const onFirstHost = (observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.slice(0, 1),
  links: [],
})

describe('a hosts input with empty items', () => {
  it.each<[string, Observed, Partial<Desired>]>([
    ['create a cluster without them', onFirstHost(w.freshState), { members: first }],
    [
      `remove ${w.names[1]}, ${w.names[2]}`,
      onFirstHost(observedCluster(rows)),
      { members: first, prune: true },
    ],
    [`remove ${w.names[2]}`, observedCluster(rows), { members: w.members.slice(0, 2), leaving: third }],
  ])('blocks a deploy that would %s', (effect, observed, inputs) => {
    readyOf(planOf(observed, inputs))
    const plan = planOf(observed, { ...inputs, emptyHosts })
    expect(plan.summary).toBe(`hosts has empty items, and this run would ${effect}`)
    expect(findingsOf(plan)).toEqual(REFUSAL)
  })

  it('blocks a restore, which creates a cluster', () =>
    expect(findingsOf(planRestore(situation({ desired: { emptyHosts } }), proven, w.now))).toEqual(REFUSAL))

  it.each<[string, Observed]>([
    ['has nothing to do', observedCluster(rows)],
    ['adds a member', observedCluster(rows.slice(0, 2), w.bareHost)],
    ['replaces a member', observedCluster(rows, stopped({ clusterId: CLUSTER, memberId: 'abc' }))],
  ])('does not change a plan that %s', (_, observed) =>
    expect(planOf(observed, { emptyHosts })).toEqual(readyOf(planOf(observed))),
  )
})
