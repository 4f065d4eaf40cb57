/**
 * Three shortcuts through private fields of ssh2, whose version is pinned for that reason. Each saves a round
 * trip that the public API cannot, as measured against OpenSSH behind bench/delay-proxy.ts.
 *
 * Sessions are opened in advance, so a command takes 1 round trip. With `client.exec`, which node-ssh's
 * `execCommand` also calls, it takes 2: one to open the session and one to run the command.
 *
 * A short input follows its command at once. Sent after the server has confirmed the start, it takes a
 * further round trip, even if it is empty and the script only waits for its end.
 *
 * The key is offered together with its signature, so connecting and testing the login takes 7 round trips.
 * With ssh2's own login it takes 8.
 */
import type { Client, ClientChannel, AuthHandlerMiddleware, ParsedKey } from 'ssh2'
import type { UsableKey } from './private-key.js'

/** The private fields that ssh2's `exec` uses (lib/client.js, openChannel and reqExec). */
interface Ssh2Internals {
  readonly _chanMgr: { add(opened: OpenCallback): number }
  readonly _protocol: {
    session(id: number, window: number, packetSize: number): void
    exec(id: number, line: string, wantReply: true): void
    channelData(id: number, data: Buffer): void
    readonly _remoteIdentRaw: Buffer
  }
}

type OpenCallback = ((error: Error | undefined, channel: ClientChannel) => void) & { type?: 'session' }

/** The private fields of an open session channel. */
interface ChannelInternals {
  readonly incoming: { readonly state: string }
  readonly outgoing: {
    readonly id: number
    readonly state: string
    readonly packetSize: number
    window: number
  }
  readonly _callbacks: ((failed: unknown) => void)[]
  subtype: string
}

/** The sizes that ssh2 uses for its own channels (lib/Channel.js). */
const WINDOW = 2 * 1024 * 1024
const PACKET_SIZE = 32 * 1024

/** Opens a session. Rejects with ssh2's error, whose `reason` is a number if the server refused it. */
export const openSessionChannel = (client: Client): Promise<ClientChannel> =>
  new Promise((resolve, reject) => {
    const { _chanMgr, _protocol } = client as unknown as Ssh2Internals
    const opened: OpenCallback = (error, channel) => {
      if (error) return reject(error)
      // The channel may fail before it has an owner.
      channel.on('error', () => {})
      resolve(channel)
    }
    opened.type = 'session'
    const id = _chanMgr.add(opened)
    if (id === -1) return reject(new Error('No free channels available'))
    _protocol.session(id, WINDOW, PACKET_SIZE)
  })

export const isOpen = (channel: ClientChannel): boolean => {
  const { incoming, outgoing } = channel as unknown as ChannelInternals
  return incoming.state === 'open' && outgoing.state === 'open'
}

/**
 * Runs `line` in an open session, and calls `started` synchronously when the server replies. If the server
 * closes the session instead, the command may have started, so it is never sent again.
 */
export const execOnChannel = (
  client: Client,
  channel: ClientChannel,
  line: string,
  started: (error?: Error) => void,
): void => {
  const internals = channel as unknown as ChannelInternals
  internals._callbacks.push((failed) => {
    if (failed) {
      const refused = internals.incoming.state === 'open'
      if (refused) channel.close()
      return started(new Error(refused ? REFUSED_COMMAND : 'the server closed its session'))
    }
    internals.subtype = 'exec'
    started()
  })
  ;(client as unknown as Ssh2Internals)._protocol.exec(internals.outgoing.id, line, true)
}

/**
 * Sends a command's whole input and EOF right after the exec request, if the input fits into one packet and
 * the server's window. Returns whether it did. OpenSSH announces its window only when the command starts, but
 * the window is already open before it reads the next packet (channels.c, channel_set_fds).
 */
const sendInputAhead = (client: Client, channel: ClientChannel, input: Buffer): boolean => {
  const { _protocol } = client as unknown as Ssh2Internals
  const { outgoing } = channel as unknown as ChannelInternals
  const hasRoom = input.length <= outgoing.window || _protocol._remoteIdentRaw.includes('SSH-2.0-OpenSSH_')
  if (!hasRoom || input.length > outgoing.packetSize) return false
  if (input.length > 0) _protocol.channelData(outgoing.id, input)
  outgoing.window -= input.length
  channel.eof()
  return true
}

/** ssh2's message for a server that opens a session but refuses to run a command in it. */
export const REFUSED_COMMAND = 'Unable to exec'

type Sign = (data: Buffer, signed: (signature: Buffer) => void) => void

/**
 * The private method with which ssh2 offers a key (lib/protocol/Protocol.js). Without `sign` it only asks
 * whether the server would accept the key.
 */
interface LoginInternals {
  readonly _protocol: {
    authPK(user: string, key: ParsedKey, algorithm: string | undefined, sign?: Sign): void
  }
}

/** The hashes of the RSA signature algorithms (RFC 8332). Other key types have no choice of hash. */
const HASHES: Readonly<Record<string, string>> = {
  'rsa-sha2-256': 'sha256',
  'rsa-sha2-512': 'sha512',
  'ssh-rsa': 'sha1',
}

export const offerOnlyKey = (user: string, { key }: UsableKey): AuthHandlerMiddleware => {
  const methods: object[] = [{ type: 'publickey', username: user, key }]
  return (() => methods.shift() ?? false) as unknown as AuthHandlerMiddleware
}

/**
 * Makes `client` offer the key together with its signature (RFC 4252, 7), instead of first asking whether the
 * server would accept it. Asking only helps keys whose signature needs a touch or a passphrase, and this one
 * is in memory.
 */
