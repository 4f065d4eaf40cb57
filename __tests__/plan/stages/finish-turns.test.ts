import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { TurnMarker } from '../../../src/cluster/roll/turn.js'
import { planRun } from '../../../src/plan/make-plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { recordedTurns } from '../../../src/plan/state/unfinished-turns.js'
import { planDigest } from '../../../src/plan/steps/digest.js'
import { predictObservedAfter } from '../../../src/plan/steps/forecast.js'
import { withHostNotices } from '../../../src/plan/warnings/host-notices.js'
import { readyOf } from '../acts.js'
import { changed, cluster, unit } from '../change/fixtures.js'
import * as w from '../fixtures.js'

const [, two, three] = w.names as [string, string, string]
const HOOKS: Desired = { ...w.desired, roll: { ...w.desired.roll, beforeMember: 'out', afterMember: 'in' } }
const DRAINED: TurnMarker = {
  member: two,
  act: 'roll',
  needsSoak: false,
  needsHook: true,
  mayBeDrained: true,
}
const outdated = unit('Restart=always', 'Restart=no')

/** The second host has the marker file. */
const withMarker = (observed: Observed, more: Partial<TurnMarker> = {}): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host) =>
    host.member === two ? { ...host, unfinishedTurns: [{ ...DRAINED, ...more }] } : host,
  ),
  boots: w.names.map((member) => ({
    member,
    bootId: member,
    isShuttingDown: false,
    missing: [],
    need: { answer: 'no', reason: '' },
    fleeting: [],
    services: [],
  })),
})

const planned = (asked: Desired, observed: Observed) => {
  const { plan, target } = planRun(asked, observed, { now: w.now })
  const ready = readyOf(withHostNotices(plan, asked, observed))
  return {
    ...ready,
    finished: membersIn(ready.stages, 'finish-turns'),
    digest: planDigest(plan, target, { runDesired: asked, hosts: observed.hosts }),
    turnWarnings: ready.warnings?.filter((warning) => warning.includes('after-member')) ?? [],
  }
}

describe("a member's pending after-member hook or soak time from an interrupted run", () => {
  it('is finished before the remaining members are restarted', () => {
    const { stages, finished, turnWarnings } = planned(
      HOOKS,
      withMarker(changed({ 0: outdated, 2: outdated })),
    )
    expect(stages.map(({ kind }) => kind)).toEqual(['finish-turns', 'staging', 'roll', 'verify'])
    expect(finished).toEqual([two])
    expect(turnWarnings).toMatchInlineSnapshot(`
      [
        "etcd-10.0.0.2 may still be drained, because after-member has not succeeded for it; no other healthy member is changed until that hook succeeds",
      ]
    `)
  })

  it.each<[string, Partial<Desired>]>([
    ['deploy', {}],
    ['defrag', { operation: 'defrag' }],
    ['reboot', { operation: 'reboot', reboot: { when: 'needed', timeoutMs: 900_000 } }],
  ])('is finished by a %s that has nothing else to do', (_, more) => {
    const asked = { ...w.desired, ...more, roll: { ...w.desired.roll, afterMember: 'in' } }
    const { stages, summary } = planned(asked, withMarker(changed({})))
    expect(stages.map(({ kind }) => kind)).toEqual(['finish-turns', 'verify'])
    expect(summary).toMatch(/^finish .*an earlier run/)
  })

  it('is repeated instead if its member is restarted anyway, so that a rollback needs no passing hook', () => {
    const { stages, finished, turnWarnings } = planned(HOOKS, withMarker(changed({ 1: outdated })))
    expect([finished, membersIn(stages, 'roll')]).toEqual([[], [two]])
    expect(turnWarnings).toEqual([expect.stringContaining(`${two} may still be drained`)])
  })

  it('is not planned again for the later steps of the run', () => {
    const observed = { ...withMarker(changed({})), cluster }
    const forecast = predictObservedAfter(observed, { ...planned(HOOKS, observed), target: HOOKS })
    expect(planned(HOOKS, forecast).stages).toEqual([])
  })

  it.each([
    ['nothing', changed({})],
    ['a restart', changed({ 2: outdated })],
  ])('does not invalidate the approval of a plan for %s that was made without hooks', (_, observed) => {
    expect(planned(HOOKS, withMarker(observed)).digest).toBe(planned(w.desired, withMarker(observed)).digest)
  })
})

describe('a run without after-member, following an interrupted run with hooks,', () => {
  it('only warns about a member that before-member has drained', () => {
    const { stages, turnWarnings } = planned(w.desired, withMarker(changed({})))
    expect(stages).toEqual([])
    expect(turnWarnings).toMatchInlineSnapshot(`
      [
        "etcd-10.0.0.2 may still be drained, because after-member has not succeeded for it; this run has no after-member, so run again with that hook, or with the command true as after-member if the member is back in service",
      ]
    `)
  })

  it('completes the soak time of a drained member', () => {
    expect(planned(w.desired, withMarker(changed({}), { needsSoak: true })).finished).toEqual([two])
  })

  it('finishes, with a warning, the step of a member that was never drained', () => {
    const { finished, turnWarnings } = planned(w.desired, withMarker(changed({}), { mayBeDrained: false }))
    expect(finished).toEqual([two])
    expect(turnWarnings).toMatchInlineSnapshot(`
      [
        "after-member has not succeeded for etcd-10.0.0.2; this run has no after-member, so it ends that turn without the hook",
      ]
    `)
  })
})

describe('an unfinished member removal that is recorded on another host', () => {
  const removal = (member: string, id: string): Observed =>
    withMarker(changed({}), { member, act: 'remove', removal: { id, endpoint: 'https://10.0.0.9:2379' } })

  it('is finished although the member has left', () => {
    expect(planned(HOOKS, removal('etcd-9', 'dead')).finished).toEqual(['etcd-9'])
    expect(recordedTurns(removal('etcd-9', 'dead'))).toMatchObject([{ act: 'remove', host: two }])
  })

  it('is not reported to the hook as a removal if the member was never removed', () => {
    const observed = removal(three, w.cluster.members[2]!.id)
    expect(planned(HOOKS, observed).finished).toEqual([three])
    expect(recordedTurns(observed)).toMatchObject([{ member: three, act: 'roll' }])
  })
})
