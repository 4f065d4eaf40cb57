/**
 * Plans membership changes in an adopted cluster, which another tool installed. A blank host gets a copy of
 * the files of a running member, the "model". A host that already has the other tool's unit keeps its files,
 * and joins with a drop-in that is removed before the member is promoted.
 */
import { showName } from '../../cluster/auth/users.js'
import { type Desired, type EtcdFlag, lastFlag, type Layout } from '../../cluster/desired.js'
import { firstStartPaths } from '../../cluster/facts/paths.js'
import { bareHost, isPlainUrl, type Member } from '../../cluster/member.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { parentOf, serviceGroupOf } from '../../cluster/paths.js'
import { compareMinors, minorOf } from '../../cluster/version.js'
import { readDropIn } from '../../etcd/drop-in/text.js'
import { usesAutoTls } from '../../etcd/settings/in-force.js'
import { commonNameIn } from '../../etcd/settings/peer-names.js'
import { isPlainValue, renderFirstStart } from '../../etcd/unit/rewrite-start.js'
import type { MembershipChange } from '../changes.js'
import { unbindableFindings } from '../checks/addresses.js'
import { plainWildcardFindings } from '../checks/plain-listeners.js'
import { sha256 } from '../differences/text-diff.js'
import { type HostFinding, when } from '../findings.js'
import type { CopiedInstallation, MemberSetup } from '../member-setup.js'
import { aboutMembers, type Aspect, type Difference, type FileChange, type Finding } from '../plan.js'
import { type AdoptedMember, isAdopted, startConfigOf } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { nextStartFlags } from '../state/installation.js'
import { findListedMember } from '../state/member-list.js'
import {
  blankHostFindings,
  modelForHost,
  pathFactAt,
  predictNewHostFacts,
  isCertificateValidFor,
  withPortableOwner,
  planFilesOfBlankHost,
} from './copy-model.js'
import {
  boundAddresses,
  chooseModelMember,
  dataDirectories,
  fileDirectories,
  layoutForNewMember,
  type Model,
  flagsDifferingFromModel,
  reachableAddresses,
  nextStartSettings,
  startsEtcd,
  usesDiscovery,
  withParents,
} from './model.js'
import { isUnitOfCluster } from './membership-change.js'

/** A joining member. `joinFlags` list the members that the cluster will have when it joins. */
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

/**
 * Plans the host of a joining member in another tool's layout: with its existing unit, or with a copy of a
 * running member's files. Returns undefined if the member gets etcd-deploy's layout.
 */
export const planSetup = (desired: Desired, observed: Observed, joiner: Joiner): PlannedSetup | undefined => {
  const { member, joinFlags, now } = joiner
  const host = hostOf(observed, member)
  const chosen = chooseModelMember(desired, observed.hosts)
  const model = chosen && modelForHost(desired, chosen, host)
  if (isAdopted(host)) return planJoinUnderExistingUnit(desired, observed, { ...joiner, host, model })
  if (desired.layout.adopted === undefined) return undefined
  if (model === undefined) {
    const problem = `no member runs as ${desired.layout.serviceName}.service, whose files it would get`
    return { findings: [{ kind: 'no-model', problem, next: 'list a running member first in hosts' }] }
  }
  const layout = layoutForNewMember(desired, model, member)
  const request = {
    desired,
    model,
    member,
    host,
    layout,
    now,
    flags: [...flagsDifferingFromModel(model, member, host, layout), ...joinFlags],
  }
  const dirs = directoriesForNewMember(model, layout, fileDirectories(model.host))
  const installation = planFilesOfBlankHost(request, dirs)
  return {
    setup: { layout, dirs, installation, predictedFacts: predictNewHostFacts(request, installation) },
    findings: [
      ...blankHostFindings(request),
      ...unbindableFindings(member, host, request.flags),
      ...plainWildcardFindings(member, request.flags, nextStartFlags(model.host)),
      ...missingUserFindings(desired, observed, installation),
    ],
  }
}

/** Reports a new certificate whose common name is not an etcd user, as when each member has its own name. */
const missingUserFindings = (
  { etcdUser }: Desired,
  { users }: Observed,
  { pairs, etcdctlPair }: CopiedInstallation,
): readonly HostFinding[] => {
  const pair = pairs.find(({ certificate }) => certificate.path === etcdctlPair?.CERT)
  const name = commonNameIn(pair?.request.subject ?? [])
  return when(users?.isOn && etcdUser === undefined && name !== '' && !users.names.includes(name), {
    kind: 'new-name-without-root',
    problem: `would get a certificate for ${showName(name)}, which is not an etcd user, so this action would be locked out there`,
    next: `first deploy without this host, and with ${showName(name)}: { root: true } in users; or set etcd-user and etcd-password`,
  })
}

