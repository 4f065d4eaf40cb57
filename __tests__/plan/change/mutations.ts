import { X509Certificate } from 'node:crypto'
import * as w from '../fixtures.js'
import { type Change, down, service, unit } from './fixtures.js'

const serialOf = (pem: string): string =>
  new X509Certificate(pem).serialNumber.toLowerCase().replace(/^0+/, '')
const GUARD = 'AssertPathExists=/var/lib/etcd/member/wal\n'

/** A single difference on one member, and the steps that it causes. `@` stands for that member. */
export const MUTATIONS: readonly [name: string, change: Change, steps: readonly string[]][] = [
  ['a group-readable key', w.key({ mode: '640' }), ['correct @']],
  ['a key with another owner', w.key({ owner: 'root' }), ['correct @']],
  [
    'a world-readable data directory',
    (host) => ({ dataDir: { ...host.dataDir, mode: '755' } }),
    ['correct @'],
  ],
  [
    'a data directory with another owner',
    (host) => ({ dataDir: { ...host.dataDir, owner: 'root' } }),
    ['correct @'],
  ],
  ['a disabled unit', service({ unitFileState: 'disabled' }), ['correct @']],
  ['a comment in the unit', unit('[Service]', '# mine\n[Service]'), ['correct @']],
  // Lines that matter only at the next start.
  ['a unit without the WAL check', unit(GUARD, ''), ['correct @']],
  ['a unit whose WAL check has another path', unit('member/wal\n', 'wal\n'), ['correct @']],
  ['a unit without the WAL check and with a comment', unit(GUARD, '# mine\n'), ['correct @']],
  [
    'a unit without the WAL check and with another setting',
    unit(`${GUARD}\n[Service]`, '\n[Service]\nNice=1'),
    ['staging @', 'roll @ unit'],
  ],
  [
    "a stopped member's unit without the WAL check",
    (host) => ({ ...unit(GUARD, '')(host), ...down({ ...host, ...unit(GUARD, '')(host) }) }),
    ['correct @', 'staging @', 'roll @ process'],
  ],
  [
    'no etcdutl',
    ({ binaries: { etcd, etcdctl } }) => ({ binaries: { etcd: etcd!, etcdctl: etcdctl! } }),
    ['tools @'],
  ],
  [
    'another etcdctl version',
    ({ binaries }) => ({ binaries: { ...binaries, etcdctl: { sha256: 'x', version: '3.5.16' } } }),
    ['tools @'],
  ],
  ['no certificate', w.files({ certificate: undefined }), ['certificates @']],
  ['no key', w.files({ key: undefined }), ['certificates @']],
  ['a broken certificate', w.files({ certificate: w.publicFile('x') }), ['certificates @']],
  [
    "the CA certificate in place of the member's certificate",
    w.files({ certificate: w.publicFile(w.desired.certificates.caPem) }),
    ['certificates @'],
  ],
  [
    'a served certificate that differs from the file',
    () => ({ handshake: { kind: 'served', serial: 'abc' } }),
    ['certificates @'],
  ],
  ['a failing TLS handshake', () => ({ handshake: { kind: 'broken' } }), ['certificates @']],
  [
    'a served certificate that matches the file',
    ({ files }) => ({ handshake: { kind: 'served', serial: serialOf(files.serverCertificate!.text) } }),
    [],
  ],
  ['a drop-in', service({ dropIns: ['/etc/systemd/system/etcd.service.d/a.conf'] }), []],
  ['another CA', w.files({ ca: w.publicFile(w.otherCa.certPem) }), ['staging @', 'roll @ ca']],
  ['no CA', w.files({ ca: undefined }), ['staging @', 'roll @ ca']],
  [
    'a CA file that changed after the process started',
    ({ process }) => ({ process: { ...process!, caChangedSince: true } }),
    ['staging @', 'roll @ process'],
  ],
  ['a changed flag', unit('--snapshot-count=50000', '--snapshot-count=1'), ['staging @', 'roll @ unit']],
  // The running process has the right directory.
  [
    'another data directory in the unit only',
    unit('--data-dir=/var/lib/etcd', '--data-dir=/data'),
    ['staging @', 'roll @ unit'],
  ],
  [
    'an additional flag',
    unit('--client-cert-auth=true', '--client-cert-auth=true --pre-vote=false'),
    ['staging @', 'roll @ unit'],
  ],
  ['a changed systemd setting', unit('Restart=always', 'Restart=no'), ['staging @', 'roll @ unit']],
  [
    'a setting in another section',
    unit('After=network.target', 'After=network.target\n[Service]'),
    ['staging @', 'roll @ unit'],
  ],
  [
    'another client URL',
    unit('--advertise-client-urls=https://', '--advertise-client-urls=https://x.'),
    ['staging @', 'roll @ unit'],
  ],
  ['no unit', service({ unit: undefined, unitFileState: '' }), ['correct @', 'staging @', 'roll @ unit']],
  ['a unit that systemd has not reloaded', service({ needsReload: true }), ['staging @', 'roll @ process']],
  [
    'a process that runs an older binary',
    ({ process }) => ({ process: { ...process!, exeSha256: 'ff' } }),
    ['staging @', 'roll @ process'],
  ],
  [
    'a process with an outdated command line',
    ({ process }) => ({ process: { ...process!, argv: [...process!.argv, '--pre-vote=false'] } }),
    ['staging @', 'roll @ process'],
  ],
  ['a stopped service', down, ['staging @', 'roll @ process']],
  [
    'a restarting service',
    service({ activeState: 'activating', subState: 'auto-restart' }),
    ['staging @', 'roll @ process'],
  ],
  [
    'a binary that does not run',
    ({ binaries }) => ({ binaries: { ...binaries, etcd: { sha256: 'aa', version: '' } } }),
    ['staging @', 'roll @ release'],
  ],
  [
    'an older patch version',
    ({ binaries }) => ({ binaries: { ...binaries, etcd: { sha256: 'aa', version: '3.6.13' } } }),
    ['staging @', 'roll @ release'],
  ],
  // Flags that matter only at the bootstrap.
  ['another initial-cluster', unit('--initial-cluster=', '--initial-cluster=old=https://10.9.9.9:2380,'), []],
  [
    'another initial-cluster-state',
    unit('--initial-cluster-state=new', '--initial-cluster-state=existing'),
    [],
  ],
  [
    'another initial-cluster-token',
    unit('--initial-cluster-token=etcd-cluster-0', '--initial-cluster-token=x'),
    [],
  ],
  [
    'a process that started with another initial-cluster',
    ({ process }) => ({
      process: {
        ...process!,
        argv: process!.argv.map((word) =>
          word.startsWith('--initial-cluster=') ? '--initial-cluster=a=b' : word,
        ),
      },
    }),
    [],
  ],
]

