/** Runs the user's commands `before-member` and `after-member` on the runner. */
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { RolloutTask, TurnMarkers } from '../../engine/driver.js'
import { type Hook, runHook } from '../../runner/shell.js'
import type { Run } from '../run.js'

const HOOK_MS = 600_000

type When = 'before' | 'after'

/** The value of `ETCD_DEPLOY_STEP`. */
type HookStep = 'roll' | 'reboot' | 'defrag' | 'join' | 'remove' | 'move' | 'restore'
const STEPS: Readonly<Record<NonNullable<RolloutTask['kind']>, HookStep>> = {
  roll: 'roll',
  renew: 'roll',
  restart: 'roll',
  reboot: 'reboot',
  defragment: 'defrag',
  join: 'join',
  remove: 'remove',
  move: 'move',
}

type HookVariables = Pick<Hook, 'version'> & { readonly step: HookStep }

export const hookStepOf = (kind: RolloutTask['kind'] = 'roll'): HookStep => STEPS[kind]

/** Returns whether the hook is set. Throws Failure if it fails or runs for more than ten minutes. */
const runMemberHook = async (
  run: Run,
  when: When,
  member: Member,
  variables: HookVariables,
): Promise<boolean> => {
  const { beforeMember, afterMember } = run.desired.roll
  const command = when === 'before' ? beforeMember : afterMember
  if (command === '') return false
  await runHook(command, {
    name: `${when}-member`,
    member: member.name,
    endpoint: member.clientUrl,
    ...variables,
    timeoutMs: HOOK_MS,
    log: (line) => run.ci.info(line),
    signal: run.signal,
  })
  return true
}

const installedVersion = ({ hosts }: Observed, name: string): string | undefined =>
  hosts.find(({ member }) => member === name)?.binaries.etcd?.version

export interface HookTurn {
  readonly observed: Observed
  readonly task: RolloutTask
  readonly unfinished: TurnMarkers['unfinished']
}

/** Returns the values of `ETCD_DEPLOY_STEP` and `ETCD_DEPLOY_VERSION` for a member's turn. */
export const turnVariables = (name: string, { observed, task, unfinished }: HookTurn): HookVariables => {
  const planned = task.members.find((member) => member.name === name && member.needsChange)
  // A member that this task does not change finishes an earlier turn, which may be another operation's.
  const kind = (planned ? undefined : unfinished.get(name)?.act) ?? task.kind
  const step = hookStepOf(kind)
  if (kind === 'remove') return { step, version: '' }
  const running = observed.cluster?.statuses?.find(({ member }) => member === name)?.version
  const installed = installedVersion(observed, name)
  // A member that is started again gets the installed binary, which may be newer than its process.
  const isStarted = planned !== undefined && kind !== 'defragment'
  return {
    step,
    version: planned?.version || (isStarted ? installed || running : running || installed) || '',
  }
}

export const runTurnHook = (run: Run, when: When, member: Member, turn: HookTurn): Promise<boolean> =>
  runMemberHook(run, when, member, turnVariables(member.name, turn))

/** A deploy runs these hooks only to cancel a restore, which leaves each member on its installed release. */
export const runRestoreHook = (
  run: Run,
  when: When,
  member: Member,
  observed: Observed,
): Promise<boolean> => {
  const { operation, release } = run.desired
  const version =
    (operation === 'restore' && release.version) || installedVersion(observed, member.name) || ''
  return runMemberHook(run, when, member, { step: 'restore', version })
}
