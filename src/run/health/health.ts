import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { certificateDaysLeft, noteCertificateDays, withExpiryAdvice } from '../certificate-expiry.js'
import { clientAccessFromRunner, issueCheckedCertificates, startClientAccess } from '../client-access.js'
import { raftMembershipCheck } from '../final-checks.js'
import { type Run, runFor } from '../run.js'
import { withRunnerTools } from '../runner-tools.js'
import { withLocatedMembers } from '../sessions.js'
import { checkSnapshotAge, findNewestSnapshot, startSnapshotLists } from '../snapshots.js'
import { unfinishedRestoreWarning } from '../unfinished-restore.js'
import { gateOnHealth, probeFromHosts } from './check.js'
import { probeCommitsFromRunner, probeCommits } from './commit-latency.js'
import { warnOfLeaderChanges } from './leader-changes.js'
import { withLostQuorumAdvice } from './lost-quorum.js'
import { checkLinks, readPeerLinks } from './peer-links.js'
import { inspectRunningMembers } from './running-members.js'
import { isClusterStopped } from './stopped.js'
import { healthWithoutRoot } from './without-root.js'

/**
 * Checks the health of `endpoints` with etcdctl on the runner, and logs in to no host. Measures writes if
 * `commit-probe` is set, and issues `client-certificates`. Throws Failure if the cluster is not healthy.
 */
export const healthFromRunner = (run: Run): Promise<void> =>
  withRunnerTools(run, async (tools) => {
    const { etcdctl, served } = tools
    const endpoints = run.inputs.desired.endpoints.map((endpoint) => ({ endpoint, name: '' }))
    await gateOnHealth(run, { endpoints, from: [etcdctl], mayLackRights: true }).finally(async () => {
      const members = (await served).map((pems, index) => ({
        of: endpoints[index]!.endpoint,
        certificateDaysLeft: certificateDaysLeft([pems], run.startedAt),
      }))
      run.progress.readings = { from: 'endpoints', members }
    })
    await probeCommitsFromRunner(run, etcdctl)
    await issueCheckedCertificates(run, [], await clientAccessFromRunner(run, tools))
  })

/**
 * Runs the operation `health`: checks every endpoint, and throws Failure unless the whole cluster is healthy.
 * It changes no host, but if the inputs ask for that, it measures writes, checks the age of snapshots and
 * issues client certificates.
 */
export const health = (asked: Run): Promise<void> =>
  asked.inputs.desired.endpoints.length > 0
    ? healthFromRunner(asked)
    : withLocatedMembers(asked, healthFromHosts, (sessions) => healthWithoutRoot(asked, sessions))

/** Runs the operation `status`: `health` with one look, whatever `health-timeout` says. */
export const healthWithoutWaiting = (run: Run): Promise<void> => {
  const { desired } = run.inputs
  return health(runFor(run, { ...desired, health: { ...desired.health, timeoutMs: 0 } }))
}

/** Checks the health with etcdctl on the hosts, as root. Throws Failure if the cluster is not healthy. */
const healthFromHosts = async (run: Run, sites: readonly Site[]): Promise<void> => {
  const running = inspectRunningMembers(run, sites)
  const unfinished = running.then(({ mayBeRestoring }) =>
    mayBeRestoring ? unfinishedRestoreWarning(sites) : undefined,
  )
  const lists = startSnapshotLists(run, sites)
  const clientAccess = startClientAccess(run, sites)
  let first: ReturnType<typeof readPeerLinks> | undefined
  const whileComparing = ({ endpoints }: HealthVerdict): void => {
    first = readPeerLinks(endpoints, sites)
  }
  await withLostQuorumAdvice(run, sites, () =>
    gateOnHealth(run, probeFromHosts(run, sites), {
      whileComparing,
      isStopped: () => isClusterStopped(run, sites),
      checkRaft: raftMembershipCheck(sites),
    }).finally(async () => {
      const { certificates, readings: members } = await running
      noteCertificateDays(run, certificates)
      run.progress.readings = { from: 'hosts', members, snapshots: await findNewestSnapshot(run, lists) }
    }),
  ).catch(async (error: unknown) => {
    throw withExpiryAdvice(run, (await running).certificates, error)
  })
  const warning = await unfinished
  if (warning !== undefined) run.ci.warning(warning)
  await checkLinks(run, sites, { strict: false, first })
  await warnOfLeaderChanges(run, sites, (await first) ?? [])
  await probeCommits(run, sites, (await running).requestMs)
  await checkSnapshotAge(run, lists)
  await issueCheckedCertificates(run, sites, await clientAccess())
}
