/*
 * Fills in the inputs that are left out with what the cluster has. If its members differ, the most common
 * value counts, so that a member which was edited by hand is corrected. A new cluster gets the defaults.
 */
import {
  type Desired,
  stayingAndLeavingMembers,
  isGiven,
  type Layout,
  withMembersReplaced,
} from '../../cluster/desired.js'
import { bareHost, defaultMemberName, type Member, urlHostname, hasPeerUrl } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import { METRICS_PORT, metricsPorts } from '../../etcd/flags/flags.js'
import { freePlaces } from '../other-etcds/neighbours.js'
import {
  inputChooser,
  mostCommon,
  type Present,
  presentMembers,
  describeOurUnit,
  type PresentUnit,
} from '../state/present-members.js'
import { withKeptAddresses } from './kept-addresses.js'
import { keptCertificates } from './kept-certificates.js'
import { keptMembersOnly } from './members-only.js'

/**
 * Fills in the inputs that are not set from what the cluster has: ports, names, layout, settings and
 * certificates. Leaving members get their listed address. `observed` must be in the order of `hosts`.
 */
export const fillUnsetInputs = (asked: Desired, observed: Observed): Desired => {
  const present = presentMembers(asked, observed.hosts)
  const units = observed.hosts.map((host) => present.find((one) => one.host === host))
  const addressed = withKeptAddresses(asked, units, present.length > 0 ? observed.cluster : undefined)
  const located = withKeptPortsAndNames(withLeavingAsListed(addressed, observed, present), observed, present)
  const isTakenOver = present.some(({ isOurs }) => !isOurs)
  const free = freePlaces(located, observed.hosts, isTakenOver && located.etcd.peerPort !== DEFAULT_PEER_PORT)
  const certificates = keptCertificates(addressed, observed, present)
  return {
    ...located,
    layout: keptLayout(asked, present, free),
    etcd: {
      ...keptSettings(located, present, free.metricsPort),
      ...keptInheritance(located, observed, present),
      ...keptMembersOnly(certificates, observed.hosts, present),
    },
    certificates,
  }
}

/**
 * Fills in the ports, names, layout and settings that are not set from the hosts' units alone, so that the
 * first observation is made where the members probably are. `unitTexts` is in the order of `hosts`. A wrong
 * guess only costs another observation.
 */
export const guessUnsetInputs = (asked: Desired, unitTexts: readonly string[]): Desired => {
  const units = unitTexts.map(describeOurUnit)
  const known = units.filter((unit) => unit !== undefined)
  if (known.length === 0) return asked
  const atPorts = withKeptPorts(withKeptAddresses(asked, units), known)
  const located = withNamesIfDistinct(
    atPorts,
    stayingAndLeavingMembers(atPorts).map((member, index) => keptName(member, units[index])),
  )
  return {
    ...located,
    layout: keptLayout(asked, known, asked.layout),
    etcd: keptSettings(located, known, METRICS_PORT),
  }
}

/**
 * Copies the member names, certificate settings and inherited flags from `found` into `asked`, so that they
 * stay the same for the rest of a run. A later observation could miss the name of a member that is being
 * replaced, take a removed member's address for an extra SAN, or miss a flag that an upgrade overrides
 * temporarily.
 */
export const withSettledInputs = (asked: Desired, found: Desired): Desired => {
  const { certificates, etcd } = found
  const names = stayingAndLeavingMembers(found).map(({ name }) => name)
  return {
    ...withNames(asked, names),
    certificates,
    etcd: { ...asked.etcd, ...(etcd.inherited && { inherited: etcd.inherited }) },
    leftOut: (asked.leftOut ?? []).filter((input) => !input.startsWith('certificate-')),
  }
}

/** `names` is in the order of `hosts`. */
export const withNames = (asked: Desired, names: readonly string[]): Desired =>
  withMembersReplaced(
    asked,
    stayingAndLeavingMembers(asked).map((member, index) => ({ ...member, name: names[index]! })),
  )

