/** The work that prepares a host for a new member of an adopted cluster. File contents may hold secrets. */
import type { AdoptedFile, EtcdFlag, Layout } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { FirstStartFiles } from '../etcd/unit/rewrite-start.js'
import type { CertificateRequest } from '../pki/issue.js'

export interface NewKeyPair {
  readonly certificate: AdoptedFile
  readonly key: AdoptedFile
  readonly request: CertificateRequest
}

export interface NewFile extends AdoptedFile {
  readonly content: string
}

/** The files that a host without etcd gets. They are modeled on those of a running member. */
export interface CopiedInstallation {
  /** The name of the member that serves as the model. */
  readonly model: string
  /** The path of the etcd binary. etcdctl and etcdutl go in the same directory. */
  readonly etcdPath: string
  readonly users: readonly string[]
  readonly pairs: readonly NewKeyPair[]
  readonly caFiles: readonly NewFile[]
  /** These are read from the model only when they are written, and then get the values in `flags`. */
  readonly environmentFiles: readonly AdoptedFile[]
  readonly flags: readonly EtcdFlag[]
  /** The new member's certificate and key that etcd accepts from a client; absent if none are needed. */
  readonly etcdctlPair?: { readonly CERT: string; readonly KEY: string }
  /** Config files, drop-ins and the unit. The unit is last, so a host that has it has everything. */
  readonly files: readonly NewFile[]
}

export interface MemberSetup {
  readonly layout: Layout
  /** Parent directories come first. etcd must be able to write to those of the kind `data`. */
  readonly dirs: readonly (AdoptedFile & { readonly kind: 'folder' | 'data' })[]
  /** Set for a host without etcd. */
  readonly installation?: CopiedInstallation
  /** Set for a host that has the other tool's unit. */
  readonly firstStart?: FirstStartFiles
  /** The predicted values of the host facts that this work changes. */
  readonly predictedFacts: Partial<HostObserved>
}
