/**
 * Runs an operation with its real planner, locks and checks. Stand-ins replace what needs a host: the SSH
 * sessions, the observations and the executors of stages.
 */
import { setMaxListeners } from 'node:events'
import { tmpdir } from 'node:os'
import { onTestFinished, vi } from 'vitest'
import * as stages from '../../src/apply/apply-stages.js'
import type { StageContext, VerifyingContext } from '../../src/apply/context.js'
import type { Desired } from '../../src/cluster/desired.js'
import type { EtcdCandidate } from '../../src/cluster/observed-host.js'
import type { Observed } from '../../src/cluster/observed.js'
import { withLayouts } from '../../src/cluster/request.js'
import { Failure } from '../../src/failure.js'
import * as history from '../../src/host/start-history.js'
import type { Inputs } from '../../src/inputs/read.js'
import { type Message, renderMessage } from '../../src/message.js'
import * as data from '../../src/observe/data.js'
import * as probe from '../../src/observe/health/probe.js'
import * as observer from '../../src/observe/observe.js'
import type { Stage } from '../../src/plan/stage.js'
import * as readLatency from '../../src/run/health/read-latency.js'
import * as forChanges from '../../src/run/locate/for-changes.js'
import * as forQueries from '../../src/run/locate/for-queries.js'
import { locatedByInputs, makeSites } from '../../src/run/locate/sites.js'
import { performOperation } from '../../src/run/operations.js'
import * as release from '../../src/run/release-archive.js'
import { newRun, type Run } from '../../src/run/run.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import * as ssh from '../../src/ssh/session.js'
import { good } from '../cluster/answers.fixture.js'
import { SAME_HASHES } from '../health/readings.fixture.js'
import * as w from '../plan/fixtures.js'
import { requestOf } from '../request.fixture.js'
import { healthRun } from './health-run.fixture.js'

/** A digest that no plan has. */
export const STALE = 'f'.repeat(64)
/** The third member has other data than the first two. */
export const DIVERGED = {
  divergence: {
    shownBy: 'hashes',
    sides: [w.names.slice(0, 2), w.names.slice(2)].map((members) => ({ members, holds: 'a hash' })),
  },
} as const
export const ALL_LOCKS = w.names.map((name) => `${name} etcd`)

const base = healthRun({ operation: 'deploy', 'ca-cert': w.testCa.certPem, 'ca-key': w.testCa.keyPem })

export interface Applied {
  readonly kinds: readonly Stage['kind'][]
  readonly stages: readonly Stage[]
  readonly context: StageContext
  /** The locks that were held at that time, as `MEMBER SERVICE`. */
  readonly locks: readonly string[]
}

