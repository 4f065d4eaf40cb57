// The SSH libraries are loaded at their first use, so that a run that contacts no host starts faster.
/* eslint-disable @typescript-eslint/no-require-imports -- import() is asynchronous */
import type * as NodeSsh from 'node-ssh'
import type Ssh2 from 'ssh2'
import type Utils from 'ssh2/lib/protocol/utils.js'

/** The one cipher that ssh2 runs in WebAssembly. It prefers AES wherever the server has that. */
export const CHACHA = 'chacha20-poly1305@openssh.com'

let chaChaStarted: Promise<boolean> | undefined

/**
 * Loads ssh2's ciphers, and resolves with whether `CHACHA` works. Node 20 reserves 10 GB of address space for
 * WebAssembly, which `ulimit -v` may forbid. ssh2 would then fail every connection, so this has to be called
 * before any other part of it is loaded.
 */
export const loadCiphers = (): Promise<boolean> => {
  if (chaChaStarted) return chaChaStarted
  const { warn } = console
  // The WebAssembly module keeps this function, to print that it is out of memory.
  console.warn = () => {}
  try {
    const ciphers = require('ssh2/lib/protocol/crypto.js') as { init: Promise<unknown> }
    chaChaStarted = ciphers.init.then(
      () => true,
      () => false,
    )
    ciphers.init = chaChaStarted
    return chaChaStarted
  } finally {
    console.warn = warn
  }
}

/** Returns the library node-ssh, which is loaded at the first call. */
export const nodeSsh = () => {
  void loadCiphers()
  return require('node-ssh') as typeof NodeSsh
}

export const ssh2 = () => {
  void loadCiphers()
  return require('ssh2') as typeof Ssh2
}

/** Returns ssh2's helpers for packets and signatures. */
export const protocolUtils = () => require('ssh2/lib/protocol/utils.js') as typeof Utils

/** Returns ssh2's parser of keys without loading the rest of ssh2. Checking the inputs needs no more. */
export const keyParser = () => {
  void loadCiphers()
  return require('ssh2/lib/protocol/keyParser.js') as Pick<typeof Ssh2.utils, 'parseKey'>
}
