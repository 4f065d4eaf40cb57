/** Refuses the changes of members that cannot be made under the unit of another tool. */
import { shell } from '../../advised-command.js'
import { type Desired, isGiven, layoutOf } from '../../cluster/desired.js'
import { hasUrlWithPort, isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { unitName } from '../../cluster/places.js'
import { atAddressIn, serviceSettings } from '../../etcd/settings/settings.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { when } from '../findings.js'
import { isLocalUrl } from '../locate/places.js'
import { isTakeOverByInputs } from '../locate/search.js'
import { type Finding, aboutMembers, OWN_LAYOUT_FIRST, type Plan } from '../plan.js'
import { fitsOwnLayout, allFitOwnLayout, isAdopted } from '../state/adopted.js'
import { type CurrentMember, currentMemberOn } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { changesOnlyScheme, findMovedMembers } from '../state/moved-members.js'
import { whyNotForceable } from '../state/survivors.js'

const OWN_FIRST = 'deploy with the old address and ports and with layout set to own, then change them'
const NOT_IN_THEIR_LAYOUT = 'this cannot be done in the layout of an adopted cluster'

const fitsPort = (urls: readonly string[], port: number | undefined): boolean =>
  port === undefined || hasUrlWithPort(urls, port)

/** Says where an adopted member runs, as a phrase, if it lacks a port that the inputs set. */
const otherPortsOf = (
  { givenLayout = {} }: Desired,
  member: Member,
  current: CurrentMember,
): string | undefined =>
  fitsPort([member.peerUrl, ...current.peerUrls], givenLayout.peerPort) &&
  fitsPort([member.clientUrl, ...current.clientUrls], givenLayout.clientPort)
    ? undefined
    : `at ${member.peerUrl} and ${member.clientUrl}`

/**
 * Says where another tool's service runs on a member's host, as a phrase, if that is not where the inputs ask
 * for it. `hosts` does not select such a member, so its config file is unread.
 */
const otherAddressOf = (desired: Desired, observed: Observed, member: Member): string | undefined => {
  const host = hostOf(observed, member)
  // The unit of a stopped member counts only if there is data, unlike that of an unused package.
  const settings = currentMemberOn(host)?.holdsData ? serviceSettings(host) : undefined
  const { configFile } = settings ?? {}
  if (configFile?.isRead === false && !isTakeOverByInputs(desired, observed.hosts))
    return `at the URLs in ${configFile.source}, which are not those of the inputs`
  const now = atAddressIn(settings, member)
  const urls = [now.peerUrl, now.clientUrl]
  const isOther = (url: string, at: number): boolean =>
    withScheme(url, 'https') !== [member.peerUrl, member.clientUrl][at]
  // With one of these inputs, members with TLS get this action's unit, and with it the new URLs.
  const getsOurUnit = (['service-user', 'bin-dir', 'ca-dir', 'hardening'] as const).some((input) =>
    isGiven(desired, input),
  )
  // Plain HTTP on loopback is the etcd that a package has started, and no member.
  const isElsewhere = urls.every((url) => url.startsWith('https:'))
    ? !getsOurUnit && urls.some(isOther)
    : urls.some((url, at) => isPlainUrl(url) && !isLocalUrl(url) && isOther(url, at))
  return isElsewhere ? `at ${urls.join(' and ')}` : undefined
}

/** Reports another tool's member that runs at another address or port than requested. */
const otherUrlFindings = (desired: Desired, observed: Observed, member: Member): readonly Finding[] => {
  const host = hostOf(observed, member)
  const current = currentMemberOn(host)
  if (current?.managedBy !== 'other-tool') return []
  const place = isAdopted(host)
    ? otherPortsOf(desired, member, current)
    : otherAddressOf(desired, observed, member)
  // Closing plain HTTP locks clients out, so no advice does that unless the inputs ask for it.
  const isPlain = [current.clientUrls[0], current.peerUrls[0]].some((url = '') => isPlainUrl(url))
  const canGetOurUnit = isPlain ? desired.tls === 'only' : !isAdopted(host) || fitsOwnLayout(host)
  return when(place !== undefined, {
    kind: 'adopted-at-other-urls',
    about: aboutMembers(member.name),
    problem: `another tool has set up its ${unitName(host.adopted?.layout ?? desired.layout)} ${place}`,
    next: 'list the address and ports that it advertises; to change them, first deploy with those and with layout set to own, and with tls: only if it has plain HTTP; for a second cluster, set another service-name, client-port and peer-port',
    ...(canGetOurUnit && { advice: OWN_LAYOUT_FIRST }),
  })
}

/**
 * Refuses work on another tool's members that needs this action's unit: a new address or port, and a
 * `force-new-cluster` that their unit cannot run. Returns undefined if the run asks for neither.
 */
export const refusalInOtherLayout = (desired: Desired, observed: Observed): Plan | undefined => {
  const isFound = observed.hosts.some(isAdopted)
  const elsewhere = desired.members
    .filter((member) => !isFound || isAdopted(hostOf(observed, member)))
    .flatMap((member) => otherUrlFindings(desired, observed, member))
  // Other checks explain a foreign etcd on only some hosts of a cluster that was not found.
  if (elsewhere.length >= (isFound ? 1 : desired.members.length))
    return blocked(NOT_IN_THEIR_LAYOUT, { findings: elsewhere })
  if (!isFound) return undefined
  // A drop-in is all that a single member on loopback needs to get peers.
  const moved = findMovedMembers(desired, observed).filter(
    ({ member, row }) =>
      layoutOf(desired, member).adopted &&
      !changesOnlyScheme({ member, row }) &&
      !(row.peerUrls.every(isLocalUrl) && !isLocalUrl(member.peerUrl)),
  )
  const survivor =
    observed.offlineData && observed.hosts.find(({ member }) => member === desired.force?.member)
  const why = survivor && whyNotForceable(survivor)
  const findings = [
    ...moved.map(({ member, row }) => ({
      kind: 'adopted-member-moves' as const,
      about: aboutMembers(member.name),
      problem: `holds the data of ${row.name}, which is listed at ${row.peerUrls.join(', ')}; its address is in the files and certificates of another tool`,
      ...(allFitOwnLayout(observed.hosts)
        ? { next: OWN_FIRST, advice: OWN_LAYOUT_FIRST }
        : {
            next: `put the listed address back into its settings and into hosts; or, to finish the move, run ${shell`etcdctl member update ${row.id} --peer-urls=${member.peerUrl}`}`,
          }),
    })),
    ...(survivor && why
      ? [
          {
            kind: 'adopted-not-forceable' as const,
            about: aboutMembers(survivor.member),
            problem: `cannot be started with force-new-cluster under its adopted unit, because ${why}`,
            next: 'rebuild it by hand (docs/existing-clusters.md#rebuild-from-one-member), or restore a snapshot',
          },
        ]
      : []),
  ]
  return blockedIfAny(NOT_IN_THEIR_LAYOUT, findings)
}
