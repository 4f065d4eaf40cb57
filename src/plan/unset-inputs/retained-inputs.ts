/*
 * Fills in omitted inputs with the cluster's current values. If its members differ, the most common value is
 * used, so that a member which was edited by hand is corrected. A new cluster gets the defaults.
 * `present` is always the existing members, with the input values that were read from their systemd units.
 */
import {
  type Desired,
  stayingAndLeavingMembers,
  isInputSet,
  type Layout,
  withMembersReplaced,
} from '../../cluster/desired.js'
import { bareHost, defaultMemberName, type Member, urlHostname, hasPeerUrl } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import { METRICS_PORT, metricsPorts } from '../../etcd/flags/flags.js'
import { freePathsAndPorts } from '../other-etcds/neighbours.js'
import {
  unsetInputResolver,
  mostCommon,
  type PresentMember,
  presentMembers,
  parseOurUnit,
  type PresentUnit,
} from '../state/present-members.js'
import { withRetainedAddresses } from './retained-addresses.js'
import { retainedArgs } from './retained-args.js'
import { retainedCertificateSettings } from './retained-certificates.js'
import { peerPortRestriction } from './peer-port-restriction.js'

/**
 * Fills in the inputs that are not set from what the cluster has: ports, names, layout, settings and
 * certificates. Leaving members get their listed address. `observed` must be in the order of `hosts`.
 */
export const fillUnsetInputs = (inputs: Desired, observed: Observed): Desired => {
  const present = presentMembers(inputs, observed.hosts)
  const units = observed.hosts.map((host) => present.find((one) => one.host === host))
  const withAddresses = withRetainedAddresses(
    inputs,
    units,
    present.length > 0 ? observed.cluster : undefined,
  )
  const resolved = withRetainedPortsAndNames(
    withLeavingAsListed(withAddresses, observed, present),
    observed,
    present,
  )
  const hasForeignUnit = present.some(({ hasOurUnit }) => !hasOurUnit)
  const unused = freePathsAndPorts(
    resolved,
    observed.hosts,
    hasForeignUnit && resolved.etcd.peerPort !== DEFAULT_PEER_PORT,
  )
  const certificates = retainedCertificateSettings(withAddresses, observed, present)
  return {
    ...resolved,
    layout: retainedLayout(inputs, present, unused),
    etcd: {
      ...retainedSettings(resolved, present, unused.metricsPort),
      ...retainedArgs(inputs, present),
      ...retainedSystemdSettings(inputs, present),
      ...inheritedSettings(resolved, observed, present),
      ...peerPortRestriction(certificates, observed.hosts, present),
    },
    certificates,
  }
}

/**
 * Fills in the ports, names, layout and settings that are not set from the hosts' units alone, so that the
 * first observation is made where the members probably are. `unitTexts` is in the order of `hosts`. A wrong
 * guess only costs another observation.
 */
export const fillUnsetInputsFromUnits = (inputs: Desired, unitTexts: readonly string[]): Desired => {
  const units = unitTexts.map(parseOurUnit)
  const known = units.filter((unit) => unit !== undefined)
  if (known.length === 0) return inputs
  const atPorts = withRetainedPorts(withRetainedAddresses(inputs, units), known)
  const resolved = withNamesIfDistinct(
    atPorts,
    stayingAndLeavingMembers(atPorts).map((member, index) => retainedName(member, units[index])),
  )
  return {
    ...resolved,
    layout: retainedLayout(inputs, known, inputs.layout),
    etcd: retainedSettings(resolved, known, METRICS_PORT),
  }
}

/**
 * Copies the member names, certificate settings and flags from `found` into `inputs`, so that they
 * stay the same for the rest of a run. A later observation could miss the name of a member that is being
 * replaced, mistake a removed member's address for an extra SAN, or miss a flag that an upgrade overrides
 * temporarily.
 */
export const withInputsFixedForRun = (
  inputs: Desired,
  found: Desired,
  { hosts }: Pick<Observed, 'hosts'>,
): Desired => {
  const { certificates, etcd } = found
  // The settings of an unconfirmed change may be rolled back before the next observation.
  const isSettled = !hosts.some((host) => host.unconfirmed)
  const { args, areArgsRetained, systemdSettings = [], areSystemdSettingsRetained } = etcd
  const names = stayingAndLeavingMembers(found).map(({ name }) => name)
  return {
    ...withMemberNames(inputs, names),
    certificates,
    etcd: {
      ...inputs.etcd,
      ...(etcd.inherited && { inherited: etcd.inherited }),
      ...(isSettled && areArgsRetained && { args, areArgsRetained }),
      ...(isSettled && areSystemdSettingsRetained && { systemdSettings, areSystemdSettingsRetained }),
    },
    unsetInputs: (inputs.unsetInputs ?? []).filter((input) => !input.startsWith('certificate-')),
  }
}

