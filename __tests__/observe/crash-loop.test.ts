import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import { sh } from '../../src/host/scripts.js'
import { betweenRestarts, observeExitReason } from '../../src/observe/crash-loop.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { membersIn } from '../../src/plan/stage.js'
import type { CommandResult } from '../../src/ssh/host-session.js'
import { siteOf } from '../host/site.js'
import { readyOf } from '../plan/acts.js'
import * as w from '../plan/fixtures.js'
import { CLUSTER, observedCluster, rows } from '../plan/members/fixtures.js'

const PANIC =
  'panic: tocommit(25) is out of range [lastIndex(12)]. Was the raft log corrupted, truncated, or lost?'
const STARTING = '2026-11-26T01:00:00+0000 host systemd[1]: Starting etcd.service - etcd...'
const journalOf = (lastLine: string, end = 'code=exited, status=2/INVALIDARGUMENT'): string =>
  [
    STARTING,
    `2026-11-26T01:00:20+0000 host etcd[7]: ${lastLine}`,
    `2026-11-26T01:00:20+0000 host systemd[1]: etcd.service: Main process exited, ${end}`,
  ].join('\n')
const CRASH = journalOf(PANIC)
const failed = (stderr: string): CommandResult => ({ code: 1, stdout: '', stderr })

interface Moment {
  readonly state: `${string}/${string}`
  /** Absent if no process exists. */
  readonly processAgeMs?: number
  readonly results?: readonly CommandResult[]
  readonly lastStart?: string
  readonly lastCrash?: string
}

const observeAt = async (moment: Moment): Promise<HostObserved> => {
  const { state, processAgeMs, results = [], lastStart = STARTING, lastCrash = CRASH } = moment
  const site = siteOf({
    run: ({ script }) =>
      Promise.resolve({ code: 0, stdout: script === sh['last-crash'] ? lastCrash : lastStart, stderr: '' }),
  })
  const [activeState = '', subState = ''] = state.split('/')
  const running = w.runningHost(w.members[2]!)
  const seen = {
    ...running,
    dataIdentity: { clusterId: CLUSTER, memberId: rows[2]!.id },
    service: { ...running.service, activeState, subState, restarts: 4 },
    ...(processAgeMs === undefined && { process: undefined, listeners: [] }),
  }
  const { host } = await betweenRestarts(site, { host: seen, results, processAgeMs })
  return { ...host, ...(await observeExitReason(site, host)) }
}

describe('a member that keeps crashing on outdated data', () => {
  const planAt = async (moment: Moment) => {
    const host = await observeAt(moment)
    const observed = observedCluster(rows, () => host)
    return readyOf(makePlan(w.desired, observed, { now: w.now })).stages
  }

  it.each<[string, Moment]>([
    ['systemd starts it again during the observation', { state: 'activating/auto-restart' }],
    ['systemd is about to run it', { state: 'activating/start' }],
    ['it loads its database', { state: 'activating/start', processAgeMs: 19_000 }],
    [
      'its unit counts it as active',
      { state: 'active/running', processAgeMs: 500, results: [failed('timeout')] },
    ],
    ['systemd has given up', { state: 'failed/failed', lastStart: CRASH }],
  ])('is replaced in the same way if %s', async (_, moment) => {
    const between = await planAt({ state: 'activating/auto-restart', lastStart: CRASH })
    expect(membersIn(between, 'join')).toEqual([w.names[2]])
    expect(await planAt(moment)).toEqual(between)
  })
})

it.each<[string, Partial<Moment>]>([
  ['it answers', { results: [{ code: 0, stdout: '{}', stderr: '' }] }],
  ['it refuses the login', { results: [failed('Error: etcdserver: permission denied')] }],
  ['it has outlived the failed process', { processAgeMs: 51_000 }],
  ['the last process was only killed', { lastCrash: journalOf('ready', 'code=killed, status=9/KILL') }],
])('a restarted member is not in a crash loop if %s', async (_, moment) => {
  const { process, damaged } = await observeAt({ state: 'active/running', processAgeMs: 500, ...moment })
  expect([process?.pid, damaged]).toEqual([expect.any(Number), undefined])
})
