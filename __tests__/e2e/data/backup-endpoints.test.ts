import { createHash } from 'node:crypto'
import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Decrypter, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { endpointInputs } from '../support/endpoints.js'
import { finding, findingsOf, kindsOf, partsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { shownLog, succeeded } from '../support/shape.js'

let at: RunningCluster
let inputs: Record<string, string>
/** The `snapshot-download` directory, and the runner's temporary directory. */
let [copies, temporary] = ['', '']

beforeAll(async () => {
  at = await runningCluster(3, VERSION)
  inputs = { ...(await endpointInputs(at, VERSION)), operation: 'backup' }
  await at.lab.on(1, `${etcdctl(at.lab, 1)} put /cfg/balance CANARY-1000`)
})
beforeEach(async () => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-backup-'))
  ;[copies, temporary] = [join(dir, 'copies'), await mkdtemp(join(dir, 'temp-'))]
  return () => rm(dir, { recursive: true, force: true })
})
afterAll(() => at.leave())

const backup = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  run(
    { ...inputs, 'snapshot-download': copies, ...more },
    { env: { ...at.options.env, RUNNER_TEMP: temporary } },
  )
const stored = (): Promise<readonly string[]> => readdir(copies).catch(() => [])

/** Returns the files below a directory that currently contain `text`. */
const filesWith = async (dir: string, text: string): Promise<readonly string[]> => {
  const entries = await readdir(dir, { recursive: true, withFileTypes: true }).catch(() => [])
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))
  const contents = await Promise.all(paths.map((path) => readFile(path).catch(() => Buffer.alloc(0))))
  return paths.filter((_, index) => contents[index]!.includes(text))
}

/** Returns the result of a run, and everything that `look` found while it ran. */
const seenDuring = async (running: Promise<RunResult>, look: () => Promise<readonly string[]>) => {
  const seen = new Set<string>()
  for (;;) {
    for (const found of await look()) seen.add(found)
    const result = await Promise.race([running, sleep(20)])
    if (result) return { result, seen: [...seen] }
  }
}

/** Returns the argument lists of all processes. */
const argumentLists = async (): Promise<readonly string[]> => {
  const pids = (await readdir('/proc')).filter(Number)
  return Promise.all(pids.map((pid) => readFile(`/proc/${pid}/cmdline`, 'latin1').catch(() => '')))
}

test('a backup from endpoints needs no SSH, never writes an unencrypted file, and can restore a deleted key', async () => {
  const identity = await generateX25519Identity()
  const plan = succeeded(await backup({ operation: 'plan-backup' }))
  expect(await stored()).toEqual([])

  const running = backup({
    'snapshot-encrypt-to': await identityToRecipient(identity),
    'expect-plan': plan.outputs['plan-digest'] ?? '',
  })
  const { result, seen: inClear } = await seenDuring(running, () =>
    filesWith(join(copies, '..'), 'CANARY-1000'),
  )
  const { 'snapshot-file': copy = '', ...told } = succeeded(result).outputs
  expect(inClear).toEqual([])
  expect(shownLog(result) + partsOf(result)).not.toContain('SSH')
  expect(await at.onAll('ls /var/backups/etcd 2>/dev/null; true')).toEqual(['', '', ''])
  expect(copy).toMatch(
    new RegExp(`/etcd-${told['cluster-id']}-\\d{8}T\\d{6}Z-rev${told['snapshot-revision']}\\.db\\.age$`),
  )
  expect([(await stat(copy)).mode & 0o777, (await stored()).length, told['snapshot']]).toEqual([0o600, 1, ''])
  const { snapshot } = reportOf(result)
  expect(snapshot).toMatchObject({ comparedWith: [expect.any(String), expect.any(String)], unchecked: [] })
  expect(snapshot?.member).not.toBe(at.name(await at.leaderNow()))
  const decrypter = new Decrypter()
  decrypter.addIdentity(identity)
  const plain = await decrypter.decrypt(await readFile(copy))
  expect(createHash('sha256').update(plain).digest('hex')).toBe(told['snapshot-sha256'])

  await at.lab.on(1, `${etcdctl(at.lab, 1)} del /cfg/balance`)
  const back = {
    operation: 'restore-keys',
    'restore-keys': '/cfg/',
    'restore-from': copy,
    'snapshot-identity': identity,
  }
  succeeded(await at.go(VERSION, { ...back, confirm: told['cluster-id'] ?? '' }))
  expect(await at.lab.on(1, `${etcdctl(at.lab, 1)} get /cfg/balance --print-value-only`)).toBe(
    'CANARY-1000\n',
  )
})

