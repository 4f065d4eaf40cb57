/** The operations `health` and `status`: over SSH with or without root, or directly at `endpoints`. */
import { certificateDaysLeft } from '../../health/certificate-expiry.js'
import { checkSnapshotAge, findNewestSnapshot, startSnapshotLists } from '../backup/snapshots.js'
import {
  readAuthFromRunner,
  issueCheckedCertificates,
  startReadingAuth,
} from '../certificates/auth-reading.js'
import { recordCertificateExpiry } from '../certificates/expiry.js'
import { type Run, withDesired } from '../run.js'
import { withRunnerTools } from '../runner-tools.js'
import { withLocatedMembers } from '../sessions.js'
import { requireHealthy } from './check.js'
import { probeCommitsFromRunner, probeCommits } from './commit-latency.js'
import { endpointCollector } from './endpoint-collector.js'
import { enforceFailOn } from './failure.js'
import { withLostQuorumAdvice } from './lost-quorum.js'
import {
  type InitialConnection,
  type ReconnectingCollector,
  reconnectingCollector,
} from './reconnecting-collector.js'
import { withRootLoginAdvice } from './repair-login.js'
import { healthWithoutRoot } from './without-root.js'

/**
 * Checks the health of `endpoints` with etcdctl on the runner, and logs in to no host. Measures writes if
 * `commit-probe` is set, and issues `client-certificates`. Throws Failure if the cluster is not healthy.
 */
export const healthFromRunner = (run: Run): Promise<void> =>
  withRunnerTools(run, async (tools) => {
    const { etcdctl, endpointCertificates } = tools
    await requireHealthy(run, endpointCollector(run, tools)).finally(async () => {
      const members = (await endpointCertificates).map((pems, index) => ({
        of: run.desired.endpoints[index]!,
        certificateDaysLeft: certificateDaysLeft([pems], run.startedAt),
      }))
      run.progress.statusDetails = { from: 'endpoints', members }
    })
    await probeCommitsFromRunner(run, etcdctl)
    await issueCheckedCertificates(run, [], await readAuthFromRunner(run, tools))
  })

/**
 * Runs the operation `health`: checks every endpoint, and throws Failure unless the whole cluster is healthy.
 * It changes no host, but if the inputs ask for that, it measures writes, checks the age of snapshots and
 * issues client certificates.
 */
export const health = (run: Run): Promise<void> =>
  checkHealth(run).catch((error: unknown) => {
    throw withRootLoginAdvice(error, run.progress.statusDetails?.from)
  })

const checkHealth = async (run: Run): Promise<void> => {
  if (run.desired.endpoints.length > 0) await healthFromRunner(run)
  else
    // The first callback checks with root. The second runs instead if the login cannot become root anywhere.
    await withLocatedMembers(
      run,
      (locatedRun, sites, _, logins) =>
        healthFromHosts(locatedRun, { initialRun: run, sites, logins: logins! }),
      (logins) => healthWithoutRoot(run, logins),
    )
  enforceFailOn(run)
}

/** Runs the operation `status`: `health` with a single observation, regardless of `health-timeout`. */
export const healthWithoutWaiting = (run: Run): Promise<void> => {
  const { desired } = run
  return health(withDesired(run, { ...desired, health: { ...desired.health, timeoutMs: 0 } }))
}

const healthFromHosts = async (run: Run, connection: InitialConnection): Promise<void> => {
  const collector = reconnectingCollector(run, connection)
  await checkWithRoot(run, collector).finally(collector.close)
}

const checkWithRoot = async (run: Run, collector: ReconnectingCollector): Promise<void> => {
  const sites = collector.sites()
  const lists = startSnapshotLists(run, sites)
  const finishReadingAuth = startReadingAuth(run, sites)
  await withLostQuorumAdvice(run, sites, () =>
    requireHealthy(run, collector).finally(async () => {
      const { certificates, statusDetails: members } = await collector.latestInspection()
      recordCertificateExpiry(run, certificates)
      run.progress.statusDetails = {
        from: 'hosts',
        members,
        snapshots: await findNewestSnapshot(run, lists),
      }
    }),
  )
  await probeCommits(run, collector.sites(), (await collector.latestInspection()).requestMs)
  await checkSnapshotAge(run, lists)
  await issueCheckedCertificates(run, sites, await finishReadingAuth())
}
