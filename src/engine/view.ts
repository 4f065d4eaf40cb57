import type { ClusterView, MemberView, RolloutTask } from './driver.js'

export const findMember = (view: ClusterView, name: string): MemberView | undefined =>
  view.members.find((member) => member.name === name)

export const findLeader = (view: ClusterView): MemberView | undefined =>
  view.members.find(({ status }) => status !== undefined && status.leader === status.memberId)

export const findMemberId = (view: ClusterView, name: string): string | undefined =>
  view.memberList?.find((listed) => listed.name === name)?.id ?? findMember(view, name)?.status?.memberId

export const isHostUnreachable = (view: ClusterView, member: string): boolean =>
  findMember(view, member)?.activeState === ''

/**
 * Checks whether a member has already left or has not joined yet, so that its health does not matter. A
 * leaving member counts until it is removed. `done` lists the members whose turn is over.
 */
export const isOutsideCluster = (
  { name, joiningPeerUrl, leavingId }: RolloutTask['members'][number],
  done: readonly string[],
): boolean => (done.includes(name) ? leavingId !== undefined : joiningPeerUrl !== undefined)

export const voterNames = ({ members }: Pick<RolloutTask, 'members'>): readonly string[] =>
  members.filter(({ isVoter }) => isVoter).map(({ name }) => name)

export const restartsMembers = ({ kind = 'roll' }: Pick<RolloutTask, 'kind'>): boolean =>
  ['roll', 'restart', 'reboot', 'move'].includes(kind)
