/**
 * Adds to a change of members what another tool's layout needs. A blank host gets a copy of a member's files.
 * A host with that tool's unit keeps its files, and joins under a drop-in that is removed before it votes.
 */
import { type Desired, type EtcdFlag, isGiven, type Layout, layoutOf } from '../../cluster/desired.js'
import { firstStartPaths } from '../../cluster/member-setup.js'
import { bareHost, isAddress, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { folderOf, unitName } from '../../cluster/places.js'
import { minorOf } from '../../cluster/version.js'
import { isPlainValue, renderFirstStart, valuesInEffect } from '../../etcd/rewrite-start.js'
import { atCurrentAddress } from '../../etcd/settings.js'
import { isOurUnit } from '../../etcd/unit.js'
import { type AdoptedMember, isAdopted, startOf } from '../adopted/start.js'
import { blocked, blockedIfAny } from '../blocked.js'
import { hostOf } from '../bootstrap/evidence.js'
import { sha256 } from '../differences/text-diff.js'
import { type HostFinding, when } from '../findings.js'
import {
  aboutMembers,
  type Aspect,
  type Difference,
  type FileChange,
  type Finding,
  type Plan,
  OWN_LAYOUT_FIRST,
} from '../plan.js'
import {
  blankHostFindings,
  factAt,
  forecastOfNewHost,
  isValidFor,
  ownedLike,
  planCopy,
} from './copy-model.js'
import { listedAt } from './member-list.js'
import {
  boundAddresses,
  chooseModel,
  dataFolders,
  fileFolders,
  layoutLike,
  type Model,
  ownFlags,
  reachableAt,
  settingsOf,
  startsEtcd,
  usesDiscovery,
  withParents,
} from './model.js'
import { findMovedMembers } from './new-address.js'
import type { MemberSetup } from './setup.js'
import { isServiceOf, type MembershipChange } from './who-joins-and-leaves.js'

/** A member that joins, with the settings that name the members at its turn. */
interface Joiner {
  readonly member: Member
  readonly joinFlags: readonly EtcdFlag[]
  readonly now: Date
}

export interface PlannedSetup {
  /** May be absent if there are findings. */
  readonly setup?: MemberSetup | undefined
  readonly findings: readonly HostFinding[]
}

/** Plans the setup of a joining member. Returns undefined if it gets this action's layout. */
export const planSetup = (desired: Desired, observed: Observed, joiner: Joiner): PlannedSetup | undefined => {
  const { member, joinFlags, now } = joiner
  const host = hostOf(observed, member)
  const model = chooseModel(desired, observed.hosts)
  if (isAdopted(host)) return planUnderOwnUnit(desired, observed, { ...joiner, host, model })
  if (desired.layout.adopted === undefined) return undefined
  if (model === undefined) {
    const problem = `no member runs as ${desired.layout.serviceName}.service, whose files it would get`
    return { findings: [{ kind: 'no-model', problem, next: 'list a running member first in hosts' }] }
  }
  const layout = layoutLike(desired, model, member)
  const request = {
    desired,
    model,
    member,
    host,
    layout,
    now,
    flags: [...ownFlags(model, member, host, layout), ...joinFlags],
  }
  const folders = foldersLike(model, layout, fileFolders(model.host))
  const copy = planCopy(request, folders)
  return {
    setup: { layout, folders, copy, foreseen: forecastOfNewHost(request, copy) },
    findings: blankHostFindings(request),
  }
}

/**
 * Returns the data folders, those in `more` that the model has, and their parents, owned like the model's.
 */
const foldersLike = (
  model: Model | undefined,
  layout: Layout,
  more: readonly string[],
): MemberSetup['folders'] => {
  const { serviceUser, adopted } = layout
  const data = dataFolders(layout)
  return withParents([...data, ...more.filter((path) => factAt(model?.host, path))]).map((path) => {
    const fact = factAt(model?.host, path)
    const usual = data.includes(path)
      ? { path, mode: '700', owner: serviceUser, group: adopted?.serviceGroup ?? '' }
      : { path, mode: '755', owner: 'root', group: 'root' }
    // The parent of a WAL directory may be shared with other programs.
    const isEtcds =
      path === layout.dataDir ||
      (data.includes(path) && serviceUser !== 'root' && fact?.owner === serviceUser)
    return { kind: isEtcds ? 'data' : 'folder', ...ownedLike(fact && !fact.isUnsafe ? fact : usual) }
  })
}

/** Plans to join a member with the files that its host has. */
const planUnderOwnUnit = (
  desired: Desired,
  observed: Observed,
  joiner: Joiner & { readonly host: AdoptedMember; readonly model: Model | undefined },
): PlannedSetup => {
  const { host, model, joinFlags } = joiner
  const { layout, override, config } = host.adopted
  const paths = firstStartPaths(layout)
  // An interrupted run may have left the drop-in.
  const units = host.adopted.units.filter(({ path }) => path !== paths.dropIn)
  const adopted = { ...host.adopted, units }
  const unitText = startOf({ ...host, adopted })
    .units.map(({ text }) => text)
    .join('\n')
  const canOverride = startsEtcd(host) && joinFlags.every(({ value }) => isPlainValue(value))
  const firstStart = canOverride
    ? renderFirstStart({ unitText, config: override.config ?? config }, joinFlags, paths.settings)
    : undefined
  const reasons = [
    ...when(!firstStart, 'its list of members cannot be overridden'),
    ...whyUnfit(desired, observed, host, joiner),
  ]
  const findings = reasons.map((why) => ({
    kind: 'unit-unfit-to-join',
    problem: `cannot join under ${units[0]?.path}, because ${why}`,
    next: 'correct that with the tool that set it up, or uninstall etcd there to have the host set up like the others',
  }))
  const folders = host.hasMemberData ? [] : foldersLike(model, layout, [])
  return { findings, setup: firstStart && { layout, folders, firstStart, foreseen: { adopted } } }
}

/** Returns the reasons why a host's own files would not start this member, as clauses. */
const whyUnfit = (
  { release }: Desired,
  { cluster }: Observed,
  host: AdoptedMember,
  { member, now }: Joiner,
): readonly string[] => {
  const { layout, peerCaPem } = host.adopted
  const settings = settingsOf(host)
  const version = host.binaries.etcd?.version ?? ''
  const name = settings.get('name') ?? 'default'
  const certificate = host.files.peerCertificate
  const isOfCluster =
    cluster &&
    (listedAt(cluster, member.peerUrl) !== undefined ||
      host.dataOf?.clusterId === cluster.clusterId ||
      isServiceOf(host, cluster) ||
      namesOnlyItself(settings, member))
  const address = bareHost(new URL(member.peerUrl).hostname)
  const reasons = [
    ...when(!isOfCluster, `it names no member of ${clusterNamed(cluster?.clusterId)}`),
    ...when(
      version === '' || minorOf(version) !== minorOf(release.version),
      `it starts ${version ? `etcd ${version}` : 'no etcd that works'}, and the others run ${release.version}`,
    ),
    ...when(!['', member.name].includes(name) && !name.includes('%'), `it names the member ${name}`),
    ...when(/^(?:1|t|true)$/i.test(settings.get('force-new-cluster') ?? ''), 'it sets force-new-cluster'),
    ...when(usesDiscovery(host), 'it finds its peers by discovery'),
    ...when(
      certificate && !isValidFor({ ...member, address }, certificate.text, peerCaPem, now),
      `${certificate?.path} is not valid for ${member.peerUrl}`,
    ),
    ...Object.values(layout.adopted?.files ?? {}).flatMap(({ path, mode }) =>
      when(path !== '' && mode === '', `there is no ${path}`),
    ),
  ]
  return [...new Set(reasons)]
}

/** Checks whether these are the settings of a member that began a cluster by itself, as with etcdadm. */
const namesOnlyItself = (settings: ReadonlyMap<string, string>, { name, peerUrl }: Member): boolean =>
  ['', `${name}=${peerUrl}`].includes(settings.get('initial-cluster') ?? '')

/** Returns what a setup adds to its host, from which the plan's items are made. */
export const setupDifferences = (
  { release }: Desired,
  { name }: Member,
  { layout, copy }: MemberSetup,
): readonly Difference[] => {
  const listed = (files: readonly { readonly path: string }[]): string =>
    files.map(({ path }) => path).join(', ')
  const details: readonly (readonly [Aspect, string])[] = copy
    ? [
        ['user', copy.users.map((user) => `${user}, if missing`).join('; ')],
        ['release', `etcd ${release.version} in ${folderOf(copy.program)}`],
        [
          'certificate',
          listed([...copy.caFiles, ...copy.pairs.flatMap(({ certificate, key }) => [certificate, key])]),
        ],
        ['unit', `like those of ${copy.model}: ${listed([...copy.environmentFiles, ...copy.files])}`],
      ]
    : [
        [
          'unit',
          `only ${firstStartPaths(layout).dropIn}, so that it joins and does not bootstrap; it is removed afterwards`,
        ],
      ]
  return details.flatMap(([aspect, detail]) =>
    detail === '' ? [] : { member: name, aspect, removedBy: 'start' as const, detail },
  )
}

/** Returns the digests of a new member's units and config files, so that an approval covers them. */
export const copiedFiles = ({ name }: Member, setup: MemberSetup | undefined): readonly FileChange[] =>
  (setup?.copy?.files ?? []).map(({ path, content }) => ({
    member: name,
    path,
    before: '',
    after: sha256(content),
    diff: [],
  }))

/** Reports adopted hosts whose data does not prove that they have the listed member of this cluster. */
export const unprovenFindings = (observed: Observed, members: readonly Member[]): readonly Finding[] =>
  members.flatMap((member) => {
    const { adopted, dataOf } = hostOf(observed, member)
    const { cluster } = observed
    const row = cluster && listedAt(cluster, member.peerUrl)
    if (!adopted || (row && dataOf?.memberId === row.id && dataOf.clusterId === cluster.clusterId)) return []
    return {
      kind: 'member-not-proven',
      about: aboutMembers(member.name),
      problem: `the data in ${adopted.layout.dataDir} does not show that it is the member at ${member.peerUrl} of ${clusterNamed(cluster?.clusterId)}`,
      next: 'check its line in hosts, and choose the cluster with service-name or peer-port',
    }
  })

/** Warns of each new member that must listen on every interface, although another member does not. */
const wildcardWarnings = ({ hosts }: Observed, { joining }: MembershipChange): readonly string[] =>
  joining.flatMap(({ member }) => {
    const host = hosts.find((one) => one.member === member.name)
    const isBlank = host !== undefined && host.service.unit === undefined
    if (!isBlank || isAddress(member.address) || reachableAt(member, host).length > 0) return []
    const narrower = hosts.find((one) => boundAddresses(one).length > 0)
    const why = host.addressesOfName
      ? `${member.address} is none of the network addresses of its host there (see /etc/hosts)`
      : 'hosts gives it by a name, and etcd listens only at IP addresses'
    return narrower
      ? `${member.name} will listen on every interface (0.0.0.0), unlike ${narrower.member}, because ${why}: change that first, or let a firewall guard its ports`
      : []
  })

/** Returns warnings about how new members differ, and what the other tool does not know after the change. */
export const inventoryWarnings = (observed: Observed, change: MembershipChange): readonly string[] => {
  const [{ hosts }, { joining, leaving }] = [observed, change]
  const isBlank = ({ name }: Member): boolean =>
    !hosts.some(({ member, adopted }) => member === name && adopted)
  const wildcards = wildcardWarnings(observed, change)
  if (!hosts.some(isAdopted)) return wildcards
  return [
    ...wildcards,
    ...joining
      .filter(({ member }) => isBlank(member))
      .map(({ member: { name, peerUrl }, replaces }) =>
        replaces
          ? `${name} gets only etcd's own files: packages, scripts and client certificates of the tool that set up this cluster are missing there`
          : `the tool that set up this cluster does not know ${name} (${peerUrl}): add it to that tool's inventory and to your clients' endpoints`,
      ),
    ...leaving.map(
      ({ member: { name, peerUrl } }) =>
        `the tool that set up this cluster may start ${name} (${peerUrl}) again: remove it from that tool's inventory and from your clients' endpoints`,
    ),
  ]
}

/** Returns a clause if sh/force-new-cluster.sh cannot start an adopted member. */
const whyNotForceable = ({ adopted, service, exposed = [] }: HostObserved): string | undefined => {
  if (adopted === undefined) return undefined
  if (adopted.config) return `etcd reads only ${adopted.config.path}`
  if (valuesInEffect(service.unit?.text ?? '', 'Type').at(-1) !== 'notify')
    return 'its unit does not report when etcd is ready'
  if (adopted.layout.walDir !== '') return 'its WAL is outside its data directory'
  const shared = exposed.find(({ of }) => of === 'data')
  return shared && `users other than root can write to ${shared.path}`
}

const OWN_FIRST = 'deploy with the old address and ports and with layout set to own, then change them'
const NOT_IN_THEIR_LAYOUT = "this cannot be done in another tool's layout"

/**
 * Refuses if all of another tool's members run at other URLs than the inputs have, so that none was found.
 * Inputs that describe their unit take them over instead.
 */
const refusalOfMovingAll = (desired: Desired, observed: Observed): Plan | undefined => {
  if ((['service-user', 'bin-dir', 'ca-dir', 'hardening'] as const).some((input) => isGiven(desired, input)))
    return undefined
  const findings = desired.members.flatMap((member) => {
    const host = hostOf(observed, member)
    const now = atCurrentAddress(member, host)
    const isElsewhere =
      [now.peerUrl, now.clientUrl].every((url) => url.startsWith('https:')) &&
      (now.peerUrl !== member.peerUrl || now.clientUrl !== member.clientUrl)
    if (!isElsewhere || isOurUnit(host.service.unit?.text ?? '')) return []
    const problem = `another tool has set up its ${unitName(desired.layout)} at ${now.peerUrl} and ${now.clientUrl}`
    return {
      kind: 'adopted-at-other-urls',
      about: aboutMembers(member.name),
      problem,
      next: `${OWN_FIRST}; for a second cluster, set service-name`,
      advice: OWN_LAYOUT_FIRST,
    }
  })
  return findings.length < desired.members.length ? undefined : blocked(NOT_IN_THEIR_LAYOUT, { findings })
}

/** Refuses the work on members that needs this action's unit: new addresses, moves, and some rebuilds. */
export const refusalInOtherLayout = (desired: Desired, observed: Observed): Plan | undefined => {
  if (!observed.hosts.some(isAdopted)) return refusalOfMovingAll(desired, observed)
  const moved = findMovedMembers(desired, observed).filter(({ member }) => layoutOf(desired, member).adopted)
  const survivor =
    observed.offlineData && observed.hosts.find(({ member }) => member === desired.force?.member)
  const why = survivor && whyNotForceable(survivor)
  const findings = [
    ...moved.map(({ member, row }) => ({
      kind: 'adopted-member-moves',
      about: aboutMembers(member.name),
      problem: `holds the data of ${row.name}, which is listed at ${row.peerUrls.join(', ')}; its address is in the files and certificates of another tool`,
      next: OWN_FIRST,
      advice: OWN_LAYOUT_FIRST,
    })),
    ...(survivor && why
      ? [
          {
            kind: 'adopted-not-forceable',
            about: aboutMembers(survivor.member),
            problem: `cannot be started with force-new-cluster under the unit of another tool, because ${why}`,
            next: 'restore a snapshot, or see docs/members.md#clusters-of-other-tools; layout set to own allows it, but needs a quorum',
          },
        ]
      : []),
  ]
  return blockedIfAny(NOT_IN_THEIR_LAYOUT, findings)
}
