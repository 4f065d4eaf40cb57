import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import {
  Encrypter,
  generateHybridIdentity,
  generateX25519Identity,
  identityToRecipient,
} from 'age-encryption'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Ci } from '../../src/ci/port.js'
import type { Inputs } from '../../src/inputs/read.js'
import { renderMessage } from '../../src/message.js'
import { prepareSource, type SourceContext } from '../../src/run/restore/source.js'
import { newRun, type RunOptions, type Run } from '../../src/run/run.js'
import { altered, BIG_ENDIAN_SNAPSHOT, SNAPSHOT } from '../etcd/snapshot.fixture.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import { deploy, now, readWith, type Texts } from '../inputs/setting.js'
import { requestOf } from '../request.fixture.js'

const digest = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest()
const encrypt = async (bytes: Uint8Array, identity: string): Promise<Uint8Array> => {
  const encrypter = new Encrypter()
  encrypter.addRecipient(await identityToRecipient(identity))
  return encrypter.encrypt(bytes)
}

const [KEY, HYBRID_KEY] = [await generateX25519Identity(), await generateHybridIdentity()]
const SEALED = await encrypt(SNAPSHOT, KEY)
const DATABASE = SNAPSHOT.subarray(0, -32)
/** Larger than any buffer between the file and a host. */
const PADDED = Buffer.concat([DATABASE, Buffer.alloc(6 << 20)])
const BIG = Buffer.concat([PADDED, digest(PADDED)])
const nameOf = (day: number, cluster = 'c1'): string => `etcd-${cluster}-2026010${day}T000000Z-rev2.db`

