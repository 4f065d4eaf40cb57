/** Summarizes what etcd answered at its client URLs, without evaluating it. */
import {
  type ClusterAnswers,
  type EndpointAnswers,
  type StatusEntry,
  type AlarmEntry,
  type Answer,
  type HealthEntry,
  type MemberListReply,
  isLockedOut,
} from '../cluster/status/answers.js'
import { lowestVersion, minorIfBelow } from '../cluster/version.js'
import { type ReportedState, describeEndpoint, type EndpointHealth, responderIds } from './verdict.js'

export const stateFromAnswers = (answers: ClusterAnswers): ReportedState => {
  const list = answers.members.ok ? answers.members.value : undefined
  const alarms = answers.alarms.ok ? answers.alarms.value : []
  const endpoints = answers.endpoints.map((endpoint) =>
    toEndpointHealth(endpoint, list?.members ?? [], alarms),
  )
  const statuses = endpointStatuses(answers).map(({ status }) => status)
  const clusterIds = answers.endpoints.flatMap((endpoint) => responderIds(endpoint)?.clusterId ?? [])
  const [downgradeTo] = statuses.flatMap((status) => status.downgradeTo ?? [])
  // A storage version below the binary's minor shows that the cluster version has not been raised yet.
  const [oldMinor] = statuses.flatMap((status) => minorIfBelow(status.storageVersion, status.version) ?? [])
  return {
    endpoints,
    clusterId: clusterIds.length > 0 ? agreedValue(clusterIds) : (list?.clusterId ?? ''),
    leader: agreedValue(statuses.map(({ leader }) => leader)),
    version: lowestVersion(endpoints.map(({ version }) => version).filter((version) => version !== '')),
    members: list?.members ?? [],
    ...(alarms.length > 0 && { alarms }),
    ...(downgradeTo !== undefined && { downgradeTo }),
    ...(oldMinor && { heldAt: oldMinor }),
  }
}

const agreedValue = (values: readonly string[]): string => (new Set(values).size === 1 ? values[0]! : '')

/** Returns a phrase that lists the endpoints whose status request etcd denied. Empty if there are none. */
export const describeStatusDenied = (answers: ClusterAnswers | undefined): readonly string[] => {
  // A check asks for the member list instead of the status only after etcd has denied the status.
  const denied =
    answers?.endpoints.filter(({ listInsteadOfStatus }) => listInsteadOfStatus !== undefined) ?? []
  if (denied.length === 0) return []
  return [
    denied.length === answers?.endpoints.length ? 'the members' : denied.map(describeEndpoint).join(', '),
  ]
}

const toEndpointHealth = (
  answers: EndpointAnswers,
  listed: MemberListReply['members'],
  alarms: readonly AlarmEntry[],
): EndpointHealth => {
  const { endpoint, name, health, status } = answers
  const healthEntry = health.ok ? health.value : undefined
  const statusEntry = status.ok ? status.value : undefined
  const memberId = responderIds(answers)?.memberId ?? ''
  const error = healthError(health, alarms)
  return {
    endpoint,
    name: name || (listed.find(({ id }) => id === memberId)?.name ?? ''),
    memberId,
    healthy: error === '',
    took: healthEntry?.took ?? '',
    tookMs: healthEntry?.tookMs,
    isLeader: memberId !== '' && statusEntry?.leader === memberId,
    isLearner: statusEntry?.isLearner ?? false,
    version: statusEntry?.version ?? '',
    dbSize: statusEntry?.dbSize ?? 0,
    dbSizeQuota: statusEntry?.dbSizeQuota,
    raftTerm: statusEntry?.raftTerm ?? '',
    raftIndex: statusEntry?.raftIndex ?? '',
    alarms: alarms
      .filter((alarm) => memberId !== '' && alarm.memberId === memberId)
      .map(({ alarm }) => alarm),
    error,
    down: error !== '' && !error.startsWith(ALARM_PREFIX) && !isLockedOut(error),
  }
}

export const endpointStatuses = (answers: ClusterAnswers): { from: EndpointAnswers; status: StatusEntry }[] =>
  answers.endpoints.flatMap((from) => (from.status.ok ? [{ from, status: from.status.value }] : []))

/** Returns why an endpoint is unhealthy; empty if it is not. Any alarm counts, as in etcdctl since 3.5.0. */
export const healthError = (health: Answer<HealthEntry>, alarms: readonly AlarmEntry[]): string => {
  if (!health.ok) return health.reason || 'it did not answer'
  if (!health.value.healthy) return health.value.error || 'etcdctl gave no reason'
  if (alarms.length === 0) return ''
  return `${ALARM_PREFIX}(s): ${[...new Set(alarms.map(({ alarm }) => alarm))].join(' ')}`
}

/** The start of etcdctl's error for an alarm (etcdctl/ctlv3/command/ep_command.go). Ours is the same. */
export const ALARM_PREFIX = 'Active Alarm'
