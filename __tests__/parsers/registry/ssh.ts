import { generateKeyPairSync } from 'node:crypto'
import { parseServerGreeting } from '../../../src/ssh/connect-failure.js'
import { proxyCommandFor, unknownTokens } from '../../../src/ssh/dial.js'
import { frameReader, newMark } from '../../../src/ssh/frame.js'
import {
  certAuthorityLineNumber,
  checkHostKey,
  globMatches,
  knownHostsLine,
  knownKeyTypes,
  parseKnownHosts,
} from '../../../src/ssh/known-hosts.js'
import { explainLogin } from '../../../src/ssh/login.js'
import { checkPrivateKey } from '../../../src/ssh/private-key.js'
import { explainSudo } from '../../../src/ssh/sudo-failure.js'
import { commandLine, packShellWords, quote, unpackShellWords } from '../../../src/ssh/shell.js'
import {
  describeCertificate,
  isCompleteKey,
  keyTypeOf,
  keyIdOf,
  parseSshCertificate,
  readSshCertificate,
  whySshCertificateUnusable,
} from '../../../src/ssh/wire.js'
import { differs, type Parser } from '../parser.js'

const field = (bytes: Buffer): Buffer => Buffer.concat([Buffer.from([0, 0, 0, bytes.length]), bytes])
const BLOB = Buffer.concat([field(Buffer.from('ssh-ed25519')), field(Buffer.alloc(32, 7))])
const KNOWN = [
  knownHostsLine('10.0.0.1', 2222, BLOB),
  `@revoked *.example.com,!a? ssh-ed25519 ${BLOB.toString('base64')}`,
  `|1|${'A'.repeat(27)}=|${'A'.repeat(27)}= ssh-ed25519 ${BLOB.toString('base64')} comment`,
  `@cert-authority * ssh-ed25519 ${BLOB.toString('base64')}`,
].join('\n')
const KEYS = (['pkcs8', 'sec1'] as const).map((type) =>
  generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'pem', type }).toString(),
)
const ATTEMPT = {
  user: 'root',
  serverAuthMethods: ['publickey'],
  source: 'key',
  keys: [],
  certificates: [],
  partial: false,
} as const
const mark = newMark()
const framed = (text: string): string =>
  `${mark.text} ${Buffer.byteLength(text)} ${mark.text}${text}${mark.text}`

const textsIn = (bytes: Buffer, step: number): readonly string[] => {
  const texts: string[] = []
  const reader = frameReader(mark, 1024 * 1024, (text) => void texts.push(text.toString('utf8')))
  for (let at = 0; at < bytes.length; at += step) reader.take(bytes.subarray(at, at + step))
  return [...texts, reader.state(), reader.noise()]
}

/** A certificate in ssh-keygen's layout, without a real signature. */
const CERTIFICATE = Buffer.concat([
  field(Buffer.from('ssh-ed25519-cert-v01@openssh.com')),
  field(Buffer.alloc(32)),
  field(Buffer.alloc(32, 7)),
  Buffer.alloc(8),
  Buffer.from([0, 0, 0, 1]),
  field(Buffer.from('id')),
  field(field(Buffer.from('root'))),
  Buffer.alloc(8),
  Buffer.alloc(8, 255),
  field(Buffer.alloc(0)),
  field(Buffer.alloc(0)),
  field(Buffer.alloc(0)),
  field(BLOB),
  field(Buffer.alloc(0)),
])

