/**
 * The stages that create a cluster: prepare the hosts, start all members at once, and finish up. A stage's
 * `kind` appears in reports and cannot change, so it may differ from the name of its definition.
 */
import type { Layout } from '../../cluster/desired.js'
import { bootstrapMarkerPath } from '../../cluster/paths.js'
import { when } from '../findings.js'
import { replacedUnits } from '../other-etcds/retired-units.js'
import type { Aspect } from '../plan.js'
import type { StageItems, Preparation } from '../stage.js'
import type { FirstStartHost } from './planned-work.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly fetch: Item & { readonly version: string }
    readonly prepare: Item & { readonly act: Preparation }
    readonly bootstrap: Item
    readonly guard: Item
    readonly confirm: Item
  }
}

/** The releases of later steps are fetched too, so that a bad archive fails before any host is changed. */
export const fetch: StageDefinition<'fetch'> = {
  kind: 'fetch',
  description:
    'Downloads the release and verifies its checksum, unless a member returns to one that its host has.',
  label: { mark: ' ', action: ({ version }) => `fetch etcd ${version}`, housekeeping: true },
  writes: false,
  needsNoApproval: true,
  plan: ({
    desired,
    laterReleases,
    firstStartHosts,
    membership,
    changes,
    newLayoutHosts = [],
    stopped = [],
  }) => {
    const needingRelease = [
      ...[...firstStartHosts, ...newLayoutHosts, ...(membership?.firstStartHosts ?? [])].filter(needsRelease),
      ...changes.filter(
        ({ restartCauses, toolInstallReasons }) =>
          restartCauses.has('release') || toolInstallReasons.length > 0,
      ),
    ]
    // Every member needs the later releases, even if it has the first one already.
    const laterItems = laterReleases.flatMap(({ release, members }) =>
      members.map(({ name }) => ({ member: name, version: release.version })),
    )
    return [
      ...needingRelease.map(({ member }) => ({ member: member.name, version: desired.release.version })),
      ...stopped.flatMap(({ member, version }) => (version === undefined ? [] : { member, version })),
      ...laterItems,
    ].map((item) => ({ ...item, reason: 'to this machine, where it is verified before anything is changed' }))
  },
}

type PrepareItem = StageItems['prepare']

/** The label of each preparation in the printed plan. */
export const PREPARATION_LABELS: { readonly [K in Preparation]: string } = {
  'create-user': 'create user on',
  'make-directories': 'create directories on',
  'note-bootstrap': 'write bootstrap marker on',
  'clear-failed-start': 'rename the files of a failed start on',
  'install-release': 'install release on',
  'place-certificates': 'install certificates on',
  'remove-old-unit': 'remove an old unit from',
  'write-unit': 'write unit on',
}

/** The differences that each preparation resolves, on a host whose member is about to be started. */
const RESOLVED_ASPECTS = {
  'create-user': ['user'],
  'install-release': ['release', 'tools'],
  'place-certificates': ['ca', 'certificate', 'modes'],
  'write-unit': ['unit'],
} as const satisfies Partial<Record<Preparation, readonly Aspect[]>>

/**
 * Every host gets the marker before the first member starts, even if it lacks nothing else
 * (bootstrap-marker.ts).
 */
export const prepare: StageDefinition<'prepare'> = {
  kind: 'prepare',
  description:
    'Creates the user, directories, bootstrap marker, release, certificates and unit on each host.',
  label: { mark: '+', action: ({ act }) => PREPARATION_LABELS[act], noun: 'host' },
  writes: ({ act }) => act !== 'note-bootstrap', // A marker does not count as a change of the host.
  certifies: ({ act }) => act === 'place-certificates',
  plan: ({ desired: { layout }, firstStartHosts }) =>
    firstStartHosts.flatMap((host) => {
      const writeMarker: PrepareItem = {
        member: host.member.name,
        act: 'note-bootstrap',
        reason: `${bootstrapMarkerPath(layout.serviceName)} lets the next run resume an interrupted bootstrap`,
      }
      return preparationItems(layout, host, [writeMarker, ...failedStartCleanup(host)])
    }),
}

/**
 * On a full disk, a failed first start leaves a truncated database and no WAL, which would make each later
 * start fail.
 */
const failedStartCleanup = ({
  member,
  host: { hasMemberData, damaged },
}: FirstStartHost): readonly PrepareItem[] =>
  hasMemberData || damaged === undefined
    ? []
    : [{ member: member.name, act: 'clear-failed-start', reason: `they are damaged (${damaged})` }]

