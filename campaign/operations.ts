/** The operations and accidents that a chain can apply to a cluster. */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { FAILS_AT_START, START_FAILURE } from '../lab/start-failure.js'
import type { Backup, Cluster } from './cluster.js'
import { prefixRange, headerOf } from './etcd.js'
import { checkWithFaultPair } from './fault-pairs.js'
import { recordForeignFiles, removeKubernetes } from './foreign-files.js'
import { TOOL_EVENTS } from './other-tools.js'
import { Violation } from './violations.js'
import { eventually, loseData, reinstall, mirroredReleases, removeDependent } from './hosts.js'
import { DEPLOY, type Job } from './jobs.js'
import { FIXED, checkBackup, checkDiagnosis, reportsUnreadDatabase } from './checkers.js'
import type { Random } from './random.js'
import {
  clusterVersion,
  type DesiredState,
  hasOwnLayout,
  hasTls,
  isPaused,
  spareHosts,
  withInputs,
} from './desired-state.js'
import { type RequestedChange, CHANGES, type ChangeName } from './requested-changes.js'

export interface Operation {
  /** The values of the input `operation` that it uses. */
  readonly runs: readonly string[]
  /** The inputs that it changes in the workflow. */
  readonly inputs?: readonly string[]
  /** Whether the operation applies to a cluster. Absent if it applies to all. */
  readonly fits?: (desired: DesiredState, releases: readonly string[]) => boolean
  /**
   * What may follow an interruption besides a retry: any other job, or also a return to the earlier inputs.
   */
  readonly allows?: 'others' | 'back'
  /** True if it takes members down, or may stop all of them. */
  readonly hitsMembers?: true
  /** True if the members that it takes down keep their data, so that none may be replaced. */
  readonly keepsData?: true
  /** Edits the workflow or damages the cluster, and returns the jobs to run. The last one gets the fault. */
  begin(cluster: Cluster, random: Random): Promise<readonly Job[]> | readonly Job[]
}

const UNHEALTHY: Job = {
  operation: 'health',
  inputs: { 'health-timeout': '3s' },
  mustFail: /healthy|answers|is stopped/,
}

const deployOperation = (change: RequestedChange): Operation => ({
  runs: ['deploy'],
  inputs: change.inputs,
  fits: (desired, releases) => change.fits?.(desired, releases) ?? true,
  allows: change.isFinal ? 'others' : 'back',
  begin: async (cluster, random) => {
    const { service, lab } = cluster
    cluster.desired = change.edit(cluster.desired, random, mirroredReleases(cluster.lab))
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
    inputs: { 'snapshot-download': join(cluster.dir, 'snapshots'), 'snapshot-verify': verify },
    before: () => Promise.resolve((keys = new Set([...cluster.required, ...cluster.acknowledgedKeys()]))),
    after: ({ outputs }) => {
      cluster.backup = { file: outputs['snapshot-file']!, version: clusterVersion(cluster.desired), keys }
      return checkBackup(cluster, cluster.backup)
    },
  }
}

/** Returns a backup job, unless the cluster has a backup of the release that it runs. */
const backupIfNone = (cluster: Cluster): readonly Job[] =>
  cluster.backup?.version === clusterVersion(cluster.desired) ? [] : [backupJob(cluster)]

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
  { lab, desired, service }: Cluster,
  operation: string,
  line: string,
  hosts = desired.members,
): Promise<Job> => {
  const unlessMarked = `[ -f /var/lib/etcd-deploy/${service}/${operation} ] || ${line}`
  const before = await Promise.all(hosts.map((host) => lab.on(host, unlessMarked)))
  return {
    operation,
    after: async () => {
      // A fault may have powered a host off after the run's last check.
      const now = await Promise.all(hosts.map((host) => lab.on(host, line).catch(() => undefined)))
      const left = hosts.filter((_, at) => now[at] === before[at])
      if (left.length > 0) throw new Violation('false-green', `no ${operation} on host ${left.join(', ')}`)
    },
  }
}

const loseDataOf = (cluster: Cluster, hosts: readonly number[]) =>
  Promise.all(hosts.map((host) => loseData(cluster.lab, host, cluster.service)))

const hasThreeMembers = ({ members }: DesiredState): boolean => members.length >= 3

