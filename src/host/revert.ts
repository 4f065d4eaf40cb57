import { shell } from '../advised-command.js'
import type { Layout } from '../cluster/desired.js'
import { RELEASE_STORE } from '../cluster/paths.js'
import type { TurnMarker } from '../cluster/roll/turn.js'
import { Failure } from '../failure.js'
import type { Command } from '../ssh/port.js'
import { describeHost, runScript } from './refusal.js'
import { revertUnit, rolledFiles, rollStateDir, ROOTS, lockFailures } from './roll.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'
import { turnMarkerText } from './turn-marker.js'

const SEE_JOURNAL = `see the journal of that host (${shell`journalctl -t etcd-deploy`})`

/**
 * Saves the member's current files in `previous/`, readable only by root, and starts the revert timer on its
 * host. Unless the change is confirmed within `seconds`, the host restores the files and restarts the service
 * by itself. A reboot also restores them, before etcd starts.
 *
 * If an earlier change is still unconfirmed, its saved files are kept and the timer starts again. Returns the
 * PID of the main process, or 0 if none runs. Throws Failure; the member is then unchanged.
 */
export const armRevert = async (site: Site, seconds: number, roots = ROOTS): Promise<number> => {
  const { layout } = site
  const state = rollStateDir(layout, roots)
  const { stdout } = await runScript(site, {
    ...stateFolderCommand('set the rollback timer', sh['start-rollback-timer'], [
      state,
      layout.serviceName,
      revertUnit(layout.serviceName),
      String(seconds),
      layout.binDir,
      RELEASE_STORE,
      roots.unitDir,
      sh.rollback,
      ...rolledFiles(layout, roots).flatMap(({ name, path }) => [name, path]),
    ]),
    state: 'the member was not touched',
    failures: {
      ...lockFailures(state),
      21: { why: 'an earlier change is still being rolled back', next: SEE_JOURNAL },
      23: { why: 'the host has no systemd-run', next: 'install the full systemd package there' },
    },
  })
  return Number(stdout.trim()) || 0
}

/**
 * Confirms a change: removes the revert timer, the saved files and the staged files. Then writes `line`,
 * unless it is empty, to the host's journal. The marker file of `turn` is written before the confirmation.
 *
 * Returns `reverted` if the host has already reverted the change. Otherwise returns `confirmed`, even if no
 * timer was set, so the call can be repeated. Throws Failure, also while a revert is in progress.
 */
export const disarmRevert = async (
  site: Site,
  line = '',
  roots = ROOTS,
  turn?: TurnMarker,
): Promise<'confirmed' | 'reverted'> => {
  const args = [...revertArguments(site.layout, roots), line, turn ? turnMarkerText(turn) : '']
  const { stdout } = await runScript(site, {
    ...stateFolderCommand('confirm the change', sh['confirm-change'], args),
    failures: {
      ...lockFailures(rollStateDir(site.layout, roots)),
      21: {
        why: 'it was not confirmed in time, and the host is already rolling it back',
        next: SEE_JOURNAL,
      },
    },
  })
  return stdout.trim() === 'reverted' ? 'reverted' : 'confirmed'
}

/**
 * Reverts a member's unconfirmed change now; also succeeds if the revert timer already has. Waits until
 * systemd reports on the new process, not until it is ready. A process from before `armRevert` is not
 * restarted. Returns `none` if there was nothing to revert. Throws Failure, also if the change was confirmed.
 */
export const revertNow = async (site: Site, roots = ROOTS): Promise<'reverted' | 'none'> => {
  const { layout } = site
  const state = rollStateDir(layout, roots)
  const args = [...revertArguments(layout, roots), layout.serviceName]
  const { stdout } = await runScript(site, {
    ...stateFolderCommand('roll back the change', sh['roll-back-now'], args),
    timeoutMs: 180_000,
    state: `the previous files are kept in ${state}/previous`,
    failures: ({ stderr }) => ({
      ...lockFailures(state),
      21: {
        why: stderr.trim().split('\n').slice(-3).join(' / ') || 'its script ended with an error',
        next: `fix that error: the host keeps retrying by itself (${shell`systemctl status ${revertUnit(layout.serviceName)}-again`})`,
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

const revertArguments = (layout: Layout, roots: typeof ROOTS): readonly string[] => [
  rollStateDir(layout, roots),
  revertUnit(layout.serviceName),
  roots.unitDir,
]

/** The time limit allows for a slow disk and for waiting for the lock of the member's state directory. */
const stateFolderCommand = (label: string, script: string, args: readonly string[]): Command => ({
  label,
  script,
  args,
  timeoutMs: 90_000,
})
