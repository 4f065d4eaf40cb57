import type { Desired, Target } from '../../cluster/desired.js'
import type { Observed, UpgradeFacts, MemberRows } from '../../cluster/observed.js'
import { toolPath } from '../../cluster/places.js'
import { sameMembers } from '../../cluster/raft-members.js'
import { isDowngrade, minorOf, compareMinors, lowestVersion } from '../../cluster/version.js'
import { snapshotTool } from '../../etcd/data.js'
import { memberFlags } from '../../etcd/flags.js'
import { whyAbsent } from '../../etcd/judge-flag.js'
import { judgeUpgrade, type UpgradeJudgement, isInStore } from '../../etcd/upgrade.js'
import { aboutInput, type Finding, type UpgradePlan, aboutMembers } from '../plan.js'
import { canLoseMembers } from '../raft-snapshots.js'
import type { HostFinding } from '../space.js'
import type { MemberChange } from './member.js'
import { caSummary, restartAll } from './summary.js'

/** May the members go from what they run to the release that is asked for? Where others follow, later.ts judges the flags of all of them. */
export const judgeRelease = (
  desired: Desired,
  { cluster, upgrade }: Observed,
  changes: readonly MemberChange[],
  later: readonly Desired[],
) => {
  const [first] = desired.members
  return judgeUpgrade({
    from: changes.map(({ member, version }) => ({
      ...cluster?.statuses?.find((status) => status.member === member.name),
      member: member.name,
      version,
    })),
    facts: upgrade,
    to: desired.release.version,
    flags: first === undefined || later.length > 0 ? [] : memberFlags(desired, first),
  })
}

/**
 * What to do where `version` is older than what every member runs, unless that is meant, one clause: another workflow may have upgraded them, and
 * this one still have the release of before. undefined where it is not older.
 */
export const staleVersion = (to: string, runs: readonly string[]): string | undefined =>
  runs.length > 0 && runs.every((version) => isDowngrade([version], to))
    ? `set version, or the variable that it comes from, to ${[...new Set(runs)].join(' or ')}, or leave it out`
    : undefined

/** Why a release cannot be gone to. */
export const releaseFinding = ({
  reason,
  next,
}: Extract<UpgradeJudgement, { readonly ok: false }>): Finding => ({
  about: aboutInput('version'),
  problem: reason,
  next,
})

/** undefined where no member that is restarted runs another version. `minor`: it crosses a minor version upwards. */
export const upgradeOf = (
  { release }: Desired,
  rolling: readonly MemberChange[],
  changes: readonly MemberChange[],
  minor: boolean,
): UpgradePlan | undefined =>
  rolling.some(({ version }) => version !== release.version)
    ? {
        from: changes.map(({ member, version }) => ({ member: member.name, version })),
        to: release.version,
        minor,
      }
    : undefined

/** Describes the step from one waypoint to the next, in one clause. */
export const describeWaypoint = (previous: Desired, target: Target): string => {
  const [from, to] = [previous.release.version, target.release.version]
  const saves = target.waypoints.length === 0 && canLoseMembers(to) && minorOf(from) !== minorOf(to)
  return (
    caSummary(target) ??
    `bring it from ${from} to ${to}: ${restartAll(target)}${saves ? ', then save raft snapshots' : ''}`
  )
}

/** Those of the legs to come that bring another release. */
export const laterReleases = (desired: Desired, later: readonly Desired[]): readonly Desired[] =>
  later.filter(({ release }, index) => release.version !== (later[index - 1] ?? desired).release.version)

/** What the legs to other releases would be refused for, as far as it can be known before anything is changed. */
export const laterFindings = (
  desired: Desired,
  later: readonly Desired[],
  { upgrade }: Observed,
): readonly Finding[] => {
  if (later.length === 0) return []
  const between = [desired, ...later.slice(0, -1)]
  return [
    ...archiveFindings(desired, later),
    ...between.flatMap((leg) => flagFindings(leg, later.at(-1) ?? leg)),
    ...later.flatMap((leg, index) => hopFindings(between[index] ?? desired, leg, upgrade)),
  ]
}

