import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { hasUnusableCertificate } from '../../../src/plan/checks/links.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { planJson } from '../../../src/report/json.js'
import { actsOf, findingsOf, readyOf, shortly } from '../acts.js'
import { digestFor } from '../digest.fixture.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'
import { buildFixture } from '../states/fixtures.js'
import { type Change, changed, cluster, down, planOf, runs, service, statuses } from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const HOUR = 3_600_000
const YEAR = 365 * 24 * HOUR

const late = new Date(w.now.getTime() + 20 * YEAR)
const both =
  (...changes: readonly Change[]): Change =>
  (host) =>
    changes.reduce<Partial<HostObserved>>((all, change) => ({ ...all, ...change({ ...host, ...all }) }), {})

const broken: Change = () => ({ handshake: { kind: 'broken' } })
/** The member has restarted since, and waits for peers that reject it. */
const waiting = service({ activeState: 'activating', subState: 'start' })
const ended = both(service({ activeState: 'activating', subState: 'auto-restart', mainPid: 0 }), () => ({
  process: undefined,
  keyPairError: 'tls: private key does not match public key',
}))
const none = { cluster: undefined }
const stepsOf = (...args: Parameters<typeof planOf>) => actsOf(planOf(...args)).map(shortly)
const renewals = (...names: readonly string[]) => names.map((name) => `certificates ${name}`)
const all = (change: Change) => ({ 0: change, 1: change, 2: change })
const moreNames: Desired = {
  ...w.desired,
  certificates: { ...w.desired.certificates, sans: ['etcd.example.com'] },
}

describe('members that are isolated by bad certificates', () => {
  it.each([
    ['handshakes fail, and the services run', all(broken)],
    ['handshakes fail, and the members have restarted since', all(both(waiting, broken))],
    ['etcd exits because key and certificate do not match', all(ended)],
    ['the keys are missing', all(w.files({ key: undefined }))],
    [
      'the certificates come from an untrusted CA',
      all(w.files({ certificate: w.publicFile(w.otherCa.certPem) })),
    ],
  ])('get new certificates without a quorum if %s', (_name, changes) => {
    const plan = planOf(changed(changes, none))
    expect(planKind(plan)).toBe('change')
    expect(actsOf(plan).map(shortly)).toEqual(renewals(one, two, three))
    expect(actsOf(plan).every((step) => step.kind === 'certificates' && step.cutOff === true)).toBe(true)
    expect(planJson(plan)).toMatchObject({ first: true, notes: [expect.stringContaining('no quorum')] })
    expect(digestFor(plan, w.desired)).toMatch(/^[0-9a-f]{64}$/)
  })

  it('get new certificates if peers reject their source addresses, even after an address change', () => {
    const from = '10.0.0.150'
    const sans = { ...w.desired, certificates: { ...w.desired.certificates, sans: [from] } }
    // The member keeps the flag with which it was bootstrapped.
    const moved: Change = ({ process }) => ({
      process: process && {
        ...process,
        argv: process.argv.map((flag) =>
          flag.replace(/^(--initial-advertise-peer-urls)=.*/, '$1=https://10.1.1.1:2380'),
        ),
      },
    })
    const seen = changed(all(both(waiting, moved, () => ({ rejectedFrom: [from] }))), none)
    expect(stepsOf(seen, sans)).toEqual(renewals(one, two, three))
    expect(findingsOf(planOf(seen))).toEqual(
      w.names.map((name) => finding('source-address-rejected', name, from)),
    )
  })

  it('are renewed first if they are two of three, and the third member is not changed yet', () => {
    const changes = { 0: broken, 1: both(waiting, broken), 2: runs('3.6.13') }
    expect(stepsOf(changed(changes, none))).toEqual(renewals(one, two))
  })

  it('are renewed first, without a restart, if they are one of three', () => {
    const seen = { cluster: { ...cluster, statuses: statuses(0).slice(0, 2) } }
    expect(stepsOf(changed({ 2: both(waiting, broken) }, seen))).toEqual(renewals(three))
    expect(stepsOf(changed({ 2: broken }, seen), moreNames)).toEqual(renewals(three, two, one))
  })

  it('are renewed before the other members are restarted in the same run', () => {
    const seen = { cluster: { ...cluster, statuses: statuses(0, ['3.6.13', '3.6.13']).slice(0, 2) } }
    const steps = stepsOf(changed({ 0: runs('3.6.13'), 2: broken }, seen))
    expect(steps[0]).toBe(`certificates ${three}`)
    expect(steps).toContain(`roll ${one} release`)
  })

  it('get new certificates even if they were stopped by hand', () => {
    const stopped = both(
      down,
      service({ activeState: 'inactive', subState: 'dead' }),
      w.files({ key: undefined }),
    )
    expect(stepsOf(changed(all(stopped), none))).toEqual(renewals(one, two, three))
  })

  it('are not renewed if one of them has lost its data', () => {
    const lost: Change = both(broken, () => ({ hasMemberData: false }))
    expect(planKind(planOf(changed({ 0: broken, 1: broken, 2: lost }, none)))).toBe('blocked')
  })
})

