import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { compareVersions, minorOf, parseVersion } from '../../src/cluster/version.js'
import { databaseQuota, gatewayIsOff, TUNING } from '../../src/etcd/flags/flags.js'
import digests from '../../src/etcd/releases/release-digests.json'
import { pinnedDigest, RECOMMENDED } from '../../src/etcd/releases/release.js'
import { BEST_PATCH, HOPS } from '../../src/etcd/releases/upgrade-rules.js'
import { releaseWarning } from '../../src/inputs/etcd.js'
import { desiredOf } from './desired.fixture.js'

describe('the recommended release', () => {
  it('is the sound one of its minor, and has nothing against it', () => {
    expect(RECOMMENDED).toBe(BEST_PATCH[minorOf(RECOMMENDED)])
    expect(releaseWarning(RECOMMENDED)).toBeUndefined()
  })

  it('is the one that action.yml names', () =>
    expect(readFileSync('action.yml', 'utf8').replace(/\s+/g, ' ')).toContain(
      `this version of the action recommends, ${RECOMMENDED}.`,
    ))
})

describe(`the digests of releases, last compared with the published ones on ${digests.checked}`, () => {
  it('are known of every sound release, for both architectures that people have', () => {
    const sound = Object.values(BEST_PATCH).filter((release) => minorOf(release) !== '3.4')
    expect(sound).toHaveLength(3)
    for (const release of sound)
      for (const arch of ['amd64', 'arm64'] as const)
        expect(pinnedDigest(release, arch), `${release} ${arch}`).toMatch(/^[0-9a-f]{64}$/)
  })

  it('are known of every release that a warning advises', () => {
    const releases = ['3.5', '3.6', '3.7'].flatMap((minor) =>
      Array.from({ length: 40 }, (_, patch) => `${minor}.${patch}`),
    )
    const warnings = [
      ...releases.map((release) => releaseWarning(release)?.replace(`etcd ${release} `, '')),
      ...HOPS.filter(({ from }) => from !== '3.4').flatMap(({ advice, oldLog }) => [advice, oldLog?.warning]),
    ]
    const named = new Set(warnings.flatMap((warning) => warning?.match(/\b3\.\d+\.\d+/g) ?? []))
    // The first release of 3.7 is named as one to avoid.
    named.delete('3.7.0')
    expect(named).toContain(RECOMMENDED)
    expect([...named].filter((release) => pinnedDigest(release, 'arm64') === undefined)).toEqual([])
  })

  it('are SHA-256 in hexadecimal, each of one archive, the newest release first', () => {
    const releases = Object.entries(digests.sha256)
    const all = releases.flatMap(([, of]) => Object.values(of))
    expect(all.filter((digest) => !/^[0-9a-f]{64}$/.test(digest))).toEqual([])
    expect(new Set(all).size).toBe(all.length)
    const order = releases.map(([release]) => parseVersion(release)!)
    expect([...order].sort((a, b) => compareVersions(b, a))).toEqual(order)
  })

  it('say on which day that was', () => {
    // No age is too old here: an old commit has to pass for ever. A scheduled workflow looks for new releases.
    expect(new Date(digests.checked).toISOString()).toBe(`${digests.checked}T00:00:00.000Z`)
  })
})

describe('tuning values', () => {
  /** Every value that a release of the action has set. Add to it, and take nothing away. */
  const EVER: Readonly<Record<string, readonly string[]>> = {
    'snapshot-count': ['50000'],
    'auto-compaction-retention': ['1'],
    'auto-compaction-mode': ['periodic'],
    'max-request-bytes': ['10485760'],
    'quota-backend-bytes': ['8589934592'],
  }
  it.each(Object.entries(EVER))(
    'of %s are all known, so that members keep the one they have',
    (name, values) => {
      const flag = TUNING.find((candidate) => candidate.name === name)
      expect([flag?.value, ...(flag?.before ?? [])].sort()).toEqual([...values].sort())
    },
  )
  it('are no others', () => expect(TUNING.map(({ name }) => name)).toEqual(Object.keys(EVER)))
})

describe('the quota of members that keep an older one', () => {
  const desired = desiredOf({ addresses: ['10.0.0.1', '10.0.0.2'] })
  const name = 'quota-backend-bytes'
  const kept = [
    { member: 'a', flags: [{ name, value: '3000' }] },
    { member: 'b', flags: [{ name, value: '2000' }] },
  ]
  const quotasWith = (more: object) =>
    ['a', 'b'].map((member) => databaseQuota({ ...desired, etcd: { ...desired.etcd, ...more } }, member))
  it('is the one that each keeps', () => expect(quotasWith({ kept })).toEqual([3000, 2000]))
  it('is the one that each has from another tool', () =>
    expect(quotasWith({ inherited: kept })).toEqual([3000, 2000]))
  it('is that of etcd-args where they have one', () =>
    expect(quotasWith({ kept, args: [{ name, value: '5000' }] })).toEqual([5000, 5000]))
  it('is none, and not unknown, if etcd-args switch it off', () =>
    expect(quotasWith({ kept, args: [{ name, value: '-1' }] })).toEqual([Infinity, Infinity]))
  it('is the one of the action where a member keeps none', () =>
    expect(quotasWith({ kept: kept.slice(1) })).toEqual([8589934592, 2000]))
})

it('takes the JSON gateway for off if any member has that from another tool, and etcd-args do not say otherwise', () => {
  const { etcd } = desiredOf({ addresses: ['10.0.0.1', '10.0.0.2'] })
  const gateway = (value: string) => [{ name: 'enable-grpc-gateway', value }]
  const inherited = [
    { member: 'a', flags: [] },
    { member: 'b', flags: gateway('false') },
  ] as never
  expect(gatewayIsOff({ etcd: { ...etcd, inherited } })).toBe(true)
  expect(gatewayIsOff({ etcd: { ...etcd, inherited, args: gateway('true') } })).toBe(false)
})
