import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import type { EtcdctlResult, RunEtcdctl } from '../../src/etcd/api/etcdctl.js'
import { evaluateAnswers } from '../../src/health/evaluate.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import { comparableMembers, probeHealth, waitHealthy } from '../../src/observe/health/probe.js'
import { queryEndpoint, STATUS } from '../../src/observe/query.js'
import { unhealthy, withEndpoint, withStatus } from '../cluster/answers.fixture.js'
import { verdictOn } from '../health/readings.fixture.js'

const URLS = ['https://10.0.0.1:2379', 'https://10.0.0.2:2379', 'https://10.0.0.3:2379']
const endpoints = URLS.map((endpoint, index) => ({ endpoint, name: `etcd-${index + 1}` }))

const atHome = endpoints.map((endpoint, ownRunner) => ({ ...endpoint, localEtcdctlIndex: ownRunner }))

/**
 * How an endpoint behaves as seen from one runner. `down` refuses connections, and `overloaded` lets requests
 * time out.
 */
type Concurrency = 'healthy' | 'slow' | 'overloaded' | 'down'

/** A stub etcdctl on a host from which the endpoints behave in these ways. It records every query. */
const stubEtcdctl = (...manners: readonly Concurrency[]) => {
  const asked: string[] = []
  const run: RunEtcdctl = async (argv) => {
    const url = argv[1]!.slice('--endpoints='.length)
    const call = argv
      .filter((word) => !word.startsWith('--'))
      .slice(1)
      .join(' ')
    asked.push(`${call} ${URLS.indexOf(url) + 1}`)
    const manner = manners[URLS.indexOf(url)] ?? 'down'
    if (manner === 'slow') await sleep(1700)
    const result = reply(call, url, manner === 'healthy' || manner === 'slow')
    return manner === 'down' ? { ...result, stderr: REFUSED } : result
  }
  return { run, asked }
}

const REFUSED = 'dial tcp 10.0.0.9:2379: connect: connection refused'
const openHost = () => stubEtcdctl('healthy', 'healthy', 'healthy')

/** Three hosts, each of which reaches only its own endpoint. */
const behindFirewalls = () =>
  URLS.map((own) => stubEtcdctl(...URLS.map((url) => (url === own ? 'healthy' : 'down'))))

const reply = (call: string, url: string, healthy: boolean): EtcdctlResult => {
  const deadline = { code: 1, stderr: 'Error: context deadline exceeded\n' }
  if (call === 'endpoint health') {
    const row = { endpoint: url, health: healthy, took: '2ms', ...(healthy ? {} : { error: 'deadline' }) }
    return { code: healthy ? 0 : 1, stdout: JSON.stringify([row]), stderr: '' }
  }
  if (!healthy) return { ...deadline, stdout: '' }
  if (call === 'endpoint status') {
    const header = { cluster_id: 1, member_id: 2 + URLS.indexOf(url) }
    const status = { header, version: '3.5.16', leader: 2 }
    return { code: 0, stdout: JSON.stringify([{ Endpoint: url, Status: status }]), stderr: '' }
  }
  if (call === 'member list') {
    return { code: 0, stdout: '{"header":{"cluster_id":1},"members":[{"ID":2,"name":"etcd-1"}]}', stderr: '' }
  }
  return { code: 0, stdout: '{}', stderr: '' }
}

const broken: RunEtcdctl = () =>
  Promise.resolve({ code: 127, stdout: '', stderr: 'env: /bin/etcdctl: No such file or directory\n' })
const lost: RunEtcdctl = () => Promise.reject(new Error('the connection is lost.'))

const healthOf = (answers: Awaited<ReturnType<typeof probeHealth>>): (boolean | string)[] =>
  answers.endpoints.map(({ health }) => (health.ok ? health.value.healthy : health.reason))

