/** What the stages and the engine get from the run: its limits, hooks, write probe and cancellation. */
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { Decrypter, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { describe, expect, it, vi } from 'vitest'
import * as driver from '../../src/apply/ssh-driver.js'
import type { Desired } from '../../src/cluster/desired.js'
import { withLayouts } from '../../src/cluster/request.js'
import type { RolloutTask } from '../../src/engine/driver.js'
import type { Engine } from '../../src/engine/engine.js'
import { NOTHING_CHANGED } from '../../src/failure.js'
import * as connect from '../../src/run/context/connect-write-probe.js'
import { createApplyContext } from '../../src/run/context/context.js'
import { locatedByInputs, locksToTake } from '../../src/run/locate/sites.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { changed } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { rollPlan } from '../report/samples.js'
import { expecting, fakeCluster } from './operation.fixture.js'

const FIRST = w.members[0]!
const GAP = { longestMs: 900, from: 0, failed: 2 }
const TASK = {
  clusterId: 'c1',
  members: w.names.map((name) => ({ name, isVoter: true, version: '', needsChange: true })),
} as unknown as RolloutTask

const contextFor = (change: Partial<Desired> = {}) => {
  const cluster = fakeCluster(changed({}))
  const run = cluster.start(change)
  const probe = {
    stop: vi.fn<() => Promise<void>>(() => Promise.resolve()),
    gap: () => GAP,
    gapSincePreparation: () => GAP,
    ignoredMs: () => 0,
    takeTurnGap: () => 0,
  }
  const connectProbe = vi.spyOn(connect, 'connectWriteProbe').mockResolvedValue(probe as never)
  const sitesAt = (target: string) =>
    locatedByInputs(
      withLayouts(run.desired),
      w.names.map((member) => ({ member, target }) as HostSession),
    ).sites
  const context = createApplyContext(run, rollPlan, {
    observed: cluster.observed,
    sites: sitesAt('cancellable'),
    cleanupSites: sitesAt('for cleanup'),
    rolledBack: [],
    unchangedState: NOTHING_CHANGED,
  })
  /** Returns the arguments with which an engine is called. */
  const startEngine = (task = TASK) =>
    context.runEngine(task, (...args: Parameters<Engine<unknown>>) => Promise.resolve(args))
  return { cluster, run, context, probe, connectProbe, startEngine }
}

const rolling = (roll: Partial<Desired['roll']>) => ({ roll: { ...w.desired.roll, ...roll } })

describe('the engine', () => {
  it.each([true, false])("gets the run's limits and signal (allow-downtime: %s)", async (allowDowntime) => {
    const roll = rolling({ allowDowntime, soakMs: 7, maxWriteGapMs: 8, beforeMember: 'true' })
    const { run, startEngine } = contextFor({ ...roll, ...expecting({ timeoutMs: 9 }) })
    const [, policy, , signal] = await startEngine()
    expect(policy).toMatchObject({ allowDowntime, soakMs: 7, maxWriteGapMs: 8, timeoutMs: 9 })
    expect(policy).toMatchObject({ hasBeforeHook: true, hasAfterHook: false })
    expect(signal).toBe(run.signal)
  })

  it('works over the sessions that survive a cancel, so that it can roll back', async () => {
    const create = vi.spyOn(driver, 'sshDriver')
    await contextFor().startEngine()
    expect(create.mock.lastCall![0].sites.map(({ target }) => target)).toEqual(Array(3).fill('for cleanup'))
  })

  it('learns which members this run has already rolled back', async () => {
    const { context, startEngine } = contextFor()
    context.record.rolledBack([FIRST.name])
    expect((await startEngine())[0].rolledBack).toEqual([FIRST.name])
  })

  it('sees the gap of the write probe, which is stopped even if the engine fails', async () => {
    const { run, context, probe } = contextFor()
    const create = vi.spyOn(driver, 'sshDriver')
    await expect(context.runEngine(TASK, () => Promise.reject(new Error('no')))).rejects.toThrow('no')
    expect(create.mock.lastCall![0].writeGap?.()).toBe(GAP)
    expect(probe.stop).toHaveBeenCalledOnce()
    expect(run.progress.writeGap).toMatchObject({ longestMs: 900, failed: 2 })
  })

  it.each([
    ['canary is false', rolling({ canary: false }), TASK],
    ['a database is near its quota', {}, { ...TASK, membersNearQuota: [FIRST.name] }],
  ])('gets no write probe if %s', async (_, change, task) => {
    const { connectProbe, startEngine } = contextFor(change)
    await startEngine(task)
    expect(connectProbe).not.toHaveBeenCalled()
  })
})

describe.each(['before', 'after'] as const)('the hook %s-member', (when) => {
  const failing = rolling({ beforeMember: 'echo before; exit 1', afterMember: 'echo after; exit 1' })

  it('fails a turn of the engine and a restore if it fails', async () => {
    const { context, startEngine } = contextFor(failing)
    const create = vi.spyOn(driver, 'sshDriver')
    await startEngine()
    const error = `the hook ${when}-member failed: it ended with exit status 1: ${when}`
    await expect(create.mock.lastCall![0].runHook(when, FIRST)).rejects.toThrow(error)
    await expect(context.restoreHook(when, FIRST)).rejects.toThrow(error)
  })

  it('does not start after a cancel', async () => {
    const { cluster, context } = contextFor(failing)
    cluster.controller.abort(new Error('cancelled'))
    await expect(context.restoreHook(when, FIRST)).rejects.toThrow('cancelled')
  })
})

it('a stage that changes a host marks the run as changed', () => {
  const { run, context } = contextFor()
  context.markChanged(rollPlan.stages[0]!)
  expect(run.progress).toMatchObject({ changed: true, begunStages: [rollPlan.stages[0]] })
})

it("a snapshot's copy is encrypted for the recipients in snapshot-encrypt-to", async () => {
  const identity = await generateX25519Identity()
  const encryptTo = [await identityToRecipient(identity)]
  const { context } = contextFor({ snapshot: { ...w.desired.snapshot, encryptTo } })
  const decrypter = new Decrypter()
  decrypter.addIdentity(identity)
  const sealed = await context.encrypt(Readable.toWeb(Readable.from([Buffer.from('keys')])))
  expect(await text(await decrypter.decrypt(sealed))).toBe('keys')
})

it('a member that moves to another service is locked under both names', () => {
  const [site] = locatedByInputs(w.desired, [{ member: FIRST.name } as HostSession]).sites
  const sites = [{ ...site!, discovery: { serviceName: 'etcd-old' } as never }]
  const locksOf = (desired: Desired) => locksToTake({ desired, sites }).map(({ serviceName }) => serviceName)
  expect(locksOf(w.desired)).toEqual(['etcd-old'])
  expect(locksOf({ ...w.desired, migrateLayout: true })).toEqual(['etcd-old', 'etcd'])
})
