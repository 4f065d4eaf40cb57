import { expect, it } from 'vitest'
import type { Operation } from '../../src/cluster/operations.js'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { Failure, type FailureFacts, failureFacts, RESUME, advisedRun } from '../../src/failure.js'
import { collectInputTexts } from '../../src/inputs/source.js'
import { PLAN_NOT_APPROVED, planAgainAdvice } from '../../src/plan/blocked.js'
import type { Stage, StageKind } from '../../src/plan/stage.js'
import { layOutError } from '../../src/report/error-layout.js'
import { adviseAfterApprovedRun } from '../../src/run/ending/outdated-approval.js'
import type { Progress } from '../../src/run/run.js'
import { commandBuilder } from '../../src/terminal/next-command.js'

type Work = Pick<Progress, 'begunStages' | 'roll'>

const begun = (...kinds: StageKind[]): Work => ({
  begunStages: kinds.map((kind) => ({ kind, items: [{ member: 'a' }, { member: 'b' }] }) as unknown as Stage),
})
const ROLL = begun('snapshot', 'staging', 'roll')
const FIRST_UPDATED: Work = { ...ROLL, roll: { rolled: ['a'], reverted: undefined, untouched: ['b'] } }
const FIRST_ROLLED_BACK: Work = { ...ROLL, roll: { rolled: [], reverted: 'a', untouched: ['b'] } }

const failedRun = (operation: Operation, work: Work, facts: Partial<FailureFacts> = RESUME) => {
  const commandLine = parseProgramArguments([operation, 'prod', '--expect-plan', 'ab'])
  const readFile = (): string => 'clusters: { prod: { hosts: 127.0.0.1 } }'
  const source = collectInputTexts({ env: {}, commandLine, plugin: false, readFile, where: 'ci' })
  const redact = (text: string): string => text
  const { failure, commandFor } = adviseAfterApprovedRun(operation, work, {
    failure: new Failure({ what: 'after-member failed', ...facts }),
    commandFor: commandBuilder({ flags: commandLine.flags, source, env: {}, redact }),
  })
  return {
    ...failureFacts(failure),
    command: /etcd-deploy .*/.exec(layOutError(failure, redact, commandFor))?.[0],
  }
}

it.each<[string, Operation, Work, string]>([
  ['a member was updated', 'deploy', FIRST_UPDATED, 'plan'],
  [
    'a member was added before a rollback',
    'deploy',
    { ...FIRST_ROLLED_BACK, ...begun('join', 'roll') },
    'plan',
  ],
  ['a restart has begun', 'restart', begun('restart'), 'plan-restart'],
  ['a defragmentation has begun', 'defrag', begun('defragment'), 'plan-defrag'],
])('a failed run with expect-plan advises a new plan after %s', (_, operation, work, plan) => {
  const { next, command } = failedRun(operation, work)
  expect(next).toContain(`needs a new expect-plan: run the ${plan} operation`)
  expect(command).toBe(`etcd-deploy ${plan} prod`)
})

it.each<[string, Operation, Work]>([
  ['a cancel before any change', 'deploy', {}],
  ['a failed upload', 'deploy', begun('snapshot', 'staging')],
  [
    'a cancel before the first restart',
    'deploy',
    { ...ROLL, roll: { rolled: [], reverted: undefined, untouched: ['a', 'b'] } },
  ],
  ['a rollback of the first member', 'deploy', FIRST_ROLLED_BACK],
  ['an interrupted restore', 'restore', begun('restore-set-aside')],
])('a failed run advises a retry with the same expect-plan digest after %s', (_, operation, work) => {
  expect(failedRun(operation, work)).toMatchObject({
    next: RESUME.next,
    command: `etcd-deploy ${operation} prod --expect-plan ab`,
  })
})

it('the plan command that a failed run with expect-plan suggests includes the advised inputs', () => {
  expect(failedRun('deploy', FIRST_UPDATED, { advice: [{ set: { prune: 'true' } }] })).toMatchObject({
    advice: [advisedRun('plan', { prune: 'true' })],
    command: 'etcd-deploy plan prod --prune',
  })
})

it('a failed run with expect-plan suggests no plan command if its error asks for another command, or for none', () => {
  const commandOf = (nextRun: FailureFacts['nextRun']) =>
    failedRun('deploy', FIRST_UPDATED, { next: 'check it', nextRun }).command
  expect(commandOf(advisedRun('diagnose'))).toBe('etcd-deploy diagnose prod')
  expect(commandOf(null)).toBeUndefined()
})

it('a failed run with expect-plan does not advise a new plan twice', () => {
  const again = planAgainAdvice('deploy')
  expect(failedRun('deploy', FIRST_UPDATED, { ...again, kinds: [PLAN_NOT_APPROVED] }).next).toBe(again.next)
})

it.each<[string, Work, Partial<FailureFacts>]>([
  ['the digest was refused', {}, { ...planAgainAdvice('deploy'), kinds: [PLAN_NOT_APPROVED] }],
  ['a member was updated', FIRST_UPDATED, RESUME],
])('expect-plan: pull-request advises a new pull request after %s', (_, work, facts) => {
  const ending = { failure: new Failure({ what: 'it failed', ...facts }), commandFor: undefined }
  const { next } = failureFacts(adviseAfterApprovedRun('deploy', work, ending, true).failure)
  expect(next).toContain('open a pull request')
  expect(next).not.toContain('plan-digest')
})