test('a backup from endpoints refuses a cluster with an unexpected ID', async () => {
  expect(kindsOf(await backup({ 'expect-cluster-id': 'abc' }))).toEqual(['cluster'])
  expect(await stored()).toEqual([])
})

test('a backup from endpoints succeeds with one member down, and fails without a quorum', async () => {
  onTestFinished(async () => void (await at.onAll('systemctl start etcd')))
  await at.lab.on(1, 'systemctl stop etcd')
  const result = succeeded(await backup())
  expect(result.warnings).toContainEqual(expect.stringContaining(`${at.addresses[0]}:2379 does not answer`))
  await at.lab.on(2, 'systemctl stop etcd')
  expect(kindsOf(await backup())).toContain('down')
  expect(await stored()).toHaveLength(1)
})

test('a backup from endpoints needs the root role, by certificate or password, and keeps the password out of process arguments', async () => {
  const password = 'the-password-of-the-backup-job'
  const ctl = `${etcdctl(at.lab, 1)} --user=root:of-root`
  onTestFinished(async () => void (await at.lab.on(1, `${ctl} auth disable`)))
  await at.lab.on(
    1,
    `set -e; ${ctl} user add root:of-root; ${ctl} user grant-role root root; ${ctl} user add monitor --no-password
    ${ctl} user add nightly:${password}; ${ctl} user grant-role nightly root; ${ctl} auth enable`,
  )
  const refused = await backup({ operation: 'plan-backup' })
  expect(findingsOf(refused)).toContainEqual(finding('authentication', undefined, 'grant-role'))

  const running = backup({ 'etcd-user': 'nightly', 'etcd-password': password })
  const { result, seen: lines } = await seenDuring(running, argumentLists)
  expect(shownLog(succeeded(result))).not.toContain(password)
  expect(lines.filter((line) => line.includes('--endpoints='))).not.toEqual([])
  expect(lines.filter((line) => line.includes(password))).toEqual([])

  await at.lab.on(1, `${ctl} user grant-role monitor root`)
  succeeded(await backup())
})

// This one comes last, because it leaves the members with different data.
test('a backup from endpoints fails on a corrupt member, and keeps a snapshot only if a majority agrees', async () => {
  const leader = await at.leaderNow()
  const [first, second] = at.hosts.filter((host) => host !== leader) as [number, number]
  const db = '/var/lib/etcd/member/snap/db'
  const damage = (host: number, digit: string): Promise<string> =>
    at.lab.on(
      host,
      `timeout 30 sh -c 'until grep -aq CANARY-1000 ${db}; do sleep 0.1; done'
      for o in $(grep -aob CANARY-1000 ${db} | cut -d: -f1); do printf ${digit} | dd of=${db} bs=1 seek=$((o + 7)) conv=notrunc status=none; done`,
    )
  await damage(first, '9')
  const result = await backup()
  expect([result.exitCode, kindsOf(result)]).toEqual([1, ['data-diverged']])
  expect(result.warnings).toContainEqual(expect.stringContaining(`skips ${at.name(first)}`))
  expect([await filesWith(copies, 'CANARY-1000'), await filesWith(copies, 'CANARY-9000')]).toEqual([
    [result.outputs['snapshot-file']],
    [],
  ])
  await damage(second, '8')
  expect(kindsOf(await backup())).toEqual(['data-diverged'])
  expect(await stored()).toHaveLength(1)
})
