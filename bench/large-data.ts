/** Measures `backup`, `restore` and `restore-keys` with large databases, beside the bare tools. */
import { execFile, execFileSync } from 'node:child_process'
import { mkdtemp, rm, stat } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { putMany } from '../__tests__/e2e/support/fill.js'
import { memberGateway } from '../__tests__/e2e/support/member-gateway.js'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import type { Lab } from '../lab/lab.js'
import { table } from '../script/generators/between.js'
import type { ReportDocument } from '../src/report/json.js'
import { type Bundle, type Bundles, inTurn, type MeasuredRun } from './bundles.js'
import { median, ratios, spread } from './figures.js'
import { etcdctlFor, floorOf } from './floor.js'
import { type Usage, usageDuring } from './host-usage.js'
import { gapDuring, restoreByHand } from './restore.js'

const HOSTS = [1, 2, 3]
/** Two such values fill a page, so a million keys make 2 GB. */
const VALUE = 'x'.repeat(1900)
const KEYS_IN_MB = 480
/** `restore-keys` brings back the keys of one of these directories. */
const DIRECTORIES = 20
const LOST_PREFIX = '/bench/0/'
/** The writer's own cost counts as the hosts' CPU time, so it writes rarely. */
const WRITE_EVERY_MS = 200

const OPERATIONS = ['backup', 'restore-keys', 'restore'] as const
type Operation = (typeof OPERATIONS)[number]

interface Round extends Usage {
  readonly operation: Operation
  readonly by: Bundle | 'bare'
  /** Undefined for the bare tools. */
  readonly result: MeasuredRun | undefined
  readonly gapMs?: number
}

interface Setting {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly version: string
}

/** Deploys three members with `mb` megabytes of keys, and returns the number of keys. */
const deployAndFill = async ({ lab, bundles, version }: Setting, mb: number): Promise<number> => {
  await lab.command('reset', 'all')
  const inputs = await lab.inputs(HOSTS, version)
  await bundles.act(inputs, 'ours')
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab)
  const tls = { ca: inputs['ca-cert']!, cert, key }
  const { ask, close } = memberGateway(lab.hosts[0]!.address, tls, { timeoutMs: 60_000 })
  const keys = mb * KEYS_IN_MB
  await putMany(ask, keys, (n) => `/bench/${n % DIRECTORIES}/${n}`, VALUE).finally(close)
  return keys
}

