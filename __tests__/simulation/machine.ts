import { AUTO_RESTART_MS, type Cluster } from './cluster.js'
import { type Host, restoreFiles } from './host.js'
import { heldOf } from './lives.js'
import { areLinked } from './raft.js'

/** It gets another disk, a blank one, under its running member, which systemd starts again. */
export const loseDisk = (cluster: Cluster, host: Host): void => {
  cluster.takeDown(host, 'other', false)
  host.life = undefined
  host.otherWal = false
  host.log.main = 0
  host.log.other = 0
  host.againAt = cluster.now + AUTO_RESTART_MS
  // What no disk holds any more is lost with the disks, and nobody's fault.
  cluster.acknowledged = Math.min(cluster.acknowledged, heldOf(cluster.hosts, cluster.life))
}

/** It writes its database anew by our hand, which takes a while in which it serves nobody; its log goes on. */
export const defragment = (cluster: Cluster, host: Host, ms: number): void => {
  if (!host.process) return
  if (cluster.isHealthy(host)) host.downBy = 'us'
  host.process.busyUntil = cluster.now + ms
  host.defragmented = true
  if (cluster.leader === host && cluster.hosts.length > 1) {
    cluster.violations.push(
      `one voter at a time: ${host.name} was defragmented while it led, which stops all writes`,
    )
  }
}

/** How long a member goes on that was removed (server/etcdserver/server.go, applyConfChange). */
const PARTS_AFTER_MS = 1_000

/** It was removed, and will end by itself. */
export const part = (cluster: Cluster, host: Host): void => {
  cluster.life.published.delete(host.name)
  if (cluster.leader === host || !host.process?.voting) return cluster.takeDown(host, 'other', true)
  host.downBy = 'other'
  host.process.partsAt = cluster.now + PARTS_AFTER_MS
}

/** Ends a member that was removed once its time is over; gives whether it did. */
export const hasParted = (cluster: Cluster, host: Host): boolean => {
  const isOver = (host.process?.partsAt ?? Infinity) <= cluster.now
  if (isOver) cluster.takeDown(host, 'other', true)
  return isOver
}

/** Power off. */
export const switchOff = (cluster: Cluster, host: Host): void => cluster.takeDown(host, 'other', false)

/** And on again, which takes a while in which nobody reaches it. */
export const switchOn = (cluster: Cluster, host: Host, ms: number): void => {
  host.bootedAt = cluster.now + ms
  host.cutUntil = Math.max(host.cutUntil, host.bootedAt)
}

/** A change that nobody confirmed is reverted before the service starts. */
export const boot = (cluster: Cluster, host: Host): void => {
  host.bootedAt = undefined
  restoreFiles(host)
  host.restarts = 0
  cluster.start(host)
}

/** etcd tells systemd that it is up once it has a leader (server/etcdmain/etcd.go notifySystemd): in the tick in which it serves. */
export function notify({ leader, now }: Cluster, host: Host): void {
  const { process } = host
  if (!leader || !process?.voting || process.activeAt !== undefined || !areLinked(leader, host)) return
  process.activeAt = now
  leader.life?.published.add(host.name)
  host.activeState = 'active'
  host.subState = 'running'
}
