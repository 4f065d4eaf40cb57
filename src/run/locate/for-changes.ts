/**
 * Locates and observes the members for the operations that configure them. An observation has two parts. Its
 * first pass is one round trip to the hosts, and is repeated if it reveals other paths or ports than were
 * assumed. Only the last attempt is completed, because at the wrong paths or ports healthy members seem to
 * have lost their quorum. A layout is a member's service name, user and directories. `migrateLayout` means
 * that the members must move to the layout in the inputs.
 */
import { type Desired, isInputSet } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { GivenPaths } from '../../cluster/paths.js'
import { metricsPorts } from '../../etcd/flags/flags.js'
import { readFacts } from '../../host/facts.js'
import { type InitialObservation, startObservation } from '../../observe/observe.js'
import { searchCriteria } from '../../plan/locate/search.js'
import { hasOtherCa, keepsTlsFiles } from '../../plan/new-layout/obstacles.js'
import {
  peerPortOfServiceToRename,
  findMatchingService,
  separateCaDir,
} from '../../plan/other-etcds/neighbours.js'
import { hasOtherPathsOrUser } from '../../plan/state/old-unit.js'
import { presentMembers } from '../../plan/state/present-members.js'
import {
  fillUnsetInputs,
  needsAnotherObservation,
  withMemberNames,
  withInputsFixedForRun,
  fillUnsetInputsFromUnits,
} from '../../plan/unset-inputs/retained-inputs.js'
import type { HostSession } from '../../ssh/host-session.js'
import { type DiscoveryContext, withDesired } from '../run.js'
import { observeAdopted, type LocatedAndObserved } from './adopted.js'
import { makeSites, makeSite } from './sites.js'
import { readUnits } from './units.js'

/**
 * Returns a function that finds and observes the members, in any tool's layout, and fills in the inputs that
 * are not set. Each call begins where the last one found the members.
 */
export const createMemberFinder = (
  run: DiscoveryContext,
  sessions: readonly HostSession[],
): (() => Promise<LocatedAndObserved>) => {
  let runDesired = run.desired
  let lastFound: Desired | undefined
  // What to search the hosts for, if the members are in another tool's layout or in an earlier one of ours.
  let criteria: GivenPaths | undefined
  const findInOtherLayout = async (desired: Desired) => {
    const found = criteria && (await observeAdopted(withDesired(run, desired), sessions, criteria))
    if (!found?.desired.migrateLayout || !found.observed.hosts.some((host) => host.adopted)) return found
    const completed = await withNewLayoutFacts(runDesired, found)
    lastFound = completed.desired
    return completed
  }
  return async () => {
    const foundAgain = lastFound && (await findInOtherLayout(lastFound))
    if (foundAgain) return foundAgain
    const { desired, firstPass } = await firstPassInOurLayout(runDesired, lastFound, sessions)
    const oldLayout = formerLayoutToSearch(desired, firstPass.observed)
    lastFound = oldLayout ? { ...desired, migrateLayout: true } : desired
    criteria = oldLayout ?? searchCriteria(desired, firstPass.observed, run.inputs.explicitLayout)
    const found = await findInOtherLayout(lastFound)
    if (found) return found
    criteria = undefined
    runDesired = withInputsFixedForRun(runDesired, lastFound, firstPass.observed)
    return { desired, sites: makeSites(sessions, desired), observed: await firstPass.complete() }
  }
}

/**
 * Each repetition of the first pass may reveal one more thing: the service, its paths and ports, and
 * the name of a member without a unit.
 */
const MAX_ATTEMPTS = 4

const withServiceName = (desired: Desired, serviceName: string): Desired => ({
  ...desired,
  layout: { ...desired.layout, serviceName },
})

const guessFromUnits = async (runDesired: Desired, sessions: readonly HostSession[]): Promise<Desired> =>
  fillUnsetInputsFromUnits(
    runDesired,
    (await readUnits(sessions, runDesired)).map((reply) => reply?.unit ?? ''),
  )

/**
 * Makes the first pass of an observation in etcd-deploy's layout, and fills in the unset inputs, including
 * the service name. `lastFound` has the inputs of the previous observation, if any. Throws Failure.
 */
