/** Keeps a check without root connected to the hosts, which may refuse SSH for a while or reboot. */
import type { Member } from '../../cluster/member.js'
import { NO_SESSION } from '../../health/metrics-port.js'
import type { Site } from '../../host/site.js'
import { isTransient } from '../../ssh/connect-failure.js'
import { CONNECTION_LOST } from '../../ssh/forward.js'
import { type HostSession, OpenFailure } from '../../ssh/host-session.js'

/** Forwards connections through the current session to a member's host. Without one, they fail. */
export interface HostRoute extends Pick<Site, 'member' | 'openTcp'> {
  /** Logs in again if there is no session. Never rejects. */
  readonly reconnect: () => Promise<void>
  /** Checks whether the login failed in a way that waiting does not fix, such as with a rejected key. */
  readonly isRejected: () => boolean
  /** Closes the sessions that `reconnect` has opened. */
  readonly close: () => Promise<void>
}

/** The sessions and failures of the run's first connection, and a function to log in again. */
export interface Logins {
  readonly sessions: readonly HostSession[]
  /** By member name. */
  readonly failures: ReadonlyMap<string, unknown>
  readonly logIn: (member: Member) => Promise<HostSession>
}

export const hostRoute = (member: Member, { sessions, failures, logIn }: Logins): HostRoute => {
  let session = sessions.find((one) => one.member === member.name)
  let isRejected = session === undefined && !isTransient(failures.get(member.name))
  let pending: Promise<void> | undefined
  let isClosed = false
  const opened: HostSession[] = []
  const close = async (): Promise<void> => {
    isClosed = true
    await Promise.all(opened.splice(0).map((one) => one.close()))
  }
  const connect = async (): Promise<void> => {
    try {
      opened.push((session = await logIn(member)))
      if (isClosed) await close()
    } catch (error) {
      isRejected = !isTransient(error)
    }
  }
  return {
    member: member.name,
    openTcp: async (...target) => {
      const used = session
      try {
        if (used) return await used.openTcp(...target)
      } catch (error) {
        if (!(error instanceof OpenFailure && error.message.startsWith(CONNECTION_LOST))) throw error
        if (session === used) session = undefined
      }
      throw new OpenFailure('failed', NO_SESSION)
    },
    reconnect: async () => {
      if (session === undefined && !isRejected)
        await (pending ??= connect().finally(() => (pending = undefined)))
    },
    isRejected: () => isRejected,
    close,
  }
}
