import { describe, expect, it } from 'vitest'
import { deploy, problemsIn, readWith, type Texts } from './setting.js'

const DATA = '(example: /var/lib/etcd)'

describe('validation of directories and service names', () => {
  it.each<[Texts, string[]]>([
    [
      { 'data-dir': 'var/lib/etcd' },
      [`data-dir "var/lib/etcd" is not an absolute path: it must begin with / ${DATA}`],
    ],
    [{ 'data-dir': '/' }, [`data-dir "/" is the root of the file system, which cannot be intended ${DATA}`]],
    [{ 'data-dir': '/srv/%i' }, [`data-dir "/srv/%i" contains a %, which systemd would expand ${DATA}`]],
    [{ 'data-dir': '/srv/a b' }, [`data-dir "/srv/a b" contains a space ${DATA}`]],
    [
      { 'data-dir': '/srv/$HOME' },
      [`data-dir "/srv/$HOME" contains a character other than letters, digits and . _ + @ - ${DATA}`],
    ],
    [
      { 'data-dir': '/srv/"x"' },
      [`data-dir "/srv/\\"x\\"" contains a character other than letters, digits and . _ + @ - ${DATA}`],
    ],
    [
      { 'data-dir': '/srv/../etc' },
      [`data-dir "/srv/../etc" contains a . or .. part; write the path it leads to ${DATA}`],
    ],
    [{ 'data-dir': '/srv//x' }, [`data-dir "/srv//x" contains two slashes in a row ${DATA}`]],
    [
      { 'data-dir': '/tmp/etcd' },
      [`data-dir "/tmp/etcd" is in /tmp, which does not survive a reboot ${DATA}`],
    ],
    [
      { 'data-dir': '/run/etcd' },
      [`data-dir "/run/etcd" is in /run, which does not survive a reboot ${DATA}`],
    ],
    [
      { 'data-dir': '/proc/etcd' },
      [`data-dir "/proc/etcd" is in /proc, which is not meant for regular files ${DATA}`],
    ],
    [
      { 'data-dir': '/etc/etcd' },
      [`data-dir "/etc/etcd" is in /etc, which belongs to the operating system ${DATA}`],
    ],
    [
      { 'data-dir': '/var/lib' },
      [
        `data-dir "/var/lib" is a directory that other programs use; choose one that only etcd uses, below it or elsewhere ${DATA}`,
      ],
    ],
    [
      { 'ca-dir': '/etc' },
      [
        'ca-dir "/etc" is a directory that other programs use; choose one that only etcd uses, below it or elsewhere (example: /etc/kubernetes/ssl)',
      ],
    ],
    [
      { 'bin-dir': '/usr/bin/' },
      ['bin-dir "/usr/bin" is in /usr/bin, which belongs to the operating system (example: /opt/kube/bin)'],
    ],
    [
      { 'wal-dir': '/var/lib/etcd/' },
      ['wal-dir "/var/lib/etcd" is also data-dir; each needs its own directory (example: /var/lib/etcd-wal)'],
    ],
    [
      { 'ca-dir': '/opt/kube/bin' },
      ['ca-dir "/opt/kube/bin" is also bin-dir; each needs its own directory (example: /etc/kubernetes/ssl)'],
    ],
    [
      { 'ca-dir': '/var/lib/etcd/ssl' },
      [
        `ca-dir "/var/lib/etcd/ssl" is inside data-dir, which only etcd may use (example: /etc/kubernetes/ssl)`,
      ],
    ],
    [
      { 'data-dir': '/disk/wal/data', 'wal-dir': '/disk/wal' },
      [`data-dir "/disk/wal/data" is inside wal-dir, which is only for the write-ahead log ${DATA}`],
    ],
    [
      { 'wal-dir': '/var/lib/etcd/member/wal' },
      [
        'wal-dir "/var/lib/etcd/member/wal" is where etcd keeps its own files; omit wal-dir to keep the log ' +
          'inside data-dir (example: /var/lib/etcd-wal)',
      ],
    ],
    [
      { 'service-name': 'etcd@main' },
      [
        'service-name "etcd@main" is not a service name: letters, digits and . _ -, beginning with a letter or digit (example: etcd)',
      ],
    ],
    [
      { 'service-name': 'etcd.timer' },
      ['service-name "etcd.timer" is a systemd unit that is not a service (example: etcd)'],
    ],
    [
      { 'service-name': 'sshd.service' },
      [
        'service-name "sshd.service" is a service of the operating system, which etcd would replace (example: etcd)',
      ],
    ],
    [
      { 'service-user': 'etcd user' },
      [
        'service-user "etcd user" is not a user name: at most 32 lower-case letters, digits and _ -, not beginning with a digit (example: etcd)',
      ],
    ],
    [
      { 'service-user': 'nobody' },
      [
        `service-user "nobody" is shared by other services, which could then read etcd's data and keys (example: etcd)`,
      ],
    ],
  ])('rejects %o', (texts, problems) => {
    expect(problemsIn({ ...deploy, ...texts })).toEqual(problems)
  })
})

describe('reading directories and service names', () => {
  it('strips a trailing slash and the .service suffix', () => {
    const { layout } = readWith({
      ...deploy,
      'bin-dir': '/usr/local/bin/',
      'data-dir': '/data',
      'wal-dir': '/data/wal',
      'service-name': 'etcd-main.service',
      'service-user': 'root',
    }).desired
    expect(layout).toEqual({
      binDir: '/usr/local/bin',
      caDir: '/etc/kubernetes/ssl',
      dataDir: '/data',
      walDir: '/data/wal',
      serviceName: 'etcd-main',
      serviceUser: 'root',
    })
  })
})

describe('a wal-dir inside data-dir', () => {
  const nested = { ...deploy, 'data-dir': '/data', 'wal-dir': '/data/log/wal' }

  it.each(['deploy', 'plan'])(
    'is rejected by %s before connecting, because etcd could make root follow a symlink there',
    (operation) => {
      expect(problemsIn({ ...nested, operation })).toEqual([
        expect.stringContaining('is inside data-dir, where the service user could replace it with a link'),
      ])
    },
  )

  it('is accepted for a health check, or if the service user is root', () => {
    expect(readWith({ ...nested, operation: 'health' }).desired.layout.walDir).toBe('/data/log/wal')
    expect(readWith({ ...nested, 'service-user': 'root' }).desired.layout.walDir).toBe('/data/log/wal')
  })
})

it('an omitted path or port input is distinguished from one that is set to its default', () => {
  const typed = readWith({ ...deploy, 'bin-dir': '/opt/kube/bin', 'peer-port': '2380' })
  const empty = readWith({ ...deploy, 'bin-dir': '', 'peer-port': '' })
  expect(typed.explicitLayout).toEqual({ binDir: '/opt/kube/bin', peerPort: 2380 })
  expect(empty.explicitLayout).toEqual({})
  const isTyped = (input: string) => input === 'bin-dir' || input === 'peer-port'
  expect(empty.desired.unsetInputs?.filter(isTyped)).toHaveLength(2)
  expect(typed.desired).toEqual({
    ...empty.desired,
    unsetInputs: empty.desired.unsetInputs?.filter((input) => !isTyped(input)),
  })
})
