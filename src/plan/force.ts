import { type Desired, everyoneIn, type ForceNewCluster } from '../cluster/desired.js'
import { clusterNamed, type Observed } from '../cluster/observed.js'
import { unitSettings, configFileOf } from '../etcd/settings.js'
import { blocked } from './blocked.js'
import { atRest, type Evidence, evidenceOf, hostOf } from './evidence.js'
import { hasMore, isEnough, type Standing, extentOf, standingOf, lostWith } from './lost-quorum.js'
import { aboutInput, aboutMembers, type Finding, type Plan } from './plan.js'
import { NOTHING } from './stages/facts.js'
import { stagesFor } from './stages/planners.js'

/** Why this member may not be the cluster again: another one would be better, or nothing has to be lost. */
export const survivorFindings = (
  { member, clusterId }: ForceNewCluster,
  standing: Standing,
  { hosts }: Observed,
): readonly Finding[] => {
  const { holders, quorum, majorities } = standing
  const survivor = holders.find((of) => of.member === member)
  const [best] = holders
  if (clusterId !== standing.clusterId) {
    return [
      {
        about: aboutInput('confirm'),
        problem: `names cluster ${clusterId}, and what is left here is of ${clusterNamed(standing.clusterId)}`,
        next: 'check hosts and confirm',
      },
    ]
  }
  // An earlier run has made it the only one, and did not see it serve: that is gone on with.
  const isAlone = quorum === 1 && survivor !== undefined
  const others = majorities.find(({ members }) => members.some((name) => name !== member))
  if (others !== undefined || (isEnough(standing) && !isAlone)) {
    const enough = others ?? { members: holders.map((of) => of.member), quorum }
    return [
      {
        about: aboutMembers(...enough.members),
        problem: `still hold their data, and ${enough.quorum} of them are a quorum: nothing has to be lost`,
        next: 'take force-new-cluster out and run again; where data are damaged, move them aside on that host first',
      },
    ]
  }
  if (best === undefined || survivor === undefined) {
    const damaged = hosts.find((of) => of.member === member)?.damaged
    return [
      {
        about: aboutMembers(member),
        problem:
          damaged === undefined ? 'holds no data of that cluster' : `its data are damaged (${damaged})`,
        next: best
          ? `set force-new-cluster to ${best.member}, which holds the most`
          : 'restore a snapshot: see docs/lost-quorum.md',
      },
    ]
  }
  if (survivor.members.length === 0) {
    return [
      {
        about: aboutMembers(member),
        problem: 'its database does not tell who the other members are, so nobody knows who could come back',
        next: 'restore a snapshot: see docs/lost-quorum.md',
      },
    ]
  }
  const settings = unitSettings(hosts.find((of) => of.member === member)!)
  const file = settings && configFileOf(settings)
  if (file !== undefined) {
    return [
      {
        about: aboutMembers(member),
        problem: `takes its settings from ${file.source} alone, so that it cannot be told to be the only member`,
        next: 'write them as flags into its unit, or restore a snapshot: see docs/lost-quorum.md',
      },
    ]
  }
  return hasMore(best, survivor)
    ? [
        {
          about: aboutMembers(member),
          problem: `holds less (${extentOf(survivor)}) than ${best.member} (${extentOf(best)})`,
          next: `set force-new-cluster to ${best.member}; where its data are damaged, move them aside there first`,
        },
      ]
    : []
}

const NEXT: Partial<Record<Evidence['kind'], string>> = {
  unlinked:
    'take a snapshot of it now (etcdctl snapshot save), as all that it holds ends with its process, and restore that: see docs/lost-quorum.md',
}

/** Whoever could come back as a member of the old cluster has to be stopped here, or known to be gone; and nobody else is touched. */
export const otherFindings = (
  desired: Desired,
  observed: Observed,
  { gone }: ForceNewCluster,
  { missing, unstarted, perhaps, others, unread, answering }: Standing,
): readonly Finding[] => [
  ...answering.map((name) => ({
    about: aboutMembers(name),
    problem:
      'is in no line of hosts, and something answers at its peer address: it is not gone, and may have a quorum with others',
    next: 'add its host to hosts; where that is something else, stop it there',
  })),
  ...unread.map((name) => ({
    about: aboutMembers(name),
    problem: 'holds data of a member, and nobody can tell how far they go: they may be the newest',
    next: 'run again; where they are damaged, move them aside on that host first',
  })),
  // Nobody can be sure that a member never started: whoever says that it is gone knows.
  ...[...missing, ...unstarted, ...perhaps]
    .filter(
      (name) =>
        !gone.includes(name) &&
        !answering.includes(name) &&
        !observed.hosts.some(({ member }) => member === name),
    )
    .map((name) => ({
      about: aboutMembers(name),
      problem: 'is a member, and its host is in no line of hosts: it could come back with its data',
      next: 'add its host to hosts; where it is gone for good, name it in gone-members',
    })),
  ...others.map(({ member, of }) => ({
    about: aboutMembers(member),
    problem: `holds data of another one, ${clusterNamed(of.clusterId)}`,
    next: 'take its host out of hosts',
  })),
  ...everyoneIn(desired).flatMap((member) => {
    const {
      kind,
      says,
      next = NEXT[kind] ?? 'take its host out of hosts',
    } = evidenceOf(desired, observed, member)
    if (hostOf(observed, member).hasMemberData) return []
    const about = aboutMembers(member.name)
    if (kind === 'foreign' || kind === 'unlinked') return [{ about, problem: says, next }]
    // Data of the old cluster in another place would come back with the next boot.
    const rest = atRest(desired, observed, member)
    return rest === undefined ? [] : [{ about, problem: rest.says, next: rest.next ?? next }]
  }),
]

/**
 * The plan that makes one member the cluster again, where that is asked for and there is no quorum; else undefined. All other hosts are disarmed first:
 * members that come back with their data while that one is off are a quorum of the old cluster, and acknowledge writes that are lost later. What
 * else there is to do, the others' way back among it, is planned once that is done. Pure.
 */
export const planForce = (
  asked: Desired,
  observed: Observed,
): { readonly plan: Plan; readonly desired: Desired } | undefined => {
  const { force } = asked
  const standing = force && standingOf(asked, observed)
  if (force === undefined || standing === undefined) return undefined
  const findings = [
    ...survivorFindings(force, standing, observed),
    ...otherFindings(asked, observed, force, standing),
  ]
  if (findings.length > 0) {
    return {
      desired: asked,
      plan: blocked(`${force.member} cannot be made the cluster again now`, { findings }),
    }
  }
  const survivor = observed.hosts.find(({ member }) => member === force.member)
  const version = asked.release.version || (survivor?.binaries.etcd?.version ?? '')
  const desired = { ...asked, release: { ...asked.release, version } }
  const extent = extentOf(standing.holders.find(({ member }) => member === force.member)!)
  return {
    desired,
    plan: {
      kind: 'ready',
      clusterId: standing.clusterId,
      units: [],
      stages: stagesFor({
        ...NOTHING,
        desired,
        observed,
        first: true,
        force: { survivor: force.member, reason: `it holds the most of what is left (${extent})` },
      }),
      summary: `${clusterNamed(standing.clusterId)}: make ${force.member} the cluster again, and set aside what the others hold of the old one`,
      notes: [lostWith(standing.missing), 'the other hosts join it anew, which is planned once that is done'],
    },
  }
}
