/** Plans for clusters that a deploy must not change: those in containers, and those found only in part. */
import {
  type Desired,
  stayingAndLeavingMembers,
  isInputSet,
  RETAINED_INPUTS,
  layoutOf,
} from '../../cluster/desired.js'
import { isPlainUrl } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { lowestVersion } from '../../cluster/version.js'
import { ofMember } from '../../message.js'
import { isTrustedBy } from '../../pki/trust.js'
import { count } from '../../text.js'
import { refusalOfDivergence, blockedIfAny, blocked } from '../blocked.js'
import { listMismatches } from '../locate/choose-cluster.js'
import { aboutInput, aboutMembers, type Finding, type Plan, MIGRATE_LAYOUT_FIRST_ADVICE } from '../plan.js'
import { canAllMigrateLayout } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'

const STILL_WORKS = 'health, backup and defrag still work'

const describeContainerKind = (isPod = false): string =>
  isPod
    ? 'a static pod, which the kubelet starts from its manifest'
    : 'a container, which its engine starts from an image'

/** Reports the members in containers, running or stopped. This action neither stops nor starts them. */
export const containerFindings = ({ hosts }: Pick<Observed, 'hosts'>): readonly Finding[] =>
  hosts.flatMap(({ member, container, isPod, process }) =>
    container === undefined
      ? []
      : {
          kind: process ? 'runs-in-container' : 'container-stopped',
          about: aboutMembers(member),
          problem: process ? `runs in ${describeContainerKind(isPod)}` : `${container} is stopped`,
          next: process
            ? `change it with the tool that set it up; ${STILL_WORKS}`
            : 'keep its data, and start it with the tool that set it up',
        },
  )

/** These inputs only help to find and to query a cluster. */
const LOCATING_INPUTS: readonly string[] = ['bin-dir', 'ca-dir', 'data-dir', 'client-port', 'peer-port']

const inputsAskingForChange = (desired: Desired, { hosts, cluster }: Observed): readonly string[] => {
  const {
    release,
    certificates: { caPem },
  } = desired
  const isOfOtherCa = ({ files: { serverCertificate: file } }: HostObserved): boolean =>
    file !== undefined && caPem !== '' && !isTrustedBy(file.text, caPem)
  const requestsChange = {
    version: release.version !== '' && cluster?.statuses?.some(({ version }) => version !== release.version),
    hosts: cluster && listMismatches(desired.members, cluster.members).length > 0,
    'etcd-args': desired.etcd.args.length > 0,
    'systemd-settings': desired.etcd.systemdSettings?.length,
    'ca-cert': hosts.some(isOfOtherCa),
    'force-new-cluster': desired.forceNewCluster,
    'move-data': desired.moveData,
    layout: desired.migrateLayout,
    tls:
      desired.tls && desired.members.some(({ clientUrl, peerUrl }) => [clientUrl, peerUrl].some(isPlainUrl)),
  }
  return [
    ...Object.entries(requestsChange).flatMap(([input, isRequested]) => (isRequested ? input : [])),
    ...RETAINED_INPUTS.filter((input) => isInputSet(desired, input) && !LOCATING_INPUTS.includes(input)),
  ]
}

/**
 * Returns an empty plan for a cluster with members in containers, and `desired` with the version that runs.
 * Refuses if the inputs ask for a change, a member does not answer, the cluster ID is not the expected one,
 * or the members' data differs. Undefined if no member is in a container.
 */
export const planContainers = (
  runDesired: Desired,
  observed: Observed,
): { readonly plan: Plan; readonly desired: TargetState } | undefined => {
  const { hosts, cluster } = observed
  const memberFindings = containerFindings(observed)
  if (memberFindings.length === 0) return undefined
  const versions = cluster?.statuses?.map(({ version }) => version) ?? []
  const inputFindings = inputsAskingForChange(runDesired, observed).map((input) => ({
    kind: 'changes-container' as const,
    about: aboutInput(input),
    problem: 'asks for a change of the members',
    next: 'make it match the cluster, or leave it out',
  }))
  const refusal = refusalOfDivergence(observed)
  if (refusal) return { plan: refusal, desired: runDesired }
  if (cluster === undefined || inputFindings.length > 0 || versions.length < hosts.length) {
    const summary = 'this action neither changes nor starts members in containers'
    return {
      plan: blocked(summary, { findings: [...inputFindings, ...memberFindings] }),
      desired: runDesired,
    }
  }
  const { clusterId } = cluster
  const summary = `nothing to change: ${clusterNamed(clusterId)} has ${count(hosts.length, 'member')} with etcd ${[...new Set(versions)].join(' and ')}`
  const warnings = hosts.flatMap(({ member, container, isPod }) =>
    container
      ? ofMember(
          member,
          `etcd runs in ${describeContainerKind(isPod)}, so deploy changes and renews nothing; ${STILL_WORKS}`,
        )
      : [],
  )
  const release = { ...runDesired.release, version: lowestVersion(versions), isRetained: true as const }
  return {
    plan: { kind: 'ready', stages: [], units: [], clusterId, summary, warnings },
    desired: { ...runDesired, release },
  }
}

export const refusalOfIncompleteAdopted = (desired: Desired, observed: Observed): Plan | undefined => {
  const hasData = observed.hosts.some(({ hasMemberData }) => hasMemberData)
  const findings = stayingAndLeavingMembers(desired).flatMap((member) => {
    const { adopted, hasMemberData } = hostOf(observed, member)
    const layout = adopted?.layout ?? layoutOf(desired, member)
    const about = aboutMembers(member.name)
    if (adopted && !hasData) {
      const problem = `has ${adopted.units[0]?.path}, and no data in ${layout.dataDir}`
      const next =
        'bring its disk back (is it mounted?), or restore a snapshot; for a new cluster, uninstall that service first'
      return { kind: 'adopted-without-data' as const, about, problem, next }
    }
    if (adopted || !layout.adopted || !hasMemberData) return []
    const problem = `holds data in ${layout.dataDir}, but none of its services advertises ${member.peerUrl}`
    return {
      kind: 'adopted-without-unit' as const,
      about,
      problem,
      ...(!canAllMigrateLayout(observed.hosts)
        ? { next: 'correct its address in hosts, or restore its unit' }
        : {
            next: 'correct its address in hosts, or restore its unit; to change an address, first deploy with the old one and layout set to own',
            advice: MIGRATE_LAYOUT_FIRST_ADVICE,
          }),
    }
  })
  return blockedIfAny('the adopted cluster is incomplete', findings)
}
