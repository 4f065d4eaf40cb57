import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import { logDirectory, unitName } from '../cluster/places.js'
import { memberFlags } from '../etcd/flags.js'
import { runningSettings, unitSettings, settingOf, type Sources } from '../etcd/settings.js'
import { isGuarded } from '../etcd/unit.js'
import { bootstrapMarker, describeMarker, sameMarker } from './marker.js'
import {
  dormantOthers,
  inTheWay,
  type othersBeforeFounding,
  runningOthers,
  adviceOnOwn,
  ownPlaces,
} from './other-etcds.js'

/**
 * What a host shows of etcd:
 * `bare`: nothing. `marked`: our marker of this bootstrap, no data. `started`: the marker and a member's data.
 * `other-bootstrap`: data, and the marker of a bootstrap that was asked for otherwise. `member`: data without a marker.
 * `lost`: no data, and a unit that asks for a log, which it does only once there was one. `unlinked`: our member runs, and its data are
 * not there any more.
 * `foreign`: no data where ours would be, but an etcd all the same.
 */
export interface Evidence {
  readonly member: string
  readonly kind:
    'bare' | 'marked' | 'started' | 'other-bootstrap' | 'member' | 'lost' | 'unlinked' | 'foreign'
  /** As a clause that follows the member's name. */
  readonly says: string
  /** What to do about just that, one clause; absent where it depends on what the other hosts show. */
  readonly next?: string
}

/** The kind of the finding that reports each kind of evidence. */
export const FINDING_KINDS: Readonly<Record<Evidence['kind'], string>> = {
  bare: 'no-data',
  marked: 'prepared-without-data',
  started: 'data-of-this-bootstrap',
  'other-bootstrap': 'data-of-other-bootstrap',
  member: 'has-data',
  lost: 'log-missing',
  unlinked: 'log-deleted-while-running',
  foreign: 'other-etcd',
}

/** What was seen of the host of a member. Throws Error where nothing was: a plan without it would be a guess. */
export const hostOf = ({ hosts }: Observed, { name }: Pick<Member, 'name'>): HostObserved => {
  const host = hosts.find(({ member }) => member === name)
  if (host === undefined) throw new Error(`host of ${name} was not observed`)
  return host
}

/** What the host of a member shows of etcd, with the peer port as the other hosts see it. */
export const evidenceOf = (desired: Desired, observed: Observed, member: Member): Evidence => {
  const host = hostOf(observed, member)
  const { dataDir } = desired.layout
  const marker = host.bootstrapMarker
  const ours = marker !== undefined && sameMarker(marker, bootstrapMarker(desired))
  const is = (kind: Evidence['kind'], says: string, next?: string): Evidence => ({
    member: member.name,
    kind,
    says,
    ...(next === undefined ? {} : { next }),
  })
  if (host.hasMemberData) {
    if (marker === undefined) return is('member', `holds the data of an etcd member in ${dataDir}`)
    if (ours) return is('started', `holds data of this bootstrap, which was not finished, in ${dataDir}`)
    const asked = describeMarker(marker)
    return is(
      'other-bootstrap',
      `holds data in ${dataDir} from an unfinished bootstrap that was started with ${asked}`,
    )
  }
  const { process } = host
  if (process !== undefined && !ours && sameData(desired, member, runningSettings(host))) {
    const service = `${desired.layout.serviceName}.service (pid ${process.pid})`
    return is(
      'unlinked',
      `runs ${service}, and its log in ${logDirectory(desired.layout)} was deleted while it was running`,
    )
  }
  const gone = dataGone(desired, member, host)
  if (gone !== undefined) return is('lost', gone)
  const etcd =
    etcdElsewhere(desired, member, host, ours) ?? answersUnexplained(desired, observed, member, host, ours)
  if (etcd !== undefined) return is('foreign', etcd.says, etcd.next)
  if (ours) return is('marked', 'was prepared for this bootstrap and holds no data')
  return is('bare', `holds no data in ${dataDir}`)
}

