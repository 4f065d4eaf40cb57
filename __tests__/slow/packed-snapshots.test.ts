import { Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { execFileSync } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { deflateSync, gzipSync } from 'node:zlib'
import { afterAll, expect, it } from 'vitest'
import { openSnapshotFile } from '../../src/runner/snapshot-file.js'
import { altered, SNAPSHOT } from '../etcd/snapshot.fixture.js'

const tempDir = mkdtempSync(join(tmpdir(), 'etcd-deploy-packed-'))
afterAll(() => rmSync(tempDir, { recursive: true }))

const digest = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest()
/** Even when compressed, this is larger than the tail of a zip that is kept in memory. */
const DATABASE = Buffer.concat([SNAPSHOT.subarray(0, -32), randomBytes(3 << 19)])
const WHOLE = Buffer.concat([DATABASE, digest(DATABASE)])

const KEY = await generateX25519Identity()
const encrypter = new Encrypter()
encrypter.addRecipient(await identityToRecipient(KEY))
const age = (bytes: Uint8Array) => encrypter.encrypt(bytes)

/** Runs a real archiver in a directory with these files, and returns its output. */
const packed = (command: string, files: Record<string, Uint8Array | string>): Buffer => {
  const cwd = mkdtempSync(join(tempDir, 'files-'))
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), bytes)
  }
  return execFileSync('sh', ['-c', command], { cwd, maxBuffer: 1 << 26 })
}
type Files = Parameters<typeof packed>[1]
const tar = (files: Files) => packed('tar -c .', files)
const zip = (files: Files, flags = '') =>
  packed(`zip -qr ${flags} ../a.zip . && cat ../a.zip && rm ../a.zip`, files)
const zstd = (bytes: Uint8Array, flags = '') => packed(`zstd -c ${flags} <a`, { a: bytes })
const xz = (bytes: Uint8Array, flags = '') => packed(`xz -0c ${flags} a`, { a: bytes })
/** The sixth byte of a streamed frame holds the exponent and the mantissa of its window size. */
const zstdWithWindow = (bytes: Uint8Array, descriptor: number) => zstd(bytes).fill(descriptor, 5, 6)

const open = (bytes: Uint8Array) => {
  const path = join(tempDir, 'given')
  writeFileSync(path, bytes)
  return openSnapshotFile({ path, identities: [KEY], signal: new AbortController().signal })
}

const KUBESPRAY = {
  'etcd/member/snap/db': DATABASE,
  'etcd/member/wal/0.wal': 'log',
  'etcd/snapshot.db': WHOLE,
}

it.each<[string, () => Uint8Array | Promise<Uint8Array>, string]>([
  ['a GitHub artifact', async () => zip({ 'etcd.db.age': await age(WHOLE) }), 'etcd.db.age'],
  ['a zip that was written to a pipe', () => packed('zip -qr - . | cat', { snap: WHOLE }), 'snap'],
  ['an RKE zip', () => zip({ 'backup/x': WHOLE, 'etc/kubernetes/x.rkestate': '{}' }), 'x'],
  ['a macOS zip in zip64 format', () => zip({ a: WHOLE, '__MACOSX/._a': '.' }, '-fz'), 'a'],
  [
    'an artifact that contains a k3s zip',
    () => zip({ 'k3s.zip': zip({ 'on-demand': WHOLE }) }, '-0'),
    'on-demand',
  ],
  ["kubespray's backup directory in a tar.gz", () => gzipSync(tar(KUBESPRAY)), 'snapshot.db'],
  ['a tar.xz', () => xz(tar({ 'a.db': WHOLE })), 'a.db'],
  ['zstd inside age, as Talos writes it', () => age(zstd(WHOLE)), 'given'],
  ['zstd with a known content size', () => packed('zstd -c a', { a: WHOLE }), 'given'],
  ['zstd in two frames', () => Buffer.concat([zstd(DATABASE), zstd(digest(DATABASE))]), 'given'],
  ['pzstd, which starts with a skippable frame', () => packed('pzstd -qc a', { a: WHOLE }), 'given'],
  ['zstd with a window of exactly 32 MiB', () => zstdWithWindow(WHOLE, 0x78), 'given'],
  ['xz with a dictionary of 64 MiB', () => xz(WHOLE, '--lzma2=preset=0,dict=64MiB'), 'given'],
  ['zlib, as Gardener writes it', () => deflateSync(WHOLE), 'given'],
])('can repeatedly read the snapshot in %s', async (_, make, name) => {
  const opened = await open(await make())
  const sha256 = digest(WHOLE).toString('hex')
  expect(opened).toMatchObject({ name, facts: { sha256, digestMatches: true } })
  const again = createHash('sha256')
  for await (const chunk of opened.read()) again.update(chunk)
  expect(again.digest('hex')).toBe(sha256)
})

