// The SSH libraries are loaded at their first use, so that a run that contacts no host starts faster.
/* eslint-disable @typescript-eslint/no-require-imports -- import() is asynchronous */
import type * as NodeSsh from 'node-ssh'
import type Ssh2 from 'ssh2'
import type Utils from 'ssh2/lib/protocol/utils.js'

/** Returns the library node-ssh, which is loaded at the first call. */
export const nodeSsh = () => require('node-ssh') as typeof NodeSsh

/** Returns the library ssh2, which is loaded at the first call. */
export const ssh2 = () => require('ssh2') as typeof Ssh2

/** Returns ssh2's helpers for packets and signatures. */
export const protocolUtils = () => require('ssh2/lib/protocol/utils.js') as typeof Utils

/** Returns ssh2's parser of keys without loading the rest of ssh2. Checking the inputs needs no more. */
export const keyParser = () =>
  require('ssh2/lib/protocol/keyParser.js') as Pick<typeof Ssh2.utils, 'parseKey'>
