import { describe, expect, it } from 'vitest'
import { clearStagedOnFailure } from '../../src/apply/carry-out.js'
import type { HostSession } from '../../src/ssh/port.js'
import { desired, names } from '../plan/world.js'

/** Sessions on which nothing can be done on the first host. */
const sessions = () => {
  const ran: string[] = []
  const cleanupSessions = names.map(
    (member) =>
      ({
        member,
        target: 'root@host:22',
        run: ({ label }) => {
          ran.push(`${member}: ${label}`)
          return member === names[0]
            ? Promise.reject(new Error('the connection is lost'))
            : Promise.resolve({ code: 0, stdout: '', stderr: '' })
        },
      }) as HostSession,
  )
  return { ran, cleanupSessions }
}

const { signal } = new AbortController()
const reason = new Error('the run was cancelled')

describe('what is staged', () => {
  it('stays where all of it came to its end', async () => {
    const { ran, cleanupSessions } = sessions()
    await clearStagedOnFailure({ desired, cleanupSessions, signal }, () => Promise.resolve())
    expect(ran).toEqual([])
  })

  it('goes from every host where it failed or was cancelled, and that is what is told', async () => {
    const { ran, cleanupSessions } = sessions()
    const failing = clearStagedOnFailure({ desired, cleanupSessions, signal }, () => Promise.reject(reason))
    await expect(failing).rejects.toBe(reason)
    expect(ran).toEqual(names.map((name) => `${name}: remove the files staged for the member`))
  })

  it('holds a cancel up for a moment only, where a host does not answer any more', async () => {
    const silent = {
      member: 'm',
      target: 'x',
      run: () => new Promise(() => undefined),
    } as unknown as HostSession
    const cancelled = { desired, cleanupSessions: [silent], signal: AbortSignal.abort(reason) }
    await expect(clearStagedOnFailure(cancelled, () => Promise.reject(reason))).rejects.toBe(reason)
  })
})
