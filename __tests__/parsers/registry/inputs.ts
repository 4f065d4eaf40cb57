import { parseProgramArguments } from '../../../src/command-line/arguments.js'
import { parseUnit } from '../../../src/etcd/unit/parse-unit.js'
import { systemdSettingsBlock, systemdSettingsIn } from '../../../src/etcd/unit/settings-block.js'
import { createForm } from '../../../src/inputs/form.js'
import { itemsWithEmpty, listParser, parseList, listRows } from '../../../src/inputs/list.js'
import { readMembers } from '../../../src/inputs/members.js'
import { mirrorSecretsIn, parseBaseUrl } from '../../../src/inputs/mirror.js'
import {
  parseHostLine,
  parseLoginName,
  parseMemberAddress,
  parseSshTarget,
} from '../../../src/inputs/parse-host.js'
import {
  durationUpTo,
  integerParser,
  parseAddress,
  parseAgeRecipient,
  parseBoolean,
  parseClusterId,
  parseClusterToken,
  parseDirectory,
  parseEndpoint,
  parseEtcdFlag,
  parseMemberName,
  parseSan,
  parseServiceName,
  parseServiceUser,
  parseSha256,
  parseSubject,
  parseDefragThreshold,
  parseOnlyCrashed,
  parseStopAfter,
  portParser,
} from '../../../src/inputs/parse.js'
import { parseVersionInput } from '../../../src/inputs/parse-release.js'
import { parsePrefixes } from '../../../src/inputs/prefixes.js'
import { readEndpoints } from '../../../src/inputs/read.js'
import { whyNotPem } from '../../../src/inputs/secret-text.js'
import { cleanKnownHosts } from '../../../src/inputs/ssh.js'
import { parseSystemdSettings } from '../../../src/inputs/systemd-settings.js'
import type { Parser as InputParser } from '../../../src/inputs/table.js'
import { findTerraformMistake } from '../../../src/inputs/terraform-output.js'
import { isInAnyRange } from '../../../src/runner/proxy.js'
import { differs, type Parser } from '../parser.js'

/** Checks that a parsed value parses to itself again, as when a user copies it from a message. */
const again =
  (parse: InputParser<string>): NonNullable<Parser['invariant']> =>
  (text) => {
    const parsed = parse(text)
    return parsed.ok ? differs('read again', parse(parsed.value), parsed) : undefined
  }

const input = (
  parsers: Readonly<Record<string, InputParser<unknown>>>,
  samples: readonly string[],
  more: Partial<Parser> = {},
): Parser => ({
  name: Object.keys(parsers).join(', '),
  read: (text) => Object.values(parsers).map((parse) => parse(text)),
  samples,
  share: 0.5,
  ...more,
})

/** Checks that each accepted line is one setting of [Service] in a unit, and is read back from there. */
const staysInItsLines = (text: string): string | undefined => {
  const parsed = parseSystemdSettings(text)
  if (!parsed.ok) return undefined
  const unit = ['[Service]', ...systemdSettingsBlock(parsed.value), '', '[Install]', 'A=b'].join('\n')
  const inService = parseUnit(unit).flatMap(({ section, key, value }) =>
    section === 'Service' ? `${key}=${value}` : [],
  )
  return differs('in a unit', [inService, systemdSettingsIn(unit)], [parsed.value, parsed.value])
}

const form = (text: string) => createForm((name) => (name === 'allow-even-members' ? 'false' : text))