/**
 * Checks whether the hosts must be read again, because `next` has another layout, other members or other
 * metrics ports than `lookedWith`.
 */
export const needsAnotherPass = (lookedWith: Desired, next: Desired): boolean => {
  const scope = (desired: Desired): string =>
    JSON.stringify([
      Object.entries(desired.layout).sort(),
      stayingAndLeavingMembers(desired),
      metricsPorts(desired.etcd),
    ])
  return scope(lookedWith) !== scope(next)
}

/**
 * Gives each member marked `leave` its address from etcd's member list. A member is skipped if the unit on
 * its host is for another name, or a line of `hosts` has that address.
 */
const withLeavingAsListed = (asked: Desired, { cluster }: Observed, present: readonly Present[]): Desired => {
  const taken = stayingAndLeavingMembers(asked).map(({ peerUrl }) => urlHostname(peerUrl))
  const asListed = (member: Member): Member => {
    const isOnHost = present.some(({ host, name }) => host.member === member.name && name === member.name)
    const [url = ''] = cluster?.members.find(({ name }) => name === member.name)?.peerUrls ?? []
    const hostname = urlHostname(url)
    if (!isOnHost || !URL.canParse(url) || taken.includes(hostname)) return member
    if (member.peer !== undefined)
      return { ...member, peer: bareHost(hostname), peerUrl: `https://${hostname}:${asked.etcd.peerPort}` }
    return {
      ...member,
      address: bareHost(hostname),
      clientUrl: `https://${hostname}:${asked.etcd.clientPort}`,
      peerUrl: `https://${hostname}:${asked.etcd.peerPort}`,
    }
  }
  return asked.leaving ? { ...asked, leaving: asked.leaving.map(asListed) } : asked
}

const withKeptPorts = (asked: Desired, present: readonly PresentUnit[]): Desired => {
  const keep = inputChooser(asked)
  const clientPort = keep(
    'client-port',
    asked.etcd.clientPort,
    present.map((one) => one.clientPort),
  )
  const peerPort = keep(
    'peer-port',
    asked.etcd.peerPort,
    present.map((one) => one.peerPort),
  )
  const atPorts = stayingAndLeavingMembers(asked).map((member) => ({
    ...member,
    clientUrl: member.clientUrl.replace(/:\d+$/, `:${clientPort}`),
    peerUrl: member.peerUrl.replace(/:\d+$/, `:${peerPort}`),
  }))
  return withMembersReplaced({ ...asked, etcd: { ...asked.etcd, clientPort, peerPort } }, atPorts)
}

const withKeptPortsAndNames = (
  asked: Desired,
  { hosts, cluster }: Observed,
  present: readonly Present[],
): Desired => {
  const atPorts = withKeptPorts(asked, present)
  const names = stayingAndLeavingMembers(atPorts).map((member, index) => {
    // Only the member list has the name of a member whose host was wiped.
    const listed =
      present.length > 0 ? cluster?.members.find((row) => hasPeerUrl(row, member.peerUrl)) : undefined
    return keptName(
      member,
      present.find(({ host }) => host === hosts[index]),
      listed?.name,
    )
  })
  return withNamesIfDistinct(atPorts, names)
}

/** `names` is in the order of `hosts`. */
const withNamesIfDistinct = (asked: Desired, names: readonly string[]): Desired =>
  new Set(names).size < names.length ? asked : withNames(asked, names)

/**
 * Returns the name that `hosts` gives a member, or else a valid one from the member list or its unit, or else
 * its default name. A unit with another address does not count, because it may be on a copy of another
 * member's disk.
 */
const keptName = ({ name, address }: Member, own: PresentUnit | undefined, listed = ''): string => {
  const found = listed || (own?.address === address ? (own.name ?? '') : '')
  return name === defaultMemberName(address) && /^[\w.:@-]{1,253}$/.test(found) ? found : name
}

