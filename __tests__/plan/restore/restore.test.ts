import { describe, expect, it } from 'vitest'
import { type RestorePhase, revisionBump } from '../../../src/cluster/data/restore-record.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Finding } from '../../../src/plan/plan.js'
import { unchangeableFindings } from '../../../src/plan/restore/hosts.js'
import { releaseFindings, restoreVersion } from '../../../src/plan/restore/release.js'
import {
  committedRestore,
  identityFindings,
  oldRevision,
  repeatedRestore,
  type RestoreSituation,
} from '../../../src/plan/restore/old-cluster.js'
import { outsiderFindings } from '../../../src/plan/restore/outsiders.js'
import {
  stateBeforeRestore,
  planRestore,
  preflightFindings,
  withRestoreTarget,
} from '../../../src/plan/restore/restore.js'
import { planResumedRestore } from '../../../src/plan/restore/resume.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording } from '../findings.js'
import * as w from '../fixtures.js'
import {
  type Changes,
  contents,
  findingsIn,
  holding,
  interrupted,
  kindsIn,
  OLD_ID,
  proven,
  record,
  situation,
  shared,
  snapshot,
} from './fixtures.js'

const outsider = (name: string, answers: boolean) => ({
  ...w.cluster.members[0]!,
  name,
  isReachable: answers,
  ranOnHosts: false,
})

describe('the revision after a restore', () => {
  it.each([
    ['40', '', '1000000000'],
    ['40', '7', '1000000000'],
    ['40', '499999999', '1000000000'],
    ['40', '999999999', '2000000000'],
    ['3000000040', '3000000900', '1000000000'],
    ['1', '9007199254740993', '9007200000000000'],
  ])('from snapshot revision %s and old revision %j is bumped by %s', (revision, old, bump) =>
    expect(revisionBump({ revision, oldRevision: old })).toBe(bump),
  )

  it('is above that of an earlier restore whose data is lost', () =>
    expect(oldRevision(interrupted(['done']))).toBe('1000000040'))
})

