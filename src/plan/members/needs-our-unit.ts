/** Refuses the changes of members that cannot be made under the unit of another tool. */
import { type Desired, isGiven, layoutOf } from '../../cluster/desired.js'
import { isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { unitName } from '../../cluster/places.js'
import { atCurrentAddress, runningSettings } from '../../etcd/settings/settings.js'
import { isOurUnit } from '../../etcd/unit/unit.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { when } from '../findings.js'
import { isLocalUrl } from '../locate/places.js'
import { isTakeOverByInputs } from '../locate/search.js'
import { aboutMembers, OWN_LAYOUT_FIRST, type Plan } from '../plan.js'
import { allFitOwnLayout, isAdopted } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { changesOnlyScheme, findMovedMembers } from '../state/moved-members.js'
import { whyNotForceable } from '../state/survivors.js'

const OWN_FIRST = 'deploy with the old address and ports and with layout set to own, then change them'
const NOT_IN_THEIR_LAYOUT = 'this cannot be done in the layout of an adopted cluster'

/**
 * Says where another tool's service runs on a member's host, as a phrase, if that is not where the inputs ask
 * for it. The search of the hosts has not found such a member, so its config file is unread.
 */
const otherPlaceOf = (desired: Desired, observed: Observed, member: Member): string | undefined => {
  const host = hostOf(observed, member)
  if (isOurUnit(host.service.unit?.text ?? '')) return undefined
  const { configFile } = runningSettings(host) ?? {}
  if (configFile?.isRead === false && !isTakeOverByInputs(desired, observed.hosts))
    return `at the URLs in ${configFile.source}, which are not those of the inputs`
  const now = atCurrentAddress(member, host)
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

const refusalOfMovingAll = (desired: Desired, observed: Observed): Plan | undefined => {
  const findings = desired.members.flatMap((member) => {
    const place = otherPlaceOf(desired, observed, member)
    return when(place !== undefined, {
      kind: 'adopted-at-other-urls',
      about: aboutMembers(member.name),
      problem: `another tool has set up its ${unitName(desired.layout)} ${place}`,
      next: 'list the address and ports that it advertises; to change them, first deploy with those and with layout set to own, and with tls: only if it has plain HTTP; if it is not to be a member, set another service-name',
      advice: OWN_LAYOUT_FIRST,
    })
  })
  return findings.length < desired.members.length ? undefined : blocked(NOT_IN_THEIR_LAYOUT, { findings })
}

/**
 * Refuses work on another tool's members that needs this action's unit: a new address or port, and a
 * `force-new-cluster` that their unit cannot run. Returns undefined if the run asks for neither.
 */
export const refusalInOtherLayout = (desired: Desired, observed: Observed): Plan | undefined => {
  if (!observed.hosts.some(isAdopted)) return refusalOfMovingAll(desired, observed)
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
            next: `put the listed address back into its settings and into hosts; or, to finish the move, run etcdctl member update ${row.id} --peer-urls=${member.peerUrl}`,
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
