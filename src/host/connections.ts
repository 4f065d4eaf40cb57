/** What a host sees of the connections to its member's ports. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Socket } from '../cluster/member.js'
import type { HostSession } from '../ssh/host-session.js'
import { nonEmptyLines } from './etcdctl.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'

/** A connection whose TLS handshake is rejected closes much sooner than this. */
const MIN_OPEN_MS = 500

/** Counts the addresses from which a connection to a port of the host stays open. Throws Failure. */
export const countConnectedAddresses = async (session: HostSession, port: number): Promise<number> => {
  const read = async (): Promise<readonly string[]> => {
    const { stdout } = await runScript(session, {
      label: `list the connections to port ${port}`,
      script: sh['accepted-connections'],
      args: [String(port)],
      timeoutMs: 5000,
    })
    return nonEmptyLines(stdout)
  }
  const before = new Set(await read())
  await sleep(MIN_OPEN_MS)
  const stillOpen = (await read()).filter((remote) => before.has(remote))
  return new Set(stillOpen.map((remote) => remote.split(':')[0])).size
}

export type PlainHttpResult = 'answers' | 'closed' | 'unknown'

/** Tests from the host whether each socket answers without TLS. Throws Failure if the host is unreachable. */
export const probePlainHttp = async (
  session: HostSession,
  sockets: readonly Socket[],
): Promise<readonly PlainHttpResult[]> => {
  const { stdout } = await session.run({
    label: 'ask without TLS',
    script: sh['probe-plain-http'],
    args: sockets.flatMap(({ address, port }) => [address, String(port)]),
    timeoutMs: 10_000 + 5000 * sockets.length,
  })
  const lines = stdout.split('\n')
  return sockets.map(
    (_, index) => (['answers', 'closed'] as const).find((one) => one === lines[index]) ?? 'unknown',
  )
}
