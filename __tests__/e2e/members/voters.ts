import { setTimeout as sleep } from 'node:timers/promises'
import { type ClientTls, memberGateway } from '../support/member-gateway.js'

const EVERY_MS = 100

/** How many members vote by the list that the member at `address` has, the fewest at any moment of `work`; and what came of that. */
export const fewestVoters = async <T>(
  address: string,
  tls: ClientTls,
  work: () => Promise<T>,
): Promise<{ readonly fewest: number; readonly result: T }> => {
  const { ask, close } = memberGateway(address, tls, { timeoutMs: 20_000 })
  const seen: number[] = []
  let on = true
  const look = async (): Promise<void> => {
    const { members } = (await ask('/v3/cluster/member/list', {})) as { members: { isLearner?: boolean }[] }
    seen.push(members.filter(({ isLearner }) => isLearner !== true).length)
  }
  const looking = (async () => {
    while (on) {
      await look()
      await sleep(EVERY_MS)
    }
  })()
  try {
    return { result: await work(), fewest: Math.min(...seen) }
  } finally {
    on = false
    await looking.finally(close)
  }
}
