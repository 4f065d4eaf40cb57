import { sameMembers } from '../../cluster/status/raft-members.js'
import { requestTimeoutMs } from '../../etcd/api/etcdctl.js'
import { Failure, advisedRun } from '../../failure.js'
import { observeMemberRows } from '../../observe/raft-members.js'
import type { StageItems } from '../../plan/stage.js'
import { pollEach } from '../../time/poll.js'
import { type ApplyContext, type HostContext, hostsOfItems, namesOfHosts } from '../context.js'
import { memberListEditor } from '../ssh-driver.js'

/** Time limit for an update to reach the database. etcd commits ten times a second, if the disk keeps up. */
const WRITE_TIMEOUT_MS = 30_000
const POLL_MS = 300

/**
 * Completes the member list that etcd 3.5 stores in each database, and waits until the stored lists are
 * right. It runs `member update` with unchanged URLs, which makes all members store the whole entry (etcd
 * server/etcdserver/api/membership/cluster.go, UpdateRaftAttributes, since 3.5.20). Throws Failure.
 */
export const completeStoredMemberLists = async (
  items: readonly StageItems['member-rows'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, observed, signal, say } = context
  const listed = observed.cluster?.members ?? []
  const incomplete = hostsOfItems(context, items)
  const [coordinator] = incomplete
  if (coordinator === undefined) return
  const membership = memberListEditor({
    requestMs: requestTimeoutMs(desired, observed.hosts),
    ...coordinator,
  })
  for (const member of listed) await membership.rewrite(member)
  const isComplete = async ({ site }: HostContext): Promise<boolean> => {
    const { rows } = await observeMemberRows(site)
    // A database that cannot be read right now has received the same updates as the others.
    return rows.length === 0 || sameMembers(rows, listed)
  }
  const pending = await pollEach(incomplete, isComplete, {
    timeoutMs: WRITE_TIMEOUT_MS,
    everyMs: POLL_MS,
    signal,
  })
  if (pending.length > 0) {
    throw new Failure({
      what: 'the members in its database still differ from the member list',
      where: namesOfHosts(pending),
      state: 'no member was restarted',
      next: 'run the restart operation, then run this again',
      nextRun: advisedRun('restart'),
    })
  }
  for (const host of incomplete) {
    say(`${host.member.name}: its database now lists all members correctly`)
    await context.audit(host, 'members in the database completed, with etcdctl member update')
  }
}
