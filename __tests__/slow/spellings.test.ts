import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import { Failure } from '../../src/failure.js'
import { IS_LONG_RUN } from '../long.js'
import { ca, defaults, knownHost, readWith, type Texts } from '../inputs/setting.js'
import { anySpelling } from '../inputs/spellings.js'

const RUNS = IS_LONG_RUN ? 5000 : 100
const SEED = 20_261_224

const AGE = [
  'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p',
  'age1qurswpc8qurswpc8qurswpc8qurswpc8qurswpc8qurswpc8qurs95jt69',
]
const DIGESTS = ['0', '1'].map((first) => first.repeat(64))

/** A health check needs no CA, so its inputs are the fastest to parse. */
const health: Texts = { ...defaults, operation: 'health', 'ssh-host-key-checking': 'accept-new' }
const onHosts: Texts = { ...health, hosts: '10.1.0.1\n10.1.0.2\n10.1.0.3' }
const forced: Texts = {
  operation: 'plan',
  'ca-cert': ca.certPem,
  'force-new-cluster': 'etcd-10.1.0.1',
  confirm: 'cdf818194e3a8c32',
}
const signed: Texts = { 'ca-cert': ca.certPem, 'ca-sign-command': 'sign' }

type Case = readonly [
  input: string,
  items: readonly string[],
  valueIn: (desired: Desired) => unknown,
  more?: Texts,
]

/** Every list input, with items in each form that it accepts. */
const LISTS: readonly Case[] = [
  ['hosts', ['10.0.0.1', '10.0.0.2', '10.0.0.3'], ({ members }) => members],
  ['hosts', ['fd00::1', 'fd00::2', 'fd00::3'], ({ members }) => members],
  ['hosts', ['db-1', 'db-2', 'db-3'], ({ members }) => members],
  ['hosts', ['10.0.0.1 name=a', 'b.example.com ssh=root@10.0.0.2:22', '10.0.0.3'], ({ members }) => members],
  ['endpoints', ['http://10.0.0.1:2379', 'http://10.0.0.2:2379'], ({ endpoints }) => endpoints],
  ['ssh-jump', ['root@bastion.example.com', '10.0.0.9:2222'], ({ ssh }) => ssh.jumps],
  [
    'certificate-sans',
    ['etcd.example.com', '10.0.0.9', '*.example.org'],
    ({ certificates }) => certificates.sans,
  ],
  ['metrics-urls', ['http://{address}:9979', 'https://10.0.0.9:9980'], ({ etcd }) => etcd.metricsUrls],
  [
    'etcd-args',
    ['--heartbeat-interval=200', '--election-timeout=2000', '--pre-vote'],
    ({ etcd }) => etcd.args,
  ],
  ['etcd-args', ['--auth-token=jwt,pub-key=/a/b,sign-method=RS256', '--pre-vote'], ({ etcd }) => etcd.args],
  [
    'systemd-settings',
    ['Environment=A=b', 'Nice=-5', 'ReadWritePaths=/a'],
    ({ etcd }) => etcd.systemdSettings,
  ],
  ['snapshot-encrypt-to', AGE, ({ snapshot }) => snapshot, { 'snapshot-download': 'snapshots' }],
  ['archive-sha256', DIGESTS.map((digest, at) => `3.6.${at} ${digest}`), ({ release }) => release],
  [
    'archive-sha256',
    DIGESTS.map((digest, at) => `${digest}  etcd-v3.6.${at}-linux-amd64.tar.gz`),
    ({ release }) => release,
  ],
  ['gone-members', ['etcd-10.0.0.8', 'old_member'], ({ forceNewCluster }) => forceNewCluster, forced],
  [
    'client-certificates',
    ['backup=/run/a', 'api-server=/run/b'],
    ({ certificates }) => certificates.clients,
    signed,
  ],
  [
    'ssh-known-hosts',
    ['10.1.0.1', '10.1.0.2', '10.1.0.3'].map(knownHost),
    ({ ssh }) => keysIn(ssh.knownHosts),
  ],
]

/** Returns the host, type and key of each line. Drops comments and empty names, which match nothing. */
const keysIn = (knownHosts: string): readonly string[] =>
  knownHosts
    .split(/[\r\n]+/)
    .filter((line) => !/^\s*(?:#|$)/.test(line))
    .map((line) =>
      line
        .replace(/^[\s,]+/, '')
        .split(/\s+/)
        .slice(0, 3)
        .join(' '),
    )

const ENV = { SSH_AUTH_SOCK: '/agent' }

/** Returns the parsed value of an input, or undefined if it is rejected. */
const valueOf = ([input, , valueIn, more = {}]: Case, text: string): unknown => {
  const base = input === 'endpoints' ? { ...health } : onHosts
  try {
    return valueIn(readWith({ ...base, ...more, [input]: text }, ENV).desired)
  } catch (error) {
    if (error instanceof Failure) return undefined
    throw error
  }
}

describe('a list in a random format is parsed like the plain list, or is rejected', () => {
  it.each(LISTS.map((one) => [`${one[0]}: ${one[1][0] ?? ''}`, one] as const))('%s', async (_, one) => {
    const [input, items] = one
    const plain = valueOf(one, items.join('\n'))
    expect(plain).toBeDefined()
    await fc.assert(
      fc.property(anySpelling, (spelled) => {
        const text = spelled(items)
        // If lines with comments are folded, the keys after the first `#` are a comment, also for OpenSSH.
        fc.pre(input !== 'ssh-known-hosts' || !/^.*#.*$/.test(text))
        const value = valueOf(one, text)
        if (value !== undefined) expect(value).toEqual(plain)
      }),
      { numRuns: RUNS, seed: SEED },
    )
  })
})
