import { describe, expect, it } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { RECOMMENDED_VERSION } from '../../src/etcd/releases/release.js'
import { type Message, renderMessage } from '../../src/message.js'
import { planKind } from '../../src/plan/plan-kind.js'
import type { Stage } from '../../src/plan/stage.js'
import { bootstrapMarker } from '../../src/plan/state/bootstrap-marker.js'
import { withToken } from '../../src/plan/unset-inputs/release-and-token.js'
import { planLines } from '../../src/report/lines.js'
import { decideNextStep } from '../../src/run/deploy/decide.js'
import { createLoopGuard } from '../../src/run/deploy/requirements.js'
import { retryWhileBlocked } from '../../src/run/deploy/settle.js'
import type { Run } from '../../src/run/run.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { requestOf } from '../request.fixture.js'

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
      warning: (message: Message) => void warnings.push(renderMessage(message)),
    },
    desired,
    inputs: { request: requestOf(desired) },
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

describe('planning a deploy', () => {
  it('records and prints the plan with its digest', () => {
    const { run, lines } = runOf({ mode: 'plan' })
    expect(planKind(decideNextStep(run, w.freshState).plan)).toBe('bootstrap')
    expect(planKind(run.progress.plan!)).toBe('bootstrap')
    expect(run.progress.planDigest).toMatch(/^[0-9a-f]{64}$/)
    expect(lines.at(-1)).toBe(`plan digest: ${run.progress.planDigest}`)
  })

  it('gives plan and deploy the same digest', () => {
    expect(digestOf(w.freshState, { mode: 'plan' })).toBe(digestOf(w.freshState))
  })

  it('allows a deploy whose plan matches expect-plan', () => {
    const expectPlan = digestOf(w.freshState)
    expect(digestOf(w.freshState, { expectPlan })).toBe(expectPlan)
  })

  it('resolves the unconfirmed changes of an earlier run before it checks expect-plan', () => {
    const hosts = w.convergedState.hosts.map((host) => ({ ...host, unconfirmed: true }))
    const { run, lines } = runOf({ expectPlan: 'ab' })
    const { plan } = decideNextStep(run, { ...w.convergedState, hosts })
    expect(plan.stages.map(({ kind }) => kind)).toEqual(['revert-leftovers', 'verify'])
    // The files may still be rolled back, so this is not yet the plan of the run.
    expect(run.progress).toMatchObject({ plan: undefined, planDigest: undefined })
    expect(lines).toEqual([
      `confirm or roll back ${hosts.map(({ member }) => member).join(', ')}: an earlier run left its change unconfirmed`,
      'the rest is planned after that',
    ])
    expect(() => decideNextStep(run, w.convergedState)).toThrow('expect-plan')
  })

  it('refuses a deploy whose plan does not match expect-plan, and prints both digests', () => {
    const expectPlan = digestOf(w.freshState)
    const { run } = runOf({ expectPlan })
    expect(() => decideNextStep(run, w.convergedState)).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(
          new RegExp(`this plan has the digest [0-9a-f]{64}, expect-plan is ${expectPlan}`),
        ),
      }),
    )
    expect(run.progress.planDigest).not.toBe(expectPlan)
  })

  it('throws if the plan is blocked', () => {
    const { run } = runOf()
    const broken = w.observedState(w.hostsOf(w.runningHost, w.bareHost, w.bareHost))
    expect(() => decideNextStep(run, broken)).toThrow()
    expect(run.progress).toMatchObject({ plan: { kind: 'blocked' }, planDigest: undefined })
  })
})

describe('planning an upgrade across several minor versions', () => {
  const all = (version: string): Observed => running(version, version, version)
  const expectPlan = digestOf(all('3.4.23'))
  const first = () => {
    const { run, lines } = runOf({ expectPlan })
    return { run, lines, done: decideNextStep(run, all('3.4.23')) }
  }

  it('treats the next step as approved, and keeps the whole plan as the plan of the run', () => {
    const { run, lines, done } = first()
    const shown = { ...run.progress }
    const { plan, target } = decideNextStep(run, all('3.5.37'), done)
    expect(target.release.version).toBe('3.6.14')
    expect(plan.steps).toBeUndefined()
    expect(run.progress).toEqual(shown)
    expect(lines.join('\n')).toMatch(/from 3\.5\.37 to 3\.6\.14/)
  })

  it('refuses work that was not in the approved plan, and reports the progress so far', () => {
    const { run, done } = first()
    const disabled = all('3.5.37').hosts.map((host) => ({
      ...host,
      service: { ...host.service, unitFileState: 'disabled' },
    }))
    expect(() => decideNextStep(run, { ...all('3.5.37'), hosts: disabled }, done)).toThrow(
      /not in the plan approved by expect-plan.*every member runs etcd 3\.5\.37; nothing was changed since/,
    )
  })

  it('reports the progress so far if a later step is blocked', () => {
    const { run, done } = first()
    const v2 = [{ member: 'etcd-1', kind: 'found', reason: 'detected custom content in v2store' }] as const
    expect(() => decideNextStep(run, { ...all('3.5.37'), upgrade: { v2 } }, done)).toThrow(
      /the earlier steps are done, and every member runs etcd 3\.5\.37; nothing was changed since/,
    )
    // A replay needs the plan that was blocked.
    expect(run.progress.plan?.kind).toBe('blocked')
  })

  it('refuses the original digest when a later run resumes the upgrade, and gives the likely reason', () => {
    const { run } = runOf({ expectPlan })
    expect(() => decideNextStep(run, all('3.5.37'))).toThrow(/an earlier run did some or all of the work/)
  })
})

