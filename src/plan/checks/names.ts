import { peerAddressOf } from '../../cluster/addresses.js'
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'

/** Reports each name of a new or moving member once, with the hosts that cannot resolve it. */
export const unresolvedNameFindings = (
  { members }: Desired,
  { unresolvedNames = [] }: Observed,
): readonly Finding[] =>
  members.flatMap((member) =>
    [...new Set([member.address, peerAddressOf(member)])].flatMap((name) => {
      const failed = unresolvedNames.filter((lookup) => lookup.name === name)
      const hosts = failed.map(
        (lookup) => `${lookup.member}${lookup.timedOut ? ' (the lookup timed out)' : ''}`,
      )
      const ifAlias = name === member.address ? `; for an SSH alias, write "ADDRESS ssh=${name}"` : ''
      return when(failed.length > 0, {
        kind: 'name-unresolved',
        about: aboutMembers(member.name),
        problem: `would advertise the name ${name}, which does not resolve on ${hosts.join(', ')}`,
        next: `add the name to DNS or to /etc/hosts on every host, or use an IP address in hosts${ifAlias}`,
      })
    }),
  )
