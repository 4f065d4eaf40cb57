import { PassThrough } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { startClientPortChecks } from '../../src/observe/health/client-port.js'
import { type HostSession, OpenFailure } from '../../src/ssh/host-session.js'
import { verdictOn } from './readings.fixture.js'

/** Decides the outcome of a connection between two hosts, which are numbered from 1. */
type Network = (from: number, to: number) => 'open' | 'drop' | OpenFailure

const REJECTED = new OpenFailure('failed', 'No route to host')

const surveyed = async (network: Network, serving = ['1', '2', '3']) => {
  const members = ['1', '2', '3'].map((name) => ({
    name,
    address: `10.0.0.${name}`,
    clientUrl: `https://10.0.0.${name}:2379`,
  }))
  const sessions = members.map(({ name }) => {
    const openTcp: HostSession['openTcp'] = (address) =>
      new Promise((resolve, reject) => {
        const outcome = network(Number(name), Number(address.at(-1)))
        if (outcome === 'open') resolve(new PassThrough())
        else if (outcome !== 'drop') reject(outcome)
      })
    return { member: name, openTcp } as HostSession
  })
  const finish = startClientPortChecks(members, sessions)
  await setImmediate()
  const { rules, findings } = verdictOn({
    members: (await finish(serving)).map((clientPort) => ({ clientPort })),
  })
  return { result: rules?.find(({ kind }) => kind === 'client-port')?.result, findings }
}

it('a health check warns about the one member whose client port is closed', async () => {
  expect((await surveyed((_, to) => (to === 2 ? REJECTED : 'open'))).findings).toMatchInlineSnapshot(`
    [
      {
        "cause": "other hosts reach the client port of etcd-10.0.0.1, etcd-10.0.0.3, but not that of etcd-10.0.0.2",
        "evidence": "from 3: no route to host, from 1: no route to host",
        "kind": "client-port",
        "members": [
          "etcd-10.0.0.2",
        ],
        "next": "allow connections to 10.0.0.2:2379 in the firewall, and save the rule so that it survives a reboot; if only clients may connect, use the same rule on every host",
        "severity": "warning",
      },
    ]
  `)
})

it.each<[string, Network, string]>([
  ['all ports are open', () => 'open', 'passed'],
  ['one host cannot connect anywhere', (from) => (from === 2 ? 'drop' : 'open'), 'passed'],
  ['all ports reject connections', () => REJECTED, 'not checked'],
  ['all connection attempts hang', () => 'drop', 'not checked'],
  ['forwarding is disabled', () => new OpenFailure('prohibited', ''), 'not checked'],
  [
    'SELinux denies a connection',
    (_, to) => (to === 2 ? new OpenFailure('failed', 'Permission denied') : 'open'),
    'not checked',
  ],
])('a health check does not warn about a closed client port if %s', async (_, network, result) => {
  expect(await surveyed(network)).toEqual({ result, findings: [] })
})

it('a health check does not blame the firewall for a member that is down or was starting', async () => {
  expect((await surveyed((_, to) => (to === 2 ? REJECTED : 'open'), ['1', '3'])).findings).toEqual([])
  let attempts = 0
  expect((await surveyed((_, to) => (to === 2 && ++attempts <= 2 ? REJECTED : 'open'))).findings).toEqual([])
})
