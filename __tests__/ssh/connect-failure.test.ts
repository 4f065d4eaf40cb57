import { type AddressInfo, createServer, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { connectFailure } from '../../src/ssh/connect-failure.js'
import { OpenFailure } from '../../src/ssh/port.js'
import { openSession } from '../../src/ssh/session.js'
import {
  type ConnectTrouble,
  type LoginAttempt,
  type LoginEnding,
  TroubleError,
} from '../../src/ssh/trouble.js'
import { failureOf } from './open.js'
import { userKey } from './server.js'

const target = { user: 'ops', host: 'fd00::7', port: 2222 }
const place = { what: 'cannot connect over SSH', where: 'etcd-7 (ops@[fd00::7]:2222)', target }
const sentence = (trouble: ConnectTrouble): string => connectFailure(new TroubleError(trouble), place).message

const socket = (code: string): ConnectTrouble => ({ kind: 'socket', code, message: `connect ${code}` })
const key = { type: 'ssh-ed25519', fingerprint: 'SHA256:abc' }
const login = (more: Partial<LoginAttempt>, said = '', ending: LoginEnding = 'refused'): ConnectTrouble => ({
  kind: 'login',
  attempt: {
    user: 'ops',
    offered: ['publickey'],
    source: 'key',
    keys: [key],
    certificates: [],
    partial: false,
    ...more,
  },
  ending,
  said,
})
const forward = (kind: OpenFailure['kind'], message = ''): ConnectTrouble => ({
  kind: 'forward',
  failure: new OpenFailure(kind, message),
  hop: 'ops@bastion:22',
})

describe('connectFailure', () => {
  it.each<[string, ConnectTrouble, RegExp]>([
    ['DNS', socket('ENOTFOUND'), /name fd00::7 cannot be resolved on this machine.*spelling/],
    ['DNS server down', socket('EAI_AGAIN'), /cannot be resolved.*EAI_AGAIN/],
    [
      'refused',
      socket('ECONNREFUSED'),
      /refused by \[fd00::7\]:2222; check that sshd runs there and listens on port 2222/,
    ],
    ['no route', socket('EHOSTUNREACH'), /no route to \[fd00::7\]:2222 \(EHOSTUNREACH\).*ssh-jump/],
    ['kernel gave up', socket('ETIMEDOUT'), /did not answer; check that the host is up/],
    ['other socket error', socket('EPERM'), /connect EPERM; check that \[fd00::7\]:2222 can be reached/],
    [
      'no answer',
      { kind: 'timeout', stage: 'tcp', afterMs: 15_000 },
      /did not answer within 15\.0 s; .*firewall/,
    ],
    ['no handshake', { kind: 'timeout', stage: 'handshake', afterMs: 900 }, /no SSH handshake within 900 ms/],
    ['slow login', { kind: 'timeout', stage: 'login', afterMs: 900 }, /did not finish the login.*UseDNS/],
    [
      'jump forbids',
      forward('prohibited'),
      /jump host ops@bastion:22 does not allow forwarding.*AllowTcpForwarding/,
    ],
    [
      'refused behind jump',
      forward('refused'),
      /refused by \[fd00::7\]:2222, when connecting from jump host ops@bastion:22/,
    ],
    ['silent behind jump', forward('timeout'), /ops@bastion:22 could not reach \[fd00::7\]:2222 in time/],
    [
      'unreachable behind jump',
      forward('failed', 'No route to host'),
      /cannot reach .* \(No route to host\)/,
    ],
    [
      'key not taken',
      login({}),
      /as ops was refused: the server did not accept the key \(ssh-ed25519 SHA256:abc\); the server accepts publickey; .*~ops\//,
    ],
    [
      'Ed25519 on a server that has none',
      login({ lacksEd25519: true }),
      /has no Ed25519 host key, so it may forbid that type, as under FIPS; use an ECDSA key .*; otherwise check that this key/,
    ],
    [
      'another type on that server',
      login({ lacksEd25519: true, keys: [{ ...key, type: 'ssh-rsa' }] }),
      /accepts publickey; check that this key .*PubkeyAcceptedAlgorithms/,
    ],
    ['keys of the agent', login({ source: 'agent' }), /the server accepted none of the agent's keys/],
    ['empty agent', login({ source: 'agent', keys: [] }), /agent has no key.*ssh-add/],
    [
      'no key at all',
      login({ source: 'nothing', keys: [] }),
      /neither a private key nor an agent.*its secret is empty/,
    ],
    ['passwords only', login({ offered: ['password'] }), /does not accept public keys.*PubkeyAuthentication/],
    [
      'PAM while it boots',
      login({}, 'System is booting up. Unprivileged users are not permitted to log in yet.', 'closed'),
      /as ops was refused: the account may not log in now; the host printed: System is booting up\..*yet\.; wait until/,
    ],
    [
      'a maintenance',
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
      'other words of PAM',
      login({}, 'Nur für Betreuer', 'closed'),
      /printed: Nur für Betreuer; check the log/,
    ],
    [
      'a second factor',
      login({ partial: true, offered: ['keyboard-interactive', 'password'] }),
      /the server accepted the key \(ssh-ed25519 SHA256:abc\), and the server also requires keyboard-interactive or password; .*AuthenticationMethods publickey/,
    ],
    [
      'an agent with too many keys',
      login({ source: 'agent', keys: Array.from({ length: 9 }, () => key) }, '', 'too-many'),
      /too many wrong keys: the ssh-agent has 9 \(.*, 5 more\); set ssh-private-key to the one key/,
    ],
    ['root', login({ user: 'root' }), /PermitRootLogin/],
    [
      'agent down',
      { kind: 'agent', message: 'Failed to connect to agent' },
      /did not answer \(Failed.*SSH_AUTH_SOCK/,
    ],
    [
      'algorithms',
      { kind: 'algorithms', message: 'no matching C->S cipher', exchanges: ['mlkem768x25519-sha256'] },
      /no algorithm in common \(no matching C->S cipher\)/,
    ],
    [
      'old key exchanges',
      {
        kind: 'algorithms',
        message: 'no matching key exchange algorithm',
        exchanges: ['diffie-hellman-group1-sha1'],
      },
      /no algorithm in common \(no matching key.*update OpenSSH/,
    ],
    [
      'not SSH',
      { kind: 'closed', stage: 'handshake', message: 'it hung up', said: '' },
      /did not answer as an SSH server.*MaxStartups/,
    ],
    [
      'cut in login',
      { kind: 'closed', stage: 'login', message: 'it hung up', said: '' },
      /during the login.*journalctl/,
    ],
  ])('%s', (_name, trouble, words) => {
    expect(sentence(trouble)).toMatch(/^etcd-7 \(ops@\[fd00::7\]:2222\): cannot connect over SSH: /)
    expect(sentence(trouble)).toMatch(words)
    expect(sentence(trouble)).toMatch(/[^.]\.$|: chage [-\w ]+ ops$/)
  })

  it('leaves the state to the caller, and passes failures through', () => {
    const failure = connectFailure(new TroubleError(socket('ECONNREFUSED')), place)
    expect(failure.facts.state).toBeUndefined()
    expect(connectFailure(failure, place)).toBe(failure)
  })
})

/** Why a server that does this with a connection cannot be logged in to, and what to do. */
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
])('a connection that is hung up is explained by the words that came: %s', async (said, why, next) => {
  const facts = await factsOf((socket) => socket.end(`${said}\r\n`))
  expect(facts.why).toMatch(why)
  expect(facts.next).toMatch(next)
})

it.each([
  ['mlkem768x25519-sha256,sntrup761x25519-sha512', 'mlkem768x25519-sha256, sntrup761x25519-sha512'],
  ['mlkem768nistp256-sha256,ext-info-s,kex-strict-s-v00@openssh.com', 'mlkem768nistp256-sha256'],
])(
  'a server that allows only exchanges safe from quantum computers is told apart from an old one: %s',
  async (exchanges, named) => {
    const facts = await factsOf((socket) => {
      // In pieces, as a network may bring it.
      socket.write('Authorized use only\r\nSSH-2.0-OpenSSH_10.3\r')
      setImmediate(() => socket.write(Buffer.concat([Buffer.from('\n'), kexInit(exchanges)])))
    })
    expect(facts.why).toContain(`does not support (${named})`)
    expect(facts.next).toMatch(/^add curve25519-sha256, .* to KexAlgorithms in the sshd_config of that host/)
  },
)
