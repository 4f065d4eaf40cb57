import { createHost, entriesOf, isOlder, noteHealth, quorumIn, replicate } from './host.js'
import { restartsOnRollback, restoreFiles } from './host.js'
import type { Build, Host } from './host.js'
import { elect, handOver } from './leadership.js'
import { foundLife, hasWal, lifeFor, type Life } from './incarnations.js'
import { boot, hasParted, notify, part } from './machine.js'
import {
  areLinked,
  changeMembers,
  freshRaft,
  hasMajority,
  inheritRaft,
  listOf,
  type Members,
  startRaft,
} from './raft.js'
import { TurnLedger } from './turns.js'

export const TICK_MS = 200
export const AUTO_RESTART_MS = 5_000
const CLUSTER_VERSION_MS = 4_000

/**
 * A small model of an etcd cluster in virtual time: raft with elections, one independent writer, systemd
 * units and rollback timers. An invariant violation is recorded at the tick in which it happens.
 */
export class Cluster {
  readonly hosts: readonly Host[]
  readonly violations: string[] = []
  readonly turns = new TurnLedger()
  now = 0
  leader: Host | undefined
  term = 1
  /** The highest log entry that was acknowledged to the writer. */
  acknowledged = 0
  /** The cluster incarnation to which the acknowledged writes belong. */
  life: Life
  clusterVersion: string
  strangers = 0 // Members that were added by hand and never started.
  /** The member list, without `strangers`. */
  listed: Members
  readonly #pids: { next: number } = { next: 100 }
  #electAt = 0
  #raiseAt: number | undefined
  readonly #random: () => number

  constructor(running: Build, staged: readonly Build[], random: () => number, guarded = true) {
    this.life = foundLife(0)
    this.hosts = staged.map((build, index) => createHost(index, running, build, this.life, guarded))
    this.listed = listOf(this.hosts)
    for (const host of this.hosts) host.raft = freshRaft(this.listed)
    this.clusterVersion = running.version
    this.#random = random
    for (const host of this.hosts) this.start(host)
  }

  get quorum(): number {
    return quorumIn(this.hosts)
  }

  /**
   * Adds a host to the member list with a new ID, promotes it, or removes it. A removed member exits a little
   * later.
   */
  seat(host: Host, seat: Host['seat']): void {
    if (host.process?.partsAt !== undefined) this.takeDown(host, 'other', true)
    const isNew = host.seat === 'out'
    if (isNew) host.memberId = `${this.#pids.next++}b`
    host.seat = seat
    const before = this.listed
    this.listed = listOf(this.hosts)
    changeMembers(this.hosts, before, this.listed)
    if (isNew) inheritRaft(host, this.leader, this.listed)
    if (seat === 'out') part(this, host)
  }

  advance(ms: number): void {
    const end = this.now + ms
    for (let next = (Math.floor(this.now / TICK_MS) + 1) * TICK_MS; next <= end; next += TICK_MS) {
      this.now = next
      this.#tick()
    }
    this.now = end
  }

  isHealthy(host: Host): boolean {
    const behaviour = host.process?.build.behaviour
    // A leader cannot lag.
    const leads = behaviour === 'lags' && this.leader === host
    const serves = behaviour === 'good' || behaviour === 'crashes' || behaviour === 'other-version' || leads
    return host.activeState === 'active' && serves && this.isReady(host)
  }

  isReady(host: Host): boolean {
    const { voting = false, build, busyUntil = 0 } = host.process ?? {}
    return (
      host.seat === 'voter' &&
      voting &&
      this.leader !== undefined &&
      areLinked(this.leader, host) &&
      build?.behaviour !== 'deaf' &&
      busyUntil <= this.now
    )
  }

  /** The unit's guard refuses to start etcd if the WAL is missing, and systemd then does not retry. */
  start(host: Host): void {
    host.againAt = undefined
    if (host.guarded && !hasWal(host)) {
      host.activeState = 'inactive'
      host.subState = 'dead'
      return
    }
    const pid = this.#pids.next++
    host.process = { pid, build: host.files, startedAt: this.now, voting: false, activeAt: undefined }
    host.activeState = 'activating'
    host.subState = 'start'
    startRaft(this, host)
  }

  /**
   * Stops the process. `gracefully` means SIGTERM, on which a leader transfers leadership
   * (server/embed/etcd.go Close).
   */
  takeDown(host: Host, by: 'us' | 'other', gracefully: boolean): void {
    if (this.isHealthy(host) || host.downBy === undefined) host.downBy = by
    host.process = undefined
    host.activeState = 'inactive'
    host.subState = 'dead'
    host.againAt = undefined
    if (this.leader !== host) return
    const heirs = this.#voting()
    this.leader = undefined
    this.#electAt = this.now + 1_000 + Math.floor(this.#random() * 1_000)
    if (gracefully) elect(this, heirs)
    this.#notifyAll()
    this.#sample()
  }