/** The log that the unit asks for is not there. */
const dataGone = (desired: Desired, member: Member, host: HostObserved): string | undefined => {
  const { service, process } = host
  const text = service.unit?.text
  const settings = unitSettings(host)
  const others = runningOthers(desired, member, host, 'all').filter(inTheWay)
  if (text === undefined || settings === undefined || process !== undefined || others.length > 0)
    return undefined
  if (!isGuarded(text, desired.layout) || !sameData(desired, member, settings)) return undefined
  const lost = `has lost the log of its member, which was in ${logDirectory(desired.layout)}`
  return service.startRefused === 'assert' ? `${lost}, so systemd refuses to start it` : lost
}

/** What an etcd that is there, though no member is where ours would be, says of itself, and what to do about it. */
type Found = Pick<Evidence, 'says' | 'next'>

/** An etcd that runs here, or that our own unit would run, although there is no member where ours would be. */
const etcdElsewhere = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  ours: boolean,
): Found | undefined => {
  const other = runningOthers(desired, member, host, ours ? 'strangers' : 'all').find(inTheWay)
  if (other !== undefined) return other
  const service = unitName(desired.layout)
  const place = (): string => ownPlaces(host)?.dataDir || 'its default directory'
  if (host.process !== undefined && !(ours && sameData(desired, member, runningSettings(host)))) {
    return {
      says: `runs ${service} (pid ${host.process.pid}) with data in ${place()}`,
      next: adviceOnOwn(desired, member, host),
    }
  }
  const settings = unitSettings(host)
  if (settings !== undefined && !sameData(desired, member, settings)) {
    return {
      says: `has a unit ${service} that keeps its data in ${place()}`,
      next: adviceOnOwn(desired, member, host),
    }
  }
  return undefined
}

/**
 * What a host that shows nothing of a member has of etcds that do not run: units, static pods and data, wherever they are. Each may be
 * all that is left of the cluster that is meant. undefined where there is none, or only what can live beside.
 */
export const atRest = (
  desired: Desired,
  observed: Observed,
  member: Member,
  others: typeof othersBeforeFounding = dormantOthers,
): Evidence | undefined => {
  const found = others(desired, member, hostOf(observed, member)).filter(inTheWay)
  const [first] = found
  return first === undefined
    ? undefined
    : {
        member: member.name,
        kind: 'foreign',
        next: first.next,
        says: found.map(({ says }) => says).join('; and '),
      }
}

/**
 * Somebody answers at the peer address, and nothing on the host explains it: an etcd in a container, or another machine
 * that has the address. A listener on the port that is known is a finding of its own, with its name.
 */
const answersUnexplained = (
  { etcd }: Desired,
  { links }: Observed,
  { name, peerUrl }: Member,
  host: HostObserved,
  ours: boolean,
): Found | undefined => {
  const link = links.find(({ to, outcome }) => to === name && outcome === 'reached')
  const explained = host.process !== undefined || host.listeners.some(({ port }) => port === etcd.peerPort)
  // Between two attempts of a member that keeps failing, the port opens and closes while we look.
  const restarting = ours && host.service.activeState === 'activating'
  if (link === undefined || explained || restarting) return undefined
  return {
    says: `runs no etcd, but ${peerUrl} answers (asked from ${link.from})`,
    next: 'first find out which machine has that address (ip neigh on the host that asked), or choose another host or peer-port',
  }
}

/**
 * Are the directories those of the member, by its flags? Variables and config files count against it alone: where they name the same
 * ones, this is somebody else's service all the same, and may have lost its data.
 */
const sameData = (desired: Desired, member: Member, settings: Sources | undefined): boolean => {
  if (settings === undefined) return false
  const wanted = memberFlags(desired, member)
  return ['data-dir', 'wal-dir'].every((flag) => {
    const { value = '', from } = settingOf(flag, settings)
    const asked = wanted.find(({ name }) => name === flag)?.value ?? ''
    return (from === 'flag' || from === 'default') && value === asked
  })
}
