/** A power loss is imitated by killing a script, or by leaving the files that it had written by then. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { measureSyncTimes } from '../../src/host/data.js'
import { uploadArchive } from '../../src/host/release.js'
import { withScratchRelease } from '../../src/host/scratch-member.js'
import { discardSnapshot, storeSnapshot, prepareSnapshot } from '../../src/host/snapshot.js'
import { removeTemporaryFiles } from '../../src/host/temporary.js'
import { SHELLS } from '../host/local-session.js'
import { oneMember } from '../host/one-member.js'
import { siteOf } from '../host/site.js'

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('after a power loss under $name', ({ argv }) => {
  let host: ReturnType<typeof oneMember>
  let unused: string
  beforeEach(() => {
    host = oneMember(argv)
    unused = `${host.folder}/not used again`
    mkdirSync(unused)
  })
  afterEach(() => host.remove())

  const cleanUp = () =>
    removeTemporaryFiles(siteOf(host.session, host.layout), '', { roots: host.roots, locks: host.folder })
  const find = (name: string): readonly string[] =>
    execFileSync('find', [host.folder, '-mindepth', '1', '-name', name, '-prune'], { encoding: 'utf8' })
      .split('\n')
      .slice(0, -1)
  const shadow = (program: string, text: string): void =>
    writeFileSync(`${host.folder}/stub/${program}`, `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  const unshadow = (program: string): void => shadow(program, `PATH=\${PATH#*:} exec ${program} "$@"`)
  const killCommands = (): void => host.session.running.forEach((command) => command.kill('SIGKILL'))

  describe('the cleanup', () => {
    it('removes the rollback unit of a confirmed change, and does not restart the member', async () => {
      await host.change()
      shadow('rm', 'case $* in *etcd-deploy-revert-*) ;; *) exec /bin/rm "$@" ;; esac')
      await host.confirm()
      unshadow('rm')
      const confirmed = host.hostState()
      expect(find('etcd-deploy-revert-*.service*')).toHaveLength(2)

      await cleanUp()
      expect(find('etcd-deploy-revert-*.service*')).toEqual([])
      expect(host.hostState()).toEqual(confirmed)
      expect(readFileSync(host.systemd.log, 'utf8')).toMatch(/daemon-reload\n$/)
      expect(host.restarts()).toBe(0)
    })

    it.each([
      'etcd-deploy-revert-old.service.part',
      'multi-user.target.wants/etcd-deploy-revert-old.service',
    ])('removes %s if nothing else of that rollback unit remains', async (name) => {
      mkdirSync(`${host.roots.unitDir}/multi-user.target.wants`)
      symlinkSync('missing', `${host.roots.unitDir}/${name}`)
      await cleanUp()
      expect(find('etcd-deploy-revert-*.service*')).toEqual([])
    })

    it('keeps all that the rollback of an unconfirmed change needs', async () => {
      const before = host.hostState()
      await host.change()
      writeFileSync(`${host.layout.caDir}/.etcd-key.pem.etcd-deploy-roll`, '')
      const files = find('*etcd-deploy-r*')
      await cleanUp()
      expect(find('*etcd-deploy-r*')).toEqual(files)
      await host.timer().runOut()
      expect(host.hostState()).toEqual(before)
    })

    it('removes the key and the symlinks that a change had not yet renamed into place', async () => {
      const before = host.hostState()
      writeFileSync(`${host.layout.caDir}/.etcd-key.pem.etcd-deploy-roll`, '')
      for (const directory of ['', '/.etcd'])
        symlinkSync('missing', `${host.layout.binDir}${directory}/.link-etcd`)
      await cleanUp()
      expect([...host.leftovers(), ...find('.link-*')]).toEqual([])
      expect(host.hostState()).toEqual(before)
    })
  })

  describe('the cleanup of a directory that no later run uses', () => {
    const release = () => ({
      binDir: unused,
      version: '3.5.30',
      sha256: '0'.repeat(64),
      archive: host.unit,
      size: 9,
      arch: 'amd64',
      timeoutMs: 30_000,
      markerDir: host.folder,
    })
    const leftovers = () => [...find('.upload-*'), ...find('.etcd-deploy-*')]

    /** Starts `work`, and kills its scripts once they call `program`. */
    const cutAt = async (program: string, work: () => Promise<unknown>): Promise<void> => {
      shadow(program, `: >'${host.folder}/reached'; exec sleep 60`)
      const ended = work().catch(() => {})
      await expect.poll(() => existsSync(`${host.folder}/reached`), { timeout: 30_000 }).toBe(true)
      killCommands()
      await ended
      expect(leftovers()).toContainEqual(expect.stringContaining(unused))
    }

    it('deletes a partly uploaded release', async () => {
      await cutAt('tee', () => uploadArchive(host.session, release()))
      await cleanUp()
      expect(leftovers()).toEqual([])
    })

    it('deletes a release that a plan was testing', async () => {
      await cutAt('tee', () => withScratchRelease(host.session, release(), async () => {}))
      await cleanUp()
      expect(leftovers()).toEqual([])
    })

    it('deletes the disk test file, which has a name on btrfs', async () => {
      shadow('stat', 'case $1 in -f) echo btrfs ;; *) PATH=${PATH#*:} exec stat "$@" ;; esac')
      shadow('timeout', 'shift; exec "$@"')
      const site = siteOf(host.session, { serviceUser: 'root', dataDir: unused, walDir: '' })
      await cutAt('dd', () => measureSyncTimes(site, host.folder))
      await cleanUp()
      expect(leftovers()).toEqual([])
    })

    it('deletes an unfinished snapshot, and keeps the other files', async () => {
      writeFileSync(`${unused}/etcd-1.db`, '')
      await prepareSnapshot(host.session, unused, 1, host.folder)
      await cleanUp()
      expect(leftovers()).toEqual([])
      expect(readdirSync(unused)).toEqual(['etcd-1.db'])
    })

    it('has nothing left to do after an upload or a snapshot that was not interrupted', async () => {
      await expect(withScratchRelease(host.session, release(), async () => {})).rejects.toThrow('SHA-256')
      await expect(uploadArchive(host.session, release())).rejects.toThrow('SHA-256')
      await discardSnapshot(
        host.session,
        await prepareSnapshot(host.session, unused, 1, host.folder),
        host.folder,
      )
      await expect.poll(leftovers, { timeout: 30_000 }).toEqual([])

      const saved = await prepareSnapshot(host.session, unused, 1, host.folder)
      writeFileSync(saved, '')
      const record = {
        release: '3.5.30',
        sha256: '',
        size: 0,
        proven: false,
        compared: false,
        takenBy: 'backup',
      }
      await storeSnapshot(
        host.session,
        { dir: unused, temporaryPath: saved, name: 'a.db', pathsToDelete: [], record },
        host.folder,
      )
      expect(leftovers()).toEqual([])
    })
  })
})
