/** The operation `diagnose`: why a cluster is full or slow. For why a run failed, see why-it-failed.ts. */
import type { Examination, MemberExamined } from '../../cluster/diagnosis.js'
import { errorClause, Failure } from '../../failure.js'
import { findCauses, withCommas } from '../../health/causes.js'
import { dataDirAt, type Site } from '../../host/site.js'
import { readClusterId } from '../../observe/cluster-id.js'
import {
  measureDatabase,
  type MemberWatched,
  unwatchedMember,
  watchMember,
  withNamedRoundTrips,
} from '../../observe/health/examine.js'
import { blockedFailure } from '../../plan/blocked.js'
import { refusalByGuards } from '../../plan/guards/guards.js'
import { formatAge } from '../../time/format.js'
import type { Run } from '../run.js'
import { withLocatedMembers } from '../sessions.js'
import { downMembers } from '../why-it-failed.js'

const WINDOW_MS = 5000

/**
 * Runs the guard step, and returns what it could not check. Every member must be of the expected cluster,
 * because the database of any of them may be read. Throws Failure.
 */
const guardDiagnosis = async (
  { inputs: { desired } }: Run,
  sites: readonly Site[],
): Promise<readonly string[]> => {
  const { expectClusterId } = desired.health
  if (expectClusterId === '') return []
  const members = await Promise.all(
    desired.members.map(async (member) => {
      const site = sites.find((one) => one.member === member.name)
      const clusterId = site && (await readClusterId(site, member))
      return clusterId ? { name: member.name, clusterId } : []
    }),
  )
  const known = members.flat()
  for (const { name, clusterId } of known) {
    const refusal = refusalByGuards(desired, { cluster: { clusterId }, hosts: [] })
    if (refusal) throw blockedFailure(refusal).withFacts({ where: name })
  }
  return known.length > 0
    ? []
    : [`whether this is cluster ${expectClusterId}: no member reports its cluster ID`]
}

/** Watches all members at once, and finds out whether those that tell nothing are down. */
const watchMembers = async (run: Run, sites: readonly Site[]): Promise<readonly MemberWatched[]> => {
  const watched = await Promise.all(
    run.inputs.desired.members.map(async (member) => {
      const site = sites.find((one) => one.member === member.name)
      if (site === undefined) return unwatchedMember(member, 'this run could not log in to its host')
      return watchMember(site, member, WINDOW_MS).catch((error: unknown) =>
        unwatchedMember(member, errorClause(error)),
      )
    }),
  )
  const silent = watched
    .filter(({ examined }) => examined.role === 'unknown')
    .map(({ member }) => member.name)
  const down = await downMembers(sites.filter(({ member }) => silent.includes(member)))
  return watched.map((one) => {
    const why = down.find(({ member }) => member === one.member.name)?.why
    return why === undefined
      ? one
      : { ...one, examined: { ...one.examined, role: 'down', why }, unchecked: [] }
  })
}

/** Whose database is read: best one that is current, and whose host no write has to wait for. */
const SOURCES: readonly MemberExamined['role'][] = [
  'follower',
  'leader',
  'running',
  'learner',
  'no leader',
  'unknown',
  'down',
]

/** Reads the database of the best member whose host lets it. */
const readOneDatabase = async (
  run: Run,
  sites: readonly Site[],
  members: readonly MemberExamined[],
): Promise<Pick<Examination, 'database' | 'unchecked'>> => {
  const reasons: string[] = []
  const syncMs = ({ speed }: MemberExamined): number => speed?.logSyncs.window.medianMs ?? 0
  const ranked = members.toSorted(
    (a, b) => SOURCES.indexOf(a.role) - SOURCES.indexOf(b.role) || syncMs(a) - syncMs(b),
  )
  for (const member of ranked) {
    const site = sites.find((one) => one.member === member.name && dataDirAt(one) !== '')
    if (site === undefined) continue
    const answer = await measureDatabase(site, member, (rows) =>
      run.live.set(`${member.name}: ${withCommas(rows)} revisions read`),
    )
    run.signal.throwIfAborted()
    if (!answer.ok) {
      reasons.push(`${member.name}: ${answer.reason}`)
      continue
    }
    const isCurrent = member.role === 'follower' || member.role === 'leader'
    const unchecked = [
      ...reasons.map((reason) => `the database of ${reason}`),
      ...(isCurrent ? [] : [`whether the database of ${member.name}, which was read, is up to date`]),
    ]
    return { database: { member: member.name, ...answer.value }, unchecked }
  }
  return { unchecked: [`what fills the database: ${reasons.join('; ') || 'no data directory is known'}`] }
}

/**
 * Measures a cluster, and records the diagnosis. It changes nothing and takes no lock. A finding is an
 * answer, so it throws Failure only for an unexpected cluster, or if nothing at all could be measured.
 */
export const diagnose = (asked: Run): Promise<void> =>
  withLocatedMembers(asked, async (run, sites) => {
    const unverified = await guardDiagnosis(run, sites)
    // The database comes second, so that its reading is not in the members' figures.
    const watched = await run.part(`Watch the members for ${formatAge(WINDOW_MS)}`, () =>
      watchMembers(run, sites),
    )
    const members = withNamedRoundTrips(watched)
    const { database, unchecked } = await run.part('Measure the keys', () =>
      readOneDatabase(run, sites, members),
    )
    if (database === undefined && members.every(({ dbSize }) => dbSize === undefined)) {
      throw new Failure({
        what: 'there is nothing to diagnose',
        why: 'no member answers, and no database could be read',
        next: 'check hosts, and run operation: health, which says what brings the members back',
        each: [
          ...members.map(({ name, why }) => `${name}: ${why || 'its service does not run'}`),
          ...unchecked,
        ],
        kinds: ['no-member-answers'],
      })
    }
    const examination = {
      windowMs: WINDOW_MS,
      members,
      alarms: [...new Set([...watched.flatMap(({ alarms }) => alarms), ...(database?.alarms ?? [])])],
      ...(database && { database }),
      unchecked: [...unverified, ...watched.flatMap((one) => one.unchecked), ...unchecked],
    }
    run.progress.diagnosis = findCauses(examination, {
      clusterName: run.inputs.clusterName,
      members: watched.map(({ id, member: { name, clientUrl } }) => ({ name, id, clientUrl })),
    })
  })
