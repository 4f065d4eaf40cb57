/**
 * The missing peer connections that a member's restart will repair: only its outgoing ones (`outgoing`), or
 * also incoming ones (`both-ways`), if it listens at another address until the restart.
 */
export type LinksFixedByRestart = 'outgoing' | 'both-ways'

/** A member's report of its connections to other members. */
export interface PeerReport {
  readonly name: string
  /** Lower-case hex; empty if it is not known. */
  readonly memberId: string
  /** IDs of the members that it has a live connection to; undefined if it does not report them. */
  readonly peers: readonly string[] | undefined
}

/** A new TCP connection from one member's host to the peer port of another. */
export interface PeerPortAttempt {
  readonly from: string
  readonly to: string
  readonly result: 'open' | 'failed' | 'untested'
  /** Empty if it is open. */
  readonly reason: string
}

/**
 * Lists each member that has no live connection to some of its peers, with the names of those peers. Skips
 * members whose connections are unknown.
 */
export const deadLinks = (
  reports: readonly PeerReport[],
): readonly { readonly from: string; readonly to: readonly string[] }[] =>
  reports.flatMap(({ name, peers }) => {
    const to = reports
      .filter(
        (other) => other.name !== name && other.memberId !== '' && peers?.includes(other.memberId) === false,
      )
      .map((other) => other.name)
    return to.length === 0 ? [] : [{ from: name, to }]
  })

export const describeDeadLink = ({ from, to }: ReturnType<typeof deadLinks>[number]): string =>
  `${from} has no outgoing connection to ${to.join(', ')}`

export const DEAD_LINK_ADVICE =
  'search its journal for "dial", then check firewalls and routes to the peer port, and proxy variables in its environment'
