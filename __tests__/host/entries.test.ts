import { execFileSync } from 'node:child_process'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { describePaths, type EntryToPut, putEntries } from '../../src/host/entries.js'
import { SHELLS } from './local-session.js'
import { oneMember } from './one-member.js'

let host: ReturnType<typeof oneMember>
const sh = (line: string): string => execFileSync('sh', ['-ec', line], { cwd: host.folder, encoding: 'utf8' })
const listing = (dir: string) => sh(`find ${dir} -printf '%p %y %m %U:%G\\n' | sort`).trimEnd().split('\n')
const at = (path: string, mode = '640') => ({
  path: `${host.folder}/${path}`,
  mode,
  owner: 'daemon',
  group: 'root',
})
const put = (...entries: EntryToPut[]) => putEntries(host.session, entries)

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'files of an adopted cluster under $name',
  ({ argv }) => {
    beforeEach(() => {
      host = oneMember(argv)
      sh('chmod 755 .; mkdir -m 755 theirs other; chown 1 theirs; echo kept >other/file')
    })
    afterEach(() => host.remove())

    test("are created with the given owners in the service user's directory, and can be read back", async () => {
      await put(
        { ...at('theirs/tls', '750'), kind: 'folder' },
        { ...at('theirs/tls/key'), kind: 'file', content: 'new' },
      )
      expect(listing('theirs')).toEqual([
        'theirs d 755 1:0',
        'theirs/tls d 750 1:0',
        'theirs/tls/key f 640 1:0',
      ])
      const { path } = at('theirs/tls/key')
      const facts = await describePaths(host.session, [
        { kind: 'entry', path: `${path}/none` },
        { kind: 'text', path },
        { kind: 'certificate', path },
      ])
      expect(facts).toEqual(
        ['new', ''].map((content) => ({ ...at('theirs/tls/key'), isUnsafe: false, content })),
      )
    })

    test('keep a copy of a replaced file, and change the owner only of an existing data directory', async () => {
      const before = listing('other')
      await put(
        { ...at('other', '700'), kind: 'folder' },
        { ...at('other/file'), kind: 'program', source: '/bin/sh' },
      )
      expect(listing('other')).toEqual(before)
      for (const content of ['first', 'second']) await put({ ...at('other/file'), kind: 'file', content })
      expect(sh('cat other/file.replaced other/file')).toBe('kept\nsecond')
      await put({ ...at('other', '700'), kind: 'data' })
      expect(listing('other')[0]).toBe('other d 700 1:0')
    })

    test("are neither read nor written through the service user's symlinks", async () => {
      sh('ln -s ../other theirs/folder; ln -s ../other/file theirs/file')
      const before = listing('other')
      const paths = ['theirs/file', 'theirs/folder/file'].map((path) => ({
        ...at(path),
        kind: 'text' as const,
      }))
      expect(await describePaths(host.session, paths)).toMatchObject(
        paths.map(() => ({ isUnsafe: true, content: '' })),
      )
      await expect(put({ ...at('theirs/folder'), kind: 'data' })).rejects.toThrow('theirs is drwxr-xr-x')
      await expect(put({ ...at('theirs/folder/file'), kind: 'file', content: 'new' })).rejects.toThrow(
        'theirs is drwxr-xr-x',
      )
      await put({ ...at('theirs/file'), kind: 'file', content: 'new' })
      expect([listing('other'), sh('cat other/file')]).toEqual([before, 'kept\n'])
    })
  },
)
