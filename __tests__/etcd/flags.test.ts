import { describe, expect, it } from 'vitest'
import { FLAG_CATALOGUE } from '../../src/etcd/flags/catalogue.js'
import { gatewayIsOff, memberFlags } from '../../src/etcd/flags/flags.js'
import { type DesiredChanges, desiredOf } from './desired.fixture.js'

const flagsOf = (changes: DesiredChanges = {}) => {
  const desired = desiredOf(changes)
  const [member] = desired.members
  if (!member) throw new Error('no member')
  return memberFlags(desired, member)
}
const linesOf = (changes?: DesiredChanges) => flagsOf(changes).map(({ name, value }) => `--${name}=${value}`)

describe("the rendering of a member's etcd flags", () => {
  it("returns kubeasz's flags in its order and with its values, followed by ours", () =>
    expect(linesOf()).toEqual([
      '--name=etcd-192.168.1.1',
      '--cert-file=/etc/kubernetes/ssl/etcd.pem',
      '--key-file=/etc/kubernetes/ssl/etcd-key.pem',
      '--peer-cert-file=/etc/kubernetes/ssl/etcd.pem',
      '--peer-key-file=/etc/kubernetes/ssl/etcd-key.pem',
      '--trusted-ca-file=/etc/kubernetes/ssl/ca.pem',
      '--peer-trusted-ca-file=/etc/kubernetes/ssl/ca.pem',
      '--initial-advertise-peer-urls=https://192.168.1.1:2380',
      '--listen-peer-urls=https://192.168.1.1:2380',
      '--listen-client-urls=https://192.168.1.1:2379',
      '--advertise-client-urls=https://192.168.1.1:2379',
      '--initial-cluster-token=etcd-cluster-0',
      '--initial-cluster=etcd-192.168.1.1=https://192.168.1.1:2380,etcd-192.168.1.2=https://192.168.1.2:2380,etcd-192.168.1.3=https://192.168.1.3:2380',
      '--initial-cluster-state=new',
      '--data-dir=/var/lib/etcd',
      '--wal-dir=',
      '--snapshot-count=50000',
      '--auto-compaction-retention=1',
      '--auto-compaction-mode=periodic',
      '--max-request-bytes=10485760',
      '--quota-backend-bytes=8589934592',
      '--client-cert-auth=true',
      '--peer-client-cert-auth=true',
      '--listen-metrics-urls=http://127.0.0.1:2381',
    ]))

  it.each<{ title: string; changes: DesiredChanges; has: string[] }>([
    {
      title: "adds kubeasz's plain HTTP listener on the client port",
      changes: { etcd: { localHttpListener: true, clientPort: 12379 } },
      has: [
        '--listen-client-urls=https://192.168.1.1:12379,http://127.0.0.1:12379',
        '--advertise-client-urls=https://192.168.1.1:12379',
      ],
    },
    {
      title: 'sets the WAL directory',
      changes: { layout: { walDir: '/wal/etcd' } },
      has: ['--wal-dir=/wal/etcd/wal'],
    },
    {
      title: 'puts IPv6 addresses in brackets',
      changes: { addresses: ['2001:db8::1'] },
      has: [
        '--name=etcd-2001:db8::1',
        '--listen-peer-urls=https://[2001:db8::1]:2380',
        '--listen-client-urls=https://[2001:db8::1]:2379',
        '--initial-cluster=etcd-2001:db8::1=https://[2001:db8::1]:2380',
      ],
    },
    {
      title: 'advertises a DNS name but listens on all addresses, because etcd binds only IP addresses',
      changes: { addresses: ['a.example.com'] },
      has: [
        '--initial-advertise-peer-urls=https://a.example.com:2380',
        '--listen-peer-urls=https://0.0.0.0:2380',
        '--listen-client-urls=https://0.0.0.0:2379',
        '--advertise-client-urls=https://a.example.com:2379',
      ],
    },
    {
      title: 'keeps an explicit port 443',
      changes: { addresses: ['a.example.com'], etcd: { clientPort: 443 } },
      has: ['--listen-client-urls=https://0.0.0.0:443', '--advertise-client-urls=https://a.example.com:443'],
    },
  ])('$title', ({ changes, has }) => expect(linesOf(changes)).toEqual(expect.arrayContaining(has)))

  it("lets etcd-args override kubeasz's tuning in place, appends other flags, and uses the last duplicate", () => {
    const args = [
      { name: 'snapshot-count', value: '1' },
      { name: 'heartbeat-interval', value: '200' },
      { name: 'snapshot-count', value: '10000' },
    ]
    const names = flagsOf().map(({ name }) => name)
    const changed = flagsOf({ etcd: { args } })
    expect(changed.map(({ name }) => name)).toEqual([...names, 'heartbeat-interval'])
    expect(changed.find(({ name }) => name === 'snapshot-count')?.value).toBe('10000')
  })
})

describe('flags that an input controls', () => {
  const tuning = [
    'snapshot-count',
    'auto-compaction-retention',
    'auto-compaction-mode',
    'max-request-bytes',
    'quota-backend-bytes',
  ]

  it('include every flag that is set, except tuning values and flags with a fixed value', () =>
    expect(
      flagsOf()
        .map(({ name }) => name)
        .filter((name) => FLAG_CATALOGUE.get(name)?.owningInputs === undefined),
    ).toEqual([...tuning, 'client-cert-auth', 'peer-client-cert-auth']))

  it.each([
    ['name', 'hosts'],
    ['initial-cluster-token', 'cluster-token'],
    ['heartbeat-interval', undefined],
    ['constructor', undefined],
  ])('--%s is controlled by %s', (flag, owner) => expect(FLAG_CATALOGUE.get(flag)?.owningInputs).toBe(owner))
})

describe('detecting a disabled JSON gateway', () => {
  const off = (...values: readonly string[]): boolean =>
    gatewayIsOff(
      desiredOf({ etcd: { args: values.map((value) => ({ name: 'enable-grpc-gateway', value })) } }),
    )

  it.each([
    [[], false],
    [['true'], false],
    [['false'], true],
    [['0'], true],
    [['false', 'true'], false],
  ])('for --enable-grpc-gateway values %j returns %s', (values, is) => expect(off(...values)).toBe(is))

  it('ignores other flags', () =>
    expect(
      gatewayIsOff(desiredOf({ etcd: { args: [{ name: 'strict-reconfig-check', value: 'false' }] } })),
    ).toBe(false))
})
