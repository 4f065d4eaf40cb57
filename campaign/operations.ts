/** The operations and accidents that a chain can apply to a cluster. */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { FAILS_AT_START, START_FAILURE } from '../lab/start-failure.js'
import type { Backup, Cluster } from './cluster.js'
import { below, headerOf } from './etcd.js'
import { checkWithFaultPair } from './fault-pairs.js'
import { Harm } from './violations.js'
import { eventually, loseData, reinstall, releasesOf, removeDependent } from './hosts.js'
import { DEPLOY, type Job } from './jobs.js'
import { FIXED, judgeBackup, judgeDiagnosis, judgeStage, reportsUnreadDatabase } from './checkers.js'
import type { Random } from './random.js'
import { hasOwnLayout, hasTls, spareHosts, withInputs } from './desired-state.js'
import { type Wish, WISHES, type WishName } from './requested-changes.js'

export interface Operation {
  /** The values of the input `operation` that it uses. */
  readonly runs: readonly string[]
  /** The inputs that it changes in the workflow. */
  readonly inputs?: readonly string[]
  /** Whether the operation applies to a cluster. Absent if it applies to all. */
  readonly fits?: (cluster: Cluster) => boolean
  /**
   * What may follow an interruption besides a retry: any other job, or also a return to the earlier inputs.
   */
  readonly allows?: 'others' | 'back'
  /** True if it takes members down, or may stop all of them. */
  readonly hitsMembers?: true
  /** Edits the workflow or damages the cluster, and returns the jobs to run. The last one gets the fault. */
  begin(cluster: Cluster, random: Random): Promise<readonly Job[]> | readonly Job[]
}

const UNHEALTHY: Job = {
  operation: 'health',
  inputs: { 'health-timeout': '3s' },
  mustFail: /healthy|answers|is stopped/,
}

const wishing = (wish: Wish): Operation => ({
  runs: ['deploy'],
  inputs: wish.inputs,
  fits: (cluster) => wish.fits?.(cluster.wanted, releasesOf(cluster.lab)) ?? true,
  allows: wish.isFinal ? 'others' : 'back',
  begin: async (cluster, random) => {
    const { service, lab } = cluster
    cluster.wanted = wish.edit(cluster.wanted, random, releasesOf(cluster.lab))
    await cluster.addAddresses()
    // A service is not renamed while units depend on its name.
    if (cluster.service !== service)
      await Promise.all(lab.hosts.map(({ number }) => removeDependent(lab, number)))
    return [DEPLOY]
  },
})

const backupJob = (cluster: Cluster, verify = 'digest'): Job => {
  let keys: Backup['keys']
  return {
    operation: 'backup',
    inputs: { 'snapshot-download': join(cluster.folder, 'snapshots'), 'snapshot-verify': verify },
    before: () => Promise.resolve((keys = new Set([...cluster.required, ...cluster.acknowledged()]))),
    after: ({ outputs }) => {
      cluster.backup = { file: outputs['snapshot-file']!, version: cluster.wanted.inputs['version']!, keys }
      return judgeBackup(cluster, cluster.backup)
    },
  }
}

/** Returns a backup job, unless the cluster has a backup of the release that it runs. */
const backupIfNone = (cluster: Cluster): readonly Job[] =>
  cluster.backup?.version === cluster.wanted.inputs['version'] ? [] : [backupJob(cluster)]

/** Returns a job that restores whichever backup is newest when the job starts. */
const restoreJob = (cluster: Cluster, more: Record<string, string>, operation = 'restore'): Job => ({
  operation,
  inputs: more,
  before: () => {
    more['restore-from'] ??= cluster.backup!.file
    if (operation === 'restore') cluster.restoring = cluster.backup
    return Promise.resolve()
  },
})

/**
 * Returns a job that may pass only once the output of the command `line` has changed on each of `hosts`. A
 * host with a marker file from an earlier step is treated as done, so it is not checked.
 */
const restartJob = async (
  { lab, wanted, service }: Cluster,
  operation: string,
  line: string,
  hosts = wanted.members,
): Promise<Job> => {
  const unlessNoted = `[ -f /var/lib/etcd-deploy/${service}/${operation} ] || ${line}`
  const before = await Promise.all(hosts.map((host) => lab.on(host, unlessNoted)))
  return {
    operation,
    after: async () => {
      // A fault may have powered a host off after the run's last check.
      const now = await Promise.all(hosts.map((host) => lab.on(host, line).catch(() => undefined)))
      const left = hosts.filter((_, at) => now[at] === before[at])
      if (left.length > 0) throw new Harm('false-green', `no ${operation} on host ${left.join(', ')}`)
    },
  }
}

const loseDataOf = (cluster: Cluster, hosts: readonly number[]) =>
  Promise.all(hosts.map((host) => loseData(cluster.lab, host, cluster.service)))

