import type { Layout } from '../cluster/desired.js'
import { SCRATCH, filePaths, toolPath, folderOf } from '../cluster/places.js'
import type { HostSession, CommandResult } from '../ssh/port.js'
import sh from './sh.json'

export interface PairToJudge {
  /** Path of etcd on the host, with its etcdctl beside it. */
  readonly etcd: string
  readonly layout: Pick<Layout, 'serviceName' | 'serviceUser' | 'caDir'>
  /** PEM: the CA that will be in force beside the pair. */
  readonly caPem: string
  readonly certificatePem: string
  /** Absent: the key that is on the host. */
  readonly privateKeyPem?: () => string
}

/** `refused` holds all that etcd and etcdctl said; `untried`: one clause on why it could not be tried. */
export type Judged =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'refused'; readonly said: string }
  | { readonly kind: 'untried'; readonly why: string }

/**
 * Has etcd itself judge a pair of key and certificate: a scratch etcd of that release, as the service user, on a free port of 127.0.0.1,
 * and the etcdctl of the same release as its client with the same pair. Go looks at all names of a certificate against all name
 * constraints, whichever is asked for (crypto/x509 verify.go), and by the clock of that host. Nothing is left of it; what runs
 * is not touched. Throws Failure where the session is lost.
 */
export const judgePair = async (
  session: HostSession,
  { etcd, layout, caPem, certificatePem, privateKeyPem }: PairToJudge,
  scratch = `${SCRATCH}-${layout.serviceName}`,
): Promise<Judged> => {
  const parts = [caPem, certificatePem, ...(privateKeyPem ? [privateKeyPem()] : [])].map((text) =>
    Buffer.from(text),
  )
  const { code, stdout, stderr } = await session.run({
    label: 'check the key and certificate with etcd',
    script: sh['judge-pair'],
    args: [
      scratch,
      etcd,
      etcd.replace(/etcd$/, 'etcdctl'),
      layout.serviceUser,
      privateKeyPem ? '' : filePaths(layout).serverKey,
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
  /** A snapshot where `prepareSnapshot` said it should be saved. */
  readonly saved: string
  readonly layout: Layout
  /** The tool that restores snapshots of this release. */
  readonly tool: 'etcdctl' | 'etcdutl'
  /** To be hashed, decimal; "0": the newest that is in it. */
  readonly revision: string
  /** Up to which the member has compacted, decimal. */
  readonly compactRevision: string
  /** Milliseconds for each step: to restore it, to start on it, to hash it. */
  readonly stepMs: number
}

/**
 * Restores a snapshot on its host and has an etcd there, which only the certificates of its cluster open, hash what is in it. Exit 0 with what
 * `endpoint hashkv` says; 21: it could not be tried; 22: etcd does not take the snapshot. Nothing is left of it, also where this run
 * is gone by then. Throws Failure where the session is lost.
 */
export const restoreScratch = (
  session: HostSession,
  { saved, layout, tool, revision, compactRevision, stepMs }: ScratchToRestore,
): Promise<CommandResult> => {
  const { ca, serverCertificate, serverKey } = filePaths(layout)
  return session.run({
    label: 'test the restore of the snapshot',
    script: sh['restore-scratch'],
    args: [
      folderOf(saved),
      toolPath(layout, tool),
      toolPath(layout, 'etcd'),
      toolPath(layout, 'etcdctl'),
      layout.serviceUser,
      ca,
      serverCertificate,
      serverKey,
      revision,
      BigInt(compactRevision) > 0n ? compactRevision : '0',
      String(Math.ceil(stepMs / 1000)),
    ],
    timeoutMs: 4 * stepMs,
  })
}
