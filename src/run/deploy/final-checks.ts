import type { Observed } from '../../cluster/observed.js'
import type { DataCompared } from '../../cluster/status/divergence.js'
import { requestTimeoutMs } from '../../etcd/api/etcdctl.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { observedComparison } from '../../observe/data.js'
import { touchesMembers } from '../../plan/plan-kind.js'
import type { ReadyPlan } from '../../plan/plan.js'
import { membersIn, replacesCa } from '../../plan/stage.js'
import { membersWithNewCertificate } from '../../plan/stages/planners.js'
import { recordCertificateExpiry, observedPems, readMemberPems } from '../certificates/expiry.js'
import { requireHealthy } from '../health/check.js'
import { probeFromHosts, clientCollector } from '../health/client-collector.js'
import { probeCommits } from '../health/commit-latency.js'
import { readPeerLinks, requirePeerLinks } from '../health/peer-links.js'
import { findRaftMismatches } from '../health/raft-members.js'
import { latencyMeterOverSsh } from '../health/read-latency.js'
import type { Run } from '../run.js'
import { checkSettingsInEffect, requireSettingsInEffect } from './verify-settings.js'

/**
 * Returns the result "no differences" if this step's rolling restart ended with a successful comparison of
 * the members' data, so that the final check can skip its own. Otherwise returns undefined.
 */
const comparisonAfterRestarts = (
  { progress, inputs }: Run,
  { stages }: ReadyPlan,
): DataCompared | undefined => {
  const last = progress.phases?.at(-1)
  return membersIn(stages, 'roll', 'restart', 'reboot').length > 0 &&
    last?.phase === 'compare data' &&
    last.ok
    ? { matching: inputs.desired.members.map(({ name }) => name) }
    : undefined
}

const changesTlsFiles = ({ stages }: ReadyPlan): boolean =>
  membersWithNewCertificate(stages).length > 0 || replacesCa(stages)

export interface FinishedPlan {
  readonly plan: ReadyPlan
  readonly observed: Observed
  readonly sites: readonly Site[]
}

/**
 * Returns the two functions that end a change. `verify`, a stage of the plan, checks the health and, after a
 * change to members, their connections and settings. `close` calls `verify` if the plan is empty, then
 * records certificate expiry and commit latency.
 */
export const finalChecks = (run: Run, { plan, observed, sites: all }: FinishedPlan) => {
  const isMember = ({ member }: { readonly member: string }): boolean =>
    run.inputs.desired.members.some(({ name }) => name === member)
  const sites = all.filter(isMember)
  // These are slow and independent of the verdict, so they are read while the data is compared.
  let peerLinks: ReturnType<typeof readPeerLinks> | undefined
  let certificates: ReturnType<typeof readMemberPems> | undefined
  let settingsChecks: ReturnType<typeof checkSettingsInEffect> | undefined
  /** Throws Failure if the cluster is unhealthy, members cannot reach each other, or a setting is ignored. */
  const verify = async (): Promise<void> => {
    const startOtherReads = ({ endpoints }: HealthVerdict): void => {
      // A plan with nothing before its verdict may end a run whose earlier steps have started members.
      if (touchesMembers(plan) || ((plan.stages[0]?.kind ?? 'verify') === 'verify' && run.progress.changed))
        settingsChecks = checkSettingsInEffect(run, { plan, observed, sites }, endpoints)
      if (plan.stages.length === 0) return
      peerLinks = readPeerLinks(endpoints, sites)
      if (!changesTlsFiles(plan)) return
      certificates = readMemberPems(sites)
      // `close` gets the error. If the verdict fails, nothing awaits this promise.
      certificates.catch(() => undefined)
    }
    const collector = clientCollector(run, probeFromHosts(run, sites), {
      compared: plan.stages.length === 0 ? observedComparison(observed) : comparisonAfterRestarts(run, plan),
      readDetails: async ({ verdict }) => {
        startOtherReads(verdict)
        return findRaftMismatches(verdict, sites)
      },
    })
    await requireHealthy(run, {
      ...collector,
      measureLatency: latencyMeterOverSsh(run.inputs.desired, sites),
    })
    // If no member was started or got a new certificate, the plan has already warned about missing links.
    if (touchesMembers(plan)) await requirePeerLinks(run, sites, peerLinks)
    requireSettingsInEffect(run, (await settingsChecks) ?? [])
  }
  const close = async (): Promise<void> => {
    if (plan.stages.length === 0) await verify()
    recordCertificateExpiry(
      run,
      (await certificates) ??
        observed.hosts
          .filter(isMember)
          .map((host) => observedPems(host, sites.find(({ member }) => member === host.member)?.discovery)),
    )
    await probeCommits(run, sites, requestTimeoutMs(run.inputs.desired, observed.hosts))
  }
  return { verify, close }
}
