import {
  Decrypter,
  generateHybridIdentity,
  generateX25519Identity,
  identityToRecipient,
} from 'age-encryption'
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ReadableStream } from 'node:stream/web'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { parseAgeRecipient } from '../../src/inputs/parse.js'
import { encryptStream, withSecretFile, writePrivately } from '../../src/runner/files.js'
import { withTempDir } from './mirror.fixture.js'

let own: string
beforeEach(async () => {
  own = await mkdtemp(join(tmpdir(), 'private-'))
})
afterEach(() => rm(own, { recursive: true, force: true }))

const FILES = { 'client.key': 'secret\n', 'client.crt': 'public\n' }
const modeOf = async (path: string): Promise<string> => ((await stat(path)).mode & 0o777).toString(8)

describe('writing private files on the runner', () => {
  it('creates a private directory and files regardless of the umask, and replaces older files', async () => {
    const before = process.umask(0)
    try {
      const dir = join(own, 'a', 'b')
      await writePrivately(dir, FILES)
      await writePrivately(dir, { ...FILES, 'client.key': 'another\n' })
      expect(await modeOf(dir)).toBe('700')
      expect(await modeOf(join(dir, 'client.key'))).toBe('600')
      expect(await readFile(join(dir, 'client.key'), 'utf8')).toBe('another\n')
      expect((await readdir(dir)).sort()).toEqual(['client.crt', 'client.key'])
    } finally {
      process.umask(before)
    }
  })

  it('refuses a directory of another user', async () => {
    const spy = vi.spyOn(process as { getuid(): number }, 'getuid').mockReturnValue(statSync(own).uid + 1)
    onTestFinished(() => spy.mockRestore())
    await expect(writePrivately(own, FILES)).rejects.toThrow('it belongs to another user')
  })

  it('leaves no temporary copy of a key if a file cannot be replaced', async () => {
    await mkdir(join(own, 'client.key'))
    await expect(writePrivately(own, FILES)).rejects.toThrow('cannot write')
    expect(await readdir(own)).toEqual(['client.key'])
  })

  it('does not write through a symlink in place of a file', async () => {
    const open = join(own, 'open')
    await writeFile(open, 'as it was', { mode: 0o644 })
    await mkdir(join(own, 'folder'))
    await symlink(open, join(own, 'folder', 'client.key'))
    await writePrivately(join(own, 'folder'), FILES)
    expect(await readFile(open, 'utf8')).toBe('as it was')
    expect(await readFile(join(own, 'folder', 'client.key'), 'utf8')).toBe('secret\n')
  })

  it.each<[string, (dir: string) => Promise<unknown>, RegExp]>([
    ['that is a symlink', (dir) => symlink(own, dir), /ELOOP|ENOTDIR/],
    ['that others can write to', (dir) => mkdir(dir).then(() => chmod(dir, 0o777)), /others may write there/],
    ['whose parent others can write to', () => chmod(own, 0o777), /others may replace .*folder/],
    ['that is a file', (dir) => writeFile(dir, ''), /EEXIST|ENOTDIR/],
  ])('refuses a directory %s', async (_, make, why) => {
    const dir = join(own, 'folder')
    await make(dir)
    await expect(writePrivately(dir, FILES)).rejects.toThrow(why)
    await chmod(own, 0o700)
    expect((await readdir(own, { recursive: true })).filter((name) => name.includes('client'))).toEqual([])
  })
})

it.each([
  ['X25519', generateX25519Identity],
  ['hybrid', generateHybridIdentity],
])('age encryption works for %s recipients, and each recipient can decrypt', async (_, generate) => {
  const identities = [await generate(), await generate()]
  const recipients = await Promise.all(identities.map(identityToRecipient))
  for (const value of recipients) expect(parseAgeRecipient(value)).toEqual({ ok: true, value })
  // The chunk sizes do not align with age's own chunks.
  const pieces = [100_000, 1, 65_536].map((size) => new Uint8Array(randomBytes(size)))
  const sealed: Uint8Array[] = []
  for await (const piece of await encryptStream(recipients, ReadableStream.from(pieces))) sealed.push(piece)
  for (const identity of identities) {
    const decrypter = new Decrypter()
    decrypter.addIdentity(identity)
    const opened = await decrypter.decrypt(Buffer.concat(sealed))
    expect(Buffer.concat(pieces).equals(opened)).toBe(true)
  }
})

const run = promisify(execFile)
const SECRET = `-----BEGIN PRIVATE KEY-----\n${'k'.repeat(1600)}\n-----END PRIVATE KEY-----\n`

/** Returns the secret file's names in a directory, ignoring files that other runs may have there. */
const namesIn = (dir: string, path: string): string[] => {
  const { ino, dev } = statSync(path)
  const isSame = (name: string) => {
    const stat = lstatSync(join(dir, name), { throwIfNoEntry: false })
    return stat?.ino === ino && stat.dev === dev
  }
  return existsSync(dir) ? readdirSync(dir).filter(isSame) : []
}

describe.runIf(process.platform === 'linux')('passing a secret as a temporary file', () => {
  it('provides a path that child processes can read repeatedly', () =>
    withTempDir(async (dir) => {
      const read = await withSecretFile(SECRET, dir, async (path) => {
        const { stdout: first } = await run('cat', [path])
        const { stdout: second } = await run('cat', [path])
        return [first, second]
      })
      expect(read).toEqual([SECRET, SECRET])
    }))

  it('keeps the file unlinked and readable only by the current user', () =>
    withTempDir((dir) =>
      withSecretFile(SECRET, dir, (path) => {
        expect(readlinkSync(path)).toMatch(/ \(deleted\)$/)
        expect(statSync(path)).toMatchObject({ nlink: 0, size: SECRET.length })
        expect(statSync(path).mode & 0o777).toBe(0o600)
        expect([...namesIn(dir, path), ...namesIn('/dev/shm', path)]).toEqual([])
        return Promise.resolve()
      }),
    ))

  it('makes the secret unreadable afterwards, even if the work fails', () =>
    withTempDir(async (dir) => {
      let lent = ''
      const failing = withSecretFile(SECRET, dir, (path) => {
        lent = path
        return Promise.reject(new Error('no'))
      })
      await expect(failing).rejects.toThrow('no')
      expect(existsSync(lent) && readFileSync(lent, 'utf8') === SECRET).toBe(false)
    }))

  it('keeps two concurrent secrets separate', () =>
    withTempDir((dir) =>
      withSecretFile('one', dir, (one) =>
        withSecretFile('two', dir, async (two) => {
          expect((await run('cat', [one, two])).stdout).toBe('onetwo')
        }),
      ),
    ))
})
