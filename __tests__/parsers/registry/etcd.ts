import { parseAlarms } from '../../../src/cluster/status/alarms.js'
import { adviceOnAuthenticationError } from '../../../src/cluster/status/answers.js'
import { lowestVersion, minorOf, parseVersion } from '../../../src/cluster/version.js'
import { changeAnswer, digestAnswer } from '../../../src/etcd/api/key-digest.js'
import { parseKeySample } from '../../../src/host/key-sample.js'
import {
  healthAnswer,
  parseEndpointHashKv,
  parseEndpointHealth,
  parseEndpointStatus,
  parseExactJson,
  parseGatewayStatus,
  parseGoDuration,
  parseLeaseGrant,
  parseAlarmList,
  parseMemberList,
  etcdctlError,
  statusAnswer,
} from '../../../src/etcd/api/replies.js'
import { parseLeases, parsePages, parseWritten } from '../../../src/etcd/api/transactions.js'
import {
  parseAuthStatus,
  parsePermissions,
  parseRoleNames,
  parseUserNames,
} from '../../../src/etcd/api/users.js'
import { exitReasonInJournal, whyKeyPairRejected } from '../../../src/etcd/exit-reason.js'
import { whyVariableIgnored } from '../../../src/etcd/flags/check-flag.js'
import { parseGoBoolean, parseDurationNs, parseGoInteger } from '../../../src/etcd/flags/go-syntax.js'
import { digestInSums, releaseOfDirectory } from '../../../src/etcd/releases/release.js'
import { showsDamagedData, parseSnapshotStatus, parseV2Check } from '../../../src/etcd/storage/data.js'
import { STRING_CHECKS } from '../../../src/etcd/validation/strings.js'
import { rejectedArgs } from '../../../src/etcd/validation/validate.js'
import { parseDuration } from '../../../src/time/format.js'
import { RECORDED_ENDS } from '../../etcd/exit-reason.fixture.js'
import { RECORDED } from '../../etcd/recorded.fixture.js'
import { differs, type Parser } from '../parser.js'

const REPLIES = Object.values(RECORDED).flatMap((one) => Object.values(one))
const JOURNAL = Object.values(RECORDED_ENDS).map((lines) =>
  [
    ...lines.map((line) => `2026-11-24T21:15:57+0000 node-1 etcd[812]: ${line}`),
    '2026-11-24T21:15:57+0000 node-1 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE',
  ].join('\n'),
)
const X509 =
  'transport: authentication handshake failed: \\"tls: failed to verify: x509: certificate has expired\\"'

const result = (text: string) => ({ code: 1, stdout: text, stderr: text })
const ENDPOINT = 'http://127.0.0.1:24790'

/** Checks that host output fits into one line of an error message. */
const isClause = (text: string): string | undefined =>
  text.length > 300 || /\p{Cc}/u.test(text) ? `no clause: ${JSON.stringify(text)}` : undefined

