import { quorumOf } from '../../src/cluster/member.js'
import type { Life } from './lives.js'
import { freshRaft, type Raft } from './raft.js'

/** How a build of etcd (binary, flags, certificates: whatever a roll changes) behaves once it is started. */
export type Behaviour =
  | 'good'
  /** Exits at start: bad flag, taken port, wrong certificate. */
  | 'no-start'
  /** Serves, and exits a while later. */
  | 'crashes'
  /** Joins and never catches up. */
  | 'lags'
  /** Runs, votes, serves nothing. */
  | 'deaf'
  /** Started with another, empty WAL: another member id, and nothing of what it once acknowledged. */
  | 'amnesia'
  /** Serves another version than was asked for. */
  | 'other-version'

export interface Build {
  readonly id: string
  readonly version: string
  readonly behaviour: Behaviour
  /** From start to vote, milliseconds. */
  readonly startMs: number
  readonly crashAfterMs: number
  /**
   * Set where builds differ only in key and certificate. etcd reads these at each handshake, so the files count
   * and not the process. A `refused` pair leaves open connections as they are, and makes no new one.
   */
  readonly pair?: 'accepted' | 'refused'
}

export interface Process {
  readonly pid: number
  readonly build: Build
  readonly startedAt: number
  /** Takes part in raft. */
  voting: boolean
  activeAt: number | undefined
  /** Until then it writes its database anew, and serves nobody. */
  busyUntil?: number
  /** Until then it answers as before though it was removed. */
  partsAt?: number
}

/** One host with its etcd service, files and timer. */
export interface Host {
  readonly name: string
  /** Of its row in the member list; another one each time it is added. */
  memberId: string
  /** What it is in the member list. */
  seat: 'voter' | 'learner' | 'out'
  /** When it applies that it got its vote: until then it says that it is a learner. */
  votesFrom: number
  files: Build
  staged: Build
  /** Its `staged` build lies prepared on it; what is prepared goes with a change that is confirmed or taken back. */
  prepared: boolean
  /** What a swap replaced and nobody has confirmed yet. */
  kept: Build | undefined
  process: Process | undefined
  activeState: 'active' | 'activating' | 'failed' | 'inactive'
  subState: string
  restarts: number
  /** When systemd starts it again by itself. */
  againAt: number | undefined
  timerAt: number | undefined
  notedPid: number
  /** The host has reverted it since it was last armed. */
  putBack: boolean
  /** Entries it holds, in its WAL and in the one of an `amnesia` build. */
  readonly log: { main: number; other: number }
  raft: Raft
  /** The life that its data is of; undefined: its disk is blank. */
  life: Life | undefined
  /** The WAL of an `amnesia` build is there. */
  otherWal: boolean
  /** Its unit refuses to start etcd where there is no WAL. */
  readonly guarded: boolean
  /** When it has booted; undefined: it is up. */
  bootedAt: number | undefined
  /** How often it was stopped by our hand. */
  stops: number
  /** Who took it down; undefined: it is healthy, or was never down. */
  downBy: 'us' | 'other' | undefined
  unhealthySince: number | undefined
  /** Its database was written anew. */
  defragmented: boolean
  /** Until when it cannot be reached over SSH. */
  cutUntil: number
  /** Until when nothing of the leader's log gets to it. */
  stalledUntil: number
}

export const createHost = (
  index: number,
  build: Build,
  staged: Build,
  life: Life,
  guarded: boolean,
): Host => ({
  name: `etcd-${index + 1}`,
  memberId: `${index + 1}${index + 1}a`,
  seat: 'voter',
  votesFrom: 0,
  files: build,
  staged,
  prepared: false,
  kept: undefined,
  process: undefined,
  activeState: 'inactive',
  subState: 'dead',
  restarts: 0,
  againAt: undefined,
  timerAt: undefined,
  notedPid: 0,
  putBack: false,
  log: { main: 0, other: 0 },
  raft: freshRaft({ voters: [], learners: [] }),
  life,
  otherWal: false,
  guarded,
  bootedAt: undefined,
  stops: 0,
  downBy: undefined,
  unhealthySince: undefined,
  defragmented: false,
  cutUntil: 0,
  stalledUntil: 0,
})

/** What revert.sh does to the files and the timer, also where nothing was swapped yet. */
export const restoreFiles = (host: Host): void => {
  if (host.timerAt === undefined) return
  host.files = host.kept ?? host.files
  host.kept = undefined
  host.timerAt = undefined
  host.prepared = false
  host.putBack = true
}

/** revert.sh spares only the process from before the change, whether that serves or not. */
export const restartsOnRevert = ({ kept, process, notedPid }: Host): boolean =>
  kept !== undefined && process?.pid !== notedPid

/** What left-change.sh prints. */
export const leftChangeOf = (host: Host): 'same-process' | 'started' | undefined => {
  if (host.timerAt === undefined) return undefined
  if (!restartsOnRevert(host)) return 'same-process'
  return host.notedPid === 0 && host.files.pair !== undefined ? 'started' : undefined
}

export const walOf = (process: Process): 'main' | 'other' =>
  process.build.behaviour === 'amnesia' ? 'other' : 'main'

export const entriesOf = ({ log, process }: Host): number => (process ? log[walOf(process)] : log.main)

const ENTRIES_A_TICK = 500

/**
 * A member that takes part gets what the leader has written up to `head`, as fast as it can. What it wrote alone, and nobody else has, goes in
 * any case (raft 5.3): else one that gets nothing new would seem to be ahead.
 */
export const replicate = (host: Host, leads: boolean, head: number, now: number): void => {
  if (!host.process?.voting || host.seat === 'out' || host.stalledUntil > now) return
  const takes = leads || !['lags', 'amnesia'].includes(host.process.build.behaviour)
  const wal = walOf(host.process)
  host.log[wal] = takes ? Math.min(head, host.log[wal] + ENTRIES_A_TICK) : Math.min(head - 1, host.log[wal])
}

/** Is a version older than another one, by minor? */
export const isOlder = (a: string, b: string): boolean => minorNumber(a) < minorNumber(b)

const minorNumber = (version: string): number => Number(version.split('.')[1])

/** Notes since when each voter is unhealthy; gives those that are down by our hand, where these are several. */
export const noteHealth = (
  hosts: readonly Host[],
  isHealthy: (host: Host) => boolean,
  now: number,
): readonly Host[] => {
  let down = 0
  for (const host of hosts) {
    if (host.seat !== 'voter' || isHealthy(host)) {
      host.unhealthySince = undefined
      host.downBy = undefined
    } else host.unhealthySince ??= now
    if (host.downBy === 'us') down++
  }
  return down > 1 ? hosts.filter(({ downBy }) => downBy === 'us') : []
}

/** Of those that vote. */
export const quorumIn = (hosts: readonly Host[]): number =>
  quorumOf(hosts.reduce((voters, { seat }) => (seat === 'voter' ? voters + 1 : voters), 0))
