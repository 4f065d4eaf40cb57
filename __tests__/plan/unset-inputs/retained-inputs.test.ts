import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { issueForRequest, memberCertificateRequest } from '../../../src/pki/issue.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { withAdvertisedUrls } from '../../../src/plan/locate/choose-cluster.js'
import {
  findMatchingService,
  peerPortOfServiceToRename,
  sharedDirectoryFindings,
} from '../../../src/plan/other-etcds/neighbours.js'
import {
  fillUnsetInputs,
  needsAnotherObservation,
  withInputsFixedForRun,
  fillUnsetInputsFromUnits,
} from '../../../src/plan/unset-inputs/retained-inputs.js'
import { deploy, readWith, type Texts } from '../../inputs/setting.js'
import { authorityOf } from '../../pki/members.js'
import * as w from '../fixtures.js'

const asked = (texts: Texts = {}) =>
  readWith({ ...deploy, hosts: '10.0.0.1,10.0.0.2,10.0.0.3', ...texts }).desired
const QUICK = { 'certificate-key': 'ecdsa-p256' }

/** Returns hosts with the units and certificates of these inputs. */
const deployed = async (texts: Texts): Promise<HostObserved[]> => {
  const desired = asked({ ...QUICK, ...texts })
  const pairs = await Promise.all(
    desired.members.map((member) =>
      issueForRequest(authorityOf(w.testCa, w.now), memberCertificateRequest({ ...desired, member }), {
        days: 9,
        now: w.now,
      }),
    ),
  )
  return w.members
    .slice(0, pairs.length)
    .map(w.runningHost)
    .map((host, index) => ({
      ...host,
      ...w.files({
        certificate: w.publicFile(pairs[desired.certificates.mode === 'shared' ? 0 : index]!.certificatePem),
      })(host),
      service: { ...host.service, unit: w.publicFile(wantedUnit(desired, desired.members[index]!)) },
    }))
}

const expectKept = (hosts: readonly HostObserved[], given: Texts, expected: Texts): void =>
  expect({ ...fillUnsetInputs(asked(given), w.observedState(hosts)), unsetInputs: [] }).toEqual({
    ...asked({ ...QUICK, ...expected }),
    unsetInputs: [],
  })

