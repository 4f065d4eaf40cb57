import { Agent as HttpAgent } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import type { HealthVerdict, EndpointHealth } from '../cluster/health.js'
import type { Observed } from '../cluster/observed.js'
import { type AtOdds, atOddsOf } from '../cluster/raft-members.js'
import { deadLinks, type PeersTold } from '../cluster/verdict.js'
import { type EtcdctlAccess, type RunEtcdctl, agreementMs, requestMsOf } from '../etcd/etcdctl.js'
import { Failure } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { accessOf } from '../observe/cluster.js'
import { commitProbe, type CommitProbe } from '../observe/commit-probe.js'
import { comparedIn } from '../observe/data.js'
import { memberAgent, memberSessions } from '../observe/gateway.js'
import { activePeersOf } from '../observe/loopback.js'
import { askRaftMembers } from '../observe/raft-members.js'
import { type ReadyPlan, touchesMembers } from '../plan/plan.js'
import { commitLines } from '../report/lines.js'
import type { HostSession } from '../ssh/port.js'
import { pause } from '../time/abort.js'
import { formatDuration } from '../time/format.js'
import { clientTls, readMemberCas } from './client-tls.js'
import type { Run } from './run.js'
import { noteCertificateDays, readCertificates, gateOnHealth, probeFromHosts } from './verdict.js'

/** Asks the hosts which members' raft is at odds with the member list. Never rejects: whoever does not tell is down, which is told elsewhere. */
export const atOddsOn =
  ({ inputs: { desired } }: Run, sessions: readonly HostSession[]) =>
  async ({ endpoints, members }: HealthVerdict): Promise<readonly AtOdds[]> => {
    // Without a quorum nobody tells the member list.
    if (members.length === 0) return []
    const told = await Promise.all(
      endpoints.map(async ({ name, version }) => {
        const session = sessions.find(({ member }) => member === name)
        const seen =
          session && (await askRaftMembers(session, desired.layout, version).catch(() => undefined))
        return atOddsOf(name, seen, members)
      }),
    )
    return told.filter((of) => of !== undefined)
  }

/**
 * Where `commit-probe` asks for it, writes real keys through every member that can be reached, and notes how long they took. `requestMs`: how long
 * etcd works on a request before it gives up (`requestMsOf`).
 */
export const probeCommits = async (
  run: Run,
  sessions: readonly HostSession[],
  requestMs: number,
): Promise<void> => {
  const { desired } = run.inputs
  if (desired.health.commitProbe === 0) return
  const tls = await clientTls(run, await readMemberCas(run, sessions))
  const targets = memberSessions(desired, sessions).map(({ member, session }): Target => {
    const { name, clientUrl } = member
    const agent = tls && memberAgent(session, member, tls)
    const fallback = { run: etcdctlOn(session), access: accessOf(desired, clientUrl, agreementMs(requestMs)) }
    return { name, endpoint: clientUrl, agent, fallback, requestMs }
  })
  await measure(run, targets)
}

export interface RunnerEtcdctl {
  readonly run: RunEtcdctl
  readonly accessTo: (endpoint: string) => EtcdctlAccess
}

/** The same straight from the runner, through every one of `endpoints`, with `client-cert`. */
export const probeCommitsFromRunner = async (run: Run, etcdctl: RunnerEtcdctl): Promise<void> => {
  const { desired, secrets } = run.inputs
  if (desired.health.commitProbe === 0) return
  const tls = { ca: desired.certificates.caPem, cert: secrets.clientCert, key: secrets.clientKey }
  const nameOf = (endpoint: string): string =>
    run.progress.verdict?.endpoints.find((seen) => seen.endpoint === endpoint)?.name ?? ''
  const targets = desired.endpoints.map((endpoint) => ({
    name: nameOf(endpoint),
    endpoint,
    agent: endpoint.startsWith('https:')
      ? new HttpsAgent({ keepAlive: true, ...tls })
      : new HttpAgent({ keepAlive: true }),
    fallback: { run: etcdctl.run, access: etcdctl.accessTo(endpoint) },
  }))
  await measure(run, targets)
}

type Target = Omit<CommitProbe, 'count'>

const measure = (run: Run, targets: readonly Target[]): Promise<void> =>
  run.part('Commit latency of every endpoint', async () => {
    const count = run.inputs.desired.health.commitProbe
    const latencies = []
    // One member after the other: side by side they would measure each other.
    for (const target of targets) {
      const latency = await commitProbe({ ...target, count, signal: run.signal })
      if (latency.method === 'etcdctl') {
        run.ci.info(
          `${target.name || target.endpoint}: measured with etcdctl, including its startup time: ${latency.reason}`,
        )
      }
      latencies.push(latency)
    }
    run.progress.commitLatencies = latencies
    for (const line of commitLines(latencies)) run.ci.info(line)
  })

