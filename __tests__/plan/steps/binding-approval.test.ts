import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { type Message, renderMessage } from '../../../src/message.js'
import { firstStep, makePlan } from '../../../src/plan/make-plan.js'
import { type Plan, shownPlan, stepsIn } from '../../../src/plan/plan.js'
import { actionsIn } from '../../../src/plan/steps/compare.js'
import { planJson } from '../../../src/report/json.js'
import { planLines } from '../../../src/report/lines.js'
import { decideNextStep, type Decision } from '../../../src/run/deploy/decide.js'
import type { Run } from '../../../src/run/run.js'
import { IS_LONG_RUN } from '../../long.js'
import { requestOf } from '../../request.fixture.js'
import { blockedOf, findingsOf, readyOf } from '../acts.js'
import { expectWording, mentioning } from '../findings.js'
import { buildFixture } from '../states/fixtures.js'
import * as w from '../fixtures.js'
import { applyFirstStep, clusterBefore, inputsFor, observeModel, type RequestedChanges } from './model.js'

const runWith = (desired: Desired) => {
  const lines: string[] = []
  const print = (line: string): void => void lines.push(line)
  const ci = { info: print, notice: print, warning: (message: Message) => print(renderMessage(message)) }
  return {
    lines,
    run: {
      ci,
      desired,
      inputs: { request: requestOf(desired) },
      progress: {},
      startedAt: w.now,
    } as unknown as Run,
  }
}

const digestOf = (asked: Desired, observed: Observed): string => {
  const { run } = runWith({ ...asked, mode: 'plan' })
  decideNextStep(run, observed)
  return run.progress.planDigest!
}

const planOf = async (requested: RequestedChanges, asked = inputsFor(requested)): Promise<Plan> =>
  makePlan(asked, observeModel(await clusterBefore(requested), asked), { now: w.now })

const MAIN_STAGES = ['start', 'relocate', 'join', 'remove', 'certificates', 'roll']
const outline = (plan: Plan): string =>
  stepsIn(readyOf(plan))
    .map(({ stages }) => stages.flatMap(({ kind }) => (MAIN_STAGES.includes(kind) ? kind : [])).join('+'))
    .join(', ')

const GROWING: RequestedChanges = { size: [1, 3], runs: '3.6.13', directory: true }

describe('the plan of a whole run', () => {
  it.each<[RequestedChanges, string]>([
    [{ size: [1, 3] }, 'join'],
    [GROWING, 'relocate, join, roll'],
    [{ size: [1, 3], port: true }, 'roll, join'],
    [{ size: [1, 3], sharedCertificate: true }, 'join, certificates'],
    [{ size: [3, 3], directory: true, port: true }, 'relocate, roll'],
    [{ size: [3, 5], runs: '3.4.23' }, 'join, roll, roll'],
    [{ size: [5, 3], ca: true }, 'remove, roll, certificates, roll'],
  ])('for the requested changes %j has the steps: %s', async (requested, steps) => {
    const plan = await planOf(requested)
    expect(outline(plan)).toBe(steps)
    expect(readyOf(plan).openEnd).toBeUndefined()
  })

  it('is printed step by step, and keeps the fields of JSON schema version 3', async () => {
    const plan = shownPlan(await planOf(GROWING))
    expect(planLines(plan).filter((line) => /^ {2}(?:Restarts|\d)/.test(line))).toEqual([
      '  Restarts in all 3 steps: etcd-10.0.0.1 (2 times), etcd-10.0.0.2, etcd-10.0.0.3',
      `  1. first: cluster ${w.cluster.clusterId}: move the data of etcd-10.0.0.1`,
      '  2. then, in the same run: add etcd-10.0.0.2 and etcd-10.0.0.3, one at a time',
      '  3. then, in the same run: upgrade from 3.6.13 to 3.6.14: restart 3 of 3 members, one at a time',
    ])
    expect(planJson(plan)).toMatchObject({
      anew: true,
      later: [{ version: '3.6.13' }, { version: '3.6.14' }],
    })
    expect(JSON.stringify(plan)).not.toContain('"units"')
  })

  it('has a different digest if only a later step differs', async () => {
    const requested: RequestedChanges = { size: [1, 3], runs: '3.6.12' }
    const asked = inputsFor(requested)
    const observed = observeModel(await clusterBefore(requested), asked)
    const digests = ['3.6.12', '3.6.13', '3.6.14'].map((version) =>
      digestOf({ ...asked, release: { ...asked.release, version } }, observed),
    )
    expect(new Set(digests).size).toBe(3)
  })

  it('is refused if a later step would be', async () => {
    const requested: RequestedChanges = { size: [3, 1], flag: true }
    const plan = await planOf(requested, { ...inputsFor(requested), roll: w.desired.roll })
    expect(blockedOf(plan).summary).toMatch(/^step 2 of this run would be refused: /)
    expect(findingsOf(plan)).toMatchObject([
      { kind: 'downtime-not-allowed', next: mentioning('allow-downtime') },
    ])
  })

  it.each([
    [['stopped', 'stopped', 'stopped'], 'start'],
    [['healthy', 'healthy', 'wiped'], 'join'],
  ] as const)(
    'repairs members that are %j even if later steps are impossible, and says that it is partial',
    (states, steps) => {
      const { desired, observed } = buildFixture(states)
      const plan = makePlan({ ...desired, release: { ...desired.release, version: '3.4.23' } }, observed, {
        now: w.now,
      })
      expect(outline(plan)).toBe(steps)
      expect(planLines(plan).find((line) => line.startsWith('  Not the whole run: '))).toMatch(
        /planned after that, because .*; with expect-plan, the run stops before them$/,
      )
    },
  )
})