export const INPUTS: readonly Parser[] = [
  input({ parseAddress }, ['192.168.1.1', '[fd00::1]:2380', 'etcd-1.example.com', '0x7f.1']),
  input({ parseMemberAddress }, ['10.0.0.1', 'fe80::1', '[::1]:22', 'a@b']),
  input({ parseBoolean }, ['true', 'False', 'constructor']),
  input({ parseClusterId }, ['0xcdf818194e3a8c32', '00ab'], { invariant: again(parseClusterId) }),
  input({ parseSha256 }, [`sha256:${'aB'.repeat(32)}`], { invariant: again(parseSha256) }),
  input({ parseDefragThreshold }, ['40%', '40% 100MiB', '7 % 1 GiB']),
  input({ durationUpTo: durationUpTo(3_600_000, '60s') }, ['1h30m', '250ms', '1.5s', '99d']),
  input(
    { parseSystemdSettings },
    ['[Service]\nNice=-5 # why\nEnvironment="A=b c" GOGC=50', 'ReadWritePaths=-/a /b\r\n;x\nLimitCORE=0:1G'],
    { invariant: staysInItsLines },
  ),
  input({ parseEtcdFlag }, ['--heartbeat-interval=200', '--a b', '-x --y']),
  input(
    { parseHostLine },
    ['192.168.1.1 name=etcd-1 ssh=admin@10.0.0.1:22', '203.0.113.1 listen=10.0.0.1+fd00::1 peer=10.9.0.1'],
    {
      attacks: [
        ['a ', 'name=b ', ''],
        ['a listen=', '::1+', ''],
      ],
    },
  ),
  input({ integer: integerParser(1, 99, '5'), portLike: portParser('22') }, ['42', '0', '65536']),
  input({ parseStopAfter, parseOnlyCrashed }, ['1', 'all-but-one', 'crashed']),
  input(
    {
      rowsOf: (text) => ({ ok: true, value: listRows(text) }),
      itemsWithEmpty: (text) => ({ ok: true, value: itemsWithEmpty(text) }),
      listOf: listParser(parseAddress),
      parseList: (text) => ({ ok: true, value: parseList(text, parseSan) }),
    },
    [
      'a, b # c\n\nd',
      '192.168.1.1,192.168.1.2\r\n#',
      '["a", "b"]',
      'IP\n10.0.0.1,a',
      '10.0.0.1 # b 10.0.0.2 # c',
    ],
    {
      attacks: [['#', '\t#', '\u2028#']],
    },
  ),
  input(
    { parseClusterToken, parseMemberName, parseServiceName, parseServiceUser },
    ['etcd.service', 'systemd-x', 'etcd-10.0.0.1', 'token:1', 'nobody'],
    {
      invariant: (text) => again(parseServiceName)(text.replace(/(\.service)+$/, '')),
    },
  ),
  input({ parseDirectory }, ['/var/lib/etcd/', '/a/../b', '/%n'], {
    attacks: [['/', '/', 'x']],
    invariant: again(parseDirectory),
  }),
  input(
    { parseAgeRecipient },
    ['age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p', 'ssh-ed25519 AAAA', 'age1qqqq'],
    { invariant: again(parseAgeRecipient) },
  ),
  input({ parsePrefixes }, ['/a/, /b/ # c', '- "/a,b/"\n[acme]', '["/a/", "/b/"]']),
  input({ parseSan }, ['*.example.com', '10.0.0.1', 'fd00::1'], { invariant: again(parseSan) }),
  input({ parseSubject }, ['C=CN,ST=HangZhou,L=XS,O=k8s,OU=System,CN=etcd', 'CN=a\\,b\\\\'], {
    invariant: (text) => {
      const parsed = parseSubject(text)
      if (!parsed.ok) return undefined
      const written = parsed.value.map((pair) => pair.join('=').replace(/[\\,]/g, '\\$&')).join(',')
      return differs('read again', parseSubject(written), parsed)
    },
  }),
  input({ parseSshTarget, parseLoginName }, ['admin@bastion.example.com:2222', '[fd00::1]:22', 'a@b@c'], {
    attacks: [['[', ']:', '']],
  }),
  input({ parseBaseUrl, parseEndpoint }, ['https://mirror.example.com/etcd//', 'https://10.0.0.1:443/'], {
    invariant: (text) => again(parseEndpoint)(text),
    attacks: [['https://a', '/', '?']],
  }),
  {
    name: 'mirrorSecretsIn',
    read: mirrorSecretsIn,
    samples: ['https://ci:p%2Fw@mirror.example.com/etcd', 'token@mirror'],
    attacks: [['https://', 'a@', '/']],
    share: 0.5,
  },
  {
    name: 'findTerraformMistake',
    read: findTerraformMistake,
    samples: [
      'tomap({\n  "a" = "10.0.0.1"\n})',
      '[\n  [\n    "10.0.0.1",\n  ],\n]',
      '[command]/bin/terraform',
    ],
    attacks: [['[', ' ', '[']],
    share: 0.5,
  },
  {
    name: 'isInAnyRange',
    read: (text) => [isInAnyRange('10.0.0.1', text), isInAnyRange(text, '10.0.0.0/8')],
    samples: ['example.com, 10.0.0.0/8,fd00::/64', '[fd00::1]'],
    share: 0.5,
  },
  input({ parseVersionInput }, ['3.6.14', 'v3.4.0', '3.6.0-rc.0'], {
    invariant: again(parseVersionInput),
  }),
  {
    name: 'createForm',
    read: (text) => {
      const opened = createForm(() => text)
      for (const value of [text, ...text.split('\n', 2000)]) {
        opened.reject('hosts', { value, rule: 'is wrong', example: '' })
      }
      return [opened.parse('hosts', parseAddress), opened.problems]
    },
    samples: ['https://user:pass@host', 'LS0tLS1CRUdJTi', 'a\nb\nc'],
    attacks: [
      ['', '://', ''],
      ['', 'S0tLS1CRUdJTi://', ''],
    ],
    // The largest size of one environment variable.
    most: 128 * 1024,
    share: 0.3,
  },
  {
    name: 'readMembers, readEndpoints',
    read: (text) => {
      const opened = form(text)
      const ports = { client: 2379, peer: 2380 }
      return [
        readMembers(opened, { operation: 'deploy', mode: 'do' }, { user: 'root', port: 22 }, ports),
        readEndpoints(opened),
        opened.problems,
      ]
    },
    samples: ['192.168.1.1, 192.168.1.2 name=b\n192.168.1.3 ssh=a@b:22', 'https://10.0.0.1:2379'],
    attacks: [['', '10.0.0.1,', '']],
    most: 32 * 1024,
    share: 0.3,
  },
  {
    name: 'parseProgramArguments',
    read: (text) => parseProgramArguments(text.split('\n')),
    samples: ['deploy\n--hosts=a,b\n--version\n3.6.14', '--help'],
    share: 0.5,
  },
  {
    name: 'cleanKnownHosts, whyNotPem',
    read: (text) => [cleanKnownHosts(text), whyNotPem(text)],
    samples: [
      '10.0.0.1 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOo 10.0.0.2 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOo',
      'PuTTY-User-Key-File-3: ssh-ed25519',
      '${SSH_KEY}',
      '/root/.ssh/id_rsa',
      'MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC5',
    ],
    attacks: [
      ['', ' ssh-', ''],
      ['', '" ', 'x'],
    ],
    most: 128 * 1024,
    share: 0.2,
  },
]