/** `names` is in the order of `hosts`. */
export const withMemberNames = (inputs: Desired, names: readonly string[]): Desired =>
  withMembersReplaced(
    inputs,
    stayingAndLeavingMembers(inputs).map((member, index) => ({ ...member, name: names[index]! })),
  )

/**
 * Checks whether the hosts must be read again, because `next` has another layout, other members or other
 * metrics ports than `observedWith`.
 */
export const needsAnotherObservation = (observedWith: Desired, next: Desired): boolean => {
  const scope = (desired: Desired): string =>
    JSON.stringify([
      Object.entries(desired.layout).sort(),
      stayingAndLeavingMembers(desired),
      metricsPorts(desired.etcd),
    ])
  return scope(observedWith) !== scope(next)
}

/**
 * Gives each member marked `leave` its address from etcd's member list. The member is left as it is if its
 * host's unit has another name, or if a line of `hosts` already has that address.
 */
const withLeavingAsListed = (
  inputs: Desired,
  { cluster }: Observed,
  present: readonly PresentMember[],
): Desired => {
  const taken = stayingAndLeavingMembers(inputs).map(({ peerUrl }) => urlHostname(peerUrl))
  const asListed = (member: Member): Member => {
    const isOnHost = present.some(({ host, name }) => host.member === member.name && name === member.name)
    const [url = ''] = cluster?.members.find(({ name }) => name === member.name)?.peerUrls ?? []
    const hostname = urlHostname(url)
    if (!isOnHost || !URL.canParse(url) || taken.includes(hostname)) return member
    if (member.peer !== undefined)
      return { ...member, peer: bareHost(hostname), peerUrl: `https://${hostname}:${inputs.etcd.peerPort}` }
    return {
      ...member,
      address: bareHost(hostname),
      clientUrl: `https://${hostname}:${inputs.etcd.clientPort}`,
      peerUrl: `https://${hostname}:${inputs.etcd.peerPort}`,
    }
  }
  return inputs.leaving ? { ...inputs, leaving: inputs.leaving.map(asListed) } : inputs
}

const valuesOf = <K extends keyof PresentUnit>(units: readonly PresentUnit[], key: K): PresentUnit[K][] =>
  units.map((unit) => unit[key])

const withRetainedPorts = (inputs: Desired, present: readonly PresentUnit[]): Desired => {
  const setOrMostCommon = unsetInputResolver(inputs)
  const clientPort = setOrMostCommon('client-port', inputs.etcd.clientPort, valuesOf(present, 'clientPort'))
  const peerPort = setOrMostCommon('peer-port', inputs.etcd.peerPort, valuesOf(present, 'peerPort'))
  const atPorts = stayingAndLeavingMembers(inputs).map((member) => ({
    ...member,
    clientUrl: member.clientUrl.replace(/:\d+$/, `:${clientPort}`),
    peerUrl: member.peerUrl.replace(/:\d+$/, `:${peerPort}`),
  }))
  return withMembersReplaced({ ...inputs, etcd: { ...inputs.etcd, clientPort, peerPort } }, atPorts)
}

const withRetainedPortsAndNames = (
  inputs: Desired,
  { hosts, cluster }: Observed,
  present: readonly PresentMember[],
): Desired => {
  const atPorts = withRetainedPorts(inputs, present)
  const names = stayingAndLeavingMembers(atPorts).map((member, index) => {
    // Only the member list has the name of a member whose host was wiped.
    const listed =
      present.length > 0 ? cluster?.members.find((row) => hasPeerUrl(row, member.peerUrl)) : undefined
    return retainedName(
      member,
      present.find(({ host }) => host === hosts[index]),
      listed?.name,
    )
  })
  return withNamesIfDistinct(atPorts, names)
}

/** `names` is in the order of `hosts`. */
const withNamesIfDistinct = (inputs: Desired, names: readonly string[]): Desired =>
  new Set(names).size < names.length ? inputs : withMemberNames(inputs, names)

/**
 * Returns the name that `hosts` gives a member, or else a valid one from the member list or its unit, or else
 * its default name. A unit with another address does not count, because it may be on a copy of another
 * member's disk.
 */
const retainedName = ({ name, address }: Member, unit: PresentUnit | undefined, listed = ''): string => {
  const found = listed || (unit?.address === address ? (unit.name ?? '') : '')
  return name === defaultMemberName(address) && /^[\w.:@-]{1,253}$/.test(found) ? found : name
}

