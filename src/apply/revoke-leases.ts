/*
 * Revokes many leases in a restored member over one forwarded connection. etcdctl needs a process for each
 * lease, so thousands of leases would take minutes, during which no client is served.
 */
import { STATE_DIR } from '../cluster/paths.js'
import { DEADLINE_EXCEEDED } from '../cluster/status/answers.js'
import { revokeLeaseRpc } from '../etcd/api/rpc.js'
import { runScript } from '../host/run-script.js'
import { sh } from '../host/scripts.js'
import type { Site } from '../host/site.js'
import { RpcError, tokenClient } from '../observe/token-client.js'

const TIMEOUT_MS = 30_000
/** Requests that arrive together share a write to the disk. */
const PARALLEL_REQUESTS = 128

/**
 * Revokes leases in a restored member that clients cannot reach yet (`withIsolatedMember`), using the
 * member's temporary TLS files. Ignores etcd's answers, because a lease may expire meanwhile, so the caller
 * must check which leases remain. Rejects if sshd forbids forwarding, or the connection fails.
 */
export const revokeOverConnection = async (
  site: Site,
  [ca, cert, key]: readonly string[],
  ids: readonly string[],
  signal: AbortSignal,
): Promise<void> => {
  const { stdout } = await runScript(site, {
    label: 'read the port of the new member',
    script: sh['print-file'],
    args: [`${STATE_DIR}/${site.layout.serviceName}/restore-port`],
    timeoutMs: TIMEOUT_MS,
  })
  const client = tokenClient(`https://127.0.0.1:${Number(stdout)}`, { ca, cert, key }, undefined, site)
  const remaining = ids.values()
  await client.withConnection(TIMEOUT_MS, (send) => {
    const revokeRemaining = async (): Promise<void> => {
      for (const id of remaining) {
        signal.throwIfAborted()
        await send(revokeLeaseRpc(id)).catch((error: unknown) => {
          if (!(error instanceof RpcError) || error.message.endsWith(DEADLINE_EXCEEDED)) throw error
        })
      }
    }
    return Promise.all(Array.from({ length: PARALLEL_REQUESTS }, revokeRemaining))
  })
}