describe('two requested changes in one run', () => {
  it.each<RequestedChanges>([{ size: [5, 3] }, { size: [1, 3] }, { size: [3, 3], port: true }])(
    '%j together with a new data directory is refused only because move-data is missing',
    async (requested) => {
      const { moveData, ...asked } = inputsFor({ ...requested, directory: true })
      const findings = findingsOf(await planOf(requested, asked))
      expect(findings.map(({ member }) => member)).toEqual(w.names.slice(0, requested.size[0]))
      for (const { next } of findings) expect(next).toContain('move-data')
    },
  )

  it('data is moved on the running release, before the upgrade', async () => {
    expect(readyOf(await planOf(GROWING)).steps?.map(({ version }) => version)).toEqual([
      '3.6.13',
      '3.6.13',
      '3.6.14',
    ])
  })

  it('prune and another directory need two runs', async () => {
    const requested: RequestedChanges = { size: [4, 3], directory: true }
    const plan = await planOf(requested, { ...inputsFor(requested), leaving: [], prune: true })
    expect(findingsOf(plan).map(({ kind }) => kind)).toEqual(['unreached-during-move'])
    await expectWording('two-runs-prune', findingsOf(plan))
  })

  it('a removal and another peer port need two runs', async () => {
    const findings = findingsOf(await planOf({ size: [5, 3], port: true }))
    expect(findings.map(({ kind }) => kind)).toEqual(['leaving-member-moves', 'leaving-member-moves'])
    await expectWording('two-runs-port', findings.slice(0, 1))
  })

  it('new members and a new CA need two runs', async () => {
    const findings = findingsOf(await planOf({ size: [1, 3], ca: true }))
    expect(findings).toMatchObject([{ kind: 'new-ca-not-trusted', member: w.names[0] }])
    await expectWording('two-runs-ca', findings)
  })

  it('new members and an upgrade need the archives of both releases', async () => {
    const requested: RequestedChanges = { size: [1, 3], runs: '3.6.13' }
    const asked = inputsFor(requested)
    const withArchive = (archive: string) =>
      planOf(requested, { ...asked, release: { ...asked.release, archive } })
    expect(findingsOf(await withArchive('etcd.tar.gz'))).toMatchObject([
      { kind: 'archive-of-other-release', problem: mentioning('3.6.14', '3.6.13') },
    ])
    await expectWording('two-archives', findingsOf(await withArchive('etcd.tar.gz')))
    expect(outline(await withArchive('etcd-{version}.tar.gz'))).toBe('join, roll')
  })

  it('an interrupted move of data-dir is completed before the peer port changes', async () => {
    const requested: RequestedChanges = { size: [3, 3], directory: true, port: true }
    const asked = inputsFor(requested)
    const {
      hosts: [host, ...others],
      cluster,
    } = observeModel(await clusterBefore(requested), asked, 1)
    const service = { ...host!.service, activeState: 'inactive' }
    const stopped = { ...host!, service, process: undefined, stoppedUnitDataDirs: ['/var/lib/etcd'] }
    const observed = w.observedState([stopped, ...others], {
      cluster: { ...cluster!, statuses: cluster!.statuses!.slice(1) },
    })
    const plan = readyOf(makePlan(asked, observed, { now: w.now }))
    expect(outline(plan)).toBe('relocate, roll')
    expect(plan.units.map(({ text }) => text.includes(':2390'))).toEqual([false, false, false])
  })
})

