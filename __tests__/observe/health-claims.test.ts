/** The probe and the rules together, on clusters whose first answers look healthy. */
import { describe, expect, it } from 'vitest'
import type { RunEtcdctl } from '../../src/etcd/api/etcdctl.js'
import { evaluateHealth } from '../../src/health/evaluate.js'
import { checkData } from '../../src/observe/data.js'
import { comparableMembers, type HealthProbe, probeHealth } from '../../src/observe/health/probe.js'
import { digestOutput } from './key-store.fixture.js'

interface Server {
  readonly id?: number
  readonly version?: string
  readonly advertises?: string
  readonly hash?: number
  /** The error of every request that must be committed. */
  readonly writeError?: string
}

const urlOf = (index: number): string => `https://10.0.0.${index + 1}:2379`

/** Behaves like etcdctl 3.4, whose `endpoint health` only reads. */
const oldEtcdctl = (servers: readonly Server[]) => {
  const calls: string[] = []
  const run: RunEtcdctl = (argv) => {
    const endpoint = argv[1]!.slice('--endpoints='.length)
    const server = servers.find((_, index) => urlOf(index) === endpoint)!
    const { id = 1, version = '3.5.30', advertises = urlOf(0), hash = 7, writeError } = server
    const call = argv.filter((word) => !word.startsWith('--')).join(' ')
    calls.push(call)
    if (call === 'etcdctl alarm list' && writeError)
      return Promise.resolve({ code: 1, stdout: '', stderr: `Error: ${writeError}\n` })
    if (call === 'etcdctl txn') return Promise.resolve(digestOutput(String(id), 5, [['key', String(hash)]]))
    const header = { cluster_id: 9, member_id: id, revision: 5 }
    const ids = [...new Set(servers.map((one) => one.id ?? 1))]
    const replies: Record<string, unknown> = {
      'etcdctl endpoint health': [{ endpoint, health: true, took: '2ms' }],
      'etcdctl endpoint status': [{ Endpoint: endpoint, Status: { header, version, leader: 1 } }],
      'etcdctl member list': {
        header,
        members: ids.map((ID) => ({ ID, name: `m${ID}`, clientURLs: [advertises] })),
      },
      'etcdctl alarm list': {},
    }
    return Promise.resolve({ code: 0, stdout: JSON.stringify(replies[call]), stderr: '' })
  }
  return { run, calls }
}

const probeOf = (servers: readonly Server[], mayHaveOldEtcdctl: boolean) => {
  const { run, calls } = oldEtcdctl(servers)
  const endpoints = servers.map((_, ownRunner) => ({
    endpoint: urlOf(ownRunner),
    name: '',
    localEtcdctlIndex: ownRunner,
  }))
  const probe: HealthProbe = { endpoints, etcdctls: servers.map(() => run), mayHaveOldEtcdctl }
  return { probe, calls }
}

const check = async (servers: readonly Server[], mayHaveOldEtcdctl = false) => {
  const { probe, calls } = probeOf(servers, mayHaveOldEtcdctl)
  const answers = await probeHealth(probe)
  const data = await checkData(comparableMembers(probe, answers), 0)
  const expected = { members: undefined, maxLatencyMs: undefined, clusterId: '' }
  const { findings, rules } = evaluateHealth({ from: 'endpoints', expected, answers, data })
  return { findings, kinds: findings.map(({ kind }) => kind), rules, calls }
}

describe('endpoints that report the same member ID', () => {
  it('are separate clusters if each advertises another URL', async () => {
    const { findings, rules } = await check([0, 1].map((index) => ({ advertises: urlOf(index) })))
    expect(findings).toMatchObject([
      {
        kind: 'cluster',
        severity: 'error',
        cause:
          'the endpoints are separate clusters with the same IDs, as they list one member differently (https://10.0.0.1:2379: m1 at https://10.0.0.1:2379; https://10.0.0.2:2379: m1 at https://10.0.0.2:2379)',
      },
    ])
    expect(rules.find(({ kind }) => kind === 'leader')?.result).toBe('not checked')
  })

  it('have their data compared, and are named by their URLs', async () => {
    expect((await check([{ hash: 7 }, { hash: 8 }])).findings).toMatchObject([
      { kind: 'data', cause: expect.stringContaining(`${urlOf(1)} has another`) as string },
    ])
  })

  it('pass if they lead to one member', async () => {
    const { kinds, rules } = await check([{}, {}])
    expect(kinds).toEqual([])
    expect(rules.find(({ kind }) => kind === 'data')?.result).toBe('passed')
  })
})

describe('a member that serves reads but commits nothing', () => {
  const stuck = { id: 2, writeError: 'context deadline exceeded' }

  it('fails the check if the release of etcdctl is unknown', async () => {
    expect((await check([{}, stuck], true)).findings).toMatchObject([
      { kind: 'latency', severity: 'error', members: [urlOf(1)] },
    ])
  })

  it('fails the check with the etcdctl of an etcd 3.4', async () => {
    const version = '3.4.23'
    expect((await check([{ version }, { ...stuck, version }])).kinds).toEqual(['latency'])
  })
})

describe('the separate write test', () => {
  it('does not take a denied request for a write outage', async () => {
    const { kinds } = await check([{ writeError: 'etcdserver: user name is empty' }], true)
    expect(kinds).toEqual(['authentication'])
  })

  it('is left out if etcdctl is known to make it', async () => {
    expect((await check([{}, { id: 2 }])).calls).not.toContain('etcdctl alarm list')
  })
})

it('reports each member as down if no host has a running etcd to query with', async () => {
  const endpoints = ['a', 'b'].map((name, index) => ({ name, endpoint: urlOf(index) }))
  const expected = { members: undefined, maxLatencyMs: undefined, clusterId: '' }
  const answers = await probeHealth({ endpoints, etcdctls: [] })
  expect(evaluateHealth({ from: 'hosts', expected, answers }).findings).toMatchObject([
    { kind: 'down', members: ['a'] },
    { kind: 'down', members: ['b'] },
  ])
})
