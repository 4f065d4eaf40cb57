/** A restore changes only the intended cluster, and uses the records on the hosts. */
import { describe, expect, it } from 'vitest'
import type { RestoreRecord } from '../../../src/cluster/data/restore-record.js'
import { type Desired, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import type { DormantEtcdFact } from '../../../src/cluster/facts/etcds.js'
import type { EnvironmentRow } from '../../../src/cluster/facts/service.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { renderUnit } from '../../../src/etcd/unit/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { findMatchingService } from '../../../src/plan/other-etcds/neighbours.js'
import type { Finding } from '../../../src/plan/plan.js'
import { startFindings } from '../../../src/plan/recovery/stopped.js'
import { ownershipFindings } from '../../../src/plan/restore/hosts.js'
import { releaseFindings } from '../../../src/plan/restore/release.js'
import { identityFindings, oldRevision, repeatedRestore } from '../../../src/plan/restore/old-cluster.js'
import { planRestore, preflightFindings } from '../../../src/plan/restore/restore.js'
import { planResumedRestore } from '../../../src/plan/restore/resume.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import {
  type Changes,
  contents,
  findingsIn,
  holding,
  interrupted,
  OLD_ID,
  proven,
  record,
  situation,
  shared,
  snapshot,
} from './fixtures.js'

const kinds = (findings: readonly Pick<Finding, 'kind'>[]) => findings.map(({ kind }) => kind)
const HOUR = 3_600_000

describe('whether a restore only repeats one that has already finished', () => {
  const { confirm: _, ...ofEarlierRelease } = record('done')
  const ON_BLANK = { ...ofEarlierRelease, oldClusterId: '' }
  it.each<[string, RestoreRecord, string, number, boolean, boolean]>([
    ['yes with the same confirm', ofEarlierRelease, OLD_ID, HOUR, false, true],
    ['yes with the same confirm, even after a later backup', record('done'), OLD_ID, HOUR, true, true],
    ['no with the same confirm days later', ofEarlierRelease, OLD_ID, 50 * HOUR, false, false],
    ['no if confirm is now omitted', ofEarlierRelease, '', 0, false, false],
    ['no if confirm is now omitted and the final record is missing', record('open'), '', 0, false, false],
    [
      'no if confirm is now omitted and the restore followed a destroy',
      { ...ON_BLANK, confirm: OLD_ID },
      '',
      0,
      false,
      false,
    ],
    ['yes if confirm is omitted both times', ON_BLANK, '', HOUR, false, true],
    [
      "yes without confirm if the only backup is the restore's own",
      { ...ON_BLANK, phase: 'open' },
      '',
      HOUR,
      true,
      true,
    ],
    ['no without confirm after a later backup', ON_BLANK, '', HOUR, true, false],
    ['no without confirm days later', ON_BLANK, '', 50 * HOUR, false, false],
  ])('%s', (_, one, confirm, ms, hasBackup, isRepeat) => {
    const site = { sinceRestore: { ms, hasBackup } }
    const seen = situation({ all: holding(shared.clusterId), records: [one, one, one], confirm, site })
    expect(repeatedRestore(seen) !== undefined).toBe(isRepeat)
  })
})

