import { planDropIn } from '../../../src/etcd/drop-in/drop-in.js'
import { readDropIn } from '../../../src/etcd/drop-in/text.js'
import { rejectedPeers } from '../../../src/etcd/exit-reason.js'
import { configFile } from '../../../src/etcd/settings/config-file.js'
import { canonicalValue, flagsInConfig, editConfigText } from '../../../src/etcd/settings/config-keys.js'
import { environmentFile } from '../../../src/etcd/settings/environment.js'
import { redactConfigLines } from '../../../src/etcd/settings/redact.js'
import { missingCommitRecord } from '../../../src/etcd/storage/commit-mark.js'
import { membersInDatabase } from '../../../src/etcd/storage/database.js'
import {
  lastWalEntry,
  membersInSnapshot,
  parseConfigSwitch,
  peerUrlsInLogEntry,
  peerUrlsInRaftSnapshot,
  walIdentity,
} from '../../../src/etcd/storage/wal.js'
import {
  parseExecStart,
  parseUnit,
  quoteArgument,
  quoteBinaryPath,
  splitWords,
} from '../../../src/etcd/unit/parse-unit.js'
import { renderFirstStart, replaceFlagValues } from '../../../src/etcd/unit/rewrite-start.js'
import { renderUnit } from '../../../src/etcd/unit/unit.js'
import { extractRaftSnapshot } from '../../../src/host/raft-members.js'
import { pagesIn } from '../../etcd/database-pages.js'
import { GROWN } from '../../etcd/database.fixture.js'
import { desiredOf } from '../../etcd/desired.fixture.js'
import { snapshotFile } from '../../etcd/raft-snapshot.fixture.js'
import { RECORDED as RECORDED_LOG } from '../../etcd/wal.fixture.js'
import { differs, type Parser } from '../parser.js'

const desired = desiredOf()
const UNIT = renderUnit(desired, desired.members[0]!, { requiresWal: true })
const SOME = { voters: ['f1', '2'], learners: ['3'] }
const BY_HAND =
  '; by hand\n[Unit]\nAfter = a \\\n# b\n  b\n[Service]\r\nExecStart=-/usr/bin/etcd "--a=b c" \'d\' \\x41\\t$$x %%n\n'

