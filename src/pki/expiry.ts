import { type CertificateFacts, certificatesIn } from './certificate.js'
import { DAY_MS } from './issue.js'
import { buildChains } from './verify.js'

export interface ChainExpiry {
  /** The earliest expiry date in the chain. */
  readonly notAfter: Date
  /** The CA in the chain that expires first; undefined if none is known. */
  readonly ca: CertificateFacts | undefined
}

/**
 * Returns when etcd stops accepting a certificate; undefined if it is unreadable. `certificatePem` may
 * include intermediate CAs. Go accepts any valid chain to any certificate in `caPem`, so the longest-lived
 * chain decides, and other CAs in the bundle do not matter.
 */
export const chainExpiry = (certificatePem: string, caPem: string): ChainExpiry | undefined => {
  const [leaf, ...intermediates] = certificatesIn(certificatePem)
  if (leaf === undefined) return undefined
  const trusted = certificatesIn(caPem).filter(({ pem }) => pem !== leaf.pem)
  const verified = buildChains(leaf, intermediates, trusted)
  // A server certificate may come from a CA that only clients trust.
  const chains = verified.length > 0 ? verified : buildChains(leaf, intermediates, intermediates.slice(-1))
  const ca = byExpiry(chains.flatMap((chain) => byExpiry(chain).slice(0, 1))).at(-1)
  return { notAfter: ca && ca.notAfter < leaf.notAfter ? ca.notAfter : leaf.notAfter, ca }
}

/** Returns a sorted copy, with the earliest expiry first. */
export const byExpiry = <T extends { readonly notAfter: Date }>(items: readonly T[]): readonly T[] =>
  [...items].sort((a, b) => a.notAfter.getTime() - b.notAfter.getTime())

/** Returns the whole days until a date, negative once it has passed. */
export const daysUntil = (date: Date, now: Date): number =>
  Math.floor((date.getTime() - now.getTime()) / DAY_MS)
