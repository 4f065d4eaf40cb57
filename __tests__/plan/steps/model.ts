/*
 * A cluster as a short list of what is installed on each host, with real units and certificates. It shares no
 * code with the planner's forecast, which is compared with it.
 */
import type { Desired } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { bootstrapMemberId } from '../../../src/etcd/storage/data.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import type { Decision } from '../../../src/run/deploy/decide.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf, memberAt } from '../../pki/members.js'
import * as w from '../fixtures.js'

interface Installed {
  readonly member: Member
  readonly id: string
  readonly version: string
  readonly unit: string
  readonly ca: string
  readonly certificate: string
  readonly dataDir: string
}

export type Model = readonly Installed[]

/** A cluster, and everything that one run is to change about it. */
export interface RequestedChanges {
  /** The number of members before and after. */
  readonly size: readonly [from: number, to: number]
  /** The release before the run, which requests 3.6.14. */
  readonly runs?: string
  readonly directory?: boolean
  readonly port?: boolean
  readonly flag?: boolean
  readonly ca?: boolean
  readonly sharedCertificate?: boolean
}

const MEMBERS = [1, 2, 3, 4, 5].map((number) => memberAt(`10.0.0.${number}`))

export const inputsFor = ({
  size: [from, to],
  directory,
  port,
  flag,
  ca,
  sharedCertificate,
}: RequestedChanges): Desired => {
  const { layout, etcd, certificates, roll } = w.desired
  const peerPort = port ? 2390 : 2380
  const members = MEMBERS.map((member) => ({ ...member, peerUrl: `https://${member.address}:${peerPort}` }))
  const caPem = (ca ? w.otherCa : w.testCa).certPem
  return {
    ...w.desired,
    members: members.slice(0, to),
    leaving: members.slice(to, from),
    ...(directory && { layout: { ...layout, dataDir: '/data/etcd' }, moveData: true }),
    etcd: { ...etcd, peerPort, args: flag ? [{ name: 'max-txn-ops', value: '256' }] : [] },
    certificates: {
      ...certificates,
      caPem,
      issuerPem: caPem,
      rotation: 'finish',
      mode: sharedCertificate ? 'shared' : 'per-member',
    },
    roll: { ...roll, allowDowntime: true },
  }
}

const issue = async ({ members, certificates }: Desired, member: Member): Promise<string> => {
  const authority = authorityOf(certificates.issuerPem === w.otherCa.certPem ? w.otherCa : w.testCa, w.now)
  const issued = await issueForMembers({ authority, receivers: [member], members, certificates, now: w.now })
  return issued.get(member.name)!.certificatePem
}

const install = async (target: Desired, member: Member, id: string, unit: string): Promise<Installed> => ({
  member,
  id,
  unit,
  version: target.release.version,
  ca: target.certificates.caPem,
  certificate: await issue(target, member),
  dataDir: target.layout.dataDir,
})

export const clusterBefore = ({
  size: [size],
  runs = '3.6.14',
  sharedCertificate = false,
}: RequestedChanges): Promise<Model> => {
  const target = {
    ...inputsFor({ size: [size, size], sharedCertificate }),
    release: { ...w.desired.release, version: runs },
  }
  return Promise.all(
    target.members.map((member) =>
      install(
        target,
        member,
        bootstrapMemberId([member.peerUrl], target.etcd.clusterToken),
        wantedUnit(target, member),
      ),
    ),
  )
}

/** Returns the cluster after the first step of a plan. */
export const applyFirstStep = async (model: Model, { plan, target }: Decision): Promise<Model> => {
  const hosts = new Map(model.map((host) => [host.member.name, host]))
  for (const { kind, items } of plan.stages) {
    for (const item of items) {
      const member = target.members.find(({ name }) => name === item.member)!
      const unit = plan.units.find((planned) => planned.member === item.member)?.text ?? ''
      const set = (change: Partial<Installed>) =>
        hosts.set(item.member, { ...hosts.get(item.member)!, ...change })
      const parts = kind === 'roll' && 'parts' in item ? item.parts : []
      if (kind === 'join') set(await install(target, member, `abc${hosts.size}`, unit))
      if (kind === 'remove') hosts.delete(item.member)
      if (kind === 'relocate') set({ unit, dataDir: target.layout.dataDir })
      if (kind === 'certificates' || parts.includes('certificate'))
        set({ certificate: await issue(target, member) })
      if (kind === 'correct' || parts.includes('unit')) set({ unit })
      if (parts.includes('address')) set({ member })
      if (parts.includes('release')) set({ version: target.release.version })
      if (parts.includes('ca')) set({ ca: target.certificates.caPem })
    }
  }
  return [...hosts.values()]
}

/** Returns what a run with these inputs sees. */
export const observeModel = (model: Model, asked: Desired, leader = 0): Observed => ({
  links: [],
  hosts: [...asked.members, ...(asked.leaving ?? [])].map((member) => {
    const installed = model.find((host) => host.member.name === member.name)
    return installed ? observeModelHost(installed, asked) : w.bareHost(member)
  }),
  cluster: {
    clusterId: w.cluster.clusterId,
    members: model.map(({ id, member: { name, peerUrl, clientUrl } }) => ({
      id,
      name,
      peerUrls: [peerUrl],
      clientUrls: [clientUrl],
      isLearner: false,
    })),
    statuses: model.map(({ member, version }, index) => ({
      member: member.name,
      version,
      storageVersion: '',
      isLeader: index === leader % model.length,
    })),
  },
})

const observeModelHost = (
  { member, id, version, unit, ca, certificate, dataDir }: Installed,
  asked: Desired,
): HostObserved => {
  const host = w.runningHost(member)
  const binary = { version, sha256: version }
  return {
    ...host,
    ...w.files({ ca: w.publicFile(ca), certificate: w.publicFile(certificate) })(host),
    ...(dataDir === asked.layout.dataDir
      ? { dataIdentity: { clusterId: w.cluster.clusterId, memberId: id } }
      : { hasMemberData: false, dataDir: w.bareHost(member).dataDir }),
    binaries: { etcd: binary, etcdctl: binary, etcdutl: binary },
    service: { ...host.service, unit: w.publicFile(unit) },
    process: { pid: 4711, exeSha256: version, argv: parseExecStart(unit) ?? [] },
  }
}
