import { canAdvanceTurn, type UnfinishedTurn } from '../../src/cluster/roll/turn.js'
import { finishEarlierTurns } from '../../src/engine/end-of-turn.js'
import { defineEngine, DEFAULT_RULES } from '../../src/engine/engine.js'
import type { ClusterDriver, RolloutPolicy, RolloutTask, TurnMarkers } from '../../src/engine/driver.js'
import type { Host } from './host.js'

/** An observation takes effect a little later than the engine starts its clock. */
const TOLERANCE_MS = 100

/** The marker files on the hosts and, independently of them, what has really happened to each member. */
export class TurnLedger {
  readonly markers = new Map<string, UnfinishedTurn>()
  /** Members for which `before-member` has run, and `after-member` has not succeeded since. */
  readonly drained = new Set<string>()
  /** Members that were changed and not yet watched for `soakMs`, with the time at which the watch began. */
  readonly #unsoaked = new Map<Host, number | undefined>()
  /** With 0, soaks are not checked. */
  soakMs = 0

  changed(host: Host): void {
    if (this.soakMs > 0) this.#unsoaked.set(host, undefined)
  }

  /** A run knows nothing of the observations of the run before it. */
  beginRun(): void {
    for (const host of this.#unsoaked.keys()) this.#unsoaked.set(host, undefined)
  }

  observed(healthy: readonly string[], now: number): void {
    for (const [host, since = now] of this.#unsoaked) {
      if (!healthy.includes(host.name)) this.#unsoaked.set(host, undefined)
      else if (now - since >= this.soakMs - TOLERANCE_MS) this.#unsoaked.delete(host)
      else this.#unsoaked.set(host, since)
    }
  }

  /** Returns the members whose turn is not over. A run without hooks cannot undrain any. */
  unfinished(hasHooks: boolean): readonly string[] {
    const unsoaked = [...this.#unsoaked.keys()].filter(({ putBack }) => !putBack).map(({ name }) => name)
    return [...new Set([...(hasHooks ? this.drained : []), ...unsoaked])]
  }

  /** Call this after a run with hooks has succeeded. */
  violationsAtEnd(): readonly string[] {
    const left = new Set([...this.unfinished(true), ...this.markers.keys()])
    return [...left].map((member) => `one turn at a time: the turn of ${member} never ended`)
  }

  /** Returns the violation, if any, of touching `member` now. */
  violationsOfTouching(member: string, hasHooks: boolean): readonly string[] {
    const unfinished = this.unfinished(hasHooks)
    return unfinished.length === 0 || unfinished.includes(member)
      ? []
      : [`one turn at a time: ${member} was touched during the turn of ${unfinished.join(', ')}`]
  }
}

/** Returns one run's access to the marker files. `call` takes time and suffers the run's faults. */
export const simulatedTurnMarkers = (
  { turns: { markers }, hosts }: { readonly turns: TurnLedger; readonly hosts: readonly Host[] },
  call: (name: string, member: string, effect: () => unknown) => Promise<unknown>,
): TurnMarkers => {
  const unfinished = new Map(markers)
  for (const { name, seat } of hosts) {
    const turn = markers.get(name)
    if (turn?.act === 'remove' && seat !== 'out') unfinished.set(name, { ...turn, act: 'roll' })
  }
  return {
    unfinished,
    save: async (turn) => {
      await call('save-turn', turn.member, () => markers.set(turn.member, turn))
      unfinished.set(turn.member, turn)
    },
    rememberSaved: (turn) => void unfinished.set(turn.member, turn),
    delete: async (member) => {
      await call('delete-turn', member, () => markers.delete(member))
      unfinished.delete(member)
    },
  }
}

export const withHooks = (policy: RolloutPolicy, hooks: boolean): RolloutPolicy => ({
  ...policy,
  hasBeforeHook: hooks,
  hasAfterHook: hooks,
})

export const hasTurnsToFinish = ({ markers }: TurnLedger, hooks: boolean): boolean =>
  [...markers.values()].some((turn) => canAdvanceTurn(turn, hooks))

/** Carries out the stage `finish-turns`, as it is planned before a stage that has this task. */
export const finishTurnsStage = async (
  task: RolloutTask,
  policy: RolloutPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
): Promise<void> => {
  const staying = task.members.filter(({ needsChange }) => !needsChange)
  const members = [...driver.turnMarkers.unfinished.values()]
    .filter((turn) => canAdvanceTurn(turn, policy.hasAfterHook ?? false))
    .filter(({ member, act }) => act === 'remove' || staying.some(({ name }) => name === member))
    .map(({ member }) => member)
  if (members.length === 0) return
  const engine = defineEngine((work) => finishEarlierTurns(work, members))
  const idle = task.members.map((member) => ({ ...member, needsChange: false }))
  await engine({ ...task, members: idle }, policy, driver, signal, DEFAULT_RULES)
}
