/** Moves a member's data under its rollback timer (sh/lib/move.sh). */
import { shell } from '../advised-command.js'
import type { DirectoryMove } from '../cluster/paths.js'
import { fileTimestamp, formatDuration } from '../time/format.js'
import { nonEmptyLines } from './etcdctl.js'
import { putFiles, rootOnlyFile } from './files.js'
import { runScript } from './run-script.js'
import { armRollbackTimer } from './rollback-timer.js'
import { lockFailures, rollbackUnitName, memberStateDir, HOST_DIRS, stageNext } from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

/** The time limits of a move, in milliseconds. */
export interface MoveLimits {
  /** For copying the data to another disk. */
  readonly copyMs: number
  /** For the member to join the cluster again. */
  readonly startMs: number
}

export interface DataMove extends MoveLimits {
  readonly moves: readonly DirectoryMove[]
  /** The text of the unit that names the new directories. */
  readonly unit: string
  readonly at: Date
}

/** systemd waits 90 s for a service to stop, and then kills it. */
const STOP_MS = 100_000

/** The timer must not fire during the move, or systemd would delay the member's start for the rollback. */
const TIMER_SLACK_MS = 30_000

const timeForMove = ({ copyMs, startMs }: MoveLimits): number => STOP_MS + copyMs + startMs

/**
 * Stops a member, moves its data or WAL, and starts it with the new unit. A directory that goes to another
 * disk is copied, and the original is renamed. Returns the paths of these originals. Throws Failure. Even
 * after a failure, the host keeps or rolls back the move by itself; `finishOrRollBackMove` reports which.
 */
export const moveData = async (site: Site, move: DataMove, roots = HOST_DIRS): Promise<readonly string[]> => {
  const { serviceName, serviceUser } = site.layout
  const stateDir = memberStateDir(site.layout, roots)
  const content = `${serviceUser}\n${fileTimestamp(move.at)}\n`
  await stageNext(site, { unit: move.unit }, roots)
  await putFiles(site, [rootOnlyFile(`${stateDir}/next/moves`, content)])
  await armRollbackTimer(site, Math.ceil((timeForMove(move) + TIMER_SLACK_MS) / 1000), roots)
  const seconds = String(Math.ceil(move.startMs / 1000))
  const next = `see the last lines of its journal (${shell`journalctl -u ${serviceName}`}) in the log and fix the reported error`
  const { stdout } = await runScript(site, {
    label: 'move the data of the member',
    script: sh['move-data'],
    args: [
      stateDir,
      rollbackUnitName(serviceName),
      roots.unitDir,
      serviceName,
      seconds,
      ...move.moves.flat(),
    ],
    timeoutMs: timeForMove(move),
    failures: {
      ...lockFailures(stateDir),
      21: { why: 'the rollback timer is not running' },
      23: { why: 'etcd did not start in the new directories', next },
      24: {
        why: `etcd did not join the cluster within ${formatDuration(move.startMs)} (health-timeout)`,
        next,
      },
    },
  })
  return nonEmptyLines(stdout)
}

/**
 * Makes the host finish or roll back a data move now, after any work in progress. The host keeps the move if
 * the member serves from its new directories. Otherwise it moves the data back and starts the member. Returns
 * whether the move was kept. Throws Failure.
 */
export const finishOrRollBackMove = async (
  site: Site,
  limits: MoveLimits,
  roots = HOST_DIRS,
): Promise<boolean> => {
  const { layout } = site
  const stateDir = memberStateDir(layout, roots)
  const { stdout } = await runScript(site, {
    label: 'finish or roll back the move of the data',
    script: sh['roll-back-now'],
    args: [stateDir, rollbackUnitName(layout.serviceName), roots.unitDir, layout.serviceName],
    timeoutMs: 2 * timeForMove(limits),
    failures: {
      ...lockFailures(stateDir),
      21: {
        why: 'the data could not be brought back to its old directory',
        next:
          `fix what ${shell`journalctl -t etcd-deploy`} reports on that host, such as a disk that is full or not mounted; if ` +
          `the disk with the data is permanently lost, delete ${stateDir}/previous/move-* to have the member replaced`,
      },
    },
  })
  return stdout.trim() === 'confirmed'
}
