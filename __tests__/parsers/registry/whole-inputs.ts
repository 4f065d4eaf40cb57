import { readClientCertificateRequests } from '../../../src/inputs/certificates.js'
import { referencedFiles } from '../../../src/inputs/chosen-cluster.js'
import { parseClustersFile } from '../../../src/inputs/clusters-file.js'
import { readEtcdInputs } from '../../../src/inputs/etcd.js'
import { createForm, rejectInvalidUtf8, rejectMisplacedSecrets } from '../../../src/inputs/form.js'
import { listParser, parseList } from '../../../src/inputs/list.js'
import { archiveDigestParser } from '../../../src/inputs/parse-release.js'
import { parseSan } from '../../../src/inputs/parse.js'
import { passwordLinesIn } from '../../../src/inputs/secret-text.js'
import { decodeUtf8OrUtf16, userKnownHosts } from '../../../src/inputs/source.js'
import { readProxyCommand, readSsh } from '../../../src/inputs/ssh.js'
import type { InputName } from '../../../src/inputs/table.js'
import { checkUserPasswords } from '../../../src/inputs/user-passwords.js'
import { parseUsers, readUserInputs } from '../../../src/inputs/users.js'
import { differs, type Parser } from '../parser.js'

const FIXED: Readonly<Partial<Record<InputName, string>>> = {
  'ssh-host-key-checking': 'strict',
  'local-http-listener': 'false',
  'keep-proxy': 'false',
  'cluster-state': 'auto',
  hardening: 'true',
}
const PORTS = { client: 2379, peer: 2380 }
const LOGIN = { user: 'root', host: '10.0.0.1', port: 22 }
const KEY = 'AAAAC3NzaC1lZDI1NTE5AAAAIFOo'

/** Sets every input that is not in `FIXED` to the text. */
const form = (text: string) => createForm((name) => FIXED[name] ?? text)

/** Parsers for complete inputs, including their lookups of other inputs. */
export const WHOLE_INPUTS: readonly Parser[] = [
  {
    name: 'parseList, with any line endings',
    read: (text) => parseList(text, parseSan),
    samples: ['---\n- a.example.com\n- "b", # c\n', '```\n["a",\n"b"]\n```', 'sep=;\nName;\na;b\n;c\n// d'],
    invariant: (text) => {
      const plain = parseList(text, parseSan)
      return (
        differs('on Windows', parseList(text.replace(/\r?\n/g, '\r\n'), parseSan), plain) ??
        differs('behind a byte order mark', parseList(`\ufeff${text}`, parseSan), plain)
      )
    },
    share: 0.5,
  },
  {
    name: 'parseClustersFile, readYamlTree, referencedFiles',
    read: (text) => [parseClustersFile('f', text), referencedFiles(text)],
    samples: [
      "x-a: &a [--pre-vote]\ndefaults: &d { version: 3.6 }\nclusters:\n  a:\n    <<: *d\n    wave: 2\n    hosts:\n      - 10.0.0.1\n    etcd-args: [*a, '--a=b']\n    ca-cert: '@a/ca.pem'\n",
    ],
    invariant: (text) =>
      differs(
        'on Windows',
        parseClustersFile('f', text.replace(/\r\n?|\n/g, '\r\n')),
        parseClustersFile('f', text),
      ),
    most: 64 * 1024,
    share: 0.2,
  },
  {
    name: 'parseUsers, readUserInputs',
    read: (text) => [parseUsers(text), readUserInputs(form(text), undefined)],
    samples: ["a: { login: password, readwrite: [/a/, '*'] }\nb:\n  read: /a/, /b/\nc: { root: true }"],
    most: 64 * 1024,
    share: 0.2,
  },
  {
    name: 'checkUserPasswords, passwordLinesIn',
    read: (text) => [
      passwordLinesIn(text),
      checkUserPasswords(form(text), [], {
        requested: { operation: 'deploy', mode: 'do' },
        enablesAuth: true,
      }),
    ],
    samples: ['# ours\na=b=c\r\nd = "e"\n'],
    share: 0.2,
  },
  {
    name: 'archiveDigestParser',
    read: listParser(archiveDigestParser('3.6.14')),
    samples: [
      `${'0a'.repeat(32)}  etcd-v3.6.14-linux-arm64.tar.gz`,
      `3.6.14/AMD64 ${'0a'.repeat(32)}`,
      `sha256:${'0A'.repeat(32)}`,
    ],
    attacks: [[`${'0a'.repeat(32)} `, '/', '']],
    share: 0.5,
  },
  {
    name: 'readEtcdInputs, with etcd-args and metrics-urls',
    read: (text) => {
      const opened = form(text)
      const needs = { ports: PORTS, user: 'etcd', members: [], version: '3.6.14', writesUnits: true }
      return [readEtcdInputs(opened, needs), opened.problems]
    },
    samples: ['--heartbeat-interval=200,--pre-vote\n--a=b', 'http://{address}:2381\nhttp://0.0.0.0:9979/'],
    attacks: [
      ['', '--a=1,', ''],
      ['--a=', ',', 'x'],
    ],
    most: 128 * 1024,
    share: 0.2,
  },
  {
    name: 'readClientCertificateRequests, readProxyCommand, readSsh, rejectInvalidUtf8, rejectMisplacedSecrets',
    read: (text) => {
      const opened = form(text)
      rejectMisplacedSecrets(opened)
      rejectInvalidUtf8(opened)
      return [
        readClientCertificateRequests(opened, { requested: undefined, env: {} }),
        readProxyCommand(opened, [], [LOGIN]),
        readSsh(opened, { user: 'root', port: 22 }, { needed: true, targets: [LOGIN], agent: undefined }),
        opened.problems,
      ]
    },
    samples: [
      'backup=/run/a\napi=/run/b',
      'ssh -W %h:%p root@10.0.0.9',
      `10.0.0.1 ssh-ed25519 ${KEY}`,
      'a\ufffd',
    ],
    most: 32 * 1024,
    share: 0.05,
  },
  {
    name: 'decodeUtf8OrUtf16, userKnownHosts',
    read: (text) => [
      decodeUtf8OrUtf16(Buffer.from(text, 'latin1')),
      decodeUtf8OrUtf16(Buffer.from(text, 'utf16le')),
      userKnownHosts({ HOME: '/root' }, () => text),
    ],
    samples: [`10.0.0.1 ssh-ed25519 ${KEY}\n# a`, '\xff\xfea\0b\0', '\xfe\xff\0a\0b\0'],
    share: 0.3,
  },
]