/** Returns one measurement of each operation, by a bundle or by the bare tools. `dir` takes the downloads. */
const operationsOn = async ({ lab, bundles, version }: Setting, keys: number, dir: string) => {
  const addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
  const [floor, etcdctl] = [floorOf(lab, HOSTS.length), etcdctlFor(addresses.slice(0, 1))]
  const inputs = await lab.inputs(HOSTS, version)
  const act = (by: Bundle, more: Record<string, string>) => bundles.act({ ...inputs, ...more }, by)
  const recipient = await identityToRecipient(await generateX25519Identity())
  const age = execFileSync(join(import.meta.dirname, '../script/lib/tools'), ['path', 'age'])
    .toString()
    .trim()
  const save = `${etcdctl} snapshot save /root/saved.db >/dev/null`
  const ssh = (line: string, pipeline: string) =>
    promisify(execFile)('sh', [
      '-c',
      `ssh -i "$0" -o UserKnownHostsFile="$1" -o BatchMode=yes "root@$2" "$3" ${pipeline}`,
      lab.ssh.keyFile,
      lab.ssh.knownHostsFile,
      addresses[0]!,
      line,
    ])
  const file = join(dir, 'etcd.db')
  await ssh(`${save} && cat /root/saved.db`, `>${file}`)
  const removeFiles = 'rm -rf /var/lib/etcd/member.* /var/backups/etcd/* /root/*.db'
  const cleanUp = async (): Promise<void> => {
    await Promise.all(HOSTS.map((host) => lab.on(host, removeFiles)))
    await rm(join(dir, 'encrypted'), { recursive: true, force: true })
  }
  const measure = (work: () => Promise<MeasuredRun | undefined>) => usageDuring(lab, HOSTS, work)
  const ask = async (words: string): Promise<string> => lab.on(1, `${etcdctl} --command-timeout=5m ${words}`)
  /** Throws unless the deleted keys come back, because a run that did nothing would look fast. */
  const afterLoss = async <T>(work: () => Promise<T>): Promise<T> => {
    await ask(`del --prefix ${LOST_PREFIX}`)
    const measured = await work()
    const found = await ask(`get --prefix ${LOST_PREFIX} --limit=1 --keys-only -w fields`)
    if (!found.includes(`"Count" : ${keys / DIRECTORIES}\n`)) throw new Error(`keys are missing: ${found}`)
    return measured
  }

  const backup = (by: Round['by']) =>
    measure(async () => {
      const to = join(dir, 'encrypted')
      if (by !== 'bare')
        return act(by, { operation: 'backup', 'snapshot-download': to, 'snapshot-encrypt-to': recipient })
      await ssh(`${save} && cat /root/saved.db`, `| ${age} -r ${recipient} >${to}`)
      return undefined
    })

  // A restore ends with a backup, so the bare tools take one too.
  const restore = async (by: Round['by']) => {
    const id = /"ClusterID" : (\d+)/.exec(await ask('member list -w fields'))![1]!
    const request = { operation: 'restore', 'restore-from': file, confirm: BigInt(id).toString(16) }
    const work = async (): Promise<MeasuredRun | undefined> => {
      if (by !== 'bare') return act(by, request)
      await restoreByHand(floor, addresses, file)
      await floor.on(1, save)
      return undefined
    }
    return afterLoss(async () => {
      let usage: Awaited<ReturnType<typeof measure>> | undefined
      const gapMs = await gapDuring(lab, async () => (usage = await measure(work)), WRITE_EVERY_MS)
      return { ...usage!, gapMs }
    })
  }

  // With bare tools, a temporary etcd serves the snapshot, and `make-mirror` copies the keys from it.
  const mirrorKeys = `set -e; cd /root; PATH=/opt/kube/bin:$PATH; trap 'kill $(jobs -p); wait; rm -r scratch' EXIT
cat >etcd.db; etcdutl snapshot restore etcd.db --data-dir=scratch; url=http://127.0.0.1:23790
etcd --data-dir=scratch --listen-client-urls=$url --advertise-client-urls=$url --listen-peer-urls=http://127.0.0.1:23800 &
until etcdctl --endpoints=$url endpoint health; do sleep 0.2; done
etcdctl --endpoints=$url make-mirror --prefix=${LOST_PREFIX} ${etcdctl.replace(/^\S+ --endpoints=(\S+) (.*)/, '$2 $1').replaceAll('--', '--dest-')} &
until ${etcdctl} get --prefix ${LOST_PREFIX} --limit=1 --keys-only -w fields | grep -qx '"Count" : ${keys / DIRECTORIES}'; do sleep 1; done`
  const restoreKeys = (by: Round['by']) =>
    afterLoss(() =>
      measure(async () => {
        if (by !== 'bare')
          return act(by, { operation: 'restore-keys', 'restore-from': file, 'restore-keys': LOST_PREFIX })
        await ssh(`exec >/dev/null 2>&1; ${mirrorKeys}`, `<${file}`)
        return undefined
      }),
    )

  const byName = { backup, restore, 'restore-keys': restoreKeys }
  return { byName, cleanUp, snapshotBytes: (await stat(file)).size }
}

const cpuOf = ({ hostsCpuS, runnerCpuS }: Round): number => hostsCpuS + runnerCpuS

/** Returns the hosts' CPU time for the data comparison, which a backup makes while it plans. */
const comparisonCpuOf = ({ result, hostsCpuBetween }: Round): number => {
  if (result === undefined) return 0
  const began = result.endedAt - result.tookMs
  const plan = (result.report as ReportDocument).timings.find(({ label }) => label === 'Plan')!
  return hostsCpuBetween(began + plan.from, began + plan.from + plan.ms)
}