export const fakeCluster = (observed: Observed) => {
  onTestFinished(() => void vi.restoreAllMocks())
  const cluster = {
    observed,
    /** The answers to a health check. */
    answers: good,
    unreachable: [] as string[],
    /** The members whose hosts another run has locked. */
    lockedByOther: [] as string[],
    /** How often each member has crashed since its last change. */
    crashes: 0,
    /** Called in place of the executors. */
    onApply: undefined as ((applied: Applied) => unknown) | undefined,
    applied: [] as Applied[],
    locks: new Set<string>(),
    everLocked: new Set<string>(),
    open: new Set<string>(),
    lines: [] as string[],
    secrets: [] as string[],
    controller: new AbortController(),
  }
  setMaxListeners(100, cluster.controller.signal)

  const sessionTo = (member: string): HostSession => {
    cluster.open.add(member)
    return {
      member,
      target: `root@${member}:22`,
      run: () => Promise.resolve({ code: 0, stdout: '', stderr: '' }),
      hold: ({ args = [] }) => {
        if (cluster.lockedByOther.includes(member))
          return Promise.reject(new Failure({ what: 'could not lock', why: 'locked-by' }))
        const lock = `${member} ${args[1]}`
        cluster.locks.add(lock)
        cluster.everLocked.add(lock)
        const release = () => Promise.resolve(void cluster.locks.delete(lock))
        return Promise.resolve({ ended: new Promise(() => {}), release })
      },
      ping: () => Promise.resolve(),
      openTcp: () => Promise.reject(new Error('nothing listens')),
      close: () => Promise.resolve(void cluster.open.delete(member)),
    }
  }

  const connect = vi.spyOn(ssh, 'openReachableSessions').mockImplementation((members) =>
    Promise.resolve({
      sessions: members.flatMap(({ name }) => (cluster.unreachable.includes(name) ? [] : sessionTo(name))),
      failures: cluster.unreachable.map((where) => new Failure({ what: 'cannot connect', where })),
    }),
  )
  const findMembers = vi
    .spyOn(forQueries, 'findMembers')
    .mockImplementation(({ desired }, sessions) =>
      Promise.resolve(locatedByInputs(withLayouts(desired), sessions)),
    )
  const finder = vi.spyOn(forChanges, 'createMemberFinder').mockImplementation(
    ({ desired }, sessions) =>
      () =>
        Promise.resolve({ desired, sites: makeSites(sessions, desired), observed: cluster.observed }),
  )
  vi.spyOn(observer, 'observe').mockImplementation(() => Promise.resolve(cluster.observed))
  vi.spyOn(probe, 'probeHealth').mockImplementation(() => Promise.resolve(cluster.answers))
  vi.spyOn(history, 'readMemberHistory').mockImplementation(({ member }, version) => {
    const release = { member, version, crashes: cluster.crashes }
    return Promise.resolve({
      release,
      settings: { ...release, state: 'unknown' },
      hasCrashedSinceRestart: false,
    })
  })
  vi.spyOn(readLatency, 'latencyMeterOverSsh').mockReturnValue(() => Promise.resolve([]))
  const compareData = vi.spyOn(data, 'checkData').mockResolvedValue(SAME_HASHES)
  const obtainRelease = vi.spyOn(release, 'obtainRelease')
  obtainRelease.mockResolvedValue({ path: import.meta.filename, sha256: 'aa' } as never)
  vi.spyOn(stages, 'applyStages').mockImplementation(async (_, list, context) => {
    const kinds = list.map(({ kind }) => kind)
    cluster.applied.push({ kinds, stages: list, context, locks: [...cluster.locks] })
    for (const stage of list) if (stage.kind !== 'verify') context.markChanged(stage)
    await cluster.onApply?.(cluster.applied.at(-1)!)
    if (kinds.includes('verify')) await (context as VerifyingContext).verify()
  })

  const start = (change: Partial<Desired> = {}, inputs: Partial<Inputs> = {}): Run => {
    const desired = { ...w.desired, health: { ...w.desired.health, timeoutMs: 0 }, ...change }
    const log = (line: Message): void => void cluster.lines.push(renderMessage(line))
    return newRun({
      ci: { ...base.ci, info: log, notice: log, warning: log },
      inputs: { ...base.inputs, request: requestOf(desired), ...inputs },
      environment: { runUrl: '', actor: '', agentSocket: undefined, cacheDir: '', tempDir: tmpdir() },
      startedAt: w.now,
      signal: cluster.controller.signal,
      abort: (reason) => cluster.controller.abort(reason),
      maskSecret: (secret) => void cluster.secrets.push(secret),
    })
  }

  const perform = async (...args: Parameters<typeof start>): Promise<Run['progress']> => {
    const run = start(...args)
    await performOperation(run)
    return run.progress
  }

  return Object.assign(cluster, { start, perform, connect, finder, findMembers, compareData, obtainRelease })
}

export type FakeCluster = ReturnType<typeof fakeCluster>

export const expecting = (health: Partial<Desired['health']>): Pick<Desired, 'health'> => ({
  health: { ...w.desired.health, timeoutMs: 0, ...health },
})

/** An etcd service of a member's host, as the search finds it. */
export const etcdOf = (name: string, serviceName: string, dataDir: string, port = 2380): EtcdCandidate => {
  const { address } = w.members.find((member) => member.name === name)!
  const argv = ['etcd', `--data-dir=${dataDir}`, `--initial-advertise-peer-urls=https://${address}:${port}`]
  return { owner: `${serviceName}.service`, serviceName, argv, enabled: true }
}