describe('inputs that a deploy omits', () => {
  it.each<Texts>([
    {},
    { hosts: '10.0.0.1 name=a\n10.0.0.2 name=b\n10.0.0.3' },
    { 'bin-dir': '/opt/e/bin', 'ca-dir': '/opt/e/pki', 'data-dir': '/srv/e', 'wal-dir': '/srv/wal' },
    { 'service-user': 'root', hardening: 'false' },
    { 'client-port': '443', 'peer-port': '7001', 'local-http-listener': 'true' },
    { 'metrics-urls': 'http://{address}:9379' },
    { 'metrics-urls': 'http://127.0.0.1:9379\nhttp://127.0.0.1:2381' },
    { 'metrics-urls': 'http://0.0.0.0:2381' },
    { 'certificate-mode': 'shared', 'certificate-sans': 'lb.example\n10.0.0.9' },
    { 'certificate-sans': '10.0.0.1\n10.0.0.2' },
    { 'certificate-subject': 'O=A\\, B,CN=kv', 'certificate-key': 'ecdsa-p384' },
  ])('keep the deployed values %j, also for a blank host', async (texts) => {
    const hosts = await deployed(texts)
    expectKept(hosts, {}, texts)
    expectKept(hosts.with(2, w.bareHost(w.members[2]!)), {}, texts)
    const given = asked(texts)
    expect(needsAnotherObservation(given, fillUnsetInputs(given, w.observedState(hosts)))).toBe(false)
    const guess = fillUnsetInputsFromUnits(
      asked(),
      hosts.map(({ service }) => service.unit!.text),
    )
    expect(needsAnotherObservation(guess, fillUnsetInputs(asked(), w.observedState(hosts)))).toBe(false)
  })

  it.each([
    ['wal-dir', '/srv/wal', 'none'],
    ['metrics-urls', 'http://0.0.0.0:2381', 'None'],
    ['certificate-sans', 'lb.example', 'none'],
    ['hardening', 'false', 'true'],
    ['peer-port', '7001', '2380'],
  ])(
    'differ from an explicit reset: %s returns from %s to the default if it is set to %s',
    async (input, before, word) => {
      expectKept(await deployed({ [input]: before }), { [input]: word }, {})
    },
  )

  it('give a new cluster the defaults', () =>
    expect(fillUnsetInputs(asked(), w.freshState)).toEqual({
      ...asked(),
      etcd: { ...asked().etcd, membersOnly: true },
    }))

  it('do not mistake a copied certificate or disk for a shared certificate', async () => {
    const hosts = await deployed({})
    for (const copy of [{ ...hosts[1]!, files: hosts[0]!.files }, { ...hosts[0]! }])
      expectKept(hosts.with(1, copy), {}, {})
  })

  it('do not keep the member addresses of shared certificates that were issued separately', async () => {
    const texts = { 'certificate-mode': 'shared' }
    const [first, second] = await Promise.all([deployed(texts), deployed(texts)])
    expectKept([first[0]!, second[1]!, w.bareHost(w.members[2]!)], texts, texts)
  })

  it('keep certificate-mode shared for two members whose certificates were issued separately', async () => {
    const given = {
      hosts: '10.0.0.1,10.0.0.2',
      'allow-even-members': 'true',
      'certificate-sans': 'lb.example',
    }
    const texts = { ...given, 'certificate-mode': 'shared' }
    const [first, second] = await Promise.all([deployed(texts), deployed(texts)])
    expectKept([first[0]!, second[1]!], given, texts)
  })

  it('keep the shared mode of a single member, and of identical certificates that do not record it', async () => {
    const texts = { hosts: '10.0.0.1', 'certificate-mode': 'shared' }
    expectKept(await deployed(texts), { hosts: '10.0.0.1' }, texts)
    const hosts = await deployed({ 'certificate-sans': '10.0.0.2\n10.0.0.3' })
    const copies = hosts.map((host) => ({ ...host, files: hosts[0]!.files }))
    expectKept(copies, {}, { 'certificate-mode': 'shared' })
  })

  it('keep the same certificate-sans when a cluster shrinks to one member', async () => {
    const texts = { 'certificate-sans': '10.0.0.2\n10.0.0.3' }
    const last = { hosts: '10.0.0.1' }
    expectKept((await deployed(texts)).slice(0, 1), last, { ...texts, ...last })
  })

  it("keep a moved member's original address in a shared certificate until that member leaves", async () => {
    const texts = { 'certificate-mode': 'shared', 'certificate-sans': '10.0.0.9' }
    const hosts = (await deployed(texts)).map(({ service, ...host }) => {
      const text = service.unit!.text.replace(
        'etcd-10.0.0.3=https://10.0.0.3:',
        'etcd-10.0.0.3=https://10.0.0.9:',
      )
      return { ...host, service: { ...service, unit: w.publicFile(text) } }
    })
    expectKept(hosts, {}, texts)
    const leaving = asked({ hosts: '10.0.0.1\n10.0.0.2\n10.0.0.3 leave', 'allow-even-members': 'true' })
    expect(fillUnsetInputs(leaving, w.observedState(hosts)).certificates.sans).toEqual([])
  })

  it('keep the name of a member that is being replaced for the rest of the run', async () => {
    const hosts = await deployed({ hosts: '10.0.0.1 name=a\n10.0.0.2\n10.0.0.3' })
    const settled = withInputsFixedForRun(asked(), fillUnsetInputs(asked(), w.observedState(hosts)), {
      hosts,
    })
    const later = w.observedState(hosts.with(0, w.bareHost(w.members[0]!)))
    expect(fillUnsetInputs(settled, later).members[0]?.name).toBe('a')
  })

  it("keep a member's existing etcd flags when its name is read from its host", async () => {
    const hosts = await deployed({ hosts: '10.0.0.1 name=a\n10.0.0.2\n10.0.0.3' })
    const inherited = [{ member: w.names[0]!, flags: [], urls: [], lines: [] }]
    const settled = { ...asked(), etcd: { ...asked().etcd, inherited } }
    expect(fillUnsetInputs(settled, w.observedState(hosts)).etcd.inherited).toMatchObject([{ member: 'a' }])
  })

  it('follow the majority of members, and ignore the units of removed members', async () => {
    const [usual, odd] = await Promise.all([
      deployed({}),
      deployed({ hardening: 'false', 'certificate-sans': 'a.example' }),
    ])
    expectKept(usual.with(0, odd[0]!), {}, {})
    const removed = odd.map((host): HostObserved => ({
      ...host,
      process: undefined,
      service: { ...host.service, unitFileState: 'disabled' },
    }))
    expectKept(removed.with(2, usual[2]!), {}, {})
  })
})

describe('a line in hosts with leave and a different address', () => {
  const STAYING = '10.0.0.1\n10.0.0.2\n'
  const LINE = '10.9.9.9 name=etcd-10.0.0.3 leave'
  const leavingAt = (hosts: string, third: HostObserved) =>
    fillUnsetInputs(asked({ hosts, 'allow-even-members': 'true' }), {
      ...w.convergedState,
      hosts: w.convergedState.hosts.with(2, third),
    }).leaving?.[0]
  const third = w.convergedState.hosts[2]!

  it('selects the listed member with that name, and connects to the given host', () =>
    expect(leavingAt(STAYING + LINE, third)).toEqual({
      ...w.members[2],
      ssh: expect.objectContaining({ host: '10.9.9.9' }) as unknown,
    }))

  it.each([
    ['whose host is blank', STAYING + LINE, w.bareHost(w.members[2]!)],
    ['whose address is in another line', `10.0.0.1\n10.0.0.3 name=b\n${LINE}`, third],
  ])('does not select a member %s', (_, hosts, host) =>
    expect(leavingAt(hosts, host)?.address).toBe('10.9.9.9'),
  )
})

