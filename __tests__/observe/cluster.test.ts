import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { Site } from '../../src/host/site.js'
import {
  observeAccess,
  observeCluster,
  observeData,
  memberCommands,
  type HostWithResults,
} from '../../src/observe/cluster.js'
import type { ObservedMember } from '../../src/observe/links.js'
import type { CommandResult } from '../../src/ssh/host-session.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { siteOf } from '../host/site.js'
import { makeCa } from '../pki/openssl.js'
import { digestOutput } from './key-store.fixture.js'

const list = (clusterId: string): CommandResult => ({
  code: 0,
  stdout: `{"header":{"cluster_id":${BigInt(`0x${clusterId}`)}},"members":[{"ID":1,"name":"etcd-${clusterId}"}]}`,
  stderr: '',
})
const down: CommandResult = { code: 1, stdout: '', stderr: 'Error: context deadline exceeded\n' }

/**
 * Builds hosts 1, 2, ... from etcdctl's member list and status results. `undefined` means that etcd is not
 * running there.
 */
const hosts = (
  lists: readonly (CommandResult | undefined)[],
  statusOf: (member: number) => CommandResult = () => down,
): readonly HostWithResults[] =>
  lists.map((answer, index) => {
    const name = `etcd-${index + 1}`
    return {
      member: {
        name,
        address: `10.0.0.${index + 1}`,
        clientUrl: `https://10.0.0.${index + 1}:2379`,
        peerUrl: `https://10.0.0.${index + 1}:2380`,
        ssh: { user: 'root', host: name, port: 22 },
      },
      site: siteOf({ member: name }),
      host: { service: { activeState: answer === undefined ? 'inactive' : 'active' } } as HostObserved,
      results: answer === undefined ? [] : [answer, statusOf(index + 1)],
    }
  })

describe("reading the cluster's state from its members", () => {
  it.each([
    ['no cluster if etcd is not running', [undefined, undefined], undefined],
    ['no cluster if no member responds', [down, down], undefined],
    ['the cluster of the only member that responds', [down, list('abc'), undefined], { clusterId: 'abc' }],
    [
      "the majority's cluster, and lists members of other clusters",
      [list('e1'), list('abc'), list('abc')],
      {
        clusterId: 'abc',
        elsewhere: [{ member: 'etcd-1', clusterId: 'e1' }],
      },
    ],
    [
      "the first member's cluster in a tie",
      [list('e1'), list('abc')],
      {
        clusterId: 'e1',
        elsewhere: [{ member: 'etcd-2', clusterId: 'abc' }],
      },
    ],
  ] as const)('returns %s', (_name, answers, expected) => {
    const { cluster: found } = observeCluster(hosts(answers))
    if (expected === undefined) expect(found).toBeUndefined()
    else {
      const { members, ...rest } = found!
      expect(rest).toEqual(expected)
      expect(members.map(({ name }) => name)).toEqual([`etcd-${expected.clusterId}`])
    }
  })

  it("returns each member's own status", () => {
    const status = (member: number, leader: number, version: string): CommandResult => ({
      code: 0,
      stdout: `[{"Endpoint":"https://10.0.0.${member}:2379","Status":{"header":{"member_id":${member},"revision":${70 * leader}},"version":"${version}","leader":${leader},"dbSize":20,"dbSizeInUse":8,"raftTerm":3,"raftIndex":9007199254740993,"storageVersion":"3.6.0"}}]`,
      stderr: '',
    })
    // A member that sees no leader may be behind the cluster's log.
    const answers = [status(1, 0, '3.6.13'), status(2, 2, '3.6.14'), down]
    const three = [list('abc'), list('abc'), list('abc')]
    const { cluster, silent } = observeCluster(hosts(three, (member) => answers[member - 1]!))
    const sizes = { dbSize: 20, dbSizeInUse: 8 }
    expect(cluster?.statuses).toEqual([
      { member: 'etcd-1', version: '3.6.13', storageVersion: '3.6.0', isLeader: false, ...sizes },
      {
        member: 'etcd-2',
        version: '3.6.14',
        storageVersion: '3.6.0',
        isLeader: true,
        ...sizes,
        revision: '140',
        raft: { term: '3', index: '9007199254740993' },
      },
    ])
    expect(silent).toEqual([{ member: 'etcd-3', reason: 'context deadline exceeded', statusTimedOut: true }])
  })

  it('lists each alarm once, however many members report it', () => {
    const status = (member: number): CommandResult => ({
      code: 0,
      stdout: `[{"Endpoint":"https://10.0.0.${member}:2379","Status":{"header":{"member_id":${member}},"version":"3.5.16","dbSize":20,"leader":1,"errors":["etcdserver: no leader","memberID:31 alarm:NOSPACE ","memberID:10 alarm:CORRUPT"]}}]`,
      stderr: '',
    })
    const { cluster } = observeCluster(hosts([list('abc'), list('abc')], status))
    expect(cluster?.alarms).toEqual([
      { memberId: '1f', alarm: 'NOSPACE' },
      { memberId: 'a', alarm: 'CORRUPT' },
    ])
    expect(cluster?.statuses?.map(({ dbSize }) => dbSize)).toEqual([20, 20])
  })

  it('queries each member at its own endpoint', () => {
    const [{ member }] = hosts([undefined]) as [HostWithResults]
    expect(memberCommands(member).map(({ argv }) => `${argv.slice(-2).join(' ')} of ${argv[1]}`)).toEqual([
      'member list of --endpoints=https://10.0.0.1:2379',
      'endpoint status of --endpoints=https://10.0.0.1:2379',
    ])
  })

  it('keeps the status of a member whose member list fails, and compares the data of the serving members', async () => {
    const status = (member: number): CommandResult => ({
      code: 0,
      stdout: `[{"Endpoint":"https://10.0.0.${member}:2379","Status":{"header":{"member_id":${member},"revision":7},"version":"3.5.16","dbSize":20,"leader":1,"raftTerm":3,"raftIndex":9,"raftAppliedIndex":9}}]`,
      stderr: '',
    })
    const asked: string[] = []
    const run =
      (site: string): Site['run'] =>
      () => {
        asked.push(site)
        return Promise.resolve(digestOutput(site.at(-1)!, 7, []))
      }
    const seen = hosts([list('abc'), list('abc'), down], status).map((host) => ({
      ...host,
      site: { ...host.site, run: run(host.member.name) },
    }))
    const { cluster, silent, serving } = observeCluster(seen)
    const data = await observeData(serving)
    expect(silent).toEqual([{ member: 'etcd-3', reason: 'context deadline exceeded' }])
    expect(cluster?.statuses?.map(({ member }) => member)).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
    expect(data).toEqual({ dataCompared: { matching: ['etcd-1', 'etcd-2'], keys: 0 } })
    expect(asked).toEqual(['etcd-1', 'etcd-2'])
  })
})

