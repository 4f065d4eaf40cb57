import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { DirectoryMove } from '../../../src/cluster/paths.js'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { advice, expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { planOf, toldBy } from './fixtures.js'

const layoutOf = (dataDir: string, walDir: string): Pick<Desired, 'layout'> => ({
  layout: { ...w.desired.layout, dataDir, walDir },
})
/** All members run with these directories, while the observation checks the requested ones. */
const observedIn = (dataDir: string, walDir: string, hasMemberData = false) => {
  const desired = { ...w.desired, ...layoutOf(dataDir, walDir) }
  const hosts = w.members.map((member) => {
    const host = w.runningHost(member)
    const text = wantedUnit(desired, member)
    return {
      ...host,
      hasMemberData,
      service: { ...host.service, unit: { mode: '644', owner: 'root', text } },
      process: { ...host.process!, argv: parseExecStart(text) ?? [] },
    }
  })
  return w.observedState(hosts, { cluster: w.cluster })
}
const [DATA, WAL] = ['/var/lib/etcd', '/var/lib/etcd/member/wal']

describe('a move of member data to other directories', () => {
  it.each<
    [
      name: string,
      from: readonly [string, string],
      to: readonly [string, string],
      moves: readonly DirectoryMove[],
    ]
  >([
    ['the WAL to a separate disk', [DATA, ''], [DATA, '/fast'], [[WAL, '/fast/wal']]],
    ['the WAL back into the data directory', [DATA, '/fast'], [DATA, ''], [['/fast/wal', WAL]]],
    [
      'a data directory that contains the WAL',
      [DATA, ''],
      ['/data', ''],
      [[`${DATA}/member`, '/data/member']],
    ],
    [
      'a data directory without the WAL',
      [DATA, '/fast'],
      ['/data', '/fast'],
      [[`${DATA}/member`, '/data/member']],
    ],
    [
      'the data and the WAL to separate directories',
      [DATA, ''],
      ['/data', '/fast'],
      [
        [`${DATA}/member`, '/data/member'],
        ['/data/member/wal', '/fast/wal'],
      ],
    ],
  ])('moves %s', (_, from, to, moves) => {
    const plan = planOf(observedIn(...from), { ...layoutOf(...to), moveData: true })
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toEqual(['relocate: 1 2 3'])
    expect(stagesOf(plan)[0]?.items[0]).toMatchObject({ moves })
    expect(readyOf(plan).units[0]?.text).toContain(`--data-dir=${to[0]}`)
  })

  it('requires move-data, and the refusal advises it', () => {
    const plan = planOf(observedIn(DATA, '', true), layoutOf(DATA, '/fast'))
    expect(findingsOf(plan)[0]).toEqual(advice('identity-flag-differs', w.names[0]!, 'move-data', 'true'))
  })

  const toFast = { ...layoutOf(DATA, '/fast'), moveData: true } as const

  it.each([
    ['another disk without room for it and the reserve', '/fast', 319, 1],
    ['another disk with room', '/fast', 320, 0],
    ['the same nearly full disk, which is a rename', '/', 1, 0],
  ])('budgets a move of the WAL to %s', (_, point, freeMib, refusals) => {
    const { hosts, ...observed } = observedIn(DATA, '')
    const mount = { device: '9:9', point, type: 'ext4', noexec: false }
    const walDir = { ...hosts[2]!.dataDir, availableBytes: freeMib * 1024 ** 2, mount }
    const plan = planOf({ ...observed, hosts: hosts.with(2, { ...hosts[2]!, walDir }) }, toFast)
    expect(findingsOf(plan)).toEqual(Array(refusals).fill(finding('no-space', w.names[2]!, '320 MiB')))
  })

  it.each([
    ['a disk onto the root file system', '/old', '/', 1],
    ['a disk that is mounted inside the destination disk', '/fast/old', '/fast', 1],
    ['a link onto the disk that it leads to', '/fast', '/fast', 0],
  ])('budgets a move of the WAL from %s', (_, sourcePoint, point, refusals) => {
    const from = sourcePoint === point ? '/old' : sourcePoint
    const { hosts, ...observed } = observedIn(DATA, `${from}/etcd`)
    const mount = { device: '9:9', point, type: 'ext4', noexec: false }
    const walDir = { ...hosts[2]!.dataDir, availableBytes: 319 * 1024 ** 2, mount }
    const unitDataMounts = [{ path: `${from}/etcd/wal`, point: sourcePoint }]
    const plan = planOf(
      { ...observed, hosts: hosts.with(2, { ...hosts[2]!, walDir, unitDataMounts }) },
      toFast,
    )
    expect(findingsOf(plan)).toEqual(Array(refusals).fill(finding('no-space', w.names[2]!, '320 MiB')))
  })

  it('is refused if a host cannot run commands as the service user', () => {
    const { hosts, ...observed } = observedIn(DATA, '')
    const bare = { ...hosts[2]!, capabilities: { lacks: ['runuser', 'setpriv'], closed: [] } }
    const plan = planOf({ ...observed, hosts: [...hosts.slice(0, 2), bare] }, toFast)
    expect(findingsOf(plan)).toEqual([finding('program-missing', w.names[2]!)])
  })

  it.each<[string, readonly MemberListed[], Partial<HostObserved>]>([
    ['move-target-exists', w.cluster.members, { existingDataDirs: ['/fast/wal'] }],
    [
      'unreached-during-move',
      [...w.cluster.members, { ...w.cluster.members[2]!, id: 'f', name: 'f', peerUrls: ['https://f:2380'] }],
      {},
    ],
  ])('is refused with the problem kind %s', (kind, members, change) => {
    const { hosts, ...observed } = observedIn(DATA, '', true)
    const seen = {
      ...observed,
      hosts: hosts.with(2, { ...hosts[2]!, ...change }),
      cluster: { ...w.cluster, members },
    }
    expect(findingsOf(planOf(seen, toFast))).toContainEqual(expect.objectContaining({ kind }))
  })

  it('happens before new members are added', async () => {
    const { hosts, ...observed } = observedIn(DATA, '')
    const members = w.cluster.members.slice(0, 2)
    const growing = {
      ...observed,
      hosts: [...hosts.slice(0, 2), w.bareHost(w.members[2]!)],
      cluster: { ...w.cluster, members },
    }
    const plan = planOf(growing, { ...toFast, roll: { ...w.desired.roll, allowDowntime: true } })
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toEqual(['relocate: 1 2'])
    const refused = findingsOf(planOf(growing, toFast))
    expect(refused).toMatchObject([{ kind: 'downtime-not-allowed', next: mentioning('allow-downtime') }])
    await expectWording('relocated-downtime', refused)
  })

  it('first starts a member that an earlier run moved and left stopped', () => {
    const [{ hosts: there }, { hosts, ...observed }] = [
      observedIn(DATA, '/fast', true),
      observedIn(DATA, '', true),
    ]
    const dataOf = { clusterId: w.cluster.clusterId, memberId: w.cluster.members[0]!.id }
    const stopped = { ...there[0]!, process: undefined, dataIdentity: dataOf }
    const first = { ...stopped, service: { ...stopped.service, activeState: 'inactive', mainPid: 0 } }
    const planWith = (host: HostObserved) => planOf({ ...observed, hosts: [host, ...hosts.slice(1)] }, toFast)
    const plan = planWith(first)
    expect(findingsOf(plan)).toEqual([])
    expect(stagesOf(plan).flatMap(({ items }) => items)).toMatchObject([
      { member: w.names[0], moves: [], reason: 'its data is already moved, so it is only started' },
      { member: w.names[1], moves: [[WAL, '/fast/wal']] },
      { member: w.names[2], moves: [[WAL, '/fast/wal']] },
    ])
    expect(readyOf(plan).summary).toContain(`move the data of ${w.names[1]} and ${w.names[2]}, one`)
    for (const other of [
      { hasMemberData: false },
      { damaged: 'crc mismatch' },
      { dataIdentity: { ...dataOf, memberId: 'f00' } },
      { dataIdentity: { ...dataOf, clusterId: 'f00' } },
    ])
      expect(planWith({ ...first, ...other }).kind, JSON.stringify(other)).toBe('blocked')
  })

  it('is refused while a member has lost its data', async () => {
    const { hosts, ...observed } = observedIn(DATA, '')
    const lost = hosts.map((host) =>
      host.member === w.names[2] ? { ...host, process: undefined, stoppedUnitDataDirs: [] } : host,
    )
    expect(findingsOf(planOf({ ...observed, hosts: lost }, toFast))).toMatchObject([
      finding('no-data-to-move', w.names[2]!, DATA),
    ])
    await expectWording('relocated-no-data', findingsOf(planOf({ ...observed, hosts: lost }, toFast)))
  })

  it('is refused if the running release does not know a new flag', () => {
    const args = [{ name: 'feature-gates', value: 'InitialCorruptCheck=true' }]
    const { hosts, ...observed } = observedIn(DATA, '')
    const older = hosts.map(({ binaries, ...host }) => ({
      ...host,
      binaries: { ...binaries, etcd: { ...binaries.etcd!, version: '3.5.30' } },
    }))
    const plan = planOf({ ...observed, hosts: older }, { ...toFast, etcd: { ...w.desired.etcd, args } })
    const [first] = findingsOf(plan)
    expect(first).toEqual(finding('flag-unknown-to-release', 'etcd-args', '--feature-gates', '3.5.30'))
    expect(first?.next).toMatchInlineSnapshot(`"move the data first, and set it in a run after that"`)
  })
})

describe('move-data', () => {
  it('is refused if the data of the members differs or the cluster ID is unexpected', () => {
    const observed = observedIn(DATA, '')
    const asked = { ...layoutOf(DATA, '/fast'), moveData: true } as const
    const differ = {
      ...observed,
      cluster: { ...observed.cluster!, divergence: { shownBy: 'hashes', sides: [] } },
    }
    expect(planOf(differ as Observed, asked).kind).toBe('blocked')
    const health = { ...w.desired.health, expectClusterId: 'f00' }
    expect(findingsOf(planOf(observed, { ...asked, health }))).toMatchObject([
      { kind: 'unexpected-cluster', problem: mentioning('f00') },
    ])
  })
})
