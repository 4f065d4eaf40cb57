import { X509Certificate } from 'node:crypto'
import * as w from '../world.js'
import { type Change, down, service, unit } from './worlds.js'

const serialOf = (pem: string): string =>
  new X509Certificate(pem).serialNumber.toLowerCase().replace(/^0+/, '')
const GUARD = 'AssertPathExists=/var/lib/etcd/member/wal\n'

/** One fact changed of one member, and the steps that follow from it: `@` stands for that member. */
export const MUTATIONS: readonly [name: string, change: Change, steps: readonly string[]][] = [
  ['an open key', w.key({ mode: '640' }), ['correct @']],
  ["somebody else's key", w.key({ owner: 'root' }), ['correct @']],
  ['an open data directory', (host) => ({ dataDir: { ...host.dataDir, mode: '755' } }), ['correct @']],
  [
    "somebody else's data directory",
    (host) => ({ dataDir: { ...host.dataDir, owner: 'root' } }),
    ['correct @'],
  ],
  ['a disabled unit', service({ unitFileState: 'disabled' }), ['correct @']],
  ['a comment in the unit', unit('[Service]', '# mine\n[Service]'), ['correct @']],
  // What counts at the next start only.
  ['a unit that starts without a log', unit(GUARD, ''), ['correct @']],
  ['a unit that asks for a log elsewhere', unit('member/wal\n', 'wal\n'), ['correct @']],
  ['no such line, and a comment', unit(GUARD, '# mine\n'), ['correct @']],
  [
    'no such line, and another setting',
    unit(`${GUARD}\n[Service]`, '\n[Service]\nNice=1'),
    ['staging @', 'roll @ unit'],
  ],
  [
    'no such line where it is stopped',
    (host) => ({ ...unit(GUARD, '')(host), ...down({ ...host, ...unit(GUARD, '')(host) }) }),
    ['correct @', 'staging @', 'roll @ process'],
  ],
  [
    'no etcdutl',
    ({ binaries: { etcd, etcdctl } }) => ({ binaries: { etcd: etcd!, etcdctl: etcdctl! } }),
    ['tools @'],
  ],
  [
    'another etcdctl',
    ({ binaries }) => ({ binaries: { ...binaries, etcdctl: { sha256: 'x', version: '3.5.16' } } }),
    ['tools @'],
  ],
  ['no certificate', w.files({ certificate: undefined }), ['certificates @']],
  ['no key', w.files({ key: undefined }), ['certificates @']],
  ['a broken certificate', w.files({ certificate: w.publicFile('x') }), ['certificates @']],
  [
    'the CA as certificate',
    w.files({ certificate: w.publicFile(w.desired.certificates.caPem) }),
    ['certificates @'],
  ],
  [
    'another certificate on the wire',
    () => ({ handshake: { kind: 'served', serial: 'abc' } }),
    ['certificates @'],
  ],
  ['no handshake', () => ({ handshake: { kind: 'broken' } }), ['certificates @']],
  [
    'the same certificate on the wire',
    ({ files }) => ({ handshake: { kind: 'served', serial: serialOf(files.serverCertificate!.text) } }),
    [],
  ],
  ['a drop-in', service({ dropIns: ['/etc/systemd/system/etcd.service.d/a.conf'] }), []],
  ['another CA', w.files({ ca: w.publicFile(w.otherCa.certPem) }), ['staging @', 'roll @ ca']],
  ['no CA', w.files({ ca: undefined }), ['staging @', 'roll @ ca']],
  [
    'a CA that was not read yet',
    ({ process }) => ({ process: { ...process!, caChangedSince: true } }),
    ['staging @', 'roll @ process'],
  ],
  ['a flag', unit('--snapshot-count=50000', '--snapshot-count=1'), ['staging @', 'roll @ unit']],
  // What runs has the right one.
  [
    'another data directory in the unit alone',
    unit('--data-dir=/var/lib/etcd', '--data-dir=/data'),
    ['staging @', 'roll @ unit'],
  ],
  [
    'a flag more',
    unit('--client-cert-auth=true', '--client-cert-auth=true --pre-vote=false'),
    ['staging @', 'roll @ unit'],
  ],
  ['a setting', unit('Restart=always', 'Restart=no'), ['staging @', 'roll @ unit']],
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
  ['a unit not reloaded', service({ needsReload: true }), ['staging @', 'roll @ process']],
  [
    'an older process',
    ({ process }) => ({ process: { ...process!, exeSha256: 'ff' } }),
    ['staging @', 'roll @ process'],
  ],
  [
    'an older command line',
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
    'an older patch',
    ({ binaries }) => ({ binaries: { ...binaries, etcd: { sha256: 'aa', version: '3.6.13' } } }),
    ['staging @', 'roll @ release'],
  ],
  // What counts at the bootstrap only.
  ['another initial cluster', unit('--initial-cluster=', '--initial-cluster=old=https://10.9.9.9:2380,'), []],
  ['another initial state', unit('--initial-cluster-state=new', '--initial-cluster-state=existing'), []],
  ['another token', unit('--initial-cluster-token=etcd-cluster-0', '--initial-cluster-token=x'), []],
  [
    'a process that began with another initial cluster',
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

/** One fact changed of one member that no roll may put right, with the facts in the problem and the remedy. */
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
    'a process with a log elsewhere',
    ({ process }) => ({ process: { ...process!, argv: [...process!.argv, '--wal-dir=/wal'] } }),
    'identity-flag-differs',
    ['--wal-dir=/wal', '(wal-dir)'],
    ['/var/lib/etcd', '/wal'],
  ],
  [
    'another name',
    ({ process }) => ({ process: { ...process!, argv: [...process!.argv, '--name=old'] } }),
    'identity-flag-differs',
    ['--name=old', 'etcd-10.0.0.2', 'name='],
    ['name=NAME'],
  ],
  [
    'another user',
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
    'an etcd outside',
    () => ({ foreignEtcd: [{ pid: 7, unit: 'x.service', argv: [] }] }),
    'other-etcd',
    ['pid 7', 'x.service'],
    ['leave it running'],
  ],
  [
    'flags of a drop-in',
    ({ process, service }) => ({
      process: { ...process!, argv: [...process!.argv, '--pre-vote=false'] },
      service: { ...service, dropIns: ['/etc/systemd/system/etcd.service.d/a.conf'] },
    }),
    'drop-in-sets-flags',
    ['/etc/systemd/system/etcd.service.d/a.conf'],
    ['etcd-args'],
  ],
  [
    'a full disk where something is to be installed',
    (host) => ({ binaries: {}, binDir: { ...host.binDir, availableBytes: 1 } }),
    'no-space',
    ['/opt/kube/bin', ' 0 MiB'],
    [],
  ],
]
