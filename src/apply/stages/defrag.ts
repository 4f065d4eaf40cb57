import { adviceOnRefusal, type StatusEntry } from '../../cluster/answers.js'
import { alarmsOf } from '../../cluster/health.js'
import { timeBySize, inMebibytes } from '../../cluster/sizes.js'
import { DEFRAGMENT_RULES, defragment as defragmentAll } from '../../engine/defragment.js'
import { compact as compactTo, alarmDisarm, agreementMs, requestMsOf } from '../../etcd/etcdctl.js'
import { answerOf } from '../../etcd/replies.js'
import { Failure, type FailureFacts } from '../../failure.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import { accessOf } from '../../observe/cluster.js'
import { commitProbe } from '../../observe/commit-probe.js'
import { quotaOfMember } from '../../plan/risks.js'
import type { StageItems } from '../../plan/stage.js'
import { newestKnown } from '../../plan/stages/defrag.js'
import { type ApplyContext, type HostContext, hostsOf, defragmentTask } from '../context.js'
import { statusFrom } from '../snapshot.js'

/** An earlier run has done it (etcd api/v3rpc/rpctypes/error.go ErrCompacted). */
const DONE = /required revision has been compacted/

/**
 * Ends the history at the revision that the plan told. etcd answers once the member that was asked has deleted it, while others may still
 * be busy with that. So each one is asked, at a revision of its own as none is compacted twice: it does what came before first
 * (server/storage/mvcc/kvstore.go, a FIFO). Throws Failure.
 */
export const compact = async (
  items: readonly StageItems['compact'][],
  context: ApplyContext,
): Promise<void> => {
  const newest = newestKnown(context.observed)
  for (const [index, { host }] of hostsOf(context, items).entries()) {
    context.signal.throwIfAborted()
    const revision = newest - BigInt(items.length - 1 - index)
    if (revision > 0n) await compactThrough(context, host, String(revision))
  }
  context.say(`the history before revision ${newest} is gone`)
}

const compactThrough = async (context: ApplyContext, host: HostContext, revision: string): Promise<void> => {
  const { member, session } = host
  const { desired, observed } = context
  const { dbSize = 0 } = observed.cluster?.statuses?.find((status) => status.member === member.name) ?? {}
  const access = { ...accessOf(desired, member.clientUrl), commandTimeoutMs: timeBySize(dbSize) }
  const { argv, timeoutMs } = compactTo(access, revision)
  const answer = answerOf(await etcdctlOn(session)(argv, timeoutMs), () => undefined)
  if (!answer.ok && !DONE.test(answer.reason)) {
    throw new Failure({
      what: 'could not confirm that the history was compacted',
      where: member.name,
      why: answer.reason,
      state:
        'no member was defragmented, and the alarm NOSPACE is still raised; if the compaction has begun, etcd finishes it',
      next: adviceOnRefusal(answer.reason) ?? 'run again: the next run continues from here',
      member: member.name,
    })
  }
  await context.audit(host, `compacted to revision ${revision}`)
}

/** Has members write their databases anew, one at a time behind gates. Throws Failure. */
export const defragment = async (
  items: readonly StageItems['defragment'][],
  context: ApplyContext,
): Promise<void> => {
  await context.conduct(defragmentTask(context, items), defragmentAll, DEFRAGMENT_RULES)
}

/**
 * Disarms the alarm NOSPACE once every database is below its quota, and proves with a key that writes are taken. etcdctl disarms all
 * alarms there are, so it is asked for them a moment before: any other one is left alone. Throws Failure.
 */
export const disarm = async (
  items: readonly StageItems['disarm'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, say, signal } = context
  const hosts = hostsOf(context, items).map(({ host }) => host)
  const [host] = hosts
  if (host === undefined) return
  const statuses = await Promise.all(context.hosts.map((of) => statusOf(context, of)))
  for (const [index, { dbSize, dbSizeInUse, dbSizeQuota }] of statuses.entries()) {
    const { name } = context.hosts[index]!.member
    const quota = dbSizeQuota ?? quotaOfMember(context.observed, name)
    if (dbSize >= quota) throw stillFull(name, { dbSize, dbSizeInUse, quota })
  }
  const other = alarmsOf(statuses.flatMap(({ errors }) => errors)).find(({ alarm }) => alarm !== 'NOSPACE')
  if (other) throw notDisarmed({ why: `the alarm ${other.alarm} has been raised as well`, next: LOOK })
  const requestMs = requestMsOf(desired, context.observed.hosts)
  const access = accessOf(desired, host.member.clientUrl, agreementMs(requestMs))
  const run = etcdctlOn(host.session)
  const { argv, timeoutMs } = alarmDisarm(access)
  const answer = answerOf(await run(argv, timeoutMs), () => undefined)
  if (!answer.ok) throw notDisarmed({ where: host.member.name, why: answer.reason, next: AGAIN })
  await Promise.all(hosts.map((of) => context.audit(of, 'alarm NOSPACE disarmed')))
  await commitProbe({
    endpoint: host.member.clientUrl,
    name: host.member.name,
    count: 1,
    agent: undefined,
    fallback: { run, access },
    signal,
  })
  say('the alarm NOSPACE is disarmed, and a key was written: the cluster accepts writes again')
}

const LOOK = 'run operation: health, which explains that alarm'
const AGAIN = 'run again: the next run continues from here'

const notDisarmed = (facts: Omit<FailureFacts, 'what' | 'state'>): Failure =>
  new Failure({
    what: 'the alarm NOSPACE was not disarmed',
    state: 'the history is compacted and every member defragmented, but the cluster accepts no writes yet',
    ...facts,
  })

interface Fullness {
  readonly dbSize: number
  readonly dbSizeInUse: number
  readonly quota: number
}

/** Where room came free only after it was defragmented, it is worth another time. */
const stillFull = (name: string, { dbSize, dbSizeInUse, quota }: Fullness): Failure =>
  notDisarmed({
    where: name,
    why: `its database still holds ${inMebibytes(dbSize)} of a quota of ${inMebibytes(quota)}, of which ${inMebibytes(dbSizeInUse)} are in use`,
    next:
      dbSizeInUse < quota / 2
        ? AGAIN
        : 'delete keys that are not needed (deletes still work) and run again; if all are needed, stop the clients that write, run etcdctl alarm disarm and ' +
          'deploy with a larger --quota-backend-bytes in etcd-args',
  })

const statusOf = async (
  { desired }: ApplyContext,
  { member, session }: HostContext,
): Promise<StatusEntry> => {
  const answer = await statusFrom(session, accessOf(desired, member.clientUrl))
  if (!answer.ok) throw notDisarmed({ where: member.name, why: answer.reason, next: AGAIN })
  return answer.value
}