describe('the cluster health probe', () => {
  it("queries each endpoint's health and status and one member list, all from the first host", async () => {
    const [first, second] = [
      stubEtcdctl('healthy', 'healthy', 'healthy'),
      stubEtcdctl('healthy', 'healthy', 'healthy'),
    ]
    const answers = await probeHealth({ endpoints, etcdctls: [first.run, second.run] })
    expect(healthOf(answers)).toEqual([true, true, true])
    expect(answers.endpoints.map(({ endpoint, name }) => [endpoint, name])).toEqual(
      endpoints.map(({ endpoint, name }) => [endpoint, name]),
    )
    expect(answers.members.ok && answers.members.value.members).toHaveLength(1)
    expect(answers.alarms).toEqual({ ok: true, value: [] })
    expect(first.asked).toEqual([
      ...['health', 'status'].flatMap((what) => [1, 2, 3].map((number) => `endpoint ${what} ${number}`)),
      'member list 1',
    ])
    expect(second.asked).toEqual([])
  })

  it('takes the member list from a healthy endpoint', async () => {
    const { run, asked } = stubEtcdctl('down', 'down', 'healthy')
    const answers = await probeHealth({ endpoints, etcdctls: [run] })
    expect(healthOf(answers)).toEqual([false, false, true])
    expect([answers.members.ok, answers.alarms.ok]).toEqual([true, true])
    expect(asked.filter((call) => /list/.test(call))).toEqual(['member list 3'])
  })

  it.each([
    ['has no etcdctl', broken],
    ['has lost its connection', lost],
  ])('queries from another host if the first one %s', async (_name, first) => {
    const second = stubEtcdctl('healthy', 'down', 'healthy')
    const answers = await probeHealth({ endpoints, etcdctls: [first, second.run] })
    expect(healthOf(answers)).toEqual([true, false, true])
  })

  it('reports the reason if no host can run the queries', async () => {
    const answers = await probeHealth({ endpoints, etcdctls: [broken, lost] })
    expect(healthOf(answers)[0]).toMatch(/No such file|connection is lost/)
    expect([answers.members.ok, answers.alarms.ok]).toEqual([false, false])
  })

  it('tries one fallback host per probe, and the next host in the next probe', async () => {
    const probe = { endpoints, etcdctls: [stubEtcdctl().run, openHost().run] }
    expect(healthOf(await probeHealth(probe))).toEqual([false, false, false])
    expect(healthOf(await probeHealth(probe, 1))).toEqual([true, true, true])
  })

  it.each([
    ['slow', ['endpoint health 2', 'endpoint status 2']],
    ['overloaded', ['endpoint health 2', 'endpoint status 2']],
    ['down', ['endpoint health 2', 'endpoint health 2']],
  ] as const)('sends only two queries to a member that is %s', async (manner, expected) => {
    const hosts = URLS.map(() => stubEtcdctl('healthy', manner, 'healthy'))
    await probeHealth({ endpoints: atHome, etcdctls: hosts.map(({ run }) => run) })
    expect(hosts.flatMap(({ asked }) => asked).filter((call) => call.endsWith('2'))).toEqual(expected)
  })

  it('queries each endpoint only from its own host, using exactly the prefetched commands', async () => {
    const hosts = behindFirewalls()
    const fetched = hosts.map(() => stubEtcdctl())
    const answers = await probeHealth({
      endpoints: atHome,
      etcdctls: hosts.map(({ run }) => run),
      prefetch: (runner, commands) => {
        for (const { argv, timeoutMs } of commands) void fetched[runner]!.run(argv, timeoutMs)
        return hosts[runner]!.run
      },
    })
    expect(healthOf(answers)).toEqual([true, true, true])
    const expected = [
      ['endpoint health 1', 'endpoint status 1', 'member list 1'],
      ['endpoint health 2', 'endpoint status 2'],
      ['endpoint health 3', 'endpoint status 3'],
    ]
    expect(hosts.map(({ asked }) => asked)).toEqual(expected)
    expect(fetched.map(({ asked }) => asked)).toEqual(expected)
  })

  it.each([
    ['has no etcdctl', broken],
    ['has lost its SSH connection', lost],
    ['cannot connect to it', stubEtcdctl().run],
  ])('queries a member from another host if its own host %s', async (_name, own) => {
    const [second, third] = [openHost(), openHost()]
    const probe = { endpoints: atHome, etcdctls: [own, second.run, third.run] }
    const answers = await probeHealth(probe)
    expect([...healthOf(answers), answers.members.ok]).toEqual([true, true, true, true])
    const statuses = await Promise.all(
      comparableMembers(probe, answers).map(({ route }) => queryEndpoint(route, STATUS)),
    )
    expect(statuses.map(({ ok }) => ok)).toEqual([true, true, true])
    expect(third.asked.filter((call) => call.endsWith('1'))).toEqual([])
  })

  it('suggests a firewall, and explains the fallback, only for a member that was queried from another host', async () => {
    const [first] = behindFirewalls()
    const answers = await probeHealth({ endpoints: atHome, etcdctls: [first!.run, lost, stubEtcdctl().run] })
    expect(answers.endpoints.map(({ health }) => health.ok && health.value.cause)).toEqual([
      '',
      `${REFUSED}; its own host could not query it: the connection is lost; a firewall may close its client port to the other hosts, or the host is off`,
      REFUSED,
    ])
    expect(
      evaluateAnswers(answers, { members: undefined, clusterId: '', maxLatencyMs: undefined })
        .problems.filter(({ kind }) => kind === 'down')
        .map(({ symptom }) => symptom),
    ).toEqual(['host-unreachable', undefined])
  })

  it.each([
    [
      'has no etcdctl',
      { localEtcdctlIndex: 0 },
      'its own host could not query it: env: /bin/etcdctl: No such file or directory',
    ],
    ['has a stopped etcd', { isHostUp: true, isStopped: true }, 'its own host could not query it'],
    [
      'has rejected the login',
      { isHostUp: true },
      'its own host could not query it; a firewall may close its client port to the other hosts',
    ],
  ])('does not suggest that a host is off if it %s', async (_, host, hint) => {
    const probe = { endpoints: [{ ...endpoints[0]!, ...host }], etcdctls: [broken, stubEtcdctl().run] }
    const { health } = (await probeHealth(probe)).endpoints[0]!
    expect(health).toMatchObject({ value: { cause: `${REFUSED}; ${hint}` } })
    expect(health).not.toHaveProperty('value.isHostUnreachable')
  })
})

