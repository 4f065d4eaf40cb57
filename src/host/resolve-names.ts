import type { UnresolvedName } from '../cluster/addresses.js'
import type { HostSession } from '../ssh/host-session.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

/** Exit statuses of getent(1) and timeout(1). Any other, as for a missing getent, is inconclusive. */
const NOT_FOUND = 2
const TIMED_OUT = 124

/** Returns the names that a host cannot resolve. Throws Failure if the host cannot be reached. */
export const findUnresolvedNames = async (
  session: HostSession,
  names: readonly string[],
): Promise<readonly UnresolvedName[]> => {
  if (names.length === 0) return []
  const { stdout } = await runScript(session, {
    label: 'resolve member names',
    script: sh['resolve-names'],
    args: names,
    timeoutMs: 30_000,
  })
  const lines = stdout.split('\n')
  return names.flatMap((name) => {
    const timedOut = lines.includes(`${name} ${TIMED_OUT}`)
    return timedOut || lines.includes(`${name} ${NOT_FOUND}`)
      ? { member: session.member, name, timedOut }
      : []
  })
}
