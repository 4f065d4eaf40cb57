import { describe, expect, it } from 'vitest'
import { parseExecStart } from '../../src/etcd/unit/parse-unit.js'
import type { InputTexts } from '../../src/init/types.js'
import { advisedDirectories, directoriesToOmit, NEW_CLUSTER } from '../../src/init/survey.js'
import { wantedUnit } from '../../src/plan/differences/unit.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { fillUnsetInputs } from '../../src/plan/unset-inputs/retained-inputs.js'
import { deploy, readWith } from '../inputs/setting.js'
import * as w from '../plan/fixtures.js'

const SECOND = { 'service-name': 'etcd-events', 'client-port': '2479', 'peer-port': '2480' }

const desiredWith = (texts: InputTexts) =>
  readWith({ ...deploy, hosts: '10.0.0.1,10.0.0.2,10.0.0.3', ...NEW_CLUSTER, ...texts }).desired

describe('init for a second cluster on the same hosts', () => {
  const first = desiredWith({})
  const observed = w.observedState(
    first.members.map((member) => ({
      ...w.bareHost(member),
      otherRunningEtcds: [
        { pid: 9, unit: 'etcd.service', hasOurUnit: true, argv: parseExecStart(wantedUnit(first, member))! },
      ],
    })),
  )
  const planWith = (texts: InputTexts) =>
    makePlan(fillUnsetInputs(desiredWith({ ...SECOND, ...texts }), observed), observed, { now: w.now })

  it('omits the directories of the first cluster, which unblocks the plan', () => {
    expect(directoriesToOmit(planWith({}), SECOND)).toEqual(['bin-dir', 'ca-dir'])
    const plan = planWith({ 'bin-dir': '', 'ca-dir': '' })
    expect(plan.kind === 'blocked' ? plan.findings : []).toEqual([])
    expect(directoriesToOmit(plan, SECOND)).toEqual([])
  })

  it('keeps a directory that the user has set', () => {
    const wanted = { 'bin-dir': '/usr/local/bin' }
    expect(directoriesToOmit(planWith(wanted), wanted)).toEqual(['ca-dir'])
  })
})

it('chooses a free bin-dir if the hosts have another etcdctl, unless the user has set it', () => {
  const host = w.but(w.bareHost, { foreignEntries: [{ path: '/opt/kube/bin/etcdctl', version: '3.3.1' }] })
  const plan = makePlan(w.desired, w.observedState(w.hostsOf(host)), { now: w.now })
  expect(advisedDirectories(plan, {})).toEqual({ 'bin-dir': '/opt/etcd-deploy/etcd/bin' })
  expect(advisedDirectories(plan, { 'bin-dir': '/opt/kube/bin' })).toEqual({})
})
