import { describe, expect, it } from 'vitest'
import type { Member } from '../../../src/cluster/member.js'
import type { CheckedFile, EtcdCandidate } from '../../../src/cluster/observed-host.js'
import type { GivenPaths } from '../../../src/cluster/paths.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import {
  chooseCluster,
  chooseClusterAtOtherPorts,
  layoutInUnits,
  listMismatches,
  metricsUrlOf,
  withAdvertisedUrls,
  withListedNames,
} from '../../../src/plan/locate/choose-cluster.js'
import { decideDiscovery, filesToCheckForDiscovery } from '../../../src/plan/locate/client-tools.js'
import { desiredOf } from '../../etcd/desired.fixture.js'
import { makeCa } from '../../pki/openssl.js'

const desired = desiredOf({ addresses: ['10.0.0.1', '10.0.0.2'] })
const [member, second] = desired.members as [Member, Member]

const stopped = (serviceName: string, port: number, ...flags: string[]): EtcdCandidate => ({
  owner: serviceName,
  serviceName,
  argv: [
    'etcd',
    `--initial-advertise-peer-urls=https://10.0.0.1:${port}`,
    `--advertise-client-urls=https://10.0.0.1:${port - 1}`,
    ...flags,
  ],
})
const running = (...args: Parameters<typeof stopped>): EtcdCandidate => ({
  ...stopped(...args),
  running: {
    process: { pid: 7, uid: 998, gid: 998, groups: '', container: '' },
    program: '/opt/bin/etcd',
    dataDir: '/data',
    hasHostNetwork: true,
  },
})
const [main, events] = [running('main', 2380), running('events', 2384)]

it.each<[string, EtcdCandidate, GivenPaths, boolean]>([
  ['the requested service name', running('etcd', 2384), { peerPort: 2390 }, true],
  ['the requested client port', main, { peerPort: 2390 }, true],
  ['the requested peer port', main, { clientPort: 2479 }, true],
  ['nothing in common with the request', events, { peerPort: 2390 }, false],
  ['another name than the given one', main, { serviceName: 'second', peerPort: 2390 }, false],
  ['an enabled unit', { ...stopped('etcd', 2380), enabled: true }, { peerPort: 2390 }, true],
  ['only an unused unit', stopped('etcd', 2380), { peerPort: 2390 }, false],
])(
  'if no etcd has the requested ports, the search decides whether to select a cluster with %s',
  (_, etcd, given, isMeant) => {
    const request = { ...desired, etcd: { ...desired.etcd, ...given } }
    expect(chooseClusterAtOtherPorts([{ member, etcds: [etcd] }], given, request)?.kind).toBe(
      isMeant ? 'found' : undefined,
    )
  },
)

