/** The looks and the measurement that belong to clusters in our layout, or on their way to it. */
import { type Desired, isGiven } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { Observed } from '../cluster/observed.js'
import type { GivenPlaces } from '../cluster/places.js'
import { metricsPorts } from '../etcd/flags.js'
import { readFacts } from '../host/facts.js'
import { rateSandbox } from '../host/hand-over.js'
import { observe } from '../observe/observe.js'
import { keepLeftOut, needsAnotherLook, withNames } from '../plan/own/kept-inputs.js'
import { portOfRenamed, otherServiceMeant, separateCaDir } from '../plan/own/neighbours.js'
import { hasOtherCa, keepsTlsFiles } from '../plan/own/obstacles.js'
import { hasOtherPlaces } from '../plan/own/old-unit.js'
import { presentMembers } from '../plan/own/present.js'
import { type Stage, handedOver } from '../plan/stage.js'
import type { HostSession } from '../ssh/port.js'
import { type Found, placeSessions } from './adopted.js'
import type { Run } from './run.js'

/** Each look may show one more thing: the service, its places, and the name of a member without a unit. */
const MAX_LOOKS = 4

const withService = (desired: Desired, serviceName: string): Desired => ({
  ...desired,
  layout: { ...desired.layout, serviceName },
})

/**
 * Observes the hosts in our layout, and fills in the inputs that `asked` leaves out. The look with `guess` is
 * the only one if the members are there. Throws Failure.
 */
export const lookAtOurs = async (
  asked: Desired,
  guess: Desired,
  sessions: readonly HostSession[],
): Promise<Found> => {
  let desired = guess
  for (let looks = 1; ; looks++) {
    const observed = await observe(desired, placeSessions(sessions, { desired, places: [] }))
    const service = desired === asked ? otherServiceMeant(asked, observed.hosts) : undefined
    const next = service
      ? withService(asked, service)
      : keepLeftOut(withService(asked, desired.layout.serviceName), observed)
    if (!needsAnotherLook(desired, next)) return { desired: next, places: [], observed }
    if (looks === MAX_LOOKS) return { desired, places: [], observed }
    desired = next
  }
}

/** Returns what to search for if members of ours run at other places than the inputs ask for. */
export const formerPlaces = ({ desired, observed: { hosts } }: Found): GivenPlaces | undefined => {
  if (desired.operation !== 'deploy') return undefined
  const peerPort = portOfRenamed(desired, hosts)
  if (peerPort !== undefined) return { peerPort }
  const moves = hosts.some(
    ({ process, service }) => process && hasOtherPlaces(service.unit?.text ?? '', desired.layout),
  )
  return moves ? { serviceName: desired.layout.serviceName } : undefined
}

/** Completes a look at members that must leave their layout with the new one, and the facts of its places. */
export const withDestinations = async (
  asked: Desired,
  found: Found,
  sessions: readonly HostSession[],
): Promise<Found> => {
  const { hosts } = found.observed
  const { serviceName } = found.desired.layout
  const named = withNames(
    withService(asked, serviceName),
    hosts.map(({ member }) => member),
  )
  const kept = keepLeftOut({ ...named, ownLayout: true }, found.observed)
  const look = async (desired: Desired): Promise<Found> => ({
    ...found,
    desired,
    observed: {
      ...found.observed,
      hosts: await Promise.all(hosts.map((host, index) => withDestination(desired, host, sessions[index]!))),
    },
  })
  const first = await look(kept)
  const isChosen = isGiven(asked, 'ca-dir') || presentMembers(kept, hosts).some(({ isOurs }) => isOurs)
  // The default directory is often Kubernetes' own.
  const isTaken = ({ destination, ...host }: HostObserved): boolean =>
    destination !== undefined &&
    ((hasOtherCa(kept, destination) && !keepsTlsFiles(kept, host)) ||
      (destination.exposed ?? []).some(({ of }) => of === 'ca'))
  return isChosen || !first.observed.hosts.some(isTaken)
    ? first
    : look({ ...kept, layout: { ...kept.layout, caDir: separateCaDir(serviceName) } })
}

const withDestination = async (
  { layout, etcd, snapshot }: Desired,
  host: HostObserved,
  session: HostSession,
): Promise<HostObserved> => {
  if (host.adopted === undefined) return host
  const request = {
    layout,
    ports: metricsPorts(etcd),
    snapshotDir: snapshot.when === 'never' ? undefined : snapshot.dir,
  }
  const { host: destination } = await readFacts({ ...session, member: host.member }, request)
  return { ...host, destination, ...(destination.unconfirmed && { unconfirmed: true }) }
}

/** Lets the sessions of members that are handed over use the new places, which work before and after that. */
export const atNewPlaces = (
  sessions: readonly HostSession[],
  stages: readonly Stage[],
  { hosts }: Observed,
): readonly HostSession[] =>
  sessions.map((session) => {
    const { places, ...plain } = session
    const { unconfirmed, binaries, files } =
      hosts.find(({ member }) => member === session.member)?.destination ?? {}
    const wasInterrupted = unconfirmed && binaries?.etcdctl && files?.serverKey
    return wasInterrupted || handedOver(stages).includes(session.member) ? plain : session
  })

/** Runs `work`, and reports how systemd rates the sandbox of each member before and after its hand-over. */
export const rateSandboxes = async (
  { ci, progress, inputs }: Run,
  { stages, sessions }: { readonly stages: readonly Stage[]; readonly sessions: readonly HostSession[] },
  work: () => Promise<void>,
): Promise<void> => {
  const { serviceName } = inputs.desired.layout
  const rated = sessions.filter(({ member }) => handedOver(stages).includes(member))
  if (rated.length === 0) return work()
  const before = await Promise.all(
    rated.map((session) => rateSandbox(session, session.places?.serviceName ?? serviceName)),
  )
  await work()
  progress.exposure = await Promise.all(
    rated.map(async (session, index) => ({
      member: session.member,
      before: before[index]!,
      after: await rateSandbox(session, serviceName),
    })),
  )
  for (const one of progress.exposure)
    ci.info(`${one.member}: systemd-analyze security: ${one.before} before, ${one.after} after`)
}
