/**
 * Equal IDs do not guarantee equal data: a cluster that was bootstrapped twice can share all of them.
 * Statuses that contradict each other show a divergence at no extra cost. Their keys show the other cases.
 */
import type { NextStep } from '../../failure.js'
import type { StatusEntry } from './answers.js'

/** Evidence that members hold different data. It does not show which of them is right. */
export interface Divergence {
  /**
   * The kind of evidence. `hashes`: the keys differ at one revision. `revisions`: a member has applied as
   * much as another one, but is at an older revision. `log`: a member has applied log entries that the leader
   * does not have.
   */
  readonly shownBy: 'hashes' | 'revisions' | 'log'
  /** Two or more groups of members. The members of a group agree. */
  readonly sides: readonly DivergentSide[]
  /** Set beside `hashes` if revisions or logs differ too: the members have not applied the same writes. */
  readonly historiesDiffer?: true
}

/** How much of the data a comparison has covered. */
interface Extent {
  /** Only the revisions and the newest change were compared. */
  readonly isPartial?: true
  /** The number of keys, if all were compared. */
  readonly keys?: number
}

/** The result of a comparison of the members' data. */
export type DataCompared = Extent & {
  /** A request failed that a healthy cluster answers. */
  readonly isUnexpected?: true
} & (
    | { readonly divergence: Divergence; readonly matching?: undefined; readonly unknown?: undefined }
    | {
        /** The members that agree. */
        readonly matching: readonly string[]
        /** A further member that could not be read, and why, as a clause. */
        readonly unread?: string
        readonly divergence?: undefined
        readonly unknown?: undefined
      }
    | {
        /** The reason why there is no result, as a clause. */
        readonly unknown: string
        readonly divergence?: undefined
        readonly matching?: undefined
      }
  )

export interface DivergentSide {
  /** Member names, or endpoints if the name is unknown. */
  readonly members: readonly string[]
  /** The state of their data, as a clause that follows the names: "has not reached revision 61". */
  readonly holds: string
}

/** A member's status at one moment, as far as it concerns its data. */
export interface DataSample {
  readonly name: string
  readonly status: Pick<
    StatusEntry,
    'memberId' | 'leader' | 'revision' | 'raftIndex' | 'raftAppliedIndex' | 'raftTerm'
  >
}

/** The samples of all members at about one time. A round ends before the next one begins. */
export type Round = readonly DataSample[]

/** The clause with which messages report a divergence. */
export const DIVERGED = 'the members hold different data'

/**
 * Advice on a divergence. It destroys no copy: people must decide which is right, and the majority may be
 * wrong.
 */
export const DIVERGED_NEXT =
  'do not restart, remove or replace any member: take a snapshot of each of them first (etcdctl snapshot save), then decide which copy is right; ' +
  'docs/troubleshooting.md, "The members hold different data", shows how'

export const DIVERGED_STEP: NextStep = { next: DIVERGED_NEXT, nextRun: null }

/**
 * Describes in one clause what each group of diverged members holds: "etcd-1 has one version of the keys at
 * revision 61, etcd-2 and etcd-3 have another".
 */
export const describeDivergence = ({ sides }: Divergence): string =>
  sides.map(({ members, holds }) => `${joinNames(members)} ${holds}`).join(', ')

/**
 * Checks whether one status of each member suggests that they hold different data. The result is not
 * conclusive: etcd reads revision and index one after the other while writes continue
 * (server/etcdserver/api/v3rpc/maintenance.go, Status), and members are asked at slightly different times.
 */
export const suggestsDivergence = (round: Round): boolean => findDivergence([round, round]) !== undefined

/**
 * Returns the groups of members whose data certainly differs, or undefined. Each round has one status per
 * member, and writes may continue meanwhile. Two signs are conclusive: - An older revision after as many
 * applied entries, because the revision never falls as the index grows. - An applied entry that the leader
 * has not committed later in the same term (raft, leader completeness).  Every member must have served a
 * linearizable read before the first round: while a member replays its WAL after a start, its index is behind
 * its data.
 */
export const findDivergence = (rounds: readonly Round[]): Divergence | undefined =>
  divergenceByRevision(rounds) ?? divergenceByLog(rounds)

/**
 * Groups the members whose revisions fit each other's applied indexes in all rounds of statuses. Returns the
 * groups as a divergence if there are several, otherwise undefined.
 */
