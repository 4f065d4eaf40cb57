import { createHash } from 'node:crypto'
import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Decrypter, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { run, type RunResult, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { fromBase64 } from '../support/member-gateway.js'
import { etcdctl } from '../support/roll-faults.js'
import { shownLog } from '../support/shape.js'
import { startWriter } from '../support/writers.js'

const DIR = '/var/backups/etcd'

let at: RunningCluster
let tempDir: string
/** The follower that snapshots are taken from. Backups take turns, so `hosts` lists only this one. */
let source: number
let inputs: Record<string, string>
let starts: readonly number[]

beforeAll(async () => {
  at = await runningCluster(3, VERSION)
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-backup-'))
  source = (await at.leaderNow()) === 1 ? 2 : 1
  starts = await at.starts()
  // A backup needs no CA.
  const hosts = at.addresses[source - 1]!
  inputs = { ...(await at.inputs('')), hosts, operation: 'backup', 'ca-cert': '', 'ca-key': '' }
})
afterAll(async () => {
  await rm(tempDir, { recursive: true, force: true })
  await at.leave()
})

const backup = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  run({ ...inputs, ...more }, at.options)
/** Lists all files except the records of snapshots that exist. */
const there = async (dir = DIR): Promise<readonly string[]> =>
  (await at.lab.on(source, `ls -A ${dir}`))
    .split('\n')
    .filter((name, _, all) => name !== '' && !all.some((other) => name === `.${other}.info`))
const good = (result: RunResult): RunResult => {
  expect([result.exitCode, result.outputs['failure']], shownLog(result)).toEqual([0, ''])
  return result
}
const digest = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

interface Kvs {
  readonly kvs: readonly { readonly key: string; readonly mod_revision: number }[]
}

/** Restores a snapshot, and returns the revision of each key in it. */
const restored = async (path: string): Promise<ReadonlyMap<string, bigint>> => {
  const text = await at.lab.on(
    source,
    `cd $(mktemp -d) && /opt/kube/bin/etcdutl snapshot restore ${path} --data-dir=d >said 2>&1 || { cat said; exit 1; }
    /opt/kube/bin/etcd --data-dir=d --listen-client-urls=http://127.0.0.1:7379 --advertise-client-urls=http://127.0.0.1:7379 --listen-peer-urls=http://127.0.0.1:0 >said 2>&1 &
    until /opt/kube/bin/etcdctl --endpoints=http://127.0.0.1:7379 -w json get '' --from-key 2>/dev/null; do sleep 0.1; done; kill $!; wait; rm -rf "$PWD"`,
  )
  return new Map(
    (JSON.parse(text) as Kvs).kvs.map(({ key, mod_revision: at }) => [fromBase64(key), BigInt(at)]),
  )
}

test('a backup under writes holds every key up to its revision, passes a test restore, and restarts no member', async () => {
  const writer = startWriter({ prefix: 'w/', addresses: at.addresses, tls: at.client, everyMs: 5 })
  const result = good(await backup({ 'snapshot-verify': 'restore', 'snapshot-download': tempDir }))
  const { acknowledged, failed } = await writer.stop()
  const { snapshot: path = '', ...told } = result.outputs
  const revision = BigInt(told['snapshot-revision'] ?? '')
  expect(path).toMatch(new RegExp(`^${DIR}/etcd-${told['cluster-id']}-\\d{8}T\\d{6}Z-rev${revision}\\.db$`))
  expect(shownLog(result)).toContain(`had the same data as ${at.name(source)} at revision ${revision}`)
  expect([told['healthy'], told['changed'], told['plan-kind']]).toEqual(['', 'true', 'change'])

  const held = await restored(path)
  const expected = acknowledged.filter((write) => write.revision <= revision)
  expect(expected.length).toBeGreaterThan(10)
  expect(expected.length).toBeLessThan(acknowledged.length)
  expect(expected.filter((write) => held.get(write.key) !== write.revision)).toEqual([])
  expect(failed).toEqual([])

  const copy = told['snapshot-file'] ?? ''
  expect((await stat(copy)).mode & 0o777).toBe(0o600)
  expect(digest(await readFile(copy))).toBe(told['snapshot-sha256'])
  expect(await at.lab.on(source, `sha256sum <${path} | cut -c1-64; stat -c '%a %U' ${path}`)).toBe(
    `${told['snapshot-sha256']}\n600 root\n`,
  )
  expect(await there()).toHaveLength(1)
  expect((await at.lab.on(source, 'pgrep -c -x etcd')).trim()).toBe('1')
  expect(await at.starts()).toEqual(starts)
})

test('a backup keeps the newest snapshots and unrelated files, and downloads only an encrypted copy', async () => {
  if ((await at.lab.on(source, `ls ${DIR} 2>/dev/null; true`)) === '') good(await backup())
  await at.lab.on(source, `touch ${DIR}/mine.db`)
  const before = (await there()).filter((name) => name !== 'mine.db')
  good(await backup({ 'snapshot-keep': '2' }))
  const identity = await generateX25519Identity()
  const own = join(tempDir, 'sealed')
  const result = good(
    await backup({
      'snapshot-keep': '2',
      'snapshot-download': own,
      'snapshot-encrypt-to': await identityToRecipient(identity),
    }),
  )
  const left = await there()
  expect(left).toHaveLength(3)
  expect(left).not.toContain(before[0])
  expect(left).toContain('mine.db')
  const { 'snapshot-file': copy = '', 'snapshot-sha256': sha256 } = result.outputs
  expect(await readdir(own)).toEqual([copy.slice(own.length + 1)])
  expect(copy).toMatch(/\.db\.age$/)
  const decrypter = new Decrypter()
  decrypter.addIdentity(identity)
  expect(digest(await decrypter.decrypt(await readFile(copy)))).toBe(sha256)
})

/**
 * Wraps an etcd tool: if its arguments include `words`, it runs `line` instead, with the last argument in
 * $last. Returns a function that removes the wrapper.
 */
const meddle = async (tool: string, words: string, line: string): Promise<() => Promise<unknown>> => {
  const [path, real] = [`/opt/kube/bin/${tool}`, `/opt/kube/bin/real-${tool}`]
  await at.lab.on(
    source,
    `mv ${path} ${real} && cat >${path} <<'END' && chmod 755 ${path}
#!/bin/sh
for last; do :; done
real() { ${real} "$@"; }
case " $* " in *" ${words} "*) ${line} ;; *) real "$@" ;; esac
END`,
  )
  return () => at.lab.on(source, `mv -f ${real} ${path}`)
}

/** Mounts a small file system at /var/small until the test ends. */
const mountSmall = async (size: string): Promise<void> => {
  await at.lab.command('tmpfs', String(source), '/var/small', size)
  onTestFinished(async () => void (await at.lab.on(source, 'umount /var/small')))
}

test.each([
  ['truncated', 'real "$@" && truncate --size=-4096 "$last"', /does not match the checksum/],
  [
    'altered',
    'real "$@" && printf x | dd of="$last" bs=1 seek=9000 conv=notrunc 2>/dev/null',
    /does not match the checksum/,
  ],
  [
    'not written because the disk is full',
    'head -c 1G /dev/zero >/var/small/filler; real "$@"',
    /no space left on device.*no partial file.*free some space/,
  ],
])('a backup fails and leaves no file if the snapshot is %s', async (_, line, words) => {
  await mountSmall('128M')
  const repair = await meddle('etcdctl', 'snapshot save', line)
  const result = await backup({ 'snapshot-dir': '/var/small' }).finally(repair)
  expect(result.exitCode).toBe(1)
  expect(result.outputs['failure']).toMatch(words)
  expect((await there('/var/small')).filter((name) => name !== 'filler')).toEqual([])
})

test('a backup rejects a snapshot with an outdated or future revision, but accepts one whose last change was compacted away', async () => {
  const ctl = etcdctl(at.lab, source)
  const refused = async (age: 'older' | 'newer', words: RegExp): Promise<void> => {
    const before = await there()
    const repair = await meddle('etcdctl', 'snapshot save', `real "$@" && cat /root/${age}.db >"$last"`)
    const result = await backup().finally(repair)
    expect([result.exitCode, result.outputs['failure']]).toEqual([1, expect.stringMatching(words)])
    expect(await there()).toEqual(before)
  }
  await at.lab.on(source, `${ctl} put gone 1; ${ctl} del gone; ${ctl} snapshot save /root/older.db`)
  const newest = good(await backup()).outputs['snapshot-revision'] ?? ''
  await at.lab.on(source, `${ctl} compact --physical ${newest}`)
  for (const verify of ['digest', 'restore']) {
    const { outputs } = good(await backup({ 'snapshot-verify': verify }))
    expect(Number(outputs['snapshot-revision'])).toBeLessThanOrEqual(Number(newest))
  }
  // Forges a snapshot that is ahead of the cluster with --bump-revision, and appends etcd's checksum.
  await at.lab.on(
    source,
    `${ctl} put later 1; cd /root; /opt/kube/bin/etcdutl snapshot restore older.db --data-dir=ahead --bump-revision=1000000 --mark-compacted
    cd ahead/member/snap; { cat db; env printf "$(sha256sum db | cut -c1-64 | sed 's/../\\\\x&/g')"; } >/root/newer.db`,
  )
  await refused('older', /too old: .*revision \d+.* already at \d+/)
  await refused('newer', /revision 1\d{6}\b.* only at \d+/)
  // After a compaction a valid snapshot may also end earlier, so only its content reveals an outdated one.
  await at.lab.on(
    source,
    `${ctl} compact --physical $(${ctl} put later 2 -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)`,
  )
  await refused('older', /test restore.*ends at revision \d+.* has compacted/)
})

test('a test restore needs no setpriv on the host', async () => {
  await at.lab.on(source, 'mv /usr/bin/setpriv /usr/bin/setpriv.away')
  onTestFinished(async () => void (await at.lab.on(source, 'mv /usr/bin/setpriv.away /usr/bin/setpriv')))
  expect(shownLog(good(await backup({ 'snapshot-verify': 'restore' })))).toContain(
    'test restore had the same',
  )
})

test('backup and its plan check free space before writing anything', async () => {
  await mountSmall('32M')
  for (const operation of ['plan-backup', 'backup']) {
    const result = await backup({ operation, 'snapshot-dir': '/var/small' })
    expect(result.exitCode).toBe(1)
    expect(findingsOf(result)).toContainEqual(finding('no-space', at.name(source), '/var/small'))
    expect(result.outputs['failure']).toMatch(/\b3\d MiB free/)
    expect(result.outputs['changed']).toBe('false')
  }
  expect(await there('/var/small')).toEqual([])
})

test('a backup that does not fit on a follower uses the other one, and says why', async () => {
  await mountSmall('32M')
  const other = 6 - source - (await at.leaderNow())
  const result = good(await backup({ hosts: at.addresses.join(), 'snapshot-dir': '/var/small' }))
  await at.lab.on(other, `test -f ${result.outputs['snapshot']} && rm -r /var/small`)
  expect(result.warnings).toContainEqual(
    expect.stringMatching(`goes to ${at.name(other)} instead.* MiB free`),
  )
  expect(await there('/var/small')).toEqual([])
})

test('the temporary etcd of a test restore is removed even if the run is killed', async () => {
  const repair = await meddle('etcdutl', 'snapshot restore', 'touch /tmp/restoring; sleep 3; real "$@"')
  const started = await start({ ...inputs, 'snapshot-verify': 'restore' }, { ...at.options, post: false })
  await expect.poll(() => at.lab.on(source, 'ls /tmp'), { timeout: 30_000 }).toContain('restoring')
  started.signal('SIGKILL')
  await started.done
  await expect
    .poll(
      () => at.lab.on(source, `pgrep -c -x etcd; ls -d ${DIR}/.*/.etcd-deploy-scratch-* 2>/dev/null; true`),
      {
        timeout: 60_000,
      },
    )
    .toBe('1\n')
  await repair()
  // The next backup deletes the killed run's temporary snapshot.
  good(await backup())
  expect((await there()).filter((name) => name.startsWith('.'))).toEqual([])
  expect(await at.starts()).toEqual(starts)
})
