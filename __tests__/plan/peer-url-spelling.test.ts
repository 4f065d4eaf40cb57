import { describe, expect, it } from 'vitest'
import { isUnitOfCluster } from '../../src/plan/members/membership-change.js'
import { findSurvivors } from '../../src/plan/state/survivors.js'
import * as w from './fixtures.js'

const members = w.members.map((member, at) => ({ ...member, peerUrl: `https://[fd00::${at + 1}]:2380` }))
const listed = w.cluster.members.map((row, at) => ({
  ...row,
  name: `listed-${at}`,
  peerUrls: [`https://[FD00:0:0:0:0:0:0:${at + 1}]:2380`],
}))

describe('a member that is listed with another spelling of its peer URL', () => {
  it('is reported under its name in hosts when the quorum lacks it', () => {
    const of = { clusterId: w.cluster.clusterId, memberId: listed[0]!.id }
    const observed = w.observedState([], { offlineData: [{ member: w.names[0]!, of, members: listed }] })
    expect(findSurvivors({ members }, observed)?.missing).toEqual(w.names.slice(1))
  })

  it('still identifies a unit with that peer URL as part of the cluster', () => {
    const unit = w.publicFile(
      `[Service]\nExecStart=/usr/bin/etcd --initial-cluster=a=${members[0]!.peerUrl}\n`,
    )
    const host = w.butService(w.readyHost, { unit })(w.members[1]!)
    expect(isUnitOfCluster(host, { ...w.cluster, members: listed })).toBe(true)
  })
})
