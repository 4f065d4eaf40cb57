/** The check of the workflows' key, against real SSH servers on loopback. */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import { collectInputTexts, readTextFile } from '../../src/inputs/source.js'
import type { ReadyPlan } from '../../src/plan/plan.js'
import { workflowKeyCheck } from '../../src/terminal/workflow-key.js'
import * as w from '../plan/fixtures.js'
import { healthRun } from '../run/health-run.fixture.js'
import { openSshKey, parsed } from '../ssh/keys.js'
import { targetOf } from '../ssh/open.js'
import { startServer } from '../ssh/server.js'
import { homeWith } from './home.js'

const workflowKey = openSshKey('ed25519')

interface Setting {
  /** The indexes of the hosts that accept the key. The third host is the new one. */
  readonly authorized: readonly number[]
  readonly stages?: readonly string[]
  readonly desired?: Partial<Desired>
  readonly observed?: typeof w.freshState
  readonly entry?: object
}

const GROWING = w.observedState(w.hostsOf(w.runningHost, w.runningHost), { cluster: w.cluster })

const setUp = async ({ authorized, stages = ['join', 'verify'], observed = GROWING, ...more }: Setting) => {
  const servers = await Promise.all(
    w.members.map((_, index) =>
      startServer(authorized.includes(index) ? { users: { root: parsed(workflowKey) } } : {}),
    ),
  )
  const { home, put } = homeWith({ '.config/etcd-deploy/10.0.0.1/etcd-deploy': workflowKey })
  vi.stubEnv('HOME', home).stubEnv('XDG_CONFIG_HOME', '')
  onTestFinished(async () => {
    vi.unstubAllEnvs()
    await Promise.all(servers.map((server) => server.close()))
  })
  const base = healthRun({})
  const desired: Desired = {
    ...w.desired,
    members: w.members.map((member, index) => ({ ...member, ssh: targetOf(servers[index]!) })),
    ssh: { ...w.desired.ssh, knownHosts: servers.map(({ knownHosts }) => knownHosts).join('\n') },
    ...more.desired,
  }
  const run = { ...base, desired }
  const config = put('etcd-clusters.yml', JSON.stringify({ clusters: { a: { hosts: 'h', ...more.entry } } }))
  const flags = new Map([['config', [config]]])
  const options = { env: {}, commandLine: { flags, errors: [] }, plugin: false, readFile: readTextFile }
  const { checkNewHosts, warnings } = workflowKeyCheck({
    source: collectInputTexts({ ...options, where: 'terminal' }),
    flags,
  })
  const plan = { stages: stages.map((kind) => ({ kind, items: [{ member: w.names[2] }] })) }
  return {
    check: () => checkNewHosts(run, plan as unknown as ReadyPlan, observed),
    warnings: () => [...warnings.values()],
    /** The number of connections to each host. Each begins with the method "none". */
    logins: () => servers.map(({ attempts }) => attempts.filter((method) => method === 'none').length),
    command: `ssh-copy-id -f -i '${home}/.config/etcd-deploy/10.0.0.1/etcd-deploy.pub' -o Port=${servers[2]!.port} root@127.0.0.1`,
  }
}

describe('a run that adds a host', () => {
  it('is refused with the command that authorizes the key, after one failed login', async () => {
    const { check, logins, command } = await setUp({ authorized: [0, 1] })
    await expect(check()).rejects.toThrow(command)
    expect(logins()).toEqual([1, 0, 1])
  })

  it('is refused even if only one member has the key', async () => {
    const { check, command } = await setUp({ authorized: [1] })
    await expect(check()).rejects.toThrow(command)
  })

  it('tries no other host if the key works on the new one', async () => {
    const { check, logins, warnings } = await setUp({ authorized: [2] })
    await check()
    expect([logins(), warnings()]).toEqual([[0, 0, 1], []])
  })

  it('passes silently if the workflows were never set up, and tries each host only once', async () => {
    const { check, logins, warnings } = await setUp({ authorized: [] })
    await check()
    await check()
    expect([logins(), warnings()]).toEqual([[1, 1, 1], []])
  })
})

it.each<readonly [string, Setting]>([
  ['a restore', { authorized: [0], stages: [], desired: { operation: 'restore' } }],
  [
    'a restore to blank hosts',
    { authorized: [0, 1], stages: [], desired: { operation: 'restore' }, observed: w.freshState },
  ],
  [
    'force-new-cluster',
    { authorized: [0], desired: { forceNewCluster: { member: w.names[0]!, clusterId: 'c1', gone: [] } } },
  ],
  [
    'a bootstrap that starts again',
    { authorized: [0, 1], stages: ['guard'], observed: w.freshState, entry: { 'cluster-state': 'existing' } },
  ],
])('%s goes on, and warns with the command', async (_, setting) => {
  const { check, warnings, command } = await setUp(setting)
  await check()
  expect(warnings()).toEqual([expect.stringContaining(command)])
})

it.each<readonly [string, Setting]>([
  ['the first deploy', { authorized: [], stages: ['bootstrap', 'guard'], observed: w.freshState }],
  ['a deploy that adds no host', { authorized: [], stages: ['roll'], observed: w.convergedState }],
])('%s does not try the key', async (_, setting) => {
  const { check, logins, warnings } = await setUp(setting)
  await check()
  expect([logins(), warnings()]).toEqual([[0, 0, 0], []])
})
