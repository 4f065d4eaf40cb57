/**
 * Reports what prevents a new layout: etcd-deploy's unit, or another service name, user or directory. Here,
 * `host.adopted` is a member's present layout, even if etcd-deploy installed it, and `target` has the new
 * one. The finding kinds `layout-with-X` mean that the layout cannot change together with X.
 */
import { shell } from '../../advised-command.js'
import { peerAddressOf, withAddress } from '../../cluster/addresses.js'
import type { Desired, Layout } from '../../cluster/desired.js'
import { hasPeerAddress, withScheme, hasPeerUrl, isPlainUrl, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { caFilePaths, tlsFilePaths, walDirFlag } from '../../cluster/paths.js'
import { metricsPorts } from '../../etcd/flags/flags.js'
import { hasClientCertAuth, servesWithAutoTls } from '../../etcd/settings/tls.js'
import { sameCaBundle } from '../../pki/trust.js'
import { hasOtherIssuer } from '../certificates/trust.js'
import { pendingEditFindings } from '../differences/pending-edits.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { membersWithOutdatedList } from '../members/outdated-list.js'
import { sharedDirectoryFindings } from '../other-etcds/neighbours.js'
import { ABOUT_CLUSTER, aboutMembers, type Finding, type RunRemedy } from '../plan.js'
import { canMigrateLayout, type AdoptedMember, nextStartOfAdopted } from '../state/adopted.js'
import { managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { installationOn, layoutOn, nextStartFlags } from '../state/installation.js'
import { findListedMember } from '../state/member-list.js'
import { localDropIns } from '../state/old-unit.js'
import { flagsToInherit, mayHoldSecret } from '../state/present-members.js'
import { listUnits } from '../warnings/dependents.js'
import { adviseChangingLayoutLater, adviseOneVersionFirst, adviseSeparateRuns } from './advice.js'

export const clusterObstacles = (desired: Desired, observed: Observed): readonly Finding[] => {
  const { members } = desired
  const { members: listed = [], statuses = [] } = observed.cluster ?? {}
  const separateRuns = adviseSeparateRuns(desired, observed)
  const changeLayoutLater = adviseChangingLayoutLater(desired, observed)
  const hasLearner = listed.some(({ isLearner }) => isLearner)
  const clusterFindings = [
    ...when(membersWithOutdatedList(observed).length > 0, {
      kind: 'layout-with-old-members',
      problem: 'its members do not agree on the member list',
      ...changeLayoutLater,
    }),
    ...when(listed.length > members.length, {
      kind: 'layout-with-members',
      problem: 'it has members that are not in hosts, or are marked to leave',
      ...separateRuns.members,
    }),
    ...when(hasLearner, {
      kind: 'layout-with-learner',
      problem: 'one of its members is still a learner',
      ...changeLayoutLater,
    }),
    ...when(new Set(statuses.map(({ version }) => version)).size > 1, {
      kind: 'layout-with-releases',
      problem: 'its members run different releases',
      ...adviseOneVersionFirst(desired, observed),
    }),
  ]
  const findingsAbout = (subset: readonly Member[]): readonly Finding[] => [
    ...subset.flatMap((member) =>
      withSubject(aboutMembers(member.name), membershipObstacles(desired, member, observed, separateRuns)),
    ),
    ...withSubject(ABOUT_CLUSTER, clusterFindings),
  ]
  // Members that lack only TLS are reported last, because `tls` fixes them once no other obstacle remains.
  const otherFindings = findingsAbout(members.filter((member) => !lacksOnlyTls(desired, observed, member)))
  return otherFindings.length > 0 ? otherFindings : findingsAbout(members)
}

/** Checks whether a serving member is listed at its requested URLs, except that one still has plain HTTP. */
const lacksOnlyTls = (
  { tls }: Desired,
  { cluster }: Observed,
  { name, peerUrl, clientUrl }: Member,
): boolean =>
  tls === 'only' &&
  cluster?.statuses?.some(({ member }) => member === name) === true &&
  cluster.members.some(
    (entry) =>
      entry.name === name &&
      hasPeerAddress(entry, peerUrl) &&
      entry.clientUrls.some((url) => withScheme(url, 'https') === clientUrl) &&
      !(hasPeerUrl(entry, peerUrl) && entry.clientUrls.includes(clientUrl)),
  )

const lacksCaFile = (layout: Layout): boolean => caFilePaths(layout).includes('')

const membershipObstacles = (
  desired: Desired,
  member: Member,
  observed: Observed,
  separateRuns: ReturnType<typeof adviseSeparateRuns>,
): readonly HostFinding[] => {
  const { cluster } = observed
  const entry = cluster && findListedMember(cluster, member.peerUrl)
  if (!cluster?.statuses?.some((status) => status.member === member.name)) {
    const fix = entry ? adviseChangingLayoutLater(desired, observed) : separateRuns.members
    return [{ kind: 'layout-while-down', problem: 'does not serve as a member of the cluster', ...fix }]
  }
  const { peerUrls = [], clientUrls = [] } = cluster.members.find(({ name }) => name === member.name) ?? {}
  const isPlain = [peerUrls, clientUrls].some((urls) => urls.length > 0 && urls.every(isPlainUrl))
  const advice = { set: { layout: '' } }
  const host = hostOf(observed, member)
  // A port with plain HTTP gets a CA from `tls`.
  if (isPlain ? servesWithAutoTls(nextStartFlags(host)) : lacksCaFile(layoutOn(host, desired.layout))) {
    const problem = "uses no CA for its clients or its peers, and this action's layout needs one for both"
    return [{ kind: 'layout-without-ca', problem, next: 'leave layout out', advice }]
  }
  if (isPlain && desired.tls !== 'only') {
    const problem = "advertises plain HTTP, and this action's layout has only TLS"
    const next =
      'leave layout out until every client uses TLS, which tls: both lets them change to; then set it together with tls: only'
    return [{ kind: 'layout-with-plain-http', problem, next, advice }]
  }
  const [peerUrl = ''] = peerUrls
  const peerAddress = peerAddressOf({ peerUrl })
  // The member is listed as requested, except that its peers use another address than its clients.
  const hasSeparatePeerAddress =
    entry === undefined &&
    clientUrls.includes(member.clientUrl) &&
    hasPeerUrl({ peerUrls }, withAddress(member.peerUrl, peerAddress))
  if (hasSeparatePeerAddress && member.peer === undefined) {
    const problem = `has the peer URL ${peerUrl}, and a new layout changes no address`
    const next = `write peer=${peerAddress} in its line of hosts; a later deploy can give it another`
    return [{ kind: 'layout-with-urls', problem, next }]
  }
  return when(entry?.clientUrls.includes(member.clientUrl) !== true || entry.name !== member.name, {
    kind: 'layout-with-urls',
    problem: `is not in the member list with this name, ${member.peerUrl} and ${member.clientUrl}`,
    ...separateRuns.urls,
    next: `this action's layout needs TLS, and in hosts the address that the member has for clients; to change an address or a port, ${separateRuns.urls.next}`,
  })
}

export const keepsTlsFiles = ({ layout }: Desired, { files }: HostObserved): boolean =>
  Object.entries(tlsFilePaths(layout)).every(
    ([role, path]) => files[role as keyof typeof files]?.path === path,
  )

/**
 * Checks whether the host has a CA file with other CAs than `ca-cert`. In a new `ca-dir`, such a file belongs
 * to other software, such as Kubernetes.
 */
export const hasOtherCa = ({ certificates }: Desired, { files }: HostObserved): boolean =>
  files.ca !== undefined && !sameCaBundle(files.ca.text, certificates.caPem)

/**
 * Reports what prevents one member from getting the new layout: settings that it would lose, and names, files
 * or ports that are in use. `destination` has the host's facts for the paths of the new layout.
 */
export const memberObstacles = (
  target: Desired,
  observed: Observed,
  host: AdoptedMember,
  destination: HostObserved,
): readonly HostFinding[] => [
  ...trustObstacles(target, observed, host, destination),
  ...dataObstacles(target, host),
  ...sharedDirectoryFindings(target, host, 'any'),
  ...(managerOf(host) === 'etcd-deploy'
    ? renameObstacles(target, host, destination)
    : [
        ...foreignRenameObstacles(target, host),
        ...pendingEditFindings(host),
        ...flagObstacles(target, host),
        ...listenerObstacles(host),
        ...gatewayObstacles(target, host),
      ]),
  ...dependentObstacles(target, host),
  ...destination.listeners.flatMap(({ port, pid, command }) =>
    when(metricsPorts(target.etcd).includes(port) && pid !== host.service.mainPid, {
      kind: 'metrics-port-in-use',
      problem: `port ${port} is taken by ${command || 'a process'} (pid ${pid})`,
      next: 'give that process another port: etcd serves its metrics on this one',
    }),
  ),
]

/**
 * Reports a member with passwords that would get `--client-cert-auth` with the new layout. Its JSON gateway
 * would then reject every client whose certificate has a CN. Setting that flag in `etcd-args` accepts this.
 */
const gatewayObstacles = ({ etcdUser, etcd }: Desired, host: AdoptedMember): readonly HostFinding[] =>
  when(
    etcdUser !== undefined && !installationOn(host).acceptsCertificateLogin && !hasClientCertAuth(etcd.args),
    {
      kind: 'layout-locks-clients-out',
      problem:
        'runs without --client-cert-auth, and with it etcd would reject clients of the JSON gateway, such as Patroni and APISIX, whose certificate has a name (CN)',
      next: 'leave layout out; or first give these clients certificates without a CN (login=password in client-certificates), and add --client-cert-auth=true to etcd-args',
      advice: { set: { layout: '' } },
    },
  )

/** Dependent units would stop with the old service, and could not start again without it. */
const dependentObstacles = (
  { layout }: Desired,
  { adopted, service }: AdoptedMember,
): readonly HostFinding[] => {
  const { serviceName: oldName } = adopted.layout
  return when(oldName !== layout.serviceName && service.dependents !== undefined, {
    kind: 'dependent-of-former-service',
    problem: `${listUnits(service.dependents ?? [])} would stop with ${oldName}.service, and could not start without it`,
    next: `set service-name: ${oldName}, or change Requires=, BindsTo= or PartOf= there to Wants=${layout.serviceName}.service and run ${shell`systemctl daemon-reload`}`,
  })
}

/**
 * A new `ca-dir` comes before a new CA, because Kubernetes may share the present one. But a rotation that has
 * reached only some members must go on first.
 */
const adviseSeparateCaChange = (target: Desired, observed: Observed, host: AdoptedMember): RunRemedy => {
  const rotateFirst = adviseChangingLayoutLater(target, observed)
  const agreeOnCas = observed.hosts.every(({ files }) =>
    sameCaBundle(files.ca?.text ?? '', host.files.ca?.text ?? ''),
  )
  if (keepsTlsFiles(target, host) || !agreeOnCas) return rotateFirst
  return {
    next: `first deploy with the previous ca-cert and its key, then change the CA in another run; if that key is gone, ${rotateFirst.next}`,
    advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true },
  }
}

const trustObstacles = (
  target: Desired,
  observed: Observed,
  host: AdoptedMember,
  destination: HostObserved,
): readonly HostFinding[] => {
  const { layout, certificates } = target
  const { caDir } = host.adopted.layout
  const { serverCertificate, serverKey } = tlsFilePaths(layout)
  const wouldOverwrite = Object.values(host.files).some(
    (file) => file?.path === serverCertificate || file?.path === serverKey,
  )
  const trustedCas = [host.files.ca?.text ?? '', host.adopted.peerCaPem]
  const trustsCaCert = trustedCas.every((pem) => sameCaBundle(pem, certificates.caPem))
  const hasOurUnit = managerOf(host) === 'etcd-deploy'
  const isNewIssuerTooEarly = certificates.rotation !== 'finish' && hasOtherIssuer(certificates, host)
  return [
    ...when(!trustsCaCert && !lacksCaFile(host.adopted.layout), {
      kind: 'layout-with-other-ca',
      problem: 'does not trust exactly the CAs in ca-cert, for both clients and peers',
      ...(hasOurUnit
        ? adviseSeparateCaChange(target, observed, host)
        : {
            next: 'set ca-cert to the CA file of the members, and rotate the CA in another run; separate CAs for clients and peers need the present layout',
            ...(canMigrateLayout(host) && { advice: { asBefore: ['ca-cert', 'ca-key'], isFirst: true } }),
          }),
    }),
    // Keys are never copied, so a new `ca-dir` needs new certificates.
    ...when(trustsCaCert && !keepsTlsFiles(target, host) && isNewIssuerTooEarly, {
      kind: 'layout-with-other-ca',
      problem: `would get a certificate from another CA in ${layout.caDir}, which its clients may not trust yet`,
      next: 'have every client trust the new CA and use a certificate from it, then set ca-rotation to finish; or put both CAs in ca-cert, and sign with the old one',
    }),
    ...when(!keepsTlsFiles(target, host) && (wouldOverwrite || hasOtherCa(target, destination)), {
      kind: 'ca-dir-in-use',
      problem: `${layout.caDir} holds TLS files that would be overwritten`,
      ...(hasOurUnit
        ? {
            next: `set ca-dir to ${caDir} as before, or to a directory of its own`,
            advice: { set: { 'ca-dir': caDir } },
          }
        : { next: 'set ca-dir to a directory of its own' }),
    }),
  ]
}

const dataObstacles = (
  { layout }: Desired,
  { adopted: { layout: current }, exposedParents = [] }: AdoptedMember,
): readonly HostFinding[] => {
  // A WAL in a directory below `wal-dir` changes owner together with `wal-dir`, which belongs to etcd.
  const unsafePath = exposedParents.find(
    ({ of: leadsTo }) => leadsTo === 'data' || (leadsTo === 'wal' && current.walDir === layout.walDir),
  )
  return [
    ...when(current.dataDir !== layout.dataDir || current.walDir !== walDirFlag(layout), {
      kind: 'layout-with-directories',
      problem: `keeps its data or log in another directory than the other members (${[current.dataDir, current.walDir].join(' ').trim()})`,
      next: "this action's layout has the same directories on all hosts: move them first, or keep the present layout",
    }),
    ...when(unsafePath !== undefined && current.serviceUser !== layout.serviceUser, {
      kind: 'data-owner-unsafe',
      problem: `its data cannot be given to ${layout.serviceUser} safely, because users other than root can write to ${unsafePath?.path}`,
      next: `set service-user to ${current.serviceUser}, and to change it, first move the data below directories of root`,
      advice: { set: { 'service-user': current.serviceUser } },
    }),
  ]
}

const renameObstacles = (
  { layout }: Desired,
  { adopted, hiddenUnit }: AdoptedMember,
  { service }: HostObserved,
): readonly HostFinding[] => {
  if (adopted.layout.serviceName === layout.serviceName) return []
  return [
    ...when(service.loadState !== 'not-found', {
      kind: 'service-name-in-use',
      problem: `already has a unit ${layout.serviceName}.service`,
      next: 'choose another service-name',
    }),
    ...when(hiddenUnit !== undefined, {
      kind: 'unit-would-come-back',
      problem: `its unit hides ${hiddenUnit}, which would come back and could start another etcd on its data`,
      next: `set service-name to ${adopted.layout.serviceName}`,
      advice: { set: { 'service-name': adopted.layout.serviceName } },
    }),
    ...localDropIns(adopted).map(({ path }) => ({
      kind: 'drop-in-left-behind' as const,
      problem: `${path} would no longer apply to it`,
      next: `move it to ${layout.serviceName}.service.d and run ${shell`systemctl daemon-reload`}`,
    })),
  ]
}

/** Reports a new name for another tool's service, whose unit would stay and could start on the same data. */
const foreignRenameObstacles = ({ layout }: Desired, { adopted }: AdoptedMember): readonly HostFinding[] => {
  const { serviceName } = adopted.layout
  return when(serviceName !== layout.serviceName, {
    kind: 'layout-with-other-name',
    problem: `runs in ${serviceName}.service of another tool, which this action's unit must replace first`,
    next: `first deploy with service-name: ${serviceName}, then change the name in another run`,
    advice: { set: { 'service-name': serviceName }, isFirst: true },
  })
}

/**
 * Reports settings of another tool's member that cannot be copied into our unit: possible secrets and, with
 * `hardening`, a log file of another user. Those that `etcd-args` replaces are skipped.
 */
const flagObstacles = ({ etcd, layout }: Desired, host: AdoptedMember): readonly HostFinding[] =>
  flagsToInherit(host)
    .filter(({ name }) => !etcd.args.some((flag) => flag.name === name))
    .flatMap(({ name, value, source }) => [
      ...when(mayHoldSecret({ name, value }), {
        kind: 'setting-not-copied',
        problem: `${source} sets ${name}, which may be secret, and every user of the host can read a unit`,
        next: `set --${name} in etcd-args`,
      }),
      ...when(
        etcd.hardening &&
          layout.serviceUser !== host.adopted.layout.serviceUser &&
          /^log-outputs?$/.test(name) &&
          /(?:^|,)\//.test(value ?? ''),
        {
          kind: 'log-file-in-sandbox',
          problem: `${source} makes it log to a file, which its new user ${layout.serviceUser} may be unable to write`,
          next: `set --${name}=stderr or --${name}=stderr,/var/log/etcd/etcd.log in etcd-args`,
        },
      ),
    ])

const listenerObstacles = (host: AdoptedMember): readonly HostFinding[] =>
  nextStartOfAdopted(host).all.flatMap(({ name, value, source }) =>
    when(name === 'listen-client-http-urls' && value !== '', {
      kind: 'listener-not-kept',
      problem: `${source} sets ${name}, which this action's unit does not support`,
      next: 'point its clients at the client port and remove that setting, or keep the present layout',
    }),
  )
