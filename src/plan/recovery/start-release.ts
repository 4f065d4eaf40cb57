/**
 * Gives a stopped member another release for its start, if its files would start one that cannot read its
 * data. That happens if another tool removes our drop-in, or restores an earlier unit and binary. The member
 * is down anyway, so this needs neither a quorum nor a rollback.
 */
import { type Desired, desiredFor } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { canReadData } from '../../cluster/next-start.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { compareMinors, lowestVersion, minorOf } from '../../cluster/version.js'
import { whyFlagUnknown } from '../../etcd/flags/check-flag.js'
import { BEST_PATCH } from '../../etcd/releases/upgrade-rules.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { dropInFileChanges, planDropIns } from '../adopted/differences.js'
import type { HostFinding } from '../findings.js'
import type { FileChange, PlannedUnit } from '../plan.js'
import type { StageItems } from '../stage.js'
import { type AdoptedMember, isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { clusterVersionOf, currentVersionsOf, releasesOf } from '../state/versions.js'

export interface ReleaseForStart {
  /** Absent if there are findings. */
  readonly work?: {
    readonly item: StageItems['start']
    readonly unit: PlannedUnit
    readonly files: readonly FileChange[]
  }
  readonly findings: readonly HostFinding[]
}

/** Returns why a stopped member must not start its present release; undefined if it may, or if it runs. */
export const whyNeedsOtherRelease = (
  { release }: Desired,
  observed: Observed,
  host: HostObserved,
): string | undefined => {
  if (host.process !== undefined || host.damaged !== undefined) return undefined
  const { next, cluster } = releasesOf(observed, host)
  if (!canReadData(next, cluster)) return `cannot read the data of ${minorOf(cluster)}`
  // A package has upgraded the last member of the older minor version.
  const completesUpgrade =
    cluster !== '' &&
    next !== '' &&
    currentVersionsOf(observed).every((one) => compareMinors(one, cluster) > 0)
  return completesUpgrade && minorOf(release.version) === minorOf(cluster)
    ? `would complete the upgrade from ${minorOf(cluster)}`
    : undefined
}

/**
 * Like a new member, it gets the oldest release that another member runs, so that its start takes no rollout
 * further. Returns an empty string if no release of the cluster's minor version is known.
 */
const chooseRelease = ({ release }: Desired, observed: Observed): string => {
  const minor = minorOf(clusterVersionOf(observed))
  const installed = observed.hosts.flatMap(({ releaseInBinDir }) => releaseInBinDir ?? [])
  const choices = [currentVersionsOf(observed), [release.version], installed].map((versions) =>
    lowestVersion(versions.filter((version) => minorOf(version) === minor)),
  )
  return choices.find((version) => version !== '') ?? ''
}

/** Returns undefined if the member starts with its present release. */
export const planReleaseForStart = (
  desired: Desired,
  observed: Observed,
  member: Member,
): ReleaseForStart | undefined => {
  const host = hostOf(observed, member)
  const why = whyNeedsOtherRelease(desired, observed, host)
  if (why === undefined) return undefined
  const { next: installed, cluster } = releasesOf(observed, host)
  const problem = `would start as etcd ${installed}, which ${why}`
  const version = chooseRelease(desired, observed)
  if (version === '') return { findings: [unknownReleaseFinding(problem, minorOf(cluster))] }
  const item = { member: member.name, version, reason: `it ${problem}, so it gets ${version}` }
  if (!isAdopted(host)) {
    const unit = { member: member.name, text: host.service.unit?.text ?? '' }
    const findings = unknownUnitFlagFindings(host, version)
    return findings.length > 0 ? { findings } : { work: { item, unit, files: [] }, findings }
  }
  const target = {
    ...desiredFor(desired, member),
    layout: host.adopted.layout,
    release: { ...desired.release, version },
  }
  const { files, flags, findings } = planDropInForStart(target, member, host, installed, cluster)
  if (findings.length > 0) return { findings }
  // An existing drop-in may start the release in `bin-dir` already.
  const { dropIn = '', config } = files ?? {}
  const work = {
    item: { ...item, ...(files && { unit: true }) },
    unit: { member: member.name, text: dropIn, config, flags },
    files: files ? dropInFileChanges(host, dropIn, config) : [],
  }
  return { work, findings }
}

/**
 * This start cannot be rolled back, so it leaves new settings to the next step. `etcd-args` is only applied
 * if the release cannot start without it. A lost drop-in gets the requested quota again, because a database
 * above the default quota would raise an alarm that stops the writes of all members.
 */
const planDropInForStart = (
  target: Desired,
  member: Member,
  host: AdoptedMember,
  installed: string,
  clusterVersion: string,
) => {
  const { args, clearsArgs, systemdSettings, ...etcd } = target.etcd
  const unsetInputs = [...(target.unsetInputs ?? []), 'metrics-urls', 'local-http-listener'] as const
  const planWith = (flags: Pick<Desired['etcd'], 'args' | 'clearsArgs'>) =>
    planDropIns(
      { ...target, unsetInputs, etcd: { ...etcd, ...flags } },
      member,
      host,
      installed,
      clusterVersion,
    ).requested
  const isLost = host.adopted.override.unitText === undefined
  const minimal = planWith({ args: args.filter(({ name }) => isLost && name === 'quota-backend-bytes') })
  return minimal.findings.length === 0 ? minimal : planWith({ args, ...(clearsArgs && { clearsArgs }) })
}

const unknownReleaseFinding = (problem: string, minor: string): HostFinding => {
  const version = BEST_PATCH[minor]
  return {
    kind: 'release-unreachable',
    problem,
    next: `first deploy with version set to the ${minor} release that it last ran${version ? `, or to ${version}` : ''}`,
    ...(version && { advice: { set: { version }, isFirst: true } }),
  }
}

/** Our unit stays as it is, because the inputs may ask for other ports and paths. */
const unknownUnitFlagFindings = (host: HostObserved, version: string): readonly HostFinding[] =>
  (unitSettings(host)?.all ?? []).flatMap(({ name, value = '', from }) => {
    const why = from === 'flag' ? whyFlagUnknown(version, { name, value }) : undefined
    if (why === undefined) return []
    const problem = `needs etcd ${version} to read its data, but --${name} in its unit ${why}`
    return { kind: 'flag-unknown-to-release', problem, next: 'remove that flag there, and run again' }
  })
