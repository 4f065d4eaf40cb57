import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { observeOverSsh } from '../../src/apply/observe-members.js'
import type { Answer, StatusEntry } from '../../src/cluster/status/answers.js'
import { parseGatewayStatus } from '../../src/etcd/api/replies.js'
import type { Site } from '../../src/host/site.js'
import { type Command, type CommandResult, OpenFailure } from '../../src/ssh/host-session.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { hostWith } from '../observe/host.fixture.js'
import { host, ok, statusOf } from './shut-host.fixture.js'

const desired = desiredOf()
const names = desired.members.map(({ name }) => name)
const [FIRST, SECOND, THIRD] = names as [string, string, string]

const observe = (hosts: readonly { site: Site }[]) =>
  observeOverSsh({
    members: desired.members,
    siteOf: (name) => hosts.find(({ site }) => site.member === name)?.site,
  })

/** Observes through fake JSON gateways that answer with `status` and a healthy member list. */
const throughGateways = (
  hosts: readonly { site: Site }[],
  status: (name: string) => Promise<Answer<StatusEntry>>,
) =>
  observeOverSsh({
    members: desired.members,
    siteOf: (name) => hosts.find(({ site }) => site.member === name)?.site,
    gatewayOf: (name) => ({
      status: () => status(name),
      members: () =>
        Promise.resolve({
          ok: true,
          value: { clusterId: '1', memberId: '2', members: [listed('by gateway')] },
        }),
    }),
  })
const listed = (name: string) => ({ id: '2', name, peerUrls: [], clientUrls: [], isLearner: false })
const statusBy = (version: string, alarm = 'NOSPACE'): Answer<StatusEntry> => {
  const errors = alarm === '' ? [] : [`memberID:2 alarm:${alarm}`]
  const header = { cluster_id: '1', member_id: '2' }
  return { ok: true, value: parseGatewayStatus(JSON.stringify({ header, version, errors }), '') }
}
/** A host that has no etcdctl. */
const withoutEtcdctl = (member: string) =>
  host(member, {
    run: (_command, words) =>
      words.includes('--endpoints')
        ? Promise.resolve({ code: 127, stdout: '', stderr: 'not found' })
        : undefined,
  })
const never = (): Promise<CommandResult> => new Promise(() => undefined)