describe('another etcd service on a host, when a restore is planned,', () => {
  const other = (dataDir: string, peerPort: number, enabled = true): Partial<HostObserved> => {
    const urls = `--listen-peer-urls=https://10.0.0.1:${peerPort} --listen-client-urls=https://10.0.0.1:${peerPort - 1}`
    const unitText = `[Service]\nExecStart=/usr/bin/etcd --data-dir=${dataDir} ${urls}\n`
    const unit: DormantEtcdFact = {
      kind: 'unit',
      name: 'main.service',
      state: 'inactive',
      enabled,
      dataIn: [dataDir],
      argv: [],
      unitText,
    }
    return { otherStoppedEtcds: [unit] }
  }
  const { dataDir } = w.desired.layout
  const withData = w.but(w.bareHost, { hasMemberData: true })
  const ports = { etcd: { ...w.desired.etcd, clientPort: 2389, peerPort: 2390 } }
  it.each<[string, Changes, boolean]>([
    ['blocks it if it owns the data', { all: withData, first: other(dataDir, 2390) }, true],
    [
      'blocks it if it owns the data, even while disabled',
      { all: withData, first: other(dataDir, 2390, false) },
      true,
    ],
    ['blocks it if it uses the same ports', { all: withData, first: other('/srv/main', 2380) }, true],
    [
      "blocks it if it uses the member's new ports",
      { first: other('/srv/main', 2390), desired: ports },
      true,
    ],
    ['blocks it if it would start on the same data', { first: other(dataDir, 2380) }, true],
    [
      "is ignored if it is the unit that this action's unit replaced",
      { first: other(dataDir, 2380, false) },
      false,
    ],
    [
      'is ignored if it is a container with the same path inside',
      {
        first: {
          otherRunningEtcds: [
            { pid: 9, unit: '', container: 'app', argv: ['etcd', `--data-dir=${dataDir}`] },
          ],
        },
      },
      false,
    ],
    [
      'is ignored if it has its own paths and ports',
      { all: withData, first: other('/srv/main', 2390) },
      false,
    ],
  ])('%s', (_, changes, isRefused) =>
    expect(kinds(ownershipFindings(situation(changes)))).toEqual(isRefused ? ['other-etcd'] : []),
  )

  it('also blocks a deploy that would start a member on its data', () => {
    const { desired, observed } = situation({ all: withData, first: other(dataDir, 2380) })
    expect(kinds(startFindings(desired, observed, w.members[0]!, observed.hosts[0]!))).toEqual(['other-etcd'])
  })
})

describe('a destroyed cluster', () => {
  const layout = {
    ...w.desired.layout,
    serviceName: 'store',
    binDir: '/usr/local/bin',
    caDir: '/etc/pki/etcd',
    dataDir: '/srv/etcd',
  }
  const factOf = (member: (typeof w.members)[number]) => ({
    serviceName: 'store',
    clusterId: OLD_ID,
    dataDir: layout.dataDir,
    unitText: renderUnit({ ...w.desired, layout }, member, { requiresWal: true }),
  })
  const all: typeof w.bareHost = (member) => ({ ...w.bareHost(member), destroyed: factOf(member) })
  const asking = (operation: Desired['operation']): Desired => ({
    ...w.desired,
    operation,
    unsetInputs: RETAINED_INPUTS,
  })

  it.each([
    ['restore', { ...layout, serviceName: 'etcd' }],
    ['deploy', w.desired.layout],
  ] as const)('provides its former paths to a restore, but not to a deploy (%s)', (operation, expected) =>
    expect(fillUnsetInputs(asking(operation), situation({ all }).observed).layout).toEqual(expected),
  )

  it('provides its service name to a restore', () => {
    const hosts = w.members.map((member) => ({ ...w.bareHost(member), destroyedOthers: [factOf(member)] }))
    expect([
      findMatchingService(asking('restore'), hosts),
      findMatchingService(asking('deploy'), hosts),
    ]).toEqual(['store', undefined])
  })

  it('keeps a restore from lowering the revision, even if a new cluster was created since', () => {
    const site = { destroyedRevision: '1000000004' }
    const anew = situation({ all: holding('beef'), first: { destroyed: factOf(w.members[0]!) }, site })
    expect(oldRevision(situation({ all, site }))).toBe('1000000004')
    expect([oldRevision(anew, snapshot), oldRevision(anew, { clusterId: 'beef' })]).toEqual([
      '1000000004',
      undefined,
    ])
  })

  it('has its old data mentioned by a deploy that expects its ID', () => {
    const desired = { ...w.desired, health: { ...w.desired.health, expectClusterId: OLD_ID } }
    const [finding] = findingsIn(makePlan(desired, situation({ all }).observed, { now: w.now }))
    expect(finding?.next).toContain(`/srv/etcd/member.removed-${OLD_ID}`)
  })
})

