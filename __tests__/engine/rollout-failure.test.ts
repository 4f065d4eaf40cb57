import { describe, expect, it } from 'vitest'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import type { RolloutPolicy, ClusterDriver } from '../../src/engine/driver.js'
import {
  cancelledBefore,
  causeFacts,
  rolloutFailure,
  thenRunAgain,
} from '../../src/engine/rollout-failure.js'
import { createState } from '../../src/engine/state.js'
import { Failure, RETRY, RESUME, retryAfter, advisedRun } from '../../src/failure.js'

const member = (name: string, unconfirmed: boolean, needsChange = true) => ({
  name,
  unconfirmed,
  needsChange,
  isVoter: true,
  version: '3.5.30',
})

const workOn = (...members: readonly ReturnType<typeof member>[]) =>
  createState(
    { members, clusterId: 'abc', minorUpgrade: false },
    {} as RolloutPolicy,
    { now: () => 0, turnMarkers: { unfinished: new Map() } } as unknown as ClusterDriver,
    new AbortController().signal,
    DEFAULT_RULES,
    {},
  )

describe('the error of a stopped rolling change', () => {
  it('does not list a member as untouched if an earlier run left it unconfirmed', () => {
    const work = workOn(member('etcd-1', true), member('etcd-2', false), member('etcd-3', false, false))
    const failure = cancelledBefore(work, 'the rolling restart began')
    expect(failure.result.untouched).toEqual(['etcd-2'])
    expect(failure.message).toMatchInlineSnapshot(
      `"the run was cancelled before the rolling restart began; no member was updated; still unconfirmed from an earlier run: etcd-1; not touched: etcd-2; run again: the next run continues from here."`,
    )
  })

  it('advises running again, or diagnose if a member is slow', () => {
    const work = workOn(member('etcd-1', false))
    expect(cancelledBefore(work, 'it began').facts.nextRun).toEqual({})
    const failure = rolloutFailure(work, { what: 'it failed' })
    expect(failure.facts.nextRun).toEqual({})
    expect(failure.withFacts({ next: 'start sshd' }).facts.nextRun).toBeUndefined()
    expect(rolloutFailure({ ...work, slowMember: 'etcd-1' }, { what: 'it failed' }).facts.nextRun).toEqual(
      advisedRun('diagnose'),
    )
  })

  it('does not list a member as unconfirmed if it was rolled back or is the current member', () => {
    const work = workOn(member('etcd-1', true), member('etcd-2', true))
    work.rolledBackUnconfirmed.push('etcd-1')
    const { facts, result } = rolloutFailure(work, { what: 'it failed', member: 'etcd-2', wasTouched: true })
    expect(facts.state?.match(/etcd-\d/g)).toEqual(['etcd-1'])
    expect(facts.state).toMatchInlineSnapshot(
      `"no member was updated; rolled back because an earlier run left it unconfirmed: etcd-1"`,
    )
    expect(result.untouched).toEqual([])
  })

  it('lists the finished members, with wording that fits the kind of change', () => {
    const messages = (['roll', 'renew', 'defragment'] as const).flatMap((act) =>
      [[], ['etcd-1']].map((rolled) => {
        const work = workOn(member('etcd-1', false), member('etcd-2', false))
        work.finishedMembers.push(...rolled)
        return rolloutFailure(
          { ...work, task: { ...work.task, ...(act === 'roll' ? {} : { kind: act }) } },
          { what: 'WHAT', state: 'STATE' },
        ).message
      }),
    )
    expect(messages).toMatchInlineSnapshot(`
  [
    "WHAT; STATE; no member was updated; not touched: etcd-1, etcd-2; fix this problem and run again: the next run continues from here.",
    "WHAT; STATE; updated and confirmed: etcd-1; not touched: etcd-2; fix this problem and run again: the next run continues from here.",
    "WHAT; STATE; no certificate was replaced; not touched: etcd-1, etcd-2; fix this problem and run again: the next run continues from here.",
    "WHAT; STATE; renewed and confirmed: etcd-1; not touched: etcd-2; fix this problem and run again: the next run continues from here.",
    "WHAT; STATE; no member was defragmented; not touched: etcd-1, etcd-2; fix this problem and run again: the next run continues from here.",
    "WHAT; STATE; defragmented and healthy: etcd-1; not touched: etcd-2; fix this problem and run again: the next run continues from here.",
  ]
`)
  })
})

it.each([{ next: 'free some space' }, retryAfter('free some space'), RETRY, RESUME])(
  'an error says "run again" exactly once if its advice is $next',
  (step) => {
    expect(thenRunAgain(step).next.split('run again')).toHaveLength(2)
    expect(thenRunAgain(step).nextRun).toEqual({})
  },
)

it.each([advisedRun('plan'), null])(
  'a wrapping error keeps the next run (%j) that the underlying error advises',
  (nextRun) => {
    expect(
      causeFacts(new Failure({ what: 'failed', why: 'a reason', next: 'fix it', nextRun })).nextRun,
    ).toBe(nextRun)
  },
)
