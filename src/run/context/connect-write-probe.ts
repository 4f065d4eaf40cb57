/** Connects the write probe to the members: through the JSON gateway if possible, or else with etcdctl. */
import {
  writeProbeInterval,
  startWriteProbe,
  type WriteProbe,
  type WriteProbeStart,
  type ProbeEndpoint,
} from '../../apply/write-probe.js'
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
 * Starts the write probe, which keeps writing a key through the members to measure write gaps.
 * `atOldAddresses` adds the old addresses of members that will move. The sessions must survive a cancel, so
 * that the key can be removed. If the probe cannot write, returns a sentence that says why.
 */
export const connectWriteProbe = async (
  run: Run,
  sites: readonly Site[],
  tls: ForwardedTls | undefined,
  atOldAddresses: readonly Member[],
): Promise<WriteProbe | string | undefined> => {
  const members = [...memberSites({ members: atOldAddresses }, sites), ...memberSites(run.desired, sites)]
  if (members.length === 0) return undefined
  const first: WriteProbeStart = gatewayIsOff(run.desired)
    ? { kind: 'unusable', reason: 'the inputs disable the JSON gateway' }
    : await startGatewayProbe(members, tls, writeProbeInterval(run.desired))
  if (first.kind !== 'unusable') return probeOrReason(first)
  run.ci.info(
    `The write probe uses etcdctl on the hosts, ${1000 / BY_ETCDCTL.everyMs} times a second at most, so its gaps are coarse: ${first.reason}`,
  )
  return probeOrReason(await startEtcdctlProbe(members))
}

const startGatewayProbe = async (
  members: readonly MemberSite[],
  tls: ForwardedTls | undefined,
  everyMs: number,
): Promise<WriteProbeStart> => {
  if (!tls)
    return { kind: 'unusable', reason: 'this machine has no client certificate that every member accepts' }
  const endpoints = members.map(({ member, site }): ProbeEndpoint => {
    const agent = memberAgent(site, member, tls)
    return {
      member: member.name,
      writer: gatewayWriter(agent, member.clientUrl, undefined, site.login),
      ping: site.ping,
      close: () => agent.destroy(),
    }
  })
  return startWriteProbe({ endpoints, everyMs })
}

const startEtcdctlProbe = (members: readonly MemberSite[]): Promise<WriteProbeStart> => {
  const endpoints = members.map(({ member, site }): ProbeEndpoint => {
    const access = { endpoint: member.clientUrl, commandTimeoutMs: ETCDCTL_TIMEOUT_MS }
    return {
      member: member.name,
      writer: etcdctlWriter({ run: etcdctlOn(site), access }),
      ping: site.ping,
      close: () => {},
    }
  })
  return startWriteProbe({ endpoints, ...BY_ETCDCTL })
}

const probeOrReason = (start: WriteProbeStart): WriteProbe | string => {
  if (start.kind === 'running') return start.writeProbe
  return start.kind === 'denied'
    ? `No write probe: authentication is on and does not let it write (${start.reason}), so the write gap is not measured.`
    : `No write probe, so the write gap is not measured: ${start.reason}`
}
