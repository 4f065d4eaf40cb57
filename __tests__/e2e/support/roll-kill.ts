import { setTimeout as sleep } from 'node:timers/promises'
import { type Gates, openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult, type StartOptions } from '../../../lab/runner.js'
import { brokenSafety } from '../../invariants/outside.js'
import { outsideClient } from './running-cluster.js'
import { type Disturbance, disturbed, killing, recorded } from './kill-at.js'
import { resetHosts, VERSION } from './lab.js'
import { LIST_STATE_LEFTOVERS } from './leftovers.js'
import { etcdctl } from './roll-faults.js'
import { changes, type KillPoint, type Recorded } from './roll-kill-points.js'
import { attend, type PollOptions } from './roll-watch.js'
import { makeToolCache, passed } from './shape.js'

/**
 * The two states that the cluster alternates between. Release and flag differ, so that a run has all its
 * steps.
 */
const TARGETS = [
  { version: '3.5.16', flag: '--heartbeat-interval=100' },
  { version: VERSION, flag: '--heartbeat-interval=120' },
] as const
type Target = (typeof TARGETS)[number]

/**
 * Returns the result for a point that the run never reached. That is a problem for a modifying command, which
 * every run must send, but not for a read-only one.
 */
export const notReached = (point: Pick<KillPoint, 'command'>, endured: Endured): Endured =>
  changes(point)
    ? { ...endured, problems: ['the run ended before it came to this point', ...endured.problems] }
    : { ...endured, spared: true }

const HEALTH_TIMEOUT_S = 10
/** The host's rollback timer: health-timeout, soak, and the extra minute that the engine adds. */
const TIMER_S = HEALTH_TIMEOUT_S + 60
/** The time for a rolled-back member to restart on a busy machine. */
const RESTART_S = 20

/** How a cluster recovered from a disturbed run. */
export interface Endured {
  /** Seconds until the hosts recovered by themselves; undefined if the next run started at once. */
  readonly healedAfterS: number | undefined
  /** Empty if the cluster recovered. */
  readonly problems: readonly string[]
  /** The run was not killed, because it did not need the read-only command of this point. */
  readonly spared?: true
}

/** Formats the result of one point: "NAME: healed after 71.2 s, converged", or its problems. */
export const lineOf = (point: string, { healedAfterS, problems, spared }: Endured): string =>
  `${point}: ${[
    spared ? 'not killed, as it had no need of that look' : '',
    healedAfterS === undefined ? '' : `healed after ${healedAfterS.toFixed(1)} s`,
    ...(problems.length === 0 ? ['converged'] : problems),
  ]
    .filter((clause) => clause !== '')
    .join(', ')}`

/** Three members that are changed back and forth while clients write. */
export interface Victims {
  readonly hosts: readonly number[]
  record(): Promise<readonly Recorded[]>
  /**
   * Starts the next rolling change with a disturbance, and resolves when it has ended. Call it inside
   * `endure`.
   */
  disturb(disturbance: Disturbance, options?: StartOptions): Promise<RunResult>
  /**
   * Runs `work`, optionally waits for the hosts to recover, and then runs the change again, which must finish
   * it. An error from `work` is rethrown only after that, so that the next test starts with a healthy
   * cluster.
   */
  endure(work: () => Promise<unknown>, next: KillPoint['next']): Promise<Endured>
  kill(point: KillPoint): Promise<Endured>
  close(): Promise<void>
}

