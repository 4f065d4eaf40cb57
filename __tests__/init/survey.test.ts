import { describe, expect, it } from 'vitest'
import { parseExecStart } from '../../src/etcd/unit/parse-unit.js'
import { inputsForMembers } from '../../src/init/describe.js'
import type { InputTexts } from '../../src/init/types.js'
import {
  advisedDirectories,
  directoriesToOmit,
  doSameWork,
  NEW_CLUSTER,
  withRereadSettings,
} from '../../src/init/survey.js'
import { wantedUnit } from '../../src/plan/differences/unit.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { fillUnsetInputs } from '../../src/plan/unset-inputs/retained-inputs.js'
import { deploy, readWith } from '../inputs/setting.js'
import { readyOf } from '../plan/acts.js'
import { LINE, planFor, release, RUNS, situation, three } from '../plan/adopted/service.fixture.js'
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

describe('init for a cluster that does not serve', () => {
  it('keeps the version if the repair is the same without it', () => {
    const certificates = { ...w.desired.certificates, issuerPem: w.testCa.certPem }
    const planWith = (version: string) => {
      const hosts = three({ line: `${LINE} --listen-client-urls=https://0.0.0.0:2379` }).map((host) => ({
        ...host,
        binaries: { ...host.binaries, etcdutl: host.binaries.etcd! },
        service: { ...host.service, activeState: 'activating' },
      }))
      const [desired, observed] = situation(hosts, { ...release(version), certificates })
      const now = new Date(w.now.getTime() + 3700 * 86_400_000)
      return makePlan(desired, { ...observed, cluster: undefined }, { now })
    }
    expect(readyOf(planWith(RUNS)).stages).not.toEqual([])
    expect(doSameWork(planWith(RUNS), planWith(''))).toBe(true)
    const healthyPlan = (version: string) => planFor(three({}), release(version))
    expect(doSameWork(healthyPlan('3.5.33'), healthyPlan(''))).toBe(false)
  })

  it('finds the name of a member whose process was ending when it was first read', () => {
    const hostsWith = (...argv: string[]) =>
      w.hostsOf(w.but(w.runningHost, { process: { pid: 7, exeSha256: '', argv } }))
    const facts = withRereadSettings(hostsWith('etcd'), hostsWith('etcd', '--name=node1'))
    expect(inputsForMembers(w.desired, facts, { user: 'root', port: 22 }).inputs.hosts).toContain(
      'name=node1',
    )
  })
})
