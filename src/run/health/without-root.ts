/** `health` for logins that cannot run commands as root. It asks each member's metrics port through sshd. */
import type { Desired } from '../../cluster/desired.js'
import { coversLoopback, METRICS_URL, metricsPorts, metricsUrlAt } from '../../etcd/flags.js'
import { errorSentence, Failure } from '../../failure.js'
import { healthAdvice } from '../../health/advice.js'
import {
  isUnasked,
  judgeByMetrics,
  type MetricsAnswers,
  NO_FORWARDING,
  NO_LISTENER,
  NO_SESSION,
} from '../../health/metrics-port.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { waitHealthy } from '../../observe/health/probe.js'
import { askMemberItself } from '../../observe/health/self-report.js'
import { keptLoopback } from '../../observe/loopback.js'
import { USUAL_PEER_PORT } from '../../plan/locate/places.js'
import { verdictLines } from '../../report/lines.js'
import type { HostSession } from '../../ssh/port.js'
import { formatDuration } from '../../time/format.js'
import { issueCheckedCertificates } from '../client-access.js'
import { makeSite } from '../locate/sites.js'
import type { Run } from '../run.js'
import { commandTimeoutMs, logWarnings, unhealthyFailure } from './check.js'
import { checkLinks } from './peer-links.js'

/** Each look reads all metrics of every member, some hundred kilobytes. */
const LOOK_EVERY_MS = 1000

/**
 * Judges the cluster by its members' metrics ports, and records what that leaves unchecked. Throws Failure if
 * it is not healthy, if no port can be reached, or if an input asks for a check that needs more rights.
 */
export const healthWithoutRoot = async (run: Run, sessions: readonly HostSession[]): Promise<void> => {
  const { desired } = run.inputs
  const metricsUrl = namedMetricsUrl(desired) ?? METRICS_URL
  const sites = sessions.map((session) => ({ ...makeSite(session, desired), metricsUrl }))
  const refusals = sessions.map(({ whyNotRoot }) => errorSentence(whyNotRoot))
  requireNoNeedOfRoot(run, sites, refusals)
  await run.part('Health of every member, by its metrics port', async () => {
    for (const { member, whyNotRoot } of sessions)
      run.ci.info(`${member}: ${whyNotRoot?.facts.what}, so only its metrics port is asked`)
    const ports = new Map(sites.map((site) => [site.member, keptLoopback(site)]))
    const timeoutMs = commandTimeoutMs(desired.health.timeoutMs)
    const askAll = (): Promise<readonly MetricsAnswers[]> =>
      Promise.all(
        desired.members.map(async ({ name, address }) => {
          const port = ports.get(name)
          const answers = port ? await askMemberItself(port.ask, timeoutMs) : UNREACHED
          return { name, endpoint: `${metricsUrl} on ${address}`, ...answers }
        }),
      )
    const verdict = await waitHealthy({
      look: async () => judgeByMetrics(await askAll(), desired.health.maxLatencyMs),
      // Neither a login nor its rights come with time.
      isHopeless: async (seen) => notAsked(seen).length > 0,
      timeoutMs: desired.health.timeoutMs,
      everyMs: LOOK_EVERY_MS,
      signal: run.signal,
      onWaiting: (text) => run.ci.info(`waiting up to ${formatDuration(desired.health.timeoutMs)}: ${text}`),
    }).finally(() => ports.forEach((port) => port.close()))
    run.progress.verdict = verdict
    run.progress.readings = { from: 'metrics', members: [] }
    for (const line of verdictLines(verdict)) run.ci.info(line)
    logWarnings(run, verdict)
    if (!verdict.healthy) throw failureByMetrics(run, verdict, { metricsUrl, refusals })
  })
  await checkLinks(run, sites, { strict: false })
  await issueCheckedCertificates(run, [], { unread: 'the SSH user cannot become root' })
}

const UNREACHED = { report: { ok: false, reason: NO_SESSION }, check: undefined } as const

