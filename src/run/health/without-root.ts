/** `health` for logins that cannot become root. It queries each member's metrics port through sshd. */
import { DEFAULT_PEER_PORT } from '../../cluster/paths.js'
import { type RunSettings, withLayouts } from '../../cluster/request.js'
import { coversLoopback, METRICS_URL, metricsPorts, metricsUrlAt } from '../../etcd/flags/flags.js'
import { Failure, failureText, listOfProblems, type ProblemList } from '../../failure.js'
import { healthAdvice } from '../../health/advice.js'
import { isPortInaccessible, NO_FORWARDING, NO_METRICS_PORTS } from '../../health/metrics-port.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { NoCommandsFailure } from '../../ssh/session.js'
import { issueCheckedCertificates } from '../certificates/auth-reading.js'
import { makeSite } from '../locate/sites.js'
import type { Run } from '../run.js'
import { requireHealthy } from './check.js'
import { hostRoute, type Logins } from './host-routes.js'
import { metricsPortCollector } from './metrics-port-collector.js'

/**
 * Evaluates the cluster by its members' metrics ports, and records what that leaves unchecked. Throws Failure
 * if the cluster is not healthy, if no port can be reached, or if an input asks for a check that needs more
 * permissions.
 */
export const healthWithoutRoot = async (run: Run, logins: Logins): Promise<void> => {
  const { sessions } = logins
  const { desired } = run
  const metricsUrl = namedMetricsUrl(desired) ?? METRICS_URL
  const sites = sessions.map((session) => makeSite(session, withLayouts(desired)))
  const refusals = listOfProblems(
    sessions.flatMap(({ member, whyNotRoot }) =>
      whyNotRoot
        ? {
            where: whyNotRoot.facts.where ?? member,
            // A login without commands is recommended here, so omit the advice to give it a shell.
            what: failureText({
              ...whyNotRoot.facts,
              where: undefined,
              ...(whyNotRoot instanceof NoCommandsFailure && { next: undefined }),
            }),
          }
        : [],
    ),
  )
  requireCheckableWithoutRoot(run, sites, refusals)
  for (const { member, whyNotRoot } of sessions)
    run.ci.info(`${member}: ${whyNotRoot?.facts.what}, so only its metrics port is queried`)
  const hosts = desired.members.map((member) => hostRoute(member, logins))
  const collector = metricsPortCollector(run, hosts, metricsUrl)
  run.progress.statusDetails = { from: 'metrics', members: [] }
  try {
    await requireHealthy(run, collector)
  } catch (error) {
    const { verdict } = run.progress
    throw verdict && error instanceof Failure
      ? rewordForMetricsCheck(error, verdict, { metricsUrl, refusals })
      : error
  } finally {
    collector.close()
    await Promise.all(hosts.map((host) => host.close()))
  }
  await issueCheckedCertificates(run, [], { unread: 'the SSH user cannot become root' })
}

const unqueriedEndpoints = ({ endpoints }: HealthVerdict): HealthVerdict['endpoints'] =>
  endpoints.filter(({ error }) => isPortInaccessible(error))

/** Returns the loopback URL for the first entry of `metrics-urls` that listens on loopback without TLS. */
const namedMetricsUrl = ({ etcd }: RunSettings): string | undefined => {
  const ports = metricsPorts(etcd)
  const [port] = (etcd.metricsUrls ?? []).flatMap((url) => ports.filter((one) => coversLoopback(url, one)))
  return port === undefined ? undefined : metricsUrlAt(port)
}

/**
 * Throws Failure if an input requests a check that the metrics port cannot do, or if the inputs may select a
 * second cluster on the hosts, whose metrics port is only known from its unit.
 */
const requireCheckableWithoutRoot = (
  { desired }: Run,
  sites: readonly Site[],
  refusals: ProblemList,
): void => {
  const { health, maxSnapshotAgeMs, etcd } = desired
  const inputs = Object.entries({
    'commit-probe': health.commitProbe > 0,
    'expect-cluster-id': health.expectClusterId !== '',
    'max-snapshot-age': maxSnapshotAgeMs !== undefined,
  }).flatMap(([input, isSet]) => (isSet ? input : []))
  const mayBeSecondCluster =
    etcd.peerPort !== DEFAULT_PEER_PORT || sites.some(({ layout }) => layout.serviceName !== 'etcd')
  const obstacles = [
    ...inputs.map((input) => ({
      why: `the metrics port cannot answer ${input}`,
      next: input === 'expect-cluster-id' ? `set ${input} to none for this check` : `leave out ${input}`,
    })),
    ...(mayBeSecondCluster && namedMetricsUrl(desired) === undefined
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
    ...refusals,
    kinds: ['needs-root'],
  })
}

/** Rewords a failure so that it does not blame members that could not be queried. */
const rewordForMetricsCheck = (
  failure: Failure,
  verdict: HealthVerdict,
  { metricsUrl, refusals }: { readonly metricsUrl: string; readonly refusals: ProblemList },
): Failure => {
  const unqueried = unqueriedEndpoints(verdict)
  const { host } = new URL(metricsUrl)
  if (unqueried.some(({ error }) => error !== NO_METRICS_PORTS)) {
    const isForbidden = unqueried.some(({ error }) => error === NO_FORWARDING)
    return failure.withFacts({
      what: 'the health of the cluster cannot be checked',
      state: `${verdict.endpoints.length - unqueried.length} of ${verdict.endpoints.length} members could be queried`,
      next: isForbidden
        ? `let the login forward to ${host} (AllowTcpForwarding and PermitOpen in sshd_config, port-forwarding and permitopen="${host}" in authorized_keys), or let it become root`
        : 'check the hosts named here: without root, a member can be queried only on its own host',
      ...(isForbidden && { ...refusals, kinds: ['no-forwarding'] }),
    })
  }
  if (verdict.endpoints.some(({ memberId }) => memberId !== '')) return failure
  const advice = healthAdvice(verdict, { queriedFrom: 'hosts' })
  return failure.withFacts({
    what: `the cluster is stopped, or serves no metrics at ${metricsUrl}`,
    state: 'its health cannot be checked',
    next: `${advice}; if they run, set metrics-urls to the URL on 127.0.0.1 in their --listen-metrics-urls, add one by a deploy with metrics-urls: ${METRICS_URL}, or use a login that becomes root`,
    ...refusals,
  })
}
