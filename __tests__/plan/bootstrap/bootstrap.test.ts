import { describe, expect, it } from 'vitest'
import type { DirectoryFact } from '../../../src/cluster/facts/files.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { bootstrapFindings } from '../../../src/plan/bootstrap/bootstrap.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { actsOf, blockedOf, findingsOf, shortly, told } from '../acts.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

const [first, second, third] = w.names as [string, string, string]
const marked = w.but(w.readyHost, { bootstrapMarker: w.marker })
const stepsOf = (observed: Observed, desired = w.desired): string[] => {
  const plan = makePlan(desired, observed, { now: w.now })
  expect(planKind(plan)).toBe('bootstrap')
  return actsOf(plan).map(shortly)
}
const started = (name: string): string => `bootstrap ${name}`
const allSteps = (name: string): string[] =>
  ['create-user', 'install-release', 'place-certificates', 'write-unit'].map((kind) => `${kind} ${name}`)

describe('the plan of a fresh bootstrap', () => {
  it('prepares each host in order, then starts all members at once', () => {
    expect(stepsOf(w.freshState)).toEqual([
      ...w.names.flatMap(allSteps),
      ...[first, second, third].map(started),
    ])
  })

  it('gives a reason for each step', () => {
    const plan = makePlan(w.desired, w.freshState, { now: w.now })
    expect(plan.summary).toBe('bootstrap 3 members with etcd 3.6.14')
    expect(
      actsOf(plan)
        .slice(0, 4)
        .map(({ reason }) => reason),
    ).toMatchInlineSnapshot(`
  [
    "there is no user etcd",
    "there is no /opt/kube/bin/etcd; there is no /opt/kube/bin/etcdctl; there is no /opt/kube/bin/etcdutl",
    "there is no /etc/kubernetes/ssl/ca.pem; there is no /etc/kubernetes/ssl/etcd.pem; there is no /etc/kubernetes/ssl/etcd-key.pem",
    "there is no /etc/systemd/system/etcd.service",
  ]
`)
  })

  it('creates no user if the service user is root', () => {
    const desired = { ...w.desired, layout: { ...w.desired.layout, serviceUser: 'root' } }
    expect(stepsOf(w.freshState, desired)).not.toContain(`create-user ${first}`)
  })

  it('does not require etcdutl for etcd 3.4', () => {
    const desired = { ...w.desired, release: { ...w.desired.release, version: '3.4.23' } }
    const old = w.but(w.bareHost, {
      binaries: { etcd: { sha256: 'aa', version: '3.4.23' }, etcdctl: { sha256: 'bb', version: '' } },
    })
    const steps = stepsOf(w.observedState(w.hostsOf(old)), desired)
    expect(steps).not.toContain(`install-release ${first}`)
    expect(steps).toContain(`install-release ${second}`)
  })

  it('skips the preparation of hosts that are already prepared', () => {
    expect(stepsOf(w.observedState(w.hostsOf(w.readyHost, w.bareHost, w.readyHost)))).toEqual([
      ...allSteps(second),
      ...[first, second, third].map(started),
    ])
  })
})

