import { publicUrl } from '../../../src/etcd/releases/release.js'
import {
  flagForVariable,
  nextStartVariables,
  processVariables,
  proxyFor,
  formatVariable,
} from '../../../src/etcd/settings/environment.js'
import { parseFlags } from '../../../src/etcd/settings/settings.js'
import { Failure } from '../../../src/failure.js'
import { parseSyncTimes } from '../../../src/host/data.js'
import { explainExecError } from '../../../src/host/etcdctl.js'
import { parseJournalLine } from '../../../src/host/journal.js'
import { parseLockHolder } from '../../../src/host/lock.js'
import { parseEnvironment } from '../../../src/host/parse-facts.js'
import { parseStorage } from '../../../src/host/parse-storage.js'
import { commandFailure } from '../../../src/host/run-script.js'
import { parseRestoreHostFacts } from '../../../src/host/restore.js'
import { parseAuditLine, parseServiceState } from '../../../src/host/service.js'
import { parseMemberHistory } from '../../../src/host/start-history.js'
import { parseHostReadings } from '../../../src/observe/health/host-readings.js'
import { parseMemberJournal } from '../../../src/observe/health/journal.js'
import { parseSelfReport } from '../../../src/observe/health/self-report.js'
import { parseActivePeers, parseClusterVersion } from '../../../src/observe/metrics-client.js'
import { diffLines } from '../../../src/plan/differences/text-diff.js'
import {
  unfinishedBootstrapToken,
  versionInMarker,
  bootstrapMarker,
  describeMarker,
  sameMarker,
} from '../../../src/plan/state/bootstrap-marker.js'
import type { HostSession } from '../../../src/ssh/host-session.js'
import { jsonFields } from '../../../src/text.js'
import { desiredOf } from '../../etcd/desired.fixture.js'
import { entry, journalOutput, powerLoss, stop } from '../../health/journal.fixture.js'
import { verdictOn } from '../../health/readings.fixture.js'
import { differs, type Parser } from '../parser.js'

const desired = desiredOf()
const session = { member: 'etcd-1', target: 'root@10.0.0.1:22' } as HostSession
const ENV = [
  'manager',
  'passed',
  'unit',
  'file',
  'process',
  'reset',
  'unset',
  'start',
  'missing',
  'unit-hidden',
]
const MARKER = bootstrapMarker(desired)
const METRICS = [
  '# HELP etcd_cluster_version Which version is running.',
  'etcd_cluster_version{cluster_version="3.6"} 1',
  'etcd_network_active_peers{Local="8e9e05c52164694d",Remote="0f9e05c52164694d"} 1',
  '# HELP etcd_network_client_grpc_received_bytes_total The total number.',
].join('\n')

