import { describe, expect, it } from 'vitest'
import { cleanKnownHosts } from '../../src/inputs/ssh.js'
import { parseKnownHosts } from '../../src/ssh/known-hosts.js'
import { openSshKey } from '../ssh/keys.js'
import { LAX_PEM, SAVED_FORMS } from './manglings.js'
import { anyHost, defaults, deploy, knownHost, problemsIn, readWith, sshKey, type Texts } from './setting.js'

const KEY = '(example: ${{ secrets.SSH_PRIVATE_KEY }})'
const KNOWN = '(example: 192.168.1.1 ssh-ed25519 AAAAC3Nza...)'
const JUMP = '(example: admin@bastion.example.com:2222)'
const locked = openSshKey('ed25519', 'open sesame')
const hashed = 'has a line 1 that cannot be read: the hashed host name is damaged'

describe('validation of the SSH inputs', () => {
  it.each<[string, Record<string, string>, string[]]>([
    [
      'a passphrase without a key',
      { 'ssh-private-key': '', 'ssh-passphrase': 'open sesame' },
      [
        'ssh-private-key is empty, and there is no SSH agent either (SSH_AUTH_SOCK is not set): the secret it comes ' +
          'from is probably not set, or not visible to this workflow (forks and other environments do not see it) ' +
          KEY,
      ],
    ],
    [
      'a sudo password of two lines',
      { 'sudo-password': 'one\rtwo' },
      ['sudo-password (secret) has more than one line, or a control character'],
    ],
    [
      'a sudo password that sudo would truncate',
      { 'sudo-password': '密'.repeat(85) },
      ['sudo-password (secret) is longer than 254 bytes'],
    ],
    [
      'an encrypted key without passphrase',
      { 'ssh-private-key': locked },
      [
        `ssh-private-key (secret) cannot be used: it is encrypted and no passphrase is given; set ssh-passphrase ${KEY}`,
      ],
    ],
    [
      'an encrypted key with the wrong passphrase',
      { 'ssh-private-key': locked, 'ssh-passphrase': 'shut sesame' },
      [
        `ssh-private-key (secret) cannot be used: the passphrase does not decrypt it; check ssh-passphrase ${KEY}`,
      ],
    ],
    [
      'a public key',
      { 'ssh-private-key': knownHost('h').slice(2) },
      [
        `ssh-private-key (secret) cannot be used: it is a public key; use the private key, the file without ".pub" ${KEY}`,
      ],
    ],
    [
      'empty known_hosts',
      { 'ssh-known-hosts': '' },
      [
        'ssh-known-hosts is empty, so the hosts cannot be verified: the secret it comes from is probably not ' +
          'set, or not visible to this workflow (forks and other environments do not see it); give the lines ' +
          `that ssh-keyscan prints for them, after comparing the fingerprints ${KNOWN}`,
      ],
    ],
    [
      'malformed known_hosts lines',
      { 'ssh-known-hosts': `${anyHost}\n|1|x|y ${anyHost.slice(2)}\n${anyHost.slice(2)}` },
      [
        `ssh-known-hosts ${hashed.replace('line 1', 'line 2')} ${KNOWN}`,
        `ssh-known-hosts has a line 3 that cannot be read: there is no host name before the key ${KNOWN}`,
      ],
    ],
    [
      'hosts and jump hosts that are not in known_hosts',
      {
        hosts: '10.0.0.1 ssh=10.0.0.1:2222\n10.0.0.2 ssh=10.0.0.9:2222\n10.0.0.3',
        'ssh-jump': 'bastion',
        'ssh-known-hosts': `${knownHost('10.0.0.1')}\n${knownHost('10.0.0.2')}`,
      },
      [
        ['bastion', 'bastion'],
        ['[10.0.0.9]:2222', '-p 2222 10.0.0.9'],
        ['10.0.0.3', '10.0.0.3'],
      ].map(
        ([name, scan]) =>
          `ssh-known-hosts has no line for ${name}, so that host would be refused: add what "ssh-keyscan ${scan}" prints, ` +
          `after comparing the fingerprint on the host ${KNOWN}`,
      ),
    ],
    [
      'two keys in one input',
      { 'ssh-private-key': sshKey + openSshKey('ed25519') },
      [
        `ssh-private-key (secret) cannot be used: it contains 2 private keys; keep the key that the hosts accept and remove the others ${KEY}`,
      ],
    ],
    ...(
      [
        ['~/.ssh/id_ed25519', 'is the path of a file; set the contents of that file instead'],
        ['ca.pem', 'is the path of a file; set the contents of that file instead'],
        ['${{ secrets.SSH_KEY }}', 'contains a variable that was not expanded; check how the value is set'],
        ['$SSH_KEY', 'contains a variable that was not expanded; check how the value is set'],
        [
          sshKey.split('\n').slice(1, -2).join('\n'),
          'is PEM without its BEGIN and END lines; set the whole file, including them',
        ],
        [
          '---- BEGIN SSH2 ENCRYPTED PRIVATE KEY ----\nAAAA',
          'is a private key in the format of ssh.com; convert it with "ssh-keygen -i -f FILE"',
        ],
      ] as const
    ).map(
      ([text, rule]) =>
        [
          `a key that ${rule}`,
          { 'ssh-private-key': text, 'ca-key': text },
          [
            `ssh-private-key (secret) ${rule} ${KEY}`,
            `ca-key (secret) ${rule} (example: \${{ secrets.CA_KEY }})`,
          ],
        ] as [string, Texts, string[]],
    ),
    [
      'an unknown host key checking mode',
      { 'ssh-host-key-checking': 'no' },
      ['ssh-host-key-checking "no" is not one of strict, accept-new (example: strict)'],
    ],
    [
      'malformed jump hosts',
      { 'ssh-jump': 'http://b\n@b\nb:x\nb:70000\n10.0.0.999' },
      [
        `ssh-jump "http://b" is a URL; write it as [USER@]HOST[:PORT] ${JUMP}`,
        `ssh-jump "@b" has no login name in front of the @ ${JUMP}`,
        `ssh-jump "b:x" does not end in a port, a whole number from 1 to 65535 ${JUMP}`,
        `ssh-jump "b:70000" does not end in a port, a whole number from 1 to 65535 ${JUMP}`,
        `ssh-jump "10.0.0.999" looks like an IPv4 address but is not a valid one ${JUMP}`,
      ],
    ],
    [
      'a duplicate jump host',
      { 'ssh-jump': 'a, u@A:22' },
      [
        'ssh-jump "a" is listed twice; list each jump host once, in order (example: admin@bastion.example.com)',
      ],
    ],
    [
      'an invalid login name',
      { 'ssh-user': '-oProxyCommand=x' },
      [
        'ssh-user "-oProxyCommand=x" is not a login name: no spaces, none of : / , ; |, no leading dash (example: root)',
      ],
    ],
    [
      'an invalid port',
      { 'ssh-port': '70000' },
      ['ssh-port "70000" is not a port, a whole number from 1 to 65535 (example: 22)'],
    ],
  ])('rejects %s', (_, texts, problems) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual(problems)
  })
})

