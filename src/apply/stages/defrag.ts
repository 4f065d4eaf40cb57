import { shell } from '../../advised-command.js'
import { ALARM_DISARMED_ENTRY } from '../../cluster/roll/history.js'
import { timeForDatabase, inMebibytes } from '../../cluster/sizes.js'
import { parseAlarms } from '../../cluster/status/alarms.js'
import { type StatusEntry, stepOnAuthenticationError } from '../../cluster/status/answers.js'
import { DEFRAGMENT_RULES, defragmentEngine } from '../../engine/defragment.js'
import {
  compactCommand as compactTo,
  alarmDisarm,
  consensusTimeoutMs,
  requestTimeoutMs,
} from '../../etcd/api/etcdctl.js'
import { toAnswer } from '../../etcd/api/replies.js'
import { quotaFor } from '../../etcd/settings/quota.js'
import { Failure, type FailureFacts, type NextStep, RESUME, advisedRun } from '../../failure.js'
import { etcdctlOn, runEtcdctl } from '../../host/etcdctl.js'
import { measureCommitLatency } from '../../observe/health/commit-probe.js'
import type { StageItems } from '../../plan/stage.js'
import { newestReportedRevision } from '../../plan/state/database.js'
import { quotaOfMember } from '../../plan/warnings/risks.js'
import { type ApplyContext, type HostContext, hostsOfItems, itemsWithHosts } from '../context.js'
import { readStatusOn } from '../snapshot.js'
import { defragmentTask } from '../tasks.js'

/** etcd's error if an earlier run has already compacted (api/v3rpc/rpctypes/error.go, ErrCompacted). */
const ALREADY_COMPACTED = /required revision has been compacted/

/**
 * Compacts the history up to the newest observed revision, and waits until every member has finished. etcd
 * responds once the member that got the request is done, including earlier compactions
 * (server/storage/mvcc/kvstore.go, a FIFO). So each member gets its own request, each for the next revision,
 * because no revision can be compacted twice. Throws Failure.
 */
export const compactHistory = async (
  items: readonly StageItems['compact'][],
  context: ApplyContext,
): Promise<void> => {
  const newest = newestReportedRevision(context.observed)
  for (const [index, { host }] of itemsWithHosts(context, items).entries()) {
    context.signal.throwIfAborted()
    const revision = newest - BigInt(items.length - 1 - index)
    if (revision > 0n) await compactThrough(context, host, String(revision))
  }
  context.say(`the history before revision ${newest} is gone`)
}

/**
 * Compacts to a revision through one member, and waits until that member is done. A revision that is already
 * compacted counts as success. Throws Failure.
 */
const compactThrough = async (context: ApplyContext, host: HostContext, revision: string): Promise<void> => {
  const { member, site } = host
  const { observed } = context
  const { dbSize = 0 } = observed.cluster?.statuses?.find((status) => status.member === member.name) ?? {}
  const access = { endpoint: member.clientUrl, commandTimeoutMs: timeForDatabase(dbSize) }
  const answer = toAnswer(await runEtcdctl(site, compactTo(access, revision)), () => undefined)
  if (!answer.ok && !ALREADY_COMPACTED.test(answer.reason)) {
    throw new Failure({
      what: 'could not confirm that the history was compacted',
      where: member.name,
      why: answer.reason,
      state:
        'no member was defragmented, and the alarm NOSPACE is still raised; if the compaction has begun, etcd finishes it',
      ...(stepOnAuthenticationError(answer.reason) ?? RESUME),
      member: member.name,
    })
  }
  await context.audit(host, `compacted to revision ${revision}`)
}

/** Defragments members one at a time, between health checks. Throws Failure. */
export const defragment = async (
  items: readonly StageItems['defragment'][],
  context: ApplyContext,
): Promise<void> => {
  await context.runEngine(defragmentTask(context, items), defragmentEngine, DEFRAGMENT_RULES)
}

/**
 * Disarms the alarm NOSPACE, then writes a key to verify that the cluster accepts writes. Throws Failure
 * without disarming if a database is still at its quota, or if another alarm is raised: etcdctl disarms all
 * alarms at once.
 */
export const disarmNoSpaceAlarm = async (
  items: readonly StageItems['disarm'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, say, signal } = context
  const hosts = hostsOfItems(context, items)
  const [host] = hosts
  if (host === undefined) return
  const statuses = await Promise.all(context.hosts.map(requireStatusBeforeDisarm))
  for (const [index, { dbSize, dbSizeInUse, dbSizeQuota }] of statuses.entries()) {
    const { name } = context.hosts[index]!.member
    const quota = dbSizeQuota ? quotaFor(dbSizeQuota) : quotaOfMember(context.observed, name)
    if (dbSize >= quota) throw stillFullFailure(name, { dbSize, dbSizeInUse, quota })
  }
  const otherAlarm = parseAlarms(statuses.flatMap(({ errors }) => errors)).find(
    ({ alarm }) => alarm !== 'NOSPACE',
  )
  if (otherAlarm)
    throw disarmFailure({ why: `the alarm ${otherAlarm.alarm} has been raised as well`, ...RUN_HEALTH })
  const requestMs = requestTimeoutMs(desired, context.observed.hosts)
  const access = { endpoint: host.member.clientUrl, commandTimeoutMs: consensusTimeoutMs(requestMs) }
  const answer = toAnswer(await runEtcdctl(host.site, alarmDisarm(access)), () => undefined)
  if (!answer.ok) throw disarmFailure({ where: host.member.name, why: answer.reason, ...RESUME })
  await Promise.all(hosts.map((each) => context.audit(each, ALARM_DISARMED_ENTRY)))
  await measureCommitLatency({
    endpoint: host.member.clientUrl,
    name: host.member.name,
    count: 1,
    fallback: { run: etcdctlOn(host.site), access },
    signal,
  })
  say('the alarm NOSPACE is disarmed, and a key was written: the cluster accepts writes again')
}

const RUN_HEALTH: NextStep = {
  next: 'run the health operation, which explains that alarm',
  nextRun: advisedRun('health'),
}

const disarmFailure = (facts: Omit<FailureFacts, 'what' | 'state'>): Failure =>
  new Failure({
    what: 'the alarm NOSPACE was not disarmed',
    state: 'the history is compacted and every member defragmented, but the cluster accepts no writes yet',
    ...facts,
  })

interface DatabaseUsage {
  readonly dbSize: number
  readonly dbSizeInUse: number
  readonly quota: number
}

const stillFullFailure = (name: string, { dbSize, dbSizeInUse, quota }: DatabaseUsage): Failure =>
  disarmFailure({
    where: name,
    why: `its database still holds ${inMebibytes(dbSize)} of a quota of ${inMebibytes(quota)}, of which ${inMebibytes(dbSizeInUse)} are in use`,
    ...(dbSizeInUse < quota / 2
      ? RESUME
      : {
          next:
            `delete keys that are not needed (deletes still work) and run again; if all are needed, stop the clients that write, run ${shell`etcdctl alarm disarm`} and ` +
            'deploy with a larger --quota-backend-bytes in etcd-args',
          nextRun: {},
        }),
  })

const requireStatusBeforeDisarm = async ({ member, site }: HostContext): Promise<StatusEntry> => {
  const answer = await readStatusOn(site, { endpoint: member.clientUrl })
  if (!answer.ok) throw disarmFailure({ where: member.name, why: answer.reason, ...RESUME })
  return answer.value
}
