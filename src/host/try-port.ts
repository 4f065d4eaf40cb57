import { errorClause } from '../failure.js'
import { type HostSession, OpenFailure } from '../ssh/host-session.js'
import { connectFromHost } from './network.js'

/** The result of a TCP connection attempt. `unknown` means that the host could not make the attempt. */
export interface PortAttempt {
  readonly outcome: 'open' | 'rejected' | 'timeout' | 'unknown'
  readonly reason: string
}

/** Leaves time for one lost SYN, which Linux sends again after a second. */
const CONNECT_SECONDS = 2
const OPEN: PortAttempt = { outcome: 'open', reason: '' }
const TIMED_OUT: PortAttempt = { outcome: 'timeout', reason: `no answer within ${CONNECT_SECONDS} s` }

/** Errors of connect(2) that come from the network. Others, such as a denial by SELinux, are local. */
const NETWORK_ERROR = /connection refused|no route to host|(?:network|host) is unreachable/i

const failedAttempt = (message: string): PortAttempt => {
  const [error] = NETWORK_ERROR.exec(message) ?? []
  return error
    ? { outcome: 'rejected', reason: error.toLowerCase() }
    : { outcome: 'unknown', reason: message }
}

/** Connects through the host's SSH server, which starts no process. Never rejects. */
export const tryPortByForwarding = async (
  session: HostSession,
  address: string,
  port: number,
): Promise<PortAttempt> => {
  try {
    const stream = await session.openTcp(address, port, CONNECT_SECONDS * 1000)
    stream.destroy()
    return OPEN
  } catch (error) {
    if (!(error instanceof OpenFailure)) return { outcome: 'unknown', reason: errorClause(error) }
    if (error.kind === 'prohibited') return { outcome: 'unknown', reason: 'SSH port forwarding is disabled' }
    return error.kind === 'timeout' ? TIMED_OUT : failedAttempt(error.message)
  }
}

/** Connects with bash on the host. Never rejects. */
export const tryPortWithBash = async (
  session: HostSession,
  address: string,
  port: number,
): Promise<PortAttempt> => {
  try {
    const result = await connectFromHost(session, address, port, {
      timeoutSeconds: CONNECT_SECONDS,
      readSeconds: 0,
    })
    if (result.kind === 'connected') return OPEN
    if (result.kind === 'timeout') return TIMED_OUT
    return failedAttempt(result.kind === 'refused' ? 'connection refused' : result.reason)
  } catch (error) {
    return { outcome: 'unknown', reason: errorClause(error) }
  }
}
