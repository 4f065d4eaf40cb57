import type { Desired, EtcdFlag, DesiredRelease } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import { toolPath } from '../cluster/places.js'
import { TUNING, type TuningFlag, flagsToKeep, TOKEN } from '../etcd/flags.js'
import { whyAbsent, judgeFlag } from '../etcd/judge-flag.js'
import { parseExecStart } from '../etcd/parse-unit.js'
import { RECOMMENDED } from '../etcd/release.js'
import { runningSettings, unitSettings, settingOf } from '../etcd/settings.js'
import { blocked } from './blocked.js'
import { begunVersion, bootstrapMarker, sameMarker, begunToken } from './marker.js'
import { aboutInput, type Finding, type Plan, aboutMembers } from './plan.js'

/** Flags in `etcd-args` that a release, X.Y.Z, would end at. `next`: what to do about them. */
export const absentFlags = (
  { etcd }: Pick<Desired, 'etcd'>,
  version: string,
  next = 'correct it, or leave it out',
): readonly Finding[] =>
  etcd.args.flatMap((flag) => {
    const why = whyAbsent(version, flag)
    return why === undefined
      ? []
      : [
          {
            kind: 'flag-unknown-to-release',
            about: aboutInput('etcd-args'),
            problem: `--${flag.name} ${why}`,
            next,
          },
        ]
  })

/** X.Y.Z that a member serves; where it does not tell, that of `versionOf`. */
export const servedVersion = (host: HostObserved, cluster: ClusterObserved | undefined): string =>
  cluster?.statuses?.find(({ member }) => member === host.member)?.version ?? versionOf(host)

/** X.Y.Z of what runs, else of what would start; empty where the file was exchanged since: nobody knows unless the member tells. */
export const versionOf = ({ binaries, process }: HostObserved): string => {
  const { sha256 = '', version = '' } = binaries.etcd ?? {}
  return process === undefined || process.exeSha256 === '' || process.exeSha256 === sha256 ? version : ''
}

/**
 * The plan of a deploy, blocked where `etcd-args` would give members a flag that only those may keep who run with it already: an earlier
 * version took it, and its workflow goes on working. What else blocks the plan is reported with it.
 */
export const withoutNewRisks = (plan: Plan, desired: Desired, observed: Observed): Plan => {
  const findings = desired.operation === 'deploy' ? newRisks(desired, observed) : []
  if (findings.length === 0) return plan
  return plan.kind === 'blocked'
    ? { ...plan, findings: [...plan.findings, ...findings] }
    : blocked('etcd-args contains flags that cannot be added to a member', { findings })
}

const newRisks = ({ etcd }: Desired, { hosts }: Observed): readonly Finding[] => {
  // What lies on a host without data is of no cluster.
  const members = hosts.filter(
    (host) => host.hasMemberData && (runningSettings(host) ?? unitSettings(host)) !== undefined,
  )
  return etcd.args.flatMap((flag) => {
    const judgement = judgeFlag('', flag, etcd.args)
    if (judgement?.verdict !== 'kept') return []
    const without = members.filter((host) => !hasAlready(host, flag)).map(({ member }) => member)
    if (members.length > 0 && without.length === 0) return []
    const why =
      without.length === members.length
        ? 'only a cluster that already runs with it may keep it'
        : `${without.join(' and ')} ${without.length === 1 ? 'runs' : 'run'} without it`
    return [
      {
        kind: 'flag-unsafe',
        about: aboutInput('etcd-args'),
        problem: `${judgement.flag} ${judgement.says}`,
        next: `leave it out: ${why}`,
      },
    ]
  })
}

/** Does a member run with the flag, or would its unit start it so, with a value of which the same is to be said? */
const hasAlready = (host: HostObserved, { name }: EtcdFlag): boolean =>
  [runningSettings(host), unitSettings(host)].some(
    (settings) =>
      settings !== undefined &&
      namesOf(name).some((known) => {
        const { value } = settingOf(known, settings)
        return value !== undefined && judgeFlag('', { name: known, value })?.verdict === 'kept'
      }),
  )

/** The release that runs may have it by another name: many a flag was experimental first. */
const namesOf = (name: string): readonly string[] => [
  name,
  name.startsWith('experimental-') ? name.slice('experimental-'.length) : `experimental-${name}`,
  ...(name === 'log-outputs' ? ['log-output'] : []),
]

/** What `version` means in this world, or why it has to be given. */
export type ReleaseMeant =
  | {
      readonly ok: true
      readonly release: DesiredRelease
      /** For the log; empty where `version` is given. */
      readonly says: string
    }
  | { readonly ok: false; readonly findings: readonly Finding[] }

/**
 * The release that is meant. One that is left out is, where a cluster exists, the one that runs; of a bootstrap that was begun, the one
 * it was begun with; else the one that this action recommends. Findings where members do not agree on it: nobody but the
 * user knows which of them is meant.
 */
export const releaseMeant = (
  desired: Desired,
  observed: Observed,
  situation: 'fresh' | 'unfinished' | 'existing',
): ReleaseMeant => {
  if (desired.release.version !== '') return { ok: true, release: desired.release, says: '' }
  return situation === 'existing' ? asItRuns(desired, observed) : asBegun(desired, observed)
}

const NEXT = 'set version to the release that every member should run'