const EVENTS = {
  nothing: { runs: ['deploy'], allows: 'others', begin: () => [DEPLOY] },
  health: { runs: ['health'], allows: 'others', begin: () => [{ operation: 'health' }] },
  'fault-pair': {
    runs: ['health'],
    fits: (desired) => hasThreeMembers(desired) && hasTls(desired),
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
    begin: () => [{ operation: 'diagnose', isPartial: reportsUnreadDatabase, after: checkDiagnosis }],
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
      const { members } = cluster.desired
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
  'new-ca': {
    runs: ['deploy'],
    inputs: ['ca-cert', 'ca-key', 'ca-rotation'],
    fits: hasOwnLayout,
    allows: 'others',
    begin: async (cluster, random) => {
      await removeKubernetes(cluster)
      cluster.desired = withInputs(cluster.desired, {
        ...(await cluster.newAuthority()),
        'ca-rotation': 'finish',
      })
      const pause = { ...DEPLOY, inputs: { 'ca-rotation': 'pause' } }
      return random.pick('deploys', [[DEPLOY], [pause, DEPLOY]])
    },
  },
  'lost-disk': {
    runs: ['deploy'],
    fits: hasThreeMembers,
    allows: 'others',
    hitsMembers: true,
    begin: async (cluster, random) => {
      await loseDataOf(cluster, [random.pick('host', cluster.desired.members)])
      return [UNHEALTHY, DEPLOY]
    },
  },
  'lost-host': {
    runs: ['deploy'],
    inputs: ['hosts', 'prune'],
    fits: (desired) => hasThreeMembers(desired) && spareHosts(desired).length > 0,
    hitsMembers: true,
    begin: async (cluster, random) => {
      const { desired } = cluster
      const [lost, spare] = [random.pick('host', desired.members), random.pick('spare', spareHosts(desired))]
      cluster.desired = { ...desired, members: [...desired.members.filter((host) => host !== lost), spare] }
      await reinstall(cluster.lab, [lost])
      await recordForeignFiles(cluster, [lost])
      await cluster.addAddresses()
      return [{ ...DEPLOY, inputs: { prune: 'true' } }]
    },
  },
  outage: {
    runs: ['deploy'],
    allows: 'others',
    hitsMembers: true,
    keepsData: true,
    begin: async ({ lab, desired, service }) => {
      const stop = `systemctl kill -s KILL ${service}; systemctl stop ${service}`
      await Promise.all(desired.members.map((host) => lab.on(host, stop)))
      return [UNHEALTHY, DEPLOY]
    },
  },
  'lost-quorum': {
    runs: ['deploy'],
    inputs: ['force-new-cluster'],
    fits: (desired) => hasThreeMembers(desired) && hasOwnLayout(desired),
    hitsMembers: true,
    begin: async (cluster, random) => {
      const [survivor, ...lost] = random.shuffled('hosts', cluster.desired.members)
      let name = ''
      // The survivor has applied every write once it has answered a read, so none may be lost.
      await cluster.clients.paused(async () => {
        await cluster.withMember(survivor!, (member) => member.call('KV/Range', { 1: 'any' }))
        name = await cluster.memberNameOn(survivor!)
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
    begin: (cluster, random) => {
      const { version = '', 'stop-after': limit = '' } = cluster.desired.inputs
      // A cluster file gives these two inputs to a restore as well, whereas a workflow need not.
      const hasLimit = isPaused(cluster.desired) && random.fraction('limit') < 0.5
      const inputs = { confirm: cluster.id, ...(hasLimit && { version, 'stop-after': limit }) }
      return random.fraction('latest') < 0.5
        ? [backupJob(cluster), restoreJob(cluster, { ...inputs, 'restore-from': 'latest' })]
        : [...backupIfNone(cluster), restoreJob(cluster, inputs)]
    },
  },
  'all-data-lost': {
    runs: ['restore'],
    hitsMembers: true,
    // The units of other tools would bootstrap an empty cluster at the next boot.
    fits: hasOwnLayout,
    begin: (cluster) => [
      backupJob(cluster),
      { ...DEPLOY, mustFail: /restore/, before: () => loseDataOf(cluster, cluster.desired.members) },
      restoreJob(cluster, {}),
    ],
  },
  'restore-keys': {
    runs: ['restore-keys'],
    begin: (cluster) => {
      const job = restoreJob(cluster, { 'restore-keys': FIXED }, 'restore-keys')
      const before = async () => {
        await cluster.withMember(cluster.desired.members[0]!, (member) =>
          member.call('KV/DeleteRange', prefixRange(FIXED)),
        )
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
        followedBy: restoreJob(cluster, { version: clusterVersion(cluster.desired) }),
      },
    ],
  },
} as const satisfies Readonly<Record<string, Operation>>

/** Writes and deletes some megabytes, and compacts them once the watcher has passed them. */
const leaveUnusedSpace = (cluster: Cluster): Promise<void> =>
  cluster.withMember(cluster.desired.members[0]!, async (member) => {
    for (let left = 6; left > 0; left--) await member.call('KV/Put', { 1: 'waste', 2: randomBytes(1 << 20) })
    const { revision } = headerOf(await member.call('KV/DeleteRange', { 1: 'waste' }))
    if (await eventually(() => (cluster.clients.watched.at(-1)?.revision ?? 0n) > revision, 10_000))
      await member.call('KV/Compact', { 1: revision, 2: true }, 30_000)
  })

export type OperationName = ChangeName | keyof typeof EVENTS | keyof typeof TOOL_EVENTS

const DEPLOYS = Object.fromEntries(
  Object.entries(CHANGES).map(([name, change]) => [name, deployOperation(change)]),
)

export const OPERATIONS: Readonly<Record<OperationName, Operation>> = {
  ...(DEPLOYS as Record<ChangeName, Operation>),
  ...EVENTS,
  ...TOOL_EVENTS,
}

export const OPERATION_NAMES = Object.keys(OPERATIONS) as readonly OperationName[]
