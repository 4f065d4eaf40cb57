import type { Layout, Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { unitPath } from '../cluster/places.js'
import { founderId } from '../etcd/data.js'
import { NOT_SHOWN, shownValue } from '../etcd/hidden.js'
import { parseExecStart, parseUnit } from '../etcd/parse-unit.js'
import { isStray, flagsIn, groupValues, unitSettings, settingOf } from '../etcd/settings.js'
import { isGuarded, renderUnit } from '../etcd/unit.js'
import { listedAt } from './membership.js'
import type { Difference } from './plan.js'

/**
 * Where a member is. `founding`: no cluster yet, or one of ours that has not found together. `formed`: one that has, unfinished, and it
 * takes writes: what runs is not changed any more. `cluster`: one that exists.
 */
export type Life = 'founding' | 'formed' | 'cluster'

/** One way in which something on a host is not as asked, before it is known whose host it is, and what it takes to change it. */
export type Differing = Pick<Difference, 'aspect' | 'detail'> & {
  /** Absent: what runs has to be started anew for it. `next-start`: it counts then alone; `text`: nothing that counts. */
  readonly hot?: 'next-start' | 'text'
}

/** A long list of changes hides the first ones; the text on the host holds the rest. */
const MAX_SHOWN = 20

/**
 * What differs between two sets of named values, one clause each: `--snapshot-count: 10000 -> 50000`. A name may have
 * several values; one that is missing on a side reads `(none)`. What a hand-written unit may keep secrets in is not shown.
 */
export const changesBetween = (
  old: ReadonlyMap<string, readonly string[]>,
  wanted: ReadonlyMap<string, readonly string[]>,
): readonly string[] => {
  const names = [...new Set([...old.keys(), ...wanted.keys()])]
  const changes = names.flatMap((name) => {
    const [from, to] = [old.get(name), wanted.get(name)]
    return describe(from) === describe(to) ? [] : [shownChange(name, from, to)]
  })
  const more = changes.length - MAX_SHOWN
  return more > 0 ? [...changes.slice(0, MAX_SHOWN), `and ${more} more`] : changes
}

type Values = readonly string[] | undefined

const shownChange = (name: string, from: Values, to: Values): string => {
  const shown = (values: Values): string => describe(values?.map((value) => shownValue(name, value)))
  return `${isStray(name) ? `an argument that is not a flag ${NOT_SHOWN}` : name}: ${shown(from)} -> ${shown(to)}`
}

const describe = (values: Values): string =>
  values === undefined ? '(none)' : values.map((value) => (value === '' ? '""' : value)).join(', ')

/**
 * Flags that a member which has a WAL does not look at: who it is and who the others are comes from its log (etcd
 * server/etcdserver/bootstrap.go bootstrapClusterWithWAL). They say how the cluster was once made, so a unit that
 * differs in them alone is as asked for: it is neither rewritten nor a reason to restart.
 */
export const ONLY_AT_BOOTSTRAP = [
  '--initial-cluster',
  '--initial-cluster-state',
  '--initial-cluster-token',
  '--initial-advertise-peer-urls',
]

/**
 * Lines that count at a member's next start alone, by section and name: systemd has to read them, and nothing to restart. With what each
 * is for, and what is said where it goes.
 */
const AT_NEXT_START: Readonly<Record<string, { readonly put: string; readonly taken?: string }>> = {
  '[Unit] AssertPathExists': {
    put: 'so that a member which has lost its disk does not bootstrap an empty cluster',
    taken: 'until the host holds a member again',
  },
  '[Unit] RequiresMountsFor': {
    put: 'so that a member is not started before the disk of its log is there',
  },
  UnsetEnvironment: { put: 'so that members do not connect through a proxy' },
}

/** What of a unit counts. */
export interface UnitCounts {
  /** How a cluster is made counts too: the member is to be founded with it. */
  readonly founding: boolean
}

/**
 * How the unit on a host differs from the one that is asked for; not at all where it does in flags alone that do not count. `hot`: other
 * comments, blanks or order, and lines that count at the next start alone: it is written anew, and nothing restarted.
 */
export const unitDiffers = (
  layout: Pick<Layout, 'serviceName'>,
  { service }: Pick<HostObserved, 'service'>,
  wanted: string,
  counts: UnitCounts,
): readonly Differing[] => {
  const text = service.unit?.text
  if (text === undefined) return [{ aspect: 'unit', detail: `there is no ${unitPath(layout)}` }]
  if (text === wanted) return []
  const [have, want] = [settingsOf(text, counts), settingsOf(wanted, counts)]
  const changes = changesBetween(have, want)
  if (changesBetween(withoutLate(have), withoutLate(want)).length > 0) {
    return [{ aspect: 'unit', detail: `its unit differs: ${changes.join(', ')}` }]
  }
  if (changes.length > 0) {
    return lateChanges(have, want).map((change) => ({
      aspect: 'unit',
      hot: 'next-start',
      detail: `its unit: ${change}`,
    }))
  }
  const same = !counts.founding && skeletonOf(text) === skeletonOf(wanted)
  return same
    ? []
    : [{ aspect: 'unit', hot: 'text', detail: 'its unit differs only in comments, whitespace or line order' }]
}

/** Flags that a process runs with and that its unit has otherwise, one clause each. */
export const flagChanges = (
  argv: readonly string[],
  unitText: string,
  counts: UnitCounts,
): readonly string[] => {
  const wanted = parseExecStart(unitText)
  return wanted === undefined
    ? []
    : changesBetween(countingFlags(argv, counts), countingFlags(wanted, counts))
}

type Settings = ReadonlyMap<string, readonly string[]>

const withoutLate = (settings: Settings): Settings =>
  new Map([...settings].filter(([name]) => !Object.hasOwn(AT_NEXT_START, name)))

const lateChanges = (have: Settings, want: Settings): readonly string[] =>
  Object.entries(AT_NEXT_START).flatMap(([name, { put, taken }]) => {
    const only = (settings: Settings): Settings => new Map([...settings].filter(([key]) => key === name))
    const why = want.has(name) ? put : taken
    return changesBetween(only(have), only(want)).map((change) =>
      why === undefined ? change : `${change}, ${why}`,
    )
  })

const countingFlags = (argv: readonly string[], { founding }: UnitCounts): Settings =>
  new Map([...flagsIn(argv)].filter(([name]) => founding || !ONLY_AT_BOOTSTRAP.includes(name)))

/** Settings by section and name, etcd's flags among them each by its own. */
const settingsOf = (text: string, counts: UnitCounts): Settings => {
  const argv = parseExecStart(text) ?? []
  const settings = parseUnit(text).flatMap(({ section, key, value }) =>
    key === 'ExecStart' ? [] : [[label(section, key), value] as const],
  )
  return new Map([...groupValues(settings), ['ExecStart', argv.slice(0, 1)], ...countingFlags(argv, counts)])
}

/** Most settings are of [Service], and known by their name alone. */
const label = (section: string, key: string): string => (section === 'Service' ? key : `[${section}] ${key}`)

/** The text without the flags for the bootstrap, each of which has a line of its own in our units. */
const skeletonOf = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !ONLY_AT_BOOTSTRAP.some((flag) => line.trim().startsWith(`${flag}=`)))
    .join('\n')

