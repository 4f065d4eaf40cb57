/**
 * Refuses changes that are impossible for a member with another tool's unit. Such a member is "adopted" if
 * the run has recognized it and read its files. `layout: own` migrates it to etcd-deploy's unit and paths.
 */
import { shell } from '../../advised-command.js'
import { type Desired, isInputSet, layoutOf, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { hasPeerAddress, hasUrlWithPort, isPlainUrl, type Member, withScheme } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { unitName } from '../../cluster/paths.js'
import { atAddressIn, serviceSettings } from '../../etcd/settings/settings.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { surplusMemberFinding } from '../checks/surplus-members.js'
import { when } from '../findings.js'
import { isLocalUrl } from '../locate/choose-cluster.js'
import { inputsImplyLayoutMigration } from '../locate/search.js'
import { type Finding, aboutMembers, MIGRATE_LAYOUT_FIRST_ADVICE, type Plan } from '../plan.js'
import { canMigrateLayout, canAllMigrateLayout, isAdopted, whyNotForceable } from '../state/adopted.js'
import { type CurrentMember, currentMemberOn } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { layoutOn } from '../state/installation.js'
import { changesOnlyScheme, findMovedMembers } from '../state/moved-members.js'
import type { Survivors } from '../state/survivors.js'

const MIGRATE_FIRST_TEXT =
  'deploy with the old address and ports and with layout set to own, then change them'
const ADOPTED_LAYOUT_SUMMARY = 'this cannot be done in the layout of an adopted cluster'

const fitsPort = (urls: readonly string[], port: number | undefined): boolean =>
  port === undefined || hasUrlWithPort(urls, port)

/** Describes the URLs of an adopted member if they lack a port that the inputs set. */
const describePortMismatch = (
  { explicitLayout = {} }: Desired,
  member: Member,
  current: CurrentMember,
): string | undefined =>
  fitsPort([member.peerUrl, ...current.peerUrls], explicitLayout.peerPort) &&
  fitsPort([member.clientUrl, ...current.clientUrls], explicitLayout.clientPort)
    ? undefined
    : `at ${member.peerUrl} and ${member.clientUrl}`

/**
 * Like `describePortMismatch`, for another tool's etcd that was not adopted. Compares whole URLs. If they are
 * in a config file, which is read only for adopted members, reports the path of that file instead.
 */
const describeUnadoptedMismatch = (
  desired: Desired,
  observed: Observed,
  member: Member,
): string | undefined => {
  const host = hostOf(observed, member)
  // A unit without data is ignored: it may belong to a package that was never used.
  const settings = currentMemberOn(host)?.holdsData ? serviceSettings(host) : undefined
  const { configFile } = settings ?? {}
  if (configFile?.isRead === false && !inputsImplyLayoutMigration(desired, observed.hosts))
    return `at the URLs in ${configFile.source}, which are not those of the inputs`
  const current = atAddressIn(settings, member)
  const urls = [current.peerUrl, current.clientUrl]
  const differsFromRequested = (url: string, index: number): boolean =>
    withScheme(url, 'https') !== [member.peerUrl, member.clientUrl][index]
  // With any of these inputs, members with TLS migrate to etcd-deploy's unit, which has the new URLs.
  const isMigratedByInputs = (['service-user', 'bin-dir', 'ca-dir', 'hardening'] as const).some((input) =>
    isInputSet(desired, input),
  )
  // An etcd with plain HTTP on loopback was started by a package, and is not a member.
  const hasOtherUrls = urls.every((url) => url.startsWith('https:'))
    ? !isMigratedByInputs && urls.some(differsFromRequested)
    : urls.some((url, at) => isPlainUrl(url) && !isLocalUrl(url) && differsFromRequested(url, at))
  return hasOtherUrls ? `at ${urls.join(' and ')}` : undefined
}

/** Reports another tool's member that runs at another address or port than requested. */
const otherUrlFindings = (desired: Desired, observed: Observed, member: Member): readonly Finding[] => {
  const host = hostOf(observed, member)
  const current = currentMemberOn(host)
  if (current?.managedBy !== 'other-tool') return []
  const mismatch = isAdopted(host)
    ? describePortMismatch(desired, member, current)
    : describeUnadoptedMismatch(desired, observed, member)
  // Closing plain HTTP locks clients out, so no advice does that unless the inputs ask for it.
  const isPlain = [current.clientUrls[0], current.peerUrls[0]].some((url = '') => isPlainUrl(url))
  const canMigrate = isPlain ? desired.tls === 'only' : !isAdopted(host) || canMigrateLayout(host)
  return when(mismatch !== undefined, {
    kind: 'adopted-at-other-urls',
    about: aboutMembers(member.name),
    problem: `another tool has set up its ${unitName(layoutOn(host, desired.layout))} ${mismatch}`,
    next: 'list the address and ports that it advertises; to change them, first deploy with those and with layout set to own, and with tls: only if it has plain HTTP; for a second cluster, set another service-name, client-port and peer-port',
    ...(canMigrate && { advice: MIGRATE_LAYOUT_FIRST_ADVICE }),
  })
}

/**
 * Refuses the changes to adopted members that need etcd-deploy's unit: a new address or port, or a
 * `force-new-cluster` that their unit cannot run.
 */
export const refusalOfAdoptedChange = (desired: Desired, observed: Observed): Plan | undefined => {
  const isAdoptedCluster = observed.hosts.some(isAdopted)
  const urlFindings = desired.members
    .filter((member) => !isAdoptedCluster || isAdopted(hostOf(observed, member)))
    .flatMap((member) => otherUrlFindings(desired, observed, member))
  // If no cluster was adopted and only some hosts have another etcd, other checks report it.
  if (urlFindings.length >= (isAdoptedCluster ? 1 : desired.members.length))
    return blocked(ADOPTED_LAYOUT_SUMMARY, { findings: urlFindings })
  if (!isAdoptedCluster) return undefined
  // A single member on loopback is exempt: a drop-in is enough to open it to peers.
  const moved = findMovedMembers(desired, observed).filter(
    ({ member, listEntry }) =>
      layoutOf(desired, member).adopted &&
      !changesOnlyScheme({ member, listEntry }) &&
      !(listEntry.peerUrls.every(isLocalUrl) && !isLocalUrl(member.peerUrl)),
  )
  // `offlineData` is read only if the cluster has no quorum.
  const survivor =
    observed.offlineData && observed.hosts.find(({ member }) => member === desired.forceNewCluster?.member)
  const forceBlocker = survivor && whyNotForceable(survivor)
  const findings = [
    ...moved.map(({ member, listEntry }) => ({
      kind: 'adopted-member-moves' as const,
      about: aboutMembers(member.name),
      problem: `holds the data of ${listEntry.name}, which is listed at ${listEntry.peerUrls.join(', ')}; its address is in the files and certificates of another tool`,
      ...(canAllMigrateLayout(observed.hosts)
        ? { next: MIGRATE_FIRST_TEXT, advice: MIGRATE_LAYOUT_FIRST_ADVICE }
        : {
            next: `put the listed address back into its settings and into hosts; or, to finish the move, run ${shell`etcdctl member update ${listEntry.id} --peer-urls=${member.peerUrl}`}`,
          }),
    })),
    ...(survivor && forceBlocker
      ? [
          {
            kind: 'adopted-not-forceable' as const,
            about: aboutMembers(survivor.member),
            problem: `cannot be started with force-new-cluster under its adopted unit, because ${forceBlocker}`,
            next: 'rebuild it by hand (docs/existing-clusters.md#rebuild-from-one-member), or restore a snapshot',
          },
        ]
      : []),
  ]
  return blockedIfAny(ADOPTED_LAYOUT_SUMMARY, findings)
}

/** Without `prune`, reports adopted voters that `hosts` omits, because the user may mean another cluster. */
export const unlistedVoterFindings = (
  desired: Desired,
  observed: Observed,
  { votersWithData }: Survivors,
): readonly Finding[] =>
  desired.prune || !observed.hosts.some(isAdopted)
    ? []
    : (votersWithData[0]?.members ?? [])
        .filter(
          (row) =>
            !row.isLearner &&
            !stayingAndLeavingMembers(desired).some(({ peerUrl }) => hasPeerAddress(row, peerUrl)),
        )
        .map((row) => surplusMemberFinding(desired, observed, row))
