import { AUTO_RESTART_MS, type Cluster } from './cluster.js'
import { type Host, restoreFiles } from './host.js'
import { heldOf } from './incarnations.js'
import { areLinked } from './raft.js'

/** Replaces the disk of a running member with an empty one. systemd then restarts the member. */
export const loseDisk = (cluster: Cluster, host: Host): void => {
  cluster.takeDown(host, 'other', false)
  host.life = undefined
  host.otherWal = false
  host.log.main = 0
  host.log.other = 0
  host.againAt = cluster.now + AUTO_RESTART_MS
  // Entries that no disk holds any more were lost with the disks, which is not a violation by the run.
  cluster.acknowledged = Math.min(cluster.acknowledged, heldOf(cluster.hosts, cluster.life))
}

/** Starts a defragmentation, during which the member serves no requests but still replicates. */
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

/** How long a removed member keeps running (server/etcdserver/server.go, applyConfChange). */
const PARTS_AFTER_MS = 1_000

/** Schedules the exit of a removed member. */
export const part = (cluster: Cluster, host: Host): void => {
  cluster.life.published.delete(host.name)
  if (cluster.leader === host || !host.process?.voting) return cluster.takeDown(host, 'other', true)
  host.downBy = 'other'
  host.process.partsAt = cluster.now + PARTS_AFTER_MS
}

/** Stops a removed member once its time is up. Returns whether it did. */
export const hasParted = (cluster: Cluster, host: Host): boolean => {
  const isOver = (host.process?.partsAt ?? Infinity) <= cluster.now
  if (isOver) cluster.takeDown(host, 'other', true)
  return isOver
}

export const switchOff = (cluster: Cluster, host: Host): void => cluster.takeDown(host, 'other', false)

/** The host is unreachable while it boots. */
export const switchOn = (cluster: Cluster, host: Host, ms: number): void => {
  host.bootedAt = cluster.now + ms
  host.cutUntil = Math.max(host.cutUntil, host.bootedAt)
}

/** An unconfirmed change is rolled back before the service starts. */
export const boot = (cluster: Cluster, host: Host): void => {
  host.bootedAt = undefined
  restoreFiles(host)
  host.restarts = 0
  cluster.start(host)
}

/**
 * etcd notifies systemd once it has a leader (server/etcdmain/etcd.go notifySystemd), in the tick in which it
 * starts to serve.
 */
export function notify({ leader, now }: Cluster, host: Host): void {
  const { process } = host
  if (!leader || !process?.voting || process.activeAt !== undefined || !areLinked(leader, host)) return
  process.activeAt = now
  leader.life?.published.add(host.name)
  host.activeState = 'active'
  host.subState = 'running'
}
