import { groupBy } from '../../cluster/group-by.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import {
  deadLinks,
  describeDeadLink,
  DEAD_LINK_ADVICE,
  type PeerPortAttempt,
  type PeerReport,
} from '../../cluster/status/peer-links.js'
import type { HealthFinding } from '../finding.js'
import {
  clusterRule,
  unavailableWithoutRoot,
  uncheckedMembers,
  uncheckedPart,
  type RuleInput,
} from '../rule.js'
import { unavailable, readingOf } from '../reading.js'
import { describeEndpoint } from '../verdict.js'

const LINKS = { kind: 'peer-link', subject: 'peer connections' } as const

/** Returns the members that are not in `endpoints` and have no connection from any checked member. */
const disconnectedMembers = (
  links: readonly PeerReport[],
  { state, members }: RuleInput,
): readonly MemberListed[] => {
  const peerLists = links.flatMap(({ peers }) => (peers ? [peers] : []))
  const isChecked = ({ name, memberId }: PeerReport): boolean =>
    members.some((one) => one.name === name || one.health.memberId === memberId)
  const uncheckedIds = links.filter((link) => !isChecked(link)).map(({ memberId }) => memberId)
  return peerLists.length === 0
    ? []
    : state.members.filter(({ id }) => uncheckedIds.includes(id) && !peerLists.flat().includes(id))
}

/** If two members are connected only through a third, the cluster loses its quorum when the third fails. */
export const PEER_LINKS = clusterRule({
  ...LINKS,
  title: 'Every member is connected to every other one',
  reading: ({ links }) => links && readingOf(links),
  evaluate: (links, input) => {
    const disconnected = disconnectedMembers(links, input)
    const others = links.filter(({ memberId }) => !disconnected.some(({ id }) => id === memberId))
    const observers = others.filter(({ peers }) => peers).map(({ name }) => name)
    return [
      ...disconnected.map(({ name, clientUrls: [endpoint = name] }) => ({
        members: [endpoint],
        cause: `${describeEndpoint({ name, endpoint })} may be down`,
        evidence: `${observers.join(', ')} ${observers.length === 1 ? 'has' : 'have'} no outgoing connection to it`,
        next: 'check that member and its peer port, and list the client URL of every member in endpoints, because a load balancer hides a member that is down',
      })),
      ...deadLinks(others).map((link) => ({
        members: [link.from],
        cause: describeDeadLink(link),
        next: DEAD_LINK_ADVICE,
      })),
    ].map((finding) => ({ kind: 'peer-link', severity: 'warning', ...finding }))
  },
  uncheckedParts: (links, { members }) => {
    if (links.length === 1) return []
    const uncheckedNames = links
      .map(({ name }) => name)
      .filter((name) => !members.some((one) => one.name === name))
    return [
      ...uncheckedMembers(
        LINKS,
        members,
        members.map(({ metrics }) => metrics),
      ),
      ...(uncheckedNames.length > 0
        ? [uncheckedPart(LINKS, unavailable(`endpoints has no URL of ${uncheckedNames.join(', ')}`))]
        : []),
    ]
  },
})

const NEW_LINKS = { kind: 'peer-link', subject: 'whether a restarted member could reach its peers' } as const

/** etcd can list a peer as active after the route to it has failed, but it loses its leader. */
const explainLostLeader = (
  failed: readonly PeerPortAttempt[],
  { members, answers }: RuleInput,
): Pick<HealthFinding, 'rootCauseOf'> => {
  const leader = members.find(({ health }) => health.isLeader)?.name
  const cutOff = failed.flatMap(({ from, to }) => (from === leader ? to : to === leader ? from : []))
  const leaderless = cutOff.filter((name) => {
    const status = answers?.endpoints[members.findIndex((one) => one.name === name)]?.status
    return status?.ok && status.value.leader === ''
  })
  return leaderless.length > 0 ? { rootCauseOf: { kinds: ['down', 'leader'], members: leaderless } } : {}
}

export const NEW_PEER_CONNECTIONS = clusterRule({
  ...NEW_LINKS,
  title: 'Every peer port accepts new TCP connections',
  reading: ({ links, peerPorts, from }) => {
    if (links === undefined || links.length === 1) return undefined
    if (from !== 'hosts') return unavailableWithoutRoot(from)
    if (peerPorts === undefined) return undefined
    // `PEER_LINKS` already reports that link, with the same kind and member.
    if (deadLinks(links).length > 0) return unavailable('a connection between members is already missing')
    return peerPorts.length > 0 ? readingOf(peerPorts) : unavailable('there is no other host to connect from')
  },
  evaluate: (attempts, input) =>
    groupBy(
      attempts.filter(({ result }) => result === 'failed'),
      ({ from }) => from,
    ).map((failed) => ({
      kind: 'peer-link',
      severity: 'warning',
      members: [failed[0].from],
      cause: `${failed[0].from} cannot open new connections to its peers, so a member that restarts may not rejoin`,
      evidence: failed.map(({ to, reason }) => `to ${to}: ${reason}`).join(', '),
      next: 'do not restart any member yet; check the firewalls and routes to the peer port, and that the names in the peer URLs resolve',
      ...explainLostLeader(failed, input),
    })),
  uncheckedParts: (attempts) =>
    [...new Set(attempts.flatMap(({ result, reason }) => (result === 'untested' ? reason : [])))].map(
      (reason) => uncheckedPart(NEW_LINKS, unavailable(reason)),
    ),
})
