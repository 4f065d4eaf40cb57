/** Controls the timer with which a host rolls back an unconfirmed change by itself, even if the run dies. */

import { shell } from '../advised-command.js'
import type { Layout } from '../cluster/desired.js'
import { RELEASE_STORE } from '../cluster/paths.js'
import type { TurnMarker } from '../cluster/roll/turn.js'
import { Failure } from '../failure.js'
import type { Command } from '../ssh/host-session.js'
import { describeHost, runScript } from './run-script.js'
import {
  rollbackUnitName,
  replaceableFiles,
  memberStateDir,
  HOST_DIRS,
  lockFailures,
} from './staged-files.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'
import { turnMarkerText } from './turn-marker.js'

const SEE_JOURNAL = `see the journal of that host (${shell`journalctl -t etcd-deploy`})`

/**
 * Saves the member's current files in `previous/`, readable only by root, and starts the rollback timer on
 * its host. Unless the change is confirmed within `seconds`, the host restores the files and restarts the
 * service by itself. A reboot also restores them, before etcd starts.
 *
 * If an earlier change is still unconfirmed, its saved files are kept and the timer starts again. Returns the
 * PID of the main process, or 0 if none runs. Throws Failure; the member is then unchanged.
 */
export const armRollbackTimer = async (site: Site, seconds: number, roots = HOST_DIRS): Promise<number> => {
  const { layout } = site
  const stateDir = memberStateDir(layout, roots)
  const { stdout } = await runScript(site, {
    ...stateDirCommand('set the rollback timer', sh['start-rollback-timer'], [
      stateDir,
      layout.serviceName,
      rollbackUnitName(layout.serviceName),
      String(seconds),
      layout.binDir,
      RELEASE_STORE,
      roots.unitDir,
      sh.rollback,
      ...replaceableFiles(layout, roots).flatMap(({ name, path }) => [name, path]),
    ]),
    state: 'the member was not touched',
    failures: {
      ...lockFailures(stateDir),
      21: { why: 'an earlier change is still being rolled back', next: SEE_JOURNAL },
      23: { why: 'the host has no systemd-run', next: 'install the full systemd package there' },
    },
  })
  return Number(stdout.trim()) || 0
}

/**
 * Confirms a change: removes the rollback timer, the saved files and the staged files. Before that, writes
 * `turn`, which tells a later run what remains to do for this member. Afterwards, writes `auditText` to the
 * host's journal, unless it is empty.
 *
 * Returns `reverted` if the host has already rolled back the change. Otherwise returns `confirmed`, even if
 * no timer was set, so the call can be repeated. Throws Failure, also while a rollback is in progress.
 */
export const disarmRollbackTimer = async (
  site: Site,
  auditText = '',
  roots = HOST_DIRS,
  turn?: TurnMarker,
): Promise<'confirmed' | 'reverted'> => {
  const args = [...rollbackArguments(site.layout, roots), auditText, turn ? turnMarkerText(turn) : '']
  const { stdout } = await runScript(site, {
    ...stateDirCommand('confirm the change', sh['confirm-change'], args),
    failures: {
      ...lockFailures(memberStateDir(site.layout, roots)),
      21: {
        why: 'it was not confirmed in time, and the host is already rolling it back',
        next: SEE_JOURNAL,
      },
    },
  })
  return stdout.trim() === 'reverted' ? 'reverted' : 'confirmed'
}

/**
 * Rolls back a member's unconfirmed change now, and also succeeds if the timer has already done so. Waits
 * until systemd has started the new process, not until it is ready. A process from before `armRollbackTimer`
 * is not restarted. Returns `none` if there was nothing to roll back. Throws Failure, also if the change was
 * confirmed.
 */
export const rollBackNow = async (site: Site, roots = HOST_DIRS): Promise<'reverted' | 'none'> => {
  const { layout } = site
  const stateDir = memberStateDir(layout, roots)
  const args = [...rollbackArguments(layout, roots), layout.serviceName]
  const { stdout } = await runScript(site, {
    ...stateDirCommand('roll back the change', sh['roll-back-now'], args),
    timeoutMs: 180_000,
    state: `the previous files are kept in ${stateDir}/previous`,
    failures: ({ stderr }) => ({
      ...lockFailures(stateDir),
      21: {
        why: stderr.trim().split('\n').slice(-3).join(' / ') || 'its script ended with an error',
        next: `fix that error: the host keeps retrying by itself (${shell`systemctl status ${rollbackUnitName(layout.serviceName)}-again`})`,
      },
    }),
  })
  const outcome = stdout.trim()
  if (outcome === 'confirmed') {
    throw new Failure({
      what: 'cannot roll back the change',
      where: describeHost(site),
      why: 'it was already confirmed',
      state: 'the member keeps the change',
    })
  }
  return outcome === 'reverted' ? 'reverted' : 'none'
}

const rollbackArguments = (layout: Layout, roots: typeof HOST_DIRS): readonly string[] => [
  memberStateDir(layout, roots),
  rollbackUnitName(layout.serviceName),
  roots.unitDir,
]

/** The time limit allows for a slow disk and for waiting for the lock of the member's state directory. */
const stateDirCommand = (label: string, script: string, args: readonly string[]): Command => ({
  label,
  script,
  args,
  timeoutMs: 90_000,
})
