import { SCRATCH, filePaths, toolPath, folderOf, type Tool } from '../cluster/places.js'
import type { CommandResult } from '../ssh/port.js'
import { memberPrefix, toolkitOf, clientFiles } from './as-member.js'
import sh from './sh.json'
import type { Site } from './site.js'

export interface PairToJudge {
  /** Path of etcd on the host, with its etcdctl beside it. */
  readonly etcd: string

  /** The CA file that the pair must work with, as PEM. */
  readonly caPem: string
  readonly certificatePem: string
  /** Without this, the member's key on the host is used. */
  readonly privateKeyPem?: () => string
}

/** The result of trying a pair. `said` is the output of etcd and etcdctl, and `why` is one clause. */
export type Judged =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'refused'; readonly said: string }
  | { readonly kind: 'untried'; readonly why: string }

/**
 * Tries a key and certificate in a scratch etcd, which runs as the service user on a free port of 127.0.0.1.
 * The etcdctl of the same release connects with the same pair. Go checks every name in the certificate
 * against the name constraints, not only the one dialled (crypto/x509/verify.go), and uses the host's clock.
 * Leaves nothing behind, and does not touch the running member. Throws Failure if the session is lost.
 */
export const judgePair = async (
  site: Site,
  { etcd, caPem, certificatePem, privateKeyPem }: PairToJudge,
  scratch = `${SCRATCH}-${site.layout.serviceName}`,
): Promise<Judged> => {
  const parts = [caPem, certificatePem, ...(privateKeyPem ? [privateKeyPem()] : [])].map((text) =>
    Buffer.from(text),
  )
  const { code, stdout, stderr } = await site.run({
    label: 'check the key and certificate with etcd',
    script: sh['judge-pair'],
    args: [
      scratch,
      etcd,
      etcd.replace(/etcd$/, 'etcdctl'),
      site.layout.serviceUser,
      privateKeyPem ? '' : filePaths(site.layout).serverKey,
      ...parts.map(({ length }) => String(length)),
    ],
    stdin: Buffer.concat(parts),
    timeoutMs: 60_000,
  })
  if (code !== 0) {
    const why = stderr.trim().split('\n').at(-1) || `exit status ${code}`
    return { kind: 'untried', why }
  }
  return stdout.trim() === 'accepted' ? { kind: 'accepted' } : { kind: 'refused', said: stderr }
}

export interface ScratchToRestore {
  /** The snapshot's path, as `prepareSnapshot` returned it. */
  readonly saved: string

  /** The tool that restores snapshots of this release. */
  readonly tool: 'etcdctl' | 'etcdutl'
  /** The revision to hash, in decimal. "0" means the newest. */
  readonly revision: string
  /** The revision that the member has compacted to, in decimal. */
  readonly compactRevision: string
  /** Time limit for each of the three steps: restore, start and hash. */
  readonly stepMs: number
}

/**
 * Restores a snapshot on its host into a scratch etcd, which accepts only the cluster's certificates, and
 * hashes its keys. The exit code is 0 with the output of `endpoint hashkv`, 21 if it could not be tried, and
 * 22 if etcd rejects the snapshot. The script cleans up even if the run has died. Throws Failure if the
 * session is lost.
 */
export const restoreScratch = (
  site: Site,
  { saved, tool, revision, compactRevision, stepMs }: ScratchToRestore,
): Promise<CommandResult> => {
  const [{ layout }, toolkit] = [site, toolkitOf(site)]
  if (toolkit && !toolkit.tls)
    return Promise.resolve({
      code: 21,
      stdout: '',
      stderr: 'the member has no certificate to protect a temporary etcd',
    })
  const { ca, certificate, key } = clientFiles(site)
  const program = (name: Tool): string => toolkit?.programs[name] ?? toolPath(layout, name)
  return site.run({
    label: 'test the restore of the snapshot',
    script: sh['restore-scratch'],
    args: [
      folderOf(saved),
      program(tool),
      program('etcd'),
      program('etcdctl'),
      // The prefix of a found member switches the user itself.
      toolkit ? 'root' : layout.serviceUser,
      ca,
      certificate,
      key,
      revision,
      BigInt(compactRevision) > 0n ? compactRevision : '0',
      String(Math.ceil(stepMs / 1000)),
      ...(toolkit ? memberPrefix(toolkit, folderOf(saved)) : []),
    ],
    timeoutMs: 4 * stepMs,
  })
}
