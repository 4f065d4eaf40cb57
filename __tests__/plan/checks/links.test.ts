import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { actsOf, findingsOf, readyOf, shortly } from '../acts.js'
import { type Change, changed, down, planOf, unit } from '../change/fixtures.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const idOf = (index: number): string => w.cluster.members[index]!.id
/** The member reports live connections to the members with these indexes. */
const linked =
  (...to: readonly number[]): Change =>
  () => ({ connectedPeerIds: to.map(idOf) })
const proxied =
  (value = 'http://p:1', more: readonly string[] = []): Change =>
  () => ({
    environment: {
      given: [],
      process: [`HTTPS_PROXY=${value}`, ...more].map(
        (text) => ({ kind: 'process', text, hidden: false }) as const,
      ),
    },
  })
const both =
  (...changes: readonly Change[]): Change =>
  (host) =>
    changes.reduce<Partial<HostObserved>>((all, change) => ({ ...all, ...change({ ...host, ...all }) }), {})
const rolls = unit('--snapshot-count=50000', '--snapshot-count=1')
const steps = (...args: Parameters<typeof planOf>) => actsOf(planOf(...args)).map(shortly)

describe('a member without a live connection to another one', () => {
  const cut = { 0: linked(1, 2), 1: linked(0), 2: linked(0, 1) }

  it('blocks all restarts', async () => {
    const plan = planOf(changed({ ...cut, 0: both(cut[0], rolls) }))
    expect(plan.summary).toBe(planOf(changed({ 1: down, 2: down }, { cluster: undefined })).summary)
    expect(findingsOf(plan)).toEqual([finding('peer-link-missing', 'etcd-10.0.0.2', 'etcd-10.0.0.3')])
    await expectWording('links-missing', findingsOf(plan))
  })

  it('is restarted if it is itself the member that is down', () => {
    const statuses = w.members
      .filter((_, index) => index !== 1)
      .map(({ name }, index) => ({
        member: name,
        version: w.desired.release.version,
        storageVersion: '',
        isLeader: index === 0,
      }))
    const plan = planOf(
      changed(
        { 0: linked(2), 1: both(linked(), rolls), 2: linked(0) },
        {
          cluster: { ...w.cluster, statuses },
          silentMembers: [{ member: w.names[1]!, reason: 'no answer' }],
        },
      ),
    )
    expect(planKind(plan)).toBe('change')
  })

  it('causes only a warning if no restart is planned', () => {
    const plan = planOf(changed(cut))
    expect(planKind(plan)).toBe('none')
    expect(readyOf(plan).warnings).toEqual([
      mentioning('etcd-10.0.0.2', 'connection', 'etcd-10.0.0.3', 'journal'),
    ])
  })

  it.each<[string, Readonly<Record<number, Change>>]>([
    ['all members are connected', { 0: linked(1, 2), 1: linked(0, 2), 2: linked(0, 1) }],
    ['no member reports its connections', {}],
    ['one member reports nothing and the others are connected', { 0: linked(1, 2), 2: linked(0, 1) }],
  ])('is not reported if %s', (_name, hosts) => {
    expect(readyOf(planOf(changed(hosts))).warnings).toBeUndefined()
  })

  describe('because its peers reject its source address', () => {
    const from = '10.0.0.150'
    const rejected = both(linked(), () => ({ rejectedFrom: [from] }))
    // The others may have lost their connections to it at its last restart.
    const observed = changed({ 0: both(rejected, rolls), 1: linked(2), 2: linked(0, 1) })

    it('is reported with that address', async () => {
      const findings = findingsOf(planOf(observed))
      expect(findings).toEqual([finding('source-address-rejected', w.names[0]!, from)])
      expect(findings[0]?.next).toEqual(mentioning(from, 'certificate-sans'))
      await expectWording('links-rejected', findings)
    })

    it('gets a certificate with that address before any restart', () => {
      const certificates = { ...w.desired.certificates, sans: [from] }
      const plan = planOf(observed, { ...w.desired, certificates })
      expect(findingsOf(plan)).toEqual([])
      const [first] = readyOf(plan).stages
      expect(first).toMatchObject({ kind: 'certificates' })
      expect(first?.items[0]).toMatchObject({ member: w.names[0], cutOff: true })
    })
  })

  it('is not reported if the other member is down', () => {
    const { statuses } = planStatuses()
    const plan = planOf(changed({ 0: linked(1), 1: linked(0) }, { cluster: { ...w.cluster, statuses } }))
    expect(findingsOf(plan).filter(({ kind }) => kind === 'peer-link-missing')).toEqual([])
  })
})

