import type { Cluster } from './cluster.js'
import { entriesOf, type Host, walOf } from './host.js'
import { areLinked, canLead, winnerOf } from './raft.js'

/** Elects a leader among the voters, if possible. Losing acknowledged writes violates durability. */
export const elect = (cluster: Cluster, voting: readonly Host[]): void => {
  const winner = winnerOf(voting)
  if (!winner) return
  const { acknowledged } = cluster
  cluster.leader = winner
  cluster.term++
  const head = entriesOf(winner)
  if (winner.life !== cluster.life && acknowledged > 0) {
    cluster.violations.push(
      `durability: ${winner.name} leads a cluster founded anew, without ${acknowledged} acknowledged writes`,
    )
  } else if (head < acknowledged) {
    cluster.violations.push(
      `durability: ${winner.name} leads with ${head} of ${acknowledged} acknowledged writes`,
    )
  }
  if (winner.life !== cluster.life || head < acknowledged) cluster.acknowledged = head
  cluster.life = winner.life ?? cluster.life
  for (const host of voting) {
    const wal = walOf(host.process!)
    host.log[wal] = Math.min(host.log[wal], head)
  }
}

/** Transfers leadership after bringing the target up to date. Returns whether the transfer succeeded. */
export const handOver = (cluster: Cluster, to: Host, voting: readonly Host[]): boolean => {
  const { leader } = cluster
  if (!to.process?.voting || to.process.build.behaviour === 'lags' || !leader) return false
  if (!areLinked(leader, to)) return false
  const wal = walOf(to.process)
  const had = to.log[wal]
  to.log[wal] = Math.max(had, entriesOf(leader))
  if (!canLead(to, voting)) {
    to.log[wal] = had
    return false
  }
  cluster.leader = to
  cluster.term++
  return true
}
