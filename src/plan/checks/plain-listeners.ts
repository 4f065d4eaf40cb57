/**
 * etcd listens only at IP addresses, so a member that `hosts` gives by a name may have to listen on all
 * interfaces. Without TLS, that could open its data to the internet, so the user must have asked for it.
 */
import { EVERY_ADDRESS } from '../../cluster/addresses.js'
import { type Desired, type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { inheritedSettingsOf, memberFlags } from '../../etcd/flags/flags.js'
import { isEveryAddress, socketsIn } from '../../etcd/settings/in-force.js'
import { type HostFinding, when } from '../findings.js'

const plainWildcardPorts = (urls = ''): readonly number[] =>
  socketsIn(urls).flatMap(({ isPlain, address, port }) => when(isPlain && isEveryAddress(address), port))

/**
 * Reports the listeners in `flags` that are on all interfaces without TLS, unless the member's line has
 * `listen=0.0.0.0`, or the user's settings from which `flags` are derived have such a listener too.
 */
export const plainWildcardFindings = (
  member: Member,
  flags: readonly EtcdFlag[],
  derivedFrom: readonly EtcdFlag[],
): readonly HostFinding[] => {
  const opened = flags.filter(
    ({ name, value }) =>
      name.startsWith('listen-') &&
      plainWildcardPorts(value).length > plainWildcardPorts(lastFlag(derivedFrom, name)).length,
  )
  if (opened.length === 0 || member.listen?.includes(EVERY_ADDRESS)) return []
  const ports = opened.flatMap(({ value }) => plainWildcardPorts(value))
  return [
    {
      kind: 'flag-unsafe',
      problem: `would listen without TLS on all interfaces (${ports.length === 1 ? 'port' : 'ports'} ${ports.join(' and ')}), because hosts gives it by a name, and etcd listens only at IP addresses`,
      next: opened.every(({ name }) => name === 'listen-peer-urls')
        ? 'write peer= with its private IP address in its line of hosts'
        : `write listen= with its private IP address in its line of hosts; or, if a firewall guards it, listen=${EVERY_ADDRESS}`,
    },
  ]
}

/** In etcd-deploy's layout, only the URLs that a member inherits from another tool's unit can lack TLS. */
export const inheritedListenerFindings = (desired: Desired, member: Member): readonly HostFinding[] => {
  const templates = inheritedSettingsOf(desired, member)?.urls ?? []
  if (templates.length === 0) return []
  const flags = memberFlags(desired, member).filter(({ name }) => lastFlag(templates, name) !== undefined)
  return plainWildcardFindings(member, flags, templates)
}
