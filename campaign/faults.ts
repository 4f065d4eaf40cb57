/** The faults that are injected into a run, at one of the commands that it sends to the hosts. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Fate, openGates } from '../lab/gate.js'
import { cancel, type RunResult, type StartedRun } from '../lab/runner.js'
import type { Cluster } from './cluster.js'
import { powerOn } from './hosts.js'
import { type Job, runJob, startJob, WITHOUT_PLAN } from './jobs.js'
import type { Random } from './random.js'
import { HOSTS } from './desired-state.js'

/** The context of a fault: a command has reached a host, and is held there. */
interface Moment {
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
  strike(moment: Moment): Promise<Fate | undefined>
  /** Undoes the fault when the run has ended, or after `MEND_AFTER_MS`. */
  mend?(moment: Moment): Promise<unknown>
}

const MEND_AFTER_MS = 15_000

const powerLoss = (hostsOf: (moment: Moment) => readonly number[]): Fault => ({
  hitsMembers: true,
  strike: async (moment) => void (await moment.cluster.lab.command('kill', ...hostsOf(moment).map(String))),
  mend: (moment) => powerOn(moment.cluster.lab, hostsOf(moment)),
})

export const FAULTS = {
  killed: {
    hitsMembers: false,
    strike: async ({ run, random }) => {
      run.signal('SIGKILL')
      await run.done
      return random.pick<Fate>('fate', ['drop', 'orphan'])
    },
  },
  cancelled: {
    hitsMembers: false,
    strike: ({ run }) => Promise.resolve(void cancel(run)),
  },
  'second-run': {
    hitsMembers: false,
    strike: async ({ cluster, job }) => void (await runJob(cluster, job)),
  },
  'link-cut': {
    hitsMembers: true,
    strike: async ({ cluster, victim }) => void (await cluster.lab.command('cut', String(victim))),
    mend: ({ cluster, victim }) => cluster.lab.command('mend', String(victim)),
  },
  'etcd-killed': {
    hitsMembers: true,
    strike: async ({ cluster, victim }) => void (await cluster.lab.on(victim, 'pkill -KILL -x etcd; true')),
  },
  'host-off': powerLoss(({ victim }) => [victim]),
  'all-off': powerLoss(() => HOSTS),
  'disk-full': {
    hitsMembers: true,
    strike: async ({ cluster, victim }) => void (await cluster.lab.command('fill', String(victim), 'on')),
    mend: ({ cluster, victim }) => cluster.lab.command('fill', String(victim), 'off'),
  },
} as const satisfies Readonly<Record<string, Fault>>

export type FaultName = keyof typeof FAULTS

/** Read-only commands. They are frequent, and a fault at any of them falls between the same two changes. */
const READING = /^(?:read|look|list|check|have etcd|run etcdctl .*(?:endpoint|list|status))/

/** The approximate number of modifying commands that each operation sends to a host after planning. */
const COMMANDS: Readonly<Record<string, number>> = {
  deploy: 9,
  restore: 12,
  backup: 3,
  defrag: 3,
  restart: 5,
  reboot: 5,
  destroy: 3,
}
/** A run that adds members has this text in its plan, and sends this many more commands to a new host. */
const JOINING = { words: 'a new member votes once it has caught up', commands: 12 }

/** Log texts that show that planning is over. A backup prints no plan digest. */
const PLANNED = ['plan digest', '::group::Take a snapshot']

/** How a run with a fault has ended. */
export interface Disturbed {
  readonly result: RunResult
  /** The command and occurrence at which the fault was injected; absent if the run ended first. */
  readonly point?: string
}

/** A fault, and the command at which to inject it. */
export interface Disturbance {
  readonly name: FaultName
  /** Chooses the command, unless `point` specifies it. */
  readonly random: Random
  readonly point?: string | undefined
}

/** Runs a job with a fault. Commands before the plan change nothing, so they are never chosen. */
export const disturbJob = async (
  cluster: Cluster,
  job: Job,
  { name, random, point: named }: Disturbance,
): Promise<Disturbed> => {
  const fault: Fault = FAULTS[name]
  const { members, leaving } = cluster.wanted
  const hosts = [...members, ...leaving]
  // Most commands come once for each member, and some only once.
  const wantedTurn = random.pick('turn', [...hosts.map(() => 1), ...hosts.map((_, at) => at + 1)])
  // The probability rises with each command, so that late commands are hit as often as early ones.
  let left: number | undefined
  const chanceOf = (command: string): number => {
    left ??= (COMMANDS[job.operation] ?? 1) + 1 + (run.log().includes(JOINING.words) ? JOINING.commands : 0)
    return READING.test(command) ? 0.4 / Math.max(left, 2) : 1 / Math.max(--left, 2)
  }
  const isChosen = (command: string, turn: number): boolean =>
    named === undefined
      ? turn === wantedTurn && random.share(command) < chanceOf(command)
      : named === `${command} #${turn}`
  const gates = await openGates(cluster.lab, hosts)
  // A power loss must not undo what the campaign itself has done on the hosts.
  await cluster.lab.command('flush', 'all')
  const run = await startJob(cluster, job, name === 'killed' ? { post: false } : {})
  const turns = new Map<string, number>()
  let point: string | undefined
  let mended: Promise<unknown> | undefined
  gates.decide(async ({ name: command, host }) => {
    const hasPlan = WITHOUT_PLAN.includes(job.operation) || PLANNED.some((words) => run.log().includes(words))
    if (point !== undefined || !hasPlan) return 'run'
    const turn = (turns.get(command) ?? 0) + 1
    turns.set(command, turn)
    if (!isChosen(command, turn)) return 'run'
    point = `${command} #${turn}`
    const victim = random.share('elsewhere') < 1 / 3 ? random.pick('victim', hosts) : host
    const moment = { cluster, job, run, victim, random }
    const struck = fault.strike(moment)
    mended = struck
      .then(() =>
        Promise.race([run.done.catch(() => undefined), sleep(MEND_AFTER_MS, undefined, { ref: false })]),
      )
      .then(() => fault.mend?.(moment))
    // An error in the fault injection itself is thrown below.
    mended.catch(() => undefined)
    return (await struck.catch(() => undefined)) ?? 'run'
  })
  const result = await run.done.finally(() => mended).finally(() => gates.close())
  return { result, ...(point !== undefined && { point }) }
}
