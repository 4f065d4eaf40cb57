import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { RECOMMENDED } from '../../src/etcd/releases/release.js'
import { planKind } from '../../src/plan/plan-kind.js'
import type { Stage } from '../../src/plan/stage.js'
import { bootstrapMarker } from '../../src/plan/state/bootstrap-marker.js'
import { withToken } from '../../src/plan/unset-inputs/release-and-token.js'
import { planLines } from '../../src/report/lines.js'
import { decideNextStep } from '../../src/run/deploy/decide.js'
import { retryWhileBlocked, progressGuard } from '../../src/run/deploy/deploy.js'
import type { Run } from '../../src/run/run.js'
import { running } from '../plan/change/worlds.js'
import * as w from '../plan/world.js'

const LEFT_OUT = {
  release: { ...w.desired.release, version: '' },
  etcd: withToken(w.desired, '').etcd,
}

const runOf = (change: Partial<Desired> = {}) => {
  const lines: string[] = []
  const warnings: string[] = []
  const desired = { ...w.desired, ...change }
  const run = {
    ci: {
      info: (line: string) => void lines.push(line),
      notice: () => {},
      warning: (line: string) => void warnings.push(line),
    },
    inputs: { desired },
    given: desired,
    progress: { plan: undefined, planDigest: undefined },
    startedAt: w.now,
  } as unknown as Run
  return { run, lines, warnings }
}
const digestOf = (observed: Observed, change: Partial<Desired> = {}): string => {
  const { run } = runOf(change)
  decideNextStep(run, observed)
  return run.progress.planDigest ?? ''
}

describe('decide', () => {
  it('keeps and prints the plan with its digest', () => {
    const { run, lines } = runOf({ mode: 'plan' })
    expect(planKind(decideNextStep(run, w.freshWorld).plan)).toBe('bootstrap')
    expect(planKind(run.progress.plan!)).toBe('bootstrap')
    expect(run.progress.planDigest).toMatch(/^[0-9a-f]{64}$/)
    expect(lines.at(-1)).toBe(`plan digest: ${run.progress.planDigest}`)
  })

  it('gives plan and deploy the same digest', () => {
    expect(digestOf(w.freshWorld, { mode: 'plan' })).toBe(digestOf(w.freshWorld))
  })

  it('lets a deploy through whose plan is the expected one', () => {
    const expectPlan = digestOf(w.freshWorld)
    expect(digestOf(w.freshWorld, { expectPlan })).toBe(expectPlan)
  })

  it('lets what an earlier run left unconfirmed be settled, whatever plan is expected afterwards', () => {
    const hosts = w.convergedWorld.hosts.map((host) => ({ ...host, unconfirmed: true }))
    const { run, lines } = runOf({ expectPlan: 'ab' })
    const { plan } = decideNextStep(run, { ...w.convergedWorld, hosts })
    expect(plan.stages.map(({ kind }) => kind)).toEqual(['revert-leftovers', 'verify'])
    // What is planned for files that may go back is not the plan of this run.
    expect(run.progress).toMatchObject({ plan: undefined, planDigest: undefined })
    expect(lines).toEqual([
      `confirm or roll back ${hosts.map(({ member }) => member).join(', ')}: an earlier run left its change unconfirmed`,
      'the rest is planned after that',
    ])
    expect(() => decideNextStep(run, w.convergedWorld)).toThrow('expect-plan')
  })

  it('refuses a deploy whose plan is another one, with both digests', () => {
    const expectPlan = digestOf(w.freshWorld)
    const { run } = runOf({ expectPlan })
    expect(() => decideNextStep(run, w.convergedWorld)).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(
          new RegExp(`this plan has the digest [0-9a-f]{64}, expect-plan is ${expectPlan}`),
        ),
      }),
    )
    expect(run.progress.planDigest).not.toBe(expectPlan)
  })

  it('fails where nothing may be done', () => {
    const { run } = runOf()
    const broken = w.world(w.hostsOf(w.runningHost, w.bareHost, w.bareHost))
    expect(() => decideNextStep(run, broken)).toThrow()
    expect(run.progress).toMatchObject({ plan: { kind: 'blocked' }, planDigest: undefined })
  })
})

describe('decide, on a way over several minors', () => {
  const all = (version: string): Observed => running(version, version, version)
  const expectPlan = digestOf(all('3.4.23'))
  const first = () => {
    const { run, lines } = runOf({ expectPlan })
    return { run, lines, done: decideNextStep(run, all('3.4.23')) }
  }

  it('takes the next leg for approved with the whole, which stays the plan of the run', () => {
    const { run, lines, done } = first()
    const shown = { ...run.progress }
    const { plan, target } = decideNextStep(run, all('3.5.33'), done)
    expect(target.release.version).toBe('3.6.14')
    expect(plan.steps).toBeUndefined()
    expect(run.progress).toEqual(shown)
    expect(lines.join('\n')).toMatch(/from 3\.5\.33 to 3\.6\.14/)
  })

  it('refuses what was not announced, and says how far it came', () => {
    const { run, done } = first()
    const disabled = all('3.5.33').hosts.map((host) => ({
      ...host,
      service: { ...host.service, unitFileState: 'disabled' },
    }))
    expect(() => decideNextStep(run, { ...all('3.5.33'), hosts: disabled }, done)).toThrow(
      /not in the plan approved by expect-plan.*every member runs etcd 3\.5\.33; nothing was changed since/,
    )
  })

  it('says where it is blocked between the legs', () => {
    const { run, done } = first()
    const v2 = [{ member: 'etcd-1', kind: 'found', reason: 'detected custom content in v2store' }] as const
    expect(() => decideNextStep(run, { ...all('3.5.33'), upgrade: { v2 } }, done)).toThrow(
      /the earlier steps are done, and every member runs etcd 3\.5\.33; nothing was changed since/,
    )
    // What the plan was made from is what a replay needs.
    expect(run.progress.plan?.kind).toBe('blocked')
  })

  it('refuses the digest of the whole for the rest of it in another run, and says why that may be', () => {
    const { run } = runOf({ expectPlan })
    expect(() => decideNextStep(run, all('3.5.33'))).toThrow(/an earlier run did some or all of the work/)
  })
})

