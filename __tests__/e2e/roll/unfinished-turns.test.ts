import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { cancel, start } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { OLD } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'

const NEXT_MINOR = '3.5.16'

type Texts = Readonly<Record<string, string>>

let cluster: RunningCluster
let tempDir: string
/** The members in the order of their turns. */
let order: readonly string[]

/** Returns hooks that log their calls. `before` and `after` are shell lines that follow. */
const hooks = ({ before = '', after = '' } = {}): Texts => {
  const log = (when: string): string =>
    `echo ${when} $ETCD_DEPLOY_MEMBER $ETCD_DEPLOY_STEP $ETCD_DEPLOY_VERSION >>${tempDir}/calls`
  return { 'before-member': `${log('before')}\n${before}`, 'after-member': `${log('after')}\n${after}` }
}

/** Returns the calls of hooks since the last time. */
const takeCalls = async (): Promise<readonly string[]> => {
  const text = await readFile(join(tempDir, 'calls'), 'utf8')
  await writeFile(join(tempDir, 'calls'), '')
  return text.split('\n').filter(Boolean)
}

const turnsOf = (members: readonly string[], version = OLD): readonly string[] =>
  members.flatMap((member) => ['before', 'after'].map((when) => `${when} ${member} roll ${version}`))

const flag = (count: number): Texts => ({ 'etcd-args': `--snapshot-count=${count}`, soak: '1s' })

const markerFiles = async (): Promise<readonly string[]> =>
  (await cluster.onAll('ls /var/lib/etcd-deploy/etcd | grep ^turn; true')).filter(Boolean)

describe('a member whose update an earlier run left unfinished', () => {
  shareUntilFailure(async () => {
    cluster = await runningCluster(3, OLD)
    tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-turns-'))
    return async () => {
      await cluster.leave()
      await rm(tempDir, { recursive: true, force: true })
    }
  })

  beforeEach(async () => {
    const leader = await cluster.leaderNow()
    order = [...cluster.hosts.filter((host) => host !== leader), leader].map((host) => cluster.name(host))
    await writeFile(join(tempDir, 'calls'), '')
  })

  test('blocks the other members until its after-member hook succeeds, even if the approved plan was made without hooks', async () => {
    const [first, ...rest] = order
    const failing = { ...flag(50_001), ...hooks({ after: 'false' }) }
    const { state } = reportOf(failed(await cluster.go(OLD, failing))).failed!
    expect(state).toContain(`${first} may still be drained`)
    const starts = await cluster.starts()
    failed(await cluster.go(OLD, failing))
    expect(await cluster.starts()).toEqual(starts)
    expect(await takeCalls()).toEqual([...turnsOf([first!]), `after ${first} roll ${OLD}`])

    const planned = await cluster.go(OLD, { ...flag(50_001), operation: 'plan' })
    expect(planned.log).toContain(`${first} may still be drained`)
    const approved = { 'expect-plan': planned.outputs['plan-digest']! }
    passed(await cluster.go(OLD, { ...flag(50_001), ...hooks(), ...approved }))
    expect(await takeCalls()).toEqual([`after ${first} roll ${OLD}`, ...turnsOf(rest)])
    expect(await markerFiles()).toEqual([])
  })

  test('is remembered through a run without hooks, and gets its hooks from a later defrag', async () => {
    const starts = await cluster.starts()
    const killed = await cluster.go(OLD, { ...flag(50_002), ...hooks({ before: 'kill -KILL $PPID' }) })
    expect(killed.signal).toBe('SIGKILL')
    const defrag = { operation: 'defrag', soak: '1s' }
    const withoutHooks = await cluster.go('', defrag)
    passed(withoutHooks)
    expect(withoutHooks.log).toContain(`${order[0]} may still be drained`)
    passed(await cluster.go('', { ...defrag, ...hooks() }))
    expect(await takeCalls()).toEqual(turnsOf([order[0]!]))
    expect(await cluster.starts()).toEqual(starts)
    expect(await markerFiles()).toEqual([])
  })

  test('is rolled back if the run was cancelled during the soak period, and is updated again by the next run', async () => {
    const inputs = await cluster.inputs(OLD, { ...flag(50_003), ...hooks(), soak: '60s' })
    const started = await start(inputs, cluster.options)
    await started.sees(`${order[0]}: checking that it stays healthy`)
    const cancelled = await cancel(started)
    expect(reportOf(cancelled).roll, shownLog(cancelled)).toMatchObject({ rolled: [], reverted: order[0] })
    expect(cancelled.outputs['failure']).toContain(`${order[0]} may still be drained`)
    expect(await takeCalls()).toEqual([`before ${order[0]} roll ${OLD}`])
    passed(await cluster.go(OLD, { ...flag(50_003), ...hooks() }))
    expect(await takeCalls()).toEqual(turnsOf(order))
  })

  test('gets its soak period from the next run, without a restart, if it was the last one of a minor upgrade', async () => {
    const last = order[2]!
    const inputs = flag(50_003)
    failed(await cluster.go(NEXT_MINOR, { ...inputs, 'before-member': `[ $ETCD_DEPLOY_MEMBER != ${last} ]` }))
    const started = await start(await cluster.inputs(NEXT_MINOR, { ...inputs, soak: '10s' }), cluster.options)
    await vi.waitFor(async () => expect(await markerFiles()).toEqual(['turn']), {
      timeout: 120_000,
      interval: 500,
    })
    started.signal('SIGKILL')
    await started.done

    const starts = await cluster.starts()
    const next = await cluster.go(NEXT_MINOR, inputs)
    passed(next)
    expect(next.log).toContain(`the soak of ${last} is unfinished`)
    expect(await cluster.starts()).toEqual(starts)
    expect(await markerFiles()).toEqual([])
  })

  test('gets its after-member hook even if it was removed and its host is no longer listed', async () => {
    passed(await cluster.go(NEXT_MINOR, flag(50_003)))
    const hosts = cluster.addresses.slice(0, 2).join('\n')
    const smaller = { ...flag(50_003), hosts, 'allow-even-members': 'true', 'allow-downtime': 'true' }
    const leaving = { ...smaller, hosts: `${hosts}\n${cluster.addresses[2]} leave` }
    failed(await cluster.go(NEXT_MINOR, { ...leaving, ...hooks({ after: 'false' }) }))
    await takeCalls()
    passed(await cluster.go(NEXT_MINOR, { ...smaller, ...hooks() }))
    expect(await takeCalls()).toEqual([`after ${cluster.name(3)} remove`])
    expect(await markerFiles()).toEqual([])
  })
})
