import { describe, expect, it } from 'vitest'
import { applyStages } from '../../../src/apply/apply-stages.js'
import type { Stage } from '../../../src/plan/stage.js'
import * as w from '../../plan/fixtures.js'
import { ALL, answering, json, type Script, scriptedHosts } from '../scripted-hosts.fixture.js'

const ENABLE = 'set the timer and enable authentication'
const CONFIRM = 'confirm the change of authentication'
const UNDO = 'have the timer disable authentication'
const FORGET = 'remove the authentication rollback timer'

const ENABLING: readonly Stage[] = [
  { kind: 'authentication', items: [{ ...ALL[0]!, isOn: true }] },
  { kind: 'logins', items: ALL },
]

/** The output of a batch of etcdctl calls that all give this answer. */
const batch = (calls: number, { code = 0, stdout = '', stderr = '' } = {}) => ({
  stdout: `etcdctl\t${code}\t${btoa(stdout)}\t${btoa(stderr)}\n`.repeat(calls),
})

const working: Script = ({ what }) =>
  ({ 'test the logins': batch(2, json({ header: {}, enabled: true })), 'disable authentication': batch(1) })[
    what
  ]

const deploy = (scripts: readonly Script[], stages = ENABLING) => {
  const hosts = scriptedHosts([...scripts, working], stages)
  const done = applyStages('deploy', stages, { ...hosts.context, credentials: [] })
  return { ...hosts, done }
}

describe('enabling authentication', () => {
  it('is confirmed only after the logins were tested on every member', async () => {
    const { done, ran, argsOf } = deploy([])
    await done
    expect(ran()).toEqual([
      `1 ${ENABLE}`,
      ...[1, 2, 3].map((host) => `${host} test the logins`),
      `1 ${CONFIRM}`,
    ])
    expect(argsOf(/set the timer/)[0]![1]).toBe(w.cluster.clusterId)
  })

  it.each([
    ['its command fails', answering(new RegExp(ENABLE)), []],
    ['a login fails on one member', answering(/^3 test the logins/, batch(1, { code: 1 })), []],
    ['the timer has already fired', answering(new RegExp(CONFIRM), { code: 21 }), [`1 ${CONFIRM}`]],
  ])('is rolled back if %s', async (_, script, confirmations) => {
    const { done, ran } = deploy([script])
    await expect(done).rejects.toThrow('authentication is off again')
    expect(ran(/authentication/)).toEqual([`1 ${ENABLE}`, ...confirmations, `1 ${UNDO}`])
  })

  it('is rolled back after a cancel', async () => {
    const run = deploy([
      ({ host, what }): undefined => (host === 3 && /logins/.test(what) ? run.cancel() : undefined),
    ])
    await expect(run.done).rejects.toThrow('aborted')
    expect(run.ran().at(-1)).toBe(`1 ${UNDO}`)
  })
})

describe('authentication that an earlier run did not verify', () => {
  const leftOver = (isOutdated: boolean): readonly Stage[] => [
    { kind: 'revert-authentication', items: [{ ...ALL[0]!, isOutdated }] },
  ]
  const timerIsGone = answering(new RegExp(UNDO), { code: 21 })

  it('is disabled through any member if the timer is gone', async () => {
    const { done, ran } = deploy([timerIsGone, answering(/^[12] disable/)], leftOver(false))
    await done
    expect(ran().slice(-2)).toEqual(['3 disable authentication', `1 ${FORGET}`])
  })

  it('keeps its marker if no member can disable it', async () => {
    const refused = answering(/^\d disable/, batch(1, { code: 1, stderr: 'Error: no leader' }))
    const { done, ran } = deploy([timerIsGone, refused], leftOver(false))
    await expect(done).rejects.toThrow('no leader')
    expect(ran(new RegExp(FORGET))).toEqual([])
  })

  it('stays enabled if the marker is outdated', async () => {
    const { done, ran } = deploy([], leftOver(true))
    await done
    expect(ran()).toEqual([`1 ${FORGET}`])
  })
})