/**
 * Returns the directories to create for a new member, with their parents. `otherPaths` are included only if
 * the model's host has them. Owners and modes are copied from that host where possible.
 */
const directoriesForNewMember = (
  model: Model | undefined,
  layout: Layout,
  otherPaths: readonly string[],
): MemberSetup['dirs'] => {
  const { serviceUser } = layout
  const data = dataDirectories(layout)
  return withParents([...data, ...otherPaths.filter((path) => pathFactAt(model?.host, path))]).map((path) => {
    // `fact.isUnsafe`: the path leads through a symlink that a user other than root controls.
    const fact = pathFactAt(model?.host, path)
    const defaults = data.includes(path)
      ? { path, mode: '700', owner: serviceUser, group: serviceGroupOf(layout) }
      : { path, mode: '755', owner: 'root', group: 'root' }
    // The parent of a WAL directory may be shared with other programs.
    const belongsToEtcd =
      path === layout.dataDir ||
      (data.includes(path) && serviceUser !== 'root' && fact?.owner === serviceUser)
    return {
      kind: belongsToEtcd ? 'data' : 'folder',
      ...withPortableOwner(fact && !fact.isUnsafe ? fact : defaults),
    }
  })
}

/**
 * Plans to join a member with the unit and files that another tool has put on its host, plus a drop-in for
 * the first start. Returns findings too if those files do not fit.
 */
const planJoinUnderExistingUnit = (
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
  const unitText = startConfigOf({ ...host, adopted })
    .units.map(({ text }) => text)
    .join('\n')
  const canOverride = startsEtcd(host) && joinFlags.every(({ value }) => isPlainValue(value))
  const firstStart = canOverride
    ? renderFirstStart({ unitText, config: override.config ?? config, layout }, joinFlags, paths.settings)
    : undefined
  const reasons = [
    ...when(!firstStart, 'its list of members cannot be overridden'),
    ...whyFilesCannotJoin(desired, observed, host, joiner),
  ]
  const findings = reasons.map((why) => ({
    kind: 'unit-unfit-to-join' as const,
    problem: `cannot join under ${units[0]?.path}, because ${why}`,
    next: 'correct that with the tool that set it up, or uninstall etcd there to have the host set up like the others',
  }))
  const dirs = host.hasMemberData ? [] : directoriesForNewMember(model, layout, [])
  return { findings, setup: firstStart && { layout, dirs, firstStart, predictedFacts: { adopted } } }
}

const whyFilesCannotJoin = (
  { release }: Desired,
  { cluster }: Observed,
  host: AdoptedMember,
  { member, now, model }: Joiner & { readonly model: Model | undefined },
): readonly string[] => {
  const { layout, peerCaPem } = host.adopted
  const settings = nextStartSettings(host)
  const version = host.binaries.etcd?.version ?? ''
  const name = settings.get('name') ?? 'default'
  const certificate = host.files.peerCertificate
  const belongsToCluster =
    cluster &&
    (findListedMember(cluster, member.peerUrl) !== undefined ||
      host.dataIdentity?.clusterId === cluster.clusterId ||
      isUnitOfCluster(host, cluster) ||
      namesOnlyItself(settings, member))
  const address = bareHost(new URL(member.peerUrl).hostname)
  const reasons = [
    ...when(!belongsToCluster, `it lists no member of ${clusterNamed(cluster?.clusterId)}`),
    ...when(
      version === '' ||
        (minorOf(version) !== minorOf(release.version) && !wasUpgradedFrom(release.version, host)),
      `it starts ${version ? `etcd ${version}` : 'no etcd that works'}, and the others run ${release.version}`,
    ),
    ...when(!['', member.name].includes(name) && !name.includes('%'), `it names the member ${name}`),
    ...when(/^(?:1|t|true)$/i.test(settings.get('force-new-cluster') ?? ''), 'it sets force-new-cluster'),
    ...when(usesDiscovery(host), 'it finds its peers by discovery'),
    ...when(
      isPlainUrl(member.peerUrl) &&
        !settings.get('peer-cert-file') &&
        cluster?.members.some(({ peerUrls }) => !peerUrls.some(isPlainUrl)),
      'it has no certificate for peers, and they use TLS',
    ),
    ...when(
      !isPlainUrl(member.peerUrl) &&
        model &&
        isPlainUrl(model.member.peerUrl) &&
        !hasPeerCertificate(model.host),
      'it uses TLS for peers, and they have no certificate',
    ),
    ...when(
      certificate && !isCertificateValidFor({ ...member, address }, certificate.text, peerCaPem, now),
      `${certificate?.path} is not valid for ${member.peerUrl}`,
    ),
    ...Object.values(layout.adopted?.files ?? {}).flatMap(({ path, mode }) =>
      when(path !== '' && mode === '', `there is no ${path}`),
    ),
  ]
  return [...new Set(reasons)]
}

