import { execFileSync } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import {
  activateRelease,
  type ReleaseArchive,
  isReleaseInstalled,
  uploadArchive,
} from '../../src/host/release.js'
import type { Command } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'

let archives: string
let tempDir: string
let binDir: string

beforeAll(() => {
  archives = mkdtempSync(join(tmpdir(), 'archives-'))
})
afterAll(() => rmSync(archives, { recursive: true }))
beforeEach(() => {
  tempDir = privateDirectory('release here ')
  binDir = join(tempDir, 'kube bin')
  mkdirSync(binDir)
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

/** A release archive with upstream's layout whose binaries are the given shell scripts. */
const archiveOf = (
  name: string,
  version: string,
  files: Readonly<Record<string, string>>,
): ReleaseArchive => {
  const top = `etcd-v${version}-linux-amd64`
  const root = join(archives, name)
  mkdirSync(join(root, top, 'Documentation'), { recursive: true })
  writeFileSync(join(root, top, 'README.md'), 'read me')
  writeFileSync(join(root, top, 'Documentation', 'etcd'), 'not a binary')
  for (const [file, script] of Object.entries(files)) {
    writeFileSync(join(root, top, file), script, 'latin1')
    chmodSync(join(root, top, file), 0o750)
  }
  const archive = join(archives, `${name}.tar.gz`)
  execFileSync('tar', ['-czf', archive, '-C', root, top])
  const bytes = readFileSync(archive)
  const sha256 = createHash('sha256').update(bytes).digest('hex')
  return { binDir, version, sha256, archive, size: bytes.length, arch: 'amd64', timeoutMs: 20_000 }
}

const prints = (version: string): string =>
  `#!/bin/sh\necho 'etcd Version: ${version}'\necho 'Git SHA: none'\n`
const tool = '#!/bin/sh\nexit 0\n'
const complete = (version: string): ReleaseArchive =>
  archiveOf(`complete-${version}`, version, { etcd: prints(version), etcdctl: tool, etcdutl: tool })

/** Returns the start of a 64-bit ELF header for a machine type (EM_* in elf.h). */
const elfHeader = (machine: number): string =>
  `\x7fELF\x02\x01\x01${'\0'.repeat(9)}\x02\0${String.fromCharCode(machine)}\0`

const store = (): string[] =>
  existsSync(join(binDir, '.etcd')) ? readdirSync(join(binDir, '.etcd')).sort() : []
const release = ({ version, sha256 }: ReleaseArchive): string => `v${version}-${sha256.slice(0, 12)}`

// Binaries belong to root, so this needs root. The end-to-end tests always cover it on real hosts.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'installing an etcd release on a host with $name',
  ({ argv }) => {
    const session = localSession(argv)

    it('installs and activates it, and changes nothing the second time', async () => {
      const wanted = complete('3.5.16')
      expect(await isReleaseInstalled(session, wanted)).toBe(false)
      await uploadArchive(session, wanted)
      expect(await isReleaseInstalled(session, wanted)).toBe(true)
      expect(store()).toEqual([release(wanted)])
      const files = join(binDir, '.etcd', release(wanted))
      expect(readdirSync(files).sort()).toEqual(['.manifest', 'etcd', 'etcdctl', 'etcdutl'])
      expect((statSync(join(files, 'etcd')).mode & 0o777).toString(8)).toBe('755')

      expect(await activateRelease(session, wanted)).toBe(true)
      expect(readlinkSync(join(binDir, 'etcd'))).toBe(`.etcd/${release(wanted)}/etcd`)
      expect(execFileSync(join(binDir, 'etcd')).toString()).toMatch(/3\.5\.16/)
      const before = lstatSync(join(binDir, 'etcd')).ino
      expect(await activateRelease(session, wanted)).toBe(false)
      expect(lstatSync(join(binDir, 'etcd')).ino).toBe(before)
    })

    it('creates a missing bin-dir behind a dangling symlink that root owns', async () => {
      symlinkSync('disk/kube', join(tempDir, 'linked'))
      const wanted = { ...complete('3.5.16'), binDir: join(tempDir, 'linked/bin') }
      await uploadArchive(session, wanted)
      expect(readdirSync(join(tempDir, 'disk/kube/bin/.etcd'))).toEqual([release(wanted)])
    })

    it('records the digest of the etcd binary', async () => {
      const wanted = complete('3.5.16')
      await uploadArchive(session, wanted)
      expect(readFileSync(join(binDir, '.etcd', release(wanted), '.manifest'), 'utf8')).toMatch(
        /^etcd [0-9a-f]{64} 3\.5\.16 /,
      )
    })

    it.runIf(process.getuid?.() === 0).each([0o700, 0o755])(
      'runs an unverified binary without privileges (parent directory mode %o)',
      async (mode) => {
        chmodSync(tempDir, mode)
        const says = `#!/bin/sh\n[ "$(id -u) $(id -G)" = '65534 65534' ] && [ ! -w "$0" ] && echo 'etcd Version: 3.5.30'\n`
        const wanted = archiveOf(`nobody-${mode}`, '3.5.30', { etcd: says, etcdctl: tool, etcdutl: tool })
        await uploadArchive(session, wanted)
        expect(await isReleaseInstalled(session, wanted)).toBe(true)
      },
    )

    it('switches versions, keeps the previous one, and removes the link to a tool that the new one lacks', async () => {
      const newer = complete('3.5.16')
      const older = archiveOf('old', '3.4.23', { etcd: prints('3.4.23'), etcdctl: tool })
      for (const wanted of [newer, older]) {
        await uploadArchive(session, wanted)
        expect(await activateRelease(session, wanted)).toBe(true)
      }
      expect(readdirSync(binDir).sort()).toEqual(['.etcd', 'etcd', 'etcdctl'])
      expect(readlinkSync(join(binDir, 'etcd'))).toContain('v3.4.23')
      expect(await isReleaseInstalled(session, newer)).toBe(true)
    })

    it("saves an existing regular binary, and keeps someone else's etcdutl link", async () => {
      writeFileSync(join(binDir, 'etcd'), 'someone else put it here')
      symlinkSync('/usr/bin/true', join(binDir, 'etcdutl'))
      const wanted = archiveOf('old', '3.4.23', { etcd: prints('3.4.23'), etcdctl: tool })
      await uploadArchive(session, wanted)
      // The modes in the store do not depend on the login's umask.
      const open = localSession(['sh', '-c', 'umask 0; exec "$@"', 'sh', ...argv])
      await activateRelease(open, wanted)
      expect(statSync(join(binDir, '.etcd', 'replaced')).mode & 0o777).toBe(0o755)
      expect(readFileSync(join(binDir, '.etcd', 'replaced', 'etcd'), 'utf8')).toBe('someone else put it here')
      expect(lstatSync(join(binDir, 'etcd')).isSymbolicLink()).toBe(true)
      expect(readlinkSync(join(binDir, 'etcdutl'))).toBe('/usr/bin/true')
    })

    it('detects a modified binary, refuses to activate it, and reinstalls it', async () => {
      const wanted = complete('3.5.16')
      await uploadArchive(session, wanted)
      await activateRelease(session, wanted)
      writeFileSync(join(binDir, '.etcd', release(wanted), 'etcd'), prints('3.5.16').replace('none', 'evil'))
      expect(await isReleaseInstalled(session, wanted)).toBe(false)
      await expect(activateRelease(session, wanted)).rejects.toThrow(/is not there.*run again/)
      await uploadArchive(session, wanted)
      expect(await isReleaseInstalled(session, wanted)).toBe(true)
      expect(execFileSync(join(binDir, 'etcd')).toString()).toContain('none')
    })

    it('removes the files of an interrupted upload', async () => {
      mkdirSync(join(binDir, '.etcd', '.upload-4711', 'release'), { recursive: true })
      const wanted = complete('3.5.16')
      await uploadArchive(session, wanted)
      expect(store()).toEqual([release(wanted)])
    })

    const refusals: readonly [string, () => ReleaseArchive, RegExp][] = [
      [
        'an archive with the wrong digest',
        () => ({ ...complete('3.5.16'), sha256: 'f'.repeat(64) }),
        /the archive that arrived is not the one asked for: SHA-256 is [0-9a-f]{64}, expected f{64}/,
      ],
      [
        'an archive with the wrong version',
        () => ({ ...complete('3.5.16'), version: '3.5.30' }),
        /contains another version: it prints 'etcd Version: 3\.5\.16', expected 3\.5\.30/,
      ],
      [
        'a binary of another architecture',
        () => archiveOf('arch', '3.5.16', { etcd: '\x7fELF not for us', etcdctl: tool }),
        /does not run on this host: .*architecture \(amd64\)/,
      ],
      [
        'a binary whose ELF header has another architecture',
        () => archiveOf('elf', '3.5.16', { etcd: elfHeader(0xf3), etcdctl: tool }),
        /its etcd is built for riscv64, and this host is amd64/,
      ],
      [
        'a binary whose loader is missing',
        () => archiveOf('loader', '3.5.16', { etcd: '#!/no/such/loader\n', etcdctl: tool }),
        /its etcd needs a program loader .*that this host does not have/,
      ],
      [
        'an archive without etcdctl',
        () => archiveOf('half', '3.5.16', { etcd: prints('3.5.16') }),
        /the archive does not contain etcdctl/,
      ],
    ]
    it.each(refusals)('rejects %s, and keeps the installed release', async (_name, make, sentence) => {
      const there = archiveOf('there', '3.5.9', { etcd: prints('3.5.9'), etcdctl: tool })
      await uploadArchive(session, there)
      await activateRelease(session, there)
      await expect(uploadArchive(session, make())).rejects.toThrow(sentence)
      await expect(uploadArchive(session, make())).rejects.toThrow(/the release that was there is untouched/)
      expect(store()).toEqual([release(there)])
      expect(execFileSync(join(binDir, 'etcd')).toString()).toMatch(/3\.5\.9/)
    })

    it('rejects a truncated upload', async () => {
      const wanted = complete('3.5.16')
      const cut = {
        ...session,
        run: (command: Command) =>
          session.run({ ...command, stdin: readFileSync(wanted.archive).subarray(0, -10) }),
      }
      await expect(uploadArchive(cut, wanted)).rejects.toThrow(/archive was cut off: \d+ of \d+ bytes/)
      expect(store()).toEqual([])
    })

    describe('with an archive that is sent in parts', () => {
      const large = (): ReleaseArchive =>
        archiveOf('large', '3.5.16', {
          etcd: prints('3.5.16'),
          etcdctl: randomBytes(4_300_000).toString('latin1'),
        })
      /** Uploads the archive, and returns the number of bytes sent over the first session. */
      const uploadWith = async (wanted: ReleaseArchive, other: typeof session.run): Promise<number> => {
        let bytes = 0
        const run = (command: Command) => {
          if (command.label.includes('a part of')) return other(command)
          const counted = (command.stdin as Readable).map((chunk: Buffer) => ((bytes += chunk.length), chunk))
          return session.run({ ...command, stdin: counted })
        }
        await uploadArchive({ ...session, run }, wanted)
        return bytes
      }

      /** Runs a command, and starts reading its input before the first part can finish. */
      const atOnce: typeof session.run = (command) => (
        (command.stdin as Readable).read(0),
        session.run(command)
      )

      /** Replaces the content of a part. */
      const instead = (command: Command, stdin: Buffer) => (
        (command.stdin as Readable).read(0),
        session.run({ ...command, stdin })
      )
      const refused = () => Promise.reject(new Error('refused'))
      /** Uses `run` for one of the three additional parts. */
      const except = (which: number, run: typeof session.run): typeof session.run => {
        let started = 0
        return (command) => (++started === which ? run : atOnce)(command)
      }

      it.each<[string, typeof session.run, number]>([
        ['all parts arrive', atOnce, 1],
        ['all extra parts wait for a session', () => new Promise(() => {}), 4],
        ['no extra part gets a session', refused, 4],
        ['the parts arrive but their replies are lost', (one) => atOnce(one).then(refused), 4],
        ['the second part gets no session', except(1, refused), 2],
        ['the third part waits for a session', except(2, () => new Promise(() => {})), 3],
        ['the last part is truncated', except(3, (one) => instead(one, Buffer.from('x')).then(refused)), 4],
      ])('installs it if %s', async (_, other, parts) => {
        const wanted = large()
        expect(await uploadWith(wanted, other)).toBe(
          Math.min(wanted.size, parts * Math.ceil(wanted.size / 4)),
        )
        expect(await isReleaseInstalled(session, wanted)).toBe(true)
        expect(store()).toEqual([release(wanted)])
      })

      it('rejects it if a part is corrupt', async () => {
        const wanted = large()
        const zeros = Buffer.alloc(Math.ceil(wanted.size / 4))
        await expect(
          uploadWith(
            wanted,
            except(2, (one) => instead(one, zeros)),
          ),
        ).rejects.toThrow('the archive that arrived is not the one asked for')
        expect(store()).toEqual([])
      })
    })

    it('refuses to activate it if the path of a binary is a directory', async () => {
      const wanted = complete('3.5.16')
      await uploadArchive(session, wanted)
      mkdirSync(join(binDir, 'etcd'))
      await expect(activateRelease(session, wanted)).rejects.toThrow(/kube bin\/etcd is a directory/)
    })
  },
)
