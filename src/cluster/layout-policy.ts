/**
 * What a run controls in each kind of layout. A rule reads the property that it depends on, instead of asking
 * who installed the member. If a run does not control something, the tool that installed the member does.
 */
import { type Desired, type Layout, RETAINED_INPUTS, type RetainedInput } from './desired.js'
import type { HostObserved } from './observed-host.js'

export interface LayoutPolicy {
  /** The inputs decide the URLs. Otherwise they are in the other tool's files and certificates, and stay. */
  readonly setsAddresses: boolean
  /** The inputs decide every flag. Otherwise they only override some of the other tool's settings. */
  readonly setsAllFlags: boolean
  /** The CA file follows `ca-cert`, so a restart can rotate or replace it. */
  readonly setsCa: boolean
  /** The inputs decide a certificate's subject and SANs. Otherwise a renewal copies them from the old one. */
  readonly setsCertificate: boolean
  /** A run creates, corrects and moves the member's directories, and puts its own files into them. */
  readonly setsDirectories: boolean
  /** A run creates the service user and its group. */
  readonly createsAccount: boolean
  /** A run enables the service, and removes the units that it replaces. */
  readonly managesService: boolean
  /** A deploy installs etcdctl if it is missing. */
  readonly installsEtcdctl: boolean
  /** The retained inputs that change a running member's settings. */
  readonly appliedInputs: readonly RetainedInput[]
}

const OWN: LayoutPolicy = {
  setsAddresses: true,
  setsAllFlags: true,
  setsCa: true,
  setsCertificate: true,
  setsDirectories: true,
  createsAccount: true,
  managesService: true,
  installsEtcdctl: true,
  appliedInputs: RETAINED_INPUTS,
}

const ADOPTED: LayoutPolicy = {
  setsAddresses: false,
  setsAllFlags: false,
  setsCa: false,
  setsCertificate: false,
  setsDirectories: false,
  createsAccount: false,
  managesService: false,
  installsEtcdctl: false,
  appliedInputs: ['local-http-listener', 'metrics-urls'],
}

export const policyOf = ({ adopted }: Layout): LayoutPolicy => (adopted ? ADOPTED : OWN)

/** Returns the policy of the layout that a host's member has now. */
export const policyOn = ({ adopted }: HostObserved): LayoutPolicy => (adopted ? ADOPTED : OWN)

/** Returns the policy of the layout that a host's member has after the run. A container never changes. */
export const policyAfter = (
  { migrateLayout }: Pick<Desired, 'migrateLayout'>,
  host: HostObserved,
): LayoutPolicy => (host.container !== undefined ? ADOPTED : migrateLayout ? OWN : policyOn(host))

/** Returns what a run controls for every member, which decides changes that all of them must share. */
export const clusterPolicy = ({ adoptedLayouts }: Desired): LayoutPolicy => (adoptedLayouts ? ADOPTED : OWN)