export const ETCD: readonly Parser[] = [
  {
    name: 'parsePages, parseWritten, parseLeases',
    read: (text) => [parseLeases(text), parseWritten(text), parsePages(text, 1)],
    refuses: true,
    samples: [
      '{"header":{"revision":3},"succeeded":true,"leases":[{"id":7}],"responses":[{"Response":{"ResponseRange":{"header":{},"kvs":[{"key":"YQ==","mod_revision":2,"value":"Yg==","lease":7587883203837262084}],"more":true,"count":2}}}]}',
    ],
    attacks: [['', '":1', '']],
  },
  {
    name: 'parseExactJson',
    read: (text) => parseExactJson(text, 'member list'),
    refuses: true,
    samples: [...REPLIES, '{"a":[-1,2.5,1e3,18446744073709551615,"1"],"b\\"2":null}'],
    attacks: [
      ['', '-\\"\\', '\\0'],
      ['"', '\\', ''],
      ['', '[', ''],
      ['{"a":', '{"a":', ''],
      ['', '1.', ''],
    ],
    invariant: (text) => {
      const plain = parsed(() => JSON.parse(text) as unknown)
      if (plain === undefined) return undefined
      const exact = parsed(() => parseExactJson(text, 'x'))
      const numbersAlike = (_: string, value: unknown): unknown =>
        typeof value === 'number' || (typeof value === 'string' && /^-?\d+$/.test(value)) ? 'n' : value
      return differs('read exactly', JSON.stringify(exact, numbersAlike), JSON.stringify(plain, numbersAlike))
    },
  },
  ...Object.entries({
    parseEndpointHashKv,
    parseEndpointHealth,
    parseEndpointStatus,
    parseGatewayStatus,
    parseLeaseGrant,
    parseAlarmList,
    parseMemberList,
  }).map(([name, read]): Parser => ({
    name,
    read: (text) => read(text, ENDPOINT),
    refuses: true,
    samples: [...REPLIES, '{"ID":"9"}'],
    attacks: [['{"ID":', '9', '}']],
    share: 0.4,
  })),
  {
    name: 'parseAuthStatus, parsePermissions, parseRoleNames, parseUserNames',
    read: (text) =>
      [parseAuthStatus, parsePermissions, parseRoleNames, parseUserNames].map((read) => read(text)),
    refuses: true,
    samples: [
      '{"enabled":true,"roles":["a"],"users":["b"],"perm":[{"permType":2,"key":"L2Ev","range_end":"L2Ew"}]}',
    ],
    share: 0.4,
  },
  {
    name: 'digests and samples of keys',
    read: (text) => [digestAnswer(result(text)), changeAnswer(result(text)), parseKeySample(text)],
    samples: [`${'0'.repeat(64)}  -\ndigest 0 77 5 1 YQ==\n`, 'start\nrow 2 1 0 1 2 CgFhEAI=\nend 1\n'],
    attacks: [['', 'watch was canceled (', '']],
  },
  {
    name: 'parseSnapshotStatus',
    read: parseSnapshotStatus,
    refuses: true,
    samples: ['{"hash":2715418497,"revision":812,"totalKey":819,"totalSize":20480,"version":"3.6.0"}'],
    attacks: [['{"totalSize":1,"hash":', '9', '}']],
  },
  {
    name: 'answers of etcdctl',
    read: (text) => [
      healthAnswer(result(text), ENDPOINT),
      statusAnswer({ ...result(text), code: 0 }, ENDPOINT),
      etcdctlError(result(text)),
    ],
    samples: [...REPLIES, 'read tcp 10.0.0.1:4242->10.0.0.2:2379: connection reset by peer', 'Error: x'],
    attacks: [
      ['dial tcp ', 'x', ' >->'],
      ['', 'dial tcp', ''],
      ['tls: ', '-', '\t>->'],
    ],
    share: 0.7,
  },
  {
    name: 'exitReasonInJournal',
    read: exitReasonInJournal,
    samples: [
      ...JOURNAL,
      '2026-11-24T21:15:57+0000 n etcd[1]: {"level":"fatal","msg":{"toString":1},"error":[1]}',
    ],
    attacks: [
      ['2026-1 h etcd[1]: ', 'invalid value ', ''],
      ['2026-1 h etcd[1]: ', ' ', 'x'],
      ['2026-', 'x ', ''],
    ],
    invariant: (text) =>
      isClause(exitReasonInJournal(text).lastWarning ?? exitReasonInJournal(text).fatalMessage) ??
      isClause(exitReasonInJournal(text).ended.slice(0, 300)),
  },
  {
    name: 'showsDamagedData',
    read: showsDamagedData,
    samples: ['panic: page 12 already freed', 'panic: tocommit(18) is out of range [lastIndex(0)]'],
    attacks: [
      ['page ', '1', 'x'],
      ['tocommit(', '1', 'x'],
    ],
  },
  {
    name: 'whyKeyPairRejected',
    read: whyKeyPairRejected,
    samples: [X509, X509.replaceAll('\\"', '\\\\\\"'), 'remote error: tls: bad certificate'],
    attacks: [['x509: ', '\\"', '']],
    invariant: (text) => isClause(whyKeyPairRejected(text)),
  },
  {
    name: 'parseGoDuration, parseDuration',
    read: (text) => [parseGoDuration(text), parseDuration(text)],
    samples: ['1m2.5s', '925.4µs', '-1h', '30d'],
    attacks: [['', '1s', 'x']],
  },
  { name: 'releaseOfDirectory', read: releaseOfDirectory, samples: ['./etcd-v3.6.14-linux-amd64/etcd'] },
  {
    name: 'digestInSums',
    read: (text) => digestInSums(text, 'etcd-v3.6.14-linux-amd64.tar.gz'),
    samples: [`${'ab'.repeat(32)}  etcd-v3.6.14-linux-amd64.tar.gz\n${'cd'.repeat(32)} *./b\r\n`],
  },
  {
    name: 'parseV2Check',
    read: (text) => [parseV2Check({ ...result(text), code: 0 }), parseV2Check(result(text))],
    samples: ['No custom content found in both v2store and WAL\n', 'Error: detected custom v2 content'],
  },
  {
    name: 'parseAlarms, adviceOnAuthenticationError',
    read: (text) => [parseAlarms([text]), adviceOnAuthenticationError(text)],
    samples: ['memberID:11417610130673999598 alarm:NOSPACE ', 'etcdserver: permission denied', X509],
    attacks: [
      ['', ' ', 'x'],
      ['memberID:1 alarm:A', ' ', 'x'],
    ],
  },
  {
    name: 'parseVersion, minorOf, lowestVersion, whyVariableIgnored',
    read: (text) => [
      parseVersion(text),
      minorOf(text),
      lowestVersion(text.split('\n')),
      whyVariableIgnored('3.6.14', `ETCD_${text}`, text),
    ],
    samples: ['3.6.14', 'v3.4.0\n3.5.1', 'ENABLE_V2'],
  },
  {
    name: 'parseGoBoolean, parseDurationNs, parseGoInteger',
    read: (text) => [parseGoBoolean(text), parseDurationNs(text), parseGoInteger(text)].map(String),
    samples: ['True', '-1h2.5m', '0x1_f', '017'],
    attacks: [
      ['', '1', ''],
      ['', '1s', '1'],
      ['0.', '0', 's'],
    ],
  },
  {
    name: 'rejectedArgs',
    read: (value) =>
      rejectedArgs('3.6.14', [
        { name: 'enable-log-rotation', value: 'true' },
        ...[...STRING_CHECKS.keys(), 'quota-backend-bytes', 'log-rotation-config-json'].map((name) => ({
          name,
          value,
        })),
      ]),
    samples: ['8GB', 'AllBeta=true,A=0', 'https://a:1,*', 'jwt,ttl=1d,sign-method=RS256', '{"maxsize":1}'],
    attacks: [
      ['http://', ':1', '/'],
      ['', '1', 'x'],
    ],
  },
]

const parsed = (read: () => unknown): unknown => {
  try {
    return read()
  } catch {
    return undefined
  }
}
