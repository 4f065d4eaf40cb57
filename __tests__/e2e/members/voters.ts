import { setTimeout as sleep } from 'node:timers/promises'
import { type ClientTls, memberGateway } from '../support/member-gateway.js'

const EVERY_MS = 100

/**
 * Returns the result of `work`, and the lowest number of voters that the member at `address` listed
 * meanwhile.
 */
export const fewestVoters = async <T>(
  address: string,
  tls: ClientTls,
  work: () => Promise<T>,
): Promise<{ readonly fewest: number; readonly result: T }> => {
  const { ask, close } = memberGateway(address, tls, { timeoutMs: 20_000 })
  const seen: number[] = []
  let on = true
  const observe = async (): Promise<void> => {
    const { members } = (await ask('/v3/cluster/member/list', {})) as { members: { isLearner?: boolean }[] }
    seen.push(members.filter(({ isLearner }) => isLearner !== true).length)
  }
  const looking = (async () => {
    while (on) {
      await observe()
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