const asItRuns = (desired: Desired, { hosts, cluster }: Observed): ReleaseMeant => {
  const members = hosts.map((host) => ({ host, runs: servedVersion(host, cluster) }))
  const versions = new Set(members.map(({ runs }) => runs))
  const findings = members.flatMap(({ host, runs }) => {
    const problems = [
      ...(versions.size > 1 && runs !== '' ? [saysVersion(host, runs)] : []),
      ...whyNotKept(desired, host, runs),
    ]
    return problems.length === 0
      ? []
      : [
          {
            kind: 'version-ambiguous',
            about: aboutMembers(host.member),
            problem: problems.join(', and '),
            next: NEXT,
          },
        ]
  })
  const [version = ''] = versions
  if (findings.length > 0 || version === '') return { ok: false, findings }
  return {
    ok: true,
    release: { ...desired.release, version, kept: true },
    says: `version is not set: keeping etcd ${version}, which every member runs`,
  }
}

const saysVersion = ({ process }: HostObserved, version: string): string =>
  process === undefined ? `is down and would start ${version}` : `runs ${version}`

/** Why a member cannot be left on what it runs: its next start would be of something else, or it cannot be asked. */
const whyNotKept = ({ layout }: Desired, host: HostObserved, runs: string): readonly string[] => {
  const { etcd, etcdctl } = host.binaries
  const path = toolPath(layout, 'etcd')
  const started = host.process?.argv[0] ?? (host.service.unit && parseExecStart(host.service.unit.text)?.[0])
  if (etcd === undefined) {
    const where =
      started === undefined || started === path ? '' : `: it starts ${started} (is bin-dir right?)`
    return [`there is no ${path}${where}`]
  }
  if (etcd.version === '') return [`${path} does not run`]
  if (runs === '')
    return [`does not report its version, and runs a different binary than ${path} (${etcd.version})`]
  return [
    ...(etcd.version === runs ? [] : [`${path} is ${etcd.version}, which it would run after a restart`]),
    ...(etcdctl === undefined ? [`there is no ${path}ctl to ask it with`] : []),
  ]
}

const asBegun = (desired: Desired, { hosts }: Observed): ReleaseMeant => {
  const ours = hosts.flatMap(({ member, bootstrapMarker: marker }) => {
    const version =
      marker !== undefined && sameMarker(marker, bootstrapMarker(desired)) ? begunVersion(marker) : undefined
    return version === undefined ? [] : [{ member, version }]
  })
  // A note without a version is an older action's; its members run what is on their disks.
  const begun = ours.length > 0 ? ours : hosts.flatMap(startedOn)
  const [version, ...others] = new Set(begun.map((of) => of.version))
  if (others.length > 0) {
    return {
      ok: false,
      findings: begun.map((of) => ({
        kind: 'bootstrap-versions-differ',
        about: aboutMembers(of.member),
        problem: `its bootstrap was started with etcd ${of.version}`,
        next: NEXT,
      })),
    }
  }
  return version === undefined
    ? {
        ok: true,
        release: { ...desired.release, version: RECOMMENDED },
        says: `version is not set: using etcd ${RECOMMENDED}, which this version of the action recommends`,
      }
    : {
        ok: true,
        release: { ...desired.release, version },
        says: `version is not set: using etcd ${version}, which this bootstrap was started with`,
      }
}

const startedOn = ({ member, hasMemberData, binaries }: HostObserved) =>
  hasMemberData && binaries.etcd !== undefined && binaries.etcd.version !== ''
    ? [{ member, version: binaries.etcd.version }]
    : []

/**
 * Stands in plans, and so in their digests, for the token that a bootstrap makes for its cluster alone: a plan is the same each time it
 * is made. No input can hold it.
 */
export const NEW_TOKEN = '(unique)'

/** What `cluster-token` means where it is left out and there may be no cluster: the token of the bootstrap that was begun, else a new one. */
export const withBegunToken = (asked: Desired, { hosts }: Observed): Desired =>
  asked.etcd.clusterToken === '' ? withToken(asked, begunToken(asked, hosts) ?? NEW_TOKEN) : asked

/** The same with the token that was made, where one is to be. */
export const withNewToken = (desired: Desired, made: string): Desired =>
  desired.etcd.clusterToken === NEW_TOKEN ? withToken(desired, made) : desired

/** A token in the place of the one there is. */
export const withToken = (desired: Desired, clusterToken: string): Desired => ({
  ...desired,
  etcd: { ...desired.etcd, clusterToken },
})

/**
 * The same where there is a cluster: each member keeps the token that its unit has, and tuning values that this action once set. One
 * without a unit gets the token of the others, and none where nobody tells it: etcd does not look at it any more.
 */
export const withKeptFlags = (
  desired: Desired,
  asked: Pick<Desired, 'etcd'>,
  { hosts }: Observed,
  tuning: readonly TuningFlag[] = TUNING,
): Desired => {
  const kept = desired.members.flatMap(({ name }) => {
    const host = hosts.find(({ member }) => member === name)
    if (host === undefined) return []
    const flags = flagsToKeep(asked.etcd, valuesOf(host), tuning)
    return flags.length === 0 ? [] : [{ member: host.member, flags }]
  })
  const tokens = kept.flatMap(({ flags }) => flags.filter(({ name }) => name === TOKEN))
  const { etcd } = desired
  const clusterToken = etcd.clusterToken === NEW_TOKEN ? (tokens[0]?.value ?? '') : etcd.clusterToken
  return { ...desired, etcd: { ...etcd, clusterToken, ...(kept.length === 0 ? {} : { kept }) } }
}

/** What the unit of a host has of a flag, else what runs there. */
const valuesOf = (host: HostObserved): ((name: string) => string | undefined) => {
  const settings = unitSettings(host) ?? runningSettings(host)
  return (name) => settings && settingOf(name, settings).value
}