describe('other clusters of this action on the same hosts', () => {
  const SECOND = { 'service-name': 'b', 'client-port': '12379', 'peer-port': '12380' }
  const THIRD = { 'service-name': 'c', 'client-port': '22379', 'peer-port': '22380' }
  const running = (...clusters: Texts[]): HostObserved[] =>
    w.members.map((member, index) => ({
      ...w.bareHost(member),
      otherRunningEtcds: clusters.map(asked).map((desired) => ({
        pid: 9,
        unit: `${desired.layout.serviceName}.service`,
        hasOurUnit: true,
        argv: parseExecStart(wantedUnit(desired, desired.members[index]!))!,
      })),
    }))

  it.each<[Texts, Texts[], string | undefined]>([
    [{}, [SECOND], 'b'],
    [{}, [{ ...SECOND, 'service-name': 'etcd-events' }], undefined],
    [{}, [SECOND, THIRD], undefined],
    [{}, [SECOND, { 'service-name': 'a' }], 'a'],
    [{ 'client-port': '22379' }, [SECOND, THIRD], 'c'],
    [{ 'service-name': 'etcd' }, [SECOND], undefined],
  ])(
    'are told apart: the inputs %j among the clusters %j select the service %s',
    (given, clusters, service) => {
      expect(findMatchingService(asked(given), running(...clusters))).toBe(service)
    },
  )

  it('get a new service name only if the inputs give their ports', () => {
    expect(
      peerPortOfServiceToRename(asked({ 'service-name': 'c', 'client-port': '12379' }), running(SECOND)),
    ).toBe(12380)
    for (const given of [THIRD, { 'service-name': 'c' }])
      expect(peerPortOfServiceToRename(asked(given), running(SECOND))).toBeUndefined()
  })

  it('continue a partial rename at the port of the first host, whatever ports are requested', () => {
    const hosts = running({ 'service-name': 'old' }).with(0, w.convergedState.hosts[0]!)
    expect(peerPortOfServiceToRename(asked({ ...THIRD, 'service-name': 'etcd' }), hosts)).toBe(2380)
  })

  it.each(['https://10.0.0.1:7001', 'https://10.0.0.9:12380'])(
    'are found at their listen address, although their initial peer URL was %s',
    (first) => {
      const argv = [
        ...running(SECOND)[0]!.otherRunningEtcds[0]!.argv,
        `--initial-advertise-peer-urls=${first}`,
      ]
      const etcd = { owner: 'b.service', serviceName: 'b', argv }
      expect(withAdvertisedUrls(w.members[0]!, etcd, etcd).peerUrl).toBe('https://10.0.0.1:12380')
      const unit = { ...etcd, argv: [], unitText: `[Service]\nExecStart=${argv.join(' ')}\n` }
      expect(withAdvertisedUrls(w.members[0]!, unit, unit).peerUrl).toBe('https://10.0.0.1:12380')
    },
  )

  it('make a new cluster use separate paths and ports', () => {
    const hosts = running({})
    expect(fillUnsetInputs(asked(SECOND), w.observedState(hosts))).toMatchObject({
      layout: { binDir: '/opt/etcd-deploy/b/bin', caDir: '/etc/etcd-deploy/b', dataDir: '/var/lib/etcd-b' },
      etcd: { metricsPort: 12381 },
    })
    expect(
      sharedDirectoryFindings(asked({ ...SECOND, 'bin-dir': '/opt/b' }), hosts[0]!, 'ours'),
    ).toMatchObject([{ kind: 'place-of-other-cluster' }])
  })
})

describe("a certificate on a host that the cluster's CA did not issue", () => {
  const WANTED = {
    ...QUICK,
    'certificate-subject': 'O=system:masters,CN=root',
    'certificate-sans': 'api.example',
  }

  it('never provides the subject or names for new certificates, even if most hosts have it', async () => {
    const desired = asked(WANTED)
    const { certificatePem } = await issueForRequest(
      authorityOf(w.otherCa, w.now),
      memberCertificateRequest({ ...desired, member: desired.members[0]! }),
      { days: 9, now: w.now },
    )
    const hosts = (await deployed({})).map((host, index) => ({
      ...host,
      ...(index < 2 && w.files({ certificate: w.publicFile(certificatePem) })(host)),
    }))
    expect(fillUnsetInputs(asked(), w.observedState(hosts)).certificates).toEqual(asked(QUICK).certificates)
  })
})
