/** The state that one step must reach. Only the planner creates a `Target`, from the run's `Desired`. */
import type { Desired, DesiredCertificates, DesiredEtcd, DesiredRelease, EtcdFlag } from './desired.js'

/**
 * A step in a change of the CA. `trust`: members trust both CAs, and keep their certificates. `renew`: they
 * get certificates from the new CA. `drop`: they trust only the new CA.
 */
export type CaStep = 'trust' | 'renew' | 'drop'

/**
 * A step from plain HTTP to TLS. `listen`: members get certificates, and serve clients with and without TLS.
 * `peers`: they use TLS with each other. `close`: they serve and advertise only TLS.
 */
export type TlsStep = 'listen' | 'peers' | 'close'

export interface CaChange {
  readonly step: CaStep
  /** PEM of the CAs that are dropped. */
  readonly oldPem: string
}

/** The flags that one member keeps, whatever a new member would get. */
export interface RetainedFlags {
  readonly member: string
  readonly flags: readonly EtcdFlag[]
}

export interface TargetCertificates extends DesiredCertificates {
  readonly caChange?: CaChange
}

export interface TargetRelease extends DesiredRelease {
  /** Each member keeps its release, usually because `version` is not set. `version` is then the oldest. */
  readonly isRetained?: true
}

export interface TargetEtcd extends DesiredEtcd {
  /** Flags that the inputs leave out, and that stay as the units have them. */
  readonly retainedFlags?: readonly RetainedFlags[]
}

/**
 * An intermediate or final state of a run. It has a value for every input that is not set, and its members,
 * release and CA may differ from the requested ones.
 */
export interface TargetState extends Desired {
  readonly release: TargetRelease
  readonly etcd: TargetEtcd
  readonly certificates: TargetCertificates
  /** The step toward `tls` that the members take. */
  readonly tlsStep?: TlsStep
}

export interface Target extends TargetState {
  /** The intermediate targets that follow in a multi-step upgrade or a CA rotation, in order. */
  readonly laterTargets: readonly TargetState[]
  /** True if reaching this target completes the run. Otherwise the hosts are observed again afterwards. */
  readonly isFinal: boolean
}