export const HOST: readonly Parser[] = [
  {
    name: 'parseMemberJournal',
    read: (text) =>
      verdictOn({ members: [{ journal: parseMemberJournal(`since\t1\nread\n${text}`, 'etcd') }] }),
    samples: [journalOutput([...powerLoss(60, 30), ...stop(120), entry(130, 'reverted')])],
  },
  {
    name: 'parseHostSignals',
    read: (text) =>
      parseHostReadings(text, {
        serviceName: 'etcd',
        isInContainer: false,
        hasUnknownPaths: false,
        sentMs: 0,
        receivedMs: 1,
      }),
    samples: [
      'now\t1798629452\nunit\tActiveState=active\nunit\tNRestarts=2\nunit\tWantedBy=a.target\nrestarts\t2\nmissing\t/a\nread\tfiles',
      'state\t7\tT\ndisk\tdata\trw 4096 100 50 10 5\t/d\nread\tdisks\nlost\twal\t/d/0.wal\t/e/0.wal\nread\tdata\nread\tall',
    ],
  },
  {
    name: 'parseLockHolder',
    read: (text) => parseLockHolder(Buffer.from(text).toString('base64')),
    samples: ['{"run":"https://ci/7","actor":"a","since":"2026-11-23T08:00:00Z","operation":"reboot"}'],
  },
  {
    name: 'parseMemberHistory',
    read: (text) =>
      parseMemberHistory(`NOW=1\n${text}\nEND=\n`, { member: 'etcd-1', version: '3.6.15', service: 'etcd' }),
    samples: [
      'NRestarts=1\n__REALTIME_TIMESTAMP=1\nMESSAGE=etcd-1: rolled, serves 3.6.15\n__REALTIME_TIMESTAMP=2\nMESSAGE_ID=5eb03494b6584870a536b337290809b3\nINVOCATION_ID=a',
      '__REALTIME_TIMESTAMP=1\nMESSAGE=etcd-1: rolled, serves 3.6.15 changes=version,staged-settings service=etcd run=x',
    ],
  },
  { name: 'parseAuditLine', read: parseAuditLine, samples: ['etcd-1: reverted service=etcd run=x actor=me'] },
  {
    name: 'parseServiceState, storageOf',
    read: (text) => [
      parseServiceState(text.split('\n')),
      parseStorage({
        mounts: [['data', '36']],
        lines: text.split('\n').map((line) => [line]),
        storage: [[text]],
        labels: ['data'],
      }),
    ],
    samples: [
      'LoadState=loaded\nMainPID=77\nAssertResult=no',
      '36 35 98:0 / /a\\040b rw - ext4 /dev/vda1 rw',
    ],
  },
  {
    name: 'parseEnvironment, nextStartVariables, processVariables, proxyFor',
    read: (text) => {
      const words = [text, `HTTPS_PROXY=${text}`, `NO_PROXY=${text}`, `ETCD_A="${text}"`]
      const fact = parseEnvironment(
        ENV.flatMap((kind) => words.map((word) => [kind, '/f', '7', '/u', ...word.split('\t')])),
      )
      const given = [...nextStartVariables(fact), ...(processVariables(fact) ?? [])]
      const hosts = ['10.0.0.1', 'fd00::1', 'etcd.example.com'].map((address) =>
        proxyFor(given, { address, port: 2380 }),
      )
      return [given.map(formatVariable), given.map(({ name }) => flagForVariable(name)), hosts]
    },
    samples: [
      'http://user:pass@proxy:3128',
      '10.0.0.0/8,[fd00::1]:2380,.example.com,*,a:80',
      "$'a\\nb'",
      'ETCD_NAME=a',
      '"ETCD_X=1" ETCD_Y=2',
    ],
    attacks: [
      ['ETCD_X=', "'", ''],
      ['', ':', 'x'],
      ['0', ':', ':\n'],
      ['a://', '@', '/'],
      ['', '[', ']:'],
    ],
    most: 256 * 1024,
    share: 0.3,
  },
  {
    name: 'parseRestoreHostFacts',
    read: (text) => parseRestoreHostFacts('etcd-1', text),
    refuses: true,
    samples: [
      'fixed\t/var/lib/etcd/member\nleft\t62532\t/var/lib/etcd/.etcd-deploy-restore\n',
      `record\t{"phase":"begun","token":"${'a'.repeat(32)}","clusterId":"b1","oldClusterId":"","from":"c2","version":"3.5.30",` +
        '"snapshot":{"name":"etcd.db","sha256":"c2"},"members":{"a":"https://a:2380"},"revision":"21","oldRevision":"","suffix":"removed-1"}\n',
    ],
  },
  {
    name: 'parseSyncTimes',
    read: parseSyncTimes,
    samples: ['1+0 records out\n8192 bytes (8.2 kB, 8.0 KiB) copied, 6.9815e-05 s, 117 MB/s'],
    attacks: [['8192 bytes ', 'copied, 1', '']],
  },
  {
    name: 'refusalOf, cannotRun',
    read: (text) => {
      const failure = commandFailure(session, 'cannot do it', { code: 1, stdout: text, stderr: text })
      if (!(failure instanceof Failure)) throw new Error('no Failure')
      return explainExecError(text, '/opt/kube/bin')
    },
    samples: [
      'mv: cannot move: No space left on device\n',
      'timeout: failed to run command: Permission denied',
    ],
  },
  {
    name: 'parseActivePeers, parseClusterVersion',
    read: (text) => [parseActivePeers(text), parseClusterVersion(text)],
    samples: [METRICS],
    attacks: [
      ['# HELP etcd_network_x y\n', 'etcd_network_active_peers{Local="', ''],
      ['etcd_cluster_version{cluster_version="', '3.', ''],
      ['# HELP etcd_network_', 'x', ''],
    ],
  },
  {
    name: 'parseSelfReport',
    read: parseSelfReport,
    samples: [
      'etcd_server_has_leader 1\netcd_server_id{server_id="8e9e05c52164694d"} 1\netcd_server_version{server_version="3.6.14"} 1\n',
    ],
    attacks: [
      ['etcd_server_id{server_id="', 'a', ''],
      ['', 'etcd_server_version{server_version="3', ''],
    ],
  },
  {
    name: 'parseJournalLine',
    read: (text) => new Date(parseJournalLine(text, 0).time / 1000).toISOString(),
    samples: ['1798081200.000123 etcd[812]: {"level":"info"}', '     goroutine 1 [running]:'],
  },
  {
    name: 'jsonFields',
    read: jsonFields,
    samples: ['{"error":"a","code":8}', '[]'],
  },
  {
    name: 'flagsIn',
    read: (text) => [parseFlags(text.split('\n')), parseFlags(text.split('\0'))],
    samples: ['etcd\n--name=a\n-data-dir\n/x\n--b'],
  },
  {
    name: 'diffLines',
    read: (text) => [diffLines(text, 'a\nb\n'), diffLines('[Unit]\n', text)],
    samples: ['[Service]\nEnvironment=A=b\nSetCredential=x:y\n'],
    attacks: [['Environment=', ' ', '']],
    most: 256 * 1024,
    invariant: (text) => {
      const secret = `Environment=X=${text.replaceAll('\n', '')}hunter22`
      return diffLines('', secret).some((line) => line.includes('hunter22')) ? 'a value is shown' : undefined
    },
    share: 0.5,
  },
  {
    name: 'describeMarker, sameMarker, versionInMarker, unfinishedBootstrapToken',
    read: (text) => [
      describeMarker(text),
      sameMarker(text, MARKER),
      versionInMarker(text),
      unfinishedBootstrapToken(desired, [{ bootstrapMarker: text, hasMemberData: false }]),
    ],
    samples: [MARKER],
    invariant: (text) => (sameMarker(text, text) ? undefined : 'no marker is its own'),
  },
  {
    name: 'publicUrl',
    read: publicUrl,
    samples: ['https://user:pass@mirror.example.com/etcd'],
    invariant: (text) => {
      const word = text.replace(/[/@\s]/g, '')
      return differs('without the user', publicUrl(`https://${word}:pw@host/x`), 'https://host/x')
    },
  },
]