/** Returns a row for each target, with the figure of each bundle. */
const targetsOf = (rounds: readonly Round[], bundles: readonly Bundle[], snapshotBytes: number): string => {
  const values = (operation: Operation, by: Round['by'], pick: (round: Round) => number) =>
    rounds.filter((round) => round.operation === operation && round.by === by).map(pick)
  const row = (
    [operation, title, limit]: readonly [Operation, string, number?],
    pick: (round: Round) => number,
    baseline: readonly number[] = values(operation, 'bare', pick),
  ): readonly string[] => {
    const found = (by: Bundle) => ratios(values(operation, by, pick), baseline)
    const figures = bundles.map((by) => `${spread(values(operation, by, pick), 1)}: ${spread(found(by), 2)}`)
    const result =
      limit === undefined ? '–' : `${limit}, ${median(found('ours')) <= limit ? 'met' : 'missed'}`
    return [`${operation}: ${title}`, spread(baseline, 1), ...figures, result]
  }
  const snapshotMb = values('restore', 'ours', () => snapshotBytes / 1e6)
  const memoryOf = ({ result }: Round): number => result!.peakMib
  const memoryRows = OPERATIONS.map((operation) =>
    row(
      [operation, 'memory, to the other bundle (MiB)', 1.1],
      memoryOf,
      values(operation, 'against', memoryOf),
    ),
  )
  return table(
    [
      'Figure',
      'Baseline',
      ...bundles.map((by) => (by === 'ours' ? 'This bundle' : 'Other bundle')),
      'Target',
    ],
    [
      row(['backup', 'CPU (s)'], cpuOf),
      row(['backup', 'CPU less the comparison (s)', 1.5], (round) => cpuOf(round) - comparisonCpuOf(round)),
      row(['backup', 'CPU less that of the idle cluster (s)'], (round) => cpuOf(round) - round.idleCpuS),
      row(['restore', 'CPU (s)', 2], cpuOf),
      row(['restore', 'CPU less that of the idle cluster (s)'], (round) => cpuOf(round) - round.idleCpuS),
      row(['restore', 'no member serves (s)', 1], ({ gapMs = NaN }) => gapMs / 1000),
      row(['restore', 'disk, to the snapshot (MB)', 3], (round) => round.peakDiskBytes / 1e6, snapshotMb),
      row(['restore-keys', 'CPU (s)'], cpuOf),
      ...(bundles.includes('against') ? memoryRows : []),
    ],
  )
}

/** Returns the hosts' CPU time in each part of a run, and the runner's in all of it. */
const profileOf = ({ result, hostsCpuBetween, runnerCpuS }: Round): string => {
  const began = result!.endedAt - result!.tookMs
  const parts = (result!.report as ReportDocument).timings.map(
    ({ label, from, ms }) => `  ${hostsCpuBetween(began + from, began + from + ms).toFixed(1)} s: ${label}`,
  )
  return [...parts, `  ${runnerCpuS.toFixed(1)} s: the runner`].join('\n')
}

/** Measures a new cluster with `mb` megabytes, and returns the figures and a CPU profile of each operation. */
export const measureLargeData = async (setting: Setting, mb: number, roundCount: number): Promise<string> => {
  const { measured } = setting.bundles
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  try {
    const keys = await deployAndFill(setting, mb)
    const { byName, cleanUp, snapshotBytes } = await operationsOn(setting, keys, dir)
    const rounds: Round[] = []
    for (let round = 0; round < roundCount; round++)
      for (const operation of OPERATIONS)
        for (const by of ['bare' as const, ...inTurn(measured, round)]) {
          await cleanUp()
          rounds.push({ operation, by, ...(await byName[operation](by)) })
          process.stderr.write('.')
        }
    const lastRuns = rounds.slice(-rounds.length / roundCount).filter(({ by }) => by !== 'bare')
    return [
      `\n${mb} MB in ${keys} keys, rounds: ${roundCount}, load: ${loadavg()[1]!.toFixed(1)}`,
      targetsOf(rounds, measured, snapshotBytes),
      ...lastRuns.map((round) => `CPU time of ${round.operation} (${round.by}):\n${profileOf(round)}`),
    ].join('\n')
  } finally {
    await rm(dir, { recursive: true, force: true })
    await setting.lab.command('reset', 'all')
  }
}
