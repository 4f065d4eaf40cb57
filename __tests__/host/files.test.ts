import * as fc from 'fast-check'
import { execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type FileToPut, putFiles } from '../../src/host/files.js'
import type { Command } from '../../src/ssh/host-session.js'
import { IS_LONG_RUN } from '../long.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

const owner = execFileSync('id', ['-un'], { encoding: 'utf8' }).trim()
let tempDir: string

beforeEach(() => {
  tempDir = privateDirectory('put files ')
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const fileOf = (name: string, content: string | Uint8Array, mode = '600'): FileToPut => ({
  path: join(tempDir, name),
  mode,
  owner,
  group: '',
  content,
})
const read = (name: string): string => readFileSync(join(tempDir, name), 'utf8')
const modeOf = (name: string): string => (statSync(join(tempDir, name)).mode & 0o7777).toString(8)

describe.each(SHELLS)('writing files to a host under $name', ({ argv }) => {
  const session = localSession(argv)

  it('writes several files with their modes and leaves no temporary files', async () => {
    await putFiles(session, [
      fileOf('ca.pem', 'ca\n', '644'),
      fileOf('etcd.pem', '', '640'),
      fileOf('etcd-key.pem', 'key\n', '600'),
    ])
    expect(readdirSync(tempDir).sort()).toEqual(['ca.pem', 'etcd-key.pem', 'etcd.pem'])
    expect([read('ca.pem'), read('etcd.pem'), read('etcd-key.pem')]).toEqual(['ca\n', '', 'key\n'])
    expect([modeOf('ca.pem'), modeOf('etcd.pem'), modeOf('etcd-key.pem')]).toEqual(['644', '640', '600'])
  })

  it('replaces a file by renaming, so that readers of the old file are not affected', async () => {
    writeFileSync(join(tempDir, 'unit'), 'old')
    const before = statSync(join(tempDir, 'unit')).ino
    await putFiles(session, [fileOf('unit', 'new')])
    expect(read('unit')).toBe('new')
    expect(statSync(join(tempDir, 'unit')).ino).not.toBe(before)
  })

  it('deletes the temporary file of a killed attempt, whatever its mode', async () => {
    writeFileSync(join(tempDir, '.key.etcd-deploy-99999'), 'half', { mode: 0o666 })
    chmodSync(join(tempDir, '.key.etcd-deploy-99999'), 0o666)
    await putFiles(session, [fileOf('key', 'whole')])
    expect(readdirSync(tempDir)).toEqual(['key'])
  })

  it('fails if the second path is a directory, and leaves the first file unchanged', async () => {
    writeFileSync(join(tempDir, 'a'), 'old')
    mkdirSync(join(tempDir, 'b'))
    await expect(putFiles(session, [fileOf('a', 'new'), fileOf('b', 'new')])).rejects.toThrow(
      /cannot write .*\/b: a directory is in its place; the old files are untouched/,
    )
    expect(read('a')).toBe('old')
    expect(readdirSync(tempDir).sort()).toEqual(['a', 'b'])
  })

  it('reports a missing parent directory', async () => {
    await expect(putFiles(session, [fileOf('no/such', 'x')])).rejects.toThrow(
      /its directory .*\/no does not exist/,
    )
  })

  it('reports an unknown owner without printing the content, and keeps the old file', async () => {
    writeFileSync(join(tempDir, 'a'), 'old')
    const failed = putFiles(session, [{ ...fileOf('a', 'SECRET'), owner: 'no-such-user' }])
    await expect(failed).rejects.toThrow(/cannot write .*invalid (user|spec).*the old files are untouched/)
    await expect(failed).rejects.not.toThrow(/SECRET/)
    expect(read('a')).toBe('old')
    expect(readdirSync(tempDir)).toEqual(['a'])
  })

  it('writes arbitrary bytes under arbitrary file names', async () => {
    const name = fc
      .string({ unit: fc.constantFrom(...'ab \'"$`\\*?[]!#&;|<>(){}~-é\t'), minLength: 1, maxLength: 12 })
      .filter((text) => text !== '.' && text !== '..')
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.record({ name, bytes: fc.uint8Array({ maxLength: 3000 }) }), {
          selector: (file) => file.name,
          minLength: 1,
          maxLength: 4,
        }),
        async (files) => {
          await putFiles(
            session,
            files.map((file) => fileOf(file.name, file.bytes)),
          )
          for (const file of files) {
            expect(readFileSync(join(tempDir, file.name)).equals(file.bytes)).toBe(true)
            rmSync(join(tempDir, file.name))
          }
          expect(readdirSync(tempDir)).toEqual([])
        },
      ),
      { numRuns: IS_LONG_RUN ? 25 : 8 },
    )
  })

  it('never makes a private file readable by others, even briefly', async () => {
    const content = Buffer.alloc(300_000, 'k')
    const modes = new Set<string>()
    const done = putFiles(slowly(session, 3), [fileOf('key', content)]).then(() => true)
    for (let over = false; !over; over = await Promise.race([done, sleep(1).then(() => false)])) {
      for (const name of readdirSync(tempDir)) {
        try {
          modes.add(modeOf(name))
        } catch {
          // The file was renamed between the two calls.
        }
      }
    }
    // On a busy machine, the whole write may happen between two polls.
    modes.add(modeOf('key'))
    expect([...modes]).toEqual(['600'])
  })

  it.each([
    ['the shell is killed', 'SIGKILL'],
    ['the shell receives SIGTERM', 'SIGTERM'],
  ] as const)('keeps the old files if %s during the transfer', async (_name, signal) => {
    writeFileSync(join(tempDir, 'cert'), 'old cert')
    writeFileSync(join(tempDir, 'key'), 'old key')
    const stalled = {
      ...session,
      run: (command: Command) => session.run({ ...command, stdin: stall(command) }),
    }
    const failed = putFiles(stalled, [fileOf('cert', 'new cert'), fileOf('key', 'new key')])
    const outcome = expect(failed).rejects.toThrow()
    await vi.waitUntil(() => readdirSync(tempDir).some((name) => name.startsWith('.key')), 30_000)
    for (const child of session.running) child.kill(signal)
    // The shell's child process is still reading, and exits only when the test closes the pipe.
    for (const child of session.running) child.stdin?.destroy()
    await outcome
    expect([read('cert'), read('key')]).toEqual(['old cert', 'old key'])
    await putFiles(session, [fileOf('cert', 'new cert'), fileOf('key', 'new key')])
    expect(readdirSync(tempDir).sort()).toEqual(['cert', 'key'])
    expect([read('cert'), read('key')]).toEqual(['new cert', 'new key'])
  })

  it('deletes its temporary files if the connection drops and its output is closed', async () => {
    const stalled = {
      ...session,
      run: (command: Command) => session.run({ ...command, stdin: stall(command) }),
    }
    const failed = putFiles(stalled, [fileOf('cert', 'new cert'), fileOf('key', 'new key')]).catch(
      () => undefined,
    )
    await vi.waitUntil(() => readdirSync(tempDir).some((name) => name.startsWith('.key')), 30_000)
    for (const { stdin, stdout, stderr } of session.running) {
      for (const stream of [stdout, stderr, stdin]) stream?.destroy()
    }
    await failed
    expect(readdirSync(tempDir)).toEqual([])
  })

  it('keeps the old files if the connection ends during the last file', async () => {
    writeFileSync(join(tempDir, 'key'), 'old key')
    const cut = {
      ...session,
      run: (command: Command) =>
        session.run({ ...command, stdin: Buffer.from(command.stdin as Buffer).subarray(0, -3) }),
    }
    await expect(putFiles(cut, [fileOf('cert', 'new cert'), fileOf('key', 'new key')])).rejects.toThrow(
      /cannot write .*\/key: the transfer was cut off; the old files are untouched/,
    )
    expect(readdirSync(tempDir)).toEqual(['key'])
    expect(read('key')).toBe('old key')
  })
})

it('writing files to a host rejects an invalid path before running any command', async () => {
  const session = localSession()
  for (const path of ['relative', '/ends/', '/new\nline', '']) {
    await expect(putFiles(session, [{ ...fileOf('x', ''), path }])).rejects.toThrow(/not an absolute path/)
  }
  expect(session.ran).toEqual([])
})

/** Sends all but the last bytes and then stalls, like a hung network. */
const stall = (command: Command): Readable => {
  const bytes = Buffer.from(command.stdin as Buffer)
  const stream = new Readable({ read: () => {} })
  stream.push(bytes.subarray(0, bytes.length - 2))
  return stream
}

/** Wraps the session so that stdin arrives in `pieces` chunks, 10 ms apart. */
const slowly = (session: ReturnType<typeof localSession>, pieces: number) => ({
  ...session,
  run: (command: Command) => {
    const bytes = Buffer.from(command.stdin as Buffer)
    const size = Math.ceil(bytes.length / pieces)
    const stream = Readable.from(
      (async function* () {
        for (let at = 0; at < bytes.length; at += size) {
          yield bytes.subarray(at, at + size)
          await sleep(10)
        }
      })(),
    )
    return session.run({ ...command, stdin: stream })
  },
})
