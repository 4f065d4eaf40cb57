/** Checks that a host can bind the addresses at which its member is to listen. */
import { BlockList, isIP } from 'node:net'
import { isLoopbackAddress } from '../../cluster/addresses.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import { canonicalAddress, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { isEveryAddress, socketsIn } from '../../etcd/settings/in-force.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { type HostFinding, when } from '../findings.js'

const ipFamily = (address: string) => (address.includes(':') ? 'ipv6' : 'ipv4')

/** Returns the IP addresses that these settings bind, except loopback and wildcard addresses. */
const addressesBoundBy = (settings: readonly EtcdFlag[]): readonly string[] => {
  const urls = settings.flatMap(({ name, value }) => when(name.startsWith('listen-'), value))
  return [...new Set(socketsIn(urls.join()).map(({ address }) => address))].filter(
    (address) => isIP(address) !== 0 && !isEveryAddress(address) && !isLoopbackAddress(address),
  )
}

/**
 * Returns the addresses in these settings that a host cannot bind; none if its addresses are unknown. An
 * address at which its member is already listening counts as bindable.
 */
export const unbindableAddresses = (host: HostObserved, settings: readonly EtcdFlag[]): readonly string[] => {
  if (host.addresses === undefined) return []
  const running = host.service.activeState === 'active' ? runningSettings(host) : undefined
  const bindable = new BlockList()
  for (const range of [...host.addresses, ...addressesBoundBy(running?.knownFlags ?? [])]) {
    const [address = '', prefix] = range.split('/')
    const bits = ipFamily(address) === 'ipv6' ? 128 : 32
    const length = Number(prefix ?? bits)
    if (isIP(address) !== 0 && Number.isInteger(length) && length >= 0 && length <= bits)
      bindable.addSubnet(address, length, ipFamily(address))
  }
  return addressesBoundBy(settings).filter((address) => !bindable.check(address, ipFamily(address)))
}

/** Returns the host's addresses, except loopback and link-local ones. */
export const routableAddresses = ({ addresses = [] }: HostObserved): readonly string[] =>
  addresses.filter((one) => !one.includes('/') && !isLoopbackAddress(one) && !one.startsWith('fe80:'))

export const unbindableFindings = (
  member: Member,
  host: HostObserved,
  settings: readonly EtcdFlag[],
): readonly HostFinding[] => {
  const missing = unbindableAddresses(host, settings)
  if (missing.length === 0) return []
  const withoutMetrics = settings.filter(({ name }) => name !== 'listen-metrics-urls')
  const isForMetrics = unbindableAddresses(host, withoutMetrics).length === 0
  return [
    {
      kind: 'address-not-on-host',
      problem: `must listen at ${missing.join(' and ')}, which its host does not have (it has ${routableAddresses(host).join(', ') || 'only loopback'})`,
      next:
        missing.includes(canonicalAddress(member.address)) && !isForMetrics
          ? `if NAT maps ${member.address} to that host, write listen= with the address that it maps to; otherwise correct its line in hosts`
          : `correct ${isForMetrics ? 'metrics-urls' : 'listen= or peer= in its line of hosts'}, or give the host that address`,
    },
  ]
}
