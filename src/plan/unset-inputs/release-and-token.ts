/*
 * Resolves `version`, `cluster-token` and tuning flags that are not set. A default applies only to a new
 * cluster and never changes a running one, so these inputs are resolved after the hosts were observed.
 * Also holds the checks of `etcd-args` that need the resolved release or the members' current flags.
 */
import type { Desired, EtcdFlag } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { hasDowngradeMarker, type Observed } from '../../cluster/observed.js'
import { toolPath } from '../../cluster/paths.js'
import type { TargetState, TargetRelease } from '../../cluster/target.js'
import { compareMinors, lowestVersion } from '../../cluster/version.js'
import { whyFlagUnknown, checkFlag, REMOVE_FROM_ETCD_ARGS } from '../../etcd/flags/check-flag.js'
import { TUNING, type TuningFlag, flagsToRetain, TOKEN_FLAG } from '../../etcd/flags/flags.js'
import { RECOMMENDED_VERSION } from '../../etcd/releases/release.js'
import { runningSettings, serviceSettings, unitSettings } from '../../etcd/settings/settings.js'
import { parseExecStart } from '../../etcd/unit/parse-unit.js'
import { blocked } from '../blocked.js'
import { when } from '../findings.js'
import { aboutInput, type Finding, type Plan, aboutMembers } from '../plan.js'
import {
  versionInMarker,
  bootstrapMarker,
  sameMarker,
  unfinishedBootstrapToken,
} from '../state/bootstrap-marker.js'
import { isDowngradeEnabled, currentVersionOf, currentVersionsOf } from '../state/versions.js'

/** With this version, `checkFlag` does not check whether the release knows the flag. */
const ANY_VERSION = ''

/** Reports flags in `etcd-args` that the release X.Y.Z does not know. `next` is the advice to give. */
export const unknownFlagFindings = (
  { etcd }: Pick<Desired, 'etcd'>,
  version: string,
  next = 'correct it, or leave it out',
): readonly Finding[] =>
  etcd.args.flatMap((flag) => {
    const why = whyFlagUnknown(version, flag)
    if (why === undefined) return []
    const problem = `--${flag.name} ${why}`
    const remedy = etcd.areArgsRetained
      ? { next: REMOVE_FROM_ETCD_ARGS, advisedFlags: [flag.name] }
      : { next }
    return [{ kind: 'flag-unknown-to-release', about: aboutInput('etcd-args'), problem, ...remedy }]
  })

/**
 * Blocks a deploy whose `etcd-args` would add an unsafe flag to a member. A cluster that already runs with
 * the flag keeps it, so that its workflow goes on working. Other findings of the plan are kept.
 */
export const blockNewUnsafeFlags = (plan: Plan, desired: Desired, observed: Observed): Plan => {
  const findings = desired.operation === 'deploy' ? newUnsafeFlagFindings(desired, observed) : []
  if (findings.length === 0) return plan
  return plan.kind === 'blocked'
    ? { ...plan, findings: [...plan.findings, ...findings] }
    : blocked('etcd-args contains flags that cannot be added to a member', { findings })
}

/** Reports unsafe flags in `etcd-args`, except those that all members of an existing cluster have. */
const newUnsafeFlagFindings = ({ etcd }: Desired, { hosts }: Observed): readonly Finding[] => {
  // A unit on a host without data belongs to no cluster.
  const members = hosts.filter((host) => host.hasMemberData && serviceSettings(host) !== undefined)
  return etcd.args.flatMap((flag) => {
    const check = checkFlag(ANY_VERSION, flag, etcd.args)
    if (check?.verdict !== 'refused-if-new') return []
    const lacking = members.filter((host) => !hasUnsafeFlag(host, flag)).map(({ member }) => member)
    if (members.length > 0 && lacking.length === 0) return []
    const why =
      lacking.length === members.length
        ? 'only a cluster that already runs with it may keep it'
        : `${lacking.join(' and ')} ${lacking.length === 1 ? 'runs' : 'run'} without it`
    return [
      {
        kind: 'flag-unsafe',
        about: aboutInput('etcd-args'),
        problem: `${check.flag} ${check.clause}`,
        next: `${check.fix ? `${check.fix}, or ` : ''}leave it out: ${why}`,
      },
    ]
  })
}

const hasUnsafeFlag = (host: HostObserved, { name }: EtcdFlag): boolean =>
  [runningSettings(host), unitSettings(host)].some(
    (settings) =>
      settings !== undefined &&
      flagAliases(name).some((alias) => {
        const { value } = settings.get(alias)
        if (value === undefined) return false
        return checkFlag(ANY_VERSION, { name: alias, value })?.verdict === 'refused-if-new'
      }),
  )

