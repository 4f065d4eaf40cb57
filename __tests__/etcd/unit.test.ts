import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { effectiveWalDir } from '../../src/cluster/paths.js'
import { memberFlags } from '../../src/etcd/flags/flags.js'
import { parseExecStart, parseUnit } from '../../src/etcd/unit/parse-unit.js'
import { unitRequiresWal, walGuardLines, renderUnit } from '../../src/etcd/unit/unit.js'
import { type DesiredChanges, desiredOf } from './desired.fixture.js'

const unitOf = (changes: DesiredChanges = {}) => {
  const desired = desiredOf(changes)
  const [member] = desired.members
  if (!member) throw new Error('no member')
  return {
    desired,
    member,
    unit: renderUnit(desired, member, { requiresWal: false }),
  }
}
const linesOf = (changes: DesiredChanges = {}) => unitOf(changes).unit.split('\n')

const DOCUMENT_FORM: DesiredChanges = {
  layout: { serviceUser: 'root' },
  etcd: { hardening: false, localHttpListener: true },
}

describe('the generated systemd unit', () => {
  it("is kubeasz's unit plus three flags, no start timeout and no proxy variables", () =>
    expect(linesOf(DOCUMENT_FORM).filter((line) => !line.startsWith('#'))).toEqual([
      '[Unit]',
      'Description=Etcd Server',
      'After=network.target',
      'After=network-online.target',
      'Wants=network-online.target',
      'Documentation=https://github.com/coreos',
      '',
      '[Service]',
      'Type=notify',
      'WorkingDirectory=/var/lib/etcd',
      'ExecStart=/opt/kube/bin/etcd \\',
      '  --name=etcd-192.168.1.1 \\',
      '  --cert-file=/etc/kubernetes/ssl/etcd.pem \\',
      '  --key-file=/etc/kubernetes/ssl/etcd-key.pem \\',
      '  --peer-cert-file=/etc/kubernetes/ssl/etcd.pem \\',
      '  --peer-key-file=/etc/kubernetes/ssl/etcd-key.pem \\',
      '  --trusted-ca-file=/etc/kubernetes/ssl/ca.pem \\',
      '  --peer-trusted-ca-file=/etc/kubernetes/ssl/ca.pem \\',
      '  --initial-advertise-peer-urls=https://192.168.1.1:2380 \\',
      '  --listen-peer-urls=https://192.168.1.1:2380 \\',
      '  --listen-client-urls=https://192.168.1.1:2379,http://127.0.0.1:2379 \\',
      '  --advertise-client-urls=https://192.168.1.1:2379 \\',
      '  --initial-cluster-token=etcd-cluster-0 \\',
      '  --initial-cluster=etcd-192.168.1.1=https://192.168.1.1:2380,etcd-192.168.1.2=https://192.168.1.2:2380,etcd-192.168.1.3=https://192.168.1.3:2380 \\',
      '  --initial-cluster-state=new \\',
      '  --data-dir=/var/lib/etcd \\',
      '  --wal-dir= \\',
      '  --snapshot-count=50000 \\',
      '  --auto-compaction-retention=1 \\',
      '  --auto-compaction-mode=periodic \\',
      '  --max-request-bytes=10485760 \\',
      '  --quota-backend-bytes=8589934592 \\',
      '  --client-cert-auth=true \\',
      '  --peer-client-cert-auth=true \\',
      '  --listen-metrics-urls=http://127.0.0.1:2381',
      'Restart=always',
      'RestartSec=15',
      'TimeoutStartSec=infinity',
      'LimitNOFILE=65536',
      'OOMScoreAdjust=-999',
      'UnsetEnvironment=HTTP_PROXY HTTPS_PROXY ALL_PROXY http_proxy https_proxy all_proxy',
      '',
      '[Install]',
      'WantedBy=multi-user.target',
      '',
    ]))

  it('sets the service user, and omits User= for root', () => {
    expect(linesOf()).toEqual(expect.arrayContaining(['User=etcd', 'Group=etcd']))
    expect(linesOf(DOCUMENT_FORM).filter((line) => /^(User|Group)=/.test(line))).toEqual([])
  })

  it("passes exactly the member's flags, even with values that contain systemd syntax", () => {
    const args = [
      { name: 'log-outputs', value: '/var/log/50% "$etcd" logs\\x' },
      { name: 'cors', value: '' },
    ]
    const changes: DesiredChanges = {
      etcd: { args },
      layout: { dataDir: '/srv/my data/100%', binDir: '/opt/a b' },
    }
    const { desired, member, unit } = unitOf(changes)
    const flags = memberFlags(desired, member)
    expect(parseExecStart(unit)).toEqual([
      '/opt/a b/etcd',
      ...flags.map(({ name, value }) => `--${name}=${value}`),
    ])
    expect(unit).toContain('\nWorkingDirectory=/srv/my data/100%%\n')
    expect(unit).toContain('\nReadWritePaths="/srv/my data/100%%"\n')
  })
})