/** Of etcd, where no flag gives one (server/embed/config.go, NewConfig). */
const DEFAULT_TOKEN = 'etcd-cluster'

/** The unit that a member has to have once it was founded. */
export const wantedUnit = (desired: Desired, member: Member): string =>
  renderUnit(desired, member, { founded: true })

/**
 * The unit that a member is founded with: nothing in it asks for the log that it is to make. Where a run died while it finished the
 * bootstrap, a member that has its log has the unit for later already.
 */
export const foundingUnit = (
  desired: Desired,
  member: Member,
  { service, hasMemberData }: Pick<HostObserved, 'service' | 'hasMemberData'>,
): string => {
  const founded = hasMemberData && service.unit !== undefined && isGuarded(service.unit.text, desired.layout)
  return renderUnit(desired, member, { founded })
}

/**
 * The unit that a member of an existing cluster has to have. Its log tells it who it is; what its unit says of how the cluster was
 * made stays, as that is true of this cluster. Only a member that is known to have joined later never keeps, or gets,
 * `initial-cluster-state=new`: without its disk it would found a cluster instead of being refused. A unit beside no data is of no
 * cluster, and says nothing.
 */
export const unitAsMeant = (
  desired: Desired,
  member: Member,
  host: Pick<HostObserved, 'service' | 'hasMemberData' | 'environment'>,
  cluster: Observed['cluster'],
): string => {
  const text = host.hasMemberData ? host.service.unit?.text : undefined
  const settings = text === undefined ? undefined : unitSettings(host)
  const kept = new Map(
    ONLY_AT_BOOTSTRAP.flatMap((dashed) => {
      const flag = dashed.slice(2)
      const value = settings && settingOf(flag, settings).value
      return value === undefined ? [] : [[flag, value] as const]
    }),
  )
  const token =
    kept.get('initial-cluster-token') ?? (text === undefined ? desired.etcd.clusterToken : DEFAULT_TOKEN)
  if (hasJoined(member, token, cluster)) kept.set('initial-cluster-state', 'existing')
  return renderUnit(desired, member, { kept, founded: true })
}

/** It was added to a cluster that was there already, as its id tells; a member that is not in the list tells nothing. */
const hasJoined = ({ peerUrl }: Member, token: string, cluster: Observed['cluster']): boolean => {
  const listed = cluster && listedAt(cluster, peerUrl)
  return listed !== undefined && listed.id !== founderId(listed.peerUrls, token)
}