describe('an approved plan digest limits what a run may change', () => {
  const anyWishes = fc
    .record({
      size: fc.tuple(fc.constantFrom(1, 3, 5), fc.constantFrom(1, 3, 5)),
      runs: fc.constantFrom('3.4.23', '3.5.16', '3.6.13', '3.6.14'),
      directory: fc.boolean(),
      port: fc.boolean(),
      flag: fc.boolean(),
      ca: fc.boolean(),
      sharedCertificate: fc.boolean(),
    })
    // These need two runs.
    .filter(({ size: [from, to], ca, port }) => !(to > from && ca) && !(to < from && port))

  it(
    'an approved run does exactly what its plan showed, whichever member leads',
    { timeout: 300_000 },
    async () => {
      await fc.assert(
        fc.property(anyWishes, fc.nat(4), async (requested, leader) => {
          const asked = inputsFor(requested)
          let model = await clusterBefore(requested)
          const { run } = runWith({ ...asked, expectPlan: digestOf(asked, observeModel(model, asked)) })
          const done: Decision[] = []
          while (done.at(-1)?.target.isFinal !== true) {
            expect(done.length).toBeLessThan(10)
            done.push(decideNextStep(run, observeModel(model, asked, leader + done.length), done.at(-1)))
            model = await applyFirstStep(model, done.at(-1)!)
          }
          const real = done.map(({ plan, target }) => firstStep(plan, target))
          const work = (steps: typeof real) =>
            steps
              .map((step) =>
                actionsIn(step)
                  .map(({ key }) => key)
                  .sort(),
              )
              .filter(({ length }) => length > 0)
          expect(work(real)).toEqual(work([real[0]!, ...done[0]!.laterSteps]))
          expect(makePlan(asked, observeModel(model, asked), { now: w.now })).toMatchObject({ stages: [] })
        }),
        { numRuns: IS_LONG_RUN ? 20 : 5 },
      )
    },
  )

  /** Adds two members, changes the first host by hand, and returns a function that plans the upgrade step. */
  const interfere = async (
    approved: boolean,
    change: (unit: string) => { unit?: string; version?: string },
  ) => {
    const requested: RequestedChanges = { size: [1, 3], runs: '3.6.13' }
    const [asked, before] = [inputsFor(requested), await clusterBefore(requested)]
    const { run, lines } = runWith({
      ...asked,
      expectPlan: approved ? digestOf(asked, observeModel(before, asked)) : '',
    })
    const done = decideNextStep(run, observeModel(before, asked))
    const [host, ...others] = await applyFirstStep(before, done)
    return {
      lines,
      next: () =>
        decideNextStep(run, observeModel([{ ...host!, ...change(host!.unit) }, ...others], asked), done),
    }
  }
  const editUnit = (unit: string) => ({ unit: unit.replace('snapshot-count=50000', 'snapshot-count=7') })

  it('an approved run stops before a step that differs, and reports the difference', async () => {
    const { next } = await interfere(true, editUnit)
    expect(next).toThrow(
      /not in the plan approved by expect-plan.*etcd-10.0.0.1: .*--snapshot-count: 7 -> 50000/s,
    )
  })

  it('a run without expect-plan reports the difference and continues', async () => {
    const { next, lines } = await interfere(false, editUnit)
    expect(outline(next().plan)).toBe('roll')
    expect(lines.join('\n')).toMatch(/^not in the plan that was shown: etcd-10.0.0.1: .*7 -> 50000/m)
  })

  it('work that is already done is not a difference', async () => {
    const { next, lines } = await interfere(true, () => ({ version: '3.6.14' }))
    next()
    expect(lines.join('\n')).toMatch(/^continuing as planned: .*restart 2 of 3 members/m)
  })
})
