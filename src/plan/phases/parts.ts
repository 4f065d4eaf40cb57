/**
 * Builds the target of a phase, so that each phase changes only the parts of the request that it owns. The
 * target has the requested value for those parts, and the cluster's current value for all others.
 */
import { alternateBindAddress } from '../../cluster/addresses.js'
import { type Desired, isInputSet, RETAINED_INPUTS, type RetainedInput } from '../../cluster/desired.js'
import { isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { walDirFlag } from '../../cluster/paths.js'
import { socketsOf } from '../../etcd/settings/in-force.js'
import { urlsInEffect } from '../../etcd/settings/tls.js'
import { isUp } from '../checks/surplus-members.js'
import { withRetainedSourceAddresses } from '../members/networks.js'
import { withOldAddresses } from '../members/new-address.js'
import { nextStartFlags } from '../state/added-tls.js'
import { type AdoptedMember, isAdopted } from '../state/adopted.js'
import { managerOf } from '../state/current-member.js'
import { findListedMember } from '../state/member-list.js'
import { findMovedMembers } from '../state/moved-members.js'
import { presentMembers } from '../state/present-members.js'
import { currentVersionOf } from '../state/versions.js'
import { retainedDirectories } from '../unset-inputs/retained-inputs.js'

/**
 * - `layout`: the unit, service user, and paths of binaries and certificates.
 * - `addresses`: the URLs of existing members. They are stored in `members`.
 * - `members`: who is in the member list.
 * - `directories`: where data and WAL are. They are stored in `layout`.
 * - `release`: the etcd version.
 */
export type DesiredPart = 'layout' | 'addresses' | 'members' | 'directories' | 'release'

/**
 * The part that each field of a request belongs to. A phase's target has the requested value only if the
 * phase owns that part. `every` marks fields that all phases get: the settings of the run, and the contents
 * of certificates. A new field of `Desired` is a compile error until it is listed here.
 */
const PART_OF_FIELD = {
  layout: 'layout',
  adoptedLayouts: 'layout',
  explicitLayout: 'layout',
  migrateLayout: 'layout',
  unsetInputs: 'layout',
  // While a new layout is pending, flags wait for its unit. Otherwise every phase gets them.
  etcd: 'layout',
  members: 'members',
  leaving: 'members',
  prune: 'members',
  moveData: 'directories',
  release: 'release',
  certificates: 'every',
  tls: 'every',
  users: 'every',
  authentication: 'every',
  etcdUser: 'every',
  operation: 'every',
  mode: 'every',
  emptyHosts: 'every',
  forceNewCluster: 'every',
  restore: 'every',
  reboot: 'every',
  destroy: 'every',
  cancelRestore: 'every',
  allowDowngrade: 'every',
  stopAfter: 'every',
  allowV2Loss: 'every',
  maxFsyncMs: 'every',
  maxSnapshotAgeMs: 'every',
  removeOldDataMs: 'every',
  endpoints: 'every',
  ssh: 'every',
  health: 'every',
  roll: 'every',
  snapshot: 'every',
  defrag: 'every',
  expectPlan: 'every',
} as const satisfies Record<keyof Desired, DesiredPart | 'every'>

type FieldOf<P extends DesiredPart> = {
  [F in keyof Desired]-?: (typeof PART_OF_FIELD)[F] extends P ? F : never
}[keyof Desired]

/** The current values of a part's fields. A part may also be stored inside the fields of another. */
type CurrentValues<P extends DesiredPart> = Pick<Desired, FieldOf<P>> & Partial<Desired>

const withCurrent = <P extends DesiredPart>(
  part: P,
  request: Desired,
  current: CurrentValues<P>,
): Desired => {
  const others = Object.entries(request).filter(([field]) => PART_OF_FIELD[field as keyof Desired] !== part)
  return { ...(Object.fromEntries(others) as Desired), ...current }
}

const CURRENT_VALUES: {
  readonly [P in Exclude<DesiredPart, 'layout'>]: (request: Desired, observed: Observed) => CurrentValues<P>
} = {
  addresses: (request, observed) => {
    const moved = findMovedMembers(request, observed)
    return moved.length === 0 ? {} : withRetainedSourceAddresses(withOldAddresses(request, moved), observed)
  },

  members: ({ members, leaving = [] }, observed) => {
    const { cluster } = observed
    if (cluster === undefined) return { members }
    const serves = ({ peerUrl }: Member): boolean => {
      const row = findListedMember(cluster, peerUrl)
      return row !== undefined && isUp(observed, row)
    }
    return {
      members: [
        ...members.filter(({ peerUrl }) => findListedMember(cluster, peerUrl)),
        ...leaving.filter(serves),
      ],
    }
  },

  directories: (request, { hosts }) => {
    const directoriesIfUnset = (leftOut: readonly RetainedInput[]) =>
      retainedDirectories({ ...request, unsetInputs: leftOut }, presentMembers(request, hosts))
    const current = directoriesIfUnset(RETAINED_INPUTS)
    // If the WAL stays in place, a set `wal-dir` is kept. Unlike an inherited unit, it shows whether the
    // WAL's parent directory is etcd's.
    const directories =
      walDirFlag(current) === walDirFlag(request.layout) ? directoriesIfUnset(['data-dir']) : current
    return { layout: { ...request.layout, ...directories } }
  },

  // An empty version keeps whatever each member runs.
  release: ({ release }, { hosts, cluster }) => {
    const running = new Set(hosts.flatMap((host) => currentVersionOf(host, cluster) || []))
    const [version = ''] = release.version !== '' && running.size === 1 ? running : []
    return { release: { ...release, version } }
  },
}

/**
 * Returns `request` with the current value for each part that is not owned. The layout is left as it is,
 * because it differs from the current one only while a new one is pending (see `inCurrentLayout`).
 */
export const targetFor = (
  isOwned: (part: DesiredPart) => boolean,
  request: Desired,
  observed: Observed,
): Desired => {
  const reset = <P extends keyof typeof CURRENT_VALUES>(target: Desired, part: P): Desired =>
    isOwned(part) ? target : withCurrent(part, target, CURRENT_VALUES[part](target, observed))
  // Addresses come first, because a member is found in the member list by its address.
  return (['addresses', 'members', 'directories', 'release'] as const).reduce(reset, request)
}

/**
 * Returns the request for work that precedes a new layout: it has the members' current layout, release and
 * flags. Returns undefined if any member has this action's unit. While such a member waits for new paths,
 * it is observed through its process, so its files can be read but not rewritten.
 */
export const inCurrentLayout = (request: Desired, { hosts }: Observed): Desired | undefined => {
  const adopted = hosts.filter(isAdopted)
  const [model] = adopted
  if (model === undefined || hosts.some((host) => managerOf(host) === 'etcd-deploy')) return undefined
  const { inherited, ...etcd } = request.etcd
  const withRunningUrls = (members: readonly Member[]): readonly Member[] =>
    members.map((member) =>
      withCurrentListeners(member, adopted.find((host) => host.member === member.name) ?? model),
    )
  const appliesNow = (input: RetainedInput): boolean =>
    isInputSet(request, input) && (input.startsWith('certificate-') || input === 'local-http-listener')
  return withCurrent('layout', request, {
    layout: model.adopted.layout,
    adoptedLayouts: Object.fromEntries(adopted.map((host) => [host.member, host.adopted.layout])),
    unsetInputs: RETAINED_INPUTS.filter((input) => !appliesNow(input)),
    etcd: { ...etcd, args: [] },
    release: { ...request.release, version: '' },
    members: withRunningUrls(request.members),
    ...(request.leaving && { leaving: withRunningUrls(request.leaving) }),
  })
}

/** Returns a member with the schemes that `host` advertises. Other listeners come with the new layout. */
const withCurrentListeners = (member: Member, host: AdoptedMember): Member => {
  const settings = nextStartFlags(host)
  const withSchemeInUse = (
    url: string,
    flag: 'advertise-client-urls' | 'initial-advertise-peer-urls',
  ): string => withScheme(url, urlsInEffect(settings, flag).every(isPlainUrl) ? 'http' : 'https')
  const { listen, ...withoutListen } = member
  // Behind NAT, `listen=` says how to reach the member.
  const isBehindNat =
    alternateBindAddress(member) !== undefined &&
    !socketsOf(settings, 'listen-client-urls').some(({ address }) => address === member.address)
  return {
    ...(isBehindNat ? member : withoutListen),
    clientUrl: withSchemeInUse(member.clientUrl, 'advertise-client-urls'),
    peerUrl: withSchemeInUse(member.peerUrl, 'initial-advertise-peer-urls'),
  }
}
