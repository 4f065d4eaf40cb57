/** Advises how to get past other software's files. All members of a cluster have the same paths. */
import { type Desired, isInputSet } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { separateBinDir, separateCaDir } from '../other-etcds/neighbours.js'
import { aboutMembers, type Finding, type Remedy } from '../plan.js'
import { membersIn, type Stage, type StageKind } from '../stage.js'
import { ourMemberHoldsData } from '../state/current-member.js'
import { findListedMember } from '../state/member-list.js'

/** A value for each input that avoids the conflict, given the present service name. */
const FREE_VALUES = {
  'ca-dir': separateCaDir,
  'bin-dir': separateBinDir,
  'service-name': (serviceName: string): string => `${serviceName}-cluster`,
}

/** A file that is in the way of a member. */
export interface Conflict {
  readonly member: Member
  /** The input that chooses its path; undefined in a data directory, which a lost member keeps. */
  readonly input: keyof typeof FREE_VALUES | undefined
  readonly problem: string
}

export interface RefusedWork {
  readonly conflicts: readonly Conflict[]
  readonly target: Desired
  readonly observed: Observed
  readonly stages: readonly Stage[]
}

export const conflictFindings = (refused: RefusedWork): readonly Finding[] =>
  refused.conflicts.map((conflict) => ({
    kind: 'file-in-the-way',
    about: aboutMembers(conflict.member.name),
    problem: conflict.problem,
    ...remedyFor(conflict, refused),
  }))

const MOVE_AWAY = 'move it away if nothing uses it'

const remedyFor = ({ member, input }: Conflict, refused: RefusedWork): Remedy => {
  const { conflicts, target, observed, stages } = refused
  if (input === undefined) return { next: 'move these files away, or use another host' }
  const has = (kind: StageKind): boolean => membersIn(stages, kind).length > 0
  const value = FREE_VALUES[input](target.layout.serviceName)
  const setInput = { next: `set ${input} to ${value}, or ${MOVE_AWAY}`, advice: { set: { [input]: value } } }
  const moveMembersAfter = (first: string): Remedy => ({
    next: `${MOVE_AWAY}; otherwise ${first}, move the other members with a deploy that sets ${input} to ${value}, and then add this host with that ${input}`,
  })
  if (has('new-places')) return setInput
  // The paths are fixed once a bootstrap has started members, or a restore is committed.
  if (has('guard'))
    return observed.hosts.some((host) => ourMemberHoldsData(host))
      ? { next: `${MOVE_AWAY}, or use another host` }
      : setInput
  if (has('restore-open')) {
    if (!has('restore-build')) return { next: `${MOVE_AWAY}, so that the restore can finish` }
    // A restore keeps the paths in the members' units.
    const foreignUnits = conflicts.filter((one) => one.input === 'service-name').map((one) => one.member.name)
    const hasUnits = observed.hosts.some((host) => host.service.unit && !foreignUnits.includes(host.member))
    return hasUnits ? moveMembersAfter('restore without this host') : setInput
  }
  if (has('force')) return moveMembersAfter('rebuild without this host')
  return isListed(member, observed)
    ? moveMembersAfter('remove this member (leave it out of hosts, and set prune to true)')
    : { ...moveMembersAfter('leave the new hosts out'), ...runBeforeJoin(refused) }
}

const isListed = ({ peerUrl }: Member, { cluster }: Observed): boolean =>
  cluster !== undefined && findListedMember(cluster, peerUrl) !== undefined

/**
 * Returns the run that gives the present members free paths. The refused run can be repeated after it only if
 * it omits these inputs, so that the cluster retains them.
 */
const runBeforeJoin = ({ conflicts, target, observed, stages }: RefusedWork): Pick<Remedy, 'advice'> => {
  const omitted = conflicts.flatMap(({ input }) =>
    (input === 'ca-dir' || input === 'bin-dir') && !isInputSet(target, input) ? [input] : [],
  )
  const present = target.members.filter((member) => isListed(member, observed))
  const changing = membersIn(stages, 'take-out', 'remove', 'join')
  const onlyAdds = changing.length === target.members.length - present.length
  if (!onlyAdds || omitted.length < conflicts.length) return {}
  const set = Object.fromEntries(
    omitted.map((input) => [input, FREE_VALUES[input](target.layout.serviceName)]),
  )
  return { advice: { set, onlyHosts: present.map(({ address }) => address), isFirst: true } }
}
