import { tlsFilePaths, SCRATCH_DIR_PREFIX } from '../cluster/paths.js'
import { sh } from './scripts.js'
import type { Site } from './site.js'

export interface PairToCheck {
  /** Path of etcd on the host, with its etcdctl beside it. */
  readonly etcd: string
  /** The CA file that the pair must work with, as PEM. */
  readonly caPem: string
  readonly certificatePem: string
  /** Without this, the member's key on the host is used. */
  readonly privateKeyPem?: () => string
}

/** The result of testing a pair. `output` is what etcd and etcdctl printed, and `why` is one clause. */
export type PairCheck =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'refused'; readonly output: string }
  | { readonly kind: 'untried'; readonly why: string }

/**
 * Tests whether etcd accepts a key and certificate. A temporary etcd on 127.0.0.1, run as the service user,
 * and its etcdctl both use the pair, so that Go checks the name constraints (crypto/x509/verify.go) and the
 * validity by the host's clock. Leaves nothing behind. Throws Failure if the session is lost.
 */
export const tryKeyAndCertificate = async (
  site: Site,
  { etcd, caPem, certificatePem, privateKeyPem }: PairToCheck,
  tempDir = `${SCRATCH_DIR_PREFIX}-${site.layout.serviceName}`,
): Promise<PairCheck> => {
  const parts = [caPem, certificatePem, ...(privateKeyPem ? [privateKeyPem()] : [])].map((text) =>
    Buffer.from(text),
  )
  const { code, stdout, stderr } = await site.run({
    label: 'check the key and certificate with etcd',
    script: sh['check-key-pair'],
    args: [
      tempDir,
      etcd,
      etcd.replace(/etcd$/, 'etcdctl'),
      site.layout.serviceUser,
      privateKeyPem ? '' : tlsFilePaths(site.layout).serverKey,
      ...parts.map(({ length }) => String(length)),
    ],
    stdin: Buffer.concat(parts),
    timeoutMs: 60_000,
  })
  if (code !== 0) return { kind: 'untried', why: stderr.trim().split('\n').at(-1) || `exit status ${code}` }
  return stdout.trim() === 'accepted' ? { kind: 'accepted' } : { kind: 'refused', output: stderr }
}
