import { PassThrough } from 'node:stream'
import { expect, it } from 'vitest'
import { healthAdvice } from '../../src/health/advice.js'
import type { SignalSource } from '../../src/health/readings.js'
import type { Site } from '../../src/host/site.js'
import { startPeerPortChecks } from '../../src/observe/health/peer-ports.js'
import { type Command, OpenFailure } from '../../src/ssh/host-session.js'
import {
  failed,
  good,
  IDS,
  nameOf,
  unhealthy,
  urlOf,
  withEndpoint,
  withStatus,
} from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const NAMES = [0, 1, 2].map(nameOf)
const LINKS = NAMES.map((name, index) => ({ name, memberId: IDS[index]!, peers: IDS }))

const TIMEOUT = 'context deadline exceeded'

const BASH_RESULTS = {
  open: { code: 0, stderr: '' },
  drop: { code: 124, stderr: '' },
  unresolved: { code: 22, stderr: 'bash: line 1: peer: Name or service not known\n' },
  'no bash': { code: 21, stderr: '' },
}

interface Scene {
  /** What a host gets through its SSH server, and with bash. Hosts are numbered from 0. */
  readonly forwarded?: (from: number, to: number) => 'open' | 'drop'
  readonly bash?: keyof typeof BASH_RESULTS
  readonly peerUrl?: (index: number) => string
  readonly container?: string
  readonly answers?: typeof good
  readonly links?: typeof LINKS
  readonly from?: SignalSource
}

const check = async (scene: Scene) => {
  const { forwarded = () => 'open', bash = 'drop', peerUrl = (index) => urlOf(index, 2380) } = scene
  const { container = '', answers = good, links = LINKS, from = 'hosts' } = scene
  const commands: Command[] = []
  const sites = NAMES.map((member, index) => ({
    member,
    discovery: { process: { container } },
    openTcp: (address: string) =>
      forwarded(index, Number(address.at(-1)) - 1) === 'open'
        ? Promise.resolve(new PassThrough())
        : Promise.reject(new OpenFailure('timeout', '')),
    run: (command: Command) => {
      commands.push(command)
      return Promise.resolve({ ...BASH_RESULTS[bash], stdout: '' })
    },
  })) as unknown as Site[]
  const members = NAMES.map((name, index) => ({ name, peerUrl: peerUrl(index) }))
  const peerPorts = await startPeerPortChecks(members, sites)(verdictOn({}, answers).endpoints)
  const verdict = verdictOn({ links, peerPorts, from }, answers)
  const { rules, findings } = verdict
  const result = rules.find(({ title }) => title.includes('accepts new TCP connections'))?.result
  return { result, findings, commands, verdict }
}

const byName = (index: number): string => `https://peer-${index}.example:2380`

it('a health check warns if members are connected but cannot open a new connection', async () => {
  expect((await check({ forwarded: (from) => (from === 1 ? 'drop' : 'open') })).findings).toEqual([
    {
      kind: 'peer-link',
      severity: 'warning',
      members: [nameOf(1)],
      cause:
        'etcd-10.0.0.2 cannot open new connections to its peers, so a member that restarts may not rejoin',
      evidence: 'to etcd-10.0.0.1: no answer within 2 s, to etcd-10.0.0.3: no answer within 2 s',
      next: 'do not restart any member yet; check the firewalls and routes to the peer port, and that the names in the peer URLs resolve',
    },
  ])
})

it.each([
  ['from the leader', 0, 2, /routes to the peer port/],
  ['to the leader', 2, 0, /routes to the peer port/],
  ['between the followers', 1, 2, /^the others have a leader/],
])('a check of a member without a leader reports a broken route %s', async (_, source, target, advice) => {
  const { status } = withStatus(2, { leader: '' }).endpoints[2]!
  const { findings, verdict } = await check({
    forwarded: (from, to) => (from === source && to === target ? 'drop' : 'open'),
    answers: withEndpoint(2, (one) => ({ ...unhealthy(one, TIMEOUT), status })),
  })
  expect(findings.find(({ kind }) => kind === 'peer-link')).toMatchObject({
    members: [nameOf(source)],
    evidence: `to ${nameOf(target)}: no answer within 2 s`,
  })
  expect(healthAdvice(verdict, { queriedFrom: 'hosts' })).toMatch(advice)
})

it('the test of open peer ports starts no process on the hosts', async () => {
  expect(await check({})).toMatchObject({ result: 'passed', findings: [], commands: [] })
})

it.each<[string, string, Scene]>([
  ['warning', 'the names do not resolve', { peerUrl: byName, bash: 'unresolved' }],
  ['passed', 'the names resolve', { peerUrl: byName, bash: 'open' }],
  ['passed', 'only the first attempt fails', { forwarded: () => 'drop', bash: 'open' }],
  ['not checked', 'a failure cannot be confirmed', { forwarded: () => 'drop', bash: 'no bash' }],
  ['not checked', 'containers may know the names', { peerUrl: byName, bash: 'unresolved', container: 'x' }],
  ['not checked', 'the peer URLs are local', { peerUrl: () => 'http://localhost:2380' }],
  [
    'not checked',
    'the closed port is that of a member that is down',
    {
      forwarded: (_, to) => (to === 2 ? 'drop' : 'open'),
      answers: withEndpoint(2, (one) => ({ ...unhealthy(one, TIMEOUT), status: failed(TIMEOUT) })),
    },
  ],
  [
    'not checked',
    'a missing connection is already reported',
    { forwarded: () => 'drop', links: LINKS.map((link) => ({ ...link, peers: [] })) },
  ],
  ['not checked', 'the check has no root', { from: 'metrics' }],
  ['not checked', 'the check uses endpoints', { from: 'endpoints' }],
])('the rule on new peer connections has the result "%s" if %s', async (result, _, scene) => {
  expect((await check(scene)).result).toBe(result)
})
