import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { Operation } from '../../cluster/operations.js'
import { planBackup } from '../data/backup.js'
import { planDefrag } from '../data/defrag.js'
import type { Plan } from '../plan.js'
import { withAdviceToDeploy } from '../recovery/stopped.js'
import { planRestart } from '../restart/restart.js'
import { finalStep, type PlanWithTarget } from '../step.js'

/** The planners of operations that leave the members' configuration as it is. */
const OPERATION_PLANNERS: Readonly<
  Record<Operation, ((desired: Desired, observed: Observed, now: Date) => Plan) | undefined>
> = {
  deploy: undefined,
  health: undefined,
  status: undefined,
  diagnose: undefined,
  backup: planBackup,
  defrag: planDefrag,
  restart: planRestart,
  reboot: planRestart,
  snapshots: undefined,
  restore: undefined,
  'restore-keys': undefined,
  destroy: undefined,
}

/** Plans one of these operations as the only step of a run. Returns undefined for any other operation. */
export const planOtherOperation = (
  runDesired: Desired,
  observed: Observed,
  now: Date,
): PlanWithTarget | undefined => {
  const plan = OPERATION_PLANNERS[runDesired.operation]?.(runDesired, observed, now)
  return plan && finalStep(withAdviceToDeploy(plan, runDesired, observed, now), runDesired)
}