  /** Models `systemctl restart`. The resulting downtime is attributed to `blames`. */
  restart(host: Host, by: 'us' | 'other', blamedMember = by): void {
    this.takeDown(host, blamedMember, true)
    if (by === 'us') host.stops++
    host.restarts = 0
    this.start(host)
    this.#sample()
  }

  /** Returns whether the transfer succeeded. */
  moveLeader(to: Host): boolean {
    const isMoved = handOver(this, to, this.#voting())
    if (isMoved) this.#notifyAll()
    return isMoved
  }

  /** Rolls the host back, as the rollback timer and `revert` do. */
  putBack(host: Host): void {
    const restarts = restartsOnRollback(host)
    restoreFiles(host)
    // A rollback of a repair restores the certificate with which the member was down already.
    const undoesRepair = host.wasDownBefore && host.files.pair === 'refused'
    if (restarts) this.restart(host, 'us', undoesRepair ? 'other' : 'us')
  }

  #voting(): Host[] {
    return this.hosts.filter(({ process, seat }) => seat === 'voter' && process?.voting)
  }

  #tick(): void {
    for (const host of this.hosts) {
      if (host.bootedAt !== undefined && host.bootedAt > this.now) continue
      if (host.bootedAt !== undefined) boot(this, host)
      if (host.timerAt !== undefined && host.timerAt <= this.now) this.putBack(host)
      this.#runUnit(host)
    }
    this.#runRaft()
    this.#notifyAll()
    this.#raiseVersion()
    this.#sample()
  }

  /** Members that were waiting for a leader serve as soon as there is one. */
  #notifyAll(): void {
    for (const host of this.hosts) notify(this, host)
  }

  #runUnit(host: Host): void {
    if (host.againAt !== undefined && host.againAt <= this.now) this.start(host)
    const { process } = host
    if (!process || hasParted(this, host)) return
    const { behaviour, startMs, crashAfterMs, version } = process.build
    if (!process.voting && this.now - process.startedAt < startMs) return
    if (!process.voting) {
      const refused = behaviour === 'no-start' || isOlder(version, this.clusterVersion)
      if (refused || host.seat === 'out') return this.#exit(host)
      if (host.files.pair === 'refused') return
      if (behaviour === 'amnesia') host.otherWal = true
      else if (host.life === undefined) {
        // An added member joins the existing cluster and never bootstraps a new one.
        const life =
          host.seat === 'learner' ? (this.leader?.life ?? 'refused') : lifeFor(host, this.hosts, this.now)
        if (life === 'refused') return this.#exit(host)
        host.life = life
      }
      process.voting = true
    }
    const age = process.activeAt === undefined ? 0 : this.now - process.activeAt
    if (behaviour === 'crashes' && age >= crashAfterMs) this.#exit(host)
  }

  #exit(host: Host): void {
    // Any exit of a process that runs an unconfirmed change is attributed to the run.
    this.takeDown(host, host.kept && host.process?.build === host.files ? 'us' : 'other', false)
    host.activeState = 'activating'
    host.subState = 'auto-restart'
    host.restarts++
    host.againAt = this.now + AUTO_RESTART_MS
  }

  /** Kills the process; systemd starts it again. */
  kill(host: Host): void {
    if (host.process) this.#exit(host)
  }

  #runRaft(): void {
    const voting = this.#voting()
    if (this.leader && !hasMajority(this.leader, voting, () => true)) this.leader = undefined
    if (!this.leader && this.now >= this.#electAt) elect(this, voting)
    const { leader } = this
    if (!leader) return
    const head = entriesOf(leader) + 1
    for (const host of this.hosts)
      if (areLinked(leader, host)) replicate(host, host === leader, head, this.now)
    if (hasMajority(leader, voting, (host) => entriesOf(host) >= head)) this.acknowledged = head
  }

  /** server/etcdserver/version/monitor.go: the leader asks all members every 4 s. */
  #raiseVersion(): void {
    const voting = this.#voting()
    const isHigher = ({ process }: Host) => isOlder(this.clusterVersion, process!.build.version)
    const members = this.hosts.reduce((count, { seat }) => (seat === 'out' ? count : count + 1), 0)
    const all = voting.length === members && this.leader !== undefined && this.strangers === 0
    if (!all || !voting.every(isHigher)) this.#raiseAt = undefined
    else if (this.#raiseAt === undefined) this.#raiseAt = this.now + CLUSTER_VERSION_MS
    else if (this.#raiseAt <= this.now) this.clusterVersion = voting[0]!.process!.build.version
  }

  #sample(): void {
    const down = noteHealth(this.hosts, (host) => this.isHealthy(host), this.now)
    if (down.length > 1) {
      this.violations.push(
        `one voter at a time: down by our hand at once: ${down.map(({ name }) => name).join(', ')}`,
      )
    }
  }
}
