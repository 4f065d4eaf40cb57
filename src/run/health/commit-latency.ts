import { portOf } from '../../cluster/member.js'
import { type RunEtcdctl, consensusTimeoutMs } from '../../etcd/api/etcdctl.js'
import { etcdctlOn } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'
import { etcdLoginOf } from '../../inputs/etcd-login.js'
import { memberAgent, memberSites } from '../../observe/gateway.js'
import { measureCommitLatency, type CommitProbe } from '../../observe/health/commit-probe.js'
import { timeWriteOnHost } from '../../observe/health/time-write.js'
import { commitLatencyLines } from '../../report/lines.js'
import { connectToEndpoint, endpointAgent } from '../../runner/endpoint-connection.js'
import { openForwardedTls } from '../../ssh/forward.js'
import { clientTls, endpointTls, readMemberCas } from '../certificates/client-tls.js'
import type { Run } from '../run.js'

/**
 * Measures real writes through every reachable member, if `commit-probe` is set. `requestMs` is etcd's own
 * request timeout.
 */
export const probeCommits = async (run: Run, sites: readonly Site[], requestMs: number): Promise<void> => {
  const { desired } = run
  if (desired.health.commitProbe === 0) return
  const tls = await clientTls(run, await readMemberCas(sites), sites)
  const targets = memberSites(desired, sites).map(({ member, site }): ProbeTarget => {
    const { name, clientUrl } = member
    const gateway = tls && {
      agent: memberAgent(site, member, tls),
      connect: () => openForwardedTls(site, member.address, portOf(clientUrl), tls),
    }
    const access = { endpoint: clientUrl, commandTimeoutMs: consensusTimeoutMs(requestMs) }
    const timeWrite = (key: string, lease: string) => timeWriteOnHost(site, access, key, lease)
    const fallback = { run: etcdctlOn(site), access, timeWrite }
    return { name, endpoint: clientUrl, gateway, fallback, requestMs }
  })
  await measureCommits(run, targets)
}

/** Measures real writes from the runner through each of `endpoints`, if `commit-probe` is set. */
export const probeCommitsFromRunner = async (run: Run, etcdctl: RunEtcdctl): Promise<void> => {
  const { desired } = run
  if (desired.health.commitProbe === 0) return
  const tls = endpointTls(run.inputs)
  const nameOf = (endpoint: string): string =>
    run.progress.verdict?.endpoints.find((seen) => seen.endpoint === endpoint)?.name ?? ''
  const targets = desired.endpoints.map((endpoint) => ({
    name: nameOf(endpoint),
    endpoint,
    gateway: {
      agent: endpointAgent(endpoint, tls),
      connect: () => connectToEndpoint(endpoint, tls),
    },
    fallback: { run: etcdctl, access: { endpoint } },
  }))
  await measureCommits(run, targets)
}

type ProbeTarget = Omit<CommitProbe, 'count'>

const measureCommits = (run: Run, targets: readonly ProbeTarget[]): Promise<void> =>
  run.group('Commit latency of every endpoint', async () => {
    const count = run.desired.health.commitProbe
    const latencies = []
    // Members are measured in turn, because parallel probes would slow each other down.
    for (const target of targets) {
      const latency = await measureCommitLatency({
        ...target,
        login: etcdLoginOf(run.inputs),
        count,
        signal: run.signal,
      })
      if (latency.method === 'etcdctl') {
        run.ci.info(
          `${target.name || target.endpoint}: measured with etcdctl, ${latency.isUpperBound ? 'including' : 'without'} its startup time: ${latency.reason}`,
        )
      }
      latencies.push(latency)
    }
    run.progress.commitLatencies = latencies
    for (const line of commitLatencyLines(latencies)) run.ci.info(line)
  })
