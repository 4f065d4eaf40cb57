/**
 * The clients that use the cluster throughout a chain. They only record what they see; checkers.ts checks it.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { prefixRange, type Connection, connectionTo, headerOf, isTimeout, type Endpoint } from './etcd.js'

/** The request intervals of the clients and probes. A restart takes longer than two probes. */
const [EVERY_MS, PROBE_MS] = [200, 100]
/** The watch moves to the next member at this interval. */
const WATCH_MS = 5000
export const LEDGER = 'ledger/'

/** An acknowledged write of a unique key below `LEDGER`, whose value is the key. */
export interface Acknowledged {
  readonly key: string
  readonly clusterId: string
  readonly revision: bigint
}

/** A read or write of the key that two clients share. Without `end`, its outcome is unknown. */
export interface Call {
  readonly isWrite: boolean
  readonly begin: number
  value: string
  end?: number
  clusterId?: string
}

/** What happened since the last `takeActivity`. */
export interface Activity {
  readonly calls: Call[]
  /** Each set of hosts whose members were down at the same time. */
  readonly downTogether: Set<string>
  longestGapMs: number
}

export interface Clients {
  /** In the order of their acknowledgement. */
  readonly written: readonly Acknowledged[]
  /** The events of the watch on `LEDGER`, in the order of their arrival. */
  readonly watched: readonly Pick<Acknowledged, 'key' | 'revision'>[]
  takeActivity(): Activity
  /** Runs `work` while all writers are paused. */
  paused(work: () => Promise<void>): Promise<void>
  stop(): Promise<void>
}

/** Starts a writer, a watcher, two clients of a shared key, and a probe of each member on `hosts`. */
export const startClients = (
  hosts: () => readonly number[],
  endpointsOf: (host: number) => readonly Endpoint[],
): Clients => {
  const [written, watched]: [Acknowledged[], Clients['watched'][number][]] = [[], []]
  const emptyActivity = (): Activity => ({ calls: [], downTogether: new Set(), longestGapMs: 0 })
  const connections = new Map<string, Connection>()
  const writing = new Set<Promise<unknown>>()
  let [activity, sharedKeyNumber, count, lastWriteAt] = [emptyActivity(), 0, 0, performance.now()]
  let [isRunning, isPaused] = [true, false]

  const connectionOf = (client: string, host: number): Connection => {
    const name = `${client} ${host}`
    const found = connections.get(name) ?? connectionTo(() => endpointsOf(host))
    connections.set(name, found)
    return found
  }
  const repeat = async (work: (turn: number) => Promise<unknown>, ms = EVERY_MS): Promise<void> => {
    for (let turn = 0; isRunning; turn++) await Promise.all([work(turn).catch(() => undefined), sleep(ms)])
  }
  const anyMember = (client: string, turn: number) => connectionOf(client, hosts()[turn % hosts().length]!)
  /** Repeats `work` against one member, and moves to the next after a failure. Does nothing while paused. */
  const client = (name: string, first: number, work: (member: Connection) => Promise<void>) => {
    let at = first
    return repeat(async () => {
      if (isPaused) return
      const call = work(anyMember(name, at)).catch(() => at++)
      writing.add(call)
      await call
      writing.delete(call)
    })
  }

  const write = async (member: Connection): Promise<void> => {
    const key = `${LEDGER}${count++}`
    written.push({ key, ...headerOf(await member.call('KV/Put', { 1: key, 2: key })) })
    activity.longestGapMs = Math.max(activity.longestGapMs, performance.now() - lastWriteAt)
    lastWriteAt = performance.now()
  }

  const sharedKeyClient = (): ((member: Connection) => Promise<void>) => {
    let turn = 0
    return async (member) => {
      const key = `shared/${sharedKeyNumber}`
      const call: Call = { isWrite: turn++ % 2 === 0, value: String(count++), begin: performance.now() }
      activity.calls.push(call)
      const answer = await (call.isWrite
        ? member.call('KV/Put', { 1: key, 2: call.value })
        : member.call('KV/Range', { 1: key }))
      if (!call.isWrite) call.value = answer.message(2).text(5)
      Object.assign(call, { end: performance.now(), clusterId: headerOf(answer).clusterId })
    }
  }

  let watchFrom = 1n
  const watch = (turn: number): Promise<void> => {
    const member = anyMember('watcher', turn)
    return member.watch({ ...prefixRange(LEDGER), 3: watchFrom }, WATCH_MS, (answer) => {
      for (const stored of answer.messages(11).map((event) => event.message(2))) {
        watched.push({ key: stored.text(1), revision: stored.number(3) })
        watchFrom = stored.number(3) + 1n
      }
      const compacted = answer.number(5)
      if (compacted === 0n) return
      watchFrom = compacted
      member.close()
    })
  }

  let down: readonly number[] = []
  const probe = async (): Promise<void> => {
    const before = activity
    // A member that has just started accepts connections, and answers only once it has joined the others.
    const states = hosts().map((host) =>
      connectionOf('probe', host)
        .ping()
        .then(
          () => [],
          (error: unknown) => (!isTimeout(error) || down.includes(host) ? [host] : []),
        ),
    )
    down = (await Promise.all(states)).flat()
    before.downTogether.add(down.join())
  }

  const running = [
    client('writer', 0, write),
    client('first', 1, sharedKeyClient()),
    client('second', 2, sharedKeyClient()),
    repeat(watch),
    repeat(probe, PROBE_MS),
  ]
  const closeAll = (): void => connections.forEach((connection) => connection.close())
  return {
    written,
    watched,
    takeActivity: () => {
      const taken = activity
      ;[activity, sharedKeyNumber] = [emptyActivity(), sharedKeyNumber + 1]
      return { ...taken, calls: structuredClone(taken.calls) }
    },
    paused: async (work) => {
      isPaused = true
      await Promise.all(writing)
      await work().finally(() => (isPaused = false))
    },
    stop: async () => {
      isRunning = false
      closeAll()
      await Promise.all(running)
      closeAll()
    },
  }
}
