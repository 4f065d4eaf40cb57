import { describe, expect, it } from 'vitest'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { blockedOf, findingsOf, readyOf } from '../acts.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { FOUND } from './cases.js'
import { advises, DESTROYS } from './destroys.js'

const planOf = (observed: ReturnType<typeof w.observedState>, desired = w.desired) =>
  makePlan(desired, observed, { now: w.now })

describe('another etcd on an otherwise blank host', () => {
  it.each(FOUND.filter(({ facts }) => facts !== undefined))(
    'stops the bootstrap: $name',
    ({ found, facts = [] }) => {
      const plan = planOf(w.observedState(w.hostsOf(w.but(w.bareHost, found))))
      expect(plan).toMatchObject({ kind: 'blocked', summary: 'another etcd is on the hosts' })
      expect(findingsOf(plan)).toEqual([
        finding('other-etcd', w.names[0]!, ...facts),
        finding('no-data', w.names[1]!),
        finding('no-data', w.names[2]!),
      ])
    },
  )

  it.each(FOUND.filter(({ facts }) => facts === undefined))('is left alone: $name', ({ name, found }) => {
    const plan = planOf(w.observedState(w.hostsOf(w.but(w.bareHost, found))))
    expect(planKind(plan)).toBe('bootstrap')
    const notes = (readyOf(plan).notes ?? []).filter((note) => note.includes('also on this host'))
    expect(notes).toHaveLength(name.includes('backs up') ? 0 : 1)
  })

  it('is described, with advice for its situation', () =>
    expectWording(
      'other-etcds',
      FOUND.flatMap(({ found }) => findingsOf(planOf(w.observedState(w.hostsOf(w.but(w.bareHost, found)))))),
    ))

  it('is found on whichever host it is', () => {
    const found = FOUND.find(({ name }) => name === 'a stopped cluster by a file')!.found
    const one = w.observedState(w.hostsOf(w.bareHost, w.bareHost, w.but(w.bareHost, found)))
    expect(planKind(planOf(one))).toBe('blocked')
  })
})

describe("another etcd beside this action's cluster", () => {
  it.each(FOUND.filter(({ lives, facts }) => !lives || facts === undefined))(
    'causes a note and no change: $name',
    ({ name, found }) => {
      const observed = w.observedState(w.hostsOf(w.but(w.runningHost, found), w.runningHost, w.runningHost), {
        cluster: w.cluster,
      })
      const plan = planOf(observed)
      expect(plan).toMatchObject({ kind: 'ready', stages: [] })
      expect(
        (readyOf(plan).notes ?? []).some((note) =>
          /^etcd-10\.0\.0\.1: also on this host: .*; left alone$/.test(note),
        ),
      ).toBe(!name.includes('backs up'))
    },
  )

  it('blocks all changes if it conflicts with a member', () => {
    const found = FOUND.find(({ name }) => name === 'our member in another unit')!.found
    const observed = w.observedState(w.hostsOf(w.but(w.runningHost, found), w.runningHost, w.runningHost), {
      cluster: w.cluster,
    })
    expect(planKind(planOf(observed))).toBe('blocked')
  })
})

describe('a cluster whose inputs point to other paths or names', () => {
  const moved = { ...w.desired, layout: { ...w.desired.layout, dataDir: '/data/etcd' } }
  const blank = w.but(w.runningHost, { hasMemberData: false })

  it.each([
    ['all members run', w.observedState(w.hostsOf(blank, blank, blank), { cluster: w.cluster })],
    ['all members run and none answers', w.observedState(w.hostsOf(blank, blank, blank))],
    [
      'all members are stopped',
      w.observedState(
        w.members.map((member) => ({ ...w.readyHost(member), foundData: [{ dir: '/var/lib/etcd' }] })),
      ),
    ],
  ])('gets advice to set its actual data-dir if %s', (_, observed) => {
    const text = blockedFailure(blockedOf(planOf(observed, moved))).message
    expect(text).toMatch(/set data-dir to \/var\/lib\/etcd(?:, as it runs now)?/)
    expect(text).not.toMatch(/member remove|member add|stop /)
    for (const { next } of findingsOf(planOf(observed, moved))) expect(advises(next)).not.toMatch(DESTROYS)
  })

  it('gets advice to set its actual service-name', () => {
    const renamed = { ...w.desired, layout: { ...w.desired.layout, serviceName: 'etcd-two' } }
    const hosts = w.members.map((member) => {
      const argv = w.runningHost(member).process!.argv
      return {
        ...w.bareHost(member),
        hasMemberData: true,
        otherRunningEtcds: [{ pid: 5, unit: 'etcd.service', argv }],
      }
    })
    expect(findingsOf(planOf(w.observedState(hosts), renamed))).toContainEqual({
      kind: 'other-etcd',
      member: w.names[0],
      problem: mentioning('pid 5', 'etcd.service', '/var/lib/etcd'),
      next: mentioning('leave it running', 'service-name to etcd,'),
    })
  })

  it('gets no advice to set service-name to an instance of a template, which the input rejects', () => {
    const hosts = w.members.map((member) => ({
      ...w.bareHost(member),
      hasMemberData: true,
      otherRunningEtcds: [{ pid: 5, unit: 'etcd@main.service', argv: w.runningHost(member).process!.argv }],
    }))
    const { message } = blockedFailure(blockedOf(planOf(w.observedState(hosts))))
    expect(message).toContain('leave service-name out')
    expect(message).not.toContain('service-name to')
  })
})