describe('the plan that resumes an unfinished bootstrap', () => {
  it('leaves running members alone, and starts the others', () => {
    expect(stepsOf(w.observedState(w.hostsOf(w.waitingHost, marked, marked)))).toEqual([
      ...[second, third].map(started),
    ])
  })

  it('starts a member that has stopped', () => {
    const stopped = w.but(w.butService(w.waitingHost, { activeState: 'failed', mainPid: 0 }), {
      process: undefined,
      listeners: [],
    })
    expect(stepsOf(w.observedState(w.hostsOf(w.waitingHost, w.waitingHost, stopped)))).toEqual([
      started(third),
    ])
  })

  it('does not rewrite the unit of a running member for a line that matters only at the next start', () => {
    const older = (member: (typeof w.members)[number]) => {
      const unit = w.waitingHost(member).service.unit!
      const text = unit.text.replace(/^UnsetEnvironment=.*\n/m, '')
      expect(text).not.toBe(unit.text)
      return w.butService(w.waitingHost, { unit: { ...unit, text } })(member)
    }
    expect(stepsOf(w.observedState(w.hostsOf(older, older, older)))).toEqual([])
  })

  it('rewrites the units if the inputs changed, and restarts the member that waits with the old unit', () => {
    const desired = {
      ...w.desired,
      etcd: { ...w.desired.etcd, args: [{ name: 'snapshot-count', value: '10000' }] },
    }
    expect(stepsOf(w.observedState(w.hostsOf(w.waitingHost, marked, marked)), desired)).toEqual([
      ...w.names.map((name) => `write-unit ${name}`),
      ...[first, second, third].map(started),
    ])
  })

  it("has no member steps if all members run and only the bootstrap's marker files remain", () => {
    const done = w.but(w.runningHost, { bootstrapMarker: w.marker })
    expect(stepsOf(w.observedState(w.hostsOf(done, done, done), { cluster: w.cluster }))).toEqual([])
    expect(
      stepsOf(w.observedState(w.hostsOf(w.runningHost, done, w.runningHost), { cluster: w.cluster })),
    ).toEqual([])
  })

  it('does not change members that already form a cluster, but lists the differences', () => {
    const done = w.but(w.runningHost, { bootstrapMarker: w.marker })
    const desired = { ...w.desired, release: { ...w.desired.release, version: '3.6.15' } }
    const plan = makePlan(desired, w.observedState(w.hostsOf(done, done, done), { cluster: w.cluster }), {
      now: w.now,
    })
    expect(plan).toMatchObject({ kind: 'blocked' })
    expect(blockedOf(plan).differences).toContainEqual({
      member: third,
      aspect: 'release',
      fixedBy: 'impossible',
      detail: '/opt/kube/bin/etcd: 3.6.14 -> 3.6.15',
    })
  })
})

const MIB = 1024 * 1024
const bare = w.bareHost(w.members[0]!)
const directoryWith = (of: DirectoryFact, change: Partial<DirectoryFact>): DirectoryFact => ({
  ...of,
  ...change,
})

