/** @module-tag long */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { type Asking, type Fate, type Gates, openGates } from '../../../lab/gate.js'
import { mirrorDigests } from '../../../lab/lab.js'
import { start, type StartedRun } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { LATEST, missingIn, OLD } from '../support/lab.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'

const [BETWEEN, ASKED] = LATEST
const HOSTS = 3

/** The first command of that name once `count` members serve `version`. */
interface CommandAt {
  readonly command: string
  readonly members: readonly [count: number, version: string]
  /** What happens to the command after the runner is killed. */
  readonly fate: Exclude<Fate, 'run' | 'count'>
}

/** Where a run is killed: at a command, or once it has printed a text. */
type Moment = CommandAt | { readonly printed: string }

/** In the order of the upgrade: each run must get further than the previous one. */
const MOMENTS: readonly Moment[] = [
  { printed: 'plan digest' },
  { command: 'send etcd', members: [HOSTS, OLD], fate: 'starve' },
  { command: 'run etcdctl snapshot save', members: [HOSTS, OLD], fate: 'orphan' },
  { command: 'restart etcd', members: [0, BETWEEN], fate: 'orphan' },
  { command: 'put the new files of the member in place', members: [1, BETWEEN], fate: 'orphan' },
  { command: 'confirm the change', members: [HOSTS, BETWEEN], fate: 'drop' },
  { printed: 'Plan the rest' },
  { command: 'run etcdctl snapshot save', members: [HOSTS, BETWEEN], fate: 'orphan' },
  { command: 'restart etcd', members: [0, ASKED], fate: 'drop' },
  { command: 'restart etcd', members: [1, ASKED], fate: 'orphan' },
  { command: 'confirm the change', members: [HOSTS, ASKED], fate: 'orphan' },
]

const nameOf = (moment: Moment): string =>
  'printed' in moment
    ? `"${moment.printed}"`
    : `"${moment.command}" with ${moment.members[0]} of ${HOSTS} members at ${moment.members[1]}`

let cluster: RunningCluster
let gates: Gates

beforeAll(async () => {
  cluster = await runningCluster(HOSTS, OLD)
  // An earlier test may have left this release on the hosts, and one kill point is its upload.
  await cluster.onAll(`rm -rf /opt/kube/bin/.etcd/v${BETWEEN}-*`)
  gates = await openGates(cluster.lab, cluster.hosts)
})
afterAll(async () => {
  await gates?.close()
  await cluster?.leave()
})

/** A command may still come from a killed run, so this run must have printed its plan first. */
const isAt = async ({ command, members }: CommandAt, { name }: Asking, run: StartedRun): Promise<boolean> => {
  if (command !== name || !run.log().includes('Plan')) return false
  const [count, version] = members
  return (await cluster.versions()).filter((served) => served === version).length === count
}

test(`an upgrade across two minors that is killed ${MOMENTS.length} times resumes each time, and no write fails`, async (context) => {
  if (missingIn(cluster.lab, [BETWEEN, ASKED]).length > 0) return context.skip()
  const digests = mirrorDigests(cluster.lab)
  const inputs = (more = {}) => cluster.inputs(ASKED, { 'archive-sha256': digests, ...more })

  /** Kills the runner at that moment, and returns how many seconds it ran. */
  const killAt = async (moment: Moment, more: Readonly<Record<string, string>>): Promise<number> => {
    const started = await start(await inputs(more), { ...cluster.options, post: false })
    const kill = (): Promise<unknown> => {
      started.signal('SIGKILL')
      return started.done
    }
    if ('printed' in moment) await started.sees(moment.printed).then(kill)
    else {
      let dead: Promise<unknown> | undefined
      gates.decide(async (asking) => {
        if (dead === undefined && !(await isAt(moment, asking, started))) return 'run'
        await (dead ??= kill())
        return moment.fate
      })
    }
    const result = await started.done
    gates.decide(() => 'run')
    expect(result.signal, `it never came to ${nameOf(moment)}\n${shownLog(result)}`).toBe('SIGKILL')
    return result.tookMs / 1000
  }

  const planned = await cluster.go(ASKED, { 'archive-sha256': digests, operation: 'plan' })
  const approved = { 'expect-plan': planned.outputs['plan-digest'] ?? '' }
  const seen = await attend(cluster, async () => {
    for (const [at, moment] of MOMENTS.entries()) {
      const seconds = await killAt(moment, at === 0 ? approved : {})
      console.log(`${at + 1}. killed after ${seconds.toFixed(1)} s, at ${nameOf(moment)}`)
    }
    return (await start(await inputs(), cluster.options)).done
  })
  passed(seen.result)
  expect(await cluster.versions()).toEqual(cluster.hosts.map(() => ASKED))
  expect(seen.free.failed).toEqual([])
  expect(brokenSafety(seen)).toEqual([])
  // The canary key of a killed run is deleted when its lease expires.
  await vi.waitFor(() => cluster.expectClean(), { timeout: 120_000, interval: 2000 })
}, 1_800_000)
