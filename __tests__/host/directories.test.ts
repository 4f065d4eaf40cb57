import { execFileSync } from 'node:child_process'
import { chmodSync, lstatSync, mkdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ensureDirectories } from '../../src/host/files.js'
import { localSession, SHELLS } from './local-session.js'
import { ownFolder } from './private-directory.js'
import { siteOf } from './site.js'

/** A user that every system has and that is not root. */
const USER = 'daemon'
let folder: string

beforeEach(() => {
  folder = ownFolder('dirs of ')
  chmodSync(folder, 0o755)
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const layout = (walDir = '') => ({
  binDir: join(folder, 'opt/kube/bin'),
  caDir: join(folder, 'etc/my ssl'),
  dataDir: join(folder, 'var/etcd'),
  walDir: walDir && join(folder, walDir),
  serviceName: 'etcd',
  serviceUser: USER,
})
const look = (path: string): string => {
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
      expect([binDir, caDir, dataDir, walDir, join(folder, 'opt'), join(folder, 'ssd')].map(look)).toEqual([
        '755 root',
        '755 root',
        `700 ${USER}`,
        `700 ${USER}`,
        '755 root',
        '755 root',
      ])
      const before = [binDir, dataDir].map((path) => statSync(path).ctimeMs)
      expect(await ensureDirectories(siteOf(session, layout('ssd/wal')))).toEqual([])
      expect([binDir, dataDir].map((path) => statSync(path).ctimeMs)).toEqual(before)
    })

    it.each(['chmod', 'chown'])(
      'completes the work of a run that was killed before its first %s',
      async (program) => {
        const places = { ...layout('ssd/log/wal'), inheritsDirectories: true, isLogInWalDir: true } as const
        mkdirSync(join(folder, 'ending'))
        writeFileSync(join(folder, 'ending', program), '#!/bin/sh\nkill -9 $PPID\n', { mode: 0o755 })
        const ending = localSession(argv, { PATH: `${join(folder, 'ending')}:${process.env.PATH}` })
        await ensureDirectories(siteOf(ending, places)).catch(() => undefined)
        await ensureDirectories(siteOf(session, places))
        expect([places.binDir, join(folder, 'ssd/log'), places.walDir].map(look)).toEqual([
          '755 root',
          `700 ${USER}`,
          `700 ${USER}`,
        ])
      },
    )

    it('tolerates an upload that creates bin-dir at the same time', async () => {
      const { binDir } = layout()
      mkdirSync(join(folder, 'racing'))
      const ahead = `case $* in *./opt) /bin/mkdir opt ;; *./bin) /bin/mkdir bin ;; esac`
      writeFileSync(join(folder, 'racing/mkdir'), `#!/bin/sh\n${ahead}\nexec /bin/mkdir "$@"\n`, {
        mode: 0o755,
      })
      const racing = localSession(argv, { PATH: `${join(folder, 'racing')}:${process.env.PATH}` })
      await ensureDirectories(siteOf(racing, layout()))
      expect([join(folder, 'opt'), binDir].map(look)).toEqual(['755 root', '755 root'])
    })

    it("follows root's symlinks, and changes the owner of the directory instead of the link", async () => {
      mkdirSync(join(folder, 'disk/etcd'), { recursive: true })
      mkdirSync(join(folder, 'var'))
      symlinkSync('../disk/./etcd', join(folder, 'var/etcd'))
      await ensureDirectories(siteOf(session, layout()))
      expect(look(join(folder, 'disk/etcd'))).toBe(`700 ${USER}`)
      expect(lstatSync(join(folder, 'var/etcd')).uid).toBe(0)
    })

    it('corrects the mode and owner of an existing data directory', async () => {
      const { dataDir } = layout()
      mkdirSync(dataDir, { recursive: true, mode: 0o755 })
      expect(await ensureDirectories(siteOf(session, layout()))).toEqual(
        expect.arrayContaining([`owner of ${dataDir}`, `mode of ${dataDir}`]),
      )
      expect(look(dataDir)).toBe(`700 ${USER}`)
    })

    it('keeps the mode and owner of an existing certificate directory', async () => {
      const { caDir } = layout()
      mkdirSync(caDir, { recursive: true })
      chmodSync(caDir, 0o711)
      await ensureDirectories(siteOf(session, layout()))
      expect(look(caDir)).toBe('711 root')
    })

    it('reports the directory that the service user cannot traverse', async () => {
      mkdirSync(join(folder, 'etc'), { mode: 0o700 })
      await expect(ensureDirectories(siteOf(session, layout()))).rejects.toThrow(
        new RegExp(
          `the service user ${USER} cannot reach its files: ${join(folder, 'etc')} is drwx------, owner root`,
        ),
      )
    })

    it('reports a file that is in the place of a directory', async () => {
      execFileSync('touch', [join(folder, 'var')])
      await expect(ensureDirectories(siteOf(session, layout()))).rejects.toThrow(
        /cannot create the directories: .*var/,
      )
    })
  },
)
