import { describe, expect, it, test } from 'vitest'
import type { DirectoryFact, ExposedFact, MountFact } from '../../../src/cluster/facts/files.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { CHECKS, checkHost, restartNotes } from '../../../src/plan/checks/checks.js'
import type { HostTask, WorkOnHost } from '../../../src/plan/checks/space.js'
import { expectWording, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const MIB = 1024 * 1024
const WORKS: readonly HostTask[] = ['bootstrap', 'restart', 'install', 'renew', 'fix-files']
const mount = (more: Partial<MountFact> = {}): MountFact => ({
  device: '8:1',
  point: '/',
  type: 'ext4',
  noexec: false,
  ...more,
})

const [member] = w.members
const at = (work: HostTask): HostObserved => (work === 'bootstrap' ? w.bareHost : w.runningHost)(member!)
const directoryWith = (change: Partial<DirectoryFact>) => (of: DirectoryFact) => ({ ...of, ...change })
const asked = (work: HostTask, change: (host: HostObserved) => Partial<HostObserved>): WorkOnHost => {
  const host = { ...at(work), ...change(at(work)) }
  return { desired: w.desired, observed: w.observedState([host]), host, tasks: new Set([work]) }
}

/** A host fault, its finding, and the kinds of work that it blocks. All other work continues. */
const FAULTS: readonly [
  name: string,
  change: (host: HostObserved) => Partial<HostObserved>,
  found: readonly [kind: string, ...facts: string[]],
  stops: readonly HostTask[],
][] = [
  [
    'a disk that is not mounted',
    () => ({ unmounted: ['/var/lib'] }),
    ['disk-not-mounted', '/var/lib'],
    ['bootstrap'],
  ],
  [
    'an init system other than systemd',
    () => ({ init: 'runit' }),
    ['no-systemd', 'runit'],
    ['bootstrap', 'restart', 'fix-files'],
  ],
  [
    'an architecture without etcd releases',
    () => ({ machine: 'riscv64' }),
    ['unsupported-architecture', 'riscv64'],
    ['bootstrap', 'install'],
  ],
  [
    'a masked unit',
    ({ service }) => ({ service: { ...service, loadState: 'masked' } }),
    ['unit-masked', 'etcd.service'],
    ['bootstrap', 'restart', 'fix-files'],
  ],
  [
    'a clock hours ahead',
    () => ({ clockSkewMs: 3 * 3_600_000 }),
    ['clock-skew', 'ahead'],
    ['bootstrap', 'restart', 'install', 'renew'],
  ],
  [
    'bin-dir mounted noexec',
    ({ binDir }) => ({ binDir: { ...binDir, mount: mount({ noexec: true, point: '/opt' }) } }),
    ['noexec', '/opt/kube/bin', '/opt'],
    ['bootstrap', 'restart', 'install'],
  ],
  [
    'a user without a group of the same name',
    () => ({ userExists: true, account: { uid: '998', nameOfUid: 'etcd', groupExists: false } }),
    ['group-missing', 'etcd'],
    ['bootstrap', 'restart', 'renew', 'fix-files'],
  ],
  [
    'a service user with the UID of root',
    () => ({ userExists: true, account: { uid: '0', nameOfUid: 'root', groupExists: true } }),
    ['uid-shared', 'etcd', 'root', '(0)'],
    ['bootstrap', 'restart', 'renew', 'fix-files'],
  ],
  [
    'a service user with the UID of another non-root user',
    () => ({ userExists: true, account: { uid: '998', nameOfUid: 'db', groupExists: true } }),
    ['uid-shared', 'etcd', 'db', '(998)'],
    ['bootstrap', 'restart', 'renew', 'fix-files'],
  ],
  [
    'a missing service user',
    () => ({ userExists: false }),
    ['user-missing', 'etcd'],
    ['restart', 'renew', 'fix-files'],
  ],
  [
    'a full data-dir',
    ({ dataDir }) => ({ dataDir: directoryWith({ availableBytes: 191 * MIB })(dataDir) }),
    ['no-space', '/var/lib/etcd', '191 MiB'],
    ['bootstrap', 'restart'],
  ],
  [
    'a data-dir without inodes',
    ({ dataDir }) => ({ dataDir: directoryWith({ availableInodes: 3 })(dataDir) }),
    ['no-inodes', '/var/lib/etcd', '3', '16'],
    ['bootstrap', 'restart'],
  ],
  [
    'a data-dir that is read-only',
    ({ dataDir }) => ({ dataDir: directoryWith({ writable: false })(dataDir) }),
    ['not-writable', '/var/lib/etcd'],
    ['bootstrap', 'restart', 'fix-files'],
  ],
  [
    'a full ca-dir',
    ({ caDir }) => ({ caDir: directoryWith({ availableBytes: 60 * 1024 })(caDir) }),
    ['no-space', '/etc/kubernetes/ssl'],
    ['bootstrap', 'restart', 'renew'],
  ],
  [
    'a full bin-dir',
    ({ binDir }) => ({ binDir: directoryWith({ availableBytes: 199 * MIB })(binDir) }),
    ['no-space', '/opt/kube/bin', '199 MiB', '200 MiB'],
    ['install'],
  ],
  [
    'a full state directory',
    ({ tempDir }) => ({ stateDir: directoryWith({ availableBytes: 0 })(tempDir) }),
    ['no-space', 'state directory', ' 0 MiB'],
    ['bootstrap', 'restart'],
  ],
]

describe('the host checks', () => {
  it.each(FAULTS)(
    'block only the kinds of work that are affected by %s',
    (_, change, [kind, ...facts], stops) => {
      for (const work of WORKS) {
        const found = checkHost(asked(work, change))
        expect(found, work).toMatchObject(
          stops.includes(work) ? [{ kind, problem: mentioning(...facts) }] : [],
        )
      }
    },
  )

  it('never advise changing the UID of root', () => {
    const account = { uid: '0', nameOfUid: 'root', groupExists: true }
    expect(checkHost(asked('restart', () => ({ account })))).toMatchObject([
      { kind: 'uid-shared', next: expect.not.stringContaining('root') },
    ])
  })

  it('have the expected wording for each finding', () =>
    expectWording(
      'checks',
      FAULTS.flatMap(([, change, , stops]) => stops.flatMap((work) => checkHost(asked(work, change)))),
    ))

  it('have the expected wording for a file system that two directories share', async () => {
    const shared = directoryWith({ availableBytes: 300 * MIB, mount: mount() })
    const work = asked('restart', ({ dataDir, binDir }) => ({
      dataDir: shared(dataDir),
      binDir: shared(binDir),
    }))
    await expectWording('checks-shared', checkHost({ ...work, tasks: new Set(['restart', 'install']) }))
  })

  it.each(['restart'] as const)('refuse to change a CA file that Kubernetes uses, in a %s', (work) => {
    const [ours, other] = [w.testCa.certPem, w.otherCa.certPem]
    const kinds = (present: string, wanted: string, theirs = '/etc/kubernetes/ssl/kubelet.pem') => {
      const planned = asked(work, (host) => ({
        ...w.files({ ca: w.publicFile(present) })(host),
        kubernetesCertificates: [theirs],
      }))
      const certificates = { ...w.desired.certificates, caPem: wanted }
      return checkHost({ ...planned, desired: { ...w.desired, certificates } }).map(({ kind }) => kind)
    }
    expect(kinds(other, ours)).toEqual(['ca-file-shared'])
    expect(kinds(other, ours + other)).toEqual(['ca-file-shared'])
    expect(kinds(ours + other, ours)).toEqual(['ca-file-shared'])
    expect(kinds(ours, ours)).toEqual([])
    expect(kinds(other, ours, '/former/ca-dir/kubelet.pem')).toEqual([])
  })

  it('pass a healthy host, and give advice with every problem', () => {
    for (const work of WORKS) expect(checkHost(asked(work, () => ({})))).toEqual([])
    for (const [, change, , [work]] of FAULTS)
      for (const { next } of checkHost(asked(work!, change))) expect(next).not.toBe('')
  })

  it('each have a unique name and block at least one kind of work', () => {
    for (const { blocks } of CHECKS) expect(blocks.length).toBeGreaterThan(0)
    expect(new Set(CHECKS.map(({ name }) => name)).size).toBe(CHECKS.length)
  })

  it('add a note about a problem that would block the next restart', () => {
    const full = asked('renew', ({ dataDir }) => ({
      dataDir: directoryWith({ availableBytes: MIB })(dataDir),
    }))
    expect(checkHost(full)).toEqual([])
    expect(restartNotes(full)).toEqual([mentioning('/var/lib/etcd', ' 1 MiB', '192 MiB')])
  })
})

describe("a parent of etcd's directories that other users can modify", () => {
  const WORKS: readonly HostTask[] = ['bootstrap', 'restart', 'install', 'renew', 'fix-files']
  const [member] = w.members
  const exposed = (change: Partial<ExposedFact> = {}): ExposedFact => ({
    of: 'data',
    path: '/srv',
    how: 'drwxrwxr-x, owner root',
    isEtcds: false,
    ...change,
  })
  const find = (
    facts: readonly ExposedFact[],
    work: HostTask = 'restart',
    more: Partial<WorkOnHost> = {},
  ) => {
    const host = { ...(work === 'bootstrap' ? w.bareHost : w.runningHost)(member!), exposedParents: facts }
    const of = {
      desired: w.desired,
      observed: w.observedState([host]),
      host,
      tasks: new Set([work]),
      ...more,
    }
    return checkHost(of).filter(({ kind }) => kind === 'unsafe-directory')
  }

  it.each(WORKS)('blocks work of the kind "%s"', (work) => {
    expect(find([exposed()], work)).toEqual([
      {
        kind: 'unsafe-directory',
        problem: mentioning('/srv', 'data-dir /var/lib/etcd', 'drwxrwxr-x, owner root'),
        next: mentioning('chmod a+x,go-w /srv && chown root /srv'),
      },
    ])
  })

  it('has the expected wording for its refusal', () =>
    expectWording(
      'unsafe-directory',
      [
        exposed(),
        exposed({ of: 'ca', path: w.desired.layout.caDir }),
        exposed({ of: 'unit' }),
        exposed({ how: 'drwxrwxrwt, owner root' }),
      ].flatMap((fact) => find([fact])),
    ))

  it('is reported with the name of its input, and only once if several directories share it', () => {
    const ca = exposed({ of: 'ca', path: w.desired.layout.caDir })
    expect(find([ca])[0]?.problem).toEqual(mentioning('ca-dir /etc/kubernetes/ssl', 'drwxrwxr-x'))
    expect(find([exposed({ of: 'state' }), exposed({ of: 'bin' })])).toHaveLength(1)
    expect(find([exposed({ of: 'unit' })])[0]?.problem).toEqual(mentioning('/srv', 'systemd'))
  })

  it('above the snapshot directory matters only if a snapshot is taken', () => {
    const fact = exposed({ of: 'snapshot' })
    expect(find([fact])).toEqual([])
    expect(find([fact], 'restart', { snapshotDbSize: 0 })).toHaveLength(1)
  })

  test.each([
    ['belongs to etcd', exposed({ of: 'wal', how: 'drwx------, owner etcd', isEtcds: true })],
    ['is sticky and world-writable', exposed({ how: 'drwxrwxrwt, owner root' })],
    ['is sticky and world-writable, but not searchable', exposed({ how: 'drwxrwxrwT, owner root' })],
  ])('gets no advice to change its owner or mode if it %s', (_name, fact) => {
    const [finding] = find([fact])
    expect(finding?.next).toMatch(/^leave that directory/)
    expect(finding?.next).not.toMatch(/chown|chmod/)
  })
})
