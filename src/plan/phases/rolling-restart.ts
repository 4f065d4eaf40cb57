/**
 * The phases of a deploy that bootstrap a cluster, upgrade it, or restart members with a new CA, address or
 * flags. Each plans one step toward `target`, its share of the whole run's `runDesired`, or returns undefined
 * if it has no work. After an interim step, the run observes the hosts and plans again.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { isLoneMemberUnreachable } from '../adopted/lone-member.js'
import { blocked } from '../blocked.js'
import { planBootstrap } from '../bootstrap/bootstrap.js'
import { refusalOfClusterState } from '../bootstrap/cluster-state.js'
import { classifySituation } from '../bootstrap/situation.js'
import { type ChangeOptions, planChange } from '../change/change.js'
import { when } from '../findings.js'
import { networkFindings } from '../members/networks.js'
import {
  movedWithoutCertificate,
  refusalWithoutCertificate,
  withNewAddresses,
} from '../members/new-address.js'
import { membershipChange, mustRestartFirst, refusalOfBootstrap } from '../members/membership-change.js'
import { bringsMembersBack, type Plan } from '../plan.js'
import { snapshotsMustWait } from '../release/raft-snapshots.js'
import { membersIn } from '../stage.js'
import { currentVersionsOf } from '../state/versions.js'
import {
  asInterim,
  finalStep,
  onlyCleansUp,
  isReadyWithWork,
  interimStep,
  isReadyWithoutWork,
  type PlanWithTarget,
} from '../step.js'
import { type TargetPath, targetPathTo } from '../steps/intermediate-targets.js'
import { pendingTlsSteps, planTlsStep } from '../tls/steps.js'
import {
  TOKEN_PLACEHOLDER,
  resolveRelease,
  unknownFlagFindings,
  withNewToken,
} from '../unset-inputs/release-and-token.js'
import { type ChangeInput, type ChangePhase, targetWithRetainedFlags } from './phase.js'

/**
 * Plans a rolling restart that must precede a membership change. If the restart is refused, the membership
 * change goes first, because it may remove the cause. The refusal stands only if new members could not
 * connect without the restart.
 */
export const restartBeforeMembersChange: ChangePhase = (input) => {
  const { currentLayoutDesired, target, observed, addressChanges, addressChangesNow } = input
  const change = membershipChange(currentLayoutDesired, withNewAddresses(observed, addressChanges))
  if (!change || !mustRestartFirst(target, observed, change, addressChangesNow)) return undefined
  // Members that leave afterwards must reach the restarted ones too.
  if (networkFindings(target, observed).length > 0) return undefined
  const step = planCluster(input)
  if (isReadyWithWork(step)) return asInterim(step)
  const isRefused = step.plan.kind === 'blocked'
  return isRefused && isLoneMemberUnreachable(change.staying, observed) ? step : undefined
}

/** Certificates come first, because members connect from their new addresses once the first one has moved. */
export const issueCertificatesForNewAddresses: ChangePhase = (input) => {
  const uncertified = movedWithoutCertificate(input.observed, input.addressChanges)
  if (uncertified.length === 0) return undefined
  const step = planCluster(input)
  return isReadyWithoutWork(step)
    ? finalStep(refusalWithoutCertificate(uncertified), input.runDesired)
    : asInterim(step)
}

/** This is the last phase unless `enableTls` has work. If nothing is left to do, its step is empty. */
export const bootstrapOrRestart: ChangePhase = (input) => {
  const { target, observed, addressChangesNow } = input
  const step = planCluster(input)
  const needsTls = step.target.isFinal && pendingTlsSteps(target, observed).length > 0
  if (needsTls && isReadyWithoutWork(step)) return undefined
  // `sources` are further addresses in a certificate, from which the member's host connects to its peers.
  // Once all members have moved, another step may drop the old ones.
  const hasSourceAddresses = addressChangesNow.length > 0 && target.members.some(({ sources }) => sources)
  return needsTls || hasSourceAddresses ? asInterim(step) : step
}

