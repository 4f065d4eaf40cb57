/** How a run passes its inputs to SSH, and what it keeps out of the log. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { Failure } from '../../src/failure.js'
import { withReachableHosts, withSessions } from '../../src/run/sessions.js'
import * as shell from '../../src/runner/shell.js'
import * as abort from '../../src/time/abort.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { deploy, readWith, type Texts } from '../inputs/setting.js'
import * as w from '../plan/fixtures.js'
import { openSshKey } from '../ssh/keys.js'
import { startServer, userKey } from '../ssh/server.js'
import { healthRun } from './health-run.fixture.js'
import { type FakeCluster, fakeCluster } from './operation.fixture.js'

const nothing = (): Promise<void> => Promise.resolve()

const inputsWith = (texts: Texts) => {
  const { secrets, commands, desired } = readWith({ ...deploy, ...texts })
  return [
    { ssh: desired.ssh, ...(desired.etcdUser && { etcdUser: desired.etcdUser }) },
    { secrets, commands },
  ] as const
}

const changeSessions = ({ connect }: FakeCluster, change: (session: HostSession) => Partial<HostSession>) => {
  const open = connect.getMockImplementation()!
  connect.mockImplementation(async (...args) => {
    const { sessions, failures } = await open(...args)
    return { sessions: sessions.map((session) => ({ ...session, ...change(session) })), failures }
  })
}

it('a run connects through its jump hosts, with strict host keys and with the password for sudo', async () => {
  const cluster = fakeCluster(w.freshState)
  await withSessions(
    cluster.start(...inputsWith({ 'ssh-jump': 'bastion', 'sudo-password': 'hunter22' })),
    nothing,
  )
  const [, options] = cluster.connect.mock.lastCall!
  expect(options).toMatchObject({ hostKeyChecking: 'strict', jumps: [{ host: 'bastion' }] })
  expect([options.sudoLogins, options.mayLackRoot]).toEqual([expect.any(Function), undefined])
})

it("ssh-proxy-command gets its tool's credentials, but not the action's inputs", async () => {
  const cluster = fakeCluster(w.freshState)
  vi.stubEnv('ETCD_DEPLOY_CA_KEY', 'k').stubEnv('VAULT_TOKEN', 'v')
  onTestFinished(() => void vi.unstubAllEnvs())
  const start = vi.spyOn(shell, 'startLocalCommand').mockResolvedValue({} as never)
  await withSessions(cluster.start(...inputsWith({ 'ssh-proxy-command': 'tunnel %h' })), nothing)
  await cluster.connect.mock.lastCall![1].proxy!.start('tunnel')
  const { env } = start.mock.lastCall![1]
  expect([env['VAULT_TOKEN'], env['ETCD_DEPLOY_CA_KEY']]).toEqual(['v', undefined])
})

it('the debug log omits the output of a script that is not known to be safe', async () => {
  const cluster = fakeCluster(w.freshState)
  changeSessions(cluster, () => ({
    run: () => Promise.resolve({ code: 0, stdout: 'a private key', stderr: '' }),
  }))
  const run = cluster.start()
  const debug = (line: string): void => void cluster.lines.push(line)
  await withSessions({ ...run, ci: { ...run.ci, debugging: true, debug } }, ([session]) =>
    session!.run({ label: 'read a key', script: 'cat key', timeoutMs: 1 }),
  )
  cluster.connect.mock.lastCall![1].debug?.('a packet after the login')
  expect(cluster.lines.join()).toContain('read a key')
  expect(cluster.lines.join()).not.toMatch(/a private key|a packet/)
})

it.each([
  ['a deploy', 'deploy', {}, true],
  ['a health check with a password', 'health', { 'etcd-user': 'root', 'etcd-password': 'hunter22' }, true],
  ['a health check, which sends no secret,', 'health', {}, false],
] as const)('%s (%s, %j) warns that sudo records its input: %s', async (_, operation, texts, warns) => {
  const cluster = fakeCluster(w.freshState)
  changeSessions(cluster, () => ({ sudoRecords: ['input'] }))
  const [desired, inputs] = inputsWith(texts)
  await withSessions(cluster.start({ ...desired, operation }, inputs), nothing)
  expect(cluster.lines.join().includes('sudo records the input')).toBe(warns)
})

it('a run that tolerates missing hosts works only on those where it is root', async () => {
  const cluster = fakeCluster(w.freshState)
  const whyNotRoot = new Failure({ what: 'ops cannot become root' })
  changeSessions(cluster, ({ member }) => (member === w.names[0] ? { whyNotRoot } : {}))
  const members = await withReachableHosts(
    cluster.start({ operation: 'health' }),
    (sessions) => Promise.resolve(sessions.map(({ member }) => member)),
    () => Promise.resolve([]),
  )
  expect(members).toEqual(w.names.slice(1))
})

it('accept-new rejects a key that changes while the run waits for another host', async () => {
  let server = await startServer()
  const late = await startServer({ farewell: 'System is booting up.' })
  onTestFinished(async () => void (await Promise.all([server.close(), late.close()])))
  const { port } = server
  const lines: string[] = []
  const run = healthRun(
    {
      operation: 'status',
      hosts: `10.0.0.1 name=a ssh=127.0.0.1:${port}\n10.0.0.2 name=b ssh=127.0.0.1:${late.port}`,
      'ssh-private-key': userKey,
      'ssh-known-hosts': '',
      'ssh-host-key-checking': 'accept-new',
      'wait-for-hosts': '10m',
    },
    (line) => lines.push(line),
  )
  const pause = vi.spyOn(abort, 'pause').mockImplementation(async () => {
    await server.close()
    server = await startServer({ port, hostKeys: [openSshKey('ed25519')] })
    vi.spyOn(performance, 'now').mockReturnValue(Number.MAX_SAFE_INTEGER)
  })
  onTestFinished(() => void vi.restoreAllMocks())
  await expect(withReachableHosts(run, nothing)).rejects.toThrow('its host key has changed')
  expect(pause).toHaveBeenCalledOnce()
})
