/** Finds "outsiders": old members that a restore cannot stop, because their hosts are not in `hosts`. */
import { peerAddressOf } from '../../cluster/addresses.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import { hasPeerAddress } from '../../cluster/member.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { inputsFromUnit } from '../../etcd/unit/read-unit.js'
import { visibleLine } from '../../text.js'
import { aboutMembers, type Finding } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import {
  goneMembersAdvice,
  type HostWithoutData,
  isInGoneMembers,
  ranOnHost,
} from '../state/outdated-rows.js'
import { uncommittedRestore, recordedMembersWithHosts, type RestoreSituation } from './old-cluster.js'

/** An old member whose peer URL and ID belong to no listed host. */
export interface OldMember extends MemberListed {
  /** It last ran on a listed host, which has lost its data. */
  readonly ranOnHosts: boolean
}

export interface Outsider extends OldMember {
  /** Something accepts connections at its peer URL. */
  readonly isReachable: boolean
}

/** Checks whether a member has a peer URL in `hosts`, or its data is on one of those hosts. */
export const isOnHosts = ({ desired, observed }: RestoreSituation, row: MemberListed): boolean =>
  stayingAndLeavingMembers(desired).some(({ peerUrl }) => hasPeerAddress(row, peerUrl)) ||
  observed.hosts.some(({ dataIdentity }) => dataIdentity?.memberId === row.id)

const hostsWithoutData = ({ desired, observed }: RestoreSituation): readonly HostWithoutData[] =>
  stayingAndLeavingMembers(desired).flatMap((member) => {
    const { hasMemberData, service, destroyed, addresses = [] } = hostOf(observed, member)
    if (hasMemberData) return []
    const { name, settings } = inputsFromUnit(service.unit?.text ?? destroyed?.unitText ?? '')
    const hasRecordOfName = name === member.name
    // After a change of address, this flag keeps the old URL, unless `hosts` sets `listen=` or `peer=`.
    const initialUrls = hasRecordOfName ? settings.urls('initial-advertise-peer-urls') : []
    const oldAddresses = initialUrls.map((peerUrl) => peerAddressOf({ peerUrl }))
    return { member, hasRecordOfName, addresses: [...addresses, ...oldAddresses] }
  })

/**
 * Returns the old members that are not at a listed host. If no host has a member list, the snapshot's list is
 * used, provided that one of its members was on these hosts.
 */
export const oldMembersNotInHosts = (
  situation: RestoreSituation,
  inSnapshot: readonly MemberListed[],
): readonly OldMember[] => {
  const { cluster, offlineData = [] } = situation.observed
  const recorded = uncommittedRestore(situation)?.members ?? {}
  const knownRows = [
    ...(cluster?.members ?? offlineData.flatMap(({ members }) => members)),
    ...recordedMembersWithHosts(situation, recorded)
      .filter(({ host }) => host === undefined)
      .map(({ name, peerUrl }) => ({ id: '', name, peerUrls: [peerUrl], clientUrls: [], isLearner: false })),
  ]
  const hasNoList = knownRows.length === 0 && Object.keys(recorded).length === 0
  const rows = hasNoList && inSnapshot.some((row) => isOnHosts(situation, row)) ? inSnapshot : knownRows
  const elsewhere = rows.filter((row) => !isOnHosts(situation, row))
  const emptyHosts = hostsWithoutData(situation)
  return [...new Map(elsewhere.map((row) => [row.peerUrls.join(), row])).values()].map((row) => ({
    ...row,
    ranOnHosts: emptyHosts.some((host) => ranOnHost(host, row, rows)),
  }))
}

/**
 * Reports old members that could go on serving the old data beside the restored cluster. A member that does
 * not answer is accepted if it is in `gone-members`, or last ran on a listed host.
 */
export const outsiderFindings = (
  { desired, restoreRequest }: RestoreSituation,
  found: readonly Outsider[],
): readonly Finding[] =>
  found
    .filter((row) => row.isReachable || !(isInGoneMembers(restoreRequest.gone, row) || row.ranOnHosts))
    .map((row) => {
      const about = aboutMembers(row.name || row.id)
      const problem = `is an old member at ${visibleLine(row.peerUrls.join(', '))} whose host is not listed in hosts`
      const next = 'add its host to hosts, marked leave if it is not to be a member'
      return row.isReachable
        ? { kind: 'unlisted-member-answers', about, problem: `${problem}, and something answers there`, next }
        : {
            kind: 'member-may-return',
            about,
            problem: `${problem}, and it could come back with the old data`,
            next: `${next}; ${goneMembersAdvice(stayingAndLeavingMembers(desired), row)}`,
          }
    })
