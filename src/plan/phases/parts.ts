/**
 * A deploy changes a cluster in phases, each of which applies only some parts of the desired state. For
 * example, one phase adds a member on the running release, and a later one upgrades. This file builds a
 * phase's target: the requested values of the parts that it applies, and the current values of all others.
 */
import { alternateBindAddress } from '../../cluster/addresses.js'
import { type Desired, isInputSet, RETAINED_INPUTS, type RetainedInput } from '../../cluster/desired.js'
import { isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { walDirFlag } from '../../cluster/paths.js'
import { socketsOf } from '../../etcd/settings/in-force.js'
import { urlsInEffect } from '../../etcd/settings/tls.js'
import { isUp } from '../checks/surplus-members.js'
import { withRetainedSourceAddresses } from '../members/networks.js'
import { withOldAddresses } from '../members/new-address.js'
import { managerOf } from '../state/current-member.js'
import { installationOn, nextStartFlags } from '../state/installation.js'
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
 * The part that each field of `Desired` belongs to. `every` marks fields that all phases get: the settings of
 * the run, and the contents of certificates. A new field is a compile error until it is listed here.
 */
const PART_OF_FIELD = {
  layout: 'layout',
  adoptedLayouts: 'layout',
  explicitLayout: 'layout',
  migrateLayout: 'layout',
  unsetInputs: 'layout',
  // During a migration, new flags are first written into the new unit. Otherwise every phase gets them.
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
  restartsOnlyCrashed: 'every',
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
  desired: Desired,
  current: CurrentValues<P>,
): Desired => {
  const others = Object.entries(desired).filter(([field]) => PART_OF_FIELD[field as keyof Desired] !== part)
  return { ...(Object.fromEntries(others) as Desired), ...current }
}

const CURRENT_VALUES: {
  readonly [P in Exclude<DesiredPart, 'layout'>]: (desired: Desired, observed: Observed) => CurrentValues<P>
} = {
  addresses: (desired, observed) => {
    const moved = findMovedMembers(desired, observed)
    return moved.length === 0 ? {} : withRetainedSourceAddresses(withOldAddresses(desired, moved), observed)
  },

  members: ({ members, leaving = [] }, observed) => {
    const { cluster } = observed
    if (cluster === undefined) return { members }
    const serves = ({ peerUrl }: Member): boolean => {
      const listed = findListedMember(cluster, peerUrl)
      return listed !== undefined && isUp(observed, listed)
    }
    return {
      members: [
        ...members.filter(({ peerUrl }) => findListedMember(cluster, peerUrl)),
        ...leaving.filter(serves),
      ],
    }
  },

  directories: (desired, { hosts }) => {
    const units = presentMembers(desired, hosts)
    // An input that counts as unset gets the value that the members have now.
    const withCurrentValuesOf = (unsetInputs: readonly RetainedInput[]) =>
      retainedDirectories({ ...desired, unsetInputs }, units)
    const current = withCurrentValuesOf(RETAINED_INPUTS)
    // If the WAL does not move, use `wal-dir` as it is set. That input shows whether the WAL's parent
    // directory belongs to etcd, which settings inherited from another tool's unit do not.
    const walStays = walDirFlag(current) === walDirFlag(desired.layout)
    const directories = walStays ? withCurrentValuesOf(['data-dir']) : current
    return { layout: { ...desired.layout, ...directories } }
  },

  // An empty version keeps whatever each member runs.
  release: ({ release }, { hosts, cluster }) => {
    const running = new Set(hosts.flatMap((host) => currentVersionOf(host, cluster) || []))
    const [version = ''] = release.version !== '' && running.size === 1 ? running : []
    return { release: { ...release, version } }
  },
}

/**
 * Returns `desired` with the current value for each part that is not applied. The layout is left as it is,
 * because it differs from the current one only during a migration (see `inCurrentLayout`).
 */
export const targetFor = (
  isApplied: (part: DesiredPart) => boolean,
  desired: Desired,
  observed: Observed,
): Desired => {
  const reset = <P extends keyof typeof CURRENT_VALUES>(target: Desired, part: P): Desired =>
    isApplied(part) ? target : withCurrent(part, target, CURRENT_VALUES[part](target, observed))
  // Addresses come first, because a member is found in the member list by its address.
  return (['addresses', 'members', 'directories', 'release'] as const).reduce(reset, desired)
}

/**
 * Returns the desired state for work on adopted members (installed by another tool) before they migrate to a
 * new layout: it has their current layout, release and flags. Returns undefined if any member already has
 * etcd-deploy's unit. Its old paths are then known only from its process, so its files cannot be rewritten.
 */
export const inCurrentLayout = (desired: Desired, { hosts }: Observed): Desired | undefined => {
  const found = hosts.flatMap((host) => {
    const layout = installationOn(host).foundLayout
    return layout ? { host, layout } : []
  })
  const [template] = found
  if (template === undefined || hosts.some((host) => managerOf(host) === 'etcd-deploy')) return undefined
  const { inherited, clearsArgs, systemdSettings, areSystemdSettingsRetained, ...etcd } = desired.etcd
  const withRunningUrls = (members: readonly Member[]): readonly Member[] =>
    members.map((member) =>
      withCurrentListeners(member, (found.find(({ host }) => host.member === member.name) ?? template).host),
    )
  const appliesNow = (input: RetainedInput): boolean =>
    isInputSet(desired, input) && (input.startsWith('certificate-') || input === 'local-http-listener')
  return withCurrent('layout', desired, {
    layout: template.layout,
    adoptedLayouts: Object.fromEntries(found.map(({ host, layout }) => [host.member, layout])),
    unsetInputs: RETAINED_INPUTS.filter((input) => !appliesNow(input)),
    etcd: { ...etcd, args: [] },
    release: { ...desired.release, version: '' },
    members: withRunningUrls(desired.members),
    ...(desired.leaving && { leaving: withRunningUrls(desired.leaving) }),
  })
}

/** Returns a member with the schemes that `host` advertises. Other listeners come with the new layout. */
const withCurrentListeners = (member: Member, host: HostObserved): Member => {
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