const keptLayout = (
  asked: Desired,
  present: readonly PresentUnit[],
  free: Pick<Layout, 'binDir' | 'caDir' | 'dataDir'>,
): Layout => {
  const keep = inputChooser(asked)
  const { layout } = asked
  const ours = present.filter(({ isOurs }) => isOurs)
  return {
    serviceName: layout.serviceName,
    binDir: keep(
      'bin-dir',
      layout.binDir,
      ours.map(({ binDir }) => binDir),
      free.binDir,
    ),
    caDir: keep(
      'ca-dir',
      layout.caDir,
      ours.map(({ caDir }) => caDir),
      free.caDir,
    ),
    serviceUser: keep(
      'service-user',
      layout.serviceUser,
      ours.map(({ serviceUser }) => serviceUser),
    ),
    ...keptDirectories(asked, present, free.dataDir),
  }
}

/**
 * Returns the data and WAL directories as the inputs set them, or else as most members have them, with the
 * layout's marks for inherited ones. Even `layout: own` moves them only if an input asks for it.
 */
export const keptDirectories = (
  asked: Desired,
  present: readonly PresentUnit[],
  usual = asked.layout.dataDir,
) => {
  const dataDir = inputChooser(asked)(
    'data-dir',
    asked.layout.dataDir,
    present.map((one) => one.dataDir),
    usual,
  )
  const log = mostCommon(
    present.map((one) => one.log),
    '',
  )
  const inherits = present.some(({ inherited }) => inherited !== undefined)
  const walDir = isGiven(asked, 'wal-dir') ? asked.layout.walDir : inherits ? log : log.replace(/\/wal$/, '')
  return {
    dataDir,
    walDir,
    ...(inherits && { inheritsDirectories: true as const }),
    ...(inherits && log !== '' && walDir === log && { isLogInWalDir: true as const }),
  }
}

/** `freePort` is the metrics port if no member has one. */
const keptSettings = (asked: Desired, present: readonly PresentUnit[], freePort: number): Desired['etcd'] => {
  const keep = inputChooser(asked)
  const { metricsUrls: askedUrls = [], ...etcd } = asked.etcd
  const ours = present.filter(({ isOurs }) => isOurs)
  const metricsUrls = keep(
    'metrics-urls',
    askedUrls,
    present.map((one) => one.metricsUrls),
  )
  const metricsPort = mostCommon(
    present.map((one) => one.metricsPort),
    freePort,
  )
  return {
    ...etcd,
    hardening: keep(
      'hardening',
      etcd.hardening,
      ours.map(({ hardening }) => hardening),
    ),
    localHttpListener: keep(
      'local-http-listener',
      etcd.localHttpListener,
      present.map((one) => one.localHttpListener),
    ),
    ...(metricsUrls.length > 0 && { metricsUrls }),
    ...(metricsPort !== METRICS_PORT && { metricsPort }),
  }
}

/**
 * Returns the settings that each member keeps from the unit of the tool that set it up; a new member gets
 * what most others have. Returns nothing if no member has any, or `desired` has them already.
 */
const keptInheritance = (
  desired: Desired,
  { hosts }: Observed,
  present: readonly Present[],
): Pick<Desired['etcd'], 'inherited'> => {
  const all = present.flatMap(({ inherited }) => inherited ?? [])
  if (all[0] === undefined || desired.etcd.inherited) return {}
  const usual = mostCommon(all, all[0])
  const isShared = ({ value }: { value: string }): boolean =>
    all.every(({ urls }) => urls.some((url) => url.value === value))
  const forNew = { ...usual, urls: usual.urls.filter(isShared) }
  return {
    inherited: stayingAndLeavingMembers(desired).map(({ name }, index) => ({
      member: name,
      ...(present.find(({ host }) => host === hosts[index])?.inherited ?? forNew),
    })),
  }
}