const divergenceByRevision = (rounds: readonly Round[]): Divergence | undefined => {
  const names = sampledNames(rounds)
  const differ = (a: string, b: string): boolean => fallsBehind(rounds, a, b) || fallsBehind(rounds, b, a)
  const sides = names.reduce<readonly (readonly string[])[]>((found, name) => {
    const own = found.find((side) => !side.some((other) => differ(name, other)))
    return own === undefined
      ? [...found, [name]]
      : found.map((side) => (side === own ? [...side, name] : side))
  }, [])
  if (sides.length < 2) return undefined
  const last = rounds.at(-1) ?? []
  return {
    shownBy: 'revisions',
    sides: sides.map((members) => {
      const { revision, raftAppliedIndex } = last.find(({ name }) => name === members[0])?.status ?? NO_STATUS
      const is = members.length === 1 ? 'is' : 'are'
      return { members, holds: `${is} at revision ${revision} after ${raftAppliedIndex} entries of the log` }
    }),
  }
}

const NO_STATUS = { revision: '?', raftAppliedIndex: '?' }

/**
 * Checks whether the member `behind` had applied as many log entries as the member `ahead`, and in a later
 * round of statuses was still at an older revision. In that case their data certainly differs.
 */
const fallsBehind = (rounds: readonly Round[], behind: string, ahead: string): boolean => {
  const [own, others] = [progressByRound(rounds, behind), progressByRound(rounds, ahead)]
  return own.some((early, at) =>
    own
      .slice(at + 1)
      .some((late) =>
        others.some((other) => other.applied <= early.applied && other.revision > late.revision),
      ),
  )
}

const progressByRound = (rounds: readonly Round[], name: string) =>
  rounds.flatMap((round) =>
    round
      .filter((sample) => sample.name === name)
      .map(({ status }) => ({ applied: BigInt(status.raftAppliedIndex), revision: BigInt(status.revision) })),
  )

const sampledNames = (rounds: readonly Round[]): readonly string[] => [
  ...new Set(rounds.flatMap((round) => round.map(({ name }) => name))),
]

/**
 * Returns a divergence if members had applied more log entries in the first round of statuses than the leader
 * has committed in the last. Returns undefined otherwise, and if the leader or the term was not the same
 * throughout.
 */
const divergenceByLog = (rounds: readonly Round[]): Divergence | undefined => {
  const [first, last] = [rounds[0], rounds.at(-1)]
  const leader = last?.find(({ status }) => status.leader !== '' && status.leader === status.memberId)
  if (!first || !leader) return undefined
  // A new leader may not know yet what its predecessor has committed.
  const sameLeader = rounds.every((round) =>
    round.every(
      ({ status }) => status.leader === leader.status.memberId && status.raftTerm === leader.status.raftTerm,
    ),
  )
  const committed = BigInt(leader.status.raftIndex)
  const beyond = first.filter(({ status }) => BigInt(status.raftAppliedIndex) > committed)
  if (!sameLeader || beyond.length === 0) return undefined
  return {
    shownBy: 'log',
    sides: [
      ...beyond.map(({ name, status }) => ({
        members: [name],
        holds: `has applied ${status.raftAppliedIndex} entries of the log`,
      })),
      { members: [leader.name], holds: `is the leader and has only ${committed} of them` },
    ],
  }
}

const joinNames = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`

interface KeyDifferences {
  /** Groups of members with the same keys. */
  readonly sides: readonly (readonly string[])[]
  /** The revision at which the sides differ, if there are several. */
  readonly differedAt: string | undefined
  /** The members that have applied their whole log without reaching `revision`. */
  readonly behind: readonly string[]
  readonly revision: string
}

/** The result has neither a key nor a digest, because both may reveal a secret. */
export const divergenceOfKeys = ({ sides, differedAt, behind, revision }: KeyDifferences): Divergence => {
  const side = (members: readonly string[], what: string): DivergentSide => ({
    members,
    holds: `${members.length === 1 ? 'has' : 'have'} ${what}`,
  })
  const lagging =
    behind.length > 0 ? [side(behind, `applied the whole log without reaching revision ${revision}`)] : []
  if (differedAt === undefined)
    return {
      shownBy: 'revisions',
      sides: [...lagging, ...sides.map((members) => side(members, 'reached it'))],
    }
  const versions = sides.map((members, index) =>
    side(members, index === 0 ? `one version of the keys at revision ${differedAt}` : 'another'),
  )
  return {
    shownBy: 'hashes',
    sides: [...versions, ...lagging],
    ...(behind.length > 0 && { historiesDiffer: true }),
  }
}

/** Returns the highest of some decimal revisions, or "0" if there is none. */
export const highestRevision = (revisions: readonly string[]): string =>
  revisions.reduce((newest, next) => (BigInt(next) > BigInt(newest) ? next : newest), '0')

/** Returns the lowest of some decimal revisions, or undefined if there is none. */
export const lowestRevision = ([first, ...others]: readonly string[]): string | undefined =>
  first && others.reduce((oldest, next) => (BigInt(next) < BigInt(oldest) ? next : oldest), first)