describe('the plan of a restore', () => {
  const PLAIN = 'build stop set-aside prove commit open verify snapshot finish'
  const WITH_FILES = 'prepare build stop set-aside prove commit install open verify snapshot finish'
  it.each<[string, Changes, string]>([
    ['existing members', {}, PLAIN],
    ['another hardening setting', { desired: { etcd: { ...w.desired.etcd, hardening: false } } }, PLAIN],
    [
      'another CA',
      { desired: { certificates: { ...w.desired.certificates, caPem: w.otherCa.certPem } } },
      PLAIN,
    ],
    [
      'etcd-args',
      { desired: { etcd: { ...w.desired.etcd, args: [{ name: 'snapshot-count', value: '9' }] } } },
      WITH_FILES,
    ],
    [
      'flags that come from the units',
      {
        desired: {
          etcd: { ...w.desired.etcd, args: [{ name: 'max-wals', value: '9' }], areArgsRetained: true },
        },
      },
      PLAIN,
    ],
    ['blank hosts', { all: w.bareHost, confirm: '' }, `fetch ${WITH_FILES}`],
  ])('has the expected steps for %s', (_, changes, stages) => {
    expect([
      ...identityFindings(situation(changes)),
      ...preflightFindings(situation(changes), snapshot, w.now),
    ]).toEqual([])
    expect(kindsIn(planRestore(situation(changes), proven, w.now))).toBe(stages)
  })

  it("keeps the hosts' release, and gives blank hosts the snapshot's", () => {
    const desired = { release: { ...w.desired.release, version: '' } }
    expect(
      [w.runningHost, w.bareHost].map((all) => restoreVersion(situation({ all, desired }), snapshot)),
    ).toEqual(['3.6.14', '3.6.9'])
  })

  it('has a digest that depends on the file and the cluster, but not on the lost keys or the token', () => {
    const digest = (changes: Changes, more = {}, token = 'a'): string => {
      const target = withRestoreTarget(situation(changes), { version: '3.6.14', token })
      return digestFor(planRestore(target, { ...proven, ...more }, w.now), w.desired)
    }
    expect(digest({ confirm: '' }, { loss: ['/a: 1 gone'] }, 'b')).toBe(digest({}))
    expect(digest({}, { snapshot: { ...snapshot, sha256: 'cd' } })).not.toBe(digest({}))
    expect(digest({ all: holding('beef') })).not.toBe(digest({}))
  })

  describe('with authentication', () => {
    const accounts = (text: string) => new Map(text.split(' ').map((one) => [one.split('=')[0]!, one]))
    const on = { isOn: true, users: accounts('root etcd app=1 new'), roles: accounts('app=1') }
    const off = { ...on, isOn: false }
    const earlier = { ...on, users: accounts('root etcd app=0 fired'), roles: accounts('app=0') }
    const brought = 'with their passwords and permissions of that time: root, etcd, app'
    it.each([
      ['the restore disables it', on, off, ['disables authentication', brought]],
      ['the restore enables it', off, on, ['is on in the snapshot', 'enables authentication', brought]],
      ['it stays enabled', on, on, ['is on in the snapshot', brought]],
      ['it stays disabled', off, { ...earlier, isOn: false }, [`${brought}, fired`]],
      ['there are no users', off, { ...off, users: new Map() }, []],
      [
        'users and roles differ',
        on,
        earlier,
        [
          'is on in the snapshot',
          'users that come back: fired; users that go: new; users that change: app; roles that change: app',
          brought,
        ],
      ],
      ['the users cannot be read', on, { ...on, users: undefined }, ['is on', 'users could not be compared']],
    ])('has the expected warnings if %s', (_, now, access, said) => {
      const seen = situation({ site: { oldAuthState: now } })
      const plan = planRestore(seen, { ...proven, contents: { ...contents, authState: access } }, w.now)
      expect(plan).toMatchObject({ warnings: said.map((words) => expect.stringContaining(words)) })
    })

    const wrong = { message: 'authentication failed', cause: 'password' } as const
    it.each([
      ["no user for the certificate's CN", undefined, undefined, ['authentication']],
      ['a user with the given password', 'root', undefined, []],
      ['a user with another password', 'root', wrong, ['authentication']],
    ])('is refused only if it locks the action out: %s', (_, etcdUser, loginRefusal, kinds) => {
      const seen = situation({})
      const desired = { ...seen.desired, ...(etcdUser && { etcdUser }) }
      const access = { ...on, users: accounts('root') }
      const plan = planRestore(
        { ...seen, desired },
        { ...proven, loginRefusal, contents: { ...contents, authState: access } },
        w.now,
      )
      expect(plan.kind === 'blocked' ? plan.findings.map(({ kind }) => kind) : []).toEqual(kinds)
    })
  })

  it("describes the effects of the snapshot's contents", () => {
    const access = { ...contents.authState, isOn: true, users: undefined }
    const all = { ...contents, alarms: ['NOSPACE', 'CORRUPT'], authState: access, members: [] }
    const plan = planRestore(situation({ confirm: '' }), { ...proven, contents: all }, w.now)
    expect(plan.kind === 'ready' && [plan.summary, plan.notes, plan.warnings].flat()).toMatchInlineSnapshot(`
      [
        "restore etcd.db to 3 members with etcd 3.6.14, in place of cluster cdf818194e3a8c32",
        "the snapshot has 7 keys at revision 40, and was taken 10 minutes ago",
        "all later writes are lost, and keys that were deleted since come back",
        "the restore needs confirm: cdf818194e3a8c32",
        "existing members keep their settings: only a deploy changes those",
        "the cluster gets a new ID from a random token: update expect-cluster-id wherever it is set",
        "the snapshot comes from other hosts: this cluster will hold all their secrets, and applications that use it act on the same real systems; give a clone its own CA",
        "authentication is on in the snapshot: users, passwords and roles will be those of that time",
        "the snapshot has the alarm NOSPACE: the new data is compacted and defragmented, and the alarm disarmed",
        "the snapshot has the alarm CORRUPT, which is disarmed: it may come from the member whose data was wrong",
      ]
    `)
  })
})