export const enableTls: ChangePhase = (input) => {
  const { target, observed, now } = input
  const [tlsStep] = pendingTlsSteps(target, observed)
  if (tlsStep === undefined) return undefined
  // The previous phase had nothing to do, but only its target has the release and flags that members keep.
  const { target: currentTarget, logLines } = planCluster(input)
  const { plan, desired } = planTlsStep(currentTarget, withoutLeavingHosts(target, observed), tlsStep, now)
  return { ...interimStep(plan, desired), logLines }
}

/** Plans or refuses a bootstrap, or the next change of a cluster whose members stay the same. */
const planCluster = (input: ChangeInput): PlanWithTarget => {
  const { target, addressChangesNow, now, newToken = TOKEN_PLACEHOLDER } = input
  const refuse = (plan: Plan): PlanWithTarget => finalStep(plan, target)
  const observed = withoutLeavingHosts(target, input.observed)
  const situation = classifySituation(target, observed)
  if (situation.kind === 'mixed') return refuse(blocked(situation.summary, { findings: situation.findings }))
  const refusal = refusalOfClusterState(target, observed, situation)
  if (refusal) return refuse(refusal)
  const resolved = resolveRelease(target, observed, situation.kind)
  if (!resolved.ok)
    return refuse(blocked('version is not set, and the hosts do not show which release to keep', resolved))
  const { release } = resolved
  const logLines = when(resolved.logLine !== '' && input.runDesired.release.version === '', resolved.logLine)
  // The flags were checked with the inputs, unless they or the release come from the cluster.
  const versions = release.isRetained ? currentVersionsOf(observed) : [release.version]
  for (const version of target.release.version === '' || target.etcd.areArgsRetained ? versions : []) {
    const findings = unknownFlagFindings(target, version)
    if (findings.length > 0)
      return refuse(blocked(`etcd ${version} would not start with etcd-args`, { findings }))
  }
  if (situation.kind === 'existing') {
    const targets = targetPathTo({ ...targetWithRetainedFlags(target, input), release }, observed, now)
    return { ...planNextTarget(targets, observed, { now, moved: addressChangesNow }), logLines }
  }
  const bootstrapRefusal = situation.kind === 'fresh' ? refusalOfBootstrap(target, input.observed) : undefined
  if (bootstrapRefusal) return refuse(bootstrapRefusal)
  const withRealToken = withNewToken({ ...target, release }, newToken)
  const plan = planBootstrap({ ...target, release }, observed, { now, kind: situation.kind, withRealToken })
  return { ...finalStep(plan, withRealToken), logLines }
}

const withoutLeavingHosts = ({ members }: Desired, observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.filter((host) => members.some(({ name }) => name === host.member)),
})

/**
 * Plans the change to the first target that is not reached yet, or to the last one if all are. The targets
 * before the last are intermediate releases or steps of a CA rotation.
 */
const planNextTarget = (targets: TargetPath, observed: Observed, options: ChangeOptions): PlanWithTarget => {
  for (let index = 0; ; index++) {
    const [desired, laterTargets] = [targets[index]!, targets.slice(index + 1)]
    const plan = planChange(desired, observed, options, laterTargets)
    if (plan.kind === 'blocked') return finalStep(plan, desired)
    // The plan for a target that is already reached still fetches the later releases.
    const stages = plan.stages.filter(({ kind }) => kind !== 'fetch')
    if (onlyCleansUp({ stages }) && laterTargets.length > 0) continue
    if (bringsMembersBack(plan)) return interimStep(plan, desired)
    // If members must save raft snapshots but cannot yet, plan again: they may be able to after the restarts.
    const retriesRaftSnapshots =
      membersIn(plan.stages, 'roll').length > 0 && snapshotsMustWait(desired, observed)
    const isFinal = laterTargets.length === 0 && !retriesRaftSnapshots
    return { plan, target: { ...desired, laterTargets, isFinal }, logLines: [] }
  }
}
