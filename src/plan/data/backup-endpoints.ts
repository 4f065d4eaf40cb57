/** Plans a backup from `endpoints`. Without SSH access, the members are known only by their responses. */
import { clusterNamed, type ClusterObserved, type Observed } from '../../cluster/observed.js'
import { describeAlarm } from '../../cluster/status/alarms.js'
import {
  adviceOnAuthenticationError,
  type ClusterAnswers,
  type Expectations,
} from '../../cluster/status/answers.js'
import { healthAdvice } from '../../health/advice.js'
import { evaluateAnswers } from '../../health/evaluate.js'
import { describeEndpoint, type EndpointHealth, type HealthVerdict } from '../../health/verdict.js'
import { refusalOfDivergence, blocked } from '../blocked.js'
import { alarmFindings } from '../checks/alarms.js'
import type { KindWithoutAdvisedRun } from '../finding-kind.js'
import { ABOUT_CLUSTER, type Finding, type Plan } from '../plan.js'
import { followersFirst } from '../stages/snapshot-host.js'
import { agreeingMajority, comparisonNotes, divergenceWarnings, restoreReleaseWarnings } from './backup.js'

/** The responses of a backup's endpoints. */
export interface EndpointsObserved {
  /** Each endpoint is named after its member or, if that is unknown, by its URL. */
  readonly verdict: HealthVerdict
  readonly cluster: ClusterObserved
}

/** Evaluates the responses of the endpoints. `clusterId` is the expected ID, or empty. */
export const evaluateEndpoints = (
  answers: ClusterAnswers,
  clusterId: Expectations['clusterId'],
): EndpointsObserved => {
  const health = evaluateAnswers(answers, { members: undefined, maxLatencyMs: undefined, clusterId })
  const endpoints = health.endpoints.map((one) => ({ ...one, name: one.name || one.endpoint }))
  const statuses = answers.endpoints.flatMap(({ status }, index) => {
    if (!status.ok) return []
    const { version, storageVersion, dbSize, revision } = status.value
    const { name, isLeader } = endpoints[index]!
    return { member: name, version, storageVersion, isLeader, dbSize, revision }
  })
  const { members, alarms } = health
  return {
    verdict: { ...health, endpoints },
    cluster: { clusterId: health.clusterId, members, statuses, ...(alarms && { alarms }) },
  }
}

/**
 * Returns the endpoints that can give a snapshot: voters that have just served a linearizable read, and so
 * hold every committed write. If the members' data differs, only those of the majority.
 */
export const endpointsWithData = ({ verdict, cluster }: EndpointsObserved): readonly EndpointHealth[] => {
  const agreeing = agreeingMajority(cluster)
  return verdict.endpoints.filter(
    ({ name, down, version, isLearner }) =>
      !down && version !== '' && !isLearner && (agreeing?.includes(name) ?? true),
  )
}

/** Picks the endpoint that gives the snapshot: a follower, else the leader. Undefined if none can. */
export const sourceEndpoint = (observed: EndpointsObserved): EndpointHealth | undefined =>
  followersFirst(endpointsWithData(observed))[0]

export interface BackupAtEndpoints extends EndpointsObserved, Pick<Observed, 'source'> {
  /** etcd's error message if this client lacks the role root. */
  readonly denial?: string | undefined
}

/**
 * Plans a snapshot that is streamed to `directory` on the runner. An endpoint that is down or a NOSPACE alarm
 * does not block it. It is refused for endpoints of several clusters, a CORRUPT alarm, a missing role, or
 * diverged data without a majority.
 */
export const planBackupFromEndpoints = (observed: BackupAtEndpoints, directory: string): Plan => {
  const { verdict, cluster } = observed
  const agreeing = agreeingMajority(cluster)
  const diverged = agreeing ? undefined : refusalOfDivergence({ hosts: [], links: [], cluster })
  if (diverged !== undefined) return diverged
  const source = sourceEndpoint(observed)
  const findings = endpointFindings(observed, source !== undefined)
  if (source === undefined || findings.length > 0) return blocked('no snapshot can be taken', { findings })
  const reason = source.isLeader ? 'no other endpoint is healthy' : 'it is a follower'
  const warnings = [
    ...verdict.endpoints.flatMap(({ endpoint, down, error }) =>
      down ? `${endpoint} does not answer: ${error}` : [],
    ),
    ...(cluster.alarms ?? []).map((alarm) => `the cluster has raised ${describeAlarm(alarm)}`),
    ...divergenceWarnings(cluster, agreeing ?? []),
    ...restoreReleaseWarnings(source.version),
  ]
  return {
    kind: 'ready',
    stages: [{ kind: 'snapshot', items: [{ member: source.name, reason }] }],
    summary: `stream a snapshot of ${clusterNamed(cluster.clusterId)} from ${describeEndpoint(source)} to ${directory} on this machine`,
    units: [],
    clusterId: cluster.clusterId,
    notes: [
      ...comparisonNotes(observed, source.name),
      'no copy stays on a host, and no older snapshot is deleted',
    ],
    ...(warnings.length > 0 && { warnings }),
  }
}

/** Reports what prevents a snapshot. If no endpoint can be its source, reports every health problem. */
const endpointFindings = (
  { verdict, cluster, denial }: BackupAtEndpoints,
  hasSource: boolean,
): readonly Finding[] => {
  const finding = (kind: KindWithoutAdvisedRun, problem: string, next = ''): Finding => ({
    kind,
    about: ABOUT_CLUSTER,
    problem,
    next,
  })
  const advice = healthAdvice(verdict, { queriedFrom: 'runner' })
  return [
    ...verdict.problems.flatMap(({ kind, text }) => {
      if (kind === 'cluster')
        return finding(kind, text, 'list the endpoints of one cluster, and check expect-cluster-id')
      return hasSource || kind === 'alarm' ? [] : finding(kind, text, advice)
    }),
    ...alarmFindings({
      ...cluster,
      alarms: cluster.alarms?.filter(({ alarm }) => alarm === 'CORRUPT') ?? [],
    }),
    ...(denial === undefined
      ? []
      : [
          finding(
            'authentication',
            `gives a snapshot only to a user with the role root (${denial})`,
            adviceOnAuthenticationError(denial),
          ),
        ]),
  ]
}
