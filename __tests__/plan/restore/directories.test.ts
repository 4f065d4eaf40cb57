import { describe, expect, it } from 'vitest'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { planRestoredHost, restoreHostFindings } from '../../../src/plan/restore/hosts.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { situation, snapshot } from './fixtures.js'

describe('a restore while one unit has another data-dir', () => {
  const member = w.members[0]!
  const layout = { ...w.desired.layout, dataDir: '/srv/etcd' }
  const unit = w.publicFile(wantedUnit({ ...w.desired, layout }, member))
  const service = { ...w.runningHost(member).service, unit }

  it('is refused with advice on how to make the directories equal', () =>
    expect(restoreHostFindings(situation({ first: { service } }), snapshot, w.now)).toMatchObject([
      { kind: 'restore-keeps-places', next: mentioning('move-data', 'gone-members') },
    ]))

  it('replaces that unit if its member has left', () => {
    const spent = { ...service, activeState: 'inactive', mainPid: 0, unitFileState: 'disabled' }
    const left = situation({
      first: { service: spent, process: undefined, listeners: [], hasMemberData: false },
    })
    expect(restoreHostFindings(left, snapshot, w.now)).toEqual([])
    expect(planRestoredHost(left, member, w.now).unit).toContain('--data-dir=/var/lib/etcd')
  })
})
