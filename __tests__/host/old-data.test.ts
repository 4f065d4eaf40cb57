import { chmodSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { removeOldDirectory } from '../../src/host/old-data.js'
import { findSnapshotOnHost, inspectSnapshot } from '../../src/host/stored-snapshots.js'
import { listOldData } from '../../src/observe/old-data.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

const OLD = 'member.removed-a1-20261201T030000Z'
const LINK = 'member.removed-a2-20261201T030000Z'
const MOVED = 'member.moved-20261202T030000Z'

describe.each(SHELLS)('old data directories under $name', ({ argv }) => {
  const session = localSession(argv)
  let root: string
  const put = (path: string, text = 'text'): void => {
    mkdirSync(dirname(`${root}/${path}`), { recursive: true, mode: 0o755 })
    writeFileSync(`${root}/${path}`, text)
  }
  beforeEach(() => {
    root = privateDirectory('old-')
    for (const dir of ['data/member', `data/${OLD}`, 'data/member.removed-1', `former/${MOVED}`, 'other'])
      put(`${dir}/snap/db`)
    // Like a directory of the etcd user, this one is writable by someone other than root.
    chmodSync(`${root}/data`, 0o770)
    symlinkSync(`${root}/other`, `${root}/data/${LINK}`)
  })
  afterEach(() => rmSync(root, { recursive: true }))
  const remove = (name: string) =>
    removeOldDirectory(session, { serviceName: 'etcd', path: `${root}/data/${name}` }, `${root}/state`)

  it('are listed if etcd-deploy set them aside, including in former locations, unless they are symlinks', async () => {
    for (const service of ['etcd', 'events']) put(`state/${service}/data-folders`, `${root}/former/member\n`)
    const where = { serviceName: 'etcd', directories: [`${root}/data/member`] }
    const found = await listOldData(session, where, `${root}/state`)
    expect(found.map(({ name, time, revision, isShared }) => [name, time, revision, isShared])).toEqual([
      [OLD, '2026-12-01T03:00:00Z', '', undefined],
      [MOVED, '2026-12-02T03:00:00Z', '', true],
    ])
  })

  it('data preservation: are deleted only if etcd-deploy set them aside, and never during a restore or a move', async () => {
    for (const name of ['member', 'member.removed-1', LINK]) await expect(remove(name)).rejects.toThrow()
    for (const sign of ['restore', 'previous/moves']) {
      put(`state/etcd/${sign}`)
      await expect(remove(OLD)).rejects.toThrow('unfinished')
      rmSync(`${root}/state`, { recursive: true })
    }
    symlinkSync(`${root}/other`, `${root}/data/${OLD}/link`)
    await remove(OLD)
    await remove(OLD)
    const left = [OLD, 'member', 'member.removed-1', LINK].map((name) =>
      existsSync(`${root}/data/${name}/snap/db`),
    )
    expect(left).toEqual([false, true, true, true])
  })

  it('can be read, but never through a symlink', async () => {
    const read = (name: string) => inspectSnapshot(session, { path: `${root}/data/${name}/snap/db`, size: 4 })
    expect((await read(OLD)).head.toString()).toBe('text')
    await expect(read(LINK)).rejects.toThrow('link')
    rmSync(`${root}/data/${OLD}/snap/db`)
    symlinkSync(`${root}/other/snap/db`, `${root}/data/${OLD}/snap/db`)
    await expect(read(OLD)).rejects.toThrow('link')
  })

  it('a snapshot is found by its path, unless a non-root user could replace it', async () => {
    symlinkSync('other/snap/db', `${root}/latest`)
    expect(await findSnapshotOnHost(session, `${root}/latest`)).toEqual({
      path: `${root}/other/snap/db`,
      size: 4,
    })
    expect(await findSnapshotOnHost(session, `${root}/data/missing`)).toBeUndefined()
    expect(await findSnapshotOnHost(session, `${root}/other`)).toEqual({
      path: `${root}/other/snap/db`,
      size: 4,
    })
    await expect(findSnapshotOnHost(session, `${root}/former`)).rejects.toThrow('it is a directory')
    for (const path of ['data', 'data/member', 'data/member/snap/db'])
      await expect(findSnapshotOnHost(session, `${root}/${path}`)).rejects.toThrow(
        `opy ${root}/data/member/snap/db to`,
      )
  })
})
