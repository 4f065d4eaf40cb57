/** What a host sees of the connections to its member's ports. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Socket } from '../cluster/member.js'
import type { HostSession } from '../ssh/port.js'
import { linesIn } from './etcdctl.js'
import { runScript } from './refusal.js'
import { sh } from './scripts.js'

/** A connection whose TLS handshake is rejected has ended long before this time is over. */
const LASTING_MS = 500

/** Counts the addresses from which a connection to a port of the host stays open. Throws Failure. */
export const countLastingSources = async (session: HostSession, port: number): Promise<number> => {
  const read = async (): Promise<readonly string[]> => {
    const { stdout } = await runScript(session, {
      label: `list the connections to port ${port}`,
      script: sh['accepted-connections'],
      args: [String(port)],
      timeoutMs: 5000,
    })
    return linesIn(stdout)
  }
  const before = new Set(await read())
  await sleep(LASTING_MS)
  const lasting = (await read()).filter((end) => before.has(end))
  return new Set(lasting.map((end) => end.split(':')[0])).size
}

export type PlainAnswer = 'answers' | 'closed' | 'unknown'

/** Tells for each socket whether it answers its own host without TLS. Throws Failure if the host does not. */
export const askWithoutTls = async (
  session: HostSession,
  sockets: readonly Socket[],
): Promise<readonly PlainAnswer[]> => {
  const { stdout } = await session.run({
    label: 'ask without TLS',
    script: sh['probe-plain-http'],
    args: sockets.flatMap(({ address, port }) => [address, String(port)]),
    timeoutMs: 10_000 + 5000 * sockets.length,
  })
  const lines = stdout.split('\n')
  return sockets.map(
    (_, at) => (['answers', 'closed'] as const).find((one) => one === lines[at]) ?? 'unknown',
  )
}
