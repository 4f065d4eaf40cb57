import type { Cluster } from './cluster.js'
import type { Host } from './host.js'
import { loseDisk, switchOff, switchOn } from './machine.js'
import type { Event } from './scenario.js'

/** Applies an external event to one host or to all hosts. */
export const happen = (cluster: Cluster, { kind, host: index }: Event, random: () => number): void => {
  const { hosts } = cluster
  const host = hosts[index % hosts.length]!
  const boot = (each: Host): void => {
    switchOff(cluster, each)
    switchOn(cluster, each, 2_000 + random() * 8_000)
  }
  const touched = kind === 'reboot-all' || kind === 'exchange' ? hosts : [host]
  // From now on the downtime is attributed to the event, even if the run had taken the member down.
  if (!['move-leader', 'add-member', 'cut'].includes(kind)) for (const each of touched) each.downBy = 'other'
  if (kind === 'kill') cluster.kill(host)
  else if (kind === 'stop') cluster.takeDown(host, 'other', true)
  else if (kind === 'move-leader') cluster.moveLeader(host)
  else if (kind === 'add-member') cluster.strangers++
  else if (kind === 'cut') host.cutUntil = cluster.now + 20_000
  else if (kind === 'lose-disk') loseDisk(cluster, host)
  else if (kind === 'reboot' || kind === 'reboot-all') touched.forEach(boot)
  else exchange(cluster, hosts.indexOf(host), boot, random() < 0.5)
}

/** Wipes the disks of a quorum, powers off all hosts, then boots either the wiped hosts or all of them. */
const exchange = (cluster: Cluster, first: number, boot: (host: Host) => void, together: boolean): void => {
  const { hosts, quorum } = cluster
  const order = hosts.map((_, offset) => hosts[(first + offset) % hosts.length]!)
  for (const host of order.slice(0, quorum)) loseDisk(cluster, host)
  for (const host of order) switchOff(cluster, host)
  for (const host of together ? order : order.slice(0, quorum)) boot(host)
}
