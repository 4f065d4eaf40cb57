import type { Fate } from '../../../lab/gate.js'

/** A command that a run sent to a host, and the size of its input. */
export interface Recorded {
  readonly name: string
  readonly bytes: number
}

/** A point at which the runner is killed. */
export interface KillPoint {
  readonly command: string
  /** Which occurrence of this command in the run, counted from 1. `turns` is the total. */
  readonly turn: number
  readonly turns: number
  /** What happens to the command at which the runner dies. With `run`, the runner dies `afterMs` later. */
  readonly fate: Exclude<Fate, 'count'>
  readonly afterMs?: number
  /** When the next run starts: after the hosts have recovered by themselves, or at once. */
  readonly next: 'healed' | 'at once'
}

/** Read-only commands, which get one point each. All others, including new ones, count as changes. */
const READ_ONLY_COMMANDS =
  /^(look |inspect |check whether the initial |list |read |ask |run (etcdctl|etcdutl) (endpoint|member list|alarm|get|snapshot status))/

/** etcd refuses these for some seconds after another change, so the number of retries depends on timing. */
const SENT_AGAIN = /^run etcdctl member (add|promote|remove)/

/** Drops the commands that only retry the previous change. */
const firstTries = (recorded: readonly Recorded[]): readonly Recorded[] => {
  let last = ''
  return recorded.filter(({ name }) => {
    if (READ_ONLY_COMMANDS.test(name)) return true
    const isAgain = name === last && SENT_AGAIN.test(name)
    last = name
    return !isAgain
  })
}

/** Returns whether the point's command changes something. */
export const changes = ({ command }: Pick<KillPoint, 'command'>): boolean => !READ_ONLY_COMMANDS.test(command)

const RESTARTS = /^restart /
export const restarts = ({ command }: KillPoint): boolean => RESTARTS.test(command)

/** Delays into a restart. It passes through short-lived states, and the next run may see any of them. */
const LATE_MS = [25, 50, 80, 105, 130, 180, 250, 400, 700]

/** A member's rollback timer is armed between these two commands, so it matters when the next run starts. */
const ARMS = /^set the (?:rollback )?timer/
const CONFIRMS = /^confirm the change/

/**
 * Returns all kill points of a run:
 * - before and during each modifying command, and with its input cut off if it has any;
 * - while a rollback timer is armed, with the next run both at once and after the host has recovered;
 * - at several times during a restart, with the next run at once.
 */
export const killPoints = (all: readonly Recorded[]): readonly KillPoint[] => {
  const recorded = firstTries(all)
  const turns = new Map<string, number>()
  const total = (name: string): number => recorded.filter((other) => other.name === name).length
  let armed = false
  return recorded.flatMap(({ name, bytes }) => {
    const turn = (turns.get(name) ?? 0) + 1
    turns.set(name, turn)
    const point = { command: name, turn, turns: total(name) }
    if (READ_ONLY_COMMANDS.test(name))
      return turn === 1 ? [{ ...point, fate: 'orphan', next: 'healed' } as const] : []
    const before = armed
    if (ARMS.test(name)) armed = true
    if (CONFIRMS.test(name)) armed = false
    const fates = ['drop', 'orphan', ...(bytes > 0 ? ['starve' as const] : [])] as const
    const late = RESTARTS.test(name) ? LATE_MS : []
    return [
      ...fates.flatMap((fate) =>
        (fate === 'drop' ? before : armed)
          ? [{ ...point, fate, next: 'healed' } as const, { ...point, fate, next: 'at once' } as const]
          : [{ ...point, fate, next: 'healed' } as const],
      ),
      ...late.map((afterMs) => ({ ...point, fate: 'run', afterMs, next: 'at once' }) as const),
    ]
  })
}

const FATE_LABELS = {
  drop: 'before',
  orphan: 'inside',
  starve: 'inside, before its input:',
  run: 'ms into',
} as const

/** "inside: restart etcd (2 of 3), next run at once". */
export const pointName = ({ command, turn, turns, fate, afterMs, next }: KillPoint): string =>
  `${afterMs === undefined ? '' : `${afterMs} `}${FATE_LABELS[fate]} ${command}${turns > 1 ? ` (${turn} of ${turns})` : ''}${next === 'at once' ? ', next run at once' : ''}`

/**
 * Selects one point during each kind of command, from the middle of the run, and one time during a restart.
 * If a timer is armed, only the restart waits for it, because that is slow.
 */
export const oneOfEachKind = (points: readonly KillPoint[]): readonly KillPoint[] => {
  const kinds = [...new Set(points.map(({ command }) => command))]
  const late = points.filter(({ afterMs }) => afterMs !== undefined)
  const middleOfLate = Math.floor(late.length / 2)
  const chosen = kinds.flatMap((kind) => {
    const own = points.filter(
      ({ command, fate }) => command === kind && (fate === 'orphan' || fate === 'starve'),
    )
    const middle = own.filter(({ turn, turns }) => turn === Math.ceil(turns / 2))
    const from = middle.length > 0 ? middle : own
    const quick = from.find(({ next }) => next === 'at once')
    const slow = from.find(({ fate }) => fate === 'starve') ?? from[0]
    const one = quick && !RESTARTS.test(kind) ? quick : slow
    return one ? [one] : []
  })
  return [...chosen, ...late.slice(middleOfLate, middleOfLate + 1)]
}

/** These commands have their own points, but change nothing either. */
const CHECKS = /^(see |check |rate |watch |count |connect to |have etcd read )/

/** Selects the points at modifying commands. A kill at any other equals a kill before the next of these. */
export const atChanges = (points: readonly KillPoint[]): readonly KillPoint[] =>
  points.filter((point) => changes(point) && !CHECKS.test(point.command))

/**
 * Selects one point during each occurrence of each modifying command. If a timer is armed, the next run
 * starts at once in odd turns, and after the host has recovered in even ones.
 */
export const oneOfEachTurn = (points: readonly KillPoint[]): readonly KillPoint[] => {
  const inside = atChanges(points).filter(({ fate }) => fate === 'orphan')
  const chosen = inside.filter(({ next, turn }) => next === 'healed' || turn % 2 === 1)
  return [...new Map(chosen.map((point) => [`${point.command} ${point.turn}`, point])).values()]
}
