/**
 * A refusal may advise another run first, with the inputs of the refused run. If those inputs also change the
 * members or where they run, that run would be refused too. This pass changes the advice so that it works.
 */
import { type Desired, stayingAndLeavingMembers } from '../cluster/desired.js'
import { portOf } from '../cluster/member.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import type { AdvisedRun } from '../failure.js'
import { type Finding, KEEP_URLS_FIRST_ADVICE, type Plan, WITHOUT_VERSION_FIRST_ADVICE } from './plan.js'
import { currentMemberOn, ourMemberHoldsData } from './state/current-member.js'
import { membershipDifferences } from './state/member-list.js'
import { currentVersionsOf } from './state/versions.js'

type ObservedCluster = Observed & { readonly cluster: ClusterObserved }

const ROLL_BACK_SETTINGS_FIRST_ADVICE: AdvisedRun = {
  set: { 'stop-after': '' },
  asBefore: [
    'client-port',
    'peer-port',
    'etcd-args',
    'systemd-settings',
    'hardening',
    'local-http-listener',
    'metrics-urls',
  ],
  isFirst: true,
}

const withAdvice = (finding: Finding, clause: string, advice: AdvisedRun): Finding => ({
  ...finding,
  next: `${finding.next}; ${clause}`,
  advice,
})

/** Checks whether a run has stopped after it gave only some members a new layout, directory or port. */
const isPartlyMoved = ({ hosts }: Observed): boolean => {
  const locations = hosts.flatMap((host) => {
    const current = currentMemberOn(host)
    if (host.destination) return 'old layout'
    if (current === undefined || !ourMemberHoldsData(host)) return []
    const ports = [current.clientUrls, current.peerUrls].map(([url = '']) => URL.canParse(url) && portOf(url))
    return JSON.stringify([current.dataDir, current.walDir, ports])
  })
  return new Set(locations).size > 1
}

/** The restart operation needs exactly the listed members, at their listed URLs and in one layout. */
const withPossibleRestart = (finding: Finding, desired: Desired, observed: ObservedCluster): Finding => {
  const { version } = desired.release
  const differences = membershipDifferences(desired, observed.cluster).map(({ kind }) => kind)
  const changesUrls = differences.includes('peer-url-differs')
  const changesVersion = version !== '' && currentVersionsOf(observed).some((other) => other !== version)
  // A member that is frozen instead would block a deploy too.
  const canDeployFirst = finding.kind === 'crashed-since-change'
  // Some members may have their new address already, so the earlier `hosts` may no longer fit.
  if (canDeployFirst && changesVersion && (changesUrls || isPartlyMoved(observed))) {
    const clause =
      'before the restart, give the members their new addresses, ports and paths in a run without version and stop-after'
    return withAdvice(finding, clause, WITHOUT_VERSION_FIRST_ADVICE)
  }
  // A run that finishes the move would also roll out the staged settings.
  if (canDeployFirst && isPartlyMoved(observed)) {
    const clause =
      'while the members differ in their ports or paths, only a rollback works, with the previous ports'
    return withAdvice(finding, clause, ROLL_BACK_SETTINGS_FIRST_ADVICE)
  }
  if (differences.length === 0) return finding
  const clause = 'for the restart, list the present members in hosts'
  return changesUrls
    ? withAdvice(finding, `${clause}, with their present addresses and ports`, {
        ...finding.advice,
        ...KEEP_URLS_FIRST_ADVICE,
      })
    : withAdvice(finding, clause, { ...finding.advice, asBefore: ['hosts'] })
}

/** While the members run different releases, adding or removing one needs `version`. */
const withPresentMembers = (finding: Finding, desired: Desired, observed: ObservedCluster): Finding => {
  const present = stayingAndLeavingMembers(desired).filter(({ name }) =>
    observed.cluster.members.some((listed) => listed.name === name),
  )
  const hasLeaving = present.some((member) => !desired.members.includes(member))
  const hasJoining = desired.members.some((member) => !present.includes(member))
  if (currentVersionsOf(observed).length < 2 || !(hasLeaving || hasJoining)) return finding
  const clause = `in that run, list only the present members in hosts${hasLeaving ? ', without leave' : ''}`
  return withAdvice(finding, clause, { ...finding.advice, onlyHosts: present.map(({ address }) => address) })
}

const firstRunSets = ({ advice }: Finding, input: string, value: string): boolean =>
  advice?.isFirst === true && advice.set?.[input] === value

/** `observed` must not be a predicted state, because a refused run changes nothing. */
export const withWorkingFirstRun = (plan: Plan, desired: Desired, observed: Observed): Plan => {
  const { cluster } = observed
  if (plan.kind === 'ready' || cluster === undefined) return plan
  const known = { ...observed, cluster }
  const findings = plan.findings
    .map((one) =>
      firstRunSets(one, 'operation', 'restart') ? withPossibleRestart(one, desired, known) : one,
    )
    .map((one) => (firstRunSets(one, 'version', '') ? withPresentMembers(one, desired, known) : one))
  return { ...plan, findings }
}