const verdict = (...problems: readonly string[]): HealthVerdict => ({
  healthy: problems.length === 0,
  endpoints: [],
  problems: problems.map((text) => ({ kind: 'down', text })),
  clusterId: '',
  leader: '',
  version: '',
  members: [],
  findings: [],
  rules: [],
})

const wait = async (looks: readonly HealthVerdict[], timeoutMs: number, signal?: AbortSignal) => {
  const said: string[] = []
  let count = 0
  const last = await waitHealthy({
    observe: () => Promise.resolve(looks[Math.min(count++, looks.length - 1)]!),
    timeoutMs,
    everyMs: 1,
    onWaiting: (text) => said.push(text),
    signal,
  })
  return { last, said, count }
}

describe('waiting for a healthy cluster', () => {
  it('checks once and logs nothing if the cluster is healthy', async () => {
    expect(await wait([verdict()], 1000)).toEqual({ last: verdict(), said: [], count: 1 })
  })

  it('logs the reason for waiting whenever it changes, and stops once the cluster is healthy', async () => {
    const { last, said, count } = await wait(
      [verdict('a', 'b'), verdict('a', 'b'), verdict('b'), verdict()],
      60_000,
    )
    expect([last.healthy, said, count]).toEqual([true, ['a; b', 'b'], 4])
  })

  it('returns the last result on timeout', async () => {
    const { last, count } = await wait([verdict('never')], 30)
    expect(last).toEqual(verdict('never'))
    expect(count).toBeGreaterThan(1)
  })

  it('checks once even with a zero timeout', async () => {
    expect(await wait([verdict('no')], 0)).toEqual({ last: verdict('no'), said: [], count: 1 })
  })

  it('checks again after an election, even with a zero timeout', async () => {
    const [voting, elected] = [{ leader: '' }, { raftTerm: '99' }].map((status) =>
      verdictOn({}, withStatus(0, status)),
    )
    expect(await wait([voting!, elected!, verdict()], 0)).toEqual({ last: verdict(), said: [], count: 3 })
    expect(await wait([voting!], 0)).toEqual({ last: voting, said: [], count: 3 })
  })

  it('checks a member that is down only once with a zero timeout', async () => {
    const down = verdictOn(
      {},
      withEndpoint(0, (answers) => unhealthy(answers, 'deadline')),
    )
    expect((await wait([down], 0)).count).toBe(1)
  })

  it('backs off between checks', async () => {
    expect((await wait([verdict('never')], 400)).count).toBeLessThan(70)
  })

  it('stops when it is aborted', async () => {
    await expect(wait([verdict('no')], 60_000, AbortSignal.abort(new Error('cancelled')))).rejects.toThrow(
      'cancelled',
    )
  })
})
