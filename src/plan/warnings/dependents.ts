/**
 * Reports what a plan does to dependents: the systemd units that stop when etcd stops. `dependents` run now.
 * `notedDependents` were stopped by an earlier run, and `downDependents` then failed to start.
 * `idleDependents` are enabled, but do not run.
 */
import { shell } from '../../advised-command.js'
import type { ServiceFact } from '../../cluster/facts/service.js'
import { type Message, ofMember } from '../../message.js'
import { visibleLine } from '../../text.js'
import { when } from '../findings.js'
import type { Plan, StepPlan } from '../plan.js'
import { membersIn, type Stage, type StageKind } from '../stage.js'

export interface HostWithDependents {
  readonly member: string
  readonly service: Pick<ServiceFact, 'dependents' | 'notedDependents' | 'idleDependents' | 'downDependents'>
}

/** Stages that end with a member that was started, so that its dependents must run too. */
const STARTING_STAGES: readonly StageKind[] = [
  'resume', // Starts dependents that an earlier run left stopped.
  'force', // Restarts the last member with `--force-new-cluster`.
  'bootstrap',
  'start',
  'join',
  'relocate', // Moves a member's data.
  'roll', // The rolling restart of a deploy.
  'finish-turns', // Finishes a member's restart that an earlier run began.
  'restart', // The restart operation.
  'reboot',
  'restore-open', // Starts the restored members, and disables etcd on hosts that leave.
]

export const membersLeftStopped = (stages: readonly Stage[]): readonly string[] => {
  // A restore's leaving hosts are those in `restore-open` that the final health check (`verify`) omits.
  const staying = membersIn(stages, 'verify')
  const leaving = membersIn(stages, 'restore-open').filter(
    (name) => staying.length > 0 && !staying.includes(name),
  )
  return [...membersIn(stages, 'retire', 'shut-down'), ...leaving]
}

const startedByCancel = (stages: readonly Stage[]): readonly string[] =>
  stages.flatMap(({ kind, items }) =>
    kind === 'restore-cancel' ? items.flatMap(({ member, starts }) => (starts ? member : [])) : [],
  )

/** Returns the members that these stages start and leave running. Their dependents must then run too. */
export const membersStartedIn = (stages: readonly Stage[]): readonly string[] =>
  [...new Set([...membersIn(stages, ...STARTING_STAGES), ...startedByCancel(stages)])].filter(
    (member) => !membersLeftStopped(stages).includes(member),
  )

/**
 * Returns the members that these stages stop for longer than a restart. `disband` stops members after a loss
 * of quorum, and `make-ready` with `clear` stops one that is replaced.
 */
const membersPausedIn = (stages: readonly Stage[]): readonly string[] => [
  ...membersIn(stages, 'disband', 'force', 'relocate', 'reboot', 'restore-stop'),
  ...stages.flatMap(({ kind, items }) =>
    kind === 'make-ready' ? items.flatMap(({ act, member }) => (act === 'clear' ? member : [])) : [],
  ),
]

/**
 * Returns the names of units for a message: sorted, on one line, and cut to a limit. Control characters are
 * made harmless, because the names come from a host.
 */
export const listUnits = (units: readonly string[]): string => visibleLine([...units].sort().join(', '), 1000)

const effectOnRunningDependents = (stages: readonly Stage[], member: string): string | undefined => {
  if (membersLeftStopped(stages).includes(member)) return 'stopped with etcd, and not started again'
  if (membersPausedIn(stages).includes(member)) return 'stopped with etcd, and started again once it is back'
  return membersIn(stages, 'roll', 'restart', 'bootstrap').includes(member)
    ? 'restarted with etcd'
    : undefined
}

export const dependentEffects = (
  stages: readonly Stage[],
  hosts: readonly HostWithDependents[],
): readonly Message[] =>
  hosts.flatMap(({ member, service: { dependents = [], notedDependents = [] } }) => {
    const effect = effectOnRunningDependents(stages, member)
    const stopped = notedDependents.filter((unit) => !dependents.includes(unit))
    return [
      ...when(
        effect !== undefined && dependents.length > 0,
        ofMember(member, `${listUnits(dependents)} will be ${effect}`),
      ),
      ...when(
        stopped.length > 0 && membersStartedIn(stages).includes(member),
        ofMember(member, `${listUnits(stopped)}, which an earlier run stopped with etcd, will be started`),
      ),
    ]
  })

/**
 * Returns a warning for each host on which these stages start etcd, but not the enabled units that need it
 * and are down. Such a unit may have stopped with etcd, or been stopped on purpose, so starting it is left to
 * the user.
 */
export const idleDependentWarnings = (
  stages: readonly Stage[],
  hosts: readonly HostWithDependents[],
): readonly Message[] =>
  hosts.flatMap(({ member, service: { idleDependents = [], notedDependents = [], downDependents = [] } }) => {
    const idle = idleDependents.filter((unit) => ![...notedDependents, ...downDependents].includes(unit))
    return idle.length > 0 && membersStartedIn(stages).includes(member)
      ? ofMember(
          member,
          `this run does not start enabled units that need etcd and are down; start them afterwards with ${shell`systemctl start ${idle.toSorted()}`}`,
        )
      : []
  })

/** Returns a warning for each host with units that an earlier run failed to start. */
const leftDownWarnings = (hosts: readonly HostWithDependents[]): readonly Message[] =>
  hosts.flatMap(({ member, service: { downDependents } }) =>
    downDependents
      ? ofMember(
          member,
          `these units have been down since an earlier run stopped them with etcd; a run that restarts a healthy member tries to start them, and restarts no other while they stay down: ${listUnits(downDependents)}`,
        )
      : [],
  )

/**
 * Adds to each step of a plan what it does to the units that depend on etcd, before its other effects on
 * clients. The first step also warns of such units that stay down.
 */
export const withDependentEffects = (plan: Plan, hosts: readonly HostWithDependents[]): Plan => {
  if (plan.kind === 'blocked') return plan
  const withEffects = <S extends StepPlan>(step: S, index = 0): S => {
    // Units that an earlier run stopped are started in the first step.
    const hostsAtStep =
      index === 0
        ? hosts
        : hosts.map((host) => ({ ...host, service: { ...host.service, notedDependents: [] } }))
    const effects = dependentEffects(step.stages, hostsAtStep)
    const warnings =
      index === 0 ? [...leftDownWarnings(hosts), ...idleDependentWarnings(step.stages, hosts)] : []
    return {
      ...step,
      ...(effects.length > 0 && { clientEffects: [...effects, ...(step.clientEffects ?? [])] }),
      ...(warnings.length > 0 && { warnings: [...(step.warnings ?? []), ...warnings] }),
    }
  }
  return { ...withEffects(plan), ...(plan.steps && { steps: plan.steps.map(withEffects) }) }
}