const firstPassInOurLayout = async (
  runDesired: Desired,
  lastFound: Desired | undefined,
  sessions: readonly HostSession[],
): Promise<{ readonly desired: Desired; readonly firstPass: InitialObservation }> => {
  let desired = lastFound ?? (await guessFromUnits(runDesired, sessions))
  for (let attempts = 1; ; attempts++) {
    const firstPass = await startObservation(desired, makeSites(sessions, desired))
    const service =
      !lastFound && attempts === 1 ? findMatchingService(runDesired, firstPass.observed.hosts) : undefined
    const refined = service
      ? await guessFromUnits(withServiceName(runDesired, service), sessions)
      : fillUnsetInputs(withServiceName(runDesired, desired.layout.serviceName), firstPass.observed)
    if (!needsAnotherObservation(desired, refined)) return { desired: refined, firstPass }
    if (attempts === MAX_ATTEMPTS) return { desired, firstPass }
    desired = refined
  }
}

/**
 * Returns the peer port or service name to search for if this action's members run under another service name
 * or at other paths than a deploy requests; otherwise undefined.
 */
const formerLayoutToSearch = (desired: Desired, { hosts }: Observed): GivenPaths | undefined => {
  if (desired.operation !== 'deploy') return undefined
  const peerPort = peerPortOfServiceToRename(desired, hosts)
  if (peerPort !== undefined) return { peerPort }
  const hasNewPaths = hosts.some(
    ({ process, service }) => process && hasOtherPathsOrUser(service.unit?.text ?? '', desired.layout),
  )
  return hasNewPaths ? { serviceName: desired.layout.serviceName } : undefined
}

/**
 * Completes an observation of members that must leave their layout: fills in the new layout, and reads what
 * each host has at the new paths. If the default `ca-dir` is in use, chooses another, unless the input is set
 * or this action already manages a member.
 */
const withNewLayoutFacts = async (
  runDesired: Desired,
  found: LocatedAndObserved,
): Promise<LocatedAndObserved> => {
  const { hosts } = found.observed
  const { serviceName } = found.desired.layout
  const names = hosts.map(({ member }) => member)
  const withNames = withMemberNames(withServiceName(runDesired, serviceName), names)
  const migrated = fillUnsetInputs({ ...withNames, migrateLayout: true }, found.observed)
  const observe = async (desired: Desired): Promise<LocatedAndObserved> => ({
    desired,
    sites: found.sites.map((site) => makeSite(site, desired, site.discovery)),
    observed: {
      ...found.observed,
      hosts: await Promise.all(
        hosts.map((host, index) => withNewLayoutFactsOfHost(desired, host, found.sites[index]!)),
      ),
    },
  })
  const first = await observe(migrated)
  const isCaDirFixed =
    isInputSet(runDesired, 'ca-dir') || presentMembers(migrated, hosts).some(({ hasOurUnit }) => hasOurUnit)
  // The default directory is often Kubernetes' own.
  const isTaken = ({ destination, ...host }: HostObserved): boolean =>
    destination !== undefined &&
    ((hasOtherCa(migrated, destination) && !keepsTlsFiles(migrated, host)) ||
      (destination.exposedParents ?? []).some(({ of }) => of === 'ca'))
  return isCaDirFixed || !first.observed.hosts.some(isTaken)
    ? first
    : observe({ ...migrated, layout: { ...migrated.layout, caDir: separateCaDir(serviceName) } })
}

/**
 * Reads what an adopted member's host has at the paths of the new layout, and adds that as `destination`. An
 * unconfirmed change there also sets the host's `unconfirmed`. Other hosts stay unchanged.
 */
const withNewLayoutFactsOfHost = async (
  desired: Desired,
  host: HostObserved,
  session: HostSession,
): Promise<HostObserved> => {
  if (host.adopted === undefined) return host
  const { etcd, snapshot } = desired
  const request = {
    ports: metricsPorts(etcd),
    snapshotDir: snapshot.when === 'never' ? undefined : snapshot.dir,
  }
  const { host: destination } = await readFacts(makeSite(session, desired), request)
  return { ...host, destination, ...(destination.unconfirmed && { unconfirmed: true }) }
}
