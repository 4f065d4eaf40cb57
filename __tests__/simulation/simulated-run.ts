import type { ClusterView, ClusterDriver } from '../../src/engine/driver.js'
import type { VerifyCertificate } from '../../src/engine/renew.js'
import { NO_EXIT_REASON } from '../../src/etcd/exit-reason.js'
import { Failure } from '../../src/failure.js'
import type { Cluster } from './cluster.js'
import { happen } from './events.js'
import { type Host, leftChangeOf, restartsOnRollback } from './host.js'
import type { Life } from './incarnations.js'
import { viewOf } from './observe.js'
import { defragment } from './machine.js'
import { membership } from './membership.js'
import { verifyPair } from './pairs.js'
import { worksOf } from './raft.js'
import type { RunOfScenario } from './scenario.js'
import { simulatedTurnMarkers } from './turns.js'

/** A driver call that took effect. */
export interface Done {
  readonly name: string
  readonly member: string
  readonly at: number
  /** The leader at the time of the call. */
  readonly leader: string
  readonly cancelled: boolean
  /** For an observation: the number of hosts whose details it requested. */
  readonly queryHosts?: number
}

/** One run's view of the model, through connections that can fail and a runner that can die. */
export interface SimulatedRun {
  readonly driver: ClusterDriver
  readonly prove: VerifyCertificate
  readonly signal: AbortSignal
  /** Resolves when the runner dies. The engine's pending call then never returns. */
  readonly died: Promise<'died'>
  readonly done: readonly Done[]
  readonly said: readonly string[]
}

const MAX_CALLS = 5_000
const SLOW_MS = 9_000
/** Longer than any rollback timer. */
const SUSPENDED_MS = 100_000
const DEFRAGMENT_MS = 3_000