const archiveFindings = ({ release }: Desired, later: readonly Desired[]): readonly Finding[] => {
  if (release.archive === '' || release.archive.includes('{version}')) return []
  const versions = [release, ...later.map((leg) => leg.release)].map(({ version }) => version)
  return [
    {
      about: aboutInput('archive'),
      problem: `holds one release, and the way goes over ${versions.join(', ')}`,
      next: 'put the archives of all of them on the runner, and write {version} where their names differ',
    },
  ]
}

/** The inputs were held against the last release alone, and these are the others. */
const flagFindings = ({ etcd, release }: Desired, last: Desired): readonly Finding[] =>
  etcd.args.flatMap((flag) => {
    const why = whyAbsent(release.version, flag)
    return why === undefined
      ? []
      : [
          {
            about: aboutInput('etcd-args'),
            problem: `on the way to ${last.release.version}, --${flag.name} ${why}`,
            next: `leave it out, and set it once all members run ${last.release.version}`,
          },
        ]
  })

const hopFindings = (
  before: Desired,
  leg: Desired,
  { authentication, v2 = [] }: UpgradeFacts = {},
): readonly Finding[] => {
  const judgement = judgeUpgrade({
    from: leg.members.map(({ name }) => ({ member: name, version: before.release.version })),
    to: leg.release.version,
    flags: [],
    // What is in the log alone is gone from it by then: each leg has its members write a new raft snapshot.
    facts: { ...(authentication === undefined ? {} : { authentication }), v2: v2.filter(isInStore) },
  })
  return judgement.ok ? [] : [releaseFinding(judgement)]
}

/** What to know of a leg that others follow. */
export const wayNotes = (desired: Desired, later: readonly Desired[]): readonly string[] => {
  const countOf = ({ etcd }: Desired) => etcd.args.find(({ name }) => name === 'snapshot-count')?.value
  const [next] = later
  return next === undefined || countOf(desired) === countOf(next)
    ? []
    : [
        `until the next leg members write a raft snapshot every ${countOf(desired)} entries (--snapshot-count), as ${next.release.version} ` +
          'does not start on what older releases may have left in the log',
      ]
}

/**
 * Members of 3.5 whose database lists others than the member list does, or could not be read, where 3.6 or later is asked for. Such a one does not start
 * there ("too many learner members in cluster"), or takes others for members that were never up (etcd issue 19557).
 */
export const incompleteRows = (
  { release }: Pick<Desired, 'release'>,
  { cluster, upgrade }: Pick<Observed, 'cluster' | 'upgrade'>,
): readonly MemberRows[] =>
  cluster === undefined || compareMinors(release.version, '3.5.0') <= 0
    ? []
    : (upgrade?.rows ?? []).filter(({ rows }) => !sameMembers(rows, cluster.members))

/** The oldest release that a member serves, X.Y.Z; empty where none tells. */
export const servedLowest = ({ cluster }: Pick<Observed, 'cluster'>): string =>
  lowestVersion((cluster?.statuses ?? []).map(({ version }) => version))

/** Why such a member may not be started on 3.6: it is down, so that nothing can be written to its database. It may have failed at just that. */
export const rowsFindings = (
  desired: Pick<Desired, 'release'>,
  observed: Pick<Observed, 'cluster' | 'upgrade'>,
): readonly Finding[] =>
  incompleteRows(desired, observed)
    .filter(({ member }) => observed.cluster?.statuses?.some((of) => of.member === member) === false)
    .map(({ member }) => ({
      about: aboutMembers(member),
      problem: `is down, and its database does not list all members as they are, so that it would not start on ${desired.release.version}`,
      next: `deploy ${servedLowest(observed)} first, which starts it and lets the others complete it, then this version`,
    }))

/**
 * A snapshot counts only once it was read back. The tool for that comes with the release; where none is asked for, nothing is
 * installed, and it has to be there already.
 */
export const snapshotToolFindings = (
  { release, layout }: Pick<Desired, 'release' | 'layout'>,
  { host, version }: Pick<MemberChange, 'host' | 'version'>,
  next = `set version to ${version}, which installs it, or snapshot to never`,
): readonly HostFinding[] => {
  const tool = snapshotTool(version)
  return release.kept !== true || host.binaries[tool] !== undefined
    ? []
    : [
        {
          problem: `there is no ${toolPath(layout, tool)}, with which a snapshot is read back`,
          next,
        },
      ]
}
