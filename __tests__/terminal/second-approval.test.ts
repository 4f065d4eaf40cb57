import { afterEach, expect, it, vi } from 'vitest'
import type { Ci } from '../../src/ci/port.js'
import { type ResolvedSettings, assumedState } from '../../src/cluster/request.js'
import type { Inputs } from '../../src/inputs/read.js'
import { type Decision, decideNextStep, planFrom } from '../../src/run/deploy/decide.js'
import * as operation from '../../src/run/deploy/deploy.js'
import type { Progress, Run } from '../../src/run/run.js'
import { performAfterApproval } from '../../src/terminal/approval.js'
import { makeActivityReporter } from '../../src/time/live.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { requestOf } from '../request.fixture.js'

afterEach(() => void vi.restoreAllMocks())

const BEFORE = running('3.6.13', '3.6.14', '3.6.14')
const AFTER = running('3.6.14', '3.6.13', '3.6.13')
const FIRST_RESULTS = { changed: true, skippedChecks: ['a check'], downtimeMs: 7 } satisfies Partial<Progress>

/** Deploys a change whose first plan cannot show the rest, and answers yes to every question. */
const deployInTwoParts = async (expectPlan = '', lines: string[] = []) => {
  const runs: Run[] = []
  let observed = BEFORE
  const decide = (run: Run, previous?: Decision): Decision => {
    const { plan, ...rest } = planFrom(run, observed)
    const openEnd = observed === BEFORE && { openEnd: 'the rest is unknown' }
    return decideNextStep(run, observed, previous, { ...rest, plan: { ...plan, ...openEnd } })
  }
  vi.spyOn(operation, 'planOrFinishDeploy').mockImplementation((run) => {
    decide(run)
    return Promise.resolve(false)
  })
  vi.spyOn(operation, 'deploy').mockImplementation(async (run) => {
    const first = await Promise.resolve(decide(run))
    if (observed === AFTER) return
    Object.assign(run.progress, FIRST_RESULTS)
    observed = AFTER
    decide(run, first)
  })
  const ci = { info: (line: string) => void lines.push(line), warning: () => {} } as unknown as Ci
  const start = (inputs: Inputs, log: Ci): Run => {
    const [progress, { signal }] = [{ changed: false }, new AbortController()]
    const activity = makeActivityReporter(() => {})
    runs.push({
      ci: log,
      activity,
      inputs,
      desired: assumedState(inputs.request, inputs.overrides) as ResolvedSettings,
      progress,
      signal,
      startedAt: w.now,
    } as Run)
    return runs.at(-1)!
  }
  const prompt = () => (lines.push('QUESTION'), Promise.resolve('y'))
  const inputs = { request: requestOf({ ...w.desired, expectPlan }) } as Inputs
  await performAfterApproval(inputs, { ci, clusterName: 'prod', setByInvocation: [], prompt, start })
  return { lines, reported: runs.at(-1)!.progress }
}

it('prints each of two plans once, before its question', async () => {
  const { lines } = await deployInTwoParts()
  expect(lines.flatMap((line) => /^(?:plan digest|QUESTION)/.exec(line) ?? [])).toEqual([
    'plan digest',
    'QUESTION',
    'plan digest',
    'QUESTION',
  ])
})

it('reports the results from before the second question, with the second plan', async () => {
  const { lines, reported } = await deployInTwoParts()
  expect(reported).toMatchObject(FIRST_RESULTS)
  expect(`plan digest: ${reported.planDigest}`).toBe(lines.findLast((line) => line.startsWith('plan digest')))
})

it('refuses a wrong expect-plan without asking, and asks about the right one', async () => {
  const [first, second] = (await deployInTwoParts()).lines.flatMap(
    (line) => /^plan digest: (.*)/.exec(line)?.[1] ?? [],
  )
  const lines: string[] = []
  await expect(deployInTwoParts(second, lines)).rejects.toThrow(
    'the plan is not the one that expect-plan names',
  )
  expect(lines).not.toContain('QUESTION')
  // A digest approves only the first part.
  await expect(deployInTwoParts(first, lines)).rejects.toThrow(
    'the next step has changes that are not in the plan',
  )
  expect(lines).toContain('QUESTION')
})
