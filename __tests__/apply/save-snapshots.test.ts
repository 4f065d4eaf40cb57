import { describe, expect, it } from 'vitest'
import type { ApplyContext } from '../../src/apply/context.js'
import { membersToQuery } from '../../src/apply/stages/save-snapshots.js'
import * as w from '../plan/fixtures.js'

const OLD = w.desired.layout.dataDir
const NEW = '/srv/etcd'

describe('the raft snapshot of a host whose unit names an old data directory', () => {
  it.each([
    ['a running member', OLD, {}],
    ['a stopped member', OLD, { process: undefined, stoppedUnitDataDirs: [OLD] }],
    ['a former member that joins again', NEW, { process: undefined, stoppedUnitDataDirs: [] }],
  ])('for %s is read from %s', (_, expected, state) => {
    const member = w.members[0]!
    const site = { member: member.name, layout: { ...w.desired.layout, dataDir: NEW } }
    const context = {
      observed: w.observedState([{ ...w.runningHost(member), hasMemberData: false, ...state }]),
      hosts: [{ member, currentMember: member, site }],
      cleanupSites: [site],
    } as unknown as ApplyContext
    expect(membersToQuery(context, [{ member: member.name }])[0]!.site.layout.dataDir).toBe(expected)
  })
})
