import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { compareVersions, minorOf, parseVersion } from '../../src/cluster/version.js'
import { isNewerThanTable } from '../../src/etcd/flags/check-flag.js'
import { databaseQuota, gatewayIsOff, TUNING } from '../../src/etcd/flags/flags.js'
import digests from '../../src/etcd/releases/release-digests.json'
import { releaseWarning } from '../../src/etcd/releases/release-warning.js'
import { newestPinned, pinnedDigest, RECOMMENDED_VERSION } from '../../src/etcd/releases/release.js'
import { BEST_PATCH, missingFixes } from '../../src/etcd/releases/upgrade-rules.js'
import { pathBetween } from '../../src/etcd/releases/upgrade.js'
import { desiredOf } from './desired.fixture.js'

describe('the recommended release', () => {
  it('is the best patch of its minor version, and has no warning', () => {
    expect(RECOMMENDED_VERSION).toBe(BEST_PATCH[minorOf(RECOMMENDED_VERSION)])
    expect(releaseWarning(RECOMMENDED_VERSION)).toBeUndefined()
  })

  it('matches the version in action.yml', () =>
    expect(readFileSync('action.yml', 'utf8').replace(/\s+/g, ' ')).toContain(
      `this version of the action recommends, ${RECOMMENDED_VERSION}.`,
    ))
})

describe('the releases that etcd-deploy chooses or recommends', () => {
  const patchesOf = (...minors: readonly string[]): readonly string[] =>
    minors.flatMap((minor) => Array.from({ length: 50 }, (_, patch) => `${minor}.${patch}`))
  const maintained = patchesOf('3.5', '3.6', '3.7')

  it.each<[string, readonly (string | undefined)[]]>([
    ['a new cluster', [RECOMMENDED_VERSION]],
    ['refusals and restores', ['3.5', '3.6', '3.7'].map((minor) => BEST_PATCH[minor])],
    [
      'the steps of an upgrade',
      patchesOf('3.4', '3.5', '3.6').flatMap((from) => pathBetween(from, '3.7.99').slice(1, -1)),
    ],
    [
      'warnings',
      maintained.flatMap(
        (release) =>
          releaseWarning(release)
            ?.match(/(?<= )3\.\d+\.\d+/g)
            ?.slice(1) ?? [],
      ),
    ],
    ['a release without a checksum', maintained.map((release) => newestPinned(release, 'amd64'))],
  ])('for %s have every known fix, a built-in checksum and no warning', (_, releases) => {
    expect(releases).not.toEqual([])
    for (const release of new Set(releases.map(String))) {
      expect(missingFixes(release), release).toEqual([])
      expect(releaseWarning(release), release).toBeUndefined()
      for (const arch of ['amd64', 'arm64', 'ppc64le'] as const)
        expect(pinnedDigest(release, arch), `${release} ${arch}`).toMatch(/^[0-9a-f]{64}$/)
    }
  })

  it('are in the table of flags, so that their flags are checked before a run', () =>
    expect(['3.5', '3.6', '3.7'].map((minor) => BEST_PATCH[minor]!).filter(isNewerThanTable)).toEqual([]))

  it('get no exemption from the warning about missing fixes', () =>
    expect(maintained.filter((release) => releaseWarning(release) !== undefined)).toEqual(
      maintained.filter((release) => missingFixes(release).length > 0),
    ))
})

describe(`the digests of releases, last compared with the published ones on ${digests.checked}`, () => {
  it('are unique hexadecimal SHA-256 values, sorted by newest release first', () => {
    const releases = Object.entries(digests.sha256)
    const all = releases.flatMap(([, of]) => Object.values(of))
    expect(all.filter((digest) => !/^[0-9a-f]{64}$/.test(digest))).toEqual([])
    expect(new Set(all).size).toBe(all.length)
    const order = releases.map(([release]) => parseVersion(release)!)
    expect([...order].sort((a, b) => compareVersions(b, a))).toEqual(order)
  })

  it('record a valid date for that comparison', () => {
    // The date has no maximum age, because old commits must keep passing. A scheduled workflow checks for new
    // releases.
    expect(new Date(digests.checked).toISOString()).toBe(`${digests.checked}T00:00:00.000Z`)
  })
})

describe('the default etcd tuning values', () => {
  /** Every value that any release of the action has set. Add new values, but never remove one. */
  const EVER: Readonly<Record<string, readonly string[]>> = {
    'snapshot-count': ['50000'],
    'auto-compaction-retention': ['1'],
    'auto-compaction-mode': ['periodic'],
    'max-request-bytes': ['10485760'],
    'quota-backend-bytes': ['8589934592'],
  }
  it.each(Object.entries(EVER))(
    'include every released value of %s, so that members keep their current one',
    (name, values) => {
      const flag = TUNING.find((candidate) => candidate.name === name)
      expect([flag?.value, ...(flag?.formerDefaults ?? [])].sort()).toEqual([...values].sort())
    },
  )
  it('include no flag that is missing from this test', () =>
    expect(TUNING.map(({ name }) => name)).toEqual(Object.keys(EVER)))
})

describe('the database quota of members with an older value', () => {
  const desired = desiredOf({ addresses: ['10.0.0.1', '10.0.0.2'] })
  const name = 'quota-backend-bytes'
  const kept = [
    { member: 'a', flags: [{ name, value: '3000' }] },
    { member: 'b', flags: [{ name, value: '2000' }] },
  ]
  const quotasWith = (more: object) =>
    ['a', 'b'].map((member) => databaseQuota({ ...desired, etcd: { ...desired.etcd, ...more } }, member))
  it('is the value that each member keeps', () =>
    expect(quotasWith({ retainedFlags: kept })).toEqual([3000, 2000]))
  it('is the value inherited from an adopted cluster', () =>
    expect(quotasWith({ inherited: kept })).toEqual([3000, 2000]))
  it('comes from etcd-args if it is set there', () =>
    expect(quotasWith({ retainedFlags: kept, args: [{ name, value: '5000' }] })).toEqual([5000, 5000]))
  it('is unlimited, not unknown, if etcd-args disables it', () =>
    expect(quotasWith({ retainedFlags: kept, args: [{ name, value: '-1' }] })).toEqual([Infinity, Infinity]))
  it("is the action's default if a member keeps no value", () =>
    expect(quotasWith({ retainedFlags: kept.slice(1) })).toEqual([8589934592, 2000]))
})

it('the JSON gateway counts as disabled if any adopted member disables it, unless etcd-args enables it', () => {
  const { etcd } = desiredOf({ addresses: ['10.0.0.1', '10.0.0.2'] })
  const gateway = (value: string) => [{ name: 'enable-grpc-gateway', value }]
  const inherited = [
    { member: 'a', flags: [] },
    { member: 'b', flags: gateway('false') },
  ] as never
  expect(gatewayIsOff({ etcd: { ...etcd, inherited } })).toBe(true)
  expect(gatewayIsOff({ etcd: { ...etcd, inherited, args: gateway('true') } })).toBe(false)
})
