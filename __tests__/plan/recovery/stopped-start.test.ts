import { describe, expect, it } from 'vitest'
import { planKind } from '../../../src/plan/plan-kind.js'
import { memberAt } from '../../pki/members.js'
import { makeCa } from '../../pki/openssl.js'
import { stagesOf } from '../acts.js'
import * as w from '../fixtures.js'
import { type Build, lost, masked, planOf, remainsOf, stopped, waits, withoutQuorum } from './fixtures.js'

const { clusterId, members: rows } = w.cluster
const YEAR = 365 * 24 * 3_600_000

const disabled = w.butService(stopped, { unitFileState: 'disabled' })
const failed = w.butService(stopped, { activeState: 'failed', subState: 'failed', result: 'exit-code' })
const loops = w.butService(stopped, { activeState: 'activating', subState: 'auto-restart', restarts: 14 })
const broken: Build = (member) => ({
  ...stopped(member),
  keyPairError: 'tls: private key does not match public key',
})

const stages = (...args: Parameters<typeof planOf>): readonly string[] =>
  stagesOf(planOf(...args)).map(
    ({ kind, items }) => `${kind}: ${items.map(({ member }) => w.names.indexOf(member) + 1).join(' ')}`,
  )

describe('a cluster whose members are stopped', () => {
  it.each<[string, readonly Build[], string]>([
    ['all members are stopped', [stopped, stopped, stopped], 'start: 1 2 3'],
    ['all units are disabled', [disabled, disabled, disabled], 'start: 1 2 3'],
    ['all units have failed', [failed, failed, failed], 'start: 1 2 3'],
    ['all members are in a crash loop', [loops, loops, loops], 'start: 1 2 3'],
    ['two are stopped and the third waits for them', [stopped, waits, stopped], 'start: 1 3'],
    ['one disk is lost, without that member', [stopped, lost, stopped], 'start: 1 3'],
    ['one unit is masked, without that member', [masked, stopped, stopped], 'start: 2 3'],
    ['one certificate is unusable, without that member', [stopped, broken, stopped], 'start: 1 3'],
  ])('is started if %s', (_, builds, expected) => {
    expect(stages(withoutQuorum(...builds))).toEqual([expected])
    expect(planOf(withoutQuorum(...builds))).toMatchObject({
      openEnd: expect.any(String) as string,
      clusterId,
    })
    expect(planKind(planOf(withoutQuorum(...builds)))).toBe('change')
  })

  it('gets a plan that gives the reason and says that the rest is planned later', () => {
    const plan = planOf(withoutQuorum(stopped, stopped, stopped))
    expect(plan).toMatchObject({
      summary: `start 3 stopped members of cluster ${clusterId}`,
      openEnd: 'the state of the members is known only once they serve again',
    })
    expect(stagesOf(plan)[0]?.items[0]?.reason).toBe(
      'stopped, with its data; the cluster has no quorum: 2 of its members must run',
    )
  })

  it('is started after an upgrade from 3.5.16 left some client URLs out of the stored member lists', () => {
    const offlineData = [0, 1, 2].map((index) =>
      remainsOf(index, { members: rows.map((row, at) => (at < index ? { ...row, clientUrls: [] } : row)) }),
    )
    expect(stages({ ...withoutQuorum(stopped, stopped, stopped), offlineData })).toEqual(['start: 1 2 3'])
  })

  it.each([1, 2, 5])('is started with %d members', (size) => {
    const members = Array.from({ length: size }, (_, index) => memberAt(`10.0.0.${index + 1}`))
    const listed = members.map(({ name, peerUrl, clientUrl }, index) => ({
      id: `a${index}`,
      name,
      peerUrls: [peerUrl],
      clientUrls: [clientUrl],
      isLearner: false,
    }))
    const names = `subjectAltName=${members.map(({ address }) => `IP:${address}`).join()}`
    const { certPem } = makeCa({ issuer: w.testCa, extensions: ['basicConstraints=CA:FALSE', names] })
    const { files } = w.files({ certificate: w.publicFile(certPem) })(stopped(w.members[0]!))
    const observed = w.observedState(
      members.map((member) => ({ ...stopped(member), files })),
      {
        offlineData: members.map(({ name }, index) => ({
          ...remainsOf(0, { member: name, members: listed }),
          of: { clusterId, memberId: `a${index}` },
        })),
      },
    )
    const [only, ...others] = stagesOf(planOf(observed, { members }))
    expect(others).toEqual([])
    expect(only?.kind).toBe('start')
    expect(only?.items.map(({ member }) => member)).toEqual(members.map(({ name }) => name))
  })

  it('first gets new certificates if they have expired', () => {
    const late = new Date(w.now.getTime() + 20 * YEAR)
    expect(stages(withoutQuorum(stopped, disabled, failed), {}, late).at(-1)).toBe('certificates: 1 2 3')
    // Running members with unusable certificates do not form a quorum with the stopped one.
    const refused = w.but(waits, { handshake: { kind: 'broken' } })
    expect(stages(withoutQuorum(refused, refused, stopped))).toEqual(['certificates: 1 2'])
  })

  it('is started if the host of one member is gone and no longer in hosts', () => {
    const members = w.members.slice(0, 2)
    expect(stages(withoutQuorum(stopped, stopped), { members, prune: true })).toEqual(['start: 1 2'])
  })

  it('is started if one member was down while another joined', () => {
    const before = rows.map((row, at) => (at === 2 ? { ...row, clientUrls: [] } : row))
    const offlineData = [remainsOf(0, { members: before }), remainsOf(1), remainsOf(2)]
    expect(stages({ ...withoutQuorum(stopped, stopped, stopped), offlineData })).toEqual(['start: 1 2 3'])
  })

  it('is started without members that were removed earlier', () => {
    const observed = {
      ...withoutQuorum(stopped, stopped, stopped),
      offlineData: [
        remainsOf(0, { last: { term: '9', index: '200' }, members: rows.slice(0, 1) }),
        remainsOf(1, { members: rows.slice(0, 2) }),
        remainsOf(2),
      ],
    }
    expect(stages(observed)).toEqual(['start: 1'])
  })

  it('is started before all members move to other hosts', () => {
    const old = withoutQuorum(stopped, stopped, stopped)
    const coming = ['10.0.0.4', '10.0.0.5', '10.0.0.6'].map((address) => memberAt(address))
    const observed = { ...old, hosts: [...coming.map(w.bareHost), ...old.hosts] }
    expect(stages(observed, { members: coming, leaving: w.members })).toEqual(['start: 1 2 3'])
  })

  it('needs no start if all members already run', () => {
    expect(planKind(planOf(withoutQuorum(waits, waits, waits)))).toBe('blocked')
    expect(planKind(planOf(w.convergedState))).toBe('none')
  })
})
