import {
  appendFileSync,
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { FileProvider } from '../../src/apply/context.js'
import { chooseKeptRelease, findReleaseOnHost } from '../../src/apply/release-on-host.js'
import { fetchRelease } from '../../src/apply/release.js'
import type { ArchiveDigest } from '../../src/cluster/desired.js'
import { copyRelease, isReleaseInstalled, listKeptReleases, releasePath } from '../../src/host/release.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { readyOf } from '../plan/acts.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const version = '3.5.30'
let root: string
let wanted: { binDir: string; version: string; etcd: string }

/** A file without `#!` stands in for a binary. */
const install = (name: string, text: string, mode = 0o755): void => {
  writeFileSync(join(root, 'theirs', name), `${text}\n`)
  chmodSync(join(root, 'theirs', name), mode)
}

beforeEach(() => {
  root = privateDirectory('kept releases ')
  chmodSync(root, 0o755)
  for (const name of ['theirs', 'bin']) mkdirSync(join(root, name), { mode: 0o755 })
  install('etcd', `echo etcd Version: ${version}`)
  install('etcdctl', 'echo etcdctl version: 3.5.16')
  wanted = { binDir: join(root, 'bin'), version, etcd: join(root, 'theirs/etcd') }
})
afterEach(() => rmSync(root, { recursive: true }))

describe.each(SHELLS)('a release on a host with $name', ({ argv }) => {
  const session = localSession(argv)
  const copied = async () => ({ ...wanted, sha256: (await copyRelease(session, wanted, 'copy'))! })

  it("is made of another tool's binaries, and only checked by a plan", async () => {
    const sha256 = await copyRelease(session, wanted, 'check')
    expect(existsSync(join(root, 'bin/.etcd'))).toBe(false)
    install('etcdutl', 'echo etcdutl version: 3.6.14')
    const release = await copied()
    expect([release.sha256, await isReleaseInstalled(session, release)]).toEqual([sha256, true])
    expect(readdirSync(releasePath(release))).toEqual(['.manifest', 'etcd', 'etcdctl'])
    expect(await listKeptReleases(session, wanted)).toMatchObject([{ version, sha256: sha256!.slice(0, 12) }])
  })

  it.each<[string, () => void]>([
    ['etcd has another version', () => install('etcd', 'echo etcd Version: 3.5.33')],
    ['etcd is a script', () => install('etcd', `#!/bin/sh\necho etcd Version: ${version}`)],
    ['others can write to etcd', () => chmodSync(wanted.etcd, 0o757)],
    ['others can write to its directory', () => chmodSync(join(root, 'theirs'), 0o777)],
    ['etcdctl is missing', () => rmSync(join(root, 'theirs/etcdctl'))],
    ['etcdctl has another minor version', () => install('etcdctl', 'echo etcdctl version: 3.4.23')],
  ])("is not made of another tool's binaries if %s", async (_, change) => {
    change()
    expect(await copyRelease(session, wanted, 'check')).toBeUndefined()
  })

  it('is not used once a binary has changed', async () => {
    appendFileSync(`${releasePath(await copied())}/etcdctl`, '\n')
    expect(await listKeptReleases(session, wanted)).toEqual([])
  })

  it('is not used if etcd lacks its recorded checksum', async () => {
    const release = await copied()
    const manifest = `${releasePath(release)}/.manifest`
    writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(release.sha256, '0'.repeat(64)))
    expect(await listKeptReleases(session, wanted)).toEqual([])
  })

  it('is used if its manifest has no checksum, like that of 1.3.0', async () => {
    const release = await copied()
    const manifest = `${releasePath(release)}/.manifest`
    writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(release.sha256, '-'))
    expect(await listKeptReleases(session, wanted)).toMatchObject([{ version }])
  })

  it('is searched for once in a step', async () => {
    await copied()
    const run = vi.fn(session.run.bind(session))
    const desired = { ...w.desired, release: { ...w.desired.release, version } }
    const observed = running('3.5.33', '3.5.33', '3.5.33')
    const request = { desired, observed, plan: readyOf(makePlan(desired, observed, { now: w.now })) }
    const site = { ...siteOf(session, { binDir: wanted.binDir }), member: w.names[0]!, run }
    const found = await findReleaseOnHost(request, site, version)
    expect(await findReleaseOnHost({ ...request }, { ...site }, version)).toEqual({ ...found, version })
    expect(run).toHaveBeenCalledTimes(1)
    await findReleaseOnHost({ ...request, observed: { ...observed } }, site, version)
    expect(run).toHaveBeenCalledTimes(2)
  })

  it.each([
    ['saves the download for a rollback', '3.5.33', []],
    ['is not used for an upgrade', '3.5.28', [version]],
  ])('%s', async (_, from, expected) => {
    await copied()
    const desired = { ...w.desired, release: { ...w.desired.release, version } }
    const observed = running(from, from, from)
    const downloads: string[] = []
    const fileProvider = {
      archiveFor: (_: string, one: string) => downloads.push(one),
    } as unknown as FileProvider
    const plan = readyOf(makePlan(desired, observed, { now: w.now }))
    const site = { ...siteOf(session, { binDir: wanted.binDir }), member: w.names[0]! }
    await fetchRelease({ desired, observed, plan, fileProvider }, site, version)
    expect(downloads).toEqual(expected)
  })
})

describe('the kept release for a rollback', () => {
  const [OLD, NEW, OTHER] = ['a', 'b', 'c'].map((digit) => digit.repeat(64)) as [string, string, string]
  const build = (of: string, digest: string) => ({ binDir: '/bin', version: of, sha256: digest.slice(0, 12) })
  const kept = [build(version, OLD), build('3.5.33', NEW)]
  const given = (sha256: string, of = ''): readonly ArchiveDigest[] => [{ version: of, arch: '', sha256 }]
  const choose = (archiveSha256: readonly ArchiveDigest[], all = kept) =>
    chooseKeptRelease(all, { release: { ...w.desired.release, archiveSha256 } }, version, 'x86_64')

  it.each([
    ['is not set', []],
    ['has its checksum', given(OLD, version)],
    ['still has the checksum of the newer release', given(NEW)],
  ])('is used if archive-sha256 %s', (_, digests) => expect(choose(digests)).toBe(kept[0]))

  it.each(['', version])('is not used if archive-sha256 asks for another build of "%s"', (of) =>
    expect(choose(given(OTHER, of))).toBeUndefined(),
  )

  it('is one of several builds only if a checksum selects it', () => {
    const all = [...kept, build(version, OTHER)]
    expect([choose([], all), choose(given(OTHER), all)]).toEqual([undefined, all[2]])
  })
})