describe('planning a deploy without version and cluster-token', () => {
  const unitOfBefore = w.observedState(
    w.hostsOf(w.bareHost, w.bareHost, w.bareHost).map((host, index) => ({
      ...host,
      service: w.readyHost(w.members[index]!).service,
    })),
  )
  it.each([
    ['on bare hosts', w.freshState],
    ['with the units of an abandoned bootstrap', unitOfBefore],
  ])('generates a new token for each bootstrap, without changing the digest: %s', (_, observed) => {
    const decided = [1, 2].map(() => {
      const { run } = runOf(LEFT_OUT)
      const { target, plan } = decideNextStep(run, observed)
      return { token: target.etcd.clusterToken, units: plan.units, of: run.progress, lines: planLines(plan) }
    })
    for (const { token, units, of, lines } of decided) {
      expect(token).toMatch(/^[0-9a-f]{32}$/)
      expect(lines.join('\n')).not.toContain(token)
      // The token is in the units, but not in logs or reports.
      expect(JSON.stringify(of)).not.toContain(token)
      expect(JSON.stringify(units)).toContain(token)
    }
    expect(decided[1]?.token).not.toBe(decided[0]?.token)
    expect(decided[1]?.of.planDigest).toBe(decided[0]?.of.planDigest)
    expect(digestOf(observed, { ...LEFT_OUT, expectPlan: decided[0]?.of.planDigest ?? '' })).not.toBe('')
  })

  it('keeps the digest of a bootstrap that has only written its marker files', () => {
    const release = { ...w.desired.release, version: RECOMMENDED_VERSION }
    const note = (clusterToken: string) => bootstrapMarker(withToken({ ...w.desired, release }, clusterToken))
    const noted = w.but(w.bareHost, { bootstrapMarker: note('begun') })
    const { run } = runOf(LEFT_OUT)
    expect(
      decideNextStep(run, w.observedState(w.hostsOf(noted, noted, noted))).target.etcd.clusterToken,
    ).toBe('begun')
    expect(run.progress.planDigest).toBe(digestOf(w.freshState, LEFT_OUT))
  })

  it('gives different releases different digests', () => {
    const asked = { ...LEFT_OUT, release: { ...w.desired.release, version: '3.5.33' } }
    expect(digestOf(w.freshState, asked)).not.toBe(digestOf(w.freshState, LEFT_OUT))
  })

  it('prints the release that it keeps, and warns about its missing fixes', () => {
    const old = runOf(LEFT_OUT)
    const { plan, target } = decideNextStep(old.run, running('3.5.30', '3.5.30', '3.5.30'))
    expect(planKind(plan)).toBe('none')
    expect(target.release).toMatchObject({ version: '3.5.30', isRetained: true })
    expect(old.lines[0]).toBe('version is not set: keeping etcd 3.5.30, which every member runs')
    expect(old.warnings).toEqual([expect.stringMatching(/^etcd 3\.5\.30 lacks fixes/)])
    const given = runOf({ release: { ...w.desired.release, version: '3.5.30' } })
    decideNextStep(given.run, running('3.5.30', '3.5.30', '3.5.30'))
    expect(given.warnings).toEqual([])
  })

  it('creates a cluster without a warning', () => {
    const { run, warnings } = runOf(LEFT_OUT)
    expect(decideNextStep(run, w.freshState).target.release.version).toBe(RECOMMENDED_VERSION)
    expect(warnings).toEqual([])
  })

  it('keeps a release that was once the default, and warns about its missing fixes', () => {
    const { run, warnings } = runOf(LEFT_OUT)
    expect(planKind(decideNextStep(run, running('3.6.15', '3.6.15', '3.6.15')).plan)).toBe('none')
    expect(warnings).toEqual([expect.stringMatching(/^etcd 3\.6\.15 lacks fixes.*; use 3\.6\.18 or later/)])
  })
})

const settled = w.convergedState
const unsettled: Observed = {
  ...settled,
  hosts: settled.hosts.map((host, index) => ({ ...host, unconfirmed: index === 1 })),
}

/** Simulates observations that are blocked until number `passesAt`, counted from 1. */
const observeUntilReady = async (first: Observed, passesAt: number, later = first) => {
  let looks = 1
  const { observed: seen } = await retryWhileBlocked(
    { observed: first },
    () => looks < passesAt,
    () => {
      looks++
      return Promise.resolve({ observed: later })
    },
  )
  return { seen, looks }
}

describe("a deploy that may be blocked by an earlier run's unconfirmed change", () => {
  it.each([
    ['once if the plan is not blocked', unsettled, 1, 1],
    ['once if the plan is blocked and no change is unconfirmed', settled, 99, 1],
    ['again until the plan is no longer blocked', unsettled, 3, 3],
    ['at most four times', unsettled, 99, 4],
  ])('reads the state of the hosts %s', async (_, first, passesAt, looks) => {
    expect(await observeUntilReady(first, passesAt)).toEqual({ seen: first, looks })
  })

  it('continues with the new state once the host has rolled the change back', async () => {
    expect(await observeUntilReady(unsettled, 99, settled)).toEqual({ seen: settled, looks: 2 })
  })
})

const renewal = (member: string, reason: string): readonly Stage[] => [
  { kind: 'certificates', items: [{ member, reason }] },
]

it('a deploy fails instead of looping if it keeps planning the same step, even for different reasons', () => {
  const mustProgress = createLoopGuard()
  mustProgress(renewal('etcd-1', 'it expires in 2 days'))
  mustProgress(renewal('etcd-2', 'it expires in 2 days'))
  mustProgress([])
  mustProgress(renewal('etcd-1', 'it expires in 2 days'))
  mustProgress(renewal('etcd-1', 'it has ended'))
  expect(() => mustProgress(renewal('etcd-1', 'it expires in 1 day'))).toThrow(
    'the planned changes were made, but the same changes are still needed',
  )
})