/** A flag may have different names in different releases, because many flags began as experimental. */
const flagAliases = (name: string): readonly string[] => [
  name,
  name.startsWith('experimental-') ? name.slice('experimental-'.length) : `experimental-${name}`,
  ...when(name === 'log-outputs', 'log-output'),
]

/** The release to use, or the findings that explain why `version` must be set. */
export type ResolvedRelease =
  | {
      readonly ok: true
      readonly release: TargetRelease
      /** A line for the log; empty if `version` is set. */
      readonly logLine: string
    }
  | { readonly ok: false; readonly findings: readonly Finding[] }

/**
 * Resolves `version`. If it is not set, each member keeps its release, an unfinished bootstrap keeps the one
 * that it started with, and a new cluster gets the recommended one. Returns findings if that is unclear.
 */
export const resolveRelease = (
  desired: Desired,
  observed: Observed,
  situation: 'fresh' | 'unfinished' | 'existing',
): ResolvedRelease => {
  if (desired.release.version !== '') return { ok: true, release: desired.release, logLine: '' }
  return situation === 'existing'
    ? (releasesOfStagedUpgrade(desired, observed) ?? releaseOfCluster(desired, observed))
    : releaseOfBootstrap(desired, observed)
}

const SET_VERSION = 'set version to the release that every member should run'
const SET_VERSION_OR_STAGE = `${SET_VERSION}, with stop-after if a staged upgrade is to stay where it is`

/**
 * Lets each member keep its release while `stop-after` has paused an upgrade. Returns undefined if all run
 * one release, during a downgrade, or if a member would start a release that no other member is running.
 */
const releasesOfStagedUpgrade = (desired: Desired, observed: Observed): ResolvedRelease | undefined => {
  const { hosts, cluster } = observed
  const versions = currentVersionsOf(observed)
  const canKeepVersion = (host: HostObserved): boolean => {
    const current = currentVersionOf(host, cluster)
    const isRunning = cluster?.statuses?.some(({ version }) => version === current) === true
    return isRunning && whyVersionIsUnclear(desired, host, current).length === 0
  }
  if (versions.length < 2 || isDowngradeEnabled(observed) || !hosts.every(canKeepVersion)) return undefined
  return {
    ok: true,
    release: { ...desired.release, version: lowestVersion(versions), isRetained: true },
    logLine: 'version is not set: each member keeps the version that it runs',
  }
}

/**
 * Returns the release that all members run and would start again, or findings if there is none. An unfinished
 * downgrade is undone, because `allow-downgrade` applied only to the run that began it.
 */
export const releaseOfCluster = (desired: Desired, { hosts, cluster }: Observed): ResolvedRelease => {
  const members = hosts.map((host) => ({ host, current: currentVersionOf(host, cluster) }))
  const versions = new Set(members.map(({ current }) => current))
  const findings = members.flatMap(({ host, current }) => {
    const problems = [
      ...when(versions.size > 1 && current !== '', describeVersion(host, current)),
      ...whyVersionIsUnclear(desired, host, current),
    ]
    return when(problems.length > 0, {
      kind: 'version-ambiguous',
      about: aboutMembers(host.member),
      problem: problems.join(', and '),
      next: currentVersionsOf({ hosts, cluster }).length > 1 ? SET_VERSION_OR_STAGE : SET_VERSION,
    })
  })
  const newest = [...versions].sort(compareMinors).at(-1) ?? ''
  if (findings.length > 0 && newest !== '' && hasDowngradeMarker(hosts)) {
    const logLine = `version is not set, and an earlier run did not finish a downgrade: all members get etcd ${newest}`
    return { ok: true, release: { ...desired.release, version: newest }, logLine }
  }
  const [version = ''] = versions
  if (findings.length > 0 || version === '') return { ok: false, findings }
  return {
    ok: true,
    release: { ...desired.release, version, isRetained: true },
    logLine: `version is not set: keeping etcd ${version}, which every member runs`,
  }
}

const describeVersion = ({ process }: HostObserved, version: string): string =>
  process === undefined ? `is down and would start ${version}` : `runs ${version}`

