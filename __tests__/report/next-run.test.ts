import { expect, it } from 'vitest'
import { DIVERGED_STEP } from '../../src/cluster/status/divergence.js'
import {
  type AdvisedRun,
  Failure,
  failureFacts,
  FIX_LISTED_PROBLEMS,
  type FailureFacts,
  RETRY,
  retryWithOtherInputs,
  advisedRun,
} from '../../src/failure.js'
import { commandFailure, type FailuresByExitCode } from '../../src/host/run-script.js'
import { advisedRunOf } from '../../src/report/next-run.js'
import { errorParts } from '../../src/report/problems.js'
import { Cancelled } from '../../src/run/ending/cancel.js'
import type { CommandResult, HostSession } from '../../src/ssh/host-session.js'
import { combineHostFailures } from '../../src/ssh/session.js'

const onHost = (code: number, stderr: string, known?: FailuresByExitCode): Failure =>
  commandFailure({ member: 'n1' } as HostSession, 'failed', { code, stderr } as CommandResult, known)

const FULL = 'No space left on device'
const failure = (facts: Partial<FailureFacts>): Failure => new Failure({ what: 'failed', ...facts })

it.each<[string, Failure, AdvisedRun | undefined]>([
  ['a cancelled run', new Cancelled(), {}],
  ['a full disk', onHost(1, FULL), {}],
  ['a full disk with a new state', onHost(1, FULL).withFacts({ state: 'unchanged' }), {}],
  ['a full disk with replaced advice', onHost(1, FULL).withFacts({ next: 'start sshd' }), undefined],
  ['an exit code with its own advice', onHost(21, FULL, { 21: { next: 'move it away' } }), undefined],
  ['an unsafe directory', onHost(29, 'others can write'), { set: { operation: 'plan' } }],
  ['a rejected token', onHost(1, 'etcdserver: invalid auth token'), {}],
  ['a missing login', onHost(1, 'etcdserver: user name is empty'), undefined],
  ['a change of inputs', failure(retryWithOtherInputs('set version to 3.5.30')), undefined],
  ['members with different data', failure(DIVERGED_STEP), undefined],
  ['a list of problems', failure({ next: FIX_LISTED_PROBLEMS }), undefined],
  ['a sentence without data', failure({ next: 'run the restore operation, then run again' }), undefined],
  [
    'a refusal with advice',
    failure({ ...RETRY, advice: [advisedRun('plan')] }),
    { set: { operation: 'plan' } },
  ],
])('an error suggests the right command to run next, or none, for %s', (_, error, run) => {
  expect(advisedRunOf(errorParts(error, String))).toEqual(run)
})

it("an error that combines several hosts keeps each host's own suggested command", () => {
  const { items } = errorParts(combineHostFailures([onHost(1, FULL), onHost(1, 'other')], 3), String)
  expect(items.map(advisedRunOf)).toEqual([{}, undefined])
})

it('the reported fields of an error include the next step as text, but not its internal data', () => {
  expect(Object.keys(failureFacts(onHost(1, FULL))).filter((key) => /next|fix/.test(key))).toEqual(['next'])
})
