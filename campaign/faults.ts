/** The faults that are injected into a run, at one of the commands that it sends to the hosts. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Fate, openGates } from '../lab/gate.js'
import { cancel, type RunResult, type StartedRun } from '../lab/runner.js'
import type { Cluster } from './cluster.js'
import { faultPointChooser } from './fault-point.js'
import { powerOn } from './hosts.js'
import { type Job, runJob, startJob, WITHOUT_PLAN } from './jobs.js'
import type { Random } from './random.js'
import { HOSTS } from './desired-state.js'

/** A command has reached a host, and is held there while the fault is injected. */
interface FaultContext {
  readonly cluster: Cluster
  readonly job: Job
  readonly run: StartedRun
  /** The host to disrupt: usually the one that received the command. */
  readonly victim: number
  readonly random: Random
}

interface Fault {
  /** True if the fault itself takes members down. */
  readonly hitsMembers: boolean
  /** Injects the fault. The held command then runs, unless this returns another outcome for it. */
  inject(context: FaultContext): Promise<Fate | undefined>
  /** Undoes the fault when the run has ended, or after `UNDO_AFTER_MS`. */
  undo?(context: FaultContext): Promise<unknown>
}

const UNDO_AFTER_MS = 15_000

const powerLoss = (hostsOf: (context: FaultContext) => readonly number[]): Fault => ({
  hitsMembers: true,
  inject: async (context) =>
    void (await context.cluster.lab.command('kill', ...hostsOf(context).map(String))),
  undo: (context) => powerOn(context.cluster.lab, hostsOf(context)),
})

export const FAULTS = {
  killed: {
    hitsMembers: false,
    inject: async ({ run, random }) => {
      run.signal('SIGKILL')
      await run.done
      return random.pick<Fate>('fate', ['drop', 'orphan'])
    },
  },
  cancelled: {
    hitsMembers: false,
    inject: ({ run }) => Promise.resolve(void cancel(run)),
  },
  'second-run': {
    hitsMembers: false,
    inject: async ({ cluster, job }) => void (await runJob(cluster, job)),
  },
  'link-cut': {
    hitsMembers: true,
    inject: async ({ cluster, victim }) => void (await cluster.lab.command('cut', String(victim))),
    undo: ({ cluster, victim }) => cluster.lab.command('mend', String(victim)),
  },
  'etcd-killed': {
    hitsMembers: true,
    inject: async ({ cluster, victim }) => void (await cluster.lab.on(victim, 'pkill -KILL -x etcd; true')),
  },
  'host-off': powerLoss(({ victim }) => [victim]),
  'all-off': powerLoss(() => HOSTS),
  'disk-full': {
    hitsMembers: true,
    inject: async ({ cluster, victim }) => void (await cluster.lab.command('fill', String(victim), 'on')),
    undo: ({ cluster, victim }) => cluster.lab.command('fill', String(victim), 'off'),
  },
} as const satisfies Readonly<Record<string, Fault>>

export type FaultName = keyof typeof FAULTS

/** Log texts that show that planning is over. A backup prints no plan digest. */
const PLANNING_DONE_TEXTS = ['plan digest', '::group::Take a snapshot']

/** How a run with a fault has ended. */
export interface FaultedRun {
  readonly result: RunResult
  /** The command and occurrence at which the fault was injected; absent if the run ended first. */
  readonly point?: string
}

/** A fault, and the command at which to inject it. */
export interface FaultInjection {
  readonly name: FaultName
  /** Chooses the command, unless `point` specifies it. */
  readonly random: Random
  readonly point?: string | undefined
}

/** Runs a job with a fault. Commands before the plan change nothing, so they are never chosen. */
export const runJobWithFault = async (
  cluster: Cluster,
  job: Job,
  { name, random, point: fixedPoint }: FaultInjection,
): Promise<FaultedRun> => {
  const fault: Fault = FAULTS[name]
  const { members, leaving } = cluster.desired
  const hosts = [...members, ...leaving]
  const gates = await openGates(cluster.lab, hosts)
  // A power loss must not undo what the campaign itself has done on the hosts.
  await cluster.lab.command('flush', 'all')
  const run = await startJob(cluster, job, name === 'killed' ? { post: false } : {})
  const isChosen =
    fixedPoint === undefined
      ? faultPointChooser({ operation: job.operation, hostCount: hosts.length, random, log: () => run.log() })
      : (command: string, occurrence: number): boolean => fixedPoint === `${command} #${occurrence}`
  const occurrences = new Map<string, number>()
  let point: string | undefined
  let undone: Promise<unknown> | undefined
  gates.decide(async ({ name: command, host }) => {
    const hasPlan =
      WITHOUT_PLAN.includes(job.operation) || PLANNING_DONE_TEXTS.some((text) => run.log().includes(text))
    if (point !== undefined || !hasPlan) return 'run'
    const occurrence = (occurrences.get(command) ?? 0) + 1
    occurrences.set(command, occurrence)
    if (!isChosen(command, occurrence)) return 'run'
    point = `${command} #${occurrence}`
    const victim = random.fraction('elsewhere') < 1 / 3 ? random.pick('victim', hosts) : host
    const context = { cluster, job, run, victim, random }
    const injected = fault.inject(context)
    undone = injected
      .then(() =>
        Promise.race([run.done.catch(() => undefined), sleep(UNDO_AFTER_MS, undefined, { ref: false })]),
      )
      .then(() => fault.undo?.(context))
    // An error in the fault injection itself is thrown below.
    undone.catch(() => undefined)
    return (await injected.catch(() => undefined)) ?? 'run'
  })
  const result = await run.done.finally(() => undone).finally(() => gates.close())
  return { result, ...(point !== undefined && { point }) }
}
