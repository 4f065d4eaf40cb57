/** Restores a lost quorum by starting a stopped member whose address has changed. */
import type { Desired } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { isAtAddressesOf, unitSettings } from '../../etcd/settings/settings.js'
import { blocked } from '../blocked.js'
import { checkTrust } from '../certificates/trust.js'
import { memberChange } from '../change/member.js'
import { checkReadiness } from '../change/quorum.js'
import type { Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { hostOf } from '../state/hosts.js'
import type { MovedMember } from '../state/moved-members.js'
import { hasDataForQuorum, findSurvivors } from '../state/survivors.js'
import { installedVersion } from '../state/versions.js'
import { unsafeStartFindings } from './unsafe-start.js'

/**
 * Returns the stopped members whose units have another address or port than the inputs, as after a lost
 * address or an interrupted move. Returns none unless starting one member is safe and restores a lost quorum.
 */
export const stoppedMembersToMove = (desired: Desired, observed: Observed): readonly MovedMember[] => {
  const survivors = observed.cluster === undefined ? findSurvivors(desired, observed) : undefined
  if (survivors === undefined || !hasDataForQuorum(survivors)) return []
  // A member that must not start at its old address must not start at a new one either.
  if (unsafeStartFindings(survivors, observed).length > 0) return []
  if (desired.etcd.clusterState === 'new') return []
  const { votersWithData, quorum } = survivors
  const running = votersWithData.filter(
    (entry) => hostOf(observed, { name: entry.member }).process !== undefined,
  )
  if (running.length + 1 < quorum) return []
  return desired.members.flatMap((member) => {
    const offlineData = votersWithData.find((entry) => entry.member === member.name)
    const host = hostOf(observed, member)
    const settings =
      host.process === undefined && policyOn(host).setsAddresses ? unitSettings(host) : undefined
    if (offlineData === undefined || settings === undefined || isAtAddressesOf(settings, member)) return []
    const { memberId: id } = offlineData.of
    // The newest data has the best member list.
    const row = votersWithData.flatMap(({ members }) => members).find((entry) => entry.id === id)
    return [{ member, listEntry: row ?? { ...UNLISTED, id, name: member.name }, isServing: false }]
  })
}

const UNLISTED = { peerUrls: [], clientUrls: [], isLearner: false } as const

/**
 * Plans to restore the quorum by starting one member at its new address, on its present release. The plan is
 * blocked if the host is not ready. Returns undefined if there is no such member, or it has other problems.
 */
export const planStartAtNewAddress = (
  requested: Desired,
  observed: Observed,
  now: Date,
): Plan | undefined => {
  const [first] = stoppedMembersToMove(requested, observed)
  if (first === undefined) return undefined
  const { member } = first
  const version = installedVersion(hostOf(observed, member))
  if (version === '') return undefined
  const desired = { ...requested, release: { ...requested.release, version } }
  const trust = checkTrust(desired, observed.hosts, now)
  const change = memberChange(desired, observed, member, { trust, now, moved: [first] })
  if (change.findings.length + trust.findings.length > 0) return undefined
  const { findings, notes } = checkReadiness(desired, observed, [change], {
    snapshotOn: undefined,
    rollingRestarts: 1,
  })
  if (findings.length > 0)
    return blocked(`${member.name} cannot be started at its new address now`, { findings })
  const { clusterId } = findSurvivors(requested, observed)!
  return {
    kind: 'ready',
    stages: planStages({ ...NO_WORK, desired, observed, changes: [change], skipsVerify: true }),
    summary: `start ${member.name}, which is stopped, at ${member.address}, so that ${clusterNamed(clusterId)} has its quorum again`,
    notes: [...notes, ...change.notes],
    units: [change.unit],
  }
}
