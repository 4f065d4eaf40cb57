import { describe, expect, it } from 'vitest'
import type { Member } from '../../../src/cluster/member.js'
import type { CheckedFile, EtcdCandidate } from '../../../src/cluster/observed-host.js'
import type { GivenPlaces } from '../../../src/cluster/places.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import {
  chooseCluster,
  chooseClusterAtOtherPorts,
  layoutInUnits,
  listMismatches,
  metricsUrlOf,
  withAdvertisedUrls,
  withListedNames,
} from '../../../src/plan/locate/places.js'
import { decideDiscovery, wantedFiles } from '../../../src/plan/locate/toolkit.js'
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

it.each<[string, EtcdCandidate, GivenPlaces, boolean]>([
  ['the requested service name', running('etcd', 2384), { peerPort: 2390 }, true],
  ['the requested client port', main, { peerPort: 2390 }, true],
  ['the requested peer port', main, { clientPort: 2479 }, true],
  ['nothing in common with the request', events, { peerPort: 2390 }, false],
  ['another name than the given one', main, { serviceName: 'second', peerPort: 2390 }, false],
  ['an enabled unit', { ...stopped('etcd', 2380), enabled: true }, { peerPort: 2390 }, true],
  ['only an unused unit', stopped('etcd', 2380), { peerPort: 2390 }, false],
])('a port that no etcd has, and a cluster with %s', (_, etcd, given, isMeant) => {
  const request = { ...desired, etcd: { ...desired.etcd, ...given } }
  expect(chooseClusterAtOtherPorts([{ member, etcds: [etcd] }], given, request)?.kind).toBe(
    isMeant ? 'found' : undefined,
  )
})

describe('the cluster that is meant', () => {
  it.each<[string, EtcdCandidate[], GivenPlaces, string]>([
    ['the only one, at any port', [events], {}, 'events'],
    ['of two, the one at 2380', [events, main], {}, 'main'],
    ['by its peer port', [main, events], { peerPort: 2384 }, 'events'],
    ['by its client port', [main, events], { clientPort: 2383 }, 'events'],
    ['by its service', [main, events], { serviceName: 'events' }, 'events'],
    ['a given 2380 is no default', [events], { peerPort: 2380 }, 'none'],
    ['inputs that disagree', [main, events], { serviceName: 'main', peerPort: 2384 }, 'none'],
    ['the one at 2380 is stopped', [stopped('main', 2380), events], {}, 'stopped'],
    ['an old unit beside the one that runs', [stopped('old', 2380), main], {}, 'main'],
    ['two, and none at 2380', [events, running('third', 2390)], {}, 'several'],
    ['two that claim one port', [main, running('twin', 2380)], {}, 'several'],
    ['one that advertises another address', [{ ...main, argv: ['etcd'] }], {}, 'none'],
    ['a blank host', [], {}, 'none'],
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

  it('keeps port 443, which a URL leaves out', () => {
    const usual = running('usual', 444)
    expect(chooseCluster([{ member, etcds: [main, usual] }], { clientPort: 443 })).toMatchObject({
      model: usual,
    })
    expect(withAdvertisedUrls(member, usual, usual).clientUrl).toBe('https://10.0.0.1:443')
    expect(withAdvertisedUrls(second, undefined, usual).clientUrl).toBe('https://10.0.0.2:443')
  })

  it('lends its ports to a member whose host is unreachable', () => {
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
  ])('with the metrics URL "%s" is read at %s', (url, expected) => {
    expect(metricsUrlOf(member, running('main', 2380, `--listen-metrics-urls=${url}`))).toBe(expected)
  })
})

describe('a unit', () => {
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
    ['of ours gives its layout', unit, layout],
    ['at another port needs a search', unit.replaceAll(':2380', ':2390'), 'other'],
    ['with another name needs a search', unit.replaceAll(member.name, 'one'), 'other'],
    ['with other file names is not ours', unit.replaceAll('etcd-key.pem', 'server.key'), undefined],
    ['that is missing is not ours', '', undefined],
  ])('%s', (_, text, expected) => expect(layoutInUnits(desired, [{ member, unit: text }])).toEqual(expected))
})