const retainedLayout = (
  inputs: Desired,
  present: readonly PresentUnit[],
  unused: Pick<Layout, 'binDir' | 'caDir' | 'dataDir'>,
): Layout => {
  const setOrMostCommon = unsetInputResolver(inputs)
  const { layout } = inputs
  const ourUnits = present.filter(({ hasOurUnit }) => hasOurUnit)
  return {
    serviceName: layout.serviceName,
    binDir: setOrMostCommon('bin-dir', layout.binDir, valuesOf(ourUnits, 'binDir'), unused.binDir),
    caDir: setOrMostCommon('ca-dir', layout.caDir, valuesOf(ourUnits, 'caDir'), unused.caDir),
    serviceUser: setOrMostCommon('service-user', layout.serviceUser, valuesOf(ourUnits, 'serviceUser')),
    ...retainedDirectories(inputs, present, unused.dataDir),
  }
}

/**
 * Returns the data and WAL directories as the inputs set them, or else as most members have them. Even
 * `layout: own` moves them only if an input asks for it. Directories from another tool are marked as such.
 */
export const retainedDirectories = (
  inputs: Desired,
  present: readonly PresentUnit[],
  fallback = inputs.layout.dataDir,
) => {
  const dataDir = unsetInputResolver(inputs)(
    'data-dir',
    inputs.layout.dataDir,
    valuesOf(present, 'dataDir'),
    fallback,
  )
  const currentWalFlag = mostCommon(valuesOf(present, 'walDirValue'), '')
  const isFromOtherTool = present.some(({ inherited }) => inherited !== undefined)
  // Our `--wal-dir` is the subdirectory `wal` of the input `wal-dir`. Another tool's is used as it is.
  const currentWalDir = isFromOtherTool ? currentWalFlag : currentWalFlag.replace(/\/wal$/, '')
  const walDir = isInputSet(inputs, 'wal-dir') ? inputs.layout.walDir : currentWalDir
  const isWalDirItself = isFromOtherTool && currentWalFlag !== '' && walDir === currentWalFlag
  return {
    dataDir,
    walDir,
    ...(isFromOtherTool && { inheritsDirectories: true as const }),
    ...(isWalDirItself && { isLogInWalDir: true as const }),
  }
}

/** `unusedPort` is the metrics port if no member has one. */
const retainedSettings = (
  inputs: Desired,
  present: readonly PresentUnit[],
  unusedPort: number,
): Desired['etcd'] => {
  const setOrMostCommon = unsetInputResolver(inputs)
  const { metricsUrls: requestedUrls = [], ...etcd } = inputs.etcd
  const ourUnits = present.filter(({ hasOurUnit }) => hasOurUnit)
  const metricsUrls = setOrMostCommon('metrics-urls', requestedUrls, valuesOf(present, 'metricsUrls'))
  const metricsPort = mostCommon(valuesOf(present, 'metricsPort'), unusedPort)
  return {
    ...etcd,
    hardening: setOrMostCommon('hardening', etcd.hardening, valuesOf(ourUnits, 'hardening')),
    localHttpListener: setOrMostCommon(
      'local-http-listener',
      etcd.localHttpListener,
      valuesOf(present, 'localHttpListener'),
    ),
    ...(metricsUrls.length > 0 && { metricsUrls }),
    ...(metricsPort !== METRICS_PORT && { metricsPort }),
  }
}

/** An adopted member keeps its settings in its drop-in instead (etcd/drop-in/merge-overrides.ts). */
const retainedSystemdSettings = (
  { etcd }: Desired,
  present: readonly PresentUnit[],
): Partial<Desired['etcd']> => {
  const lists = valuesOf(present, 'systemdSettings')
  const systemdSettings = mostCommon(lists, lists[0] ?? [])
  return etcd.systemdSettings || systemdSettings.length === 0
    ? {}
    : { systemdSettings, areSystemdSettingsRetained: true }
}

/**
 * Returns the flags and URLs that each member inherits from another tool's unit; a new member gets what
 * most others have. Returns nothing if no member has any, or `desired` has them already.
 */
const inheritedSettings = (
  desired: Desired,
  { hosts }: Observed,
  present: readonly PresentMember[],
): Pick<Desired['etcd'], 'inherited'> => {
  const all = present.flatMap(({ inherited }) => inherited ?? [])
  if (all[0] === undefined || desired.etcd.inherited) return {}
  const typical = mostCommon(all, all[0])
  const isShared = ({ value }: { value: string }): boolean =>
    all.every(({ urls }) => urls.some((url) => url.value === value))
  const newMemberSettings = { ...typical, urls: typical.urls.filter(isShared) }
  return {
    inherited: stayingAndLeavingMembers(desired).map(({ name }, index) => ({
      member: name,
      ...(present.find(({ host }) => host === hosts[index])?.inherited ?? newMemberSettings),
    })),
  }
}
