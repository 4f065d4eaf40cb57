import { describe, expect, it } from 'vitest'
import { alarmAdvice } from '../../src/cluster/alarms.js'
import { type WarningContext, healthWarnings } from '../../src/health/advice.js'
import type { EndpointHealth } from '../../src/health/verdict.js'
import { endpoint, verdict } from '../report/samples.js'

const MIB = 2 ** 20
const OF: WarningContext = {
  quotaOf: () => 100 * MIB,
  releaseWarning: (version) => (version.startsWith('3.4.') ? `etcd ${version} is old` : undefined),
}

interface Case {
  readonly name: string
  readonly more: Partial<EndpointHealth>
  readonly of?: Partial<WarningContext>
  readonly warning?: RegExp
}

const CASES: readonly Case[] = [
  { name: 'a database with room', more: { dbSize: 79 * MIB } },
  {
    name: 'one near the quota that was asked for',
    more: { dbSize: 80 * MIB },
    warning: /is at 80 % of its quota of 100 MiB/,
  },
  {
    name: 'one near the quota it tells itself',
    more: { dbSize: 9 * MIB, dbSizeQuota: 10 * MIB },
    warning: /is at 90 % .* 10 MiB/,
  },
  { name: 'one whose own quota is larger', more: { dbSize: 90 * MIB, dbSizeQuota: 1000 * MIB } },
  { name: 'one whose quota nobody knows', more: { dbSize: 90 * MIB }, of: { quotaOf: () => undefined } },
  {
    name: 'a full one, once',
    more: { dbSize: 100 * MIB, alarms: ['NOSPACE'] },
    warning: /has raised the alarm NOSPACE: .* accepts no writes; .*compact.*defrag.*disarm/,
  },
  {
    name: 'one with other data',
    more: { alarms: ['CORRUPT'] },
    warning: /alarm CORRUPT: .*do not restart, remove or replace any member/,
  },
  {
    name: 'an alarm of a kind that is not known',
    more: { alarms: ['alarm 7'] },
    warning: /alarm alarm 7; look at the journal/,
  },
  { name: 'an old release', more: { version: '3.4.23' }, warning: /^etcd 3\.4\.23 is old$/ },
  { name: 'one that does not answer', more: { version: '', dbSize: 0, healthy: false } },
]

describe('healthWarnings', () => {
  it('gives the advice on an alarm once, and not at all if the run ends with it', () => {
    const full = { dbSize: 100 * MIB, alarms: ['NOSPACE'] }
    const seen = verdict({
      endpoints: [endpoint(1, full), endpoint(2, full), endpoint(3, { dbSize: 100 * MIB })],
    })
    const advised = (lastAdvice?: string) =>
      healthWarnings(seen, { ...OF, lastAdvice }).map((text) => text.includes(alarmAdvice('NOSPACE')))
    expect(advised()).toEqual([true, false])
    expect(advised(alarmAdvice('NOSPACE'))).toEqual([false, false])
  })

  it.each(CASES)('$name', ({ more, of = {}, warning }) => {
    const warnings = healthWarnings(verdict({ endpoints: [endpoint(1, more), endpoint(2)] }), {
      ...OF,
      ...of,
    })
    expect(warnings).toEqual(warning ? [expect.stringMatching(warning)] : [])
  })

  it('says an old release once for all', () => {
    const endpoints = [1, 2, 3].map((number) => endpoint(number, { version: '3.4.23' }))
    expect(healthWarnings(verdict({ endpoints }), OF)).toHaveLength(1)
  })

  it('names a member that serves clients without TLS', () => {
    const [member] = verdict().members
    const members = [{ ...member!, clientUrls: ['https://10.0.0.1:2379', 'http://10.0.0.1:2378'] }]
    expect(healthWarnings(verdict({ members }), OF)).toEqual([
      expect.stringMatching(/^etcd-192\.168\.1\.1 serves clients without TLS at http:\/\/10\.0\.0\.1:2378: /),
    ])
  })
  it('names a cluster version that stays below the releases, unless the run may just have changed them', () => {
    const held = verdict({ heldAt: '3.4' })
    expect(healthWarnings(held, OF)).toMatchInlineSnapshot(`
      [
        "the cluster version stays at 3.4, below the release of etcd-192.168.1.1, etcd-192.168.1.2, etcd-192.168.1.3: it rises once all members are up and run that minor, and no downgrade is enabled; deploy the version that all should run",
      ]
    `)
    expect(healthWarnings(held, { ...OF, changesRelease: true })).toEqual([])
  })
  it('names a member whose next restart brings old members back, and a downgrade that was left enabled', () => {
    const atOdds = [
      { member: 'etcd-1', works: 'until-restart', says: 'would come back with old members' },
      { member: 'etcd-2', works: 'no', says: 'works with old members' },
    ] as const
    expect(healthWarnings(verdict({ atOdds, downgradeTo: '3.5.0' }), OF)).toEqual([
      'etcd-1 would come back with old members: to prevent that, run deploy before you restart it',
      expect.stringMatching(
        /downgrade to etcd 3\.5\.0 is enabled, and the cluster accepts no new members .* etcdctl downgrade cancel/,
      ),
    ])
  })
})
