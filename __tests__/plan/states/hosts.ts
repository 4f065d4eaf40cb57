import type { Member } from '../../../src/cluster/member.js'
import type { DataIdentity, HostObserved } from '../../../src/cluster/observed-host.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf, desiredCertificates, memberAt } from '../../pki/members.js'
import type { TestCa } from '../../pki/openssl.js'
import * as w from '../fixtures.js'

/** Enough members for the largest of these clusters. */
export const members: readonly Member[] = [1, 2, 3, 4, 5].map((number) => memberAt(`10.0.0.${number}`))

export const CLUSTER = w.cluster.clusterId
/** The ID of the member at this address. */
export const idOf = ({ address }: Member): string => `8e9e05c52164694${address.split('.').at(-1)}`

/** A state of a host, and its effect on the member. */
export interface HostState {
  /** Completes the phrase "a host that". */
  readonly is: string
  /** The role in the member list; `added` has never started. Absent if the member is not listed. */
  readonly row?: 'voter' | 'learner' | 'added'
  /** Set if the member takes part in votes. */
  readonly votes?: true
  /** Set if the host is unreachable: its line is deleted from `hosts`, and `prune` is true. */
  readonly away?: true
  /** The version that etcd reports to local requests. Absent if it does not answer. */
  readonly serves?: string
  readonly host: (member: Member) => HostObserved
}

const certificatesOf = async (ca: TestCa, days: number): Promise<(member: Member) => string> => {
  const certificates = desiredCertificates({ caPem: ca.certPem, days })
  const authority = authorityOf(ca, w.now)
  const issued = await issueForMembers({ authority, receivers: members, members, certificates, now: w.now })
  return ({ name }) => issued.get(name)!.certificatePem
}
const valid = await certificatesOf(w.testCa, 3650)
const ended = await certificatesOf(w.testCa, 0)
const others = await certificatesOf(w.otherCa, 3650)

const own = (member: Member): DataIdentity => ({ clusterId: CLUSTER, memberId: idOf(member) })

type Build = (member: Member) => HostObserved

const serving: Build = (member) => {
  const host = w.runningHost(member)
  return {
    ...host,
    ...w.files({ certificate: w.publicFile(valid(member)) })(host),
    dataIdentity: own(member),
  }
}

/** Returns the builder with changes to the service and to other facts. */
const but =
  (build: Build, service: Partial<HostObserved['service']>, more: Partial<HostObserved> = {}): Build =>
  (member) => {
    const host = build(member)
    return { ...host, service: { ...host.service, ...service }, ...more }
  }

const GONE = { process: undefined, listeners: [] }
const stopped = but(serving, { activeState: 'inactive', subState: 'dead', mainPid: 0 }, GONE)
const LOOPS = {
  activeState: 'activating',
  subState: 'auto-restart',
  result: 'exit-code',
  mainPid: 0,
  restarts: 14,
}
const loops = but(serving, LOOPS, GONE)
const waits = but(serving, { activeState: 'activating', subState: 'start' })
const holding =
  (build: Build, dataOf: DataIdentity): Build =>
  (member) => ({ ...build(member), dataIdentity: dataOf })
const OLDER = '3.6.13'
const older: Build = (member) => {
  const host = serving(member)
  const binary = { sha256: 'dd', version: OLDER }
  return {
    ...host,
    binaries: { etcd: binary, etcdctl: binary, etcdutl: { ...binary, version: '' } },
    process: { ...host.process!, exeSha256: binary.sha256 },
  }
}
const withoutData: Build = (member) => {
  const { dataIdentity, ...host } = stopped(member)
  return { ...host, hasMemberData: false, dataDir: { ...host.dataDir, empty: true } }
}
const fromOthers: Build = (member) => {
  const host = waits(member)
  const files = { ca: w.publicFile(w.otherCa.certPem), certificate: w.publicFile(others(member)) }
  return { ...host, ...w.files(files)(host) }
}
const expired: Build = (member) => {
  const host = serving(member)
  return { ...host, ...w.files({ certificate: w.publicFile(ended(member)) })(host) }
}

const VERSION = w.desired.release.version

/** Every known host state, by name. */
export const HOST_STATES = {
  bare: { is: 'is new', host: w.bareHost },
  healthy: { is: 'is healthy', row: 'voter', votes: true, serves: VERSION, host: serving },
  stopped: { is: 'is stopped, with its data', row: 'voter', host: stopped },
  looping: { is: 'is in a crash loop with its data', row: 'voter', host: loops },
  damaged: {
    is: 'is in a crash loop because its log is damaged',
    row: 'voter',
    host: but(loops, {}, { damaged: 'walpb: crc mismatch' }),
  },
  wiped: { is: 'has lost its data', row: 'voter', host: but(withoutData, { startRefused: 'assert' }) },
  reinstalled: { is: 'was reinstalled', row: 'voter', host: w.bareHost },
  removed: {
    is: 'has data of a member that was removed',
    host: holding(loops, { clusterId: CLUSTER, memberId: 'dead' }),
  },
  foreign: {
    is: 'has data of another cluster',
    host: holding(stopped, { clusterId: 'c0ffee', memberId: 'bad' }),
  },
  copied: {
    is: 'has a copy of the data of another member',
    row: 'voter',
    host: holding(stopped, own(members[0]!)),
  },
  unstarted: { is: 'was added by hand and has never started', row: 'added', host: w.bareHost },
  learner: { is: 'is a learner', row: 'learner', serves: VERSION, host: serving },
  older: { is: 'runs an older release', row: 'voter', votes: true, serves: OLDER, host: older },
  expired: { is: 'has an expired certificate', row: 'voter', votes: true, host: expired },
  otherCa: { is: 'has certificates from another CA', row: 'voter', host: fromOthers },
  unreachable: {
    is: 'is gone: its line was deleted from `hosts`, and `prune` is true',
    row: 'voter',
    away: true,
    host: w.bareHost,
  },
} as const satisfies Readonly<Record<string, HostState>>

export type StateName = keyof typeof HOST_STATES
export const STATE_NAMES = Object.keys(HOST_STATES) as readonly StateName[]

/** The test in `__tests__/e2e` that covers each state on real hosts. Other states test only the planner. */
export const REAL: Partial<Record<StateName, string>> = {
  bare: 'members/members',
  healthy: 'bootstrap/deploy',
  stopped: 'roll/roll-disturbed',
  wiped: 'members/members',
  removed: 'members/members',
  foreign: 'access/faults-state',
  copied: 'members/states',
  learner: 'members/members-killed',
  older: 'roll/roll-good',
  expired: 'tls-health/renewal',
  otherCa: 'members/states',
  unreachable: 'members/members',
}