const whyVersionIsUnclear = ({ layout }: Desired, host: HostObserved, current: string): readonly string[] => {
  const { etcd, etcdctl } = host.binaries
  const path = toolPath(layout, 'etcd')
  const startedBinary =
    host.process?.argv[0] ?? (host.service.unit && parseExecStart(host.service.unit.text)?.[0])
  if (etcd === undefined) {
    const where =
      startedBinary === undefined || startedBinary === path
        ? ''
        : `: it starts ${startedBinary} (is bin-dir right?)`
    return [`there is no ${path}${where}`]
  }
  if (etcd.version === '') return [`${path} does not run`]
  if (current === '')
    return [`does not report its version, and runs a different binary than ${path} (${etcd.version})`]
  return [
    ...when(etcd.version !== current, `${path} is ${etcd.version}, which it would run after a restart`),
    ...when(etcdctl === undefined, `there is no ${path}ctl to query it with`),
  ]
}

/**
 * Returns the release that a bootstrap was started with, or else the recommended one. Returns findings if the
 * hosts started with different releases.
 */
const releaseOfBootstrap = (desired: Desired, { hosts }: Observed): ResolvedRelease => {
  const fromMarkers = hosts.flatMap(({ member, bootstrapMarker: marker }) => {
    const version =
      marker !== undefined && sameMarker(marker, bootstrapMarker(desired))
        ? versionInMarker(marker)
        : undefined
    return version === undefined ? [] : [{ member, version }]
  })
  // If the markers have no version, the members run what is installed.
  const startVersions = fromMarkers.length > 0 ? fromMarkers : hosts.flatMap(installedVersionIfHasData)
  const [version, ...others] = new Set(startVersions.map((entry) => entry.version))
  if (others.length > 0) {
    return {
      ok: false,
      findings: startVersions.map((entry) => ({
        kind: 'bootstrap-versions-differ',
        about: aboutMembers(entry.member),
        problem: `its bootstrap was started with etcd ${entry.version}`,
        next: SET_VERSION,
      })),
    }
  }
  const origin =
    version === undefined ? 'the default for a new cluster' : 'which this bootstrap was started with'
  const release = { ...desired.release, version: version ?? RECOMMENDED_VERSION }
  return { ok: true, release, logLine: `version is not set: using etcd ${release.version}, ${origin}` }
}

const installedVersionIfHasData = ({ member, hasMemberData, binaries }: HostObserved) =>
  hasMemberData && binaries.etcd !== undefined && binaries.etcd.version !== ''
    ? [{ member, version: binaries.etcd.version }]
    : []

/**
 * The placeholder for a generated token in plans and digests, which must be the same each time. No input can
 * have this value.
 */
export const TOKEN_PLACEHOLDER = '(unique)'

/** Fills in an unset `cluster-token`: from an unfinished bootstrap, or else with `TOKEN_PLACEHOLDER`. */
export const withResolvedToken = (inputs: Desired, { hosts }: Observed): Desired =>
  inputs.etcd.clusterToken === ''
    ? withToken(inputs, unfinishedBootstrapToken(inputs, hosts) ?? TOKEN_PLACEHOLDER)
    : inputs

export const withNewToken = (desired: Desired, generated: string): Desired =>
  desired.etcd.clusterToken === TOKEN_PLACEHOLDER ? withToken(desired, generated) : desired

export const withToken = (desired: Desired, clusterToken: string): Desired => ({
  ...desired,
  etcd: { ...desired.etcd, clusterToken },
})

/**
 * Returns `desired` with the flags that each member keeps: its cluster token, and tuning values that this
 * action once set. `TOKEN_PLACEHOLDER` becomes the first retained token, or empty, since etcd reads the token
 * only at bootstrap.
 */
export const withRetainedFlags = (
  desired: Desired,
  inputs: Pick<Desired, 'etcd'>,
  { hosts }: Observed,
  tuning: readonly TuningFlag[] = TUNING,
): TargetState => {
  const retainedFlags = desired.members.flatMap(({ name }) => {
    const host = hosts.find(({ member }) => member === name)
    if (host === undefined) return []
    const flags = flagsToRetain(inputs.etcd, flagReader(host), tuning)
    return when(flags.length > 0, { member: host.member, flags })
  })
  const tokens = retainedFlags.flatMap(({ flags }) => flags.filter(({ name }) => name === TOKEN_FLAG))
  const { etcd } = desired
  const clusterToken = etcd.clusterToken === TOKEN_PLACEHOLDER ? (tokens[0]?.value ?? '') : etcd.clusterToken
  return { ...desired, etcd: { ...etcd, clusterToken, ...(retainedFlags.length > 0 && { retainedFlags }) } }
}

const flagReader = (host: HostObserved): ((name: string) => string | undefined) => {
  const settings = unitSettings(host) ?? runningSettings(host)
  return (name) => settings?.get(name).value
}
