/** Makes the only member of an adopted cluster reachable for new peers. */
import { bindAddresses, withAddress } from '../../cluster/addresses.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { isIpAddress, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { when } from '../findings.js'
import { isLocalUrl } from '../locate/choose-cluster.js'
import { hostOf } from '../state/hosts.js'

/**
 * Returns the flags that make a cluster's only member reachable for peers. Returns undefined unless the
 * member is adopted and advertises only loopback to peers, as etcd does by default.
 */
export const flagsForPeers = (member: Member, host: HostObserved): readonly EtcdFlag[] | undefined => {
  const { peerUrl, address, peer = address } = member
  const settings =
    !policyOn(host).setsAddresses && host.environment?.process && !isLocalUrl(peerUrl)
      ? runningSettings(host)
      : undefined
  if (settings === undefined || settings.configFile?.isRead === false) return undefined
  if (!settings.urls('initial-advertise-peer-urls').every(isLocalUrl)) return undefined
  const listening = settings.urls('listen-peer-urls')
  // etcd listens only at IP addresses.
  const listenUrl = isIpAddress(peer) ? peerUrl : withAddress(peerUrl, bindAddresses(member).peer[0]!)
  const isOpen = listening.some(
    (url) => url === listenUrl || url.includes('//0.0.0.0:') || url.includes('//[::]:'),
  )
  return [
    { name: 'initial-advertise-peer-urls', value: peerUrl },
    ...when(!isOpen, { name: 'listen-peer-urls', value: listenUrl }),
  ]
}

/** Checks whether `members` is a single member that other hosts can reach only after a restart. */
export const isLoneMemberUnreachable = (members: readonly Member[], observed: Observed): boolean =>
  members.length === 1 && members.every((member) => flagsForPeers(member, hostOf(observed, member)))
