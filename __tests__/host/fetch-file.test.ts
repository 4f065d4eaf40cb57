import { createHash, randomBytes } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Failure } from '../../src/failure.js'
import { fetchFile, type Encrypt } from '../../src/host/snapshot.js'
import type { Command } from '../../src/ssh/host-session.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

let tempDir: string
beforeEach(() => {
  tempDir = privateDirectory('fetched ')
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const digest = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')
const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

describe.each(SHELLS)('copying a file from a host to the runner under $name', ({ argv }) => {
  const session = localSession(argv)
  const MIB = 1024 * 1024

  it.each([
    ['an empty file', 0],
    ['a one-byte file', 1],
    ['a file larger than the buffers', 9 * MIB + 12_345],
  ])('copies %s unchanged, with mode 600', async (_name, size) => {
    const bytes = randomBytes(size)
    const path = join(tempDir, 'from')
    writeFileSync(path, bytes)
    const to = join(tempDir, 'to')
    await fetchFile(session, { path, to, sha256: digest(bytes), size })
    expect(readFileSync(to).equals(bytes)).toBe(true)
    expect(modeOf(to)).toBe('600')
    expect(readdirSync(tempDir).sort()).toEqual(['from', 'to'])
  })

  it('keeps every copy of snapshots with the same name, whether they arrive together or later', async () => {
    const to = join(tempDir, 'etcd-c1-20260101T000000Z-rev7.db')
    const copy = (text: string): Promise<string> => {
      const path = join(tempDir, text)
      writeFileSync(path, text)
      return fetchFile(session, { path, to, sha256: digest(Buffer.from(text)), size: 1 })
    }
    const copies = [...(await Promise.all(['a', 'b', 'c'].map(copy))), await copy('d')]
    expect(readdirSync(tempDir).filter((name) => name.startsWith('etcd-'))).toHaveLength(4)
    expect(copies.map((path) => readFileSync(path, 'utf8'))).toEqual(['a', 'b', 'c', 'd'])
  })

  it('reports a connection that breaks during the copy, and leaves no partial file', async () => {
    const bytes = randomBytes(10 * MIB)
    const path = join(tempDir, 'from')
    writeFileSync(path, bytes)
    const lost = new Failure({ what: 'could not read it', why: 'the SSH connection was lost while it ran' })
    const breaking = {
      ...session,
      run: async (command: Command): Promise<never> => {
        command.stdout?.write(bytes.subarray(0, 5 * MIB))
        await sleep(50)
        throw lost
      },
    }
    const to = join(tempDir, 'to')
    await expect(
      fetchFile(breaking, { path, to, sha256: digest(bytes), size: bytes.length }),
    ).rejects.toThrow(
      /cannot copy .*from to this machine: could not read it: the SSH connection was lost while it ran; the file on the host is untouched, and nothing is left at .*to; run again/,
    )
    expect(readdirSync(tempDir)).toEqual(['from'])
  })

  it('reports a read error on the host during the copy, and leaves no partial file', async () => {
    const path = join(tempDir, 'from')
    writeFileSync(path, randomBytes(10 * MIB))
    const script = 'head -c 5000000 -- "$1"; echo "cat: $1: Input/output error" >&2; exit 1'
    const failing = { ...session, run: (command: Command) => session.run({ ...command, script }) }
    const to = join(tempDir, 'to')
    await expect(fetchFile(failing, { path, to, sha256: 'a'.repeat(64), size: 10 * MIB })).rejects.toThrow(
      /cannot copy .*from to this machine: .*Input\/output error/,
    )
    expect(readdirSync(tempDir)).toEqual(['from'])
  })

  it('stops reading from the host while encryption is stalled', async () => {
    const path = join(tempDir, 'from')
    writeFileSync(path, randomBytes(40 * MIB))
    let come = 0
    const stuck: Encrypt = async (plain) => {
      await plain.getReader().read()
      await sleep(500)
      throw new Error(`${come} bytes had come`)
    }
    const file = { path, to: join(tempDir, 'to'), sha256: 'a'.repeat(64), size: 40 * MIB, encrypt: stuck }
    await expect(fetchFile(session, { ...file, onProgress: (bytes) => void (come = bytes) })).rejects.toThrow(
      /machine: (?:0|[4-8]\d{6}) bytes had come/,
    )
    await expect.poll(() => session.running.size, { timeout: 30_000 }).toBe(0)
  })

  it('writes the encrypted stream, reports progress, and checks free space first', async () => {
    const bytes = randomBytes(5 * MIB)
    const path = join(tempDir, 'from')
    writeFileSync(path, bytes)
    const to = join(tempDir, 'to')
    const file = { path, to, sha256: digest(bytes), size: bytes.length }
    const seen: number[] = []
    const invert = new TransformStream<Uint8Array, Uint8Array>({
      transform: (chunk, out) => out.enqueue(chunk.map((byte) => ~byte)),
    })
    const encrypt: Encrypt = (plain) => Promise.resolve(plain.pipeThrough(invert))
    await fetchFile(session, { ...file, encrypt, onProgress: (so) => void seen.push(so) })
    expect(readFileSync(to).equals(Buffer.from(bytes.map((byte) => ~byte)))).toBe(true)
    expect(seen.length).toBeGreaterThan(1)
    expect(seen.at(-1)).toBe(5 * MIB)
    await expect(fetchFile(session, { ...file, size: 1e16 })).rejects.toThrow(
      /this machine has .* MB free in .*free some space on this machine/,
    )
  })

  it('advises another directory if the target directory on the runner does not exist', async () => {
    const file = {
      path: join(tempDir, 'from'),
      to: join(tempDir, 'missing/to'),
      sha256: 'a'.repeat(64),
      size: 7,
    }
    await expect(fetchFile(session, file)).rejects.toThrow(/ENOENT.*or choose another directory/)
  })

  it.each([
    ['has the wrong digest', 'content', 7, /SHA-256 of what arrived is [0-9a-f]{64}, expected aaaa/],
    ['does not exist', undefined, 7, /from is not there/],
  ])('fails and leaves no file if the source %s', async (_name, content, size, message) => {
    const path = join(tempDir, 'from')
    if (content !== undefined) writeFileSync(path, content)
    const to = join(tempDir, 'to')
    await expect(fetchFile(session, { path, to, sha256: 'a'.repeat(64), size })).rejects.toThrow(message)
    expect(readdirSync(tempDir).filter((name) => name.startsWith('to'))).toEqual([])
  })
})