let tempDir: string
let logged: string[]
let run: Run
beforeEach(() => {
  tempDir = privateDirectory('source')
  logged = []
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

const store = (name: string, bytes: Uint8Array | string): string => {
  writeFileSync(join(tempDir, name), bytes)
  return join(tempDir, name)
}

const prepare = (from: string, more: Texts = {}) => {
  const log = (line: string): void => void logged.push(line)
  const ci: Partial<Ci> = {
    info: log,
    notice: log,
    warning: (message) => log(renderMessage(message)),
    progress: log,
    debug: () => {},
    saveState: () => {},
    group: (_, work) => work(),
  }
  const read = readWith({ ...deploy, operation: 'restore', 'restore-from': from, ...more })
  const inputs: Inputs = {
    ...read,
    request: requestOf({ ...read.desired, snapshot: { ...read.desired.snapshot, dir: tempDir } }),
  }
  run = newRun({ ci, inputs, startedAt: now, signal: new AbortController().signal } as RunOptions)
  return prepareSource(run)
}

const BAD_FILES: readonly (readonly [string, Uint8Array | string, string])[] = [
  ['empty', '', 'it is empty'],
  [
    'truncated within a page',
    SNAPSHOT.subarray(0, 9000),
    `it is cut off after 9000 of ${SNAPSHOT.length} bytes`,
  ],
  ['truncated between pages', SNAPSHOT.subarray(0, 8192), 'it is cut off'],
  ['truncated within its digest', SNAPSHOT.subarray(0, -1), 'it is cut off'],
  ['altered', altered(SNAPSHOT, 9000), 'it was altered or damaged'],
  ['followed by a line break', Buffer.concat([SNAPSHOT, Buffer.from('\n')]), 'it was altered or damaged'],
  ['text', 'Snapshot saved at a.db', 'it is not an etcd snapshot'],
  ['base64', SNAPSHOT.toString('base64'), 'it is encoded as base64'],
  ['compressed with bzip2', 'BZh9', 'it is compressed with bzip2'],
  ['an error page', '<?xml version="1.0"?><Error/>', 'probably an error page'],
]

describe('a snapshot file on the runner that is given to a restore', async () => {
  const keys = { 'snapshot-identity': `# created: today\r\n${HYBRID_KEY}\r\n${KEY}\r\n` }

  it.each([
    ['plain', SNAPSHOT],
    ['encrypted', SEALED],
    ['encrypted for a post-quantum key', await encrypt(SNAPSHOT, HYBRID_KEY)],
    ['compressed', gzipSync(SNAPSHOT)],
    ['compressed, then encrypted', await encrypt(gzipSync(SNAPSHOT), KEY)],
    ['encrypted, then compressed', gzipSync(SEALED)],
  ])('may be %s, regardless of its file name', async (_, bytes) => {
    const path = store(`${nameOf(1)}.age`, bytes)
    const { snapshot } = await (await prepare(tempDir, keys))([], { clusterId: '' })
    const sha256 = digest(SNAPSHOT).toString('hex')
    expect(snapshot).toMatchObject({
      path,
      sha256,
      minor: '3.5',
      hasHash: true,
      time: '2026-01-01T00:00:00Z',
    })
    expect(readdirSync(tempDir)).toHaveLength(1)
  })

  it.each([
    ...BAD_FILES,
    [
      'encrypted for another key',
      await encrypt(SNAPSHOT, await generateX25519Identity()),
      'encrypted for another key',
    ],
    [
      'encrypted, then truncated',
      SEALED.subarray(0, -100),
      'cannot be decrypted, because it is cut off or altered',
    ],
    ['encrypted and altered', altered(SEALED, 9000), 'cannot be decrypted'],
    ['truncated, then encrypted', await encrypt(SNAPSHOT.subarray(0, 9000), KEY), 'it is cut off'],
    ['compressed, then truncated', gzipSync(SNAPSHOT).subarray(0, -20), 'cannot be unpacked as gzip'],
  ] as const)('is refused if it is %s, even if no digest is required', async (_, bytes, why) => {
    const preparing = prepare(store('a.db', bytes), { ...keys, 'allow-unhashed-snapshot': 'true' })
    await expect(preparing).rejects.toThrow(why)
    await expect(preparing).rejects.toThrow('no host was contacted')
  })

  it.each([
    ['s390x', 'x86_64', BIG_ENDIAN_SNAPSHOT, '3.4'],
    ['aarch64', 's390x', SNAPSHOT, '3.5'],
  ])('is accepted on %s, and refused on %s for its byte order', async (own, other, bytes, minor) => {
    const choose = await prepare(store('a.db', bytes))
    const on = async (machine: string) => choose([], { clusterId: '', machines: [machine] })
    expect((await on(own)).snapshot).toMatchObject({ minor, hasHash: true })
    await expect(on(other)).rejects.toThrow(`-endian host, and etcd on ${other} cannot read that byte order`)
  })

  it('is refused with advice if it needs another input or is a directory', async () => {
    await expect(prepare(store('a.db', SEALED))).rejects.toThrow('set snapshot-identity')
    await expect(prepare(store('db', DATABASE))).rejects.toThrow('set allow-unhashed-snapshot: true')
    await expect(prepare(tempDir)).rejects.toThrow('it is a directory with 2 entries')
  })

  const chosenIn = async (context: SourceContext, more: Texts = {}): Promise<string> =>
    (await (await prepare(tempDir, { 'snapshot-identity': KEY, ...more }))([], context)).snapshot.name

  it('is the newest backup in a directory, also if it is encrypted and other files are there', async () => {
    for (const name of [nameOf(1), `${nameOf(3)}.part`, 'notes.txt']) store(name, SNAPSHOT)
    store(`${nameOf(2)}.age`, SEALED)
    expect(await chosenIn({ clusterId: '' })).toContain(nameOf(2))
  })

  it('is the newest backup of the right cluster if a directory has those of several', async () => {
    for (const name of [nameOf(1), nameOf(2), nameOf(3, 'c2')]) store(name, SNAPSHOT)
    expect(await chosenIn({ clusterId: 'c1' })).toBe(nameOf(2))
    expect(await chosenIn({ clusterId: '', destroyedId: 'c1' })).toBe(nameOf(2))
    expect(await chosenIn({ clusterId: '' }, { 'expect-cluster-id': 'c2' })).toBe(nameOf(3, 'c2'))
    for (const clusterId of ['', 'c3'])
      await expect(chosenIn({ clusterId })).rejects.toThrow('snapshots of several clusters')
  })

  it('stays the same for an interrupted restore if a newer backup arrives in its directory', async () => {
    const [path = ''] = [nameOf(1), nameOf(2)].map((name) => store(name, SNAPSHOT))
    const earlierChoice = { name: nameOf(1), member: '', path, sha256: digest(SNAPSHOT).toString('hex') }
    expect(await chosenIn({ clusterId: 'c1', earlierChoice })).toBe(nameOf(1))
  })

  it('has no minor version if its cluster was still at 3.0', async () => {
    const early = PADDED.toString('latin1').replaceAll('clusterVersion3.5.0', 'clusterVersion3.0.0')
    const path = store('db', Buffer.from(early, 'latin1'))
    const choose = await prepare(path, { 'allow-unhashed-snapshot': 'true' })
    expect((await choose([], { clusterId: '' })).snapshot.minor).toBe('')
  })

  it('is accepted without a digest if that is allowed, with a warning', async () => {
    const choose = await prepare(store('db', PADDED), { 'allow-unhashed-snapshot': 'true' })
    expect((await choose([], { clusterId: '' })).snapshot).toMatchObject({ hasHash: false, minor: '3.5' })
    expect(logged).toContain('db has no checksum, so damage in it could go unnoticed')
  })
})

describe.each(SHELLS)('a restore from a snapshot on the hosts, using $name', ({ argv }) => {
  const sessions = ['a', 'b', 'c'].map((member) => ({ ...localSession(argv), member }))
  const open = async (from: string, context: SourceContext = { clusterId: 'c1' }, more: Texts = {}) =>
    (await prepare(from, more))(sessions.slice(0, 1), context)
  const destinations = () => {
    mkdirSync(join(tempDir, 'to'))
    return sessions.map((session) => ({ session, path: join(tempDir, 'to', session.member) }))
  }

  it.each(BAD_FILES)(
    'refuses the latest snapshot instead of skipping it if it is %s',
    async (_, bytes, why) => {
      store(nameOf(1), SNAPSHOT)
      store(nameOf(2), bytes)
      await expect(open('latest')).rejects.toThrow(why)
    },
  )

  it('refuses an intact snapshot that has replaced another file of the same name', async () => {
    store(nameOf(1), SNAPSHOT)
    const pinned = { name: nameOf(1), sha256: 'a'.repeat(64), member: '', path: '' }
    await expect(open('latest', { clusterId: 'c1', earlierChoice: pinned })).rejects.toThrow(
      'it has changed since',
    )
    store(`.${nameOf(1)}.info`, `sha256=${pinned.sha256}\n`)
    await expect(open('latest')).rejects.toThrow('it is not the file that was saved under this name')
  })

  it('refuses a snapshot whose byte order the hosts cannot read', async () => {
    store(nameOf(1), SNAPSHOT)
    await expect(open('latest', { clusterId: 'c1', machines: ['s390x'] })).rejects.toThrow('byte order')
  })

  it('chooses the same snapshot again after the restored cluster has made newer ones', async () => {
    store(nameOf(1), SNAPSHOT)
    const { snapshot } = await open('latest')
    expect(snapshot.minor).toBe('3.5')
    store(nameOf(3, 'c2'), SNAPSHOT)
    expect((await open('latest', { clusterId: 'c2' }, { confirm: 'c1' })).snapshot).toEqual(snapshot)
    store(nameOf(2), SNAPSHOT)
    expect((await open('latest', { clusterId: 'c2', earlierChoice: snapshot })).snapshot).toEqual(snapshot)
  })

  it('treats a path that exists nowhere as an invalid input', async () => {
    await expect(open(join(tempDir, 'no', 'such.db'))).rejects.toThrow('no such file on this machine, nor on')
    expect(run.progress.hasInvalidInput).toBe(true)
  })

  it('warns that gone hosts may have newer snapshots, unless a snapshot is given by name', async () => {
    store(nameOf(1), SNAPSHOT)
    const gone = { 'gone-members': 'etcd-lost' }
    await open(nameOf(1), undefined, gone)
    expect(logged.join()).not.toContain('etcd-lost')
    await open('latest', undefined, gone)
    expect(logged.join()).toMatch(/newer snapshots may be on .*etcd-lost/)
  })

  it.each(['latest', '2026-01-02T00:00Z'])(
    'refuses to restore keys from %s while a listed host is unread, and accepts the name that it advises',
    async (from) => {
      store(nameOf(1), SNAPSHOT)
      const keys = { operation: 'restore-keys', 'restore-keys': '/a/', hosts: '10.0.0.1 name=a' }
      const withUnread = { ...keys, hosts: '10.0.0.1 name=a\n10.0.0.2 name=b\n10.0.0.3 name=c' }
      await expect(open(from, undefined, withUnread)).rejects.toMatchObject({
        facts: {
          why: 'newer snapshots may be on hosts that cannot be read: b, c',
          next: expect.stringContaining(`set restore-from to ${nameOf(1)}`) as unknown,
        },
      })
      expect((await open(nameOf(1), undefined, withUnread)).snapshot.name).toBe(nameOf(1))
      expect((await open(from, undefined, keys)).snapshot.name).toBe(nameOf(1))
      expect((await open(from, undefined, { hosts: withUnread.hosts })).snapshot.name).toBe(nameOf(1))
    },
  )

  it('reports how long before the requested time a snapshot was taken, and if it is from another cluster', async () => {
    store(nameOf(1), SNAPSHOT)
    await open('2026-01-01T02:05Z')
    expect(logged).toContain(`${nameOf(1)} was taken 2 h 5 min before 2026-01-01T02:05:00Z`)
    await open(nameOf(1), { clusterId: 'c2' })
    expect(logged).toContain(`${nameOf(1)} is from cluster c1, not from cluster c2`)
  })

  it.each(['the runner', 'a host'])(
    'copies the snapshot from %s, and on a retry replaces only the damaged copies',
    async (origin) => {
      const path = store(nameOf(1), BIG)
      const source = await open(origin === 'a host' ? 'latest' : path)
      const to = destinations()
      await source.copyToHosts(to)
      const { ctimeMs } = statSync(to[1]!.path)
      writeFileSync(to[2]!.path, 'half')
      await source.copyToHosts(to)
      await source.copyToHosts(to)
      expect(statSync(to[1]!.path).ctimeMs).toBe(ctimeMs)
      for (const copy of to)
        expect([readFileSync(copy.path).equals(BIG), statSync(copy.path).mode & 0o777]).toEqual([true, 0o600])
    },
  )

  it.each(['the runner', 'a host'])(
    'leaves no copy of a file on %s that changed after its check',
    async (origin) => {
      const path = store(nameOf(1), BIG)
      const source = await open(origin === 'a host' ? 'latest' : path)
      const to = destinations()
      store(nameOf(1), altered(BIG, 9000))
      await expect(source.copyToHosts(to)).rejects.toThrow('the copy does not have the SHA-256')
      rmSync(path)
      await expect(source.copyToHosts(to)).rejects.toThrow(/no such file|is not there/i)
      expect(readdirSync(join(tempDir, 'to'))).toEqual([])
    },
  )
})
