/**
 * Builds each member's `Site`: its SSH session with its layout (service name, user and directories). A member
 * that a search of its host has found also has a `discovery`, which says how it runs and how to query it.
 */
import { locallyReachableAddress } from '../../cluster/addresses.js'
import {
  type Desired,
  individualLayoutOf,
  type Layout,
  layoutOf,
  stayingAndLeavingMembers,
} from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { DiscoveredMember } from '../../cluster/paths.js'
import { metricsUrlAt } from '../../etcd/flags/flags.js'
import { clientToolsOf } from '../../host/as-member.js'
import type { EtcdSession, Site } from '../../host/site.js'
import { etcdLoginOf } from '../../inputs/etcd-login.js'
import type { Inputs } from '../../inputs/read.js'
import { discoveryFromLayout } from '../../plan/locate/adopted-layout.js'
import { membersInNewLayout, type Stage } from '../../plan/stage.js'
import { hostOf } from '../../plan/state/hosts.js'
import type { HostSession } from '../../ssh/host-session.js'

/** A cluster whose members were found. */
export interface Located {
  /** The request, resolved with the names, URLs and ports that the members have. */
  readonly desired: Desired
  /** One for each session, in the same order. */
  readonly sites: readonly Site[]
}

/** Adds the etcd login to the sessions, if the inputs have one. Sites built from them keep it. */
export const withEtcdLogin = (sessions: readonly HostSession[], inputs: Inputs): readonly EtcdSession[] => {
  const login = etcdLoginOf(inputs)
  return login ? sessions.map((session) => ({ ...session, login })) : sessions
}

/** Returns the site of a session's member. Without a discovery, the layout comes from `desired`. */
export const makeSite = (session: EtcdSession, desired: Desired, discovery?: DiscoveredMember): Site => {
  const { member, target: sshTarget, run, hold, openTcp, close, ping, reconnect, login } = session
  const inputLayout = layoutOf(desired, { name: member })
  const { detours } = stayingAndLeavingMembers(desired).find(({ name }) => name === member) ?? {}
  return {
    member,
    target: sshTarget,
    run,
    hold,
    openTcp: withLocalRoutes(openTcp, detours),
    close,
    ping,
    ...(reconnect && { reconnect }),
    ...(detours && { detours }),
    ...(login && { login }),
    layout: discovery ? (discovery.layout ?? layoutWithoutFiles(inputLayout, discovery)) : inputLayout,
    metricsUrl: discovery ? discovery.metricsUrl : metricsUrlAt(desired.etcd.metricsPort),
    ...(discovery && { discovery }),
  }
}

/** Returns `openTcp` for a host that reaches its own member at another address than the advertised one. */
const withLocalRoutes = (openTcp: Site['openTcp'], routes: Site['detours']): Site['openTcp'] =>
  routes ? (address, ...rest) => openTcp(locallyReachableAddress(routes, address), ...rest) : openTcp

/** A path that cannot exist or be created. */
const NOWHERE = '/dev/null/none'

/**
 * Returns the layout of a member that is known only by its process. Scripts use a layout as root, so the
 * directories of binaries, TLS files and a container's data are set to a path that cannot exist. A container
 * gets the service name `pid:PID` (sh/lib/show-service.sh).
 */
const layoutWithoutFiles = (layout: Layout, { serviceName, process, dataDir }: DiscoveredMember): Layout => ({
  ...layout,
  serviceName: serviceName ?? `pid:${process?.pid ?? 0}`,
  binDir: NOWHERE,
  caDir: NOWHERE,
  dataDir: (serviceName && dataDir) || NOWHERE,
})

/**
 * Returns the sites of all hosts, with the member names in `desired`. `sessions` and `discoveries` must be in
 * the order of `hosts`.
 */
export const makeSites = (
  sessions: readonly HostSession[],
  desired: Desired,
  discoveries: readonly (DiscoveredMember | undefined)[] = [],
): readonly Site[] =>
  stayingAndLeavingMembers(desired).map(({ name }, index) =>
    makeSite({ ...sessions[index]!, member: name }, desired, discoveries[index]),
  )

/** Returns a site for each session, trusting the layout in the inputs. Some hosts may lack a session. */
export const locatedByInputs = (desired: Desired, sessions: readonly HostSession[]): Located => ({
  desired,
  sites: sessions.map((session) => makeSite(session, desired)),
})

/** Returns the same sites over other sessions to their hosts, such as those that survive a cancel. */
export const overSessions = (sites: readonly Site[], sessions: readonly HostSession[]): readonly Site[] =>
  sites.map((site, index) => {
    const { run, hold, openTcp } = sessions[index]!
    return { ...site, run, hold, openTcp: withLocalRoutes(openTcp, site.detours) }
  })

/**
 * Returns the sites for one step of a deploy, whose desired state is `target`. A member gets its new layout
 * if the step sets it up or moves it there, or if such a move was interrupted. Others keep their layout.
 */
export const sitesForStep = (
  sites: readonly Site[],
  { target, stages, observed }: { target: Desired; stages: readonly Stage[]; observed: Observed },
): readonly Site[] =>
  sites.map((site) => {
    const { member: name } = site
    // `destination` is what the host has at the paths of the new layout.
    const { unconfirmed, binaries, files } = hostOf(observed, { name }).destination ?? {}
    const wasMoveInterrupted = unconfirmed && binaries?.etcdctl && files?.serverKey
    if (wasMoveInterrupted || membersInNewLayout(stages).includes(name)) return makeSite(site, target)
    // A host that joins in another tool's layout has no client tools yet, so that layout predicts them.
    const layout = clientToolsOf(site) ? undefined : individualLayoutOf(target, { name })
    const predicted = layout && discoveryFromLayout(layout)
    return makeSite(site, target, predicted ?? site.discovery)
  })

/** A lock that a run takes: that of a service on a host. */
export interface ServiceLock {
  readonly session: HostSession
  readonly serviceName: string
}

/**
 * Returns the locks to take on each host: that of the member's service and, if the service is being renamed,
 * that of the new name.
 */
export const locksToTake = ({ desired: { layout, migrateLayout }, sites }: Located): readonly ServiceLock[] =>
  sites.flatMap((session) => {
    const currentName = session.discovery?.serviceName ?? layout.serviceName
    const names = migrateLayout ? [currentName, layout.serviceName] : [currentName]
    return [...new Set(names)].map((serviceName) => ({ session, serviceName }))
  })
