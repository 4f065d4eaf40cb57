/** Finds old data: the data directories that a restore, removal or destroy renamed instead of deleting. */
import { formerPath, type OldDataListing } from '../../cluster/data/old-data.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import { withLayouts } from '../../cluster/request.js'
import { errorSentence } from '../../failure.js'
import type { Site } from '../../host/site.js'
import { listOldData } from '../../observe/old-data.js'
import { withDestroyedEtcds } from '../../plan/data/destroy.js'
import { oldDataLocations } from '../../plan/data/old-data-paths.js'
import { chooseCluster } from '../../plan/locate/choose-cluster.js'
import type { HostSession } from '../../ssh/host-session.js'
import { type Run, withDesired } from '../run.js'
import { searchHost } from './search.js'

/**
 * Lists the old data of the cluster that the inputs select, the newest first. Also searches next to the data
 * directories in `dataDirs`. Warns of hosts that cannot be read.
 */
export const findOldData = async (
  run: Run,
  sessions: readonly (HostSession & Pick<Site, 'discovery'>)[],
  dataDirs: readonly string[] = [],
): Promise<OldDataListing> => {
  const { ci, signal, startedAt } = run
  const [desired, { explicitLayout }] = [withLayouts(run.desired), run.inputs]
  const warn = (error: unknown): never[] => {
    signal.throwIfAborted()
    ci.warning(errorSentence(error))
    return []
  }
  const searches = stayingAndLeavingMembers(desired).map(async (member) => {
    const session = sessions.find((one) => one.member === member.name)
    if (session === undefined) return []
    const { etcds: present, destroyed } = await searchHost(session, member, { withDestroyed: true })
    // The cluster is chosen among `etcds`: the present ones, plus each destroyed one whose service name has
    // not been reused. `allEtcds` has every destroyed one, to tell which directories belong to other
    // services.
    const etcds = withDestroyedEtcds(present, destroyed)
    return { member, session, etcds, allEtcds: [...present, ...destroyed] }
  })
  const hosts = (await Promise.all(searches.map((search) => search.catch(warn)))).flat()
  const choice = chooseCluster(hosts, explicitLayout, 'running or stopped')
  if (choice.kind === 'several')
    ci.warning(`no old data is listed: ${choice.facts.what}; ${choice.facts.next}`)
  const listings = hosts.map(async ({ session, etcds, allEtcds }, index) => {
    // If no etcd matches the inputs, the host's address may have changed. Then select the etcd with the
    // requested service name, unless the inputs identify the cluster by a port.
    const maySelectByName =
      choice.kind === 'none' && (explicitLayout.peerPort ?? explicitLayout.clientPort) === undefined
    const named = etcds.find(
      ({ serviceName }) => maySelectByName && serviceName === desired.layout.serviceName,
    )
    const selected = choice.kind === 'found' ? choice.etcds[index] : named
    const { serviceName, otherServiceDirs, dirs } = oldDataLocations(desired.layout, selected, allEtcds)
    const listed = await listOldData(session, { serviceName, directories: [...dirs, ...dataDirs] })
    // Data is shared if another service has used the path that the directory had before it was renamed.
    const found = listed.map((one) =>
      otherServiceDirs.includes(formerPath(one.path)) ? { ...one, isShared: true as const } : one,
    )
    // Only old data of the service that the run has locked may be deleted.
    const isLocked = serviceName === (session.discovery?.serviceName ?? desired.layout.serviceName)
    return { member: session.member, serviceName, isLocked, found }
  })
  const results = (await Promise.all(listings.map((listing) => listing.catch(warn)))).flat()
  return {
    found: results.flatMap(({ found }) => found).sort((a, b) => Date.parse(b.time) - Date.parse(a.time)),
    // By member, the service whose old data this run may delete.
    services: Object.fromEntries(
      results.filter((one) => one.isLocked).map((one) => [one.member, one.serviceName]),
    ),
    unread: desired.members.flatMap(({ name }) =>
      results.some(({ member }) => member === name) ? [] : name,
    ),
    now: startedAt.toISOString(),
  }
}

/** Old data may be next to the requested directories, even if the cluster has moved away from them. */
export const withRequestedDirectories = (run: Run): Run => {
  const { serviceName } = withLayouts(run.desired).layout
  return withDesired(run, { ...run.desired, layout: { ...run.inputs.request.requestedLayout, serviceName } })
}
