import { describe, expect, it } from 'vitest'
import { type Desired, type Layout, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import type { FileFact } from '../../../src/cluster/facts/files.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { filesByRole } from '../../../src/host/parse-facts.js'
import { hasReusableCaFile } from '../../../src/plan/checks/file-ownership.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { planRestore } from '../../../src/plan/restore/restore.js'
import { planResumedRestore } from '../../../src/plan/restore/resume.js'
import { blockedOf, findingsOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { advice, expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'
import { observedCluster, rows } from '../members/fixtures.js'
import { stopped, withoutQuorum } from '../recovery/fixtures.js'
import * as restore from '../restore/fixtures.js'

type Build = (member: Member) => HostObserved

const KIND = 'file-in-the-way'
const THIRD = w.names[2]!
const CA = '/etc/kubernetes/ssl/ca.pem'
const ETCDCTL = '/opt/kube/bin/etcdctl'
const FREE_CA_DIR = '/etc/etcd-deploy/etcd'
const FREE_BIN_DIR = '/opt/etcd-deploy/etcd/bin'
const [ourCa, theirCa] = [w.testCa.certPem, w.otherCa.certPem]

const changing =
  (build: Build, change: (host: HostObserved) => Partial<HostObserved>): Build =>
  (member) => ({ ...build(member), ...change(build(member)) })

const withCa = (text: string, more: Partial<FileFact> = {}, build: Build = w.bareHost): Build =>
  changing(build, w.files({ ca: { ...w.publicFile(text), ...more } }))

const withEntry = (path: string, version = '', build: Build = w.bareHost): Build =>
  w.but(build, { foreignEntries: [{ path, version }] })

const kubernetesNode = withEntry(ETCDCTL, '3.5.9', withCa(theirCa))

const planOf = (observed: Observed, more: Partial<Desired> = {}): Plan =>
  makePlan({ ...w.desired, ...more }, observed, { now: w.now })

const bootstrap = (third: Build, more: Partial<Desired> = {}): Plan =>
  planOf(w.observedState(w.hostsOf(w.bareHost, w.bareHost, third)), {
    etcd: { ...w.desired.etcd, clusterState: 'new' },
    ...more,
  })

const join = (third: Build, more: Partial<Desired> = {}): Plan =>
  planOf(observedCluster(rows.slice(0, 2), third), more)

const replace = (third: Build): Plan => planOf(observedCluster(rows, third))

const rebuild = (third: Build): Plan =>
  planOf(withoutQuorum(stopped, w.bareHost, third), {
    forceNewCluster: { member: w.names[0]!, clusterId: w.cluster.clusterId, gone: [] },
  })

const restoreTo = (others: Build, third: Build): Plan =>
  planRestore(
    { ...restore.situation(), observed: w.observedState(w.hostsOf(others, others, third)) },
    restore.proven,
    w.now,
  )

const resumeRestore = (third: Build): Plan =>
  planResumedRestore(
    {
      ...restore.interrupted(['committed', 'committed', 'committed']),
      observed: w.observedState(w.hostsOf(w.readyHost, w.readyHost, third)),
    },
    restore.record('committed'),
    w.now,
  )

/** The host was reinstalled, but has kept its data disk. */
const restartFromData = (third: Build): Plan =>
  planOf(
    observedCluster(
      rows,
      changing(third, () => ({
        hasMemberData: true,
        userExists: true,
        dataDir: w.runningHost(w.members[2]!).dataDir,
        dataIdentity: { clusterId: w.cluster.clusterId, memberId: rows[2]!.id },
      })),
    ),
  )

const at = (layout: Partial<Layout>): Partial<Desired> => ({ layout: { ...w.desired.layout, ...layout } })

/** Moves a running cluster from /old/bin and /old/ssl to the default paths. */
const move = (third: Build): Plan => {
  const layout = { ...w.desired.layout, binDir: '/old/bin', caDir: '/old/ssl' }
  const observed = running('3.6.14', '3.6.14', '3.6.14')
  const hosts = w.members.map((member, index): HostObserved => {
    const host = w.runningHost(member)
    const unitText = wantedUnit({ ...w.desired, layout }, member)
    const { ca, serverCertificate: certificate, serverKey: key } = host.files
    const files = filesByRole(layout, (label) => {
      const { path, ...file } = { ca, certificate, key }[label]!
      return file
    })
    return {
      ...host,
      files,
      service: { ...host.service, unit: w.publicFile(unitText) },
      destination: (index === 2 ? third : w.bareHost)(member),
      adopted: {
        layout,
        units: [{ path: '/etc/systemd/system/etcd.service', unitText }],
        program: { path: '/old/bin/etcd', version: '3.6.14' },
        override: {},
        peerCaPem: ourCa,
      },
    }
  })
  return planOf({ ...observed, hosts }, { migrateLayout: true })
}

const ROUTES = {
  'a first deploy': bootstrap,
  'a join': join,
  'a replacement': replace,
  'a rebuild after a lost quorum': rebuild,
  'a restore to blank hosts': (third: Build) => restoreTo(w.bareHost, third),
  'a restore over a cluster': (third: Build) => restoreTo(restore.holding(restore.OLD_ID), third),
  'a resumed restore': resumeRestore,
  'a restart from a data disk': restartFromData,
}

const expectReady = (plan: Plan): void => {
  expect(findingsOf(plan)).toEqual([])
  expect(plan.kind).toBe('ready')
}

describe.each(Object.entries(ROUTES))('%s', (_, plan) => {
  it("is refused with a list of all of another program's files", () => {
    expect(findingsOf(plan(kubernetesNode))).toEqual([
      finding(KIND, THIRD, CA, 'CN=other'),
      finding(KIND, THIRD, ETCDCTL, '3.5.9'),
    ])
  })

  it('shares a CA file that has the certificates of ca-cert', () => expectReady(plan(withCa(ourCa))))
})

describe('a file at one of the paths', () => {
  const theirPair = changing(
    withCa(ourCa),
    w.files({ certificate: w.publicFile(theirCa), key: { mode: '600', owner: 'root', text: '' } }),
  )
  const CONFLICTS: Readonly<Record<string, readonly [Build, ...paths: string[]]>> = {
    'a bundle with more CAs': [withCa(ourCa + theirCa), CA],
    'an unreadable CA file': [withCa(''), CA],
    'the same CA in a private file': [withCa(ourCa, { mode: '600' }), CA],
    "the same CA in another user's file": [withCa(ourCa, { owner: 'kube' }), CA],
    'the same CA in a file that all can change': [withCa(ourCa, { mode: '666' }), CA],
    'a dangling link for the CA': [withEntry(CA), CA],
    'a certificate and key': [theirPair, 'etcd.pem', 'etcd-key.pem'],
    'only a key': [changing(w.bareHost, w.key({})), 'etcd-key.pem'],
    'a tool of unknown version': [withEntry(ETCDCTL), ETCDCTL],
    'a unit that starts something else': [
      w.butService(w.bareHost, { loadState: 'loaded', unit: w.publicFile('[Service]\nType=oneshot\n') }),
      '/etc/systemd/system/etcd.service',
    ],
    "a package's unit": [w.butService(w.bareHost, { loadState: 'loaded' }), 'would override'],
  }

  it.each(Object.entries(CONFLICTS))('is a conflict if it is %s', (_, [host, ...paths]) => {
    expect(findingsOf(bootstrap(host))).toEqual(paths.map((path) => finding(KIND, THIRD, path)))
  })

  it('stays as it is if it has the same certificates in other bytes', () => {
    const host = withCa(`# Kubernetes\r\n${ourCa.replaceAll('\n', '\r\n')}`, { mode: '444' })
    expectReady(bootstrap(host))
    expect(hasReusableCaFile(w.desired.layout, ourCa, host(w.members[0]!))).toBe(true)
  })

  it('is no conflict if it is a tool of the same version, unless the run goes on to upgrade it', () => {
    const host = withEntry(ETCDCTL, '3.6.14')
    expectReady(join(host))
    const release = { ...w.desired.release, version: '3.6.15' }
    expect(findingsOf(join(host, { release }))).toEqual([finding(KIND, THIRD, ETCDCTL, '3.6.15')])
  })

  it('keeps a replacement from taking over a shared data directory', () => {
    const holding = (...entries: string[]) =>
      changing(w.bareHost, ({ binDir }) => ({ dataDir: { ...binDir, empty: false, entries } }))
    expect(findingsOf(replace(holding('postgres')))).toEqual([
      finding(KIND, THIRD, '/var/lib/etcd', 'postgres'),
    ])
    expectReady(replace(holding('member')))
  })

  it('blocks a move to a new bin-dir or ca-dir', () => {
    expect(findingsOf(move(withEntry(ETCDCTL, '3.5.9', theirPair)))).toEqual([
      advice(KIND, THIRD, `set ca-dir to ${FREE_CA_DIR}`),
      advice(KIND, THIRD, `set ca-dir to ${FREE_CA_DIR}`),
      advice(KIND, THIRD, `set bin-dir to ${FREE_BIN_DIR}`),
    ])
    expectReady(move(withCa(ourCa)))
  })

  it('has the expected wording', () =>
    expectWording('foreign-files', [
      ...Object.values(CONFLICTS).flatMap(([host]) => blockedOf(bootstrap(host)).findings),
      ...Object.values(ROUTES).flatMap((plan) => blockedOf(plan(withCa(theirCa))).findings),
    ]))
})

describe('the advised run', () => {
  const set = { 'ca-dir': FREE_CA_DIR, 'bin-dir': FREE_BIN_DIR }
  const adviceOf = (plan: Plan) => findingsOf(plan).map((one) => one.advice)

  it('sets free directories for a new cluster', () => {
    const each = Object.entries(set).map(([input, value]) => ({ set: { [input]: value } }))
    expect(adviceOf(bootstrap(kubernetesNode))).toEqual(each)
    expect(adviceOf(restoreTo(w.bareHost, kubernetesNode))).toEqual(each)
  })

  it('moves the present members before a join, unless the join would move them back', () => {
    const first = { set, onlyHosts: ['10.0.0.1', '10.0.0.2'], isFirst: true }
    expect(adviceOf(join(kubernetesNode, { unsetInputs: RETAINED_INPUTS }))).toEqual([first, first])
    expect(adviceOf(join(kubernetesNode))).toEqual([undefined, undefined])
  })
})

describe('the files of an earlier run', () => {
  const newInputs: Partial<Desired> = {
    certificates: { ...w.desired.certificates, caPem: theirCa },
    release: { ...w.desired.release, version: '3.6.15' },
  }
  const newSubject = { certificates: { ...w.desired.certificates, subject: [['CN', 'new']] } } as const
  const unitOf = (member: Member): string => w.readyHost(member).service.unit!.text
  const prepared = w.butService(w.readyHost, { unitFileState: 'disabled' })
  const withoutUnit = changing(w.readyHost, () => ({ service: w.bareHost(w.members[0]!).service }))
  const destroyed: Build = (member) => ({
    ...withoutUnit(member),
    destroyed: { serviceName: 'etcd', clusterId: 'a1', dataDir: '/var/lib/etcd', unitText: unitOf(member) },
  })
  const underOtherName: Build = (member) => ({
    ...withoutUnit(member),
    otherStoppedEtcds: [
      {
        kind: 'unit',
        name: 'first-try.service',
        state: 'inactive',
        enabled: false,
        dataIn: [],
        argv: [],
        unitText: unitOf(member),
      },
    ],
  })

  it.each(Object.entries({ prepared, destroyed, underOtherName }))(
    'are replaced with another CA and release on a host that is %s',
    (_, host) => expectReady(bootstrap(host, newInputs)),
  )

  it('are replaced in a directory that the unit no longer names', () => {
    expectReady(bootstrap(withoutUnit, newSubject))
    expectReady(move(changing(withoutUnit, w.key({ owner: 'former' }))))
  })

  it('are replaced in the directories that only etcd-deploy uses', () => {
    const host = withEntry(`${FREE_BIN_DIR}/etcdctl`, '', withCa(theirCa))
    expectReady(bootstrap(host, at({ caDir: FREE_CA_DIR, binDir: FREE_BIN_DIR })))
  })

  it('are replaced when a retired member rejoins', () => {
    const retired = changing(prepared, ({ service }) => ({
      service: { ...service, unit: w.runningHost(w.members[2]!).service.unit },
    }))
    expectReady(join(changing(retired, w.key({ mode: '644' }))))
    expectReady(join(withEntry('/opt/kube/bin/etcd', '3.5.9', w.but(retired, { binaries: {} }))))
  })

  it('are repaired on a member that has lost its data, whatever they contain', () => {
    const lost = w.but(stopped, { hasMemberData: false, binaries: {} })
    expectReady(replace(withEntry(ETCDCTL, '', withCa('damaged', {}, lost))))
  })

  it('do not include a shared CA file that an interrupted bootstrap had accepted', () => {
    const host = changing(prepared, w.files({ certificate: undefined, key: undefined }))
    expect(findingsOf(bootstrap(host, newInputs))).toEqual([finding(KIND, THIRD, CA)])
  })

  it.each(
    Object.entries({ destroyed, 'partly bootstrapped': w.but(w.readyHost, { bootstrapMarker: w.marker }) }),
  )('do not include a CA file that was there first, on a host that is %s', (_, host) => {
    expectReady(bootstrap(host, newInputs))
    const shared = w.but(host, { hasOlderCaFile: true })
    expect(findingsOf(bootstrap(shared, newInputs))).toEqual([finding(KIND, THIRD, CA)])
  })

  it("do not include Kubernetes' CA file, whatever its age", () => {
    const node = w.but(stopped, { kubernetesCertificates: ['/etc/kubernetes/ssl/kubelet.pem'] })
    const lost = withCa(theirCa, {}, w.but(node, { hasMemberData: false }))
    expect(findingsOf(rebuild(lost))).toEqual([finding(KIND, THIRD, CA, 'kubelet.pem')])
  })

  it('do not include files that another tool has installed since a destroy', () => {
    const host = withEntry(ETCDCTL, '3.5.9', withCa(theirCa, {}, w.but(destroyed, { binaries: {} })))
    expect(findingsOf(bootstrap(host))).toEqual([finding(KIND, THIRD, CA), finding(KIND, THIRD, ETCDCTL)])
  })
})