describe('a restore that an earlier run began', () => {
  const restored = holding(shared.clusterId)
  const next = (seen: RestoreSituation): string => {
    const earlier = committedRestore(seen) ?? repeatedRestore(seen)
    return earlier ? kindsIn(planResumedRestore(seen, earlier, w.now)) : 'begins'
  }
  it.each<[RestorePhase[], Changes, string]>([
    [['begun'], {}, 'begins'],
    [['begun', 'begun', 'begun'], {}, 'begins'],
    [['begun', 'begun', 'committed'], {}, 'commit open verify snapshot finish'],
    [['open', 'committed', 'open'], {}, 'commit open verify snapshot finish'],
    [['committed', 'committed'], {}, 'commit open finish'],
    [['open', 'open', 'open'], { all: restored }, 'open verify snapshot finish'],
    [['open', 'done', 'open'], { all: restored }, ''],
    [['done', 'done', 'done'], { all: restored, confirm: shared.clusterId }, 'begins'],
    [['done', 'done', 'done'], {}, 'begins'],
  ])('continues with the right steps if the hosts had reached the phases %j (%#)', (phases, more, stages) =>
    expect(next(interrupted(phases, more))).toBe(stages),
  )

  it('remembers where the old data is and that the member was running', () =>
    expect(stateBeforeRestore(interrupted(['begun']), w.names[0]!, { token: 'new', now: w.now })).toEqual({
      suffix: 'removed-1',
      wasRunning: true,
    }))
})