describe('the host checks before a bootstrap', () => {
  const cases: readonly [name: string, change: Partial<HostObserved>, kind: string, ...facts: string[]][] = [
    ['no systemd', { init: 'openrc-init' }, 'no-systemd', 'openrc-init'],
    ['an architecture without etcd releases', { machine: 'riscv64' }, 'unsupported-architecture', 'riscv64'],
    ['a masked unit', { service: { ...bare.service, loadState: 'masked' } }, 'unit-masked', 'etcd.service'],
    ['a clock that is ahead', { clockSkewMs: 3_600_000 }, 'clock-skew', '60 min 0 s ahead'],
    ['a clock that is behind', { clockSkewMs: -7000 }, 'clock-skew', '7.0 s behind'],
    [
      'a client port in use',
      { listeners: [{ port: 2379, pid: 17, command: 'nginx' }] },
      'port-in-use',
      '2379',
      'nginx',
      'pid 17',
    ],
    ['a peer port in use', { listeners: [{ port: 2380, pid: 0, command: '' }] }, 'port-in-use', '2380'],
    [
      'a metrics port in use',
      { listeners: [{ port: 2381, pid: 9, command: '' }] },
      'port-in-use',
      '2381',
      'pid 9',
    ],
    [
      'files in the data directory',
      { dataDir: directoryWith(bare.dataDir, { empty: false }) },
      'directory-not-empty',
      '/var/lib/etcd',
    ],
    [
      'too little space for binaries',
      { binDir: directoryWith(bare.binDir, { availableBytes: 20.5 * MIB }) },
      'no-space',
      '/opt/kube/bin',
      '20 MiB',
      '200 MiB',
    ],
    [
      'too little space for data',
      { dataDir: directoryWith(bare.dataDir, { availableBytes: 511 * MIB }) },
      'no-space',
      '/var/lib/etcd',
      '511 MiB',
      '512 MiB',
    ],
    [
      'no space for temporary files',
      { tempDir: directoryWith(bare.tempDir, { availableBytes: 0 }) },
      'no-space',
      'temporary',
      ' 0 MiB',
    ],
    [
      'a read-only unit directory',
      { unitDir: directoryWith(bare.unitDir, { writable: false }) },
      'not-writable',
      'units',
    ],
    [
      'a read-only certificate directory',
      { caDir: directoryWith(bare.caDir, { writable: false }) },
      'not-writable',
      '/etc/kubernetes/ssl',
    ],
    [
      'another etcd',
      { otherRunningEtcds: [{ pid: 5, unit: 'x.service', argv: [] }] },
      'other-etcd',
      'pid 5',
      'x.service',
    ],
  ]
  it.each(cases)('report %s, and nothing else', (_, change, kind, ...facts) => {
    const found = bootstrapFindings(
      w.desired,
      w.observedState(w.hostsOf(w.bareHost, w.but(w.bareHost, change))),
    ).map(told)
    expect(found).toEqual([finding(kind, second, ...facts)])
    expect(found[0]!.next).not.toBe('')
  })

  it('have the expected wording for ports and directories in use', () =>
    expectWording(
      'bootstrap',
      cases
        .filter(([, , kind]) => kind === 'port-in-use' || kind === 'directory-not-empty')
        .flatMap(([, change]) =>
          bootstrapFindings(w.desired, w.observedState(w.hostsOf(w.but(w.bareHost, change)))),
        ),
    ))

  const fine: readonly [name: string, change: Partial<HostObserved>][] = [
    ['a bare host', {}],
    ['a clock offset within the measurement error', { clockSkewMs: 6000, clockErrorMs: 1000 }],
    ['a listener on another port', { listeners: [{ port: 22, pid: 1, command: 'sshd' }] }],
    [
      'a data directory that contains only lost+found',
      { dataDir: directoryWith(bare.dataDir, { exists: true, empty: true }) },
    ],
    [
      'files left by the first start of this bootstrap',
      { bootstrapMarker: w.marker, dataDir: directoryWith(bare.dataDir, { exists: true, empty: false }) },
    ],
  ]
  it.each(fine)('accept %s', (_, change) => {
    expect(bootstrapFindings(w.desired, w.observedState(w.hostsOf(w.but(w.bareHost, change))))).toEqual([])
  })

  it('check wal-dir if it is set', () => {
    const desired = { ...w.desired, layout: { ...w.desired.layout, walDir: '/wal' } }
    const full = w.but(w.bareHost, {
      walDir: directoryWith(bare.dataDir, { empty: false, availableBytes: MIB }),
    })
    expect(bootstrapFindings(desired, w.observedState(w.hostsOf(full))).map(told)).toEqual([
      finding('directory-not-empty', first, '/wal'),
      finding('no-space', first, '/wal', ' 1 MiB', '320 MiB'),
    ])
  })

  it('require no space for binaries that are already installed', () => {
    const full = w.but(w.readyHost, { binDir: directoryWith(bare.binDir, { availableBytes: 0 }) })
    expect(bootstrapFindings(w.desired, w.observedState(w.hostsOf(full)))).toEqual([])
  })

  it('accept the ports and data of a member that is already running', () => {
    expect(bootstrapFindings(w.desired, w.observedState(w.hostsOf(w.waitingHost)))).toEqual([])
  })

  it('report both ends of each failed connection between hosts, and no others', async () => {
    const link = (outcome: Observed['links'][number]['outcome']) => ({
      from: w.names[0]!,
      to: w.names[2]!,
      outcome,
      reason: 'no route to host',
    })
    const found = bootstrapFindings(w.desired, {
      ...w.freshState,
      links: [link('failed'), link('refused'), link('not-checked'), { ...link('failed'), to: first }],
    })
    expect(found.map(told)).toEqual([
      finding('peer-unreachable', first, 'https://10.0.0.3:2380', third, 'no route to host'),
      finding('client-port-blocked', first, 'https://10.0.0.1:2379', 'no route to host'),
    ])
    await expectWording('bootstrap-link', found)
  })
})

describe('the planner', () => {
  it('reports the problems of all hosts together', () => {
    const plan = makePlan(
      w.desired,
      w.observedState(
        w.hostsOf(w.but(w.bareHost, { init: 'init' }), w.bareHost, w.but(w.bareHost, { machine: 'i686' })),
      ),
      { now: w.now },
    )
    expect(plan.summary).toMatchInlineSnapshot(`"the hosts are not ready for a bootstrap"`)
    expect(findingsOf(plan)).toEqual([
      finding('no-systemd', first),
      finding('unsupported-architecture', third),
    ])
  })

  it('does not require free ports, space or empty directories from a cluster that matches the inputs', () => {
    const full = w.but(w.runningHost, {
      dataDir: directoryWith(w.runningHost(w.members[0]!).dataDir, { availableBytes: 0 }),
    })
    const observed = w.observedState(w.hostsOf(full, full, full), { cluster: w.cluster })
    expect(planKind(makePlan(w.desired, observed, { now: w.now }))).toBe('none')
  })
})