describe("polling the cluster's health over SSH", () => {
  it('asks each host for the status of its own member, and only one host for the member list', async () => {
    const hosts = names.map((name) => host(name))
    const view = await observe(hosts)
    expect(
      view.members.map((member) => [member.name, member.ready, member.status?.version, member.reason]),
    ).toEqual(names.map((name) => [name, true, '3.5.16', '']))
    expect(view.memberList).toEqual([{ ...listed('x'), clientUrls: ['https://x'] }])
    expect(view.alarms).toEqual([])
    const asked = hosts.flatMap(({ ran }) => ran)
    expect(asked.filter((what) => what.startsWith('member list'))).toHaveLength(1)
    hosts.forEach(({ ran }, index) =>
      expect(ran).toContain(`endpoint status ${desired.members[index]!.clientUrl}`),
    )
  })

  it('reads the metrics of each member once, and uses the highest cluster version reported', async () => {
    const asked: string[] = []
    const metricsOf = (version: string) =>
      `etcd_cluster_version{cluster_version="${version}"} 1\n` +
      'etcd_network_active_peers{Local="1",Remote="2a"} 1\n# HELP etcd_network_client_grpc_received_bytes_total x\n'
    const hosts = await Promise.all(
      names.map(async (name) => {
        const server = createServer((request, response) => {
          if (request.url === '/metrics') asked.push(name)
          response.end(request.url === '/metrics' ? metricsOf(name === SECOND ? '3.10' : '3.9') : 'ok')
        })
        return host(name, await hostWith(server))
      }),
    )
    const view = await observe(hosts)
    expect(view.clusterVersion).toBe('3.10.0')
    expect(view.members.map(({ connectedPeerIds }) => connectedPeerIds)).toEqual([['2a'], ['2a'], ['2a']])
    expect(asked.sort()).toEqual([...names].sort())
  })

  it.each([
    ['both other members are connected to it', ['3', '3'], true],
    ['only one other member is connected to it', ['3', '4'], false],
    ['no member reports its connections', [], false],
  ])('tells whether a member that cannot be queried counts as ready if %s', async (_, peers, ready) => {
    const members = [{ ID: 3, name: THIRD, clientURLs: ['https://x'] }]
    const run = (_command: Command, words: string) => {
      if (words.includes(desired.members[2]!.clientUrl)) return Promise.reject(new Error('no route'))
      return words.endsWith('member list') ? Promise.resolve(ok(JSON.stringify({ members }))) : undefined
    }
    const hosts = await Promise.all(
      [FIRST, SECOND].map(async (name, index) => {
        const metrics = `etcd_network_active_peers{Local="1",Remote="${peers[index]}"} 1\n# HELP etcd_network_client_grpc_received_bytes_total x\n`
        const server = () =>
          createServer(({ url }, response) => response.end(url === '/metrics' ? metrics : 'ok'))
        return host(name, { run, ...(peers.length > 0 && { openTcp: (await hostWith(server())).openTcp }) })
      }),
    )
    expect((await observe(hosts)).members[2]!.ready).toBe(ready)
  })

  it('detects a member with an unconfirmed change', async () => {
    const state = (_command: Command, words: string) =>
      words.includes('--endpoints') ? undefined : Promise.resolve(ok('Unconfirmed=yes\nActiveState=active\n'))
    const view = await observe([host(FIRST, { run: state }), host(SECOND), host(THIRD)])
    expect(view.members.map(({ hasRollbackTimer }) => hasRollbackTimer)).toEqual([true, false, false])
  })

  it('reads the unit state again if a member finished starting during the observation', async () => {
    let serves = false
    const starting = host(SECOND, {
      run: (_command, words) => {
        if (words.endsWith('endpoint status')) {
          return sleep(30).then(() => {
            serves = true
            return ok(statusOf(desired.members[1]!.clientUrl))
          })
        }
        if (serves || words.includes('member list') || words.includes('alarm list')) return undefined
        return words.includes('--endpoints')
          ? Promise.resolve({ code: 1, stdout: '', stderr: '' })
          : Promise.resolve(ok('ActiveState=activating\nSubState=start\nMainPID=7\nNRestarts=0\n'))
      },
    })
    const view = await observe([host(FIRST), starting, host(THIRD)])
    expect(view.members[1]).toMatchObject({
      activeState: 'active',
      ready: true,
      status: { version: '3.5.16' },
    })
    expect(starting.ran.filter((what) => what === 'state')).toHaveLength(2)
  })

  it('does not send a health request to a learner', async () => {
    const learner = host(SECOND, {
      run: (_command, words) => {
        if (words.endsWith('endpoint status')) {
          const status = statusOf(desired.members[1]!.clientUrl).replace(
            '"leader"',
            '"isLearner":true,"leader"',
          )
          return Promise.resolve(ok(status))
        }
        return words.endsWith('endpoint health') ? never() : undefined
      },
    })
    const view = await observe([host(FIRST), learner, host(THIRD)])
    expect(view.members[1]).toMatchObject({
      activeState: 'active',
      ready: false,
      status: { isLearner: true },
    })
    expect(learner.ran.filter((what) => what.startsWith('endpoint health'))).toEqual([])
  })

  it('does not run etcdctl for a member whose port is closed', async () => {
    const down = host(SECOND, { openTcp: () => Promise.reject(new OpenFailure('refused', 'refused')) })
    const view = await observe([host(FIRST), down, host(THIRD)])
    expect(view.members[1]).toMatchObject({
      ready: false,
      status: undefined,
      reason: expect.stringContaining('nothing listens') as string,
    })
    expect(down.ran).toEqual(['state'])
  })

  it('queries a member from another host if etcdctl fails on its own host', async () => {
    const broken = withoutEtcdctl(SECOND)
    const view = await observe([host(FIRST), broken, host(THIRD)])
    expect(view.members[1]?.status?.version).toBe('3.5.16')
  })

  it('queries a member from another host if there is no session to its own host', async () => {
    const alone = await observe([host(FIRST), host(THIRD)])
    expect(alone.members[1]).toMatchObject({
      activeState: 'active',
      ready: true,
      status: { version: '3.5.16' },
    })
  })

  it('gets the member list from the next host if the first host fails', async () => {
    const half = host(FIRST, {
      run: (_command, words) =>
        words.endsWith('member list') ? Promise.reject(new Error('lost')) : undefined,
    })
    expect((await observe([half, host(SECOND), host(THIRD)])).memberList).toHaveLength(1)
  })

  it('does not run etcdctl if the JSON gateways answer', async () => {
    const { openTcp } = await hostWith(createServer((_request, response) => response.end('ok')))
    const serving = names.map((name) => host(name, { openTcp }))
    const view = await throughGateways(serving, () => Promise.resolve(statusBy('3.6.14')))
    expect(view.members.map(({ status, ready }) => [status?.version, ready])).toEqual(
      names.map(() => ['3.6.14', true]),
    )
    expect(view.memberList).toEqual([listed('by gateway')])
    expect(view.alarms).toEqual([{ memberId: '2', alarm: 'NOSPACE' }])
    expect(serving.flatMap(({ ran }) => ran)).toEqual(['state', 'state', 'state'])
  })

  it.each([
    [
      'reports the alarms from members that are ready',
      ['CORRUPT', 'CORRUPT', 'CORRUPT'],
      'yes yes yes',
      ['CORRUPT'],
    ],
    [
      'reports the alarms from unready members if no member is ready',
      ['CORRUPT', '', 'CORRUPT'],
      'no no no',
      ['CORRUPT'],
    ],
    // The member may have been down when the alarm was disarmed, and not have caught up yet.
    [
      'ignores an alarm from an unready member if other members are ready',
      ['', '', 'NOSPACE'],
      'yes yes no',
      [],
    ],
    [
      'reports the alarms as unknown if no member is ready and none has an alarm',
      ['', '', ''],
      'no no no',
      undefined,
    ],
  ])('using the JSON gateways, %s', async (_, alarms, ready, told) => {
    const hosts = await Promise.all(
      names.map(async (name, index) => {
        const server = createServer((_request, response) => {
          response.statusCode = ready.split(' ')[index] === 'yes' ? 200 : 503
          response.end()
        })
        return host(name, await hostWith(server))
      }),
    )
    const view = await throughGateways(hosts, (name) =>
      Promise.resolve(statusBy('3.6.14', alarms[names.indexOf(name)])),
    )
    expect(view.alarms?.map(({ alarm }) => alarm)).toEqual(told)
  })

  it.each([
    ['refuses', () => Promise.resolve({ ok: false as const, reason: 'auth: user name is empty' })],
    ['hangs', () => new Promise<Answer<StatusEntry>>(() => undefined)],
  ])('falls back to etcdctl if a gateway %s', async (_, says) => {
    const view = await throughGateways([host(FIRST), host(SECOND), host(THIRD)], (name) =>
      name === SECOND ? says() : Promise.resolve(statusBy('3.6.14')),
    )
    expect(view.members.map(({ status }) => status?.version)).toEqual(['3.6.14', '3.5.16', '3.6.14'])
  })

  it('uses a slow gateway if etcdctl fails, and reports the etcdctl error if both fail', async () => {
    const broken = withoutEtcdctl(SECOND)
    const slow = await throughGateways([broken], () => sleep(800, statusBy('3.6.14')))
    expect(slow.members[1]?.status?.version).toBe('3.6.14')
    const silent = await throughGateways([broken], () => Promise.resolve({ ok: false, reason: 'reset' }))
    expect(silent.members[1]).toMatchObject({ status: undefined, reason: 'not found' })
  })

  it('does not run etcdctl while a gateway is slow', async () => {
    const view = await throughGateways([host(FIRST)], () => sleep(800, statusBy('3.6.14')))
    expect(view.members[0]?.status?.version).toBe('3.6.14')
  })

  it('asks another host for the status if a host cannot even connect to its own member', async () => {
    const stalled = host(SECOND, { openTcp: () => new Promise(() => undefined) })
    const other = host(THIRD)
    await observe([host(FIRST), stalled, other])
    const query = `endpoint status ${desired.members[1]!.clientUrl}`
    expect([stalled.ran.includes(query), other.ran.includes(query)]).toEqual([false, true])
  })

  it('does not wait for a host that hangs', async () => {
    const hanging = host(SECOND, { run: never, openTcp: () => new Promise(() => undefined) })
    const view = await observe([host(FIRST), hanging, host(THIRD)])
    expect(view.members.map(({ activeState }) => activeState)).toEqual(['active', '', 'active'])
    expect(view.memberList).toHaveLength(1)
  })

  it('fails with the error of each host if no host can be queried', async () => {
    const gone = names.map((name) =>
      host(name, { run: () => Promise.reject(new Error('the connection is lost')) }),
    )
    await expect(observe(gone)).rejects.toThrow(
      /no host reports the state of its member.*\n- etcd-192\.168\.1\.1: the connection is lost\n/,
    )
  })
})