describe('the member list', () => {
  const list = (...names: string[]) =>
    names.map((name, index) => ({
      id: String(index),
      name,
      peerUrls: [`https://10.0.0.${index + 1}:2380`],
      clientUrls: [],
      isLearner: false,
    }))

  it.each([
    ['names the members', member.name, list('a', 'b'), ['a', 'b']],
    ['does not override a given name', 'mine', list('a', 'b'), ['mine', 'b']],
    ['gives no name twice', member.name, list('a', 'a'), [member.name, second.name]],
    ['gives no odd name', member.name, list('a\nb', ''), [member.name, second.name]],
  ])('%s', (_, name, listed, expected) => {
    expect(withListedNames([{ ...member, name }, second], listed).map((each) => each.name)).toEqual(expected)
  })

  it.each([
    [list('a', 'b'), []],
    [list('a'), ['etcd-10.0.0.2 (https://10.0.0.2:2380) is not in the member list']],
    [list('a', 'b', 'c'), ['c (https://10.0.0.3:2380) is not in hosts']],
  ])('is compared with hosts, case %#', (listed, expected) => {
    expect(listMismatches(desired.members, listed)).toEqual(expected)
  })
})

describe('the toolkit of a host', () => {
  const ca = makeCa()
  const leaf = (usage: string, issuer = ca): string =>
    makeCa({
      subject: '/CN=leaf',
      issuer,
      extensions: ['basicConstraints=CA:FALSE', `extendedKeyUsage=${usage}`],
    }).certPem
  const [client, serverOnly] = [{ pem: leaf('clientAuth') }, { pem: leaf('serverAuth') }]
  const stranger = { pem: leaf('clientAuth', makeCa({ subject: '/CN=other' })) }
  const flags =
    '--trusted-ca-file=/ca.pem --cert-file=/s --key-file=/sk --peer-cert-file=/p --peer-key-file=/pk'
  const etcd = running('main', 2380, ...flags.split(' '))

  it.each<[string, Record<string, Partial<CheckedFile>>, GivenPlaces, string]>([
    ["the server's pair", {}, {}, '/opt/bin/etcdctl /sk'],
    ['the pair for peers', { '/s': serverOnly }, {}, '/opt/bin/etcdctl /pk'],
    ['no pair', { '/s': serverOnly, '/p': stranger }, {}, 'none of its certificates is valid for a client'],
    ['no CA', { '/ca.pem': { state: 'missing' } }, {}, 'cannot find or read /ca.pem'],
    ['no unsafe program', { '/opt/bin/etcdctl': { state: 'unsafe' } }, {}, '/usr/local/bin/etcdctl /sk'],
    ['given directories', {}, { binDir: '/b', caDir: '/c' }, '/b/etcdctl /c/etcd-key.pem'],
    [
      'only the given one',
      { '/b/etcdctl': { state: 'missing' } },
      { binDir: '/b' },
      'there is no /b/etcdctl',
    ],
  ])('%s', (_, changed, given, expected) => {
    const files = wantedFiles(etcd, given).map((file): CheckedFile => ({
      ...file,
      state: 'ok',
      pem: file.path.endsWith('ca.pem') ? ca.certPem : client.pem,
      ...changed[file.path],
    }))
    const { toolkit } = decideDiscovery(member, etcd, given, files)
    expect(
      typeof toolkit === 'string' ? toolkit : `${toolkit.programs.etcdctl} ${toolkit.tls?.key}`,
    ).toContain(expected)
  })

  it.each([
    ['https', { certificate: '/p', ca: '/peer-ca' }],
    ['http', undefined],
  ])('reads the files that a member with %s peers uses, whatever ca-dir is', (scheme, peer) => {
    const more = [`--listen-peer-urls=${scheme}://10.0.0.1:2380`, '--peer-trusted-ca-file=/peer-ca']
    const [found, given] = [running('main', 2380, ...flags.split(' '), ...more), { caDir: '/c' }]
    const files = wantedFiles(found, given).map((file): CheckedFile => ({
      ...file,
      state: 'ok',
      pem: file.path,
    }))
    expect(decideDiscovery(member, found, given, files).pems).toEqual({
      certificate: '/s',
      ca: '/ca.pem',
      peer,
    })
  })
})