const hasThree = ({ wanted }: Cluster): boolean => wanted.members.length >= 3

const versionChangesOf = ({ wanted, lab }: Cluster): readonly Wish[] =>
  [WISHES.patch, WISHES.upgrade].filter((wish) => wish.fits(wanted, releasesOf(lab)))

const EVENTS = {
  nothing: { runs: ['deploy'], allows: 'others', begin: () => [DEPLOY] },
  health: { runs: ['health'], allows: 'others', begin: () => [{ operation: 'health' }] },
  'fault-pair': {
    runs: ['health'],
    fits: (cluster) => hasThree(cluster) && hasTls(cluster.wanted),
    allows: 'others',
    hitsMembers: true,
    begin: async (cluster, random) => {
      await checkWithFaultPair(cluster, random)
      return [DEPLOY]
    },
  },
  status: { runs: ['status'], allows: 'others', begin: () => [{ operation: 'status' }] },
  diagnose: {
    runs: ['diagnose'],
    allows: 'others',
    begin: () => [{ operation: 'diagnose', isPartial: reportsUnreadDatabase, after: judgeDiagnosis }],
  },
  snapshots: { runs: ['snapshots'], allows: 'others', begin: () => [{ operation: 'snapshots' }] },
  backup: {
    runs: ['backup'],
    allows: 'others',
    begin: (cluster, random) => [backupJob(cluster, random.pick('verify', ['digest', 'restore']))],
  },
  defrag: {
    runs: ['defrag'],
    allows: 'others',
    begin: async (cluster) => {
      // After an interruption there may be no serving member, in which case this setup is skipped.
      await leaveUnusedSpace(cluster).catch(() => undefined)
      return [{ operation: 'defrag', inputs: { 'defrag-threshold': '1% 1MiB' } }]
    },
  },
  restart: {
    runs: ['restart'],
    allows: 'others',
    begin: async (cluster) => [
      await restartJob(
        cluster,
        'restart',
        `systemctl show -P ExecMainStartTimestampMonotonic ${cluster.service}`,
      ),
    ],
  },
  reboot: {
    runs: ['reboot'],
    allows: 'others',
    begin: async (cluster, random) => {
      const when = random.pick('when', ['always', 'needed'])
      const { members } = cluster.wanted
      const hosts = when === 'always' ? members : [random.pick('host', members)]
      if (when === 'needed') await cluster.lab.on(hosts[0]!, 'touch /run/reboot-required')
      const job = await restartJob(cluster, 'reboot', 'cat /proc/sys/kernel/random/boot_id', hosts)
      return [{ ...job, inputs: { 'reboot-when': when, 'reboot-timeout': '60s' } }]
    },
  },
  'bad-setting': {
    runs: ['deploy'],
    begin: () => [{ ...DEPLOY, inputs: FAILS_AT_START, mustFail: START_FAILURE }],
  },
  staged: {
    runs: ['deploy'],
    inputs: ['version', 'stop-after'],
    fits: (cluster) => hasThree(cluster) && versionChangesOf(cluster).length > 0,
    allows: 'others',
    begin: (cluster, random) => {
      const before = cluster.wanted.inputs['version']!
      const wish = random.pick('change', versionChangesOf(cluster))
      cluster.wanted = wish.edit(cluster.wanted, random, releasesOf(cluster.lab))
      const stage = (limit: '1' | 'all-but-one'): Job => ({
        ...DEPLOY,
        inputs: { 'stop-after': limit },
        after: (result) => judgeStage(cluster, result, { limit, before }),
      })
      return random.pick<readonly Job[]>('stages', [
        [{ ...stage('1'), followedBy: DEPLOY }],
        [stage('1'), { operation: 'health' }, { ...stage('all-but-one'), followedBy: DEPLOY }],
      ])
    },
  },
  'new-ca': {
    runs: ['deploy'],
    inputs: ['ca-cert', 'ca-key', 'ca-rotation'],
    fits: ({ wanted }) => hasOwnLayout(wanted),
    allows: 'others',
    begin: async (cluster, random) => {
      cluster.wanted = withInputs(cluster.wanted, {
        ...(await cluster.newAuthority()),
        'ca-rotation': 'finish',
      })
      const pause = { ...DEPLOY, inputs: { 'ca-rotation': 'pause' } }
      return random.pick('deploys', [[DEPLOY], [pause, DEPLOY]])
    },
  },
  'lost-disk': {
    runs: ['deploy'],
    fits: hasThree,
    allows: 'others',
    hitsMembers: true,
    begin: async (cluster, random) => {
      await loseDataOf(cluster, [random.pick('host', cluster.wanted.members)])
      return [UNHEALTHY, DEPLOY]
    },
  },
  'lost-host': {
    runs: ['deploy'],
    inputs: ['prune'],
    fits: (cluster) => hasThree(cluster) && spareHosts(cluster.wanted).length > 0,
    hitsMembers: true,
    begin: async (cluster, random) => {
      const { wanted } = cluster
      const [lost, spare] = [random.pick('host', wanted.members), random.pick('spare', spareHosts(wanted))]
      cluster.wanted = { ...wanted, members: [...wanted.members.filter((host) => host !== lost), spare] }
      await reinstall(cluster.lab, [lost])
      await cluster.addAddresses()
      return [{ ...DEPLOY, inputs: { prune: 'true' } }]
    },
  },
  outage: {
    runs: ['deploy'],
    allows: 'others',
    hitsMembers: true,
    begin: async ({ lab, wanted, service }) => {
      const stop = `systemctl kill -s KILL ${service}; systemctl stop ${service}`
      await Promise.all(wanted.members.map((host) => lab.on(host, stop)))
      return [UNHEALTHY, DEPLOY]
    },
  },
  'lost-quorum': {
    runs: ['deploy'],
    inputs: ['force-new-cluster'],
    fits: (cluster) => hasThree(cluster) && hasOwnLayout(cluster.wanted),
    hitsMembers: true,
    begin: async (cluster, random) => {
      const [survivor, ...lost] = random.shuffled('hosts', cluster.wanted.members)
      let name = ''
      // The survivor has applied every write once it has answered a read, so none may be lost.
      await cluster.clients.paused(async () => {
        await cluster.at(survivor!, (member) => member.ask('KV/Range', { 1: 'any' }))
        name = await cluster.nameOn(survivor!)
        await loseDataOf(cluster, lost)
      })
      return [
        { ...DEPLOY, mustFail: /force-new-cluster/ },
        { ...DEPLOY, inputs: { 'force-new-cluster': name, confirm: cluster.id } },
      ]
    },
  },
  restore: {
    runs: ['restore'],
    allows: 'back',
    hitsMembers: true,
    begin: (cluster, random) =>
      random.share('latest') < 0.5
        ? [backupJob(cluster), restoreJob(cluster, { confirm: cluster.id, 'restore-from': 'latest' })]
        : [...backupIfNone(cluster), restoreJob(cluster, { confirm: cluster.id })],
  },
  'all-data-lost': {
    runs: ['restore'],
    hitsMembers: true,
    // The units of other tools would bootstrap an empty cluster at the next boot.
    fits: ({ wanted }) => hasOwnLayout(wanted),
    begin: (cluster) => [
      backupJob(cluster),
      { ...DEPLOY, mustFail: /restore/, before: () => loseDataOf(cluster, cluster.wanted.members) },
      restoreJob(cluster, {}),
    ],
  },
  'restore-keys': {
    runs: ['restore-keys'],
    begin: (cluster) => {
      const job = restoreJob(cluster, { 'restore-keys': FIXED }, 'restore-keys')
      const before = async () => {
        await cluster.at(cluster.wanted.members[0]!, (member) => member.ask('KV/DeleteRange', below(FIXED)))
        await job.before?.()
      }
      return [...backupIfNone(cluster), { ...job, before }]
    },
  },
  destroy: {
    runs: ['destroy'],
    hitsMembers: true,
    begin: (cluster) => [
      backupJob(cluster),
      {
        operation: 'destroy',
        inputs: { confirm: cluster.id },
        // Without `version`, hosts that have no unit get the recommended release, which the mirror may lack.
        followedBy: restoreJob(cluster, { version: cluster.wanted.inputs['version']! }),
      },
    ],
  },
} as const satisfies Readonly<Record<string, Operation>>

/** Writes and deletes some megabytes, and compacts them once the watcher has passed them. */
const leaveUnusedSpace = (cluster: Cluster): Promise<void> =>
  cluster.at(cluster.wanted.members[0]!, async (member) => {
    for (let left = 6; left > 0; left--) await member.ask('KV/Put', { 1: 'waste', 2: randomBytes(1 << 20) })
    const { revision } = headerOf(await member.ask('KV/DeleteRange', { 1: 'waste' }))
    if (await eventually(() => (cluster.clients.watched.at(-1)?.revision ?? 0n) > revision, 10_000))
      await member.ask('KV/Compact', { 1: revision, 2: true }, 30_000)
  })

export type OperationName = WishName | keyof typeof EVENTS

const DEPLOYS = Object.fromEntries(Object.entries(WISHES).map(([name, wish]) => [name, wishing(wish)]))

export const OPERATIONS: Readonly<Record<OperationName, Operation>> = {
  ...(DEPLOYS as Record<WishName, Operation>),
  ...EVENTS,
}

export const OPERATION_NAMES = Object.keys(OPERATIONS) as readonly OperationName[]
