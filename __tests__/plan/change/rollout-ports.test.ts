import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { planRun } from '../../../src/plan/make-plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { findingsOf, readyOf } from '../acts.js'
import * as w from '../fixtures.js'

const withNewPort: Desired = {
  ...w.desired,
  members: w.members.map((member) => ({ ...member, clientUrl: `https://${member.address}:2479` })),
  etcd: { ...w.desired.etcd, clientPort: 2479 },
}
const planOf = (desired: Desired) => planRun(desired, w.convergedState, { now: w.now }).plan

describe('a new client port', () => {
  it('is refused with stop-after, because the members that wait would not answer at it', () =>
    expect(findingsOf(planOf({ ...withNewPort, stopAfter: 1 }))).toMatchObject([
      { kind: 'stage-cannot-pause', problem: 'cannot pause a change of addresses or ports' },
    ]))

  it('restarts every member without stop-after', () =>
    expect(membersIn(readyOf(planOf(withNewPort)).stages, 'roll').toSorted()).toEqual(w.names))
})
