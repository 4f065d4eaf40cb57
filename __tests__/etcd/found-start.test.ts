import { describe, expect, it } from 'vitest'
import type { EtcdStart } from '../../src/cluster/facts/etcds.js'
import { locationsOf } from '../../src/etcd/unit/found-start.js'

const unit = (exec: string, more = ''): EtcdStart => ({
  argv: [],
  unitText: `[Service]\n${more}ExecStart=${exec}\n`,
})
const nothing = { dataDir: '', walDir: '', peerUrls: [], clientUrls: [], configFile: '' }

describe("finding etcd's paths and ports in a start command", () => {
  const cases: readonly [name: string, start: EtcdStart, places: object][] = [
    [
      'flags, where the last one wins',
      { argv: ['etcd', '--data-dir=/a', '-data-dir', '/b/'] },
      { dataDir: '/b' },
    ],
    [
      'variables of a process',
      { argv: ['/usr/bin/etcd'], variables: { ETCD_DATA_DIR: '/var/lib/etcd/default' } },
      { dataDir: '/var/lib/etcd/default' },
    ],
    [
      'a flag in preference to its variable',
      { argv: ['etcd', '--wal-dir=/wal'], variables: { ETCD_WAL_DIR: '/other' } },
      { walDir: '/wal' },
    ],
    [
      'a config file, which disables flags and variables',
      {
        argv: ['etcd', '--config-file=/etc/e.yml', '--data-dir=/a'],
        variables: { ETCD_WAL_DIR: '/w' },
        config: { path: '/etc/e.yml', lines: 'data-dir: /srv/etcd' },
      },
      { dataDir: '/srv/etcd', configFile: '/etc/e.yml' },
    ],
    [
      'a path relative to the working directory',
      { argv: ['etcd', '--data-dir=x.etcd'], folder: '/srv' },
      { dataDir: '/srv/x.etcd' },
    ],
    [
      'advertised and listen URLs',
      {
        argv: [
          'etcd',
          '--initial-advertise-peer-urls=https://a:1',
          '--listen-peer-urls=https://a:1,https://b:1',
        ],
      },
      { peerUrls: ['https://a:1', 'https://b:1'] },
    ],
    ['a unit with continued lines', unit('\\\n  /opt/bin/etcd \\\n  --data-dir=/a'), { dataDir: '/a' }],
    [
      "a unit with Debian's variables",
      unit('/usr/bin/etcd $DAEMON_ARGS', 'Environment=DAEMON_ARGS= "ETCD_DATA_DIR=/var/lib/etcd/default"\n'),
      { dataDir: '/var/lib/etcd/default' },
    ],
    [
      "CentOS's shell wrapper with variables from an environment file",
      {
        ...unit(
          '/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd --name=\\"${ETCD_NAME}\\" --data-dir=\\"${ETCD_DATA_DIR}\\""',
        ),
        variables: { ETCD_NAME: 'default', ETCD_DATA_DIR: '/var/lib/etcd/default.etcd' },
      },
      { dataDir: '/var/lib/etcd/default.etcd' },
    ],
    [
      'a unit that runs a container image',
      unit(
        '/usr/bin/docker run --rm -v /srv:/data quay.io/coreos/etcd:v3.5.9 /usr/local/bin/etcd --data-dir=/data',
      ),
      { dataDir: '/data' },
    ],
    [
      'a unit whose drop-in overrides ExecStart',
      unit('/usr/bin/etcd --data-dir=/a\nExecStart=\nExecStart=/usr/bin/etcd --data-dir=/b'),
      { dataDir: '/b' },
    ],
    [
      'a variable that expands to several flags',
      unit('/usr/bin/etcd $OPTIONS', 'Environment="OPTIONS=--name a --data-dir /a"\n'),
      { dataDir: '/a' },
    ],
    ['an ExecStart line with a prefix', unit('-/usr/bin/etcd --data-dir=/a'), { dataDir: '/a' }],
  ]
  it.each(cases)('reads %s', (_, start, places) =>
    expect(locationsOf(start)).toEqual({ ...nothing, ...places }),
  )

  it.each([
    ['a backup command', '/usr/bin/tar -czf /backup.tgz /var/lib/etcd'],
    ['a backup command in a shell', '/bin/sh -c "tar -czf /backup.tgz /var/lib/etcd"'],
    ['an API server', '/usr/local/bin/kube-apiserver --etcd-servers=https://a:2379'],
    ['a tool whose name starts with etcd', '/usr/bin/etcd-defrag --endpoints=https://a:2379'],
    ['an unrelated command', '/usr/bin/true'],
  ])('finds no etcd in %s', (_, exec) => expect(locationsOf(unit(exec))).toBeUndefined())
})

describe("a unit that mentions one of etcd's proxies", () => {
  const DOCKER = '/usr/bin/docker run --name gateway quay.io/coreos/etcd:v3.5.30'

  it.each([
    ['/usr/bin/etcd gateway start --endpoints=a:2379'],
    ['/usr/bin/etcd grpc-proxy start --data-dir=/var/lib/proxy'],
    ['/usr/bin/etcd $ARGS', 'Environment="ARGS=gateway start"\n'],
    ['/bin/sh -c "exec /usr/bin/etcd gateway start"'],
    [`${DOCKER} /usr/local/bin/etcd grpc-proxy start`],
  ])('is not a member if it runs %s', (exec, more = '') =>
    expect(locationsOf(unit(exec, more))).toBeUndefined(),
  )

  it.each(['/usr/bin/etcd --name gateway', `${DOCKER} etcd --name gateway`])(
    'is a member if it runs %s',
    (exec) => expect(locationsOf(unit(exec))).toBeDefined(),
  )
})