describe('the renewal of a certificate that peers still accept', () => {
  it('is refused while another member is down', () => {
    const seen = { cluster: { ...cluster, statuses: statuses(0).slice(0, 2) } }
    const plan = planOf(changed({}, seen), moreNames)
    // The member that does not answer is renewed too, and no other member is down.
    expect(actsOf(plan).map(shortly)).toEqual(renewals(two, three, one))
    const beside = planOf(changed({ 0: () => ({ handshake: { kind: 'served', serial: 'abc' } }) }, seen))
    expect(findingsOf(beside)).toMatchObject([
      { kind: 'renewal-while-member-down', member: three, down: true },
    ])
  })

  it('is refused while two of five members are down, even if both need a renewal too', () => {
    const { desired, observed } = buildFixture(Array<'healthy'>(5).fill('healthy'))
    const seen = { ...observed.cluster!, statuses: observed.cluster!.statuses!.slice(0, 3) }
    const plan = planOf({ ...observed, cluster: seen }, { ...moreNames, members: desired.members })
    expect(findingsOf(plan)).toMatchObject(
      desired.members.slice(3).map(({ name }) => ({ kind: 'renewal-while-member-down', member: name })),
    )
  })

  it('follows the restart of a member that is down', () => {
    const seen = { cluster: { ...cluster, statuses: statuses(0).slice(0, 2) } }
    const steps = stepsOf(
      changed({ 0: () => ({ handshake: { kind: 'served', serial: 'abc' } }), 2: down }, seen),
    )
    expect(steps).toEqual([`staging ${three}`, `roll ${three} process`, `late-certificates ${one}`])
  })

  it('is refused without a quorum', () => {
    const plan = planOf(changed({}, none), moreNames)
    expect(findingsOf(plan)).toContainEqual(finding('no-quorum', one))
    expect(plan.summary).toMatchInlineSnapshot(`"replacing certificates now is not safe"`)
  })

  it('handles followers first and the leader last', () => {
    const seen = (leader: number) => ({ cluster: { ...cluster, statuses: statuses(leader) } })
    expect(stepsOf(changed({}, seen(1)), moreNames)).toEqual(renewals(one, three, two))
    expect(planJson(readyOf(planOf(changed({}, seen(1)), moreNames))).first).toBeUndefined()
  })

  it('is refused if a clock is wrong, and the error identifies the host', () => {
    const plan = planOf(changed({ 1: () => ({ clockSkewMs: -2 * HOUR }) }), moreNames)
    expect(findingsOf(plan)).toContainEqual(finding('clock-skew', two, '120 min', 'behind'))
  })
})

describe("whether peers reject a member's certificate (isCutOff)", () => {
  const hosts = w.convergedState.hosts
  const [host] = hosts as [HostObserved]
  it.each<[string, Partial<HostObserved>, Date, number, boolean]>([
    ['is false for a valid certificate', {}, w.now, 0, false],
    ['is true for a certificate that has expired by all clocks', {}, late, 0, true],
    ["is false for a certificate that has expired only by the runner's clock", {}, late, -20 * YEAR, false],
    ["is false for a certificate that has expired only by the hosts' clocks", {}, w.now, 20 * YEAR, false],
    ['is true for a certificate that is not yet valid by any clock', {}, new Date(0), 0, true],
    ['is true if the handshake fails', { handshake: { kind: 'broken' } }, w.now, 0, true],
    [
      'is false if the member serves another certificate than its file',
      { handshake: { kind: 'served', serial: 'abc' } },
      w.now,
      0,
      false,
    ],
    [
      'is true for an unreadable certificate',
      w.files({ certificate: w.publicFile('x') })(host),
      w.now,
      0,
      true,
    ],
  ])('%s', (_name, change, now, clockSkewMs, expected) => {
    const others = hosts.map((other) => ({ ...other, clockSkewMs }))
    expect(hasUnusableCertificate({ ...host, ...change, clockSkewMs }, others, now)).toBe(expected)
  })

  it('is false if the peers may have loaded a different CA than the one on their disks', () => {
    const untrusted = hosts.map((other) => ({
      ...other,
      ...w.files({ ca: w.publicFile(w.otherCa.certPem) })(other),
    }))
    expect(hasUnusableCertificate(untrusted[0]!, untrusted, w.now)).toBe(true)
    const [first, ...rest] = untrusted
    const since = [
      first!,
      ...rest.map((other) => ({ ...other, process: { ...other.process!, caChangedSince: true } })),
    ]
    expect(hasUnusableCertificate(since[0]!, since, w.now)).toBe(false)
  })
})