describe('a restore is refused', () => {
  const preflight = (changes: Changes) => preflightFindings(situation(changes), snapshot, w.now)
  const rest = (more: Changes) =>
    findingsIn(planResumedRestore(interrupted(['committed'], more), record('committed'), w.now))
  const { dataDir, files } = w.runningHost(w.members[0]!)
  const file = { path: '', mode: '', owner: '', group: '' }
  const layout = {
    ...w.desired.layout,
    binDir: '/opt/etcd-deploy/etcd',
    adopted: {
      program: '/usr/bin/etcd',
      serviceGroup: 'etcd',
      files: {
        ca: file,
        peerCa: file,
        serverCertificate: file,
        serverKey: file,
        peerCertificate: file,
        peerKey: file,
      },
    },
  }
  const adopted = {
    layout,
    units: [{ path: '/etc/systemd/system/etcd.service', unitText: '[Service]\nExecStart=/opt/start.sh\n' }],
    program: { path: '/usr/bin/etcd', version: '' },
    override: {},
    peerCaPem: '',
  }
  const theirs = { all: w.but(holding(OLD_ID), { adopted }), desired: { layout } }
  const withRelease = (version: string) => ({
    ...theirs,
    first: { binaries: { etcd: { sha256: '', version }, etcdctl: { sha256: '', version: '' } } },
  })
  const CASES: [string, readonly Finding[]][] = [
    ['confirm-missing', identityFindings(situation({ confirm: '' }))],
    ['confirm-missing', identityFindings(interrupted(['begun'], { confirm: '' }))],
    ['confirm-mismatch', identityFindings(situation({ confirm: 'beef' }))],
    [
      'unexpected-cluster',
      identityFindings(situation({ desired: { health: { ...w.desired.health, expectClusterId: 'beef' } } })),
    ],
    [
      'several-clusters',
      identityFindings(situation({ first: { dataIdentity: { clusterId: 'beef', memberId: '1' } } })),
    ],
    ['member-may-return', outsiderFindings(situation(), [outsider('a', false)])],
    [
      'unlisted-member-answers',
      outsiderFindings(
        { ...situation(), restoreRequest: { ...situation().restoreRequest, gone: ['a', 'b'] } },
        [outsider('a', true), outsider('b', false)],
      ),
    ],
    ['snapshot-too-new', releaseFindings('3.4.40', { minor: '3.5' })],
    ['snapshot-too-old', releaseFindings('3.7.1', { minor: '3.5' })],
    ['release-cannot-bump', releaseFindings('3.5.9', { minor: '' })],
    ['release-cannot-bump', releaseFindings('3.4.23', { minor: '3.4' })],
    ['not-ours-to-change', unchangeableFindings(situation({ first: { container: 'the container etcd' } }))],
    ['restore-keeps-layout', unchangeableFindings(situation({ first: { adopted } }))],
    [
      'restore-keeps-places',
      preflight({ desired: { layout: { ...w.desired.layout, dataDir: '/srv/etcd' } } }),
    ],
    ['restore-keeps-release', preflight(withRelease('3.5.30'))],
    [
      'restore-keeps-release',
      preflight({ ...theirs, desired: { layout, release: { ...w.desired.release, version: '3.6.15' } } }),
    ],
    ['certificate-expired', preflightFindings(situation(theirs), snapshot, new Date('2200-01-01'))],
    ['restore-needs-service', preflight({ ...theirs, all: w.bareHost })],
    ['not-writable', preflight({ ...theirs, site: { unwritable: ['/var/lib/etcd'] } })],
    ['data-not-renamable', preflight({ site: { unrenamable: ['/var/lib/etcd/member'] } })],
    ['no-space', preflight({ first: { dataDir: { ...dataDir, availableBytes: 300 * 1024 ** 2 } } })],
    [
      'certificate-needed',
      preflight({
        first: { files: { ...files, serverKey: undefined } },
        desired: { certificates: { ...w.desired.certificates, caPem: '' } },
      }),
    ],
    [
      'snapshot-above-quota',
      findingsIn(
        planRestore(
          situation(),
          { ...proven, contents: { ...contents, sizeInUseBytes: 9 * 1024 ** 3 } },
          w.now,
        ),
      ),
    ],
    ['restore-has-other-inputs', rest({ confirm: 'beef' })],
    ['restore-has-other-inputs', rest({ all: holding('beef') })],
    [
      'restore-unfinished',
      findingsIn(
        makePlan(w.desired, situation({ all: w.bareHost, first: { restoring: true } }).observed, {
          now: w.now,
        }),
      ),
    ],
  ]
  it.each(CASES)('with the problem kind %s (%#)', (kind, findings) =>
    expect([...new Set(findings.map((one) => one.kind))]).toEqual([kind]),
  )
  it('after the commit too, if a drop-in can no longer start the release of an adopted member', () => {
    const findings = rest(withRelease('3.5.30')).filter(({ kind }) => kind === 'restore-keeps-release')
    expect(findings.map(({ next }) => next)).toEqual(['correct that on the host, or restore to blank hosts'])
  })
  it('unless it has the advised version, if a script starts the adopted members', () => {
    const withVersion = (version: string) =>
      preflight({ ...theirs, desired: { layout, release: { ...w.desired.release, version } } })
    expect(withVersion('3.6.15')[0]?.advice).toEqual({ set: { version: '3.6.14' } })
    expect(withVersion('3.6.14')).toEqual([])
  })
  it('only if an adopted member lacks the space for a release that it does not have', () => {
    const binDir = { ...dataDir, availableBytes: 1024 ** 2 }
    const kindsWith = (version: string) =>
      preflight({ ...theirs, first: { ...withRelease(version).first, binDir } }).map(({ kind }) => kind)
    expect(kindsWith('3.6.13')).toContain('no-space')
    expect(kindsWith('3.6.14')).toEqual([])
  })
  it('if it would take an adopted member on arm64 back to 3.4', () => {
    const kindsOn = (machine: string) =>
      preflight({
        ...theirs,
        first: { machine },
        desired: { layout, release: { ...w.desired.release, version: '3.4.45' } },
      }).map(({ kind }) => kind)
    expect(kindsOn('aarch64')).toContain('release-not-for-machine')
    expect(kindsOn('x86_64')).not.toContain('release-not-for-machine')
  })
  it('with the expected wording', () =>
    expectWording(
      'restore',
      CASES.flatMap(([, findings]) => findings),
    ))
})
