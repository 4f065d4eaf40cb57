/* The states in which interrupted runs leave a three-member cluster, and the changes requested next. */
import { type Desired, stayingAndLeavingMembers } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import type { AdvisedRun } from '../../../src/failure.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { type Plan, stepsIn } from '../../../src/plan/plan.js'
import * as w from '../fixtures.js'
import { CLUSTER, rowOf, rows, stopped, unstarted, observedCluster } from './fixtures.js'

export const [one, two, three] = w.members as [Member, Member, Member]
export const OLD = w.desired.layout.dataDir
export const NEW = '/data/etcd'
export const base: Desired = { ...w.desired, roll: { ...w.desired.roll, allowDowntime: true } }
export const withDataDir = (dataDir: string): Desired => ({
  ...base,
  layout: { ...base.layout, dataDir },
  moveData: true,
})
export const newCa: Desired = {
  ...base,
  certificates: { ...base.certificates, caPem: w.otherCa.certPem, issuerPem: w.otherCa.certPem },
}
const atPort = (member: Member): Member => ({ ...member, peerUrl: member.peerUrl.replace('2380', '2390') })

const newPort: Desired = { ...base, members: w.members.map(atPort), etcd: { ...base.etcd, peerPort: 2390 } }
const elsewhere = (member: Member): Member => ({
  ...(JSON.parse(JSON.stringify(member).replaceAll(`${member.address}:`, '10.9.9.9:')) as Member),
  address: '10.9.9.9',
})

export const REQUESTED_CHANGES = {
  same: base,
  'old folder': withDataDir(OLD),
  'new folder': withDataDir(NEW),
  'new CA': newCa,
  'new port': newPort,
  'new address': { ...base, members: [elsewhere(one), two, three] },
  'new address of the third': { ...base, members: [one, two, elsewhere(three)] },
  'new flag': { ...base, etcd: { ...base.etcd, args: [{ name: 'max-txn-ops', value: '256' }] } },
  'new release': { ...base, release: { ...base.release, version: '3.6.15' } },
  leave: { ...base, members: [one, two], leaving: [three] },
  'leave, new CA': { ...newCa, members: [one, two], leaving: [three] },
  'leave, new port': { ...newPort, members: [one, two].map(atPort), leaving: [atPort(three)] },
  'another leaves, new port': { ...newPort, members: [one, three].map(atPort), leaving: [atPort(two)] },
  'leave, new folder': { ...withDataDir(NEW), members: [one, two], leaving: [three] },
  'prune, new folder': { ...withDataDir(NEW), members: [one, two], prune: true },
} as const satisfies Record<string, Desired>

export type Build = (member: Member) => HostObserved

/** Gives a host the unit, and the process if it has one, of other inputs. */
export const deployedWith =
  (desired: Desired, build: Build): Build =>
  (member) => {
    const host = build(member)
    const text = wantedUnit(desired, member)
    const process = host.process && { ...host.process, argv: parseExecStart(text) ?? [] }
    return { ...host, process, service: { ...host.service, unit: w.publicFile(text) } }
  }

/** Returns the observation for these inputs, which finds data only in their directory. */
export const observeWith = (asked: Desired, { hosts, ...observed }: Observed): Observed => ({
  ...observed,
  hosts: hosts
    .filter(({ member }) => [...asked.members, ...(asked.leaving ?? [])].some(({ name }) => name === member))
    .map(({ dataIdentity, ...host }) => {
      const dir = /--data-dir=(\S+)/.exec(host.service.unit?.text ?? '')?.[1]
      const memberId = dataIdentity?.memberId ?? rows[w.names.indexOf(host.member)]!.id
      const atRest = dir && !host.process && { stoppedUnitDataDirs: host.hasMemberData ? [dir] : [] }
      return host.hasMemberData && dir === asked.layout.dataDir
        ? { ...host, ...atRest, dataIdentity: { clusterId: CLUSTER, memberId, ...dataIdentity } }
        : { ...host, ...atRest, hasMemberData: false, dataDir: w.bareHost(one).dataDir }
    }),
})

export const planFor = (asked: Desired, observed: Observed): Plan =>
  makePlan(asked, observeWith(asked, observed), { now: w.now })

