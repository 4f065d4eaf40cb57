/** The checks after a plan was applied. A plan is a list of stages, of which `verify` checks the health. */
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
 * Returns "no differences" if the plan's rolling restart ended with a successful comparison of the members'
 * data, so that the health check need not compare again. Otherwise returns undefined.
 */
const comparisonAfterRestarts = (
  { progress, desired }: Run,
  { stages }: ReadyPlan,
): DataCompared | undefined => {
  const lastAction = progress.phases?.at(-1)
  const hasRestarts = membersIn(stages, 'roll', 'restart', 'reboot').length > 0
  return hasRestarts && lastAction?.phase === 'compare data' && lastAction.ok
    ? { matching: desired.members.map(({ name }) => name) }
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
 * Returns the two functions that end a change. `verify` is the work of that stage: it checks the health and,
 * after a change to members, their connections and settings. `finish` comes after all stages: it calls
 * `verify` if the plan is empty, then records certificate expiry and commit latency.
 */
export const finalChecks = (run: Run, { plan, observed, sites: all }: FinishedPlan) => {
  const isMember = ({ member }: { readonly member: string }): boolean =>
    run.desired.members.some(({ name }) => name === member)
  const sites = all.filter(isMember)
  // These reads are slow, so they start while the health check still compares the members' data.
  let peerLinks: ReturnType<typeof readPeerLinks> | undefined
  let certificates: ReturnType<typeof readMemberPems> | undefined
  let settingsChecks: ReturnType<typeof checkSettingsInEffect> | undefined
  /** Throws Failure if the cluster is unhealthy, members cannot reach each other, or a setting is ignored. */
  const verify = async (): Promise<void> => {
    const startOtherReads = ({ endpoints }: HealthVerdict): void => {
      // A run can apply several plans. Its last one may only verify the changes of the earlier ones.
      const onlyVerifies = (plan.stages[0]?.kind ?? 'verify') === 'verify'
      if (touchesMembers(plan) || (onlyVerifies && run.progress.changed))
        settingsChecks = checkSettingsInEffect(run, { plan, observed, sites }, endpoints)
      if (plan.stages.length === 0) return
      peerLinks = readPeerLinks(endpoints, sites)
      if (!changesTlsFiles(plan)) return
      certificates = readMemberPems(sites)
      // `finish` gets the error. If the health check fails, nothing awaits this promise.
      certificates.catch(() => undefined)
    }
    const collector = clientCollector(run, probeFromHosts(run, sites), {
      earlierComparison:
        plan.stages.length === 0 ? observedComparison(observed) : comparisonAfterRestarts(run, plan),
      readDetails: async ({ verdict }) => {
        startOtherReads(verdict)
        return findRaftMismatches(verdict, sites)
      },
    })
    const measureLatency = latencyMeterOverSsh(run.desired, sites)
    await requireHealthy(run, { ...collector, measureLatency })
    // If no member was started or got a new certificate, the plan has already warned about missing links.
    if (touchesMembers(plan)) await requirePeerLinks(run, sites, peerLinks)
    requireSettingsInEffect(run, (await settingsChecks) ?? [])
  }
  const finish = async (): Promise<void> => {
    if (plan.stages.length === 0) await verify()
    recordCertificateExpiry(
      run,
      (await certificates) ??
        observed.hosts
          .filter(isMember)
          .map((host) => observedPems(host, sites.find(({ member }) => member === host.member)?.discovery)),
    )
    await probeCommits(run, sites, requestTimeoutMs(run.desired, observed.hosts))
  }
  return { verify, finish }
}
