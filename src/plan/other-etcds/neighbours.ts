/** Tells a cluster apart from other clusters on its hosts, and avoids their directories and ports. */
import { type Desired, stayingAndLeavingMembers, isInputSet, type Layout } from '../../cluster/desired.js'
import type { EtcdStart } from '../../cluster/facts/etcds.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { bareHost } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { adoptedBinDir, parentOf, DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import { METRICS_PORT, splitListenUrl } from '../../etcd/flags/flags.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { parseExecStart } from '../../etcd/unit/parse-unit.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { type HostFinding, when } from '../findings.js'
import { presentMembers } from '../state/present-members.js'

/** An etcd on a host, running or not. It may belong to this cluster or to another. */
export interface EtcdOnHost {
  /** Without `.service`; empty if systemd does not run it. */
  readonly service: string
  /** etcd-deploy wrote its unit, for whichever cluster. */
  readonly hasOurUnit: boolean
  readonly addresses: readonly string[]
  readonly clientPorts: readonly number[]
  readonly peerPorts: readonly number[]
  readonly metricsPorts: readonly number[]
  readonly binDir: string
  readonly caDir: string
  readonly dataDir: string
}

/**
 * Reads the service, addresses, ports and directories of an etcd from its command line or unit. Returns a
 * list of one, or none if its settings cannot be read.
 */
const readEtcd = (start: EtcdStart, unit: string, hasOurUnit: boolean): readonly EtcdOnHost[] => {
  const settings = startSettings(start)
  if (settings === undefined) return []
  const advertised = settings.urls('advertise-client-urls', 'initial-advertise-peer-urls')
  return [
    {
      service: /^(.+)\.service$/.exec(unit)?.[1] ?? '',
      hasOurUnit,
      addresses: advertised.flatMap((url) => splitListenUrl(url) ?? []).map(({ host }) => bareHost(host)),
      clientPorts: settings.ports('listen-client-urls'),
      peerPorts: settings.ports('listen-peer-urls'),
      metricsPorts: settings.ports('listen-metrics-urls'),
      binDir: parentOf(start.argv[0] ?? parseExecStart(start.unitText ?? '')?.[0] ?? ''),
      caDir: parentOf(settings.path('cert-file')),
      dataDir: settings.path('data-dir'),
    },
  ]
}

/** Returns a host's etcds that run, are enabled or have data, except the service that the inputs name. */
export const etcdsOn = ({
  otherRunningEtcds,
  otherStoppedEtcds = [],
}: HostObserved): readonly EtcdOnHost[] => [
  ...otherRunningEtcds.flatMap((etcd) => readEtcd(etcd, etcd.unit, etcd.hasOurUnit === true)),
  ...otherStoppedEtcds
    .filter(({ enabled, dataIn }) => enabled || dataIn.length > 0)
    .flatMap((etcd) => readEtcd(etcd, etcd.name, isOurUnit(etcd.unitText ?? ''))),
]

/** Returns the etcds of other clusters on a host, which have another service and other ports. */
export const otherClustersOn = ({ layout, etcd }: Desired, host: HostObserved): readonly EtcdOnHost[] =>
  etcdsOn(host).filter(
    ({ service, peerPorts }) =>
      service !== layout.serviceName && peerPorts.length > 0 && !peerPorts.includes(etcd.peerPort),
  )

/**
 * Returns the other etcds on the hosts that advertise an address in `hosts`, and have `client-port` and
 * `peer-port` where those are set. `listEtcds` lists the etcds of one host.
 */
const etcdsMatchingInputs = (
  desired: Desired,
  hosts: readonly HostObserved[],
  listEtcds = etcdsOn,
): readonly EtcdOnHost[] =>
  hosts
    .flatMap(listEtcds)
    .filter(({ addresses }) =>
      stayingAndLeavingMembers(desired).some(({ address }) => addresses.includes(address)),
    )
    .filter(
      ({ clientPorts }) =>
        !isInputSet(desired, 'client-port') || clientPorts.includes(desired.etcd.clientPort),
    )
    .filter(({ peerPorts }) => !isInputSet(desired, 'peer-port') || peerPorts.includes(desired.etcd.peerPort))

