import { execFileSync } from 'node:child_process'
import { chmodSync, lstatSync, mkdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ensureDirectories } from '../../src/host/files.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

/** A user that every system has and that is not root. */
const USER = 'daemon'
let tempDir: string

beforeEach(() => {
  tempDir = privateDirectory('dirs of ')
  chmodSync(tempDir, 0o755)
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const layout = (walDir = '') => ({
  binDir: join(tempDir, 'opt/kube/bin'),
  caDir: join(tempDir, 'etc/my ssl'),
  dataDir: join(tempDir, 'var/etcd'),
  walDir: walDir && join(tempDir, walDir),
  serviceName: 'etcd',
  serviceUser: USER,
})
const modeAndOwner = (path: string): string => {
  const { mode, uid } = statSync(path)
  return `${(mode & 0o7777).toString(8)} ${uid === 0 ? 'root' : execFileSync('id', ['-un', String(uid)], { encoding: 'utf8' }).trim()}`
}

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  "creating a member's directories under $name",
  ({ argv }) => {
    const session = localSession(argv)

    it('creates all directories with their parents, and changes nothing the second time', async () => {
      const { binDir, caDir, dataDir, walDir } = layout('ssd/wal')
      expect(await ensureDirectories(siteOf(session, layout('ssd/wal')))).toHaveLength(4)
      expect(
        [binDir, caDir, dataDir, walDir, join(tempDir, 'opt'), join(tempDir, 'ssd')].map(modeAndOwner),
      ).toEqual(['755 root', '755 root', `700 ${USER}`, `700 ${USER}`, '755 root', '755 root'])
      const before = [binDir, dataDir].map((path) => statSync(path).ctimeMs)
      expect(await ensureDirectories(siteOf(session, layout('ssd/wal')))).toEqual([])
      expect([binDir, dataDir].map((path) => statSync(path).ctimeMs)).toEqual(before)
    })

    it.each(['chmod', 'chown'])(
      'completes the work of a run that was killed before its first %s',
      async (program) => {
        const places = { ...layout('ssd/log/wal'), inheritsDirectories: true, isLogInWalDir: true } as const
        mkdirSync(join(tempDir, 'ending'))
        writeFileSync(join(tempDir, 'ending', program), '#!/bin/sh\nkill -9 $PPID\n', { mode: 0o755 })
        const ending = localSession(argv, { PATH: `${join(tempDir, 'ending')}:${process.env.PATH}` })
        await ensureDirectories(siteOf(ending, places)).catch(() => undefined)
        await ensureDirectories(siteOf(session, places))
        expect([places.binDir, join(tempDir, 'ssd/log'), places.walDir].map(modeAndOwner)).toEqual([
          '755 root',
          `700 ${USER}`,
          `700 ${USER}`,
        ])
      },
    )

    it('tolerates an upload that creates bin-dir at the same time', async () => {
      const { binDir } = layout()
      mkdirSync(join(tempDir, 'racing'))
      const ahead = `case $* in *./opt) /bin/mkdir opt ;; *./bin) /bin/mkdir bin ;; esac`
      writeFileSync(join(tempDir, 'racing/mkdir'), `#!/bin/sh\n${ahead}\nexec /bin/mkdir "$@"\n`, {
        mode: 0o755,
      })
      const racing = localSession(argv, { PATH: `${join(tempDir, 'racing')}:${process.env.PATH}` })
      await ensureDirectories(siteOf(racing, layout()))
      expect([join(tempDir, 'opt'), binDir].map(modeAndOwner)).toEqual(['755 root', '755 root'])
    })

    it("follows root's symlinks, and changes the owner of the directory instead of the link", async () => {
      mkdirSync(join(tempDir, 'disk/etcd'), { recursive: true })
      mkdirSync(join(tempDir, 'var'))
      symlinkSync('../disk/./etcd', join(tempDir, 'var/etcd'))
      await ensureDirectories(siteOf(session, layout()))
      expect(modeAndOwner(join(tempDir, 'disk/etcd'))).toBe(`700 ${USER}`)
      expect(lstatSync(join(tempDir, 'var/etcd')).uid).toBe(0)
    })

    it('corrects the mode and owner of an existing data directory', async () => {
      const { dataDir } = layout()
      mkdirSync(dataDir, { recursive: true, mode: 0o755 })
      expect(await ensureDirectories(siteOf(session, layout()))).toEqual(
        expect.arrayContaining([`owner of ${dataDir}`, `mode of ${dataDir}`]),
      )
      expect(modeAndOwner(dataDir)).toBe(`700 ${USER}`)
    })

    it('keeps the mode and owner of an existing certificate directory', async () => {
      const { caDir } = layout()
      mkdirSync(caDir, { recursive: true })
      chmodSync(caDir, 0o711)
      await ensureDirectories(siteOf(session, layout()))
      expect(modeAndOwner(caDir)).toBe('711 root')
    })

    it('reports the directory that the service user cannot traverse', async () => {
      mkdirSync(join(tempDir, 'etc'), { mode: 0o700 })
      await expect(ensureDirectories(siteOf(session, layout()))).rejects.toThrow(
        new RegExp(
          `the service user ${USER} cannot reach its files: ${join(tempDir, 'etc')} is drwx------, owner root`,
        ),
      )
    })

    it('reports a file that is in the place of a directory', async () => {
      execFileSync('touch', [join(tempDir, 'var')])
      await expect(ensureDirectories(siteOf(session, layout()))).rejects.toThrow(
        /cannot create the directories: .*var/,
      )
    })
  },
)
