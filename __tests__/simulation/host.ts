import { quorumOf } from '../../src/cluster/member.js'
import type { Life } from './incarnations.js'
import { freshRaft, type Raft } from './raft.js'

/** How a build of etcd (binary, flags, certificates: anything that a roll changes) behaves once started. */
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
  /** Starts with a different, empty WAL, so it has a new member ID and none of its acknowledged writes. */
  | 'amnesia'
  /** Serves a different version than the requested one. */
  | 'other-version'

export interface Build {
  readonly id: string
  readonly version: string
  readonly behaviour: Behaviour
  /** The time from the start until the member votes. */
  readonly startMs: number
  readonly crashAfterMs: number
  /**
   * Set if builds differ only in key and certificate. etcd reads these at each handshake, so the files on
   * disk apply, not those that the process started with. With a `refused` pair, open connections keep working
   * and new ones fail.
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
  /** The member is defragmenting and serves no requests until this time. */
  busyUntil?: number
  /** A removed member keeps answering until this time. */
  partsAt?: number
}

/** One host with its etcd service, files and timer. */
export interface Host {
  readonly name: string
  /** The ID in the member list. It changes each time the member is added. */
  memberId: string
  /** The role in the member list. */
  seat: 'voter' | 'learner' | 'out'
  /** The time at which it applies its promotion. Until then it reports itself as a learner. */
  votesFrom: number
  files: Build
  staged: Build
  /** Whether the `staged` build is on the host. Confirming or rolling back a change removes it. */
  prepared: boolean
  /** The build that an unconfirmed swap replaced. */
  kept: Build | undefined
  process: Process | undefined
  activeState: 'active' | 'activating' | 'failed' | 'inactive'
  subState: string
  restarts: number
  /** When systemd restarts it automatically. */
  againAt: number | undefined
  timerAt: number | undefined
  notedPid: number
  /** Whether others had taken the member down before its timer was armed. */
  wasDownBefore: boolean
  /** Whether the host has rolled back since its timer was last armed. */
  putBack: boolean
  /** The number of entries in its WAL, and in the separate WAL of an `amnesia` build. */
  readonly log: { main: number; other: number }
  raft: Raft
  /** The cluster incarnation to which its data belongs; undefined if its disk is empty. */
  life: Life | undefined
  /** Whether the WAL of an `amnesia` build exists. */
  otherWal: boolean
  /** Whether its unit refuses to start etcd without a WAL. */
  readonly guarded: boolean
  /** When its boot will finish; undefined if it is up. */
  bootedAt: number | undefined
  /** How often a run has stopped it. */
  stops: number
  /** Who took it down; undefined if it is healthy or was never down. */
  downBy: 'us' | 'other' | undefined
  unhealthySince: number | undefined
  defragmented: boolean
  /** It is unreachable over SSH until this time. */
  cutUntil: number
  /** It receives no entries from the leader until this time. */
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
  wasDownBefore: false,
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

/** Models the effect of rollback.sh on the files and the timer, even if nothing was swapped yet. */
export const restoreFiles = (host: Host): void => {
  if (host.timerAt === undefined) return
  host.files = host.kept ?? host.files
  host.kept = undefined
  host.timerAt = undefined
  host.prepared = false
  host.putBack = true
}

/** rollback.sh restarts any process except the one from before the change, whether or not that one serves. */
export const restartsOnRollback = ({ kept, process, notedPid }: Host): boolean =>
  kept !== undefined && process?.pid !== notedPid

/** What unconfirmed-change.sh prints. */
export const leftChangeOf = (host: Host): 'same-process' | 'started' | undefined => {
  if (host.timerAt === undefined) return undefined
  if (!restartsOnRollback(host)) return 'same-process'
  return host.notedPid === 0 && host.files.pair !== undefined ? 'started' : undefined
}

export const walOf = (process: Process): 'main' | 'other' =>
  process.build.behaviour === 'amnesia' ? 'other' : 'main'

export const entriesOf = ({ log, process }: Host): number => (process ? log[walOf(process)] : log.main)

const ENTRIES_A_TICK = 500

/**
 * Replicates the leader's log up to `head`, at a limited rate. Entries that only this member has are always
 * discarded (raft 5.3); otherwise a member that receives nothing new would seem to be ahead.
 */
export const replicate = (host: Host, leads: boolean, head: number, now: number): void => {
  if (!host.process?.voting || host.seat === 'out' || host.stalledUntil > now) return
  const takes = leads || !['lags', 'amnesia'].includes(host.process.build.behaviour)
  const wal = walOf(host.process)
  host.log[wal] = takes ? Math.min(head, host.log[wal] + ENTRIES_A_TICK) : Math.min(head - 1, host.log[wal])
}

/** Compares minor versions only. */
export const isOlder = (a: string, b: string): boolean => minorNumber(a) < minorNumber(b)

const minorNumber = (version: string): number => Number(version.split('.')[1])

/**
 * Records since when each voter is unhealthy. Returns the voters that a run took down, if there are several.
 */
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

/** Counts voters only. */
export const quorumIn = (hosts: readonly Host[]): number =>
  quorumOf(hosts.reduce((voters, { seat }) => (seat === 'voter' ? voters + 1 : voters), 0))