describe('decide, where version and cluster-token are left out', () => {
  const unitOfBefore = w.world(
    w.hostsOf(w.bareHost, w.bareHost, w.bareHost).map((host, index) => ({
      ...host,
      service: w.readyHost(w.members[index]!).service,
    })),
  )
  it.each([
    ['on bare hosts', w.freshWorld],
    ['beside units of a bootstrap that was given up', unitOfBefore],
  ])('gives each bootstrap a token of its own, and every plan of it the same digest: %s', (_, observed) => {
    const decided = [1, 2].map(() => {
      const { run } = runOf(LEFT_OUT)
      const { target, plan } = decideNextStep(run, observed)
      return { token: target.etcd.clusterToken, units: plan.units, of: run.progress, lines: planLines(plan) }
    })
    for (const { token, units, of, lines } of decided) {
      expect(token).toMatch(/^[0-9a-f]{32}$/)
      expect(lines.join('\n')).not.toContain(token)
      // It is in the units that are written, and nowhere that people look.
      expect(JSON.stringify(of)).not.toContain(token)
      expect(JSON.stringify(units)).toContain(token)
    }
    expect(decided[1]?.token).not.toBe(decided[0]?.token)
    expect(decided[1]?.of.planDigest).toBe(decided[0]?.of.planDigest)
    expect(digestOf(observed, { ...LEFT_OUT, expectPlan: decided[0]?.of.planDigest ?? '' })).not.toBe('')
  })

  it('keeps the digest of a bootstrap of which nothing was done yet but its notes', () => {
    const release = { ...w.desired.release, version: RECOMMENDED }
    const note = (clusterToken: string) => bootstrapMarker(withToken({ ...w.desired, release }, clusterToken))
    const noted = w.but(w.bareHost, { bootstrapMarker: note('begun') })
    const { run } = runOf(LEFT_OUT)
    expect(decideNextStep(run, w.world(w.hostsOf(noted, noted, noted))).target.etcd.clusterToken).toBe(
      'begun',
    )
    expect(run.progress.planDigest).toBe(digestOf(w.freshWorld, LEFT_OUT))
  })

  it('tells a digest of one release from that of another', () => {
    const asked = { ...LEFT_OUT, release: { ...w.desired.release, version: '3.5.33' } }
    expect(digestOf(w.freshWorld, asked)).not.toBe(digestOf(w.freshWorld, LEFT_OUT))
  })

  it('says which release it is, and what that one lacks, as the inputs do of one that is given', () => {
    const old = runOf(LEFT_OUT)
    const { plan, target } = decideNextStep(old.run, running('3.5.30', '3.5.30', '3.5.30'))
    expect(planKind(plan)).toBe('none')
    expect(target.release).toMatchObject({ version: '3.5.30', kept: true })
    expect(old.lines[0]).toBe('version is not set: keeping etcd 3.5.30, which every member runs')
    expect(old.warnings).toEqual([expect.stringMatching(/^etcd 3\.5\.30 lacks fixes/)])
    const given = runOf({ release: { ...w.desired.release, version: '3.5.30' } })
    decideNextStep(given.run, running('3.5.30', '3.5.30', '3.5.30'))
    expect(given.warnings).toEqual([])
  })
})

const settled = w.convergedWorld
const unsettled: Observed = {
  ...settled,
  hosts: settled.hosts.map((host, index) => ({ ...host, unconfirmed: index === 1 })),
}

/** Looks that are blocked until the one with this number, counted from 1. */
const look = async (first: Observed, passesAt: number, later = first) => {
  let looks = 1
  const seen = await retryWhileBlocked(
    first,
    () => looks < passesAt,
    () => {
      looks++
      return Promise.resolve(later)
    },
  )
  return { seen, looks }
}

describe('repeatLookWhileBlocked', () => {
  it.each([
    ['once where nothing stands in the way', unsettled, 1, 1],
    ['once where something does, and no earlier run is the cause', settled, 99, 1],
    ['again until nothing stands in the way', unsettled, 3, 3],
    ['a few times only', unsettled, 99, 4],
  ])('looks %s', async (_, first, passesAt, looks) => {
    expect(await look(first, passesAt)).toEqual({ seen: first, looks })
  })

  it('takes what it sees once the host has put the change back by itself', async () => {
    expect(await look(unsettled, 99, settled)).toEqual({ seen: settled, looks: 2 })
  })
})

const renewal = (member: string, reason: string): readonly Stage[] => [
  { kind: 'certificates', items: [{ member, reason }] },
]

it('lets legs follow each other, and stops where one comes again and again, whatever its reason and what was done between', () => {
  const mustProgress = progressGuard()
  mustProgress(renewal('etcd-1', 'it expires in 2 days'))
  mustProgress(renewal('etcd-2', 'it expires in 2 days'))
  mustProgress([])
  mustProgress(renewal('etcd-1', 'it expires in 2 days'))
  mustProgress(renewal('etcd-1', 'it has ended'))
  expect(() => mustProgress(renewal('etcd-1', 'it expires in 1 day'))).toThrow(
    'the planned changes were made, but the same changes are still needed',
  )
})
