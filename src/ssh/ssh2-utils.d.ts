declare module 'ssh2/lib/protocol/utils.js' {
  const utils: {
    /** Converts a signature from OpenSSL's format to SSH's, if they differ. */
    convertSignature(signature: Buffer, keyType: string): Buffer | false | undefined
    /** Sends a packet, or queues it during a key exchange. */
    sendPacket(protocol: object, packet: Buffer): boolean
  }
  export default utils
}