/** Returns the endpoints of a verdict whose metrics port could not even be tried. */
const notAsked = ({ endpoints }: HealthVerdict): HealthVerdict['endpoints'] =>
  endpoints.filter(({ error }) => isUnasked(error))

/** Returns the first URL in `metrics-urls` that answers on loopback without TLS, as it is asked there. */
const namedMetricsUrl = ({ etcd }: Desired): string | undefined => {
  const ports = metricsPorts(etcd)
  const [port] = (etcd.metricsUrls ?? []).flatMap((url) => ports.filter((one) => coversLoopback(url, one)))
  return port === undefined ? undefined : metricsUrlAt(port)
}

/**
 * Throws Failure if an input asks for a check that the metrics port cannot do, or if the inputs may mean a
 * second cluster on the hosts, whose port only its unit would tell.
 */
const requireNoNeedOfRoot = (
  { inputs: { desired } }: Run,
  sites: readonly Site[],
  refusals: readonly string[],
): void => {
  const { health, maxSnapshotAgeMs, etcd } = desired
  const inputs = Object.entries({
    'commit-probe': health.commitProbe > 0,
    'expect-cluster-id': health.expectClusterId !== '',
    'max-snapshot-age': maxSnapshotAgeMs !== undefined,
  }).flatMap(([input, isSet]) => (isSet ? input : []))
  const mayBeSecond =
    etcd.peerPort !== USUAL_PEER_PORT || sites.some(({ layout }) => layout.serviceName !== 'etcd')
  const obstacles = [
    ...inputs.map((input) => ({
      why: `the metrics port cannot answer ${input}`,
      next: `leave out ${input}`,
    })),
    ...(mayBeSecond && namedMetricsUrl(desired) === undefined
      ? [
          {
            why: `peer-port or service-name may mean a second cluster on these hosts, and ${METRICS_URL} may be another's`,
            next: 'leave out both if that URL is in --listen-metrics-urls of this cluster, and otherwise set metrics-urls to its URL on 127.0.0.1',
          },
        ]
      : []),
  ]
  if (obstacles.length === 0) return
  throw new Failure({
    what: 'this check cannot be done without root',
    why: obstacles.map(({ why }) => why).join('; '),
    next: `${obstacles.map(({ next }) => next).join(' and ')}, or use a login that becomes root`,
    each: refusals,
    kinds: ['needs-root'],
  })
}

/** Returns the failure for a verdict that is not healthy. It blames no member that could not be asked. */
const failureByMetrics = (
  run: Run,
  verdict: HealthVerdict,
  { metricsUrl, refusals }: { readonly metricsUrl: string; readonly refusals: readonly string[] },
): Failure => {
  const failure = unhealthyFailure(run, verdict)
  const unasked = notAsked(verdict)
  const { host } = new URL(metricsUrl)
  if (unasked.some(({ error }) => error !== NO_LISTENER)) {
    const isForbidden = unasked.some(({ error }) => error === NO_FORWARDING)
    return failure.withFacts({
      what: 'the health of the cluster cannot be judged',
      state: `${verdict.endpoints.length - unasked.length} of ${verdict.endpoints.length} members could be asked`,
      next: isForbidden
        ? `let the login forward to ${host} (AllowTcpForwarding and PermitOpen in sshd_config, port-forwarding and permitopen="${host}" in authorized_keys), or let it become root`
        : 'look at the hosts named here: without root, a member can be asked only on its own host',
      ...(isForbidden && { each: refusals }),
      kinds: [isForbidden ? 'no-forwarding' : 'down'],
    })
  }
  if (verdict.endpoints.some(({ memberId }) => memberId !== '')) return failure
  const advice = healthAdvice(verdict, { askedFrom: 'hosts' })
  return failure.withFacts({
    what: `the cluster is stopped, or serves no metrics at ${metricsUrl}`,
    state: 'its health cannot be judged',
    next: `${advice}; if they run, set metrics-urls to the URL on 127.0.0.1 in their --listen-metrics-urls, add one by a deploy with metrics-urls: ${METRICS_URL}, or use a login that becomes root`,
    each: refusals,
  })
}
