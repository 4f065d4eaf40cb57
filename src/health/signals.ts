/**
 * The input of the health rules. A signal that this check could not read is a gap, and is reported as not
 * checked. A signal that is absent was not requested.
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
import type { HostSignals } from './host-signals.js'
import type { ReadLatency } from './latency.js'
import type { MetricsAnswers } from './metrics-port.js'
import type { Signal } from './signal.js'
import type { MemberJournal } from './timeline.js'

/** Where the signals were read: on the hosts as root, only at their metrics ports, or at `endpoints`. */
export type SignalSource = 'hosts' | 'metrics' | 'endpoints'

/** The signals that are read again and again while a check waits for the cluster. */
export type ProbeSignals =
  | { readonly answers: ClusterAnswers; readonly ports?: undefined }
  | { readonly ports: readonly MetricsAnswers[]; readonly answers?: undefined }

/** What a member's metrics show. Its round trips lead to names. */
export interface MetricsSignal extends MemberMetrics, RaftTimeouts {
  /** False if the timeouts are etcd's defaults, because the member's settings were not read. */
  readonly knowsTimeouts: boolean
  /** The time between the two readings, or 0 if there was only one. */
  readonly windowMs: number
}

/** The signals of one member, other than its answers to the probe. */
export interface MemberSignals {
  readonly host?: Signal<HostSignals> | undefined
  /** Absent in the gates and the final check of a change: a past outage must not block its repair. */
  readonly journal?: Signal<MemberJournal> | undefined
  readonly certificates?: Signal<MemberPems> | undefined
  /** Absent if they are unknown. */
  readonly settings?: readonly EtcdFlag[] | undefined
  /** Settings that endanger its data or do not work. Each sentence includes the advice. */
  readonly settingRisks?: Signal<readonly string[]> | undefined
  /** Likewise, settings that only make it less secure. */
  readonly settingAdvice?: readonly string[] | undefined
  readonly clientPort?: Signal<ClientPortReach> | undefined
  /** The quota in its settings, in bytes. etcd reports it in a status only since 3.6. */
  readonly quota?: number | undefined
  readonly timeouts?: RaftTimeouts | undefined
  readonly metrics?: Signal<MetricsSignal> | undefined
}

/** The signals that are read once, after the wait. */
export interface DetailSignals {
  /** In the order of the probed endpoints. */
  readonly members?: readonly MemberSignals[] | undefined
  /** The timed reads, in the same order. They are repeated while one exceeds `max-latency`. */
  readonly reads?: readonly (ReadLatency | undefined)[] | undefined
  readonly data?: DataCompared | undefined
  readonly atOdds?: readonly RaftMismatch[] | undefined
  /** The members for which `atOdds` has no evidence. */
  readonly raftUnknown?: readonly string[] | undefined
  readonly links?: readonly PeerReport[] | undefined
  readonly peerPorts?: readonly PeerPortAttempt[] | undefined
  /** Another run, which holds the cluster's lock. */
  readonly otherRun?: LockHolder | undefined
  readonly unfinishedRestore?: (NextStep & { readonly why: string }) | undefined
}

/** What the rules need to know about the run. */
export interface RuleContext {
  readonly from: SignalSource
  readonly expected: Expectations
  /** Absent if no certificates are read. */
  readonly renewal?: {
    readonly now: Date
    readonly inputs: TargetCertificates
    /** The input `client-cert`, as PEM. */
    readonly clientCertificate?: string
  }
  /** The members' listeners are known from their settings, which say more than the member list. */
  readonly knowsListeners?: boolean
  /** The run may just have changed the release, which the cluster version follows within seconds. */
  readonly changesRelease?: boolean
  /** Also report permanent advice and ended slowness, which a scheduled check would repeat for months. */
  readonly reportsPast?: boolean
  /** The cluster's name in etcd-clusters.yml, for the commands in advice. */
  readonly clusterName?: string | undefined
}

export type HealthSignals = ProbeSignals & DetailSignals & RuleContext
