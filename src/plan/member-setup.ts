/** The work that prepares a host for a member in another tool's layout. Its texts may hold secrets. */
import type { AdoptedFile, EtcdFlag, Layout } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { FirstStart } from '../etcd/unit/rewrite-start.js'
import type { CertificateRequest } from '../pki/issue.js'

export interface NewPair {
  readonly certificate: AdoptedFile
  readonly key: AdoptedFile
  readonly request: CertificateRequest
}

export interface NewFile extends AdoptedFile {
  readonly content: string
}

/** The files that a blank host gets, like those of a running member. */
export interface Copy {
  /** The name of that member. */
  readonly model: string
  /** The path of etcd. Its tools go beside it. */
  readonly program: string
  readonly users: readonly string[]
  readonly pairs: readonly NewPair[]
  readonly caFiles: readonly NewFile[]
  /** These are read from the model only when they are written, and then get the values in `flags`. */
  readonly environmentFiles: readonly AdoptedFile[]
  readonly flags: readonly EtcdFlag[]
  /** The paths of the new member's pair that etcd accepts from a client; absent if it needs none. */
  readonly etcdctlPair?: { readonly CERT: string; readonly KEY: string }
  /** Config files, drop-ins and the unit. The unit is last, so a host that has it has everything. */
  readonly files: readonly NewFile[]
}

export interface MemberSetup {
  readonly layout: Layout
  /** Parents come first. etcd must be able to write in those of the kind `data`. */
  readonly folders: readonly (AdoptedFile & { readonly kind: 'folder' | 'data' })[]
  /** Set for a blank host. */
  readonly copy?: Copy
  /** Set for a host that has the other tool's unit. */
  readonly firstStart?: FirstStart
  /** The facts of the host that this work changes. */
  readonly foreseen: Partial<HostObserved>
}
