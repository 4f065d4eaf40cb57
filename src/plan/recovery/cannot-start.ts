import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { blockedIfAny } from '../blocked.js'
import { routableAddresses, unbindableAddresses } from '../checks/addresses.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { canMigrateLayout } from '../state/adopted.js'
import { installationOn, layoutOn } from '../state/installation.js'
import { findSurvivors } from '../state/survivors.js'
import { stoppedMembersToMove } from './start-at-new-address.js'

/**
 * Refuses the run if members cannot start because etcd may not write to their data or, without a quorum,
 * their hosts have lost their addresses. Call this before other checks, which would treat them as lost.
 */
export const refusalIfCannotStart = (desired: Desired, observed: Observed): Plan | undefined => {
  const hosts = observed.hosts.filter(({ member }) => desired.members.some(({ name }) => name === member))
  const isQuorumLost = observed.cluster === undefined && !regainsQuorumAtNewAddress(desired, observed)
  const findings = hosts.flatMap((host): readonly Finding[] => [
    ...unwritableDataFindings(layoutOn(host, desired.layout), host),
    // With a quorum, now or after one start, the member list can be given the new address.
    ...(isQuorumLost ? addressFindings(host) : []),
  ])
  return blockedIfAny(
    'members still have their data, but a problem on their hosts keeps them from starting',
    findings,
  )
}

/**
 * Checks whether starting one member at its new address restores the quorum. The other members of that quorum
 * must still have their addresses.
 */
const regainsQuorumAtNewAddress = (desired: Desired, observed: Observed): boolean => {
  const survivors = findSurvivors(desired, observed)
  const atOwnAddress = survivors?.votersWithData.filter(({ member }) => {
    const host = observed.hosts.find((candidate) => candidate.member === member)
    return host !== undefined && missingAddresses(host).length === 0
  })
  return (
    survivors !== undefined &&
    (atOwnAddress ?? []).length + 1 >= survivors.quorum &&
    stoppedMembersToMove(desired, observed).length > 0
  )
}

const unwritableDataFindings = (
  { dataDir, walDir }: Desired['layout'],
  { member, inaccessibleData }: HostObserved,
): readonly Finding[] => {
  if (inaccessibleData === undefined) return []
  const { path, user, owner } = inaccessibleData
  const directories = [dataDir, ...when(walDir !== '', walDir)]
  const cause =
    owner === user
      ? {
          problem: `etcd runs as ${user}, who owns ${path} but cannot read or write it`,
          next: `check that its file system is not read-only, and run ${shell`chmod -R u+rwX ${directories}`} there`,
        }
      : {
          problem: `${path} belongs to ${owner}, and etcd runs as ${user}, who cannot write there`,
          next: `run ${shell`chown -R ${user}: ${directories}`} there`,
        }
  return [{ kind: 'data-not-writable', about: aboutMembers(member), ...cause }]
}

const addressFindings = (host: HostObserved): readonly Finding[] => {
  const missing = missingAddresses(host)
  const { setsAddresses } = policyOn(host)
  const sourceAdvice = !installationOn(host).usesPeerPair
    ? ''
    : `, make it the host's source address, because its certificate covers no other (ip route replace NETWORK dev DEVICE src ${missing[0]})`
  const moveAdvice =
    !setsAddresses && !canMigrateLayout(host)
      ? 'give one member at a time its new URLs, in its settings and with etcdctl member update'
      : `${setsAddresses ? '' : 'deploy with layout set to own, and '}run again with the old and the new addresses of all members in certificate-sans: the members then move to the new ones, one at a time`
  return when(missing.length > 0, {
    kind: 'address-lost',
    about: aboutMembers(host.member),
    problem: `its member listens on ${missing.join(' and ')}, which its host does not have any more (it has ${routableAddresses(host).join(', ')}), and without a quorum no member can be given another address`,
    next: `add the old one back as a second address (ip address add ${missing[0]}/PREFIX dev DEVICE)${sourceAdvice}, and start etcd; then ${moveAdvice}`,
  })
}

/** Returns the listen addresses that the host of a stopped member with data lacks, as far as is known. */
const missingAddresses = (host: HostObserved): readonly string[] =>
  host.hasMemberData && host.service.activeState !== 'active'
    ? unbindableAddresses(host, unitSettings(host)?.knownFlags ?? [])
    : []
