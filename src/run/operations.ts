import type { Mode, Modes, Operation } from '../cluster/operations.js'
import { withChangesOfRun } from './ending/state-of-run.js'
import { health, healthWithoutWaiting } from './health/health.js'
import { loadDeploy } from './lazy.js'
import { loadExecutors } from './load-executors.js'
import type { Run } from './run.js'

type OperationHandler = (run: Run) => Promise<void>

/** Returns a handler that loads its module when it is called. */
const lazily =
  <Name extends string>(
    load: () => Promise<Readonly<Record<NoInfer<Name>, OperationHandler>>>,
    name: Name,
  ): OperationHandler =>
  async (run) =>
    (await load())[name](run)

// `deploy` covers every change of the desired state: a new cluster, upgrades, settings and membership.
const DEPLOY = { plan: lazily(loadDeploy, 'showDeployPlan'), do: lazily(loadDeploy, 'deploy') }

const inBothModes = (handler: OperationHandler) => ({ plan: handler, do: handler })

/** The function for each operation and mode. Their requirements are in cluster/operations.ts. */
const HANDLERS: { readonly [O in Operation]: Readonly<Record<Modes[O], OperationHandler>> } = {
  deploy: DEPLOY,
  health: { do: health },
  status: { do: healthWithoutWaiting },
  diagnose: { do: lazily(loadExecutors, 'diagnose') },
  backup: { plan: lazily(loadExecutors, 'showBackupPlan'), do: lazily(loadExecutors, 'backup') },
  // Defragmentation uses the loop of a deploy, with another plan.
  defrag: DEPLOY,
  restart: inBothModes(lazily(loadExecutors, 'restart')),
  reboot: inBothModes(lazily(loadExecutors, 'reboot')),
  restore: inBothModes(lazily(loadExecutors, 'restore')),
  snapshots: { do: lazily(loadExecutors, 'listSnapshotsAndOldData') },
  'restore-keys': inBothModes(lazily(loadExecutors, 'restoreKeys')),
  destroy: inBothModes(lazily(loadExecutors, 'destroy')),
}

/** Runs the requested operation. Throws Failure unless all of it succeeded. */
export const performOperation = (run: Run): Promise<void> => {
  const { operation, mode } = run.desired
  const modes: Readonly<Partial<Record<Mode, OperationHandler>>> = HANDLERS[operation]
  const handler = modes[mode]
  if (handler === undefined) throw new Error(`${operation} has no mode ${mode}`)
  // Log groups report their own progress. This covers the work between them, so that no wait is silent.
  return run.activity
    .during(`${operation} is still running`, () => handler(run))
    .catch((error: unknown) => {
      throw withChangesOfRun(error, run.progress)
    })
}
