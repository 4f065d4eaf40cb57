import { type AddressInfo, createServer, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { connectFailure } from '../../src/ssh/connect-failure.js'
import { OpenFailure } from '../../src/ssh/host-session.js'
import { openSession } from '../../src/ssh/session.js'
import {
  type ConnectProblem,
  type LoginAttempt,
  type LoginEnding,
  ConnectError,
} from '../../src/ssh/failure-kinds.js'
import { failureOf } from './open.js'
import { userKey } from './server.js'

const target = { user: 'ops', host: 'fd00::7', port: 2222 }
const connection = { what: 'cannot connect over SSH', where: 'etcd-7 (ops@[fd00::7]:2222)', target }
const sentence = (trouble: ConnectProblem): string =>
  connectFailure(new ConnectError(trouble), connection).message

const socket = (code: string): ConnectProblem => ({ kind: 'socket', code, message: `connect ${code}` })
const key = { type: 'ssh-ed25519', fingerprint: 'SHA256:abc' }
const login = (more: Partial<LoginAttempt>, said = '', ending: LoginEnding = 'refused'): ConnectProblem => ({
  kind: 'login',
  attempt: {
    user: 'ops',
    serverAuthMethods: ['publickey'],
    source: 'key',
    keys: [key],
    certificates: [],
    partial: false,
    ...more,
  },
  ending,
  banner: said,
})
const forward = (kind: OpenFailure['kind'], message = ''): ConnectProblem => ({
  kind: 'forward',
  failure: new OpenFailure(kind, message),
  hop: 'ops@bastion:22',
})

describe('explaining a failed SSH connection', () => {
  it.each<[string, ConnectProblem, RegExp]>([
    [
      'an unknown host name',
      socket('ENOTFOUND'),
      /name fd00::7 cannot be resolved on this machine.*spelling/,
    ],
    ['an unavailable DNS server', socket('EAI_AGAIN'), /cannot be resolved.*EAI_AGAIN/],
    [
      'a refused connection',
      socket('ECONNREFUSED'),
      /refused by \[fd00::7\]:2222; check that sshd runs there and listens on port 2222/,
    ],
    ['a missing route', socket('EHOSTUNREACH'), /no route to \[fd00::7\]:2222 \(EHOSTUNREACH\).*ssh-jump/],
    ['a TCP timeout in the kernel', socket('ETIMEDOUT'), /did not answer; check that the host is up/],
    ['any other socket error', socket('EPERM'), /connect EPERM; check that \[fd00::7\]:2222 can be reached/],
    [
      'a connection timeout',
      { kind: 'timeout', stage: 'tcp', afterMs: 15_000 },
      /did not answer within 15\.0 s; .*firewall/,
    ],
    [
      'a handshake timeout',
      { kind: 'timeout', stage: 'handshake', afterMs: 900 },
      /no SSH handshake within 900 ms/,
    ],
    [
      'a login timeout',
      { kind: 'timeout', stage: 'login', afterMs: 900 },
      /did not finish the login.*UseDNS/,
    ],
    [
      'a jump host that forbids forwarding',
      forward('prohibited'),
      /jump host ops@bastion:22 does not allow forwarding.*AllowTcpForwarding/,
    ],
    [
      'a refused connection behind a jump host',
      forward('refused'),
      /refused by \[fd00::7\]:2222, when connecting from jump host ops@bastion:22/,
    ],
    [
      'a timeout behind a jump host',
      forward('timeout'),
      /ops@bastion:22 could not reach \[fd00::7\]:2222 in time/,
    ],
    [
      'an unreachable host behind a jump host',
      forward('failed', 'No route to host'),
      /cannot reach .* \(No route to host\)/,
    ],
    [
      'a rejected key',
      login({}),
      /as ops was refused: the server did not accept the key \(ssh-ed25519 SHA256:abc\); the server accepts publickey; .*~ops\//,
    ],
    [
      'a rejected Ed25519 key on a server without an Ed25519 host key',
      login({ lacksEd25519: true }),
      /has no Ed25519 host key, so it may forbid that type, as under FIPS; use an ECDSA key .*; otherwise check that this key/,
    ],
    [
      'a rejected RSA key on a server without an Ed25519 host key',
      login({ lacksEd25519: true, keys: [{ ...key, type: 'ssh-rsa' }] }),
      /accepts publickey; check that this key .*PubkeyAcceptedAlgorithms/,
    ],
    ['rejected agent keys', login({ source: 'agent' }), /the server accepted none of the agent's keys/],
    ['an empty agent', login({ source: 'agent', keys: [] }), /agent has no key.*ssh-add/],
    [
      'a missing key',
      login({ source: 'nothing', keys: [] }),
      /neither a private key nor an agent.*its secret is empty/,
    ],
    [
      'a server that accepts only passwords',
      login({ serverAuthMethods: ['password'] }),
      /does not accept public keys.*PubkeyAuthentication/,
    ],
    [
      'a PAM denial during boot',
      login({}, 'System is booting up. Unprivileged users are not permitted to log in yet.', 'closed'),
      /as ops was refused: the account may not log in now; the host printed: System is booting up\..*yet\.; wait until/,
    ],
    [
      'a PAM denial during maintenance',
      login({}, 'Sorry, maintenance tonight', 'closed'),
      /printed: Sorry, maintenance tonight; .*\/run\/nologin/,
    ],
    [
      'an expired account',
      login({}, 'Your account has expired; please contact your system administrator.', 'closed'),
      /Your account has expired.*chage -E -1 ops/,
    ],
    [
      'an expired password',
      login({}, 'You are required to change your password immediately (password expired).', 'closed'),
      /password expired.*chage -M -1 -d 1 ops/,
    ],
    [
      'a locked account',
      login({}, 'The account is locked due to 3 failed logins.', 'closed'),
      /faillock --user ops/,
    ],
    [
      'an unknown PAM message',
      login({}, 'Nur für Betreuer', 'closed'),
      /printed: Nur für Betreuer; check the log/,
    ],
    [
      'a required second factor',
      login({ partial: true, serverAuthMethods: ['keyboard-interactive', 'password'] }),
      /the server accepted the key \(ssh-ed25519 SHA256:abc\), and the server also requires keyboard-interactive or password; .*AuthenticationMethods publickey/,
    ],
    [
      'an agent with too many keys',
      login({ source: 'agent', keys: Array.from({ length: 9 }, () => key) }, '', 'too-many'),
      /too many wrong keys: the ssh-agent has 9 \(.*, 5 more\); set ssh-private-key to the one key/,
    ],
    ['a rejected root login', login({ user: 'root' }), /PermitRootLogin/],
    [
      'an unavailable agent',
      { kind: 'agent', message: 'Failed to connect to agent' },
      /did not answer \(Failed.*SSH_AUTH_SOCK/,
    ],
    [
      'a cipher mismatch',
      { kind: 'algorithms', message: 'no matching C->S cipher', exchanges: ['mlkem768x25519-sha256'] },
      /no algorithm in common \(no matching C->S cipher\)/,
    ],
    [
      'a server with only obsolete key exchanges',
      {
        kind: 'algorithms',
        message: 'no matching key exchange algorithm',
        exchanges: ['diffie-hellman-group1-sha1'],
      },
      /no algorithm in common \(no matching key.*update OpenSSH/,
    ],
    [
      'a server that does not speak SSH',
      { kind: 'closed', stage: 'handshake', message: 'it hung up', preamble: '' },
      /did not answer as an SSH server.*MaxStartups/,
    ],
    [
      'a disconnect during login',
      { kind: 'closed', stage: 'login', message: 'it hung up', preamble: '' },
      /during the login.*journalctl/,
    ],
  ])('explains %s', (_name, trouble, words) => {
    expect(sentence(trouble)).toMatch(/^etcd-7 \(ops@\[fd00::7\]:2222\): cannot connect over SSH: /)
    expect(sentence(trouble)).toMatch(words)
    expect(sentence(trouble)).toMatch(/[^.]\.$|: chage [-\w ]+ ops$/)
  })

  it("says nothing about the cluster's state, and leaves an already explained error unchanged", () => {
    const failure = connectFailure(new ConnectError(socket('ECONNREFUSED')), connection)
    expect(failure.facts.state).toBeUndefined()
    expect(connectFailure(failure, connection)).toBe(failure)
  })
})

/** Returns the cause and advice for a failed login to a server that handles connections this way. */
const factsOf = async (onConnection: (socket: Socket) => void) => {
  const server = createServer((socket) => {
    socket.on('error', () => {})
    onConnection(socket.resume())
  })
  onTestFinished(() => void server.close())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const opening = openSession({
    auth: { privateKey: userKey },
    knownHosts: '',
    hostKeyChecking: 'strict',
    jumps: [],
    member: 'etcd-a',
    target: { user: 'root', host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    connectTimeoutMs: 15_000,
  })
  return (await failureOf(opening)).facts
}

/** The first packet of a server that allows these key exchanges (RFC 4253, 6 and 7.1). */
const kexInit = (exchanges: string): Buffer => {
  const ciphers = ['aes128-ctr', 'aes128-ctr']
  const macs = ['hmac-sha2-256', 'hmac-sha2-256']
  const lists = [exchanges, 'ssh-ed25519', ...ciphers, ...macs, 'none', 'none', '', ''].map((list) => {
    const length = Buffer.alloc(4)
    length.writeUInt32BE(list.length)
    return Buffer.concat([length, Buffer.from(list)])
  })
  const payload = Buffer.concat([Buffer.from([20]), Buffer.alloc(16, 7), ...lists, Buffer.alloc(5)])
  const padding = 16 - ((payload.length + 5) % 8)
  const head = Buffer.alloc(5)
  head.writeUInt32BE(payload.length + padding + 1)
  head[4] = padding
  return Buffer.concat([head, payload, Buffer.alloc(padding)])
}

it.each([
  [
    'Not allowed at this time',
    /refuses connections from here for now .*PerSourcePenalties/,
    /in a few minutes/,
  ],
  ['Exceeded MaxStartups', /accepts no more connections for now/, /raise MaxStartups/],
  [
    'HTTP/1.1 400 Bad\u001b Request',
    /\(it printed: HTTP\/1\.1 400 Bad{U\+001B} Request\)/,
    /this port is sshd/,
  ],
])("a closed connection is explained by the server's last message: %s", async (said, why, next) => {
  const facts = await factsOf((socket) => socket.end(`${said}\r\n`))
  expect(facts.why).toMatch(why)
  expect(facts.next).toMatch(next)
})

it.each([
  ['mlkem768x25519-sha256,sntrup761x25519-sha512', 'mlkem768x25519-sha256, sntrup761x25519-sha512'],
  ['mlkem768nistp256-sha256,ext-info-s,kex-strict-s-v00@openssh.com', 'mlkem768nistp256-sha256'],
])(
  'a server that allows only post-quantum key exchanges is not reported as outdated: %s',
  async (exchanges, named) => {
    const facts = await factsOf((socket) => {
      // Sends the data in fragments, as a network may.
      socket.write('Authorized use only\r\nSSH-2.0-OpenSSH_10.3\r')
      setImmediate(() => socket.write(Buffer.concat([Buffer.from('\n'), kexInit(exchanges)])))
    })
    expect(facts.why).toContain(`does not support (${named})`)
    expect(facts.next).toMatch(/^add curve25519-sha256, .* to KexAlgorithms in the sshd_config of that host/)
  },
)

it('on GitLab, the advice for a missing key names its variable and protected branches', () => {
  vi.stubEnv('GITLAB_CI', 'true')
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(sentence(login({ source: 'nothing', keys: [] }))).toMatch(
    /set the CI\/CD variable ETCD_DEPLOY_SSH_PRIVATE_KEY; .* branch is protected/,
  )
})
