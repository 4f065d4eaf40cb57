import type { VerifyCertificate } from '../../src/engine/renew.js'
import type { Cluster } from './cluster.js'
import type { Host } from './host.js'

/**
 * Throws the error that new connections to or from a member would get, like `newCertificateCheck` in
 * src/apply.
 */
export const verifyPair = (
  { hosts, now }: Cluster,
  host: Host,
  { peers, serves }: Parameters<VerifyCertificate>[1],
): void => {
  for (const { name, process, cutUntil } of [host, ...hosts.filter(({ name }) => peers.includes(name))]) {
    if (cutUntil > now) throw new Error(`${name}: no answer`)
    if (!process || process.build.behaviour === 'no-start') throw new Error(`${name}: connection refused`)
  }
  if (host.files !== host.staged) throw new Error('it serves another certificate')
  if (host.files.pair === 'refused') throw new Error('remote error: tls: bad certificate')
  if (serves && host.activeState !== 'active') throw new Error('its client port timed out')
}
