/**
 * Verifies that the other members can reach a member whose peer port has just been switched to TLS. A health
 * check cannot show this.
 */
import type { EngineState } from './state.js'

export const PEERS_CANNOT_CONNECT = 'the other members cannot connect to it with TLS'

/** Members dial a peer ten times a second, so this is ample time to connect. */
const CONNECT_MS = 10_000

/** Waits until `others` members are connected to `member`, but not beyond `deadline`. Throws Error. */
export const requireConnectedPeers = async (
  engine: EngineState,
  member: string,
  others: number,
  deadline = Infinity,
): Promise<void> => {
  const { driver } = engine
  const until = Math.min(driver.now() + CONNECT_MS, deadline)
  for (let connected = 0; connected < others;) {
    connected = await driver.connectedPeers(member)
    if (connected < others && (driver.now() > until || engine.cancelledAt !== undefined))
      throw new Error(
        `${connected} of ${others} are connected; if its journal says "rejected connection", add the address that it names to certificate-sans`,
      )
  }
}