const SHOWN = ['revert-leftovers', 'start', 'take-out', 'join', 'remove', 'relocate', 'roll']

/** Returns the inputs of the run that a refusal advises. `base` holds the inputs before the change. */
export const following = (asked: Desired, { set = {}, asBefore = [], onlyHosts }: AdvisedRun): Desired => {
  const asItWas = ({ name }: Member): Member => w.members.find((member) => member.name === name)!
  const edits: Record<string, Partial<Desired>> = {
    'move-data=true': { moveData: true },
    'prune=true': { prune: true },
    [`certificate-sans=${three.address}`]: { certificates: { ...asked.certificates, sans: [three.address] } },
    'peer-port=2380': {
      members: asked.members.map(asItWas),
      leaving: (asked.leaving ?? []).map(asItWas),
      etcd: base.etcd,
    },
    [`certificate-sans=${one.address}`]: { certificates: { ...asked.certificates, sans: [one.address] } },
    'data-dir,wal-dir': { layout: base.layout },
    'ca-cert,ca-key': { certificates: base.certificates },
  }
  const names = [...Object.entries(set).map((entry) => entry.join('=')), asBefore.join()].filter(Boolean)
  const members =
    onlyHosts && stayingAndLeavingMembers(asked).filter(({ address }) => onlyHosts.includes(address))
  return names.reduce<Desired>(
    (desired, name) => {
      if (!edits[name]) throw new Error(`cannot follow ${name}`)
      return { ...desired, ...edits[name] }
    },
    { ...asked, ...(members && { members, leaving: [] }) },
  )
}

/** Returns the main stages of each step with the numbers of their members, or the kinds of a refusal. */
export const outline = (plan: Plan): string =>
  plan.kind === 'blocked'
    ? `refused: ${[...new Set(plan.findings.map(({ kind }) => kind))].join(' ')}`
    : stepsIn(plan)
        .flatMap(({ stages }) => stages.filter(({ kind }) => SHOWN.includes(kind)))
        .map(({ kind, items }) => `${kind} ${items.map(({ member }) => member.at(-1)).join('')}`)
        .join(', ')

export const withThird = (row: MemberListed | undefined, build: Build): Observed =>
  observedCluster([...rows.slice(0, 2), ...(row ? [row] : [])], build)
export const disabled = (build: Build): Build => w.butService(build, { unitFileState: 'disabled' })
export const own = { clusterId: CLUSTER, memberId: rows[2]!.id }
const moved = deployedWith(withDataDir(NEW), w.runningHost)
export const trustingBoth: Build = (member) => {
  const host = w.runningHost(member)
  return { ...host, ...w.files({ ca: w.publicFile(w.otherCa.certPem + w.testCa.certPem) })(host) }
}
const CUT_OFF = { damaged: 'file size too small', dataDir: w.runningHost(three).dataDir }

/** The points at which a run was interrupted. In some, a host has also lost its disk since. */
export const POINTS = {
  'host prepared': withThird(undefined, disabled(w.readyHost)),
  'learner added': withThird(unstarted(2), disabled(w.readyHost)),
  'learner runs': withThird(rowOf(2, { isLearner: true }), w.runningHost),
  'learner stopped': withThird(rowOf(2, { isLearner: true }), stopped(own)),
  'learner cut off': withThird(unstarted(2), w.but(w.readyHost, CUT_OFF)),
  'removed, not cleared': withThird(undefined, stopped(own)),
  'one has the new flag': observedCluster(rows, deployedWith(REQUESTED_CHANGES['new flag'], w.runningHost)),
  'one trusts both CAs': observedCluster(rows, trustingBoth),
  'one trusts both CAs, one reinstalled': observedCluster(rows, trustingBoth, w.bareHost),
  'restart unconfirmed': withThird(rows[2], w.but(w.runningHost, { unconfirmed: true })),
  'move on record': withThird(rows[2], stopped(undefined, { unconfirmed: true, isMovingData: true })),
  'one moved': observedCluster(rows, moved),
  'one moved, one disk lost': observedCluster(rows, moved, stopped()),
  // Only the cluster version shows that the lost member was not the last on an older minor version.
  'one moved, one reinstalled': { ...observedCluster(rows, moved, w.bareHost), clusterVersion: '3.6.0' },
} as const