const planStatuses = () => ({
  statuses: w.names
    .slice(0, 2)
    .map((member) => ({ member, version: '3.6.14', storageVersion: '', isLeader: member === w.names[0] })),
})

describe('a proxy in the environment of a process', () => {
  it("causes a restart if it breaks the member's peer connections", () => {
    const observed = changed({ 0: both(linked(), proxied()), 1: both(linked(), proxied()), 2: linked(0, 1) })
    expect(steps(observed)).toEqual([
      'staging etcd-10.0.0.1',
      'staging etcd-10.0.0.2',
      'roll etcd-10.0.0.2 process',
      'roll etcd-10.0.0.1 process',
    ])
    expect(actsOf(planOf(observed)).at(-1)?.reason).toMatchInlineSnapshot(
      `"runs with HTTPS_PROXY=http://p:1, and has no outgoing connection to etcd-10.0.0.2, etcd-10.0.0.3"`,
    )
  })

  it('puts the disconnected members first in the restart order', () => {
    const observed = changed({ 1: both(linked(0, 2), rolls), 2: both(linked(0), proxied()), 0: linked(1, 2) })
    expect(steps(observed).filter((step) => step.startsWith('roll'))).toEqual([
      'roll etcd-10.0.0.3 process',
      'roll etcd-10.0.0.2 unit',
    ])
  })

  it.each<[string, Change]>([
    ['the peer connections still work', both(linked(0, 2), proxied())],
    ['no member reports its connections', proxied()],
  ])('causes a warning and no restart if %s', (_name, change) => {
    const plan = planOf(changed({ 1: change }))
    expect(planKind(plan)).toBe('none')
    expect(readyOf(plan).warnings).toEqual([
      'etcd-10.0.0.2 runs with HTTPS_PROXY=http://p:1: connections to its peers are made through that proxy; its next restart removes the variable',
    ])
  })

  it('is ignored if NO_PROXY covers the peers', () => {
    expect(
      readyOf(planOf(changed({ 1: proxied('http://p:1', ['NO_PROXY=10.0.0.0/24']) }))).warnings,
    ).toBeUndefined()
  })

  it('is kept if keep-proxy is set', () => {
    const keeping = { ...w.desired, etcd: { ...w.desired.etcd, keepProxy: true } }
    const without = unit(
      /^# etcd would[^]*?UnsetEnvironment=.*\n/m.exec(w.runningHost(w.members[0]!).service.unit!.text)![0],
      '',
    )
    const hosts = Object.fromEntries([0, 1, 2].map((index) => [index, both(without, proxied(), linked())]))
    const plan = planOf(changed(hosts), keeping)
    expect(planKind(plan)).toBe('none')
    expect(readyOf(plan).warnings?.[0]).toContain('it stays because keep-proxy is set')
  })
})

it('a unit that does not yet unset proxy variables is rewritten without a restart', () => {
  const old = unit('UnsetEnvironment=HTTP_PROXY HTTPS_PROXY ALL_PROXY http_proxy https_proxy all_proxy\n', '')
  const plan = planOf(changed({ 0: old, 1: old, 2: old }))
  expect(actsOf(plan).map(shortly)).toEqual(w.names.map((name) => `correct ${name}`))
  expect(actsOf(plan)[0]?.reason).toMatchInlineSnapshot(
    `"its unit: UnsetEnvironment: (none) -> HTTP_PROXY HTTPS_PROXY ALL_PROXY http_proxy https_proxy all_proxy, so that members do not connect through a proxy"`,
  )
  expect(readyOf(plan).files).toHaveLength(3)
})

it("a change is refused if one host cannot resolve a member's name", () => {
  const unresolvedNames = [{ member: w.names[0]!, name: w.members[1]!.address, timedOut: false }]
  const observed = changed({ 1: unit('RestartSec=15', 'RestartSec=1') }, { unresolvedNames })
  expect(findingsOf(makePlan(w.desired, observed, { now: w.now }))).toEqual([
    finding('name-unresolved', w.names[1]!, w.names[0]!),
  ])
})