export const SSH: readonly Parser[] = [
  {
    name: 'parseServerGreeting',
    read: (text) => parseServerGreeting(Buffer.from(text, 'latin1')),
    samples: [
      'Not allowed at this time\r\n',
      `Hello\r\nSSH-2.0-OpenSSH_10.3\r\n\0\0\0\x2c\x04\x14${'c'.repeat(16)}\0\0\0\x11curve25519-sha256`,
    ],
    attacks: [
      ['', 'SSH-', ''],
      ['SSH-', '\r', ''],
    ],
    most: 80 * 1024,
  },
  {
    name: 'parseSshCertificate, readSshCertificate',
    read: (text) => {
      const found = [parseSshCertificate(Buffer.from(text, 'latin1')), readSshCertificate(text)]
      return found.map(
        (one) => one && [describeCertificate(one), whySshCertificateUnusable(one, new Date(0))],
      )
    },
    samples: [
      CERTIFICATE.toString('latin1'),
      `ssh-ed25519-cert-v01@openssh.com ${CERTIFICATE.toString('base64')} a comment`,
    ],
    attacks: [['', 'a-cert-v01@openssh.com ', '']],
  },
  {
    name: 'proxyCommandFor',
    read: (text) => {
      const target = { user: 'root', host: 'a', port: 22 }
      return [unknownTokens(text), proxyCommandFor(text, target)]
    },
    samples: ['ssh -W %h:%p %r@gateway %%'],
    attacks: [['', '%', '']],
  },
  {
    name: 'parseKnownHosts',
    read: (text) => {
      const { entries, authorities, problems } = parseKnownHosts(text)
      return [
        checkHostKey(entries, 'a.example.com', 22, BLOB),
        knownKeyTypes(entries, '10.0.0.1', 2222),
        certAuthorityLineNumber(authorities, 'a', 22),
        problems,
      ]
    },
    samples: [KNOWN],
    attacks: [
      ['', '*a', ` ssh-ed25519 ${BLOB.toString('base64')}`],
      ['', `${knownHostsLine('a', 22, BLOB)}\n`, ''],
    ],
    invariant: (text) => {
      const host = text.replace(/[^a-z0-9.-]/g, '') || 'a'
      const { entries } = parseKnownHosts(knownHostsLine(host, 2222, BLOB))
      return differs('a line of ours', checkHostKey(entries, host, 2222, BLOB), { kind: 'known' })
    },
    share: 0.6,
  },
  {
    name: 'globMatches',
    // No host name is longer than 255 characters.
    read: (text) => [globMatches(text, 'a'.repeat(255)), globMatches('*a*b*?c', text)],
    samples: ['*.example.com', '[10.0.0.?]:*'],
    attacks: [
      ['', '*a', 'b'],
      ['', 'a', 'c'],
    ],
    invariant: (text) => {
      const plain = text.replace(/[*?]/g, '')
      return globMatches(plain, plain) && globMatches('*', text) ? undefined : 'a name does not match itself'
    },
    most: 64 * 1024,
  },
  {
    name: 'checkPrivateKey',
    read: (text) => [checkPrivateKey(text), checkPrivateKey(text, 'secret')],
    samples: [...KEYS, 'ssh-ed25519 AAAA x', 'PuTTY-User-Key-File-3: x'],
    attacks: [
      ['-----BEGIN PRIVATE KEY-----\n', '-----END ', ''],
      ['', '-cert-v01@openssh.com ', ''],
    ],
    most: 128 * 1024,
    share: 0.1,
  },
  {
    name: 'keyTypeOf, isCompleteKey, keyIdOf',
    read: (text) => {
      const blob = Buffer.from(text, 'latin1')
      return [keyTypeOf(blob), isCompleteKey(blob), keyIdOf(blob)]
    },
    samples: [BLOB.toString('latin1')],
    attacks: [['', '\0\0\0\0', '']],
  },
  {
    name: 'explainSudo, explainLogin',
    read: (text) => [
      explainSudo(text, 'admin'),
      ...(['refused', 'closed', 'too-many'] as const).map((ending) => explainLogin(ATTEMPT, ending, text)),
    ],
    samples: ['sudo: a password is required\n', 'command not found: sudo', 'Your account has expired'],
    attacks: [['', 'not found ', '']],
  },
  {
    name: 'frameReader',
    read: (text) => [
      ...textsIn(Buffer.from(text), 4096),
      ...textsIn(Buffer.from(`${mark.text} * ${mark.text}${text}`), 4096),
    ],
    samples: [
      framed('3.6.14:0'),
      `Welcome!\n${framed('a')}${framed('')}`,
      `${mark.text} * ${mark.text}x${mark.text}`,
    ],
    attacks: [
      ['', mark.text, ''],
      ['', framed('a'), ''],
      ['', mark.halves[0], ''],
    ],
    invariant: (text) => {
      if (text.includes(mark.text)) return undefined
      const bytes = Buffer.from(`noise ${framed(text)} more`)
      const whole = textsIn(bytes, bytes.length)
      const inPieces = textsIn(bytes, 7)
      return (
        differs('framed', whole[0], Buffer.from(text).toString('utf8')) ??
        differs('in pieces', inPieces.slice(0, 1), whole.slice(0, 1))
      )
    },
    share: 0.5,
  },
  {
    name: 'quote, commandLine, pack, unpack',
    read: (text) => [
      quote(text),
      commandLine(
        { label: text, script: 'id', args: [text] },
        { sudo: true, mark, kind: 'answer', limitMs: 1000 },
      ),
    ],
    refuses: true,
    samples: ["it's; $(x) `y` \\ !", '--', '\n'],
    invariant: (text) =>
      differs('unpacked', unpackShellWords(packShellWords(text)), Buffer.from(text).toString('utf8')) ??
      badPiece(text),
    share: 0.6,
  },
]

/** Reports a piece that a shell would split or interpret, or that `env` would treat as an option. */
const badPiece = (text: string): string | undefined =>
  packShellWords(text).some((piece) => /^-|['!\n]|[^\x20-\x7e]|\\$/.test(piece))
    ? 'a piece that a shell would read otherwise'
    : undefined