export const sendSignatureWithKey = (client: Client, { key }: UsableKey): void => {
  const protocol = (client as unknown as LoginInternals)._protocol
  const offer = protocol.authPK.bind(protocol)
  protocol.authPK = (user, offeredKey, algorithm, sign) =>
    offer(
      user,
      offeredKey,
      algorithm,
      sign ?? ((data, signed) => signed(key.sign(data, HASHES[algorithm ?? '']))),
    )
}

/**
 * stdout and stderr share one window, which ssh2 reopens whenever stderr is read (lib/client.js,
 * lib/Channel.js). The keepalives of a live command would then let a paused stdout fill the memory.
 */
const keepWindowClosedWhilePaused = (channel: ClientChannel): void => {
  const { stderr } = channel
  const [push, read] = [stderr.push.bind(stderr), stderr._read.bind(stderr)]
  stderr.push = (chunk: Buffer | null) => push(chunk) && !channel.isPaused()
  stderr._read = (size) => void (channel.isPaused() || read(size))
}

/** A pool of sessions that were opened in advance. */
export interface SpareSessions {
  /** Takes a session from the pool, if it has one. Resolves with undefined if it has failed or was closed. */
  take(): Promise<ClientChannel | undefined> | undefined
  /** Opens sessions in the background until the pool has `count`. Failures are ignored. */
  fill(count: number): void
}

/**
 * Creates a pool of SSH sessions that are opened in advance, which saves each command a round trip. It
 * shrinks each time the server refuses one (sshd's MaxSessions).
 */
export const spareSessionPool = (open: () => Promise<ClientChannel>): SpareSessions => {
  let limit = Infinity
  let spares: Promise<ClientChannel | undefined>[] = []
  const openSpare = (): Promise<ClientChannel | undefined> => {
    const opening = open().catch(() => {
      spares = spares.filter((other) => other !== opening)
      limit = spares.length
      return undefined
    })
    return opening
  }
  return {
    // The server may have closed an idle session (sshd's ChannelTimeout).
    take: () => spares.shift()?.then((channel) => (channel && isOpen(channel) ? channel : undefined)),
    fill: (count) => {
      while (spares.length < Math.min(count, limit)) spares.push(openSpare())
    },
  }
}

/** How a command ended. It has no exit code if it was killed or cut off. */
export interface ExitStatus {
  readonly code: number | undefined
  /** The signal that ended it, such as `SIGKILL`. */
  readonly signal: string | undefined
}

/** The channel of a started command, and its exit status as far as the server has reported it. */
export interface StartedCommand {
  readonly channel: ClientChannel
  exitStatus(): ExitStatus
  /** True if its whole input has already been sent. */
  readonly wasInputSent?: boolean
}

/** The limits for spare sessions and for all. sshd allows 10 (MaxSessions), and may count a closing one. */
const MAX_SPARES = 5
const MAX_OPEN = 9

/**
 * Returns a function that starts each command line in its own session, a spare one if possible. It rejects
 * with ssh2's error, or with the reason from `lost` if the connection is gone. `input` is all that the
 * command is to read, if that is known.
 */
export const commandStarter = (client: Client, lost: () => string | undefined) => {
  const pool = spareSessionPool(() => openSessionChannel(client))
  let running = 0
  const refill = (): void => pool.fill(Math.min(MAX_SPARES, MAX_OPEN - running))
  const startIn = async (channel: ClientChannel, line: string, input?: Buffer): Promise<StartedCommand> => {
    try {
      return await new Promise<StartedCommand>((resolve, reject) => {
        execOnChannel(client, channel, line, (error) =>
          error ? reject(error) : resolve({ ...recordExit(channel), wasInputSent }),
        )
        const wasInputSent = input !== undefined && sendInputAhead(client, channel, input)
      })
    } catch (error) {
      // A closed session may be the first sign of a lost connection.
      await new Promise(setImmediate)
      const reason = lost()
      throw reason === undefined ? error : new Error(reason, { cause: error })
    }
  }
  const start = async (line: string, input?: Buffer): Promise<StartedCommand> => {
    const pendingSpare = pool.take()
    const fresh = pendingSpare ? undefined : openSessionChannel(client)
    // Spares are requested after our own session, because the server may allow only one.
    refill()
    const spare = await pendingSpare
    if (spare) return startIn(spare, line, input)
    return startIn(await (fresh ?? openSessionChannel(client)), line, input)
  }
  return async (line: string, input?: Buffer): Promise<StartedCommand> => {
    const reason = lost()
    if (reason !== undefined) throw new Error(reason)
    running += 1
    try {
      const started = await start(line, input)
      started.channel.once('close', () => {
        running -= 1
        // While many commands ran, there was no room for all spares.
        if (lost() === undefined) refill()
      })
      return started
    } catch (error) {
      running -= 1
      throw error
    }
  }
}

/**
 * Returns a command's channel with a getter for its exit status. Must be called as soon as the start is
 * confirmed, without an `await` in between: a quick command's status arrives with that confirmation. Disables
 * the channel's `destroy`, which would lose the status.
 */
const recordExit = (channel: ClientChannel): StartedCommand => {
  let status: ExitStatus = { code: undefined, signal: undefined }
  channel.on('exit', (code: number | null, signal?: string) => {
    status = { code: code ?? undefined, signal }
  })
  // Node destroys a stream once both directions have ended, and ssh2 then closes the channel. The server
  // would then never send the exit status. So we close a channel only when we give up.
  channel.destroy = () => channel
  keepWindowClosedWhilePaused(channel)
  return { channel, exitStatus: () => status }
}
