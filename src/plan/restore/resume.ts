/** Resumes a restore that was interrupted after its commit, when it could no longer be rolled back. */
import { isRestoreUnfinished, type RestoreRecord } from '../../cluster/data/restore-record.js'
import { blocked } from '../blocked.js'
import { blockForeignFiles } from '../checks/foreign-files.js'
import { when, withSubject } from '../findings.js'
import { aboutInput, aboutMembers, type Finding, type Plan } from '../plan.js'
import { releaseChangeFindings } from './adopted-release.js'
import { certificateFindings, existingUnitFindings } from './hosts.js'
import {
  asksForSameRestore,
  continuedIdentityFindings,
  hostsWithMember,
  type RestoreSituation,
} from './old-cluster.js'
import { planRestoredHosts, readyRestorePlan, refusalOfRestore } from './restore.js'

/** Plans the rest of a committed restore: empty if it is done, blocked if inputs or hosts do not fit. */
export const planResumedRestore = (situation: RestoreSituation, record: RestoreRecord, now: Date): Plan => {
  const refusal = refusalOfRestore(continuedIdentityFindings(situation, record))
  if (refusal) return refusal
  const { desired } = situation
  const { clusterId, snapshot } = record
  const participants = situation.hostFacts.filter((facts) => facts.record?.token === record.token)
  const pending = participants
    .filter((facts) => isRestoreUnfinished(facts.record))
    .map(({ member }) => member)
  const isDone = pending.length === 0 && participants.some((facts) => facts.record?.phase === 'done')
  const hosts = planRestoredHosts(situation, now).filter(({ member }) => pending.includes(member.name))
  const findings = isDone
    ? []
    : [
        ...otherInputFindings(situation, record, pending),
        ...certificateFindings(desired, hosts),
        ...hosts.flatMap((one) =>
          withSubject(aboutMembers(one.member.name), [
            ...existingUnitFindings(situation, one),
            ...releaseChangeFindings(situation, one.host),
          ]),
        ),
      ]
  if (findings.length > 0) return blocked('an earlier restore must be finished first', { findings })
  const toStart = isDone ? [] : participants.map(({ member }) => member)
  const missing = isDone ? [] : Object.keys(record.members).filter((name) => !toStart.includes(name))
  // The hosts that still need each stage. Only the last two stages remain: to commit (`closed`, because the
  // service cannot start before that), and to start etcd on the new data (`opening`).
  const remaining = { unprepared: [], building: [], stopping: [], closed: pending, opening: toStart }
  const hasAllMembers = missing.length === 0
  const plan = {
    ...readyRestorePlan(situation, hosts, { sha256: snapshot.sha256, ...remaining }, hasAllMembers),
    clusterId,
    summary: isDone
      ? `cluster ${clusterId} was already restored from ${snapshot.name}`
      : `finish the restore of ${snapshot.name} as cluster ${clusterId}`,
    ...(!isDone && record.oldClusterId !== '' && { needsConfirm: record.oldClusterId }),
    warnings: [
      ...when(
        isDone,
        `nothing is restored, because a restore with these inputs has just ended: to restore again, which loses all writes since then, set confirm: ${clusterId}`,
      ),
      ...missing.map(
        (name) =>
          `${name} is not started, because its host is not listed or has lost its disk: replace it with deploy`,
      ),
    ],
  }
  return blockForeignFiles(plan, { target: desired, observed: situation.observed, now })
}

/** Reports inputs that differ from the committed restore's, and hosts that now hold another cluster. */
const otherInputFindings = (
  situation: RestoreSituation,
  record: RestoreRecord,
  pending: readonly string[],
): readonly Finding[] => {
  const otherInput = (input: string, problem: string): Finding => ({
    kind: 'restore-has-other-inputs',
    about: aboutInput(input),
    problem,
    next: 'run it again with its own inputs; another restore can follow',
  })
  const urlOf = (name: string) => situation.desired.members.find((member) => member.name === name)?.peerUrl
  const recorded = Object.entries(record.members).map(([name, url]) => `${name} at ${url}`)
  const hasOtherHosts =
    pending.some((name) => urlOf(name) !== record.members[name]) ||
    hostsWithMember(situation).some(({ member, id }) => !pending.includes(member) && id !== record.clusterId)
  const leases = record.revokesLeases ? 'revoke' : 'keep'
  const confirm = record.oldClusterId && ` with confirm: ${record.oldClusterId}`
  return [
    ...when(
      !asksForSameRestore(situation, record),
      otherInput('restore-from', `the earlier restore is of ${record.snapshot.name}${confirm}`),
    ),
    ...when(
      (situation.restoreRequest.leases ?? leases) !== leases,
      otherInput('restore-leases', `the earlier restore has built its data with ${leases}`),
    ),
    ...when(hasOtherHosts, otherInput('hosts', `the earlier restore has the members ${recorded.join(', ')}`)),
  ]
}
