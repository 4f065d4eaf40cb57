import type { RunResult } from '../../lab/runner.js'
import type { Sample } from '../e2e/support/sampler.js'
import type { Acknowledged, Written } from '../e2e/support/writers.js'

/** What clients observed while a cluster was changed. Members are identified by their index, from 0. */
export interface Outside {
  /** The results of the writer that fails over between members. */
  readonly free: Written
  /** The results of the writers that each use one member. */
  readonly pinned: readonly Written[]
  /** The status samples of each member. */
  readonly samples: readonly (readonly Sample[])[]
  /** The written keys that each member had afterwards. */
  readonly kept: readonly ReadonlyMap<string, Acknowledged>[]
}

/** The observations of a rolling change, with the result of its run. */
export interface Seen extends Outside {
  readonly result: Pick<RunResult, 'exitCode' | 'errors' | 'outputs'>
  /** The leader at the start of the run. */
  readonly leader: number
  /** The members whose etcd was restarted, in order. */
  readonly restarted: readonly number[]
}

/** With fewer writes, there is too little evidence to pass. */
const MIN_WRITES = { free: 20, pinned: 5 } as const

/** Returns one sentence for each violated invariant of a successful rolling change. */
export const brokenInvariants = (seen: Seen): readonly string[] =>
  INVARIANTS.flatMap((invariant) => invariant(seen))

/** Checks only the invariants that must hold even if the run failed. */
export const brokenSafety = (seen: Outside): readonly string[] =>
  SAFETY.flatMap((invariant) => invariant(seen))

type Invariant = (seen: Seen) => readonly string[]
type SafetyInvariant = (seen: Outside) => readonly string[]

const theRunPassed: Invariant = ({ result: { exitCode, errors } }) =>
  exitCode === 0 && errors.length === 0 ? [] : [`the run failed: ${errors.join('; ') || exitCode}`]

const theWriteProbeWrote: Invariant = ({ result: { outputs } }) => [
  ...(outputs['failed-writes'] === '0'
    ? []
    : [`the canary counted ${outputs['failed-writes']} failed writes`]),
  ...(Number(outputs['max-write-gap-ms']) > 0 ? [] : ['the canary has no write gap to tell']),
]

const noWriteFailed: Invariant = ({ free: { failed } }) =>
  failed.map((why) => `a write of the client that fails over failed: ${why}`)

const enoughWasWritten: Invariant = ({ free, pinned }) =>
  [free, ...pinned].flatMap(({ acknowledged: { length } }, index) => {
    const least = index === 0 ? MIN_WRITES.free : MIN_WRITES.pinned
    const who = index === 0 ? 'that fails over' : `of member ${index - 1}`
    return length >= least ? [] : [`the client ${who} wrote ${length} times: too few to tell`]
  })

/** A retried write may be applied twice, so the stored revision may be newer than the acknowledged one. */
const noWriteWasLost: SafetyInvariant = ({ free, pinned, kept }) =>
  [free, ...pinned].flatMap(({ acknowledged }) =>
    acknowledged.flatMap(({ key, value, revision }) =>
      kept.flatMap((has, member) => {
        const found = has.get(key)
        return found?.value === value && found.revision >= revision ? [] : [`member ${member} lost ${key}`]
      }),
    ),
  )

const revisionsNeverWentBack: SafetyInvariant = ({ free, pinned, samples }) => [
  ...[free, ...pinned].flatMap(({ acknowledged }) =>
    wentBack(acknowledged.map(({ revision }) => revision)).map((text) => `a client saw revisions go ${text}`),
  ),
  ...samples.flatMap((of, member) =>
    wentBack(of.flatMap(({ said }) => said?.revision ?? [])).map(
      (text) => `member ${member} told revisions that go ${text}`,
    ),
  ),
]

const wentBack = (revisions: readonly bigint[]): readonly string[] =>
  revisions.flatMap((revision, index) => {
    const before = revisions[index - 1] ?? revision
    return revision < before ? [`back from ${before} to ${revision}`] : []
  })

const membersStayedWhoTheyAre: SafetyInvariant = ({ samples }) => {
  const said = samples.map((of) => of.flatMap((sample) => sample.said ?? []))
  const clusters = new Set(said.flat().map(({ cluster }) => cluster))
  return [
    ...(clusters.size === 1 ? [] : [`members told ${clusters.size} cluster ids`]),
    ...said.flatMap((of, member) => {
      const ids = new Set(of.map(({ id }) => id))
      return ids.size === 1 ? [] : [`member ${member} told ${ids.size} member ids`]
    }),
  ]
}

const restartsWereSeen: Invariant = ({ samples, restarted }) =>
  restarted.length === 0 || samples.some((of) => downtimes(of).length > 0)
    ? []
    : ['members were restarted and none was seen down: the watch sees nothing']

const noTwoWereDown: SafetyInvariant = ({ samples }) => {
  const downs = samples.flatMap((of, member) => downtimes(of).map((down) => ({ ...down, member })))
  return downs.flatMap((one, index) =>
    downs
      .slice(index + 1)
      .filter(({ member, from, to }) => member !== one.member && from < one.to && one.from < to)
      .map(
        ({ member, from, to }) =>
          `members ${one.member} and ${member} were down at the same time, for ${Math.round(Math.min(to, one.to) - Math.max(from, one.from))} ms`,
      ),
  )
}

/**
 * Returns the intervals from the first unanswered sample to the next answered one. A sample that waits for
 * etcd to serve counts as part of the downtime.
 */
export const downtimes = (samples: readonly Sample[]): readonly { from: number; to: number }[] =>
  samples.flatMap(({ at, said }, index) =>
    said !== undefined || (index > 0 && samples[index - 1]!.said === undefined)
      ? []
      : [{ from: at, to: samples.slice(index).find((later) => later.said !== undefined)?.at ?? Infinity }],
  )

const theLeaderWentLast: Invariant = ({ leader, restarted }) =>
  restarted.includes(leader) && restarted.at(-1) !== leader
    ? [`member ${leader} led and was not the last one to be restarted, which was ${restarted.at(-1)}`]
    : []

const SAFETY: readonly SafetyInvariant[] = [
  noWriteWasLost,
  revisionsNeverWentBack,
  membersStayedWhoTheyAre,
  noTwoWereDown,
]

const INVARIANTS: readonly Invariant[] = [
  theRunPassed,
  theWriteProbeWrote,
  noWriteFailed,
  enoughWasWritten,
  ...SAFETY,
  restartsWereSeen,
  theLeaderWentLast,
]
