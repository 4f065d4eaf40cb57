/*
 * Revokes many leases in a restored member over one forwarded connection. etcdctl needs a process for each
 * lease, so thousands of leases would take minutes, during which no client is served.
 */
import { type ClientHttp2Session, connect } from 'node:http2'
import { connect as tlsConnect } from 'node:tls'
import { STATE_DIR } from '../cluster/paths.js'
import { runScript } from './run-script.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

const IDLE_TIMEOUT_MS = 30_000
/** Requests that arrive together share a write to the disk. */
const PARALLEL_REQUESTS = 128

/** Returns a LeaseRevokeRequest (api/etcdserverpb/rpc.proto) in gRPC's frame. `id` is in signed hex. */
const revokeRequest = (id: string): Buffer => {
  let rest = BigInt.asUintN(64, id.startsWith('-') ? -BigInt(`0x${id.slice(1)}`) : BigInt(`0x${id}`))
  // A protobuf message whose only field has the number 1, and is encoded as a varint.
  const message = [0x08]
  for (; rest > 0x7fn; rest >>= 7n) message.push(Number(rest & 0x7fn) | 0x80)
  message.push(Number(rest))
  return Buffer.from([0, 0, 0, 0, message.length, ...message])
}

/** Resolves when the call ends, whatever etcd answered. Rejects if the stream fails. */
const sendLeaseRevoke = (client: ClientHttp2Session, id: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const request = client.request({
      ':method': 'POST',
      ':path': '/etcdserverpb.Lease/LeaseRevoke',
      'content-type': 'application/grpc',
      te: 'trailers',
    })
    request.on('error', reject).on('close', resolve).resume().end(revokeRequest(id))
  })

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
    timeoutMs: IDLE_TIMEOUT_MS,
  })
  const [host, port] = ['127.0.0.1', Number(stdout)]
  const socket = await site.openTcp(host, port, IDLE_TIMEOUT_MS)
  const client = connect(`https://${host}:${port}`, {
    createConnection: () => tlsConnect({ socket, host, ca, cert, key, ALPNProtocols: ['h2'] }),
  })
  // The requests fail with the error of their connection.
  client.on('error', () => undefined)
  client.setTimeout(IDLE_TIMEOUT_MS, () => client.destroy(new Error('the member stopped answering')))
  const remaining = ids.values()
  const revokeRemaining = async (): Promise<void> => {
    for (const id of remaining) {
      signal.throwIfAborted()
      await sendLeaseRevoke(client, id)
    }
  }
  try {
    await Promise.all(Array.from({ length: PARALLEL_REQUESTS }, revokeRemaining))
  } finally {
    client.destroy()
    socket.destroy()
  }
}