describe("the unit's sandbox", () => {
  it('is present only if hardening is enabled', () => {
    expect(linesOf()).toContain('ProtectSystem=strict')
    expect(linesOf(DOCUMENT_FORM).join('\n')).not.toMatch(
      /^(?:Protect|Private|Restrict|SystemCall|NoNew|UMask)/m,
    )
  })

  it.each<{ title: string; changes: DesiredChanges; has: string[]; hasNot: string[] }>([
    {
      title: 'makes the data and WAL directories writable',
      changes: { layout: { walDir: '/wal' } },
      has: [
        'ReadWritePaths=/var/lib/etcd /wal',
        'ProtectHome=yes',
        'PrivateTmp=yes',
        'CapabilityBoundingSet=',
      ],
      hasNot: ['AmbientCapabilities=CAP_NET_BIND_SERVICE'],
    },
    {
      title: 'omits ProtectHome if a path is in a home directory',
      changes: { layout: { caDir: '/home/etcd/ssl' } },
      has: ['PrivateTmp=yes'],
      hasNot: ['ProtectHome=yes'],
    },
    {
      title: 'does not treat /homes as a home directory',
      changes: { layout: { caDir: '/homes/etcd' } },
      has: ['ProtectHome=yes'],
      hasNot: [],
    },
    {
      title: 'omits PrivateTmp if a path is in /tmp',
      changes: { layout: { dataDir: '/tmp/etcd' } },
      has: ['ProtectHome=yes'],
      hasNot: ['PrivateTmp=yes'],
    },
    {
      title: 'allows binding a privileged port',
      changes: { etcd: { clientPort: 443 } },
      has: ['CapabilityBoundingSet=CAP_NET_BIND_SERVICE', 'AmbientCapabilities=CAP_NET_BIND_SERVICE'],
      hasNot: ['CapabilityBoundingSet='],
    },
  ])('$title', ({ changes, has, hasNot }) => {
    const lines = linesOf(changes)
    expect(lines).toEqual(expect.arrayContaining(has))
    expect(lines.filter((line) => hasNot.includes(line))).toEqual([])
  })

  const analyze = '/usr/bin/systemd-analyze'
  // Analyzing a unit file that is not installed requires systemd 250.
  const canAnalyze =
    existsSync(analyze) &&
    Number(/\d+/.exec(execFileSync(analyze, ['--version'], { encoding: 'utf8' }))?.[0]) >= 250
  it.runIf(canAnalyze)('gets an exposure level below 2.0 from systemd-analyze security', () => {
    const dir = mkdtempSync(join(tmpdir(), 'unit-'))
    try {
      const file = join(dir, 'etcd-under-test.service')
      writeFileSync(file, unitOf().unit)
      const report = execFileSync(analyze, ['security', '--offline=yes', '--no-pager', file], {
        encoding: 'utf8',
      })
      const exposure = /exposure level for .*: (\d+\.\d+)/.exec(report)?.[1]
      expect(Number(exposure)).toBeLessThan(2)
    } finally {
      rmSync(dir, { recursive: true })
    }
  })
})

const CASES: readonly [
  name: string,
  layout: DesiredChanges['layout'],
  log: string,
  lines: readonly string[],
][] = [
  ['a WAL in the data directory', {}, '/var/lib/etcd/member/wal', []],
  ['a custom data directory', { dataDir: '/data/e' }, '/data/e/member/wal', []],
  ['a WAL on a separate disk', { walDir: '/wal' }, '/wal/wal', ['RequiresMountsFor=/wal']],
  [
    'a path that contains systemd syntax',
    { dataDir: '/d', walDir: '/my wal/50%' },
    '/my wal/50%/wal',
    ['RequiresMountsFor="/my wal/50%%"'],
  ],
]

describe("the unit's assertion that the WAL exists", () => {
  it.each(CASES)('is rendered for %s', (_, layout, log, mounts) => {
    const desired = desiredOf(layout === undefined ? {} : { layout })
    const [member] = desired.members
    expect(effectiveWalDir(desired.layout)).toBe(log)
    expect(walGuardLines(desired.layout)).toEqual([
      ...mounts,
      `AssertPathExists=${log.replaceAll('%', '%%')}`,
    ])

    const requiresWal = renderUnit(desired, member!, { requiresWal: true })
    const before = renderUnit(desired, member!, { requiresWal: false })
    expect(unitRequiresWal(requiresWal, desired.layout)).toBe(true)
    expect(unitRequiresWal(before, desired.layout)).toBe(false)
    // The two units differ only in these lines, which are in [Unit].
    const guard = new Set(walGuardLines(desired.layout))
    expect(requiresWal.split('\n').filter((line) => !guard.has(line))).toEqual(before.split('\n'))
    expect(parseUnit(requiresWal).filter(({ key }) => /^(Assert|Requires)/.test(key))).toEqual([
      ...mounts.map(() => expect.objectContaining({ section: 'Unit', key: 'RequiresMountsFor' }) as unknown),
      expect.objectContaining({ section: 'Unit', key: 'AssertPathExists' }),
    ])
  })

  it('checks the same directory that etcd gets as --wal-dir', () => {
    const desired = desiredOf({ layout: { walDir: '/wal' } })
    const flags = memberFlags(desired, desired.members[0]!)
    expect(flags).toContainEqual({ name: 'wal-dir', value: effectiveWalDir(desired.layout) })
  })

  it.each([
    ['[Unit]\nAssertPathExists=/elsewhere\n', false],
    ['[Service]\nAssertPathExists=/var/lib/etcd/member/wal\n', false],
    ['[Unit]\nConditionPathExists=/var/lib/etcd/member/wal\n', false],
    ['[Unit]\n# AssertPathExists=/var/lib/etcd/member/wal\n', false],
    ['[Unit]\nAssertPathExists = /var/lib/etcd/member/wal\n', true],
  ])('is detected in %j: %s', (text, guarded) => {
    expect(unitRequiresWal(text, desiredOf().layout)).toBe(guarded)
  })
})
