import type { Layout } from '../cluster/desired.js'
import { STORE } from '../cluster/places.js'
import { Failure } from '../failure.js'
import type { Command, HostSession } from '../ssh/port.js'
import { mustSucceed, whereOf } from './refusal.js'
import { revertUnit, rolledFiles, rollState, ROOTS, lockRefusals } from './roll.js'
import sh from './sh.json'

const NEXT_LOOK = 'see the journal of that host (journalctl -t etcd-deploy)'

/**
 * Keeps what is in place now in `previous/`, readable for root alone, and starts a timer of systemd on the host: unless confirmed
 * within `seconds` (from now), it puts everything back and restarts the service, without us; a reboot before that does so too,
 * before etcd starts. Where an unconfirmed change is there already, what was kept before that one stays, and the time begins anew.
 * Gives the pid of the main process, 0 where none runs. Throws Failure; the member is then as it was.
 */
export const armRevert = async (
  session: HostSession,
  layout: Layout,
  seconds: number,
  roots = ROOTS,
): Promise<number> => {
  const state = rollState(layout, roots)
  const result = await session.run(
    command('set the timer that reverts a failed change', sh['arm-revert'], [
      state,
      layout.serviceName,
      revertUnit(layout.serviceName),
      String(seconds),
      layout.binDir,
      STORE,
      roots.unitDir,
      sh.revert,
      ...rolledFiles(layout, roots).flatMap(({ name, path }) => [name, path]),
    ]),
  )
  mustSucceed(
    session,
    'cannot set the timer that reverts a failed change',
    result,
    {
      ...lockRefusals(state),
      21: { why: 'an earlier change is still being reverted', next: NEXT_LOOK },
      23: { why: 'the host has no systemd-run', next: 'install the full systemd package there' },
    },
    'the member was not touched',
  )
  return Number(result.stdout.trim()) || 0
}

/**
 * Confirms the change: timer, kept files and staged files go. `reverted`: too late, the host has taken it back since it was
 * armed. Where nothing is armed and nothing was taken back: `confirmed`, as when asked once more. `line`: for the host's own journal, once
 * that is done; empty: none. Throws Failure, also where a revert was begun and has not ended.
 */
export const disarm = async (
  session: HostSession,
  layout: Layout,
  line = '',
  roots = ROOTS,
): Promise<'confirmed' | 'reverted'> => {
  const args = [...argumentsOf(layout, roots), line]
  const result = await session.run(command('confirm the change', sh.disarm, args))
  mustSucceed(session, 'cannot confirm the change', result, {
    ...lockRefusals(rollState(layout, roots)),
    21: {
      why: 'it was not confirmed in time, and the host is already reverting it',
      next: NEXT_LOOK,
    },
  })
  return result.stdout.trim() === 'reverted' ? 'reverted' : 'confirmed'
}

/**
 * Takes the change back at once, by the very unit the timer would start; also where the timer did so before. Waits until what
 * is seen of the service is of after that, not until it is ready. A process that runs since before `armRevert` is left alone.
 * `none`: there was nothing to take back. Throws Failure where it was confirmed before, or could not be taken back.
 */
export const revertNow = async (
  session: HostSession,
  layout: Layout,
  roots = ROOTS,
): Promise<'reverted' | 'none'> => {
  const state = rollState(layout, roots)
  const args = [...argumentsOf(layout, roots), layout.serviceName]
  const result = await session.run({
    ...command('revert the change', sh['revert-now'], args),
    timeoutMs: 180_000,
  })
  mustSucceed(
    session,
    'cannot revert the change',
    result,
    {
      ...lockRefusals(state),
      21: {
        why: result.stderr.trim().split('\n').slice(-3).join(' / ') || 'its script ended with an error',
        next: `fix that error: the host keeps retrying by itself (systemctl status ${revertUnit(layout.serviceName)}-again)`,
      },
    },
    `the previous files are kept in ${state}/previous`,
  )
  const outcome = result.stdout.trim()
  if (outcome === 'confirmed') {
    throw new Failure({
      what: 'cannot revert the change',
      where: whereOf(session),
      why: 'it was already confirmed',
      state: 'the member keeps the change',
    })
  }
  return outcome === 'reverted' ? 'reverted' : 'none'
}

const argumentsOf = (layout: Layout, roots: typeof ROOTS): readonly string[] => [
  rollState(layout, roots),
  revertUnit(layout.serviceName),
  roots.unitDir,
]

/** Long enough for the lock, which others hold for moments, and for a slow disk. */
const command = (label: string, script: string, args: readonly string[]): Command => ({
  label,
  script,
  args,
  timeoutMs: 90_000,
})