/** Parsers for a member's files on its host: every form of settings, and the WAL. */
export const FILES: readonly Parser[] = [
  {
    name: 'configFile, redactConfigLines',
    read: (text) => [configFile.read(text, '/etc/etcd.yml'), redactConfigLines(text)],
    samples: [
      '# a\nname: &x "a b" # c\ndata-dir: *x\npeer-transport-security:\n  cert-file: /p.pem\n---\nname: b',
      '{"name": "a",\n"listen-peer-urls": "https://a:1,https://b:1"}',
    ],
    attacks: [
      ['name: ', '[', ''],
      ['', '{"a":', ''],
      ['', 'name: a\n', ''],
      ['name: "', '\\', 'x'],
      ['name: ', ' ', '#'],
    ],
    // At most this much of a config file is read.
    most: 16 * 1024,
  },
  {
    name: 'environmentFile',
    read: (text) => environmentFile.read(text, '/etc/default/etcd'),
    samples: ['# a \\\n# b\n ETCD_A = "a \\" b" \'c\' d \nETCD_B=a\\\n b\n; c\nexport ETCD_C=1'],
    attacks: [
      ['A=', ' ', 'x'],
      ['A=', '\\', 'x'],
      ['A="', '\\"', ''],
      ['A=', '"" ', 'x'],
      ['', 'A=1\n', ''],
      ['#', '\\\n', ''],
    ],
    invariant: (text) =>
      environmentFile.read(text, '/f').some(({ name }) => name.includes('\n'))
        ? 'a name of two lines'
        : undefined,
  },
  {
    name: 'rejectedPeers',
    read: rejectedPeers,
    samples: [
      '"msg":"rejected connection on peer endpoint","ip-addresses":["10.0.0.1"],"dns-names":["a"],"error":"tls: \\"10.0.0.9\\" does not match any of DNSNames [\\"a\\"]"',
      'rejected connection: x509: certificate is valid for 10.0.0.1, not 10.0.0.9',
    ],
    attacks: [
      ['rejected connection certificate is valid for ', 'certificate is valid for ', ''],
      ['rejected connection ', 'IPAddresses [', ''],
      ['rejected connection ', '"a', ''],
    ],
  },
  {
    name: 'replaceFlagValues, renderFirstStart',
    read: (text) => {
      const flags = [{ name: 'name', value: 'b' }]
      return [replaceFlagValues(text, flags), renderFirstStart({ unitText: text }, flags, '/settings')]
    },
    samples: ['[Service]\nEnvironment="ETCD_NAME=a"\nExecStart=/bin/etcd --name \\\n "a" --name=a'],
    attacks: [
      [' --name', ' ', ''],
      ['', ' --name="a', ''],
      [' --name=', 'a', ''],
    ],
  },
  {
    name: 'flagsInConfig, editConfigText, canonicalValue',
    read: (text) => [
      flagsInConfig(text),
      editConfigText(text, [{ name: 'max-wals', value: '3' }]),
      canonicalValue({ name: 'corrupt-check-time', value: text }),
    ],
    samples: ['max-wals: &n 2\ncorrupt-check-time: *n\nlog-outputs: [a, b] # c\npre-vote: yes', '1h2.5m'],
    attacks: [
      ['', '1', '!'],
      ['name: ', '[', ''],
    ],
  },
  {
    name: 'planDropIn, readDropIn',
    read: (text) => [
      readDropIn(text),
      planDropIn(
        { units: [{ path: '/etcd.service', text }], variables: [] },
        {
          dropInDir: '/d',
          runningVersion: '3.6.14',
          version: '3.7.1',
          program: '/etcd',
          localHttpListener: true,
        },
      ),
    ],
    samples: [UNIT, BY_HAND, '# program: /etcd\n# etcd-args: "--a=b c"\n'],
    attacks: [
      ['[Service]\nExecStart=', '/', 'x'],
      ['[Service]\nExecStart=/etcd ', '"\\', ''],
      ['[Service]\nExecStart=/etcd', ' --debug', ''],
    ],
  },
  {
    name: 'parseUnit, parseExecStart',
    read: (text) => [parseUnit(text), parseExecStart(text)],
    samples: [UNIT, BY_HAND],
    attacks: [
      ['[Service]\nExecStart=', ' ', 'x'],
      ['a', ' ', 'x'],
      ['a==', '\t', '\t\0='],
      ['a=', '\\', 'x'],
      ['[', ']\t', 'x'],
      ['', 'a \\\n', ''],
    ],
    invariant: (text) =>
      parseUnit(text).some(({ key }) => key === '' || /\s/.test(key)) ? 'a key that is none' : undefined,
  },
  {
    name: 'splitWords',
    read: splitWords,
    samples: ['/usr/bin/etcd "--a=b c" \'d\' \\x41\\t', '"\\UFFFFFFFF"', "a'b\\'c'\"d\""],
    attacks: [
      ['"', '\\"', ''],
      ["'", '\\', ''],
    ],
  },
  {
    name: 'quoteArgument, quoteBinaryPath',
    read: (text) => [quoteArgument(text), quoteBinaryPath(text)],
    samples: ['--initial-cluster=a=https://10.0.0.1:2380', 'a b "c" \\d $e %f \t'],
    // The binary is an absolute path, and no argument contains NUL.
    invariant: (text) => {
      const argv = ['/bin/etcd', ...text.split('\0').map((word) => `-${word}`)]
      const [program = '', ...rest] = argv
      const line = [quoteBinaryPath(program), ...rest.map(quoteArgument)].join(' ')
      return differs('read back', parseExecStart(`[Service]\nExecStart=${line}\n`), argv)
    },
  },
  {
    name: 'lastWalEntry, walIdentity, knownMembers, membersInSnapshot',
    read: (text) => {
      const octets = Buffer.from(text, 'latin1')
      return [
        lastWalEntry(octets),
        walIdentity(octets),
        membersInDatabase(text.split('\n'), '12'),
        membersInSnapshot(octets),
        peerUrlsInRaftSnapshot(octets),
        peerUrlsInLogEntry(text),
        missingCommitRecord(octets, 6n),
        parseConfigSwitch(text),
        extractRaftSnapshot(text),
      ]
    },
    samples: [
      RECORDED_LOG.toString('latin1'),
      snapshotFile({ raft: SOME, listed: SOME }).toString('latin1'),
      'f1 switched to configuration voters=(1 2) learners=(3)',
      'log\t\nraft\tAAEC\n',
      pagesIn(GROWN).join('\n'),
    ],
    attacks: [
      ['', '\x08\0\0\0\0\0\0\0', ''],
      ['', '\x12\x06\0\0\0\0\0\x86', ''],
    ],
    most: 256 * 1024,
  },
]