/**
 * Differences on one member that a rolling change must refuse, with the facts in the problem and the advice.
 */
export const REFUSED: readonly [
  name: string,
  change: Change,
  kind: string,
  problem: string[],
  next: string[],
][] = [
  ['no data', () => ({ hasMemberData: false }), 'data-missing', ['/var/lib/etcd'], []],
  [
    'a process with another data directory',
    ({ process }) => ({
      process: {
        ...process!,
        argv: process!.argv.map((word) => word.replace('--data-dir=/var/lib/etcd', '--data-dir=/data')),
      },
    }),
    'identity-flag-differs',
    ['--data-dir=/data', '/var/lib/etcd', '(data-dir)'],
    ['data-dir', '/data'],
  ],
  [
    'a process with another WAL directory',
    ({ process }) => ({ process: { ...process!, argv: [...process!.argv, '--wal-dir=/wal'] } }),
    'identity-flag-differs',
    ['--wal-dir=/wal', '(wal-dir)'],
    ['/var/lib/etcd', '/wal'],
  ],
  [
    'another member name',
    ({ process }) => ({ process: { ...process!, argv: [...process!.argv, '--name=old'] } }),
    'identity-flag-differs',
    ['--name=old', 'etcd-10.0.0.2', 'name='],
    ['name=NAME'],
  ],
  [
    'another service user',
    unit('User=etcd', 'User=db'),
    'service-user-differs',
    ['db', 'etcd'],
    ['service-user', 'db'],
  ],
  [
    'a masked unit',
    service({ loadState: 'masked', unitFileState: 'masked' }),
    'unit-masked',
    ['etcd.service'],
    ['systemctl unmask etcd'],
  ],
  [
    'an etcd outside the service',
    () => ({ otherRunningEtcds: [{ pid: 7, unit: 'x.service', argv: [] }] }),
    'other-etcd',
    ['pid 7', 'x.service'],
    ['leave it running'],
  ],
  [
    'flags set by a drop-in',
    ({ process, service }) => ({
      process: { ...process!, argv: [...process!.argv, '--pre-vote=false'] },
      service: { ...service, dropIns: ['/etc/systemd/system/etcd.service.d/a.conf'] },
    }),
    'drop-in-sets-flags',
    ['/etc/systemd/system/etcd.service.d/a.conf'],
    ['etcd-args'],
  ],
  [
    'a full disk when binaries must be installed',
    (host) => ({ binaries: {}, binDir: { ...host.binDir, availableBytes: 1 } }),
    'no-space',
    ['/opt/kube/bin', ' 0 MiB'],
    [],
  ],
]
