import { Encrypter, generateIdentity, identityToRecipient } from 'age-encryption'
import { execFileSync } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { deflateSync, gzipSync } from 'node:zlib'
import { afterAll, expect, it } from 'vitest'
import { openSnapshotFile } from '../../src/runner/snapshot-file.js'
import { altered, SNAPSHOT } from '../etcd/snapshot.fixture.js'

const folder = mkdtempSync(join(tmpdir(), 'etcd-deploy-packed-'))
afterAll(() => rmSync(folder, { recursive: true }))

const digest = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest()
/** Larger, also when it is compressed, than the end of a zip that is kept in memory. */
const DATABASE = Buffer.concat([SNAPSHOT.subarray(0, -32), randomBytes(3 << 19)])
const WHOLE = Buffer.concat([DATABASE, digest(DATABASE)])

const KEY = await generateIdentity()
const encrypter = new Encrypter()
encrypter.addRecipient(await identityToRecipient(KEY))
const age = (bytes: Uint8Array) => encrypter.encrypt(bytes)

/** Runs a real packer in a folder with these files, and returns what it prints. */
const packed = (command: string, files: Record<string, Uint8Array | string>): Buffer => {
  const cwd = mkdtempSync(join(folder, 'files-'))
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
  const path = join(folder, 'given')
  writeFileSync(path, bytes)
  return openSnapshotFile({ path, identities: [KEY], signal: new AbortController().signal })
}

const KUBESPRAY = {
  'etcd/member/snap/db': DATABASE,
  'etcd/member/wal/0.wal': 'log',
  'etcd/snapshot.db': WHOLE,
}

it.each<[string, () => Uint8Array | Promise<Uint8Array>, string]>([
  ['an artifact of GitHub', async () => zip({ 'etcd.db.age': await age(WHOLE) }), 'etcd.db.age'],
  ['a zip that was written to a pipe', () => packed('zip -qr - . | cat', { snap: WHOLE }), 'snap'],
  ['a zip of RKE', () => zip({ 'backup/x': WHOLE, 'etc/kubernetes/x.rkestate': '{}' }), 'x'],
  ['a zip of macOS, in the format for large files', () => zip({ a: WHOLE, '__MACOSX/._a': '.' }, '-fz'), 'a'],
  [
    'an artifact with the zip of k3s',
    () => zip({ 'k3s.zip': zip({ 'on-demand': WHOLE }) }, '-0'),
    'on-demand',
  ],
  ["kubespray's folder in a tar.gz", () => gzipSync(tar(KUBESPRAY)), 'snapshot.db'],
  ['a tar.xz', () => xz(tar({ 'a.db': WHOLE })), 'a.db'],
  ['zstd inside age, as Talos writes it', () => age(zstd(WHOLE)), 'given'],
  ['zstd of a file whose size it knew', () => packed('zstd -c a', { a: WHOLE }), 'given'],
  ['zstd in two frames', () => Buffer.concat([zstd(DATABASE), zstd(digest(DATABASE))]), 'given'],
  ['pzstd, which starts with a skippable frame', () => packed('pzstd -qc a', { a: WHOLE }), 'given'],
  ['zstd with a window of exactly 32 MiB', () => zstdWithWindow(WHOLE, 0x78), 'given'],
  ['xz with a dictionary of 64 MiB', () => xz(WHOLE, '--lzma2=preset=0,dict=64MiB'), 'given'],
  ['zlib, as Gardener writes it', () => deflateSync(WHOLE), 'given'],
])('reads the snapshot in %s, as often as it is asked', async (_, make, name) => {
  const opened = await open(await make())
  const sha256 = digest(WHOLE).toString('hex')
  expect(opened).toMatchObject({ name, facts: { sha256, digestMatches: true } })
  const again = createHash('sha256')
  for await (const chunk of opened.read()) again.update(chunk)
  expect(again.digest('hex')).toBe(sha256)
})

it('reads the database in a copy of a data directory', async () => {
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
  ['half a zip', () => cut(zip({ a: WHOLE })), 'cannot be unpacked as zip, because it is cut off'],
  ['half a tar', () => cut(tar({ a: WHOLE })), 'cannot be unpacked as tar, because it is cut off'],
  ['half a zstd', () => cut(zstd(WHOLE)), 'cannot be unpacked as zstd, because it is cut off'],
  ['half an xz', () => cut(xz(WHOLE)), 'cannot be unpacked as xz, because it is cut off'],
  [
    'half a tar.gz, by its outer layer',
    () => cut(gzipSync(tar({ a: WHOLE }))),
    'cannot be unpacked as gzip, because it is cut off',
  ],
  [
    'half an encrypted zip',
    async () => cut(await age(zip({ a: WHOLE }))),
    'cannot be decrypted, because it is cut off',
  ],
  [
    'two snapshots',
    () => zip({ 'a.db': SNAPSHOT, b: SNAPSHOT, c: '' }),
    '2 files that could be the snapshot',
  ],
  ['an archive of folders', () => packed('mkdir a && tar -c a', {}), 'with 0 files'],
  ['a zip with a password', () => zip({ a: SNAPSHOT }, '-P secret'), 'with a password'],
  ['a zip of too many files', () => zip(MANY), 'more than 1000 entries'],
  ['a tar of too many files', () => tar(MANY), 'more than 1000 entries'],
  ['zstd with a large window', () => zstd(SNAPSHOT, '--long=27'), 'a window above 32 MiB'],
  ['zstd with a window of 36 MiB', () => zstdWithWindow(SNAPSHOT, 0x79), 'a window above 32 MiB'],
  [
    'a large window in a later frame',
    () => Buffer.concat([zstd(DATABASE), zstd(digest(DATABASE), '--long=27')]),
    'a window above 32 MiB',
  ],
  ['an altered xz', () => altered(xz(SNAPSHOT), 200), 'cut off or altered'],
  ['xz twice', () => xz(xz(SNAPSHOT)), 'it is still compressed with xz'],
  ['five layers', () => [1, 2, 3, 4, 5].reduce<Buffer>((bytes) => gzipSync(bytes), SNAPSHOT), 'it is still'],
])('refuses %s', async (_, make, why) => expect(open(await make())).rejects.toThrow(why))

it.each<[string, () => Uint8Array, string]>([
  ['xz with a SHA-256 check', () => xz(SNAPSHOT, '--check=sha256'), 'integrity check is not supported'],
  ['xz with a large dictionary', () => xz(SNAPSHOT, '--lzma2=preset=0,dict=128MiB'), 'larger than 64 MiB'],
  ['concatenated xz', () => Buffer.concat([xz(DATABASE), xz(digest(DATABASE))]), 'several xz streams'],
  [
    'a zip of ../a',
    () => packed('mkdir b && cd b && zip -q - ../a', { a: SNAPSHOT }),
    'invalid relative path',
  ],
])('advises unpacking %s by hand, and does not call it damaged', async (_, make, why) => {
  await expect(open(make())).rejects.toThrow(new RegExp(`${why}.*unpack it first`))
})

it('unpacks no more than the start of what is no snapshot', async () => {
  const frame = zstd(Buffer.alloc(1 << 24))
  // These are 64 GiB of zeros.
  const { facts } = await open(Buffer.concat(Array.from({ length: 4096 }, () => frame)))
  expect(facts).toMatchObject({ size: 0, head: Buffer.alloc(512) })
  expect(readFileSync(join(folder, 'given')).length).toBeLessThan(1 << 22)
})
