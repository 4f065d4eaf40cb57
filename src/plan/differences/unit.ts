/** Renders the systemd unit that a member should have, and compares it with the one on its host. */
import { hasAddressOptions } from '../../cluster/addresses.js'
import type { Layout, Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { unitPath } from '../../cluster/paths.js'
import { NOT_SHOWN, redactValue } from '../../etcd/settings/redact.js'
import { isPositional, parseFlags, groupValues, unitSettings } from '../../etcd/settings/settings.js'
import { bootstrapMemberId } from '../../etcd/storage/data.js'
import { logDirectories, logDirectoryLine } from '../../etcd/unit/log-files.js'
import { parseExecStart, parseUnit } from '../../etcd/unit/parse-unit.js'
import { inputsFromUnit } from '../../etcd/unit/read-unit.js'
import { withoutSystemdSettings } from '../../etcd/unit/settings-block.js'
import { isOurUnit, logDirectoriesOf, unitRequiresWal, renderUnit } from '../../etcd/unit/unit.js'
import { when } from '../findings.js'
import type { Difference } from '../plan.js'
import { findListedMember } from '../state/member-list.js'

/**
 * The phase that a member is in.
 * - `starting`: a bootstrap, before the members have formed a cluster.
 * - `formed`: an unfinished bootstrap that accepts writes already. Running members are no longer changed.
 * - `cluster`: an existing cluster.
 */
export type MemberPhase = 'starting' | 'formed' | 'cluster'

/** A difference on a host, without `member` and `fixedBy`. */
export type HostDifference = Pick<Difference, 'aspect' | 'detail'> & {
  /** Set if the change applies only from the `next-start`, or affects only the `text` of the unit. */
  readonly needsNoRestart?: 'next-start' | 'text'
}

/** The number of changes that a message lists. More would bury the first ones. */
const MAX_SHOWN = 20

/**
 * Returns one clause for each setting that differs, up to `MAX_SHOWN`: `--snapshot-count: 10000 -> 50000`. A
 * missing setting reads `(none)`. Possible secrets are hidden.
 */
export const changesBetween = (
  old: ReadonlyMap<string, readonly string[]>,
  wanted: ReadonlyMap<string, readonly string[]>,
): readonly string[] => {
  const names = [...new Set([...old.keys(), ...wanted.keys()])]
  const changes = names.flatMap((name) => {
    const [from, to] = [old.get(name), wanted.get(name)]
    return describeValues(from) === describeValues(to) ? [] : [describeSettingChange(name, from, to)]
  })
  const more = changes.length - MAX_SHOWN
  return more > 0 ? [...changes.slice(0, MAX_SHOWN), `and ${more} more`] : changes
}

type Values = readonly string[] | undefined

const describeSettingChange = (name: string, from: Values, to: Values): string => {
  const shown = (values: Values): string => describeValues(values?.map((value) => redactValue(name, value)))
  return `${isPositional(name) ? `an argument that is not a flag ${NOT_SHOWN}` : name}: ${shown(from)} -> ${shown(to)}`
}

const describeValues = (values: Values): string =>
  values === undefined ? '(none)' : values.map((value) => (value === '' ? '""' : value)).join(', ')

/**
 * The flags that etcd ignores once a member has a WAL (server/etcdserver/bootstrap.go
 * bootstrapClusterWithWAL). A unit that differs only in these is neither rewritten nor restarted. The prefix
 * `--initial-` does not identify them: `--initial-election-tick-advance` applies at every start.
 */
export const ONLY_AT_BOOTSTRAP = [
  '--initial-cluster',
  '--initial-cluster-state',
  '--initial-cluster-token',
  '--initial-advertise-peer-urls',
]

/** Unit settings that need a reload but no restart, with the reason to show when one is added or removed. */
const AT_NEXT_START: Readonly<Record<string, { readonly added: string; readonly removed?: string }>> = {
  '[Unit] AssertPathExists': {
    added: 'so that a member which has lost its disk does not bootstrap an empty cluster',
    removed: 'until the host holds a member again',
  },
  '[Unit] RequiresMountsFor': {
    added: 'so that a member is not started before the disk of its log is there',
  },
  UnsetEnvironment: { added: 'so that members do not connect through a proxy' },
}

export interface UnitComparison {
  /** True if the member has yet to be bootstrapped, so that `ONLY_AT_BOOTSTRAP` is compared too. */
  readonly isBootstrap: boolean
}

/**
 * Compares the unit on a host with the requested one. Bootstrap flags count only with `isBootstrap`.
 * Differences only in comments, whitespace, order or `AT_NEXT_START` are marked as needing no restart.
 */
export const unitDifferences = (
  layout: Pick<Layout, 'serviceName'>,
  { service }: Pick<HostObserved, 'service'>,
  wanted: string,
  comparison: UnitComparison,
): readonly HostDifference[] => {
  const text = service.unit?.text
  if (text === undefined) return [{ aspect: 'unit', detail: `there is no ${unitPath(layout)}` }]
  if (text === wanted) return []
  const [have, want] = [comparableSettings(text, comparison), comparableSettings(wanted, comparison)]
  const changes = changesBetween(have, want)
  if (changesBetween(withoutNextStartSettings(have), withoutNextStartSettings(want)).length > 0) {
    return [{ aspect: 'unit', detail: `its unit differs: ${changes.join(', ')}` }]
  }
  if (changes.length > 0) {
    return nextStartChanges(have, want).map((change) => ({
      aspect: 'unit',
      needsNoRestart: 'next-start',
      detail: `its unit: ${change}`,
    }))
  }
  const same = !comparison.isBootstrap && withoutBootstrapFlags(text) === withoutBootstrapFlags(wanted)
  return when(!same, {
    aspect: 'unit',
    needsNoRestart: 'text',
    detail: 'its unit differs only in comments, whitespace or line order',
  })
}

/**
 * Returns one clause for each flag that differs between a command line and a unit. Bootstrap flags count only
 * with `isBootstrap`.
 */
export const flagChanges = (
  argv: readonly string[],
  unitText: string,
  comparison: UnitComparison,
): readonly string[] => {
  const wanted = parseExecStart(unitText)
  return wanted === undefined
    ? []
    : changesBetween(relevantFlags(argv, comparison), relevantFlags(wanted, comparison))
}

type Settings = ReadonlyMap<string, readonly string[]>

const withoutNextStartSettings = (settings: Settings): Settings =>
  new Map([...settings].filter(([name]) => !Object.hasOwn(AT_NEXT_START, name)))

const nextStartChanges = (have: Settings, want: Settings): readonly string[] =>
  Object.entries(AT_NEXT_START).flatMap(([name, { added, removed }]) => {
    const only = (settings: Settings): Settings => new Map([...settings].filter(([key]) => key === name))
    const why = want.has(name) ? added : removed
    return changesBetween(only(have), only(want)).map((change) =>
      why === undefined ? change : `${change}, ${why}`,
    )
  })

export const relevantFlags = (argv: readonly string[], { isBootstrap }: UnitComparison): Settings =>
  new Map([...parseFlags(argv)].filter(([name]) => isBootstrap || !ONLY_AT_BOOTSTRAP.includes(name)))

/** Parses a unit into its settings, with each relevant flag of etcd as a setting of its own. */
const comparableSettings = (text: string, comparison: UnitComparison): Settings => {
  const argv = parseExecStart(text) ?? []
  const settings = parseUnit(text).flatMap(({ section, key, value }) =>
    key === 'ExecStart' ? [] : [[settingLabel(section, key), value] as const],
  )
  return new Map([
    ...groupValues(settings),
    ['ExecStart', argv.slice(0, 1)],
    ...relevantFlags(argv, comparison),
  ])
}

const settingLabel = (section: string, key: string): string =>
  section === 'Service' ? key : `[${section}] ${key}`

/** Removes the bootstrap flags from the text of one of our units, which has each on its own line. */
const withoutBootstrapFlags = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !ONLY_AT_BOOTSTRAP.some((flag) => line.trim().startsWith(`${flag}=`)))
    .join('\n')