describe('the selection of a cluster on the hosts', () => {
  it.each<[string, EtcdCandidate[], GivenPaths, string]>([
    ['takes the only cluster, at any port', [events], {}, 'events'],
    ['prefers the cluster at port 2380', [events, main], {}, 'main'],
    ['selects by peer port', [main, events], { peerPort: 2384 }, 'events'],
    ['selects by client port', [main, events], { clientPort: 2383 }, 'events'],
    ['selects by service name', [main, events], { serviceName: 'events' }, 'events'],
    [
      'finds none if port 2380 was given explicitly and no cluster uses it',
      [events],
      { peerPort: 2380 },
      'none',
    ],
    [
      'finds none if the inputs match different clusters',
      [main, events],
      { serviceName: 'main', peerPort: 2384 },
      'none',
    ],
    ['reports that the cluster at port 2380 is stopped', [stopped('main', 2380), events], {}, 'stopped'],
    ['prefers a running service to an old unit', [stopped('old', 2380), main], {}, 'main'],
    [
      'is ambiguous for two clusters if neither is at port 2380',
      [events, running('third', 2390)],
      {},
      'several',
    ],
    ['is ambiguous for two services with the same port', [main, running('twin', 2380)], {}, 'several'],
    ['ignores an etcd that advertises another address', [{ ...main, argv: ['etcd'] }], {}, 'none'],
    ['finds none on a blank host', [], {}, 'none'],
  ])('%s', (_, etcds, given, expected) => {
    const choice = chooseCluster([{ member, etcds }], given)
    expect(choice.kind === 'found' ? choice.etcds[0]?.owner : choice.kind).toBe(expected)
  })

  it('advises a deploy only if no host has any etcd', () => {
    const choose = (...etcds: readonly (typeof main)[]) =>
      chooseCluster(
        [
          { member, etcds: [] },
          { member: second, etcds },
        ],
        {},
      )
    expect(choose()).toEqual({
      kind: 'none',
      facts: {
        what: 'no cluster was found on these hosts',
        why: 'no systemd service or container runs etcd',
        next: 'to create the cluster, run the deploy operation',
      },
    })
    expect(choose(main)).toMatchObject({ facts: { next: expect.stringMatching(/^list the addresses /) } })
  })

  it('matches and keeps client port 443, although URL parsing drops it as the HTTPS default', () => {
    const usual = running('usual', 444)
    expect(chooseCluster([{ member, etcds: [main, usual] }], { clientPort: 443 })).toMatchObject({
      sampleEtcd: usual,
    })
    expect(withAdvertisedUrls(member, usual, usual).clientUrl).toBe('https://10.0.0.1:443')
    expect(withAdvertisedUrls(second, undefined, usual).clientUrl).toBe('https://10.0.0.2:443')
  })

  it("uses the cluster's ports for a member whose host is unreachable", () => {
    expect(withAdvertisedUrls(second, undefined, events)).toMatchObject({
      clientUrl: 'https://10.0.0.2:2383',
      peerUrl: 'https://10.0.0.2:2384',
    })
  })

  it.each([
    ['', undefined],
    ['http://0.0.0.0:9000', 'http://127.0.0.1:9000'],
    ['http://10.0.0.1:9000', 'http://10.0.0.1:9000'],
    ['https://127.0.0.1:9000', undefined],
    ['http://10.0.0.9:9000', undefined],
  ])('uses only a reachable plain HTTP URL: --listen-metrics-urls="%s" gives %s', (url, expected) => {
    expect(metricsUrlOf(member, running('main', 2380, `--listen-metrics-urls=${url}`))).toBe(expected)
  })
})

describe("locating the cluster from this action's unit, without a host search", () => {
  const layout = {
    ...desired.layout,
    binDir: '/b',
    caDir: '/c',
    dataDir: '/d',
    walDir: '/w',
    serviceUser: 'u',
  }
  const unit = wantedUnit({ ...desired, layout }, member)

  it.each([
    ["reads the layout from this action's unit", unit, layout],
    ['requires a search if the unit has another port', unit.replaceAll(':2380', ':2390'), 'other'],
    ['requires a search if the unit has another member name', unit.replaceAll(member.name, 'one'), 'other'],
    [
      "does not treat a unit with other file names as this action's",
      unit.replaceAll('etcd-key.pem', 'server.key'),
      undefined,
    ],
    ['returns no layout if the unit is missing', '', undefined],
  ])('%s', (_, text, expected) => expect(layoutInUnits(desired, [{ member, unit: text }])).toEqual(expected))
})

describe('the member list of a discovered cluster', () => {
  const list = (...names: string[]) =>
    names.map((name, index) => ({
      id: String(index),
      name,
      peerUrls: [`https://10.0.0.${index + 1}:2380`],
      clientUrls: [],
      isLearner: false,
    }))

  it.each([
    ['provides the member names', member.name, list('a', 'b'), ['a', 'b']],
    ['does not override a given name', 'mine', list('a', 'b'), ['mine', 'b']],
    ['is ignored for duplicate names', member.name, list('a', 'a'), [member.name, second.name]],
    ['is ignored for invalid names', member.name, list('a\nb', ''), [member.name, second.name]],
  ])('%s', (_, name, listed, expected) => {
    expect(withListedNames([{ ...member, name }, second], listed).map((each) => each.name)).toEqual(expected)
  })

  it.each([
    [list('a', 'b'), []],
    [list('a'), ['etcd-10.0.0.2 (https://10.0.0.2:2380) is not in the member list']],
    [list('a', 'b', 'c'), ['c (https://10.0.0.3:2380) is not in hosts']],
  ])('is compared with hosts, and members missing on either side are reported (%#)', (listed, expected) => {
    expect(listMismatches(desired.members, listed)).toEqual(expected)
  })
})