describe('a cluster ID that a restore has replaced', () => {
  const first = { restored: { clusterId: OLD_ID, oldClusterId: 'beef' } }
  it('makes deploy and restore advise the new ID', () => {
    const seen = situation({ first, confirm: 'beef' })
    const desired = { ...w.desired, health: { ...w.desired.health, expectClusterId: 'beef' } }
    const plan = makePlan(desired, { ...seen.observed, cluster: w.cluster }, { now: w.now })
    expect([...findingsIn(plan), ...identityFindings(seen)].map(({ next }) => next)).toEqual([
      expect.stringContaining(`set expect-cluster-id to ${OLD_ID}`),
      expect.stringContaining(`set confirm to ${OLD_ID}`),
    ])
  })
})

describe('a problem that keeps a deploy from starting a member', () => {
  const UNIT = '/etc/systemd/system/etcd.service'
  const DROP_IN = `${UNIT}.d/mine.conf`
  const FORCE = { text: 'ETCD_FORCE_NEW_CLUSTER=true', line: 2, hidden: false }
  const MISSING = { kind: 'missing', file: '/etc/etcd.env', text: '', line: 2, hidden: false } as const
  it.each<[string, EnvironmentRow]>([
    ['force-flag-left', { ...FORCE, kind: 'unit', file: DROP_IN, by: DROP_IN }],
    ['force-flag-left', { ...FORCE, kind: 'file', file: '/etc/etcd.env', by: UNIT }],
    ['environment-file-missing', { ...MISSING, by: DROP_IN }],
    ['environment-file-missing', { ...MISSING, by: UNIT }],
  ])('also blocks a restore: %s (%#)', (kind, row) => {
    const first = { environment: { given: [row] } }
    const seen = situation({ first })
    const rest = planResumedRestore(interrupted(['committed'], { first }), record('committed'), w.now)
    const ofDeploy = startFindings(w.desired, seen.observed, w.members[0]!, seen.observed.hosts[0]!)
    for (const findings of [ofDeploy, preflightFindings(seen, snapshot, w.now), findingsIn(rest)])
      expect(kinds(findings)).toEqual([kind])
  })
})

describe('a restore from a snapshot without keys', () => {
  const named = {
    ...situation(),
    restoreRequest: { ...situation().restoreRequest, from: { kind: 'name', name: 'etcd.db' } },
  } as const
  it.each([
    ['is refused if it was chosen as the latest', situation(), 5, 'snapshot-empty'],
    ['is refused if the cluster does not answer', situation(), undefined, 'snapshot-empty'],
    ['only causes a warning if it was chosen by name', named, 5, 'warned'],
    ['is accepted for a cluster without keys', situation(), 0, ''],
    ['is accepted for blank hosts', situation({ all: w.bareHost }), undefined, ''],
  ])('%s', (_, seen, goneKeys, expected) => {
    const plan = planRestore(
      seen,
      { ...proven, contents: { ...contents, keys: 0 }, lostKeyCount: goneKeys },
      w.now,
    )
    const isWarned =
      plan.kind === 'ready' && readyOf(plan).warnings?.some((line) => line.includes('has no keys'))
    expect(isWarned ? 'warned' : kinds(findingsIn(plan)).join()).toBe(expected)
  })
})

it.each([
  ['3.6.15', '3.4'],
  ['3.7.1', '3.4'],
  ['3.4.23', '3.4'],
])(
  'if etcd %s cannot restore a snapshot of %s, a maintained release that can is advised',
  (version, minor) => {
    const advised = /set version to ([\d.]+)/.exec(releaseFindings(version, { minor })[0]!.next)![1]!
    expect([advised.slice(0, 3), releaseFindings(advised, { minor })]).toEqual(['3.5', []])
  },
)
