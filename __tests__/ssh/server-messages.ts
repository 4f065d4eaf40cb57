import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Connection, ServerChannel } from 'ssh2'

/** Sends the PAM message as a banner and disconnects, as sshd does for an account that PAM rejects. */
export const sayAndClose = (client: Connection, words: string): void => {
  const { _protocol } = client as unknown as { _protocol: Banners }
  // ssh2 sends banners only before the login, so this builds the packet directly.
  const bytes = Buffer.from(words)
  const packet = _protocol._packetRW.write.alloc(1 + 4 + bytes.length + 4)
  let at = _protocol._packetRW.write.allocStart
  packet[at] = 53
  packet.writeUInt32BE(bytes.length, (at += 1))
  bytes.copy(packet, (at += 4))
  packet.writeUInt32BE(0, at + bytes.length)
  _protocol._cipher.encrypt(_protocol._packetRW.write.finalize(packet))
  client.end()
}
interface Banners {
  readonly _packetRW: {
    readonly write: {
      readonly allocStart: number
      alloc(bytes: number): Buffer
      finalize(packet: Buffer): Buffer
    }
  }
  readonly _cipher: { encrypt(packet: Buffer): void }
}

/** Closes an idle session, like sshd's ChannelTimeout. ssh2 has no API for this. */
export const closeSession = (client: Connection, session: object): void => {
  const { _protocol } = client as unknown as { _protocol: { channelClose(recipient: number): void } }
  _protocol.channelClose((session as { _chanInfo: { outgoing: { id: number } } })._chanInfo.outgoing.id)
}

/** Rejects a channel with a specific reason. sshd uses two reasons, but ssh2's `reject` has only one. */
export const refuse = (client: Connection, reject: () => void, reason: number, description: string): void => {
  const { _protocol } = client as unknown as { _protocol: { channelOpenFail: ChannelOpenFail } }
  const real = _protocol.channelOpenFail
  _protocol.channelOpenFail = (recipient) => real.call(_protocol, recipient, reason, description, '')
  reject()
  _protocol.channelOpenFail = real
}
type ChannelOpenFail = (recipient: number, reason: number, description: string, language: string) => void

/**
 * Forwards stderr only when the channel has room, because ssh2's server drops stderr data that waits for a
 * window adjustment (lib/server.js, CHANNEL_WINDOW_ADJUST).
 */
export const passComplaints = async (stderr: Readable, channel: ServerChannel): Promise<void> => {
  const { outgoing } = channel as unknown as { outgoing: { state: string; window: number } }
  for await (const chunk of stderr as AsyncIterable<Buffer>) {
    while (outgoing.state === 'open' && (channel.writableLength > 0 || outgoing.window < chunk.length))
      await sleep(5)
    channel.stderr.write(chunk)
  }
}