/** etcd's default cluster token (server/embed/config.go, NewConfig). */
const DEFAULT_TOKEN = 'etcd-cluster'

/** Renders the unit of a bootstrapped member from the inputs only, without regard to the unit on its host. */
export const wantedUnit = (desired: Desired, member: Member): string =>
  renderUnit(desired, member, { requiresWal: true })

/**
 * Checks whether a member already writes its log files from a sandbox that has no lines for them, as through
 * a drop-in or a symlink. Such a unit works, so it gets those lines only when the log files move.
 */
const logsWithoutSandboxLines = (
  desired: Desired,
  member: Member,
  { service, hasMemberData }: Pick<HostObserved, 'service' | 'hasMemberData'>,
): boolean => {
  const wanted = logDirectoriesOf(desired, member)
  const text = withoutSystemdSettings(service.unit?.text ?? '')
  if (wanted.length === 0 || !hasMemberData || !isOurUnit(text)) return false
  const { hardening, dataDir = '', settings } = inputsFromUnit(text)
  return (
    hardening &&
    (service.activeState === 'active' || service.dropIns !== undefined) &&
    logDirectories({ dataDir }, settings.value('log-outputs')).join() === wanted.join() &&
    !wanted.every((directory) => text.includes(`\n${logDirectoryLine(directory)}\n`))
  )
}