describe('the discovery of etcdctl and a client certificate on a host', () => {
  const ca = makeCa()
  const leaf = (usage: string, issuer = ca): string =>
    makeCa({
      subject: '/CN=leaf',
      issuer,
      extensions: ['basicConstraints=CA:FALSE', `extendedKeyUsage=${usage}`],
    }).certPem
  const [client, serverOnly] = [{ pem: leaf('clientAuth') }, { content: leaf('serverAuth') }]
  const stranger = { content: leaf('clientAuth', makeCa({ subject: '/CN=other' })) }
  const flags =
    '--trusted-ca-file=/ca.pem --cert-file=/s --key-file=/sk --peer-cert-file=/p --peer-key-file=/pk'
  const etcd = running('main', 2380, ...flags.split(' '))

  it.each<[string, Record<string, Partial<CheckedFile>>, GivenPaths, string]>([
    ['prefers the server certificate', {}, {}, '/opt/bin/etcdctl /sk'],
    [
      'uses the peer certificate if the server certificate is not valid for clients',
      { '/s': serverOnly },
      {},
      '/opt/bin/etcdctl /pk',
    ],
    [
      'fails if no certificate is valid for clients',
      { '/s': serverOnly, '/p': stranger },
      {},
      'none of its certificates is valid for a client',
    ],
    [
      'fails if the CA file is missing',
      { '/ca.pem': { state: 'missing' } },
      {},
      'cannot find or read /ca.pem',
    ],
    [
      'skips an etcdctl in an unsafe location',
      { '/opt/bin/etcdctl': { state: 'unsafe' } },
      {},
      '/usr/local/bin/etcdctl /sk',
    ],
    [
      'uses bin-dir and ca-dir if they are given',
      {},
      { binDir: '/b', caDir: '/c' },
      '/b/etcdctl /c/etcd-key.pem',
    ],
    [
      'does not search beyond a given bin-dir',
      { '/b/etcdctl': { state: 'missing' } },
      { binDir: '/b' },
      'there is no /b/etcdctl',
    ],
  ])('%s', (_, changed, given, expected) => {
    const files = filesToCheckForDiscovery(etcd, given).map((file): CheckedFile => ({
      ...file,
      state: 'ok',
      content: file.path.endsWith('ca.pem') ? ca.certPem : client.pem,
      ...changed[file.path],
    }))
    const { toolsOrReason } = decideDiscovery(member, etcd, given, files)
    expect(
      typeof toolsOrReason === 'string'
        ? toolsOrReason
        : `${toolsOrReason.programs.etcdctl} ${toolsOrReason.tls?.key}`,
    ).toContain(expected)
  })

  it.each([
    ['https', { certificate: '/p', ca: '/peer-ca' }],
    ['http', undefined],
  ])('reads the files that a member with %s peers uses, whatever ca-dir is', (scheme, peer) => {
    const more = [`--listen-peer-urls=${scheme}://10.0.0.1:2380`, '--peer-trusted-ca-file=/peer-ca']
    const [found, given] = [running('main', 2380, ...flags.split(' '), ...more), { caDir: '/c' }]
    const files = filesToCheckForDiscovery(found, given).map((file): CheckedFile => ({
      ...file,
      state: 'ok',
      content: file.path,
    }))
    expect(decideDiscovery(member, found, given, files).pems).toEqual({
      certificate: '/s',
      ca: '/ca.pem',
      peer,
    })
  })
})
