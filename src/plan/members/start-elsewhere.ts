import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { listensAt, unitSettings } from '../../etcd/settings.js'
import { blocked, refusalOfOtherCluster } from '../blocked.js'
import { memberChange } from '../change/member.js'
import { judgeReadiness } from '../change/quorum.js'
import { judgeTrust } from '../change/trust.js'
import { hostOf } from '../evidence.js'
import { versionOf } from '../left-out.js'
import { isEnough, standingOf } from '../lost-quorum.js'
import type { Plan } from '../plan.js'
import { NOTHING } from '../stages/facts.js'
import { stagesFor } from '../stages/planners.js'
import { unsafeFindings } from '../stopped.js'
import type { Moved } from './moved.js'

/**
 * Members that are stopped, are to have another address or port than their units say, and of whom one is enough for the quorum to come back. Their hosts may have
 * lost the old address, so that they cannot be started there; or a run has stopped them to move them, and did not finish. None where there is a quorum.
 */
export const waitingElsewhere = (desired: Desired, observed: Observed): readonly Moved[] => {
  const standing = observed.cluster === undefined ? standingOf(desired, observed) : undefined
  if (standing === undefined || !isEnough(standing)) return []
  // Whoever is not to be started where it was is not to be started anywhere else.
  const isOther = refusalOfOtherCluster(desired, { cluster: { clusterId: standing.clusterId, members: [] } })
  if (isOther !== undefined || unsafeFindings(standing, observed).length > 0) return []
  if (desired.etcd.clusterState === 'new') return []
  const { holders, quorum } = standing
  const runs = holders.filter((of) => hostOf(observed, { name: of.member }).process !== undefined)
  if (runs.length + 1 < quorum) return []
  return desired.members.flatMap((member) => {
    const remains = holders.find((of) => of.member === member.name)
    const host = hostOf(observed, member)
    const settings = host.process === undefined ? unitSettings(host) : undefined
    if (remains === undefined || settings === undefined || listensWhere(settings, member)) return []
    const { memberId: id } = remains.of
    // Whoever has the newest data knows best where it is listed.
    const row = holders.flatMap(({ members }) => members).find((of) => of.id === id)
    return [{ member, row: row ?? { ...UNLISTED, id, name: member.name }, up: false }]
  })
}

const UNLISTED = { peerUrls: [], clientUrls: [], isLearner: false } as const

const listensWhere = (
  settings: NonNullable<ReturnType<typeof unitSettings>>,
  { peerUrl, clientUrl }: Member,
): boolean => listensAt(settings, peerUrl) && listensAt(settings, clientUrl, 'client')

/**
 * The plan that starts a member where it is to be, on new files, so that there is a quorum again. Its release and all other members stay as they are: what else there
 * is to do is planned once the cluster serves. undefined where there is no such member, or more than that is in the way. Pure.
 */
export const planStartElsewhere = (asked: Desired, observed: Observed, now: Date): Plan | undefined => {
  const [first] = waitingElsewhere(asked, observed)
  if (first === undefined) return undefined
  const { member } = first
  const { kept, ...release } = asked.release
  const version = versionOf(hostOf(observed, member))
  if (version === '') return undefined
  const desired = { ...asked, release: { ...release, version } }
  const trust = judgeTrust(desired, observed.hosts)
  const change = memberChange(desired, observed, member, { trust, now, moved: [first] })
  if (change.findings.length + trust.findings.length > 0) return undefined
  const { findings, notes } = judgeReadiness(desired, observed, [change], { snapshotOn: undefined, legs: 1 })
  if (findings.length > 0)
    return blocked(`${member.name} cannot be started at its new address now`, { findings })
  const { clusterId } = standingOf(asked, observed)!
  return {
    kind: 'ready',
    stages: stagesFor({ ...NOTHING, desired, observed, changes: [change], first: true }),
    summary: `start ${member.name}, which is stopped, at ${member.address}, so that ${clusterNamed(clusterId)} has its quorum again`,
    notes: [...notes, ...change.notes],
    units: [{ member: member.name, settled: change.unit }],
  }
}