describe('reading the SSH inputs', () => {
  it('accepts an encrypted key with its passphrase', () => {
    const { secrets } = readWith({ ...deploy, 'ssh-private-key': locked, 'ssh-passphrase': 'open sesame' })
    expect(secrets.sshPassphrase).toBe('open sesame')
    expect(secrets.sshPrivateKey).toBe(locked)
  })

  it.each([...SAVED_FORMS, ...LAX_PEM])('accepts a key with %s', (_, mangle) => {
    const given = mangle(locked)
    const { secrets } = readWith({ ...deploy, 'ssh-private-key': given, 'ssh-passphrase': 'open sesame' })
    expect(secrets.sshPrivateKey).toBe(locked)
  })

  const two = `${knownHost('192.168.1.1')}\n${knownHost('192.168.1.2')}\n`

  it.each([
    ['in quotes', `"${two.trim()}"`],
    ['as base64', Buffer.from(two).toString('base64')],
    ['as a list in JSON', JSON.stringify(two.trim().split('\n'))],
    ['as a list in YAML', two.trim().replace(/^/gm, '- ')],
    ['with non-breaking spaces', two.replaceAll(' ', '\u00a0')],
    ['on one line, with commas', two.trim().replaceAll('\n', ', ')],
    ['on one line', two.replaceAll('\n', ' ')],
    ['with a byte order mark, indented', `\ufeff  ${two.replaceAll('\n', '\r\n  ')}`],
  ])('accepts known_hosts lines %s', (_, given) => {
    const hosts = '192.168.1.1\n192.168.1.2'
    const { desired } = readWith({ ...deploy, hosts, 'allow-even-members': 'true', 'ssh-known-hosts': given })
    expect(parseKnownHosts(desired.ssh.knownHosts).entries).toHaveLength(2)
  })

  it.each([two.replaceAll('\n', '\\n'), JSON.stringify(two), encodeURIComponent(two)])(
    'refuses escaped known_hosts lines, and names the cause: %#',
    (given) =>
      expect(problemsIn({ ...deploy, 'ssh-known-hosts': given })).toEqual([
        expect.stringMatching(/^ssh-known-hosts has escapes/),
      ]),
  )

  it.each([
    ['a name with a percent sign', knownHost('fe80::1%20')],
    ['a comment with a backslash', `${knownHost('*')} C:\\new`],
    ['a comment that looks like another line', `# ${knownHost('evil')} ${knownHost('other')}\n${anyHost}`],
    ['a marker before the second key of a line', `@revoked ${knownHost('a')} ${knownHost('b')}`],
  ])('leaves known_hosts unchanged: %s', (_, given) => {
    expect(cleanKnownHosts(given)).toBe(given)
  })

  it('reports a missing key only along with other problems, and still requires host keys', () => {
    expect(problemsIn({ ...deploy, 'ssh-private-key': '' })).toEqual([])
    expect(problemsIn({ ...deploy, 'ssh-private-key': '', 'ssh-known-hosts': '' })).toEqual([
      expect.stringMatching(/^ssh-known-hosts is empty/),
      expect.stringMatching(/^ssh-private-key is empty.*ignore this if the hosts need no key/),
    ])
  })

  it('reads a sudo password literally, even if it is the user name', () => {
    for (const password of ['vagrant', '"a\\n%41 b"', 'x'.repeat(254)]) {
      const { secrets } = readWith({ ...deploy, 'ssh-user': 'vagrant', 'sudo-password': `${password}\r\n` })
      expect(secrets.sudoPassword).toBe(password)
    }
  })

  it('needs no key with an agent, and no SSH inputs with endpoints', () => {
    expect(problemsIn({ ...deploy, 'ssh-private-key': '' }, { SSH_AUTH_SOCK: '/agent' })).toEqual([])
    const endpoints = { ...defaults, operation: 'health', endpoints: 'http://10.0.0.1:2379' }
    expect(problemsIn(endpoints)).toEqual([])
  })

  it('reads jump hosts in order, with the default user and port', () => {
    const { desired } = readWith({ ...deploy, 'ssh-jump': '# two\nb1\nu@[fd00::1]:2222', 'ssh-user': 'ops' })
    expect(desired.ssh.jumps).toEqual([
      { user: 'ops', host: 'b1', port: 22 },
      { user: 'u', host: 'fd00::1', port: 2222 },
    ])
  })

  it('allows accept-new without known_hosts, with a warning', () => {
    const { warnings } = readWith({ ...deploy, 'ssh-host-key-checking': 'accept-new', 'ssh-known-hosts': '' })
    expect(warnings).toEqual([
      'ssh-host-key-checking is accept-new: the key of a host that is not in ssh-known-hosts is accepted unchecked, ' +
        'whoever answers; add the lines that this run prints to ssh-known-hosts, and switch back to strict',
    ])
  })
})
