/**
 * Verifies that the other members can reach a member whose peer port has just been switched to TLS. A health
 * check cannot show this.
 */
import type { EngineState } from './work.js'

export const PEERS_CANNOT_CONNECT = 'the other members cannot connect to it with TLS'

/** Members dial a peer ten times a second, so one that can connect has done so long before. */
const CONNECT_MS = 10_000

/** Waits, at most until `latest`, for so many `others` to be connected to a member. Throws Error. */
export const requireConnectedPeers = async (
  work: EngineState,
  member: string,
  others: number,
  latest = Infinity,
): Promise<void> => {
  const { driver } = work
  const until = Math.min(driver.now() + CONNECT_MS, latest)
  for (let connected = 0; connected < others;) {
    connected = await driver.connectedPeers(member)
    if (connected < others && (driver.now() > until || work.cancelledAt !== undefined))
      throw new Error(
        `${connected} of ${others} are connected; if its journal says "rejected connection", add the address that it names to certificate-sans`,
      )
  }
}
