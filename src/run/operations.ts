import type { Asked, Mode, Modes, Operation } from '../cluster/operations.js'
import { backup, showBackupPlan } from './backup/backup.js'
import { listSnapshotsAndOldData } from './backup/snapshots.js'
import { deploy, showDeployPlan } from './deploy/deploy.js'
import { destroy } from './destroy.js'
import { diagnose } from './health/diagnose.js'
import { health, healthWithoutWaiting } from './health/health.js'
import { restartOrReboot } from './restart.js'
import { restoreKeys } from './restore/keys.js'
import { restore } from './restore/restore.js'
import type { Run } from './run.js'

type Work = (run: Run) => Promise<void>

/** The function for each operation and mode. Their requirements are in cluster/operations.ts. */
const WORK: { readonly [O in Operation]: Readonly<Record<Modes[O], Work>> } = {
  deploy: { plan: showDeployPlan, do: deploy },
  health: { do: health },
  status: { do: healthWithoutWaiting },
  diagnose: { do: diagnose },
  backup: { plan: showBackupPlan, do: backup },
  // Defragmentation uses the loop of a deploy, with another plan.
  defrag: { plan: showDeployPlan, do: deploy },
  restart: { plan: restartOrReboot('restart'), do: restartOrReboot('restart') },
  reboot: { plan: restartOrReboot('reboot'), do: restartOrReboot('reboot') },
  restore: { plan: restore, do: restore },
  snapshots: { do: listSnapshotsAndOldData },
  'restore-keys': { plan: restoreKeys, do: restoreKeys },
  destroy: { plan: destroy, do: destroy },
}

/** Runs the requested operation. Throws Failure unless all of it succeeded. */
export const performOperation = (run: Run, { operation, mode }: Asked): Promise<void> => {
  const modes: Readonly<Partial<Record<Mode, Work>>> = WORK[operation]
  const work = modes[mode]
  if (work === undefined) throw new Error(`${operation} has no mode ${mode}`)
  return work(run)
}