const destroyedEtcdsOn = ({ destroyed, destroyedOthers = [] }: HostObserved): readonly EtcdOnHost[] =>
  [destroyed ?? [], destroyedOthers]
    .flat()
    .flatMap(({ serviceName, unitText }) => readEtcd({ argv: [], unitText }, `${serviceName}.service`, true))

/**
 * If `service-name` is not set, finds the etcd-deploy service that the inputs' addresses and ports refer to.
 * Returns undefined, which keeps the default name, if the default service is in use and no port is set, or if
 * there is no single match. Peer port 2380 is preferred. A restore may also find a destroyed service.
 */
export const findMatchingService = (desired: Desired, hosts: readonly HostObserved[]): string | undefined => {
  const isPortGiven = isInputSet(desired, 'client-port') || isInputSet(desired, 'peer-port')
  const isDefaultInUse = hosts.some(
    ({ process, service, hasMemberData }) =>
      process !== undefined ||
      service.unitFileState === 'enabled' ||
      (service.unit !== undefined && (hasMemberData || isOurUnit(service.unit.text))),
  )
  if (isInputSet(desired, 'service-name') || (isDefaultInUse && !isPortGiven)) return undefined
  // Kubernetes keeps events in a second cluster, which is chosen only if an input selects it.
  const matchingIn = (listEtcds: typeof etcdsOn) =>
    etcdsMatchingInputs(desired, hosts, listEtcds).filter(
      ({ service }) => isPortGiven || !/events/i.test(service),
    )
  const existing = matchingIn(etcdsOn)
  const triesDestroyed = existing.length === 0 && !isDefaultInUse && desired.operation === 'restore'
  const matches = triesDestroyed ? matchingIn(destroyedEtcdsOn) : existing
  const atDefaultPort = matches.filter(({ peerPorts }) => peerPorts.includes(DEFAULT_PEER_PORT))
  const chosen = atDefaultPort.length > 0 ? atDefaultPort : matches
  const [service, ...others] = new Set(chosen.map((etcd) => etcd.service))
  const isDestroyedDefault = triesDestroyed && service === desired.layout.serviceName
  const isMatch = others.length === 0 && !isDestroyedDefault && chosen.some(({ hasOurUnit }) => hasOurUnit)
  return isMatch ? service : undefined
}

/**
 * A new `service-name` renames a cluster's service. Returns the peer port of the service that still runs
 * under the old name; undefined if there is none. The old service is recognized by its ports: those of
 * members that are already renamed, or else the requested ones. That service must be etcd-deploy's, unless
 * `layout: own` takes over another tool's.
 */
export const peerPortOfServiceToRename = (
  desired: Desired,
  hosts: readonly HostObserved[],
): number | undefined => {
  if (!isInputSet(desired, 'service-name')) return undefined
  const notRenamed = hosts
    .filter(({ service }) => service.loadState === 'not-found')
    .map((host) => ({ ...host, otherStoppedEtcds: [] }))
  // Members that are already renamed show the port, even if the inputs request other ports.
  const [renamedMember] = presentMembers(desired, hosts).filter(({ host }) => host.process)
  const hasRenamedPort = ({ hasOurUnit, peerPorts }: EtcdOnHost): boolean =>
    hasOurUnit && peerPorts.some((port) => port === renamedMember?.peerPort)
  if (notRenamed.flatMap(etcdsOn).some(hasRenamedPort)) return renamedMember?.peerPort
  const isToRename = ({ hasOurUnit, service, peerPorts }: EtcdOnHost): boolean =>
    (hasOurUnit || (desired.migrateLayout === true && service !== '')) &&
    (isInputSet(desired, 'client-port') || peerPorts.includes(desired.etcd.peerPort))
  return etcdsMatchingInputs(desired, notRenamed).find(isToRename)?.peerPorts[0]
}

/** Returns the directory for a service's certificates if the default one is in use. */
export const separateCaDir = (serviceName: string): string => `/etc/etcd-deploy/${serviceName}`