const desired = desiredOf({ addresses: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] })

const pem = (name: string): string => makeCa({ key: 'P-256', subject: `/O=x/CN=${name}` }).certPem
const etcd = pem('etcd')
const FUTURE = 'Error: etcdserver: mvcc: required revision is a future revision'
const NOBODY = 'Failed to get the hash of endpoint x (rpc error: code = Unknown desc = auth: user not found)'

/**
 * Observes access for hosts given as a certificate and etcdctl's error output. `undefined` means that the
 * service is stopped.
 */
const asked = async (
  ...hosts: readonly (readonly [certificate: string, says: string | Error | undefined])[]
) => {
  const calls: (readonly string[])[] = []
  const seen = hosts.map(([text, says], index): ObservedMember => {
    const member = desired.members[index]!
    const run = ({ args = [] }: { args?: readonly string[] }) => {
      calls.push(args)
      return says instanceof Error
        ? Promise.reject(says)
        : Promise.resolve({ code: 1, stdout: '', stderr: says ?? '' })
    }
    return {
      member,
      site: siteOf({ member: member.name, run }),
      host: {
        service: { activeState: says === undefined ? 'failed' : 'active' },
        files: { serverCertificate: { path: 'etcd.pem', mode: '644', owner: 'root', text } },
      } as unknown as HostObserved,
    }
  })
  return { refused: await observeAccess(seen), calls }
}

describe("the check that etcd authentication accepts the members' certificates", () => {
  it('reports no refusal if etcd rejects only the revision, and sends one query per common name', async () => {
    const { refused, calls } = await asked([etcd, FUTURE], [etcd, FUTURE], [etcd, FUTURE])
    expect(refused).toEqual([])
    expect(calls).toHaveLength(1)
    expect(calls[0]).toContain('hashkv')
    expect(calls[0]).toContain('--rev=9223372036854775807')
  })

  it('lists all members whose certificate has a rejected common name', async () => {
    const { refused, calls } = await asked([etcd, NOBODY], [pem('other'), FUTURE], [etcd, FUTURE])
    expect(refused).toEqual([
      { members: ['etcd-10.0.0.1', 'etcd-10.0.0.3'], user: 'etcd', reason: 'etcdserver: user not found' },
    ])
    expect(calls).toHaveLength(2)
  })

  it.each([
    ['a member that is down', undefined],
    ['a member that cannot be queried', new Error('lost')],
    ['a member that times out', 'Error: context deadline exceeded'],
    ['a file permission error on the key', 'open /etc/kubernetes/ssl/etcd-key.pem: permission denied'],
  ])('infers no refusal from %s', async (_, says) => expect((await asked([etcd, says])).refused).toEqual([]))
})