export const startRun = (
  cluster: Cluster,
  { faults, events, hooks }: RunOfScenario,
  random: () => number,
): SimulatedRun => {
  const controller = new AbortController()
  const done: Done[] = []
  const said: string[] = []
  const upcoming = events.map((event) => ({ ...event, atMs: event.atMs + cluster.now }))
  let calls = 0
  let lookedAt = -1
  let healthyThen: readonly string[] = []
  let tookPart: readonly string[] = []
  let ledThen: Life | undefined
  let die: (word: 'died') => void = () => undefined
  const died = new Promise<'died'>((resolve) => (die = resolve))
  const dead = (): Promise<never> => {
    die('died')
    return new Promise<never>(() => undefined)
  }

  const pass = (ms: number): void => {
    const end = cluster.now + ms
    for (;;) {
      const next = upcoming.filter(({ atMs }) => atMs <= end).sort((a, b) => a.atMs - b.atMs)[0]
      if (!next) break
      upcoming.splice(upcoming.indexOf(next), 1)
      cluster.advance(Math.max(0, next.atMs - cluster.now))
      happen(cluster, next, random)
    }
    cluster.advance(Math.max(0, end - cluster.now))
  }

  const call = async <T>(name: string, member: string, effect: () => T, queryHosts?: number): Promise<T> => {
    const kinds = faults.filter((fault) => fault.call === calls + 1).map(({ kind }) => kind)
    if (++calls > MAX_CALLS) {
      cluster.violations.push('the engine never ends')
      return dead()
    }
    const lost = () =>
      new Failure({ what: `${name}: the connection was lost`, state: 'the outcome is unknown' })
    if (kinds.includes('cancel')) controller.abort()
    pass(5 + random() * 20)
    if (kinds.includes('die-before')) return dead()
    if (kinds.includes('slow')) pass(random() * SLOW_MS)
    if (kinds.includes('suspended')) pass(SUSPENDED_MS)
    const cut = cluster.hosts.some((host) => host.name === member && host.cutUntil > cluster.now)
    if (kinds.includes('lost-before') || cut) throw lost()
    const value = effect()
    done.push({
      name,
      member,
      at: cluster.now,
      cancelled: controller.signal.aborted,
      leader: cluster.leader?.name ?? '',
      ...(queryHosts === undefined ? {} : { queryHosts }),
    })
    pass(5 + random() * 20)
    if (kinds.includes('die-after')) return dead()
    if (kinds.includes('lost-after')) throw lost()
    return value
  }

  const onHost = <T>(name: string, member: string, effect: (host: Host) => T): Promise<T> =>
    call(name, member, () => effect(cluster.hosts.find((host) => host.name === member)!))

  /**
   * Checks "one voter at a time" before a serving member is stopped. Only what the last observation could
   * show counts, because the engine cannot know what happens during a slow call.
   */
  const stops = (host: Host, how = 'restarted'): void => {
    const unhealthy = cluster.hosts.find(
      (other) =>
        other !== host &&
        other.seat === 'voter' &&
        other.unhealthySince !== undefined &&
        other.unhealthySince < lookedAt - 200 &&
        // A recovery is recorded one tick late.
        !healthyThen.includes(other.name),
    )
    if (unhealthy && cluster.isHealthy(host) && healthyThen.includes(host.name)) {
      cluster.violations.push(
        `one voter at a time: ${host.name} ${how} while ${unhealthy.name} was unhealthy`,
      )
    }
  }

  /**
   * Checks that a member is not started with data from another cluster incarnation, if the last observation
   * could show that: the others had a quorum, and their member list shows that this member never ran.
   */
  const intoOtherLife = ({ name, life }: Host): void => {
    if (ledThen === undefined || life === undefined || ledThen === life || ledThen.published.has(name)) return
    cluster.violations.push(
      `durability: ${name} was started with its data into a cluster that was founded anew`,
    )
  }

  /** One voter at a time: a membership change counts as a member that is down until the next observation. */
  let unsettled = false
  const changes = (what: string): void => {
    if (unsettled)
      cluster.violations.push(`one voter at a time: ${what} before anybody looked at the change before`)
    unsettled = true
  }

  /** Checks "one turn at a time". A repair is always allowed. */
  const touches = (member: string): void => {
    const isWhole = cluster.hosts.every(({ name, seat }) => seat === 'out' || healthyThen.includes(name))
    if (isWhole) cluster.violations.push(...cluster.turns.violationsOfTouching(member, hooks))
  }
  cluster.turns.beginRun()

  const driver: ClusterDriver = {
    now: () => cluster.now,
    // Simulated members are reached by their names.
    rememberRestart: () => undefined,
    sleep: async (ms, wake) => {
      if (wake?.aborted) return
      const kinds = faults.filter((fault) => fault.call === calls + 1).map(({ kind }) => kind)
      calls++
      if (kinds.includes('die-before') || kinds.includes('die-after')) return dead()
      if (kinds.includes('cancel')) controller.abort()
      pass(kinds.includes('cancel') && wake ? ms / 2 : ms)
    },
    observe: async (queryHosts) => {
      let at = 0
      let healthy: readonly string[] = []
      let voting: readonly string[] = []
      let led: Life | undefined
      const see = (): ClusterView => {
        at = cluster.now
        led = cluster.leader?.life
        healthy = cluster.hosts.filter((host) => cluster.isHealthy(host)).map(({ name }) => name)
        voting = cluster.hosts.filter(({ process }) => process?.voting).map(({ name }) => name)
        return viewOf(cluster, queryHosts)
      }
      const view = await call('observe', '', see, queryHosts?.length ?? cluster.hosts.length)
      cluster.turns.observed(healthy, at)
      lookedAt = at
      unsettled = false
      healthyThen = healthy
      tookPart = voting
      ledThen = led
      return view
    },
    compareData: () =>
      call('compareData', '', () => {
        if (cluster.hosts.some((host) => !cluster.isReady(host)))
          throw new Failure({ what: 'a member did not answer' })
        const sides = cluster.hosts.map(({ name, life }) => ({
          members: [name],
          holds: `hashes to ${life?.foundedAt}`,
        }))
        return sides.every(({ holds }) => holds === sides[0]?.holds)
          ? { matching: cluster.hosts.map(({ name }) => name) }
          : { divergence: { shownBy: 'hashes' as const, sides } }
      }),
    moveLeader: (from, { name: to }) =>
      onHost('moveLeader', from, (host) => {
        const heir = cluster.hosts.find(({ name }) => name === to)!
        if (heir.seat !== 'voter') throw new Failure({ what: 'bad leader transferee' })
        if (cluster.leader !== host || !cluster.moveLeader(heir)) throw new Failure({ what: 'not leader' })
        if (worksOf(cluster, heir) === 'no') {
          cluster.violations.push(
            `consistent membership: ${to} was given the leadership, and works with old members`,
          )
        }
      }),
    startRollbackTimer: (member, seconds) =>
      onHost('arm', member, (host) => {
        const armed = cluster.hosts.find((other) => other !== host && other.timerAt !== undefined)
        if (armed)
          cluster.violations.push(
            `one voter at a time: ${member} was armed while ${armed.name} was unconfirmed`,
          )
        if (host.timerAt === undefined) {
          host.notedPid = host.process?.pid ?? 0
          host.wasDownBefore = host.downBy === 'other'
        }
        host.timerAt = cluster.now + seconds * 1000
        host.putBack = false
        return host.process?.pid ?? 0
      }),
    swapFiles: (member) =>
      onHost('swap', member, (host) => {
        if (host.timerAt === undefined) throw new Failure({ what: 'no timer is armed' })
        if (!host.prepared) throw new Failure({ what: 'nothing is prepared there' })
        if (host.files === host.staged) return
        if (host.files.pair === 'accepted') stops(host, 'got a new pair')
        host.kept ??= host.files
        host.files = host.staged
      }),
    restart: (member) =>
      onHost('restart', member, (host) => {
        if (host.files.pair !== undefined && host.process && host.process.startedAt < lookedAt)
          cluster.violations.push(`${member} was restarted for a new pair, though it ran`)
        stops(host)
        intoOtherLife(host)
        touches(member)
        cluster.turns.changed(host)
        // A member that was down at the last observation may have recovered since, which the engine cannot
        // know.
        cluster.restart(host, 'us', healthyThen.includes(host.name) ? 'us' : 'other')
      }),
    confirmChange: (member, _, turn) =>
      onHost('disarm', member, (host) => {
        if (turn && host.timerAt !== undefined) cluster.turns.markers.set(member, turn)
        host.timerAt = undefined
        host.prepared = false
        if (host.putBack) return 'reverted'
        if (host.kept?.pair === 'accepted' && host.files.pair === 'refused')
          cluster.violations.push(`stop on failure: the refused pair of ${member} was confirmed`)
        host.kept = undefined
        return 'confirmed'
      }),
    rollBack: (member) =>
      onHost('revert', member, (host) => {
        if (restartsOnRollback(host)) stops(host)
        cluster.putBack(host)
      }),
    inspectUnconfirmed: (member) => onHost('leftChange', member, leftChangeOf),
    requireRoomToDefragment: () => Promise.resolve(),
    defragment: async (member) => {
      await onHost('defragment', member, (host) => {
        stops(host, 'defragmented')
        touches(member)
        cluster.turns.changed(host)
        defragment(cluster, host, DEFRAGMENT_MS)
      })
      pass(DEFRAGMENT_MS)
    },
    ...membership(cluster, onHost, { stops, changes, tookPart: () => tookPart }),
    connectedPeers: (member) =>
      Promise.resolve(cluster.hosts.filter(({ name, process }) => name !== member && process).length),
    readExitReason: (member) => onHost('lastWords', member, () => NO_EXIT_REASON),
    turnMarkers: simulatedTurnMarkers(cluster, call),
    runHook: async (when, member) => {
      // A removed member does not need to be undrained.
      const hasLeft = cluster.hosts.some(({ name, seat }) => name === member && seat === 'out')
      if (!hooks && when === 'after' && hasLeft) cluster.turns.drained.delete(member)
      if (!hooks) return false
      controller.signal.throwIfAborted()
      await call(`hook-${when}`, '', () => {
        if (when === 'after') return void cluster.turns.drained.delete(member)
        touches(member)
        cluster.turns.drained.add(member)
      })
      return true
    },
    audit: (member) => onHost('audit', member, () => undefined),
    writeGap: () => undefined,
    say: (line) => void said.push(line),
  }
  const prove: VerifyCertificate = (member, about) =>
    onHost('prove', member, (host) => verifyPair(cluster, host, about))
  return { driver, prove, signal: controller.signal, died, done, said }
}
