/** Runs `health` without root against SSH servers on loopback. One HTTP server acts as all metrics ports. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { health } from '../../src/run/health/health.js'
import type { Run } from '../../src/run/run.js'
import { metricsText } from '../health/metrics.fixture.js'
import type { Texts } from '../inputs/setting.js'
import { startServer, type TestServer, type TestServerOptions, userKey } from '../ssh/server.js'
import { healthRun } from '../run/health-run.fixture.js'

const sshServer = async (options: TestServerOptions = {}): Promise<TestServer> => {
  const server = await startServer({ loginShell: ['false'], forwarding: 'allowed', ...options })
  onTestFinished(() => server.close())
  return server
}

/** Returns the URL of a metrics port of the leader `a`, which is connected to `peers`. */
const metricsPort = async (peers: () => readonly string[], onRequest = (): void => {}): Promise<string> => {
  const server = createServer(({ url }, response) => {
    onRequest()
    const self = 'etcd_server_version{server_version="3.6.14"} 1\n'
    response.end(
      url === '/metrics' ? `${metricsText({ id: 'a', isLeader: 1, peers: peers() })}\n${self}` : '{}',
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

const inputsFor = (servers: readonly TestServer[], metricsUrl: string): Texts => ({
  hosts: servers.map(({ port }, index) => `10.0.0.${index + 1} ssh=127.0.0.1:${port}`).join('\n'),
  'ssh-private-key': userKey,
  'ssh-known-hosts': servers.map(({ knownHosts }) => knownHosts).join('\n'),
  'metrics-urls': metricsUrl,
})

const found = ({ progress }: Run): string[] | undefined =>
  progress.verdict?.findings.map(({ kind, members }) => [kind, ...members].join(' '))

/** Returns a log listener that restarts a closed server once the check starts waiting. */
const restartsWhenWaiting = ({ port, hostKeys }: TestServer): ((line: string) => void) => {
  let restarted: Promise<unknown> | undefined
  return (line) =>
    void (restarted ??= line.startsWith('waiting up to') ? sshServer({ port, hostKeys }) : undefined)
}

it('health waits for the only host if it refuses SSH at first', async () => {
  const server = await sshServer()
  await server.close()
  const run = healthRun(inputsFor([server], await metricsPort(() => [])), restartsWhenWaiting(server))
  await health(run)
  expect(found(run)).toEqual(['recovered'])
  expect(run.progress.verdict?.findings[0]?.evidence).toContain('cannot connect over SSH')
})

it('health logs in again after it loses the connection', async () => {
  const server = await sshServer()
  let requests = 0
  const run = healthRun(
    inputsFor(
      [server],
      await metricsPort(
        () => [],
        () => void (requests++ === 0 && server.cut()),
      ),
    ),
  )
  await health(run)
  expect(found(run)).toEqual(['recovered etcd-10.0.0.1'])
})

it('health logs in to a host whose sshd comes back while another host answers', async () => {
  const [up, away] = [await sshServer(), await sshServer()]
  await away.close()
  const inputs = { ...inputsFor([up, away], await metricsPort(() => ['b'])), 'health-timeout': '3s' }
  const run = healthRun(inputs, restartsWhenWaiting(away))
  // Both hosts forward to the same member, which fails the check.
  await expect(health(run)).rejects.toThrow('are the same member')
  expect(run.progress.verdict?.endpoints.map(({ healthy }) => healthy)).toEqual([true, true])
})

it.each([
  ['status', ['b']],
  ['down', []],
])(
  'a health check reports a host that keeps refusing SSH as a "%s" finding if the connected peers are %j',
  async (kind, peers) => {
    const [up, away] = [await sshServer(), await sshServer()]
    await away.close()
    const run = healthRun({
      ...inputsFor([up, away], await metricsPort(() => peers)),
      'health-timeout': '1s',
    })
    await expect(health(run)).rejects.toMatchObject({ facts: { kinds: [kind] } })
    expect(found(run)).toEqual([`${kind} etcd-10.0.0.2`])
  },
)

it('health does not retry a rejected login', async () => {
  const [up, rejecting] = [await sshServer(), await sshServer({ users: {} })]
  const lines: string[] = []
  for (const servers of [[up, rejecting], [rejecting]]) {
    const run = healthRun(inputsFor(servers, await metricsPort(() => ['b'])), (line) => lines.push(line))
    await expect(health(run)).rejects.toThrow()
  }
  expect(lines.filter((line) => line.startsWith('waiting'))).toEqual([])
})

it('health records a host that rejects the login as up, but not a host that refuses the connection', async () => {
  const [up, rejecting, away] = [await sshServer(), await sshServer({ users: {} }), await sshServer()]
  await away.close()
  const inputs = inputsFor([up, rejecting, away], await metricsPort(() => []))
  const run = healthRun({ ...inputs, 'health-timeout': '1s' })
  await expect(health(run)).rejects.toThrow()
  expect(run.progress.hostsDenyingLogin).toEqual(['etcd-10.0.0.1', 'etcd-10.0.0.2'])
})

it('health advises expect-cluster-id: none for a login without a shell, and not to give it one', async () => {
  const nologin = ['sh', '-c', 'echo This account is currently not available.; exit 1']
  const inputs = inputsFor([await sshServer({ loginShell: nologin })], await metricsPort(() => []))
  const failure = await health(healthRun({ ...inputs, 'expect-cluster-id': 'abc' })).catch((error) => error)
  expect(failure.facts.next).toBe(
    'set expect-cluster-id to none for this check, or use a login that becomes root',
  )
  expect(failure.facts.each.join()).toContain('This account is currently not available')
  expect(failure.facts.each.join()).not.toContain('usermod')
})
