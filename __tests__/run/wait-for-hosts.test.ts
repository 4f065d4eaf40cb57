/** Opens the first connection of a run to SSH servers on loopback that start late. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo } from 'node:net'
import { beforeEach, expect, it, type MockInstance, onTestFinished, vi } from 'vitest'
import { Failure } from '../../src/failure.js'
import { withReachableHosts, withSessions } from '../../src/run/sessions.js'
import * as abort from '../../src/time/abort.js'
import { ca, type Texts } from '../inputs/setting.js'
import { openSshKey, parsed } from '../ssh/keys.js'
import { startServer, type TestServerOptions, userKey } from '../ssh/server.js'
import { healthRun } from './health-run.fixture.js'

let pause: MockInstance<typeof abort.pause>

/** Replaces the pauses between attempts. `step` receives the number of the pause, starting with 1. */
const atEachPause = (step: (count: number) => unknown): void => {
  let count = 0
  pause.mockImplementation(async () => void (await step(++count)))
}

beforeEach(() => {
  pause = vi.spyOn(abort, 'pause')
  return () => pause.mockRestore()
})

type State = 'up' | 'down' | 'throttled' | 'nologin'

/** A host whose port stays open in every state. While it is down, it closes each connection. */
const host = async (state: State, options: TestServerOptions = {}) => {
  const up = await startServer(options)
  const nologin = await startServer({ hostKeys: up.hostKeys, farewell: 'System is booting up.' })
  const self = { state, connections: 0, port: 0, knownHosts: '' }
  const front = createServer((socket) => {
    self.connections += 1
    socket.on('error', () => {})
    if (self.state === 'down') return void socket.destroy()
    if (self.state === 'throttled') return void socket.resume().end('Not allowed at this time\r\n')
    const back = connect((self.state === 'up' ? up : nologin).port, '127.0.0.1')
    socket.pipe(back.on('error', () => {})).pipe(socket)
  })
  await once(front.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(async () => void (await Promise.all([front.close(), up.close(), nologin.close()])))
  self.port = (front.address() as AddressInfo).port
  self.knownHosts = up.knownHosts.replace(`:${up.port} `, `:${self.port} `)
  return self
}

type Host = Awaited<ReturnType<typeof host>>

const runOn = (hosts: readonly Host[], texts: Texts = {}, onLine?: (line: string) => void) =>
  healthRun(
    {
      operation: 'plan',
      hosts: hosts
        .map(({ port }, index) => `10.0.0.${index + 1} name=m${index + 1} ssh=127.0.0.1:${port}`)
        .join('\n'),
      'allow-even-members': 'true',
      'ca-cert': ca.certPem,
      'ssh-private-key': userKey,
      'ssh-known-hosts': hosts.map(({ knownHosts }) => knownHosts).join('\n'),
      'wait-for-hosts': '10m',
      ...texts,
    },
    onLine,
  )

const memberNames = (sessions: readonly { member: string }[]): Promise<string[]> =>
  Promise.resolve(sessions.map(({ member }) => member))

const WRONG_KEY = { users: { root: parsed(openSshKey('ed25519')) } }

it.each(['down', 'nologin', 'throttled'] as const)('a plan waits for a host that is %s', async (state) => {
  const hosts = [await host(state), await host('up')]
  const lines: string[] = []
  atEachPause((count) => count === 5 && (hosts[0]!.state = 'up'))
  const run = runOn(hosts, {}, (line) => lines.push(line))
  expect(await withSessions(run, memberNames)).toEqual(['m1', 'm2'])
  expect(lines.filter((line) => line.startsWith('waiting'))).toEqual([
    expect.stringMatching(/^waiting up to 10 min for m1: cannot connect over SSH: /),
  ])
  expect(pause.mock.calls.map(([ms]) => ms)).toEqual([2000, 4000, 8000, 10_000, 10_000])
  // A host that is up is not polled.
  expect(hosts[1]!.connections).toBe(2)
})

it('a plan also waits for a host that reboots while another one is awaited', async () => {
  const hosts = [await host('up'), await host('down')]
  atEachPause((count) => {
    hosts[0]!.state = count === 1 ? 'down' : 'up'
    hosts[1]!.state = 'up'
  })
  expect(await withSessions(runOn(hosts), memberNames)).toEqual(['m1', 'm2'])
  expect(pause).toHaveBeenCalledTimes(2)
})

it('a plan waits for a jump host', async () => {
  const [jump, target] = [await host('down', { forwarding: 'allowed' }), await host('up')]
  atEachPause(() => (jump.state = 'up'))
  const run = runOn([target], {
    'ssh-jump': `127.0.0.1:${jump.port}`,
    'ssh-known-hosts': `${jump.knownHosts}\n${target.knownHosts}`,
  })
  expect(await withSessions(run, memberNames)).toEqual(['m1'])
})

it('a plan retries a proxy command that fails', async () => {
  atEachPause(() => Promise.reject(new Error('paused')))
  const run = runOn([await host('up')], { 'ssh-proxy-command': 'exit 255' })
  await expect(withSessions(run, memberNames)).rejects.toThrow('paused')
})

it('a rejected key or a wrong host key ends a plan at once, even while another host boots', async () => {
  const other = await host('up')
  const impostor = await host('up')
  impostor.knownHosts = other.knownHosts.replace(`:${other.port} `, `:${impostor.port} `)
  for (const [bad, cause] of [
    [await host('up', WRONG_KEY), 'did not accept the key'],
    [impostor, 'host key'],
  ] as const)
    await expect(withSessions(runOn([bad, await host('down')]), memberNames)).rejects.toThrow(cause)
  expect(pause).not.toHaveBeenCalled()
})

it('status waits for a booting host without retrying the host that rejected the key', async () => {
  const hosts = [await host('up', WRONG_KEY), await host('down'), await host('up')]
  let before = 0
  atEachPause(() => {
    before = hosts[0]!.connections
    hosts[1]!.state = 'up'
  })
  const run = runOn(hosts, { operation: 'status' })
  expect(await withReachableHosts(run, memberNames)).toEqual(['m2', 'm3'])
  expect(hosts[0]!.connections).toBe(before)
})

it('after wait-for-hosts has passed, a plan fails and status uses the other hosts', async () => {
  const hosts = [await host('down'), await host('up')]
  const texts = { 'wait-for-hosts': '1s' }
  await expect(withSessions(runOn(hosts, texts), memberNames)).rejects.toThrow(
    /^m1 .*: cannot connect over SSH after waiting 1 s \(wait-for-hosts\): /,
  )
  expect(await withReachableHosts(runOn(hosts, { ...texts, operation: 'status' }), memberNames)).toEqual([
    'm2',
  ])
})

it('without wait-for-hosts, a plan tries once and suggests that input', async () => {
  const hosts = [await host('down')]
  await expect(withSessions(runOn(hosts, { 'wait-for-hosts': '0s' }), memberNames)).rejects.toThrow(
    'if the host is still booting, set wait-for-hosts',
  )
  expect(hosts[0]!.connections).toBe(1)
})

it('a cancel ends the wait for hosts', async () => {
  const cancel = new AbortController()
  const run = runOn([await host('down')], {}, () => cancel.abort(new Failure({ what: 'cancelled' })))
  await expect(withSessions({ ...run, signal: cancel.signal }, memberNames)).rejects.toThrow('cancelled')
  // The pause ends too, so that it does not keep the process alive.
  await expect(pause.mock.results[0]?.value).rejects.toThrow('cancelled')
})

it('accept-new reports each host key once, although the wait logs in twice', async () => {
  const hosts = [await host('up'), await host('down')]
  const lines: string[] = []
  atEachPause(() => (hosts[1]!.state = 'up'))
  const texts = { 'ssh-host-key-checking': 'accept-new', 'ssh-known-hosts': '' }
  await withSessions(
    runOn(hosts, texts, (line) => lines.push(line)),
    memberNames,
  )
  expect(lines.filter((line) => line.includes('accepted host key'))).toHaveLength(2)
})

it.each(['health', 'plan', 'backup'])(
  '%s retries a busy sshd, and keeps the other logins',
  async (operation) => {
    const hosts = [await host('throttled'), await host('up')]
    const lines: string[] = []
    atEachPause((count) => count === 3 && (hosts[0]!.state = 'up'))
    const run = runOn(hosts, { operation, 'wait-for-hosts': '0s' }, (line) => lines.push(line))
    const open = operation === 'plan' ? withSessions : withReachableHosts
    expect(await open(run, memberNames)).toEqual(['m1', 'm2'])
    expect(lines).toEqual([expect.stringMatching(/^waiting up to .* for m1: .*Not allowed at this time/)])
    expect(hosts.map(({ connections }) => connections)).toEqual([4, 1])
  },
)

it('health retries a busy jump host until health-timeout, and then reports it', async () => {
  const [jump, target] = [await host('throttled'), await host('up')]
  const run = runOn([target], {
    operation: 'health',
    'wait-for-hosts': '0s',
    'health-timeout': '1s',
    'ssh-jump': `127.0.0.1:${jump.port}`,
    'ssh-known-hosts': `${jump.knownHosts}\n${target.knownHosts}`,
  })
  await expect(withReachableHosts(run, memberNames)).rejects.toThrow('refuses connections from here for now')
  expect(jump.connections).toBeGreaterThan(1)
})
