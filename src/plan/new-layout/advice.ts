/**
 * Advises how to split a new layout (the members' service name, user and directories) and another change into
 * separate runs. Each remedy has the same advice twice: as prose in `next`, and as data in `advice`. There,
 * `isFirst` means that the refused run is repeated after the advised one.
 */
import { type Desired, isInputSet, stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { compareMinors, highestVersion, lowestVersion } from '../../cluster/version.js'
import { KEEP_URLS_FIRST_ADVICE, type RunRemedy } from '../plan.js'
import { currentMemberOn, managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { layoutOn } from '../state/installation.js'
import { currentVersionsOf } from '../state/versions.js'

/** Returns the name of the service that the members run in; undefined if only some were renamed. */
const currentServiceName = ({ layout }: Desired, { hosts }: Observed): string | undefined => {
  const names = hosts
    .filter((host) => currentMemberOn(host)?.holdsData)
    .map((host) => layoutOn(host, layout).serviceName)
  return new Set(names).size === 1 ? names[0] : undefined
}

/**
 * Returns the inputs of a deploy that keeps the layout. If `service-name` is set, they have the current name
 * instead of omitting it. That input selects the cluster, so omitting it could select another one.
 */
const inputsThatKeepLayout = (desired: Desired, observed: Observed) => {
  const name = isInputSet(desired, 'service-name') ? currentServiceName(desired, observed) : undefined
  return {
    text: name
      ? `with service-name: ${name} and without layout, bin-dir, ca-dir and service-user`
      : 'without layout, bin-dir, ca-dir, service-user and service-name',
    set: { layout: '', 'bin-dir': '', 'ca-dir': '', 'service-user': '', 'service-name': name ?? '' },
  }
}

export const adviseChangingLayoutLater = (desired: Desired, observed: Observed): RunRemedy => {
  const { text, set } = inputsThatKeepLayout(desired, observed)
  return { next: `first deploy ${text}, then change these in another run`, advice: { set, isFirst: true } }
}

/**
 * Advises a deploy that keeps the layout and leaves one version. With `stop-after` or without `version`, the
 * versions would stay mixed. The advised version is the requested one, unless no member has got that far.
 */
export const adviseOneVersionFirst = (desired: Desired, observed: Observed): RunRemedy => {
  const { text, set } = inputsThatKeepLayout(desired, observed)
  const versions = currentVersionsOf(observed)
  const version = lowestVersion([desired.release.version, highestVersion(versions) ?? ''])
  const warning = compareMinors(version, lowestVersion(versions)) > 0 ? ' (which cannot be undone)' : ''
  return {
    next: `first complete or roll back the upgrade: deploy one version, such as ${version}${warning}, without stop-after, and ${text}; then change these in another run`,
    advice: { set: { ...set, version, 'stop-after': '' }, isFirst: true },
  }
}

const FINISH_FIRST = 'some members have the new service-name already: first finish that'

/**
 * Advises separate runs for a new layout and a change of `members` or of their `urls`. Normally the layout
 * comes last. It comes first if only some members have the new service name, because a run without
 * `service-name` would not find them all. Members that another tool installed can get new URLs only in
 * etcd-deploy's layout, so their first run changes the layout and keeps the URLs (KEEP_URLS_FIRST_ADVICE).
 */
export const adviseSeparateRuns = (
  desired: Desired,
  observed: Observed,
): Record<'members' | 'urls', RunRemedy> => {
  const { statuses = [] } = observed.cluster ?? {}
  const serving = stayingAndLeavingMembers(desired).filter(({ name }) =>
    statuses.some(({ member }) => member === name),
  )
  const hasRequestedName = (member: Member): boolean =>
    layoutOn(hostOf(observed, member), desired.layout).serviceName === desired.layout.serviceName
  if (serving.every(hasRequestedName) || !serving.some(hasRequestedName)) {
    const isFromOtherTool = observed.hosts.some((host) => managerOf(host) === 'other-tool')
    // "The earlier ones" are the earlier addresses and ports, which the caller's message has just named.
    const next = 'first deploy with the earlier ones, then change them in another run'
    const changeLayoutLater = adviseChangingLayoutLater(desired, observed)
    return {
      members: changeLayoutLater,
      urls: isFromOtherTool ? { next, advice: KEEP_URLS_FIRST_ADVICE } : changeLayoutLater,
    }
  }
  return {
    members: {
      next: `${FINISH_FIRST}, with only the present members in hosts and without leave`,
      advice: { onlyHosts: serving.map(({ address }) => address), isFirst: true },
    },
    urls: { next: `${FINISH_FIRST}, with the earlier addresses and ports`, advice: KEEP_URLS_FIRST_ADVICE },
  }
}
