/*
 * Starts the rollback of a paused minor upgrade if the last members on the old version are lost or leave.
 * Removing them would complete the upgrade, and etcd adds no member while a voter is down
 * (server/etcdserver/server.go, mayAddMember). So one upgraded member first returns to the old version, which
 * keeps the cluster version from rising.
 */
import { quorumOf } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { countVoters } from '../../cluster/status/answers.js'
import type { TargetState } from '../../cluster/target.js'
import { checkUpgrade } from '../../etcd/releases/upgrade.js'
import { blockedIfAny } from '../blocked.js'
import { checkTrust } from '../certificates/trust.js'
import { downtimeFindings } from '../downtime.js'
import { withSubject } from '../findings.js'
import { aboutMembers, type Plan, clusterSummary } from '../plan.js'
import { untranslatedFlagFindings } from '../release/downgrade.js'
import { releaseFinding } from '../release/upgrade.js'
import { snapshotBeforeRestarts, snapshotMember } from '../stages/change.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { memberChange } from './member.js'
import { checkReadiness } from './quorum.js'

/** Returns the names of the voters that answer. */
export const servingVoters = ({ cluster }: Observed): readonly string[] =>
  (cluster?.statuses ?? [])
    .map(({ member }) => member)
    .filter((member) => !cluster?.members.some(({ name, isLearner }) => name === member && isLearner))

const votersOf = (observed: Observed) => {
  const voters = countVoters(observed.cluster?.members ?? [])
  return { voters, quorum: quorumOf(voters), up: servingVoters(observed).length }
}

/** Checks whether the members that are down leave no vote to spare for a restart. */
export const restartStopsWrites = (observed: Observed): boolean => {
  const { up, quorum } = votersOf(observed)
  return up <= quorum
}

/** Plans or refuses to roll back the first member in `desired`, which must list only serving members. */
export const planFirstRollback = (desired: TargetState, observed: Observed, now: Date): Plan => {
  const trust = checkTrust(desired, observed.hosts, now)
  const changes = desired.members.map((member) => memberChange(desired, observed, member, { trust, now }))
  const [first, ...others] = changes
  // Only its binary and unit change now. Everything else waits until all members are up.
  const causes = [...first!.restartCauses].filter(([cause]) => ['release', 'unit', 'process'].includes(cause))
  const noOtherWork = { renewalReasons: [], fileFixReasons: [], toolInstallReasons: [] }
  const change = { ...first!, ...noOtherWork, restartCauses: new Map(causes) }
  const { name } = change.member
  const to = desired.release.version
  const from = changes.map(({ member, version }) => ({ member: member.name, version }))
  // The nameless entry stands for the old member that is about to be removed, which etcd still counts.
  const releaseCheck = checkUpgrade({ from: [...from, { member: '', version: to }], to, flags: [] })
  const changesVersion = true
  const snapshotOn = snapshotMember(desired, [change], changesVersion)
  const readiness = checkReadiness(desired, observed, [change], { snapshotOn, rollingRestarts: 1 })
  const { voters, quorum, up } = votersOf(observed)
  const stopsWrites = restartStopsWrites(observed)
  const refusal = blockedIfAny(`${name} must return to ${to} before any member is removed, and cannot now`, [
    ...withSubject(aboutMembers(name), change.findings),
    ...(releaseCheck.ok ? [] : [releaseFinding(releaseCheck)]),
    ...untranslatedFlagFindings(desired, [change]),
    ...readiness.findings,
    ...downtimeFindings(desired.roll, { members: [name], voters, up, cause: 'must be restarted' }),
  ])
  if (refusal) return refusal
  const work = {
    // `minor` marks an upgrade to a newer minor version, which a rollback is not.
    upgrade: { from, to, minor: false },
    rollout: { updated: [], remaining: others.map(({ member }) => member.name) },
  }
  const { clusterId } = observed.cluster!
  const effect = stopsWrites ? 'writes stop for as long as the restart takes' : `quorum ${quorum} held`
  return {
    kind: 'ready',
    clusterId,
    ...work,
    ...clusterSummary(clusterId, `roll ${name} back to ${to}, so that the upgrade stays reversible`),
    stages: planStages({
      ...NO_WORK,
      ...work,
      desired,
      observed,
      changes: [change],
      snapshotOn: snapshotBeforeRestarts(snapshotOn),
      skipsVerify: true,
    }),
    units: [change.unit],
    quorum: {
      voters,
      quorum,
      tolerance: up - quorum,
      note: `${up} of ${voters} voters up, 1 more down: ${effect}`,
    },
    notes: readiness.notes,
  }
}
