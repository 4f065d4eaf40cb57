import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { type Plan, stepsIn } from '../../../src/plan/plan.js'
import { planRestore } from '../../../src/plan/restore/restore.js'
import { membersWithNewCertificate } from '../../../src/plan/stages/planners.js'
import { memberAt } from '../../pki/members.js'
import { findingsOf, readyOf } from '../acts.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { observedCluster, rows, stopped } from '../members/fixtures.js'
import { holding, OLD_ID, proven, situation } from '../restore/fixtures.js'
import { asking, begun, observedOf, old, plannedFrom, young } from '../steps/rotation.js'

const both = young + old
const trustingBoth = (host: HostObserved): HostObserved => ({
  ...host,
  ...w.files({ ca: w.publicFile(both) })(host),
})
const eachHost = (observed: Observed, change: (host: HostObserved) => HostObserved): Observed => ({
  ...observed,
  hosts: observed.hosts.map(change),
})
const paused = eachHost(observedOf(begun), trustingBoth)

const planOf = (desired: Desired, observed: Observed): Plan => plannedFrom(desired, observed).plan
const renewedBy = (plan: Plan) =>
  stepsIn(readyOf(plan)).flatMap(({ stages }) => membersWithNewCertificate(stages))
const kindsOf = (plan: Plan) => [...new Set(findingsOf(plan).map(({ kind }) => kind))]

describe('with both CAs in ca-cert and the key of the new one', () => {
  const desired = asking('pause', { caPem: both })

  it('a deploy keeps the certificates, and warns that the rotation is paused', () => {
    const plan = planOf(desired, paused)
    expect(planKind(plan)).toBe('none')
    expect(readyOf(plan).warnings).toMatchInlineSnapshot(`
      [
        "the CA rotation pauses: members keep their certificates, which are not renewed, because new ones would come from another CA (CN=other). Have every client trust that CA too, then set ca-rotation to finish",
      ]
    `)
  })

  it('a deploy keeps even certificates that differ from the inputs', () =>
    expect(renewedBy(planOf(asking('pause', { caPem: both, sans: ['a.example'] }), paused))).toEqual([]))

  it('ca-rotation: finish renews them, notes which clients are affected, and drops no CA', () => {
    const plan = planOf(asking('finish', { caPem: both }), paused)
    expect(renewedBy(plan).toSorted()).toEqual(w.names)
    expect(readyOf(plan).stages.map(({ kind }) => kind)).not.toContain('roll')
    expect(readyOf(plan).notes).toEqual([mentioning('clients that do not trust', 'CN=other')])
    expect(readyOf(plan).warnings).toBeUndefined()
  })

  it('a member without a certificate gets one', () => {
    const lacking = eachHost(paused, (host) =>
      host.member === w.names[0] ? { ...host, ...w.files({ certificate: undefined })(host) } : host,
    )
    expect(renewedBy(planOf(desired, lacking))).toEqual([w.names[0]])
  })

  it('a member that has lost its data keeps its certificate', () => {
    const plan = planOf(desired, eachHost(observedCluster(rows, stopped()), trustingBoth))
    expect(readyOf(plan).stages.map(({ kind }) => kind)).toContain('join')
    expect(renewedBy(plan)).toEqual([])
  })

  it('a restore keeps the certificates', () => {
    const all: typeof w.bareHost = (member) => trustingBoth(holding(OLD_ID)(member))
    const before = situation({ all, desired: { certificates: desired.certificates } })
    expect(renewedBy(planRestore(before, proven, w.now))).toEqual([])
  })
})

it.each([
  ['only the new CA', young],
  ['both CAs', both],
])('a new address, which needs a new certificate, waits for finish with %s in ca-cert', (_, caPem) => {
  const members = [...w.members.slice(0, 2), { ...memberAt('10.0.0.9'), name: w.names[2]! }]
  const observed = eachHost(paused, (host) => ({
    ...host,
    dataIdentity: { clusterId: OLD_ID, memberId: rows[w.names.indexOf(host.member)]!.id },
  }))
  const plan = planOf({ ...asking('pause', { caPem, sans: ['10.0.0.3'] }), members }, observed)
  expect(kindsOf(plan)).toEqual(['new-address-not-in-certificate'])
})

describe('a rotation in a ca-dir that Kubernetes shares', () => {
  const OWN_DIR = '/etc/etcd-deploy/etcd'
  const shared = (observed: Observed): Observed =>
    eachHost(observed, (host) => ({ ...host, kubernetesCertificates: ['/etc/kubernetes/ssl/kubelet.pem'] }))

  /** Plans a run that also sets `ca-dir`, so that the hosts are observed at their old and new paths. */
  const movingTo = (desired: Desired, observed: Observed): Plan => {
    const moving = eachHost(shared(observed), (host) => ({
      ...host,
      adopted: {
        layout: w.desired.layout,
        units: [{ path: '/etc/systemd/system/etcd.service', unitText: host.service.unit!.text }],
        program: { path: `${w.desired.layout.binDir}/etcd`, version: '3.6.14' },
        override: {},
        peerCaPem: host.files.ca!.text,
      },
      destination: { ...host, kubernetesCertificates: [], files: w.bareHost(w.members[0]!).files },
    }))
    return planOf({ ...desired, layout: { ...desired.layout, caDir: OWN_DIR } }, moving)
  }

  it.each([
    ['begin', 'pause', young, observedOf(begun)],
    ['begin with both CAs in ca-cert', 'pause', both, observedOf(begun)],
    ['finish', 'finish', young, paused],
  ] as const)('cannot %s there, and the advice is another ca-dir', (_, rotation, caPem, observed) => {
    const plan = planOf(asking(rotation, { caPem }), shared(observed))
    expect(kindsOf(plan)).toEqual(['ca-file-shared'])
    expect(findingsOf(plan)[0]?.next).toContain(OWN_DIR)
  })

  it('that has not begun moves with the previous CA first', () => {
    const [finding] = findingsOf(movingTo(asking('pause'), observedOf(begun)))
    expect(finding).toMatchObject({
      kind: 'layout-with-other-ca',
      advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true },
    })
    expect(movingTo(w.desired, observedOf(begun)).kind).toBe('ready')
  })

  it('that is paused moves and finishes in one run, without the old key', () => {
    const steps = stepsIn(readyOf(movingTo(asking('finish'), paused)))
    expect(steps.map(({ caStep }) => caStep)).toEqual([undefined, 'drop'])
  })

  it.each([
    ['only the new CA', young],
    ['both CAs', both],
  ])('that is paused does not move to certificates of the new CA, with %s in ca-cert', (_, caPem) => {
    const findings = findingsOf(movingTo(asking('pause', { caPem }), paused))
    expect(findings).toHaveLength(3)
    expect(findings[0]).toMatchObject({
      kind: 'layout-with-other-ca',
      next: mentioning('ca-rotation to finish'),
    })
  })

  it('that is paused moves with the old key, and stays paused', () => {
    const { certificates, ...rest } = asking('pause', { caPem: both })
    const plan = movingTo({ ...rest, certificates: { ...certificates, issuerPem: old } }, paused)
    expect(stepsIn(readyOf(plan))).toHaveLength(1)
  })
})
