import { type Desired, describeCluster } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { metricsPorts } from '../etcd/flags.js'
import { blocked } from './blocked.js'
import { findingsFor } from './checks.js'
import { releaseDiffers, differencesOf } from './differences.js'
import { environmentFindings, environmentSaid } from './environment.js'
import { hostOf } from './evidence.js'
import { bootstrapMarker, sameMarker } from './marker.js'
import { inTheWay, runningOthers } from './other-etcds.js'
import { aboutMembers, type Finding, type Plan } from './plan.js'
import { othersNotes, riskWarnings } from './risks.js'
import { type HostFinding, type Work, storageNotes } from './space.js'
import { type FoundingHost, NOTHING } from './stages/facts.js'
import { stagesFor } from './stages/planners.js'
import { foundingUnit, unitAsMeant } from './unit-differs.js'

/**
 * Everything on the hosts that would make a bootstrap fail half-way, all at once: what every host is asked (checks/), and what
 * only a bootstrap asks, as on a cluster that exists, taken ports and full directories are as they should be.
 */
export const preflight = (desired: Desired, observed: Observed): readonly Finding[] => [
  ...desired.members.flatMap((member) => hostFindings(desired, observed, member)),
  ...wayFindings(desired.members, observed),
]

/** What would keep the host of one new member from starting it. `begun`: what lies in its directories is known. */
export const hostFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  { begun } = { begun: false },
): readonly Finding[] => {
  const host = hostOf(observed, member)
  return [
    ...portFindings(desired, host),
    ...foreignFindings(desired, member, host),
    ...(begun ? [] : contentFindings(desired, host)),
    ...findingsFor({ desired, observed, host, works: worksOn(desired, host) }),
    ...environmentFindings(desired, member, host),
  ].map((finding) => ({ about: aboutMembers(member.name), ...finding }))
}

const worksOn = (desired: Desired, host: HostObserved): ReadonlySet<Work> =>
  new Set<Work>(['found', ...(releaseDiffers(desired, host).length > 0 ? (['install'] as const) : [])])

const foreignFindings = (desired: Desired, member: Member, host: HostObserved): readonly HostFinding[] =>
  runningOthers(desired, member, host)
    .filter(inTheWay)
    .map(({ says, next }) => ({ kind: 'other-etcd', problem: says, next }))

const contentFindings = (desired: Desired, host: HostObserved): readonly HostFinding[] => {
  const marker = host.bootstrapMarker
  // A first start of ours that failed early leaves files without a log behind.
  const ours = marker !== undefined && sameMarker(marker, bootstrapMarker(desired))
  if (host.hasMemberData || ours) return []
  const { dataDir, walDir } = desired.layout
  const places = [
    { input: 'data-dir', path: dataDir, empty: host.dataDir.empty },
    { input: 'wal-dir', path: walDir, empty: host.walDir?.empty ?? true },
  ]
  return places
    .filter(({ empty }) => !empty)
    .map(({ input, path }) => ({
      kind: 'directory-not-empty',
      problem: `${path} is not empty, though it holds no etcd member`,
      next: `choose another ${input}, or find out who owns these files, and move them elsewhere if nobody needs them`,
    }))
}

/** Pairs of members of which one cannot reach the other. */
export const wayFindings = (members: readonly Member[], { links }: Observed): readonly Finding[] =>
  links.flatMap(({ from, to, outcome, reason }) => {
    const member = members.find(({ name }) => name === to)
    if (outcome !== 'failed' || member === undefined || !members.some(({ name }) => name === from)) return []
    return [
      {
        kind: 'peer-unreachable',
        about: aboutMembers(from),
        problem: `cannot reach ${member.peerUrl} of ${to}: ${reason}`,
        next: 'check routes and firewalls between them',
      },
    ]
  })

/** Ports that a member will listen on and that somebody else has. */
const portFindings = ({ etcd }: Desired, { listeners, service }: HostObserved): readonly HostFinding[] => {
  const ports = [
    { port: etcd.clientPort, next: 'choose another client-port, or another host' },
    { port: etcd.peerPort, next: 'choose another peer-port, or another host' },
    ...metricsPorts(etcd).map((port, index) => ({
      port,
      next:
        index === 0
          ? 'choose another host, or give that process another port: etcd serves its metrics on this one'
          : 'choose another port in metrics-urls, or another host',
    })),
  ]
  return listeners.flatMap(({ port, pid, command }) => {
    const ours = ports.find((of) => of.port === port)
    const own = service.mainPid !== 0 && pid === service.mainPid
    if (ours === undefined || own) return []
    const who = pid === 0 ? 'an unknown process' : `${command || 'a process'} (pid ${pid})`
    return [{ kind: 'port-in-use', problem: `port ${port} is taken by ${who}`, next: ours.next }]
  })
}

export interface BootstrapOptions {
  readonly now: Date
  readonly kind: 'fresh' | 'unfinished'
  /** What is asked for, with the token that was made in place of the word for it: in units alone, which nobody is shown. */
  readonly named: Desired
}

/**
 * The plan for a cluster that does not exist yet, or whose bootstrap stopped somewhere. Once its members have found each
 * other it takes writes, so from then on those that run are no longer changed, only the missing ones brought up.
 */
export const planBootstrap = (
  desired: Desired,
  observed: Observed,
  { now, kind, named }: BootstrapOptions,
): Plan => {
  const begun = formed(desired, observed)
  const hosts = desired.members.map((member): FoundingHost => {
    const host = hostOf(observed, member)
    const unit = foundingUnit(desired, member, host)
    const life = begun && host.process !== undefined ? 'formed' : 'founding'
    return { member, host, differences: differencesOf(desired, member, host, { life, unit, now }) }
  })
  const differences = hosts.flatMap((host) => host.differences.filter(({ takes }) => takes === 'impossible'))
  if (differences.length > 0) {
    return blocked(
      'the members of an unfinished bootstrap are already running, but do not match the inputs',
      {
        differences,
      },
    )
  }
  const findings = preflight(desired, observed)
  if (findings.length > 0) {
    return blocked('the hosts are not ready for a bootstrap', { findings })
  }
  const verb = kind === 'fresh' ? 'bootstrap' : 'finish the bootstrap of'
  const said = environmentSaid(desired, observed)
  const notes = [
    ...desired.members.flatMap((member) => storageNotes(hostOf(observed, member), desired.layout)),
    ...said.notes,
    ...othersNotes(desired, observed),
  ]
  const warnings = [...said.warnings, ...observed.hosts.flatMap((host) => riskWarnings(desired, host))]
  return {
    kind: 'ready',
    stages: stagesFor({
      ...NOTHING,
      desired,
      observed,
      founding: hosts,
      first: false,
    }),
    summary: `${verb} ${describeCluster(desired)}`,
    units: hosts.map(({ member, host }) => ({
      member: member.name,
      founding: foundingUnit(named, member, host),
      settled: unitAsMeant(named, member, host, observed.cluster),
    })),
    ...(notes.length === 0 ? {} : { notes }),
    ...(warnings.length === 0 ? {} : { warnings }),
  }
}

/** Type=notify: a unit is active only once its member has had a quorum (etcd server/etcdmain/etcd.go). */
const formed = (desired: Desired, observed: Observed): boolean =>
  observed.cluster !== undefined ||
  desired.members.some((member) => hostOf(observed, member).service.activeState === 'active')
