import { createSecureContext } from 'node:tls'
import { describe, expect } from 'vitest'
import { connectionTo } from '../../../campaign/etcd.js'
import { shownLog } from '../support/shape.js'
import { delaySyncs } from './disk-injections.js'
import { onEachRelease, SETTLE, type Target } from './fault-suite.js'
import type { Mode } from './modes.js'

const DELAYS_MS = [50, 120, 300, 700, 2000, 4000, 8000]

/** `diagnose` is left out, because it always watches the metrics. */
const CHECKS: readonly Mode[] = ['root', 'withoutRoot', 'endpoints', 'status', 'root']

/** With these, the slow syncs before a check are too few to show in the counters since the start. */
const FAST_WRITES = 1000

/** The restart clears the slow syncs of the previous check, which would give the fault away. */
const buildFastHistory = async ({ onFollower, addresses, follower, client }: Target): Promise<void> => {
  await onFollower('systemctl restart etcd')
  const way = { url: `https://${addresses[follower - 1]}:2379`, secureContext: createSecureContext(client) }
  const member = connectionTo(() => [way])
  try {
    for (let n = 0; n < FAST_WRITES; n++) await member.call('KV/Put', { 1: 'history' }, SETTLE.timeout)
  } finally {
    member.close()
  }
}

describe('a member with a long history of fast writes', { tags: ['long'] }, () =>
  onEachRelease((test) => {
    for (const byMs of DELAYS_MS)
      test(`has its syncs of ${byMs} ms reported at their onset, in five of five checks`, async (target) => {
        for (const mode of CHECKS) {
          await buildFastHistory(target)
          const { fix } = await delaySyncs(target, [target.follower], { byMs, forMs: 200 })
          const { result, findings } = await target.check(mode).finally(fix)
          const slow = findings.filter(({ kind }) => kind === 'slow-disk').map(({ member }) => member)
          expect.soft(slow, `${mode}: ${shownLog(result)}`).toEqual([target.name(target.follower)])
        }
      })
  }),
)
