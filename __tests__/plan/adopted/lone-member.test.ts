import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { withScheme } from '../../../src/cluster/member.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { type Plan, stepsIn } from '../../../src/plan/plan.js'
import { findingsOf, readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import { options, situation } from './plain-cluster.js'

const LOCAL = 'http://localhost:2380'

describe.each([
  ['loopback', LOCAL],
  ['its own address, after an interrupted run', withScheme(w.members[0]!.peerUrl, 'http')],
])('members added to a single member that accepts peers on loopback and is listed at %s', (_, listedAt) => {
  const planWith = (roll: Partial<Desired['roll']>): Plan => {
    const more = { 'listen-peer-urls': LOCAL, 'initial-advertise-peer-urls': LOCAL }
    const [asked, alone] = situation({}, { members: w.members.slice(0, 1), more })
    const joiners = situation({})[0].members.slice(1)
    const cluster = { ...alone.cluster!, members: [{ ...alone.cluster!.members[0]!, peerUrls: [listedAt] }] }
    return makePlan(
      { ...asked, members: [...asked.members, ...joiners], roll: { ...asked.roll, ...roll } },
      { ...alone, cluster, hosts: [...alone.hosts, ...joiners.map(w.bareHost)] },
      options,
    )
  }

  it('need allow-downtime', () => {
    expect(findingsOf(planWith({})).map(({ kind }) => kind)).toEqual(['downtime-not-allowed'])
  })

  it('join after the existing member is restarted', () => {
    const kinds = stepsIn(readyOf(planWith({ allowDowntime: true }))).flatMap(({ stages }) =>
      stages.map(({ kind }) => kind),
    )
    expect(kinds.filter((kind) => kind === 'roll' || kind === 'join')).toEqual(['roll', 'join'])
  })
})
