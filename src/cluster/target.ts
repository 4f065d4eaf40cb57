/** What one step of a run is heading for. Only the planner makes a target; the inputs are `Desired`. */
import type { Desired, DesiredCertificates, DesiredEtcd, DesiredRelease, EtcdFlag } from './desired.js'

/**
 * A step in a change of the CA. `trust`: members trust both CAs, and keep their certificates. `renew`: they
 * get certificates from the new CA. `drop`: they trust only the new CA.
 */
export type CaStep = 'trust' | 'renew' | 'drop'

/**
 * A step from plain HTTP to TLS. `listen`: members get certificates, and serve clients both. `peers`: they
 * use TLS with each other. `close`: they serve and advertise only TLS.
 */
export type TlsStep = 'listen' | 'peers' | 'close'

export interface CaChange {
  readonly step: CaStep
  /** PEM of the CAs that are dropped. */
  readonly oldPem: string
}

/** The flags that one member keeps, whatever a new member would get. */
export interface KeptFlags {
  readonly member: string
  readonly flags: readonly EtcdFlag[]
}

export interface TargetCertificates extends DesiredCertificates {
  readonly caChange?: CaChange
}

export interface TargetRelease extends DesiredRelease {
  /** Each member keeps its release, usually because `version` is not set. `version` is then the oldest. */
  readonly kept?: true
}

export interface TargetEtcd extends DesiredEtcd {
  /** Flags that the inputs leave out, and that stay as the units have them. */
  readonly kept?: readonly KeptFlags[]
}

/**
 * A state on the way to the inputs. It has a value for every input that is not set, and its members, release
 * and CA may differ from those that were asked for.
 */
export interface TargetState extends Desired {
  readonly release: TargetRelease
  readonly etcd: TargetEtcd
  readonly certificates: TargetCertificates
  /** The step toward `tls` that the members take. */
  readonly tlsStep?: TlsStep
}

export interface Target extends TargetState {
  /** The stops that follow on an upgrade path or in a change of the CA, in order. */
  readonly waypoints: readonly TargetState[]
  /** True if reaching this target completes the run. Otherwise the hosts are observed again afterwards. */
  readonly isFinal: boolean
}
