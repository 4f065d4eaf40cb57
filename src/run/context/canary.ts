/** Starts the canary of a run, in the best way that its cluster allows. */
import {
  canaryInterval,
  startCanary,
  type Canary,
  type CanaryStart,
  type CanaryEndpoint,
} from '../../apply/canary.js'
import type { Member } from '../../cluster/member.js'
import { gatewayIsOff } from '../../etcd/flags/flags.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'
import { gatewayWriter, memberAgent, type MemberSite, memberSites } from '../../observe/gateway.js'
import { etcdctlWriter } from '../../observe/health/commit-probe.js'
import type { ForwardedTls } from '../../ssh/forward.js'
import type { Run } from '../run.js'

/** etcdctl starts a process on a host for each write, so it writes less often and gets more time. */
const BY_ETCDCTL = { everyMs: 500, tryMs: 5000 } as const
const ETCDCTL_TIMEOUT_MS = 2000

/**
 * Starts the canary, which keeps writing a key through every member to measure pauses in writes. `places`
 * adds the old addresses of members that will move. The sessions must survive a cancel, so that the key can
 * be removed. If the canary cannot write, returns a sentence that says why.
 */
export const beginCanary = async (
  run: Run,
  sites: readonly Site[],
  tls: ForwardedTls | undefined,
  places: readonly Member[],
): Promise<Canary | string | undefined> => {
  const members = [...memberSites({ members: places }, sites), ...memberSites(run.inputs.desired, sites)]
  if (members.length === 0) return undefined
  const first: CanaryStart = gatewayIsOff(run.inputs.desired)
    ? { kind: 'unusable', reason: 'the inputs disable the JSON gateway' }
    : await startGatewayCanary(members, tls, canaryInterval(run.inputs.desired))
  if (first.kind !== 'unusable') return canaryOrReason(first)
  run.ci.info(
    `The write probe uses etcdctl on the hosts, ${1000 / BY_ETCDCTL.everyMs} times a second at most, so its gaps are coarse: ${first.reason}`,
  )
  return canaryOrReason(await startEtcdctlCanary(members))
}

const startGatewayCanary = async (
  members: readonly MemberSite[],
  tls: ForwardedTls | undefined,
  everyMs: number,
): Promise<CanaryStart> => {
  if (!tls)
    return {
      kind: 'unusable',
      reason: 'this machine has no client certificate that every member accepts',
    }
  const endpoints = members.map(({ member, site }): CanaryEndpoint => {
    const agent = memberAgent(site, member, tls)
    return {
      member: member.name,
      writer: gatewayWriter(agent, member.clientUrl, undefined, site.login),
      ping: site.ping,
      close: () => agent.destroy(),
    }
  })
  return startCanary({ endpoints, everyMs })
}

const startEtcdctlCanary = (members: readonly MemberSite[]): Promise<CanaryStart> => {
  const endpoints = members.map(({ member, site }): CanaryEndpoint => {
    const access = { endpoint: member.clientUrl, commandTimeoutMs: ETCDCTL_TIMEOUT_MS }
    return {
      member: member.name,
      writer: etcdctlWriter({ run: etcdctlOn(site), access }),
      ping: site.ping,
      close: () => {},
    }
  })
  return startCanary({ endpoints, ...BY_ETCDCTL })
}

const canaryOrReason = (start: CanaryStart): Canary | string => {
  if (start.kind === 'running') return start.canary
  return start.kind === 'denied'
    ? `No write probe: authentication is on and does not let it write (${start.reason}), so the write gap is not measured.`
    : `No write probe, so the write gap is not measured: ${start.reason}`
}
