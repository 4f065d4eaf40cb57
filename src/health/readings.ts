/**
 * The input of the health rules. A reading that failed has a reason, and is reported as not checked. A
 * reading that is absent was not requested.
 */
import type { EtcdFlag } from '../cluster/desired.js'
import type { LockHolder } from '../cluster/lock-holder.js'
import type { MemberPems } from '../cluster/paths.js'
import type { ClusterAnswers, Expectations } from '../cluster/status/answers.js'
import type { ClientPortReach } from '../cluster/status/client-port.js'
import type { DataCompared } from '../cluster/status/divergence.js'
import type { PeerPortAttempt, PeerReport } from '../cluster/status/peer-links.js'
import type { RaftMismatch } from '../cluster/status/raft-members.js'
import type { TargetCertificates } from '../cluster/target.js'
import type { MemberMetrics, RaftTimeouts } from '../etcd/api/vital-signs.js'
import type { NextStep } from '../failure.js'
import type { HostReadings } from './host-readings.js'
import type { ReadLatency } from './latency.js'
import type { MetricsAnswers } from './metrics-port.js'
import type { Reading } from './reading.js'
import type { MemberJournal } from './timeline.js'

/** Where the signals were read: on the hosts as root, only at their metrics ports, or at `endpoints`. */
export type SignalSource = 'hosts' | 'metrics' | 'endpoints'

/** The readings that are polled while a check waits for the cluster to become healthy. */
export type ProbeReadings =
  | { readonly answers: ClusterAnswers; readonly metricsAnswers?: undefined }
  | { readonly metricsAnswers: readonly MetricsAnswers[]; readonly answers?: undefined }

/** A member's metrics, with the peer IDs in its round trips replaced by member names. */
export interface WindowedMetrics extends MemberMetrics, RaftTimeouts {
  /** False if the timeouts are etcd's defaults, because the member's settings were not read. */
  readonly knowsTimeouts: boolean
  /** The time between the two readings, or 0 if there was only one. */
  readonly windowMs: number
}

/** The readings of one member, other than its answers to the probe. */
export interface MemberReadings {
  readonly host?: Reading<HostReadings> | undefined
  /** Absent in the health gates and final check of a change, so that a past outage cannot block its fix. */
  readonly journal?: Reading<MemberJournal> | undefined
  readonly certificates?: Reading<MemberPems> | undefined
  readonly settings?: readonly EtcdFlag[] | undefined
  /** Warnings, with advice, about settings that endanger the member's data or do not work. */
  readonly settingRisks?: Reading<readonly string[]> | undefined
  /** Warnings, with advice, about settings that only make the member less secure. */
  readonly settingAdvice?: readonly string[] | undefined
  readonly clientPort?: Reading<ClientPortReach> | undefined
  /** The quota in the member's settings, in bytes. etcd's status includes the quota only since 3.6. */
  readonly quota?: number | undefined
  readonly timeouts?: RaftTimeouts | undefined
  readonly metrics?: Reading<WindowedMetrics> | undefined
}

/** The readings that are taken once, after the wait. */
export interface DetailReadings {
  /** In the order of the probed endpoints. */
  readonly members?: readonly MemberReadings[] | undefined
  /** The timed reads, in the same order. They are repeated while one exceeds `max-latency`. */
  readonly readLatencies?: readonly (ReadLatency | undefined)[] | undefined
  readonly data?: DataCompared | undefined
  /** The members whose raft configuration differs from the member list. */
  readonly raftMismatches?: readonly RaftMismatch[] | undefined
  /** The members whose raft configuration could not be read. */
  readonly membersWithUnreadRaft?: readonly string[] | undefined
  readonly links?: readonly PeerReport[] | undefined
  readonly peerPorts?: readonly PeerPortAttempt[] | undefined
  /** Another run, which holds the cluster's lock. */
  readonly lockHolder?: LockHolder | undefined
  readonly unfinishedRestore?: (NextStep & { readonly why: string }) | undefined
}

/** What the rules need to know about the run. */
export interface RuleContext {
  readonly from: SignalSource
  readonly expected: Expectations
  /** Absent if no certificates are read. */
  readonly certificateCheck?: {
    readonly now: Date
    readonly inputs: TargetCertificates
    /** The input `client-cert`, as PEM. */
    readonly clientCertificate?: string
  }
  /** The members' listeners are known from their settings, which are more complete than the member list. */
  readonly hasListenerSettings?: boolean
  /** The run may have just changed the etcd version. The cluster version follows within seconds. */
  readonly mayHaveChangedVersion?: boolean
  /** For `diagnose`: also report setup advice and past slowness, which a scheduled check would repeat. */
  readonly isDiagnosis?: boolean
  /** The cluster's name in etcd-clusters.yml, for the commands in advice. */
  readonly clusterName?: string | undefined
}

export type HealthReadings = ProbeReadings & DetailReadings & RuleContext