/**
 * Renders the unit for a member's first start, which lacks the condition that the WAL directory exists. The
 * condition stays if the host has data and an interrupted run has added it already.
 */
export const unitForFirstStart = (
  desired: Desired,
  member: Member,
  host: Pick<HostObserved, 'service' | 'hasMemberData'>,
): string => {
  const { service, hasMemberData } = host
  const requiresWal =
    hasMemberData && service.unit !== undefined && unitRequiresWal(service.unit.text, desired.layout)
  const omitsLogDirectories = logsWithoutSandboxLines(desired, member, host)
  return renderUnit(desired, member, { requiresWal, omitsLogDirectories })
}

/**
 * Renders the unit of a member of an existing cluster. If the host has data, it keeps the bootstrap flags of
 * its present unit. A member that joined later always gets `initial-cluster-state=existing`, so that it
 * cannot bootstrap a new cluster after losing its disk.
 */
export const unitForExistingMember = (
  desired: Desired,
  member: Member,
  host: Pick<HostObserved, 'service' | 'hasMemberData' | 'environment'>,
  cluster: Observed['cluster'],
): string => {
  const text = host.hasMemberData ? host.service.unit?.text : undefined
  const settings = text === undefined ? undefined : unitSettings(host)
  const retainedFlags = new Map(
    ONLY_AT_BOOTSTRAP.flatMap((dashed) => {
      const flag = dashed.slice(2)
      const value = settings?.get(flag).value
      return value === undefined ? [] : [[flag, value] as const]
    }),
  )
  // Discovery finds the peer address only through this flag, so it must be current.
  if (hasAddressOptions(member)) retainedFlags.delete('initial-advertise-peer-urls')
  const token =
    retainedFlags.get('initial-cluster-token') ??
    (text === undefined ? desired.etcd.clusterToken : DEFAULT_TOKEN)
  if (joinedAfterBootstrap(member, token, cluster)) retainedFlags.set('initial-cluster-state', 'existing')
  const omitsLogDirectories = logsWithoutSandboxLines(desired, member, host)
  return renderUnit(desired, member, { flagOverrides: retainedFlags, requiresWal: true, omitsLogDirectories })
}

/** Checks by its ID whether a member was added after the bootstrap; false if it is not listed. */
const joinedAfterBootstrap = ({ peerUrl }: Member, token: string, cluster: Observed['cluster']): boolean => {
  const listed = cluster && findListedMember(cluster, peerUrl)
  return listed !== undefined && listed.id !== bootstrapMemberId(listed.peerUrls, token)
}
