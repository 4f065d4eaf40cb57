import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf } from '../../pki/members.js'
import { actsOf, findingsOf, readyOf, shortly } from '../acts.js'
import { changed, planOf } from '../change/fixtures.js'
import { advice, expectWording } from '../findings.js'
import * as w from '../fixtures.js'

const old = w.desired.certificates.caPem
const young = w.otherCa.certPem
const youngLeaves = await issueForMembers({
  authority: authorityOf(w.otherCa, w.now),
  receivers: w.members,
  members: w.members,
  certificates: w.desired.certificates,
  now: w.now,
})

const asking = (caPem: string, issuerPem: string, rotation: 'pause' | 'finish' = 'pause'): Desired => ({
  ...w.desired,
  certificates: { ...w.desired.certificates, caPem, issuerPem, rotation },
})
/** Every host has this CA file, and a certificate of the old or the new CA. */
const hosts = (ca: string, leaves: 'old' | 'young', loaded = true) => {
  const change = (index: number) => (host: (typeof w.convergedState.hosts)[number]) => ({
    ...w.files({
      ca: w.publicFile(ca),
      ...(leaves === 'old'
        ? {}
        : { certificate: w.publicFile(youngLeaves.get(w.names[index]!)!.certificatePem) }),
    })(host),
    process: { ...host.process!, caChangedSince: !loaded },
  })
  return changed({ 0: change(0), 1: change(1), 2: change(2) })
}
const roll = (part: string) => [
  ...w.names.map((name) => `staging ${name}`),
  ...[1, 2, 0].map((index) => `roll ${w.names[index]} ${part}`),
]

describe('a CA rotation', () => {
  it('refuses to replace the CA while the certificates come from the old CA', async () => {
    const plan = planOf(hosts(old, 'old'), asking(young, young))
    expect(plan).toMatchObject({ kind: 'blocked' })
    const inUse = findingsOf(plan).filter(({ kind }) => kind === 'ca-still-in-use')
    expect(inUse.map(({ member }) => member)).toEqual(w.names)
    await expectWording('trust', inUse)
  })

  it('first rolls out a bundle of both CAs, and keeps the certificates', () => {
    const plan = planOf(hosts(old, 'old'), asking(old + young, young, 'finish'))
    expect(actsOf(plan).map(shortly)).toEqual(roll('ca'))
    expect(readyOf(plan).notes).toHaveLength(3)
    expect(readyOf(plan).notes?.[0]).toContain('its certificate stays in this run')
  })

  it('issues certificates from the new CA, without a restart, once every member and client trusts it', () => {
    const plan = planOf(hosts(old + young, 'old'), asking(old + young, young, 'finish'))
    // The leader goes last.
    const [one, ...followers] = w.names
    expect(actsOf(plan).map(shortly)).toEqual([...followers, one].map((name) => `certificates ${name}`))
  })

  it('issues no certificates before the members have loaded the bundle', () => {
    const plan = planOf(hosts(old + young, 'old', false), asking(old + young, young, 'finish'))
    expect(actsOf(plan).map(shortly)).toEqual(roll('process'))
  })

  it('ends with only the new CA, and notes which clients are then rejected', () => {
    const plan = planOf(hosts(old + young, 'young'), asking(young, young))
    expect(actsOf(plan).map(shortly)).toEqual(roll('ca'))
    expect(readyOf(plan).notes).toEqual([
      expect.stringMatching(/^clients with a certificate from .*plan.* are rejected/),
    ])
  })

  it('cannot drop the old CA while a certificate still comes from it', () => {
    expect(planKind(planOf(hosts(old + young, 'old'), asking(young, young)))).toBe('blocked')
  })

  it('has nothing to change once it is complete', () => {
    expect(planKind(planOf(hosts(young, 'young'), asking(young, young)))).toBe('none')
  })
})

describe('a missing certificate', () => {
  const without = w.files({ certificate: undefined })
  it('is issued immediately if all members trust its CA', () => {
    expect(actsOf(planOf(changed({ 0: without }))).map(shortly)).toEqual([`certificates ${w.names[0]}`])
  })

  it('is refused while another member does not trust its CA', async () => {
    const plan = planOf(changed({ 0: without, 1: w.files({ ca: w.publicFile(young) }) }))
    const findings = findingsOf(plan).filter(({ kind }) => kind === 'issuer-not-trusted')
    expect(findings).toContainEqual(advice('issuer-not-trusted', w.names[0]!, 'ca-cert', 'ca-key'))
    await expectWording('trust-issuer', findings)
  })
})
