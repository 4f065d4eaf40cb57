/** Chooses the command of a run at which a fault is injected. */
import type { Random } from './random.js'

/**
 * Reads, and the writes that measure the write gap. They are frequent, and a fault at any of them falls between
 * the same two changes.
 */
const MINOR_COMMAND =
  /^(?:ask|inspect|read|look|list|check|have etcd|run etcd[cu]tl .*(?:endpoint|list|status|put|lease))/

/** The approximate number of modifying commands that each operation sends to a host after planning. */
const COMMAND_COUNTS: Readonly<Record<string, number>> = {
  deploy: 9,
  restore: 12,
  backup: 3,
  defrag: 3,
  restart: 5,
  reboot: 5,
  destroy: 3,
}
/** A run that adds members has this text in its plan, and sends this many more commands to a new host. */
export const JOINING = { planText: 'a new member votes once it has caught up', commands: 12 }

/** In a rolling restart, each member's turn begins with this command, and has up to this many modifying ones. */
export const TURN = { firstCommand: 'set the rollback timer', commands: 6 }
const PLANNED_RESTARTS = /\brestart (\d+) of \d+ members?\b/
/**
 * The share of rolling restarts whose fault waits for a member's turn. An upgrade first sends the release and
 * takes a snapshot, and those commands would otherwise get most of the faults.
 */
const TURN_SHARE = 0.5

export interface PointOptions {
  readonly operation: string
  readonly hostCount: number
  readonly random: Random
  /** Returns the run's log so far. */
  readonly log: () => string
}

/**
 * Returns a function that is true for the chosen command. Call it with each command after planning, and with
 * the number of times that a command of this name has been sent.
 */
export const faultPointChooser = ({ operation, hostCount, random, log }: PointOptions) => {
  const numbers = Array.from({ length: hostCount }, (_, at) => at + 1)
  // Most commands come once for each member, and some only once.
  const chosenOccurrence = random.pick('turn', [...numbers.map(() => 1), ...numbers])
  const waitsForTurn = operation === 'deploy' && random.fraction('waits for a turn') < TURN_SHARE
  let left: number | undefined
  let turnsBegun = 0
  // The probability rises with each command, so that late commands are hit as often as early ones.
  const draw = (command: string, expectedCommands: number): boolean => {
    left ??= expectedCommands + 1
    const chance = MINOR_COMMAND.test(command) ? 0.4 / Math.max(left, 2) : 1 / Math.max(--left, 2)
    return random.fraction(command) < chance
  }
  return (command: string, occurrence: number): boolean => {
    if (command === TURN.firstCommand) turnsBegun++
    const restarts = Number(PLANNED_RESTARTS.exec(log())?.[1] ?? 0)
    if (waitsForTurn && restarts > 0)
      return turnsBegun > Math.floor(random.fraction('member') * restarts) && draw(command, TURN.commands)
    const joining = log().includes(JOINING.planText) ? JOINING.commands : 0
    return occurrence === chosenOccurrence && draw(command, (COMMAND_COUNTS[operation] ?? 1) + joining)
  }
}