it('a tar archive of a data directory is read as a snapshot, using its database file', async () => {
  const [raft, files] = ['0000000000000001-0000000000000003', { 'member/snap/db': DATABASE }]
  const others = {
    [`member/snap/${raft}.snap`]: 'a',
    [`member/wal/${raft}.wal`]: 'b',
    'member/wal/0.tmp': '',
  }
  expect(await open(tar({ ...files, ...others }))).toMatchObject({
    name: 'db',
    facts: { digestMatches: false },
  })
})

const cut = (bytes: Uint8Array) => bytes.subarray(0, bytes.length >> 1)
const MANY = Object.fromEntries(Array.from({ length: 1001 }, (_, index) => [`f${index}`, '']))

it.each<[string, () => Uint8Array | Promise<Uint8Array>, string]>([
  ['a truncated zip', () => cut(zip({ a: WHOLE })), 'cannot be unpacked as zip, because it is cut off'],
  ['a truncated tar', () => cut(tar({ a: WHOLE })), 'cannot be unpacked as tar, because it is cut off'],
  ['a truncated zstd file', () => cut(zstd(WHOLE)), 'cannot be unpacked as zstd, because it is cut off'],
  ['a truncated xz file', () => cut(xz(WHOLE)), 'cannot be unpacked as xz, because it is cut off'],
  [
    'a truncated tar.gz, as a gzip error',
    () => cut(gzipSync(tar({ a: WHOLE }))),
    'cannot be unpacked as gzip, because it is cut off',
  ],
  [
    'a truncated encrypted zip',
    async () => cut(await age(zip({ a: WHOLE }))),
    'cannot be decrypted, because it is cut off',
  ],
  [
    'an archive with two snapshots',
    () => zip({ 'a.db': SNAPSHOT, b: SNAPSHOT, c: '' }),
    '2 files that could be the snapshot',
  ],
  ['an archive with only directories', () => packed('mkdir a && tar -c a', {}), 'with 0 files'],
  ['a zip with a password', () => zip({ a: SNAPSHOT }, '-P secret'), 'with a password'],
  ['a zip of too many files', () => zip(MANY), 'more than 1000 entries'],
  ['a tar of too many files', () => tar(MANY), 'more than 1000 entries'],
  ['zstd with a large window', () => zstd(SNAPSHOT, '--long=27'), 'a window above 32 MiB'],
  ['zstd with a window of 36 MiB', () => zstdWithWindow(SNAPSHOT, 0x79), 'a window above 32 MiB'],
  [
    'a large zstd window in a later frame',
    () => Buffer.concat([zstd(DATABASE), zstd(digest(DATABASE), '--long=27')]),
    'a window above 32 MiB',
  ],
  ['a corrupt xz file', () => altered(xz(SNAPSHOT), 200), 'cut off or altered'],
  ['nested xz compression', () => xz(xz(SNAPSHOT)), 'it is still compressed with xz'],
  [
    'five layers of compression',
    () => [1, 2, 3, 4, 5].reduce<Buffer>((bytes) => gzipSync(bytes), SNAPSHOT),
    'it is still',
  ],
])('opening a packed snapshot rejects %s', async (_, make, why) =>
  expect(open(await make())).rejects.toThrow(why),
)

it.each<[string, () => Uint8Array, string]>([
  ['xz with a SHA-256 check', () => xz(SNAPSHOT, '--check=sha256'), 'integrity check is not supported'],
  ['xz with a large dictionary', () => xz(SNAPSHOT, '--lzma2=preset=0,dict=128MiB'), 'larger than 64 MiB'],
  ['concatenated xz', () => Buffer.concat([xz(DATABASE), xz(digest(DATABASE))]), 'several xz streams'],
  [
    'a zip of ../a',
    () => packed('mkdir b && cd b && zip -q - ../a', { a: SNAPSHOT }),
    'invalid relative path',
  ],
])('advises unpacking %s by hand, instead of reporting it as damaged', async (_, make, why) => {
  await expect(open(make())).rejects.toThrow(new RegExp(`${why}.*unpack it first`))
})

it('decompressing a snapshot stops after the header if the content is not a snapshot', async () => {
  const frame = zstd(Buffer.alloc(1 << 24))
  // These are 64 GiB of zeros.
  const { facts } = await open(Buffer.concat(Array.from({ length: 4096 }, () => frame)))
  expect(facts).toMatchObject({ size: 0, head: Buffer.alloc(512) })
  expect(readFileSync(join(tempDir, 'given')).length).toBeLessThan(1 << 22)
})
