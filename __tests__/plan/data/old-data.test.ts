import { describe, expect, it } from 'vitest'
import { type OldData, parseOldDataDirectory, oldDataTime } from '../../../src/cluster/data/old-data.js'
import type { EtcdCandidate } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { renderMessage } from '../../../src/message.js'
import { oldDataAdvice } from '../../../src/plan/checks/old-data-advice.js'
import { oldDataLocations } from '../../../src/plan/data/old-data-paths.js'
import { chooseOldData, planOldDataRemoval } from '../../../src/plan/data/old-data.js'
import { running } from '../change/fixtures.js'
import * as w from '../fixtures.js'

const DAY_MS = 86_400_000
const copy = (member: string, day: number, more: Partial<OldData> = {}): OldData => {
  const name = `member.removed-${member}1-2026120${day}T030000Z`
  const facts = { size: 1, clusterId: 'c1', revision: '5', index: '9' }
  return { member, name, path: `/d/${name}`, time: oldDataTime(name), ...facts, ...more }
}

it.each([
  ['member.removed-c1-20261201T030000Z', true],
  ['/d/member.removed-unknown-20261201T030000Z/snap/db', true],
  ['wal.kept-a1-20261201T030000Z', true],
  ['member.moved-20261201T030000Z', true],
  ['member.removed-1', false],
  ['member.kept-a1-20261201T030000Z.part', false],
  ['member.moved-20261301T030000Z', false],
  ['member', false],
])('the path %s is recognized as old data that this action renamed: %s', (text, isOurs) =>
  expect(parseOldDataDirectory(text) !== '').toBe(isOurs),
)

describe('the choice of a renamed old data directory as the source of a restore', () => {
  const [a, b] = [copy('a', 1), copy('b', 1, { index: '10' })]
  const others = [copy('b', 2, { index: '99' }), copy('c', 1, { index: '99', clusterId: 'c2' })]
  const log = copy('a', 3, { index: '' })
  const choose = (dir: string, member?: string) =>
    chooseOldData([a, b, ...others, log], { folder: dir, member })

  it('takes the most advanced copy from the same run and cluster, unless a host is given', () => {
    expect([choose(a.name), choose(a.path)]).toEqual(Array(2).fill({ chosen: b, others: [a] }))
    expect(choose(a.path, 'a')).toEqual({ chosen: a, others: [] })
  })

  it('fails instead of guessing if the copy is missing, incomplete or ambiguous', () => {
    expect(() => choose(a.path, 'b')).toThrow('b does not have')
    expect(() => choose(log.name)).toThrow('only a WAL')
    const twin = { ...a, member: 'b', clusterId: 'c2' }
    expect(() => chooseOldData([a, twin], { folder: a.name })).toThrow(`a:${a.path}`)
  })
})

describe('data preservation: remove-old-data', () => {
  const seen = running('3.5.30', '3.5.30', '3.5.30')
  const [old, recent] = [copy('a', 1), copy('a', 8)]
  const listing = { found: [old, recent], services: { a: 'etcd' }, unread: [], now: '2026-12-09T03:00:00Z' }
  const observed: Observed = { ...seen, source: { kind: 'same', members: w.names }, oldData: listing }
  const plan = (change: Partial<Observed>) =>
    planOldDataRemoval({ removeOldDataMs: 7 * DAY_MS }, { ...observed, ...change })
  const onHost = (facts: object) => ({ hosts: [{ ...seen.hosts[0]!, ...facts }] })

  it('deletes only data older than the given age, and only on request', () => {
    expect(plan({})).toMatchObject({ removals: [{ member: 'a', paths: [old.path] }], warnings: [] })
    expect(planOldDataRemoval({}, observed).removals).toEqual([])
    expect(plan({ oldData: { ...listing, services: {} } }).removals).toEqual([])
  })

  it.each<[string, Partial<Observed>]>([
    ['a restore is unfinished', onHost({ restoring: true })],
    ['a move is unfinished', onHost({ isMovingData: true, unconfirmed: true })],
    ['a member is down', onHost({ service: { activeState: 'failed' } })],
    ['a host was not read', { oldData: { ...listing, unread: ['b'] } }],
    ['the members differ', { cluster: { ...seen.cluster!, divergence: { sides: [] } as never } }],
    ['the members were not compared', { source: { kind: 'unknown', reason: '' } }],
    [
      'another service has used the directory',
      { oldData: { ...listing, found: [{ ...old, isShared: true }] } },
    ],
  ])('warns and deletes nothing if %s', (_, change) => {
    const { removals, warnings } = plan(change)
    expect(removals).toEqual([])
    expect(warnings.map(renderMessage)).toEqual([expect.any(String)])
  })

  it('is suggested for a full disk that holds old data', () => {
    const [host, { layout }] = [seen.hosts[0]!, w.desired]
    const path = `${layout.dataDir}/${old.name}`
    const advice = (full: typeof host.dataDir) => oldDataAdvice({ ...host, oldData: [path] }, layout, full)
    expect(advice(host.dataDir)).toMatch(new RegExp(`${path}.*remove-old-data`))
    expect(advice({ ...host.dataDir, mount: { device: 'other' } as never })).toBe('')
    expect(oldDataAdvice(host, layout, host.dataDir)).toBe('')
  })
})

describe('the directories that are searched for old, renamed member data', () => {
  const etcd = (serviceName: string, dataDir: string, enabled = true): EtcdCandidate => ({
    owner: serviceName,
    serviceName,
    enabled,
    argv: ['etcd', `--data-dir=${dataDir}`],
  })
  const own = etcd('events', '/e')
  const inInputs = `${w.desired.layout.dataDir}/member`
  const beside = (...others: EtcdCandidate[]) => oldDataLocations(w.desired.layout, own, [own, ...others])

  it('include the requested data-dir only on a host without another etcd', () => {
    expect(beside().dirs).toContain(inInputs)
    expect(beside(etcd('etcd', '/m')).dirs).toEqual(['/e/member', '/e/member/wal'])
  })

  it("count as foreign if another service uses them, except for the member's former unit", () => {
    expect(beside(etcd('etcd', '/e')).otherServiceDirs).toContain('/e/member')
    expect(beside(etcd('etcd', '/e', false)).otherServiceDirs).toEqual([])
  })
})