/** A member that etcd-deploy has upgraded may rejoin a cluster that is still on the previous minor. */
const wasUpgradedFrom = (release: string, { binaries, adopted }: AdoptedMember): boolean =>
  readDropIn(adopted.override.unitText ?? '').program !== undefined &&
  compareMinors(binaries.etcd?.version ?? '', release) === 1

const hasPeerCertificate = (host: AdoptedMember): boolean =>
  Boolean(lastFlag(nextStartFlags(host), 'peer-cert-file')) ||
  usesAutoTls(nextStartFlags(host), 'peer-auto-tls')

/** etcdadm leaves `initial-cluster` like this on a member that bootstrapped a cluster by itself. */
const namesOnlyItself = (settings: ReadonlyMap<string, string>, { name, peerUrl }: Member): boolean =>
  ['', `${name}=${peerUrl}`].includes(settings.get('initial-cluster') ?? '')

export const setupDifferences = (
  { release }: Desired,
  { name }: Member,
  { layout, installation }: MemberSetup,
): readonly Difference[] => {
  const listPaths = (files: readonly { readonly path: string }[]): string =>
    files.map(({ path }) => path).join(', ')
  const details: readonly (readonly [Aspect, string])[] = installation
    ? [
        ['user', installation.users.map((user) => `${user}, if missing`).join('; ')],
        ['release', `etcd ${release.version} in ${parentOf(installation.etcdPath)}`],
        [
          'certificate',
          listPaths([
            ...installation.caFiles,
            ...installation.pairs.flatMap(({ certificate, key }) => [certificate, key]),
          ]),
        ],
        [
          'unit',
          `like those of ${installation.model}: ${listPaths([...installation.environmentFiles, ...installation.files])}`,
        ],
      ]
    : [
        [
          'unit',
          `only ${firstStartPaths(layout).dropIn}, so that it joins and does not bootstrap; it is removed afterwards`,
        ],
      ]
  return details.flatMap(([aspect, detail]) =>
    detail === '' ? [] : { member: name, aspect, fixedBy: 'start' as const, detail },
  )
}

/** Records a digest of each copied unit and config file, so that an approval of the plan covers them. */
export const copiedFileChanges = ({ name }: Member, setup: MemberSetup | undefined): readonly FileChange[] =>
  (setup?.installation?.files ?? []).map(({ path, content }) => ({
    member: name,
    path,
    before: '',
    after: sha256(content),
    diff: [],
  }))

/**
 * Reports adopted members whose identity cannot be verified. A member's data must have this cluster's ID, and
 * the member ID that is listed for its peer URL.
 */
export const unverifiedMemberFindings = (
  observed: Observed,
  members: readonly Member[],
): readonly Finding[] =>
  members.flatMap((member) => {
    const { adopted, dataIdentity } = hostOf(observed, member)
    const { cluster } = observed
    const row = cluster && findListedMember(cluster, member.peerUrl)
    const isVerified =
      row && dataIdentity?.memberId === row.id && dataIdentity.clusterId === cluster.clusterId
    if (!adopted || isVerified) return []
    return {
      kind: 'member-not-proven' as const,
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
    if (!isBlank || member.listen !== undefined || reachableAddresses(member, host).length > 0) return []
    const boundHost = hosts.find((one) => boundAddresses(one).length > 0)
    const why = host.addressesOfName
      ? `${member.address} is not one of the network addresses of its host there (see /etc/hosts)`
      : 'hosts gives it by a name, and etcd listens only at IP addresses'
    return boundHost
      ? `${member.name} will listen on every interface (0.0.0.0), unlike ${boundHost.member}, because ${why}: to choose its addresses, write listen= in its line of hosts`
      : []
  })

export const membershipWarnings = (observed: Observed, change: MembershipChange): readonly string[] => {
  const { hosts } = observed
  const { joining, leaving } = change
  const lacksAdoptedUnit = ({ name }: Member): boolean =>
    !hosts.some(({ member, adopted }) => member === name && adopted)
  const wildcards = wildcardWarnings(observed, change)
  if (!hosts.some(isAdopted)) return wildcards
  const isNamedAfterMember = hosts.some(({ member, adopted }) =>
    [adopted?.layout.serviceName, adopted?.layout.dataDir].some(
      (nameOrPath) => member !== 'etcd' && nameOrPath?.includes(member),
    ),
  )
  return [
    ...wildcards,
    ...when(
      isNamedAfterMember && joining.some(({ member }) => lacksAdoptedUnit(member)),
      "a new member gets the service name and data directory of another one, which have that member's name in them: have the tool that set up this cluster use the same there, or it would start a second etcd",
    ),
    ...joining
      .filter(({ member }) => lacksAdoptedUnit(member))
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
