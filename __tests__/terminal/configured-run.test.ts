/** Runs the CLI for a cluster of the cluster file, where changes need an approval at the terminal. */
import { afterEach, expect, it, vi } from 'vitest'
import { Failure } from '../../src/failure.js'
import type { Stage } from '../../src/plan/stage.js'
import * as deploy from '../../src/run/deploy/deploy.js'
import type { Run } from '../../src/run/run.js'
import * as question from '../../src/terminal/question.js'
import { asVariables, runMain } from '../main.fixture.js'
import { homeWith } from './home.js'

afterEach(() => void vi.restoreAllMocks())

const [SHOWN, GIVEN] = ['a'.repeat(64), 'b'.repeat(64)]
const ID = 'cdf818194e3a8c32'
const items = [{ member: 'm1', reason: '', deletes: ['old.db'], paths: ['member.old'] }]

interface Setting {
  readonly kind?: string
  readonly needsConfirm?: string
  readonly openEnd?: string
  readonly apply?: (progress: Run['progress']) => void
}

/** Returns the questions, and the inputs of each run that was allowed to change hosts. */
const runAtTerminal = async (
  line: string,
  answer: string | Error | undefined,
  { kind = 'start', needsConfirm, openEnd, apply }: Setting = {},
) => {
  const questions: string[] = []
  const prompt = (text: string): Promise<string> => {
    questions.push(text)
    return typeof answer === 'string' ? Promise.resolve(answer) : Promise.reject(answer!)
  }
  const operation = ({ desired, progress }: Run): void => {
    if (desired.mode !== 'plan') return apply?.(progress)
    progress.plan = { kind: 'ready', summary: 'do it', stages: [{ kind, items } as Stage], needsConfirm }
    if (openEnd) progress.plan = { ...progress.plan, openEnd }
    progress.planDigest = SHOWN
  }
  vi.spyOn(question, 'processPrompt').mockReturnValue(answer === undefined ? undefined : prompt)
  vi.spyOn(deploy, 'planOrFinishDeploy').mockImplementation((run) => {
    operation(run)
    return Promise.resolve(false)
  })
  const config = homeWith({}).put('etcd.yml', 'clusters: { staging: { hosts: 192.168.1.1 } }')
  const [name = '', ...flags] = line.split(' ')
  const args = [name, 'staging', `--config=${config}`, ...flags]
  const { runs, ...result } = await runMain({ args, env: asVariables({ hosts: '' }), operation })
  const applied = runs.map(({ desired }) => desired).filter(({ mode }) => mode === 'do')
  return { ...result, questions, applied }
}

const CHANGES = ['deploy', 'defrag', 'restart', 'reboot', 'restore --restore-from=latest']

it.each(CHANGES)('%s applies only the plan that was shown and approved', async (line) => {
  const { applied, questions, log } = await runAtTerminal(line, 'y')
  expect(applied, log).toMatchObject([{ expectPlan: SHOWN }])
  expect(questions).toHaveLength(1)
})

it.each([
  ['the answer is no', 'n', 'the answer was no'],
  ['the question is cancelled', new Failure({ what: 'closed' }), 'the question was cancelled'],
  ['there is no terminal', undefined, 'there is no terminal'],
])('a deploy changes nothing if %s', async (_, answer, why) => {
  const { applied, exitCode, log } = await runAtTerminal('deploy', answer)
  expect([applied, exitCode]).toEqual([[], 1])
  expect(log).toContain(why)
})

it.each([
  ['the plan that was shown was complete', '', true],
  ['nothing was changed yet', 'the rest is unknown', false],
])('a deploy whose work has changed fails without a second question if %s', async (_, openEnd, changed) => {
  let attempts = 0
  const apply: Setting['apply'] = (progress) => {
    progress.changed = changed
    if (++attempts === 1) throw new Failure({ what: 'the digest differs', kinds: ['plan-not-approved'] })
  }
  const { questions, log } = await runAtTerminal('deploy', 'y', { openEnd, apply })
  expect(questions).toHaveLength(1)
  expect(log).toContain('the required change is not in the plan that was shown')
})

it('an approval does not replace the digest of --expect-plan', async () => {
  const { applied } = await runAtTerminal(`deploy --expect-plan=${GIVEN}`, 'y')
  expect(applied).toMatchObject([{ expectPlan: GIVEN }])
})

it('a plan without work needs no approval, but the run is still bound to it', async () => {
  const { applied } = await runAtTerminal('defrag', undefined, { kind: 'verify' })
  expect(applied).toMatchObject([{ expectPlan: SHOWN }])
})

it.each(['deploy --yes', 'health', 'backup'])('%s asks no question', async (line) => {
  const { applied, questions } = await runAtTerminal(line, 'n')
  expect([applied.length, questions]).toEqual([1, []])
})

it.each([
  ['--snapshot-keep=1', 'snapshot'],
  ['--remove-old-data=1d', 'remove-old-data'],
])('a backup with %s deletes nothing without approval', async (flag, kind) => {
  const { applied, questions, log } = await runAtTerminal(`backup ${flag}`, 'n', { kind })
  expect([applied, questions.length], log).toEqual([[], 1])
})

it.each([
  ['destroy', 'destroy'],
  ['restore --restore-from=latest', 'restore'],
])('%s takes confirm from the typed cluster ID, and not from a yes', async (line, request) => {
  const typed = await runAtTerminal(line, ID, { needsConfirm: ID })
  expect(typed.applied).toMatchObject([{ [request]: { confirm: ID } }])
  expect((await runAtTerminal(line, 'y', { needsConfirm: ID })).applied).toEqual([])
})

it('destroy keeps a --confirm for another cluster, so that the run refuses it', async () => {
  const { applied } = await runAtTerminal('destroy --confirm=c0ffee', 'y', { needsConfirm: ID })
  expect(applied).toMatchObject([{ destroy: { confirm: 'c0ffee' } }])
})

it('destroy --yes still needs --confirm', async () => {
  expect(await runAtTerminal('destroy --yes', 'y')).toMatchObject({ applied: [], exitCode: 2 })
})

it.each([
  [['YES'], true],
  [[''], false],
  [['yeah', 'no'], false],
  [['sure', 'y'], true],
])('the answers %j to a yes-or-no question approve: %s', async (answers, expected) => {
  const left = [...answers]
  expect(await question.askYesOrNo(() => Promise.resolve(left.shift()!), 'Go on?')).toBe(expected)
})