/** Returns the directory for a service's binaries if the default one is in use. */
export const separateBinDir = (serviceName: string): string => `${adoptedBinDir(serviceName)}/bin`

type FreePathsAndPorts = Pick<Layout, 'binDir' | 'caDir' | 'dataDir'> & { readonly metricsPort: number }

/**
 * Chooses `bin-dir`, `ca-dir`, `data-dir` and a metrics port that no other cluster on the hosts uses. Each is
 * the default if that is free. `assumesDefaultsTaken` avoids every default if there is any other cluster.
 */
export const freePathsAndPorts = (
  desired: Desired,
  hosts: readonly HostObserved[],
  assumesDefaultsTaken: boolean,
): FreePathsAndPorts => {
  const { layout, etcd } = desired
  // Another tool's cluster may be the one that the user means. So it is avoided only if this cluster is
  // clearly a second one: it has members that another tool set up, or is new and has a custom service name.
  const isNew = hosts.every(({ service }) => service.loadState === 'not-found')
  const considersOtherTools =
    hosts.some((host) => !policyOn(host).setsDirectories) || (isNew && layout.serviceName !== 'etcd')
  const otherClusters = hosts
    .flatMap((host) => otherClustersOn(desired, host))
    .filter(({ hasOurUnit }) => hasOurUnit || considersOtherTools)
  const areDefaultsTaken = assumesDefaultsTaken && otherClusters.length > 0
  const freePath = (key: 'binDir' | 'caDir' | 'dataDir', instead: string): string =>
    areDefaultsTaken || otherClusters.some((other) => `${other[key]}/`.startsWith(`${layout[key]}/`))
      ? instead
      : layout[key]
  const taken = [
    etcd.clientPort,
    etcd.peerPort,
    ...otherClusters.flatMap(({ clientPorts, peerPorts, metricsPorts }) => [
      ...clientPorts,
      ...peerPorts,
      ...metricsPorts,
    ]),
    // The observation does not include the variable or the config file with which another etcd serves
    // metrics.
    ...hosts.flatMap(({ listeners, otherRunningEtcds }) =>
      listeners
        .filter(({ pid }) => otherRunningEtcds.some((other) => other.pid === pid))
        .map(({ port }) => port),
    ),
    ...when(areDefaultsTaken, METRICS_PORT),
  ]
  const candidatePorts = taken.map((_, index) => Math.min(etcd.peerPort, 65_000) + 1 + index)
  const name = layout.serviceName
  // A name with the prefix `etcd-` is used as it is, except that /var/lib/etcd-deploy is our state directory.
  return {
    binDir: freePath('binDir', separateBinDir(name)),
    caDir: freePath('caDir', separateCaDir(name)),
    dataDir: freePath('dataDir', `/var/lib/${/^etcd-(?!deploy$)/.test(name) ? name : `etcd-${name}`}`),
    metricsPort:
      otherClusters.length === 0
        ? METRICS_PORT
        : ([METRICS_PORT, ...candidatePorts].find((port) => !taken.includes(port)) ?? METRICS_PORT),
  }
}

/**
 * Reports a `bin-dir` or `ca-dir` that another cluster on the host uses too. With `ours`, only clusters of
 * this action count.
 */
export const sharedDirectoryFindings = (
  desired: Desired,
  host: HostObserved,
  whose: 'ours' | 'any',
): readonly HostFinding[] =>
  otherClustersOn(desired, host)
    .filter(({ hasOurUnit }) => hasOurUnit || whose === 'any')
    .flatMap((other) =>
      (
        [
          ['bin-dir', 'binDir'],
          ['ca-dir', 'caDir'],
        ] as const
      )
        .filter(([, key]) => other[key] === desired.layout[key])
        .map(([input, key]) => ({
          kind: 'place-of-other-cluster',
          problem: `${other[key]} is used by ${other.service || 'another etcd'}, so a change of one cluster would change the other`,
          next: `set ${input} to a directory of its own, or leave it out`,
        })),
    )
