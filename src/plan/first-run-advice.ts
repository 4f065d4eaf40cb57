/**
 * A refusal may advise another run first, with the inputs of the refused run. If those inputs also change the
 * members or their URLs, that run would be refused too. This pass makes the advice keep them as they are.
 */
import { type Desired, stayingAndLeavingMembers } from '../cluster/desired.js'
import type { ClusterObserved, Observed } from '../cluster/observed.js'
import { type Finding, KEEP_URLS_FIRST_ADVICE, type Plan } from './plan.js'
import { membershipDifferences } from './state/member-list.js'
import { currentVersionsOf } from './state/versions.js'

/** The restart operation needs exactly the listed members, at their listed URLs. */
const restartOfPresentMembers = (finding: Finding, desired: Desired, cluster: ClusterObserved): Finding => {
  const differences = membershipDifferences(desired, cluster).map(({ kind }) => kind)
  if (differences.length === 0) return finding
  const next = `${finding.next}; for the restart, list the present members in hosts`
  return differences.includes('peer-url-differs')
    ? {
        ...finding,
        next: `${next}, with their present addresses and ports`,
        advice: { ...finding.advice, ...KEEP_URLS_FIRST_ADVICE },
      }
    : { ...finding, next, advice: { ...finding.advice, asBefore: ['hosts'] } }
}

/** While the members run different releases, adding or removing one needs `version`. */
const deployOfPresentMembers = (finding: Finding, desired: Desired, cluster: ClusterObserved): Finding => {
  const all = stayingAndLeavingMembers(desired)
  const present = all.filter(({ name }) => cluster.members.some((listed) => listed.name === name))
  const hasLeaving = present.some((member) => !desired.members.includes(member))
  if (!hasLeaving && desired.members.every((member) => present.includes(member))) return finding
  return {
    ...finding,
    next: `${finding.next}; in that run, list only the present members in hosts${hasLeaving ? ', without leave' : ''}`,
    advice: { ...finding.advice, onlyHosts: present.map(({ address }) => address) },
  }
}

/** `observed` must not be a predicted state, because a refused run changes nothing. */
export const withHostsForFirstRun = (plan: Plan, desired: Desired, observed: Observed): Plan => {
  const { cluster } = observed
  if (plan.kind === 'ready' || cluster === undefined) return plan
  const hasMixedReleases = currentVersionsOf(observed).length > 1
  const findings = plan.findings.map((finding) => {
    const { set = {}, isFirst = false } = finding.advice ?? {}
    if (isFirst && set['operation'] === 'restart') return restartOfPresentMembers(finding, desired, cluster)
    if (isFirst && set['version'] === '' && hasMixedReleases)
      return deployOfPresentMembers(finding, desired, cluster)
    return finding
  })
  return { ...plan, findings }
}