/** Deploys the cluster to blank hosts, with its own tool cache. */
export const makeVictims = async (
  lab: Lab,
  hosts: readonly number[],
  patience: Partial<PollOptions> = {},
): Promise<Victims> => {
  await resetHosts(lab, hosts)
  const { options, remove } = await makeToolCache()
  const addresses = hosts.map((host) => lab.hosts[host - 1]!.address)
  const client = await outsideClient(lab)
  const inputs = async () => ({
    ...(await lab.inputs(hosts, target.version)),
    'etcd-args': target.flag,
    'health-timeout': `${HEALTH_TIMEOUT_S}s`,
    soak: '0s',
    snapshot: 'always',
    'snapshot-keep': '1',
  })
  const onAll = (line: string | ((host: number) => string)): Promise<readonly string[]> =>
    Promise.all(hosts.map((host) => lab.on(host, typeof line === 'string' ? line : line(host))))
  let target: Target = TARGETS[0]
  const gates: Gates = await openGates(lab, hosts)
  const deploy = async (): Promise<void> => passed(await run(await inputs(), options))
  await deploy()

  const isAsAsked = async (): Promise<boolean> =>
    (
      await onAll(
        `readlink /proc/$(systemctl show -P MainPID etcd)/exe; tr '\\0' '\\n' </proc/$(systemctl show -P MainPID etcd)/cmdline`,
      )
    ).every((seen) => seen.includes(`/v${target.version}-`) && seen.includes(target.flag))
  /** Switches to the other target, whose release has to be uploaded again. */
  const turnAround = async (): Promise<void> => {
    // If the previous change was not finished, the other release may still be running and must not be
    // deleted.
    if (!(await isAsAsked())) await deploy()
    target = TARGETS.find((other) => other !== target)!
    await onAll(`rm -rf /opt/kube/bin/.etcd/v${target.version}-*`)
  }
  const told = (said: readonly string[]): readonly string[] =>
    said.flatMap((text, at) =>
      text === '' ? [] : [`host ${hosts[at]}: ${text.trim().replaceAll('\n', ', ')}`],
    )
  const unwell = async (): Promise<readonly string[]> =>
    told(await onAll((host) => `${WELL}\n${etcdctl(lab, host)} get x >/dev/null || echo serves no reads`))
  const left = async (): Promise<readonly string[]> => told(await onAll(LEFT))

  /**
   * Polls until `look` finds no problem or the time is up. Returns the remaining problems and the seconds
   * taken.
   */
  const until = async (look: () => Promise<readonly string[]>, seconds: number) => {
    const began = performance.now()
    for (;;) {
      const seen = await look().catch((error: unknown) => [String(error)])
      const took = (performance.now() - began) / 1000
      if (seen.length === 0 || took > seconds) return { seen, took }
      // Each poll starts several processes on the hosts, and timers take a minute.
      await sleep(took < 3 ? 200 : 2000)
    }
  }

  const goOn = async (next: KillPoint['next']): Promise<Endured> => {
    const problems: string[] = []
    let healedAfterS: number | undefined
    if (next === 'healed') {
      const { seen, took } = await until(unwell, TIMER_S + RESTART_S)
      healedAfterS = took
      problems.push(...seen.map((said) => `not healed: ${said}`))
    }
    const unconfirmed = (await onAll(`ls -d ${STATE}/previous 2>/dev/null || :`)).join('') !== ''
    const isDue = unconfirmed || !(await isAsAsked())
    const again = await run(await inputs(), options)
    const { changed, healthy, failure } = again.outputs
    if (again.exitCode !== 0 || healthy !== 'true') problems.push(`the next run failed: ${failure}`)
    else if (changed !== String(isDue)) problems.push(`the next run says changed=${changed}`)
    if (!(await isAsAsked())) problems.push('not all members are as asked after the next run')
    const after = await until(async () => [...(await unwell()), ...(await left())], 10)
    problems.push(...after.seen.map((said) => `after the next run: ${said}`))
    return { healedAfterS, problems }
  }

  const disturb: Victims['disturb'] = async (disturbance, more = {}) =>
    disturbed(gates, await inputs(), disturbance, { ...options, ...more })

  const endure: Victims['endure'] = async (work, next) => {
    await turnAround()
    const { result, ...seen } = await attend(
      { addresses, client },
      async () => {
        const [worked] = await Promise.allSettled([work()])
        gates.decide(() => 'run')
        const endured = await goOn(next)
        if (worked.status === 'rejected') throw worked.reason
        return endured
      },
      patience,
    )
    return { ...result, problems: [...result.problems, ...brokenSafety(seen)] }
  }

  return {
    hosts,
    disturb,
    endure,
    record: async () => {
      await turnAround()
      return recorded(gates, async () => run(await inputs(), options))
    },
    kill: async (at) => {
      const { command, turn, next, ...point } = at
      let died = false
      const endured = await endure(async () => {
        const disturbance = { command, turn, act: killing(point) }
        died = (await disturb(disturbance, { post: false })).signal === 'SIGKILL'
      }, next)
      return died ? endured : notReached(at, endured)
    },
    close: async () => {
      await gates.close()
      await remove()
    },
  }
}

const STATE = '/var/lib/etcd-deploy/etcd'

/** Prints a host's problems: an unconfirmed change, a lock, or an etcd that differs from its files. */
const WELL = `
[ ! -e ${STATE}/previous ] || echo a change is unconfirmed
! systemctl is-active -q etcd-deploy-revert-etcd.timer etcd-deploy-revert-etcd.service || echo its timer is armed
[ ! -e /run/etcd-deploy/etcd.lock ] || flock -n /run/etcd-deploy/etcd.lock true || echo it is locked
[ "$(systemctl is-active etcd)" = active ] || echo etcd is "$(systemctl is-active etcd)"
[ "$(readlink /proc/$(systemctl show -P MainPID etcd)/exe)" = "$(readlink -f /opt/kube/bin/etcd)" ] || echo another binary runs
flag=$(grep -o -e '--heartbeat-interval=[0-9]*' /etc/systemd/system/etcd.service)
tr '\\0' ' ' </proc/$(systemctl show -P MainPID etcd)/cmdline | grep -q -e "$flag" || echo another unit runs`

/** Prints the leftovers of a rolling change on a host. */
export const LEFT = `
${LIST_STATE_LEFTOVERS}
find /etc/systemd/system /run/systemd/system /etc/kubernetes/ssl /opt/kube/bin /var/backups/etcd -name '*etcd-deploy*' -o -name '.upload-*' -o -name '.link-*'
systemctl list-units --all --no-legend 'etcd-deploy*'
true`
