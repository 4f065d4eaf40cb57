import { execFileSync } from 'node:child_process'
import { chmodSync, chownSync, mkdirSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { correctKeyAndEnableService } from '../../src/host/files.js'
import { discardSnapshot } from '../../src/host/snapshot.js'
import { siteOf } from '../host/site.js'
import { type Host, hostFor, saved, snapshots, WORKS } from '../host/operations.js'

/** A non-root user that exists on every system. */
const SOMEBODY = 1

/** Lists the tree at `path` with names, types, modes, owners, sizes and modification times. */
const observe = (path: string): string =>
  execFileSync('find', [path, '-printf', '%P %y %m %u %g %s %T@ %l\n'], { encoding: 'utf8' })
    .split('\n')
    .sort()
    .join('\n')

const SHELL = ['sh']
let host: Host

describe.skipIf(process.getuid?.() !== 0)('a directory that a non-root user could replace', () => {
  beforeEach(async ({ task }) => {
    host = await hostFor(SHELL, task.name)
  })
  afterEach(() => host.remove())

  test.each(Object.entries(WORKS))(
    '%s: does not follow a symlink planted at its path',
    async (_name, { where, go }) => {
      const path = where(host)
      // The directory is still root's, but now behind a link that another user has planted.
      const real = join(host.folder, 'of-root')
      renameSync(path, real)
      const trap = join(host.folder, 'trap')
      mkdirSync(trap)
      symlinkSync(real, join(trap, 'link'))
      chownSync(trap, SOMEBODY, SOMEBODY)
      symlinkSync('trap/link', join(host.folder, 'way'))
      symlinkSync(join(host.folder, 'way'), path)
      const before = observe(real)
      await expect(go(host)).rejects.toThrow(
        /trap is drwxr-xr-x, owner daemon: others than root could exchange/,
      )
      expect(observe(real)).toBe(before)
    },
  )

  const own = Object.entries(WORKS).filter(([name]) => !/making (?:dataDir|walDir)/.test(name))
  test.each(own)('%s: refuses to work in it if another user owns it', async (_name, { where, go }) => {
    const path = where(host)
    chownSync(path, SOMEBODY, SOMEBODY)
    const before = observe(path)
    await expect(go(host)).rejects.toThrow(`${path} is d`)
    expect(observe(path)).toBe(before)
  })

  test('discarding a broken snapshot does not follow a symlink, and does not fail', async () => {
    const real = join(host.folder, 'of-root')
    renameSync(snapshots(host), real)
    symlinkSync(real, snapshots(host))
    chownSync(host.folder, SOMEBODY, SOMEBODY)
    const before = observe(real)
    await discardSnapshot(host.session, saved(host), '')
    expect(observe(real)).toBe(before)
  })

  test('a key behind a symlink that root owns gets its permissions fixed, and the symlink stays', async () => {
    const key = join(host.layout.caDir, 'etcd-key.pem')
    const real = join(host.folder, 'real-key')
    renameSync(key, real)
    symlinkSync(real, key)
    chmodSync(real, 0o644)
    // The last step fails, because there is no systemd here.
    await correctKeyAndEnableService(siteOf(host.session, host.layout)).catch(() => undefined)
    expect(observe(real)).toMatch(/ f 600 daemon /)
    expect(observe(key)).toMatch(/ l 777 root /)
  })
})
