import { createConnection, createServer, type AddressInfo, type Socket } from 'node:net'

export interface DelayProxy {
  /** On 127.0.0.1. */
  readonly port: number
  close(): Promise<void>
}

/**
 * The number of sequential round trips through the proxies that share this counter. Each chunk counts as a
 * reply to everything that its sender has received, so the count is never too low. It is exact if the delay
 * is longer than any concurrent work.
 */
export interface Trips {
  count: number
}

/**
 * The delays at which to count round trips. The count is never too low, so the lowest one is the most accurate.
 * A reply that takes longer than the delay counts twice, so a slow or busy machine needs the longer delays.
 */
export const COUNTING_DELAYS_MS = [400, 1000, 1500]

/**
 * A TCP proxy that simulates a link with a round-trip time of `rttMs`. Each chunk arrives in order after half
 * of that time, and opening a connection takes one round trip. A half-close is delayed like data, and leaves
 * the other direction open. `bytesPerMs` limits the bandwidth toward the target. As on a real link, the excess
 * waits in the sender's socket, so that the sender notices the limit.
 */
export const delayProxy = async (
  target: { readonly host: string; readonly port: number },
  rttMs: number,
  trips: Trips = { count: 0 },
  bytesPerMs = Infinity,
): Promise<DelayProxy> => {
  const open = new Set<Socket>()
  const keep = (socket: Socket): Socket => {
    open.add(socket)
    return socket.setNoDelay(true).once('close', () => open.delete(socket))
  }
  const server = createServer({ allowHalfOpen: true }, (near) => {
    keep(near)
    const connectedAt = performance.now() + rttMs
    const far = new Promise<Socket>((reached) => {
      const dial = (): void => reached(keep(createConnection({ ...target, allowHalfOpen: true })))
      at(connectedAt + rttMs / 2, dial)
    })
    // Data sent during the simulated handshake is held until the handshake ends.
    const there = line(rttMs / 2, connectedAt)
    const back = line(rttMs / 2, 0)
    const toFar = (act: (socket: Socket) => void) => there(() => void far.then(act))
    // The round trip that the server is answering. The first one opened the connection.
    let answering = trips.count + 2
    near.on('data', (piece) => {
      const trip = trips.count + 1
      toFar((socket) => {
        answering = Math.max(answering, trip)
        socket.write(piece)
      })
      if (bytesPerMs === Infinity) return
      near.pause()
      at(performance.now() + piece.length / bytesPerMs, () => near.resume())
    })
    near.on('end', () => toFar((socket) => socket.end()))
    // Forward a connection error to the other side as a reset.
    near.on('error', () => toFar((socket) => socket.resetAndDestroy()))
    void far.then((socket) => {
      socket.on('data', (piece) => {
        const trip = answering
        back(() => {
          trips.count = Math.max(trips.count, trip)
          near.write(piece)
        })
      })
      socket.on('end', () => back(() => near.end()))
      socket.on('error', () => back(() => near.resetAndDestroy()))
    })
  })
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
  return {
    port: (server.address() as AddressInfo).port,
    close: () =>
      new Promise((closed) => {
        server.close(() => closed())
        for (const socket of open) socket.destroy()
      }),
  }
}

/** Delays one direction by `delayMs`, in order. It is busy until `from`. */
const line = (delayMs: number, from: number): ((act: () => void) => void) => {
  const underWay: { readonly due: number; readonly act: () => void }[] = []
  const deliver = (): void => {
    while (underWay[0] !== undefined && underWay[0].due <= performance.now()) underWay.shift()?.act()
    if (underWay[0] !== undefined) at(underWay[0].due, deliver)
  }
  return (act) => {
    underWay.push({ due: Math.max(performance.now(), from) + delayMs, act })
    if (underWay.length === 1) deliver()
  }
}

/** Checks the time again, because a Node.js timer can fire a millisecond early. */
const at = (due: number, act: () => void): void => {
  const left = due - performance.now()
  if (left <= 0) act()
  else setTimeout(() => at(due, act), Math.ceil(left))
}
