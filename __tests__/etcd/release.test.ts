import { describe, expect, it } from 'vitest'
import {
  archOfMachine,
  digestInSums,
  newestPinned,
  pinnedDigest,
  releaseArchive,
} from '../../src/etcd/releases/release.js'

describe('the release architecture for uname -m', () => {
  it.each([
    ['x86_64', 'amd64'],
    ['aarch64', 'arm64'],
    ['ppc64le', 'ppc64le'],
    ['s390x', 's390x'],
  ])('%s is %s', (machine, arch) => expect(archOfMachine(machine)).toBe(arch))

  it.each(['armv7l', 'i686', 'riscv64', '', 'constructor'])('"%s" has no release', (machine) =>
    expect(() => archOfMachine(machine, 'etcd-1')).toThrow(
      /^etcd-1: no etcd release for the machine type .*: etcd publishes Linux binaries only for x86_64, aarch64, ppc64le, s390x; use a host/,
    ),
  )
})

it('a mirror uses the same URL layout as upstream', () =>
  expect(releaseArchive('https://mirror.test/etcd', '3.6.14', 'arm64')).toEqual({
    fileName: 'etcd-v3.6.14-linux-arm64.tar.gz',
    directory: 'etcd-v3.6.14-linux-arm64',
    url: 'https://mirror.test/etcd/v3.6.14/etcd-v3.6.14-linux-arm64.tar.gz',
    sumsUrl: 'https://mirror.test/etcd/v3.6.14/SHA256SUMS',
  }))

describe('the built-in SHA-256 digests of etcd releases', () => {
  it('include a known release', () =>
    expect(pinnedDigest('3.6.14', 'amd64')).toBe(
      'ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5',
    ))

  it.each([
    ['3.6.999', 'amd64'],
    ['constructor', 'amd64'],
  ] as const)('have no entry for %s on %s', (version, arch) =>
    expect(pinnedDigest(version, arch)).toBeUndefined(),
  )
})

describe('the lookup of the newest release with a built-in digest', () => {
  it.each(['amd64', 'arm64', 'ppc64le'] as const)('returns the newest patch release for %s', (arch) => {
    const newest = newestPinned('3.6.0', arch) ?? ''
    expect(newest).toMatch(/^3\.6\.\d+$/)
    const after = Number(newest.split('.')[2]) + 1
    for (let patch = after; patch < after + 20; patch++)
      expect(pinnedDigest(`3.6.${patch}`, arch)).toBeUndefined()
    expect(pinnedDigest(newest, arch)).toBeDefined()
  })
  it('returns nothing for a minor version without such releases', () =>
    expect(newestPinned('3.4.45', 'amd64')).toBeUndefined())
})

describe('the lookup in a SHA256SUMS file', () => {
  const a = 'a'.repeat(64)
  const b = 'B'.repeat(64)
  const sums = `${a}  etcd-v1-linux-amd64.tar.gz\r\n${b} *./etcd-v1-linux-arm64.tar.gz\nnot a line\n${a.slice(1)}  short\n`

  it.each([
    ['etcd-v1-linux-amd64.tar.gz', a],
    ['etcd-v1-linux-arm64.tar.gz', b.toLowerCase()],
    ['short', undefined],
    ['linux-amd64.tar.gz', undefined],
    ['', undefined],
  ])('returns a digest only for an exact, valid entry: "%s"', (name, digest) =>
    expect(digestInSums(sums, name)).toBe(digest),
  )
})
