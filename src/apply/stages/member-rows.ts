import { sameMembers } from '../../cluster/raft-members.js'
import { requestMsOf } from '../../etcd/etcdctl.js'
import { Failure } from '../../failure.js'
import { memberRowsOn } from '../../observe/raft-members.js'
import type { StageItems } from '../../plan/stage.js'
import { pause } from '../../time/abort.js'
import { type ApplyContext, hostsOf } from '../context.js'
import { membershipOver } from '../world.js'

/** etcd writes to its database ten times a second, and a disk that is busy takes its time. */
const WRITTEN_MS = 30_000
const AGAIN_MS = 300

/**
 * Completes the members in the databases of 3.5: an update of a member with the URLs that it has makes every other one write all that it knows of it
 * (etcd server/etcdserver/api/membership/cluster.go, UpdateRaftAttributes, since 3.5.20). Throws Failure.
 */
export const memberRows = async (
  items: readonly StageItems['member-rows'][],
  context: ApplyContext,
): Promise<void> => {
  const { desired, observed, signal, say } = context
  const listed = observed.cluster?.members ?? []
  const incomplete = hostsOf(context, items).map(({ host }) => host)
  const [through] = incomplete
  if (through === undefined) return
  const membership = membershipOver({ desired, requestMs: requestMsOf(desired, observed.hosts), ...through })
  for (const member of listed) await membership.rewrite(member)
  const until = performance.now() + WRITTEN_MS
  for (let left = incomplete; ;) {
    const seen = await Promise.all(left.map((host) => memberRowsOn(desired, host)))
    // One that cannot be read at the moment has got the same updates as all others.
    left = left.filter((_, index) => {
      const { rows } = seen[index]!
      return rows.length > 0 && !sameMembers(rows, listed)
    })
    if (left.length === 0) break
    if (performance.now() > until) {
      const names = left.map(({ member }) => member.name).join(', ')
      throw new Failure({
        what: 'the members in its database still differ from the member list',
        where: names,
        state: 'no member was restarted',
        next: `run systemctl restart ${desired.layout.serviceName} on one host after the other, then run again`,
      })
    }
    await pause(AGAIN_MS, signal)
  }
  for (const host of incomplete) {
    say(`${host.member.name}: its database now lists all members correctly`)
    await context.audit(host, 'members in the database completed, with etcdctl member update')
  }
}