const METRICS_MS = 3000
const LOOK_EVERY_MS = 250
/** A member that was started a moment ago needs some time, and a link that is lost in silence some to be known as lost. */
const PATIENCE_MS = 5000

/**
 * Does every member have live connections of its own to all others? To be asked where the cluster is known to be healthy: it may be, with
 * members that reach each other through a third one only, and then loses its quorum with that one. `strict`: after a change, where it throws
 * Failure if they are not up within `health-timeout`; else they are warned of. A member that does not tell is said, and not waited for.
 * `first`: what they told already (see peersTold).
 */
export const checkLinks = async (
  run: Run,
  sessions: readonly HostSession[],
  { strict, first }: { readonly strict: boolean; readonly first?: Promise<readonly PeersTold[]> | undefined },
): Promise<void> => {
  const endpoints = run.progress.verdict?.endpoints ?? []
  if (endpoints.length < 2) return
  const { timeoutMs } = run.inputs.desired.health
  const end = performance.now() + (strict ? timeoutMs : Math.min(timeoutMs, PATIENCE_MS))
  let peers = await (first ?? peersTold(endpoints, sessions))
  while (deadLinks(peers).length > 0 && performance.now() + LOOK_EVERY_MS <= end) {
    await pause(LOOK_EVERY_MS, run.signal)
    peers = await peersTold(endpoints, sessions)
  }
  conclude(run, peers, strict)
}

/** What each member tells of its links; never rejects. */
export const peersTold = (
  endpoints: readonly EndpointHealth[],
  sessions: readonly HostSession[],
): Promise<readonly PeersTold[]> =>
  Promise.all(
    endpoints.map(async ({ name, memberId }) => {
      const session = sessions.find(({ member }) => member === name)
      return { name, memberId, peers: session && (await activePeersOf(session, METRICS_MS)) }
    }),
  )

const conclude = (run: Run, told: readonly PeersTold[], strict: boolean): void => {
  const silent = told.filter(({ peers }) => peers === undefined).map(({ name }) => name)
  if (silent.length > 0) {
    run.ci.info(
      `cannot check whether ${silent.join(', ')} can open connections to the other members: no metrics at port 2381`,
    )
  }
  const dead = deadLinks(told)
  if (dead.length === 0) return
  const clauses = dead.map(({ from, to }) => `${from} has no live connection of its own to ${to.join(', ')}`)
  const next =
    'search its journal for "dial", then check firewalls and routes to the peer port, and proxy variables in its environment'
  if (!strict) {
    for (const clause of clauses) run.ci.warning(`${clause}: ${next}`)
    return
  }
  throw new Failure({
    what: `not every member can reach every other one after ${formatDuration(run.inputs.desired.health.timeoutMs)}`,
    why: clauses.join('; '),
    state: 'every endpoint is healthy, but some will not be if another member goes down',
    next,
    member: dead[0]?.from,
  })
}

export interface Ended {
  readonly plan: ReadyPlan
  readonly observed: Observed
  readonly sessions: readonly HostSession[]
}

/** How a deploy ends: with the verdict, which is a stage wherever something is done, and with what is only told. */
export const endOf = (run: Run, { plan, observed, sessions: all }: Ended) => {
  const sessions = all.filter(({ member }) => run.inputs.desired.members.some(({ name }) => name === member))
  // Asked beside what is still looked at: both take a while, and neither depends on it.
  let told: ReturnType<typeof peersTold> | undefined
  let certificates: ReturnType<typeof readCertificates> | undefined
  /** Throws Failure where the cluster is not healthy, or its members do not reach each other. */
  const verify = async (): Promise<void> => {
    await gateOnHealth(run, probeFromHosts(run, sessions), {
      atOdds: atOddsOn(run, sessions),
      compared: plan.stages.length === 0 ? comparedIn(observed) : undefined,
      meanwhile: ({ endpoints }) => {
        if (plan.stages.length === 0) return
        told = peersTold(endpoints, sessions)
        certificates = readCertificates(run, sessions)
        // Whoever waits for it is told; where the verdict fails, nobody does.
        certificates.catch(() => undefined)
      },
    })
    // Where no member was started or given another pair, the plan has warned of them.
    if (touchesMembers(plan)) await checkLinks(run, sessions, { strict: true, first: told })
  }
  const close = async (): Promise<void> => {
    if (plan.stages.length === 0) await verify()
    noteCertificateDays(
      run,
      (await certificates) ??
        observed.hosts.map(({ files }) => ({
          certificate: files.serverCertificate?.text ?? '',
          ca: files.ca?.text ?? '',
        })),
    )
    await probeCommits(run, sessions, requestMsOf(run.inputs.desired, observed.hosts))
  }
  return { verify, close }
}