const oldUnitCleanup = (layout: Layout, { member, host }: FirstStartHost): readonly PrepareItem[] =>
  replacedUnits(layout, member, host).map((unit) => ({
    member: member.name,
    act: 'remove-old-unit',
    reason: `${unit} of a former member is disabled and has no data`,
  }))

/**
 * Returns the plan's items that prepare a host to start its member, in order: a missing user, the directories
 * if any file follows, `extraItems`, and the release, certificates and unit that are needed.
 */
export const preparationItems = (
  layout: Layout,
  host: FirstStartHost,
  extraItems: readonly PrepareItem[] = [],
): readonly PrepareItem[] => {
  const files = [
    ...preparationItem(host, 'install-release'),
    ...preparationItem(host, 'place-certificates'),
    ...preparationItem(host, 'write-unit').flatMap((write) => [...oldUnitCleanup(layout, host), write]),
  ]
  const member = host.member.name
  const directories: PrepareItem = { member, act: 'make-directories', reason: directoriesReason(layout) }
  return [
    ...preparationItem(host, 'create-user'),
    ...when(files.length > 0, directories),
    ...extraItems,
    ...files,
  ]
}

export const needsRelease = (host: FirstStartHost): boolean =>
  preparationItem(host, 'install-release').length > 0

const preparationItem = (
  { member, differences }: FirstStartHost,
  act: keyof typeof RESOLVED_ASPECTS,
): readonly PrepareItem[] => {
  const aspects: readonly Aspect[] = RESOLVED_ASPECTS[act]
  const reasons = differences.filter(({ aspect }) => aspects.includes(aspect)).map(({ detail }) => detail)
  return when(reasons.length > 0, { member: member.name, act, reason: reasons.join('; ') })
}

const directoriesReason = ({ binDir, caDir, dataDir, walDir }: Layout): string =>
  `if missing: ${[binDir, caDir, dataDir, walDir].filter((path) => path !== '').join(', ')}`

/** A member that already runs on the right files is left alone. */
export const startAll: StageDefinition<'bootstrap'> = {
  kind: 'bootstrap',
  description:
    'Enables and starts all members at once, and restarts any that use outdated files from an unfinished bootstrap. Reports call this stage `found`.',
  label: { mark: '+', action: 'start', noun: 'member' },
  writes: true,
  plan: ({ firstStartHosts }) => {
    const toStart = firstStartHosts.filter((host) => startReason(host) !== '')
    const reason = [...new Set(toStart.map(startReason))].join(', ')
    return toStart.map(({ member }) => ({ member: member.name, reason }))
  },
}

/** Returns the plan's reason to start or restart a member, worded for a group; empty if there is none. */
const startReason = ({ host, differences }: FirstStartHost): string => {
  if (host.process === undefined)
    return host.hasMemberData
      ? 'members that stopped'
      : 'all at once, since no member becomes ready without a quorum'
  return differences.some(({ fixedBy }) => fixedBy === 'start') ? 'members that run with outdated files' : ''
}

/**
 * Keeps a member from ever starting without its WAL. Once the member is active, it has had a quorum, so
 * clients may have written to it.
 */
export const requireWal: StageDefinition<'guard'> = {
  kind: 'guard',
  description: 'Waits until each member is active, then makes its unit require the WAL directory.',
  label: { mark: ' ', action: 'wait for', noun: 'member', housekeeping: true },
  writes: false, // Adding this guard does not count as a change of the host.
  plan: ({ firstStartHosts }) =>
    firstStartHosts.map(({ member }) => ({
      member: member.name,
      reason: 'until etcd has started and joined the cluster',
    })),
}

/**
 * The markers are removed once the whole cluster is healthy. That includes markers left by a run that died
 * while removing them, which would later look like an unfinished bootstrap.
 */
export const removeMarkers: StageDefinition<'confirm'> = {
  kind: 'confirm',
  description: 'Removes the bootstrap marker.',
  label: { mark: '-', action: 'remove the bootstrap marker from', noun: 'host', housekeeping: true },
  writes: false,
  finishesEarlierWork: true,
  plan: ({ observed, firstStartHosts, skipsVerify }) => {
    const withMarker = skipsVerify
      ? []
      : observed.hosts.filter(
          ({ member, bootstrapMarker }) =>
            bootstrapMarker !== undefined || firstStartHosts.some((host) => host.member.name === member),
        )
    return withMarker.map(({ member }) => ({ member, reason: 'the bootstrap is finished' }))
  },
}
