import type { Toolkit } from '../cluster/places.js'
import { timeForBytes } from '../cluster/sizes.js'
import { Failure } from '../failure.js'
import { describeHost } from '../host/refusal.js'
import {
  type ScratchRequest,
  toolkitIn,
  withScratchEtcd,
  withScratchRelease,
} from '../host/scratch-member.js'
import { examineScratch, type ScratchMember } from '../observe/keys.js'
import { createCa } from '../pki/new-ca.js'
import type { HostSession } from '../ssh/port.js'
import { makeMaterials } from './materials.js'
import type { Run } from './run.js'

export type { ScratchMember }

export interface SnapshotToOpen extends Pick<ScratchRequest, 'bump' | 'skipHash'> {
  /** An unencrypted snapshot on the host, in a folder that only root can change. */
  readonly path: string
  /** The member's own programs, those in a folder, or a release that is sent for a `uname -m`. */
  readonly programs:
    'installed' | { readonly folder: string } | { readonly machine: string; readonly version: string }
}

/** An upload slower than this many bytes a second counts as stalled. */
const MIN_UPLOAD_RATE = 50_000

/**
 * Runs `work` with a temporary etcd that has the data of a snapshot. Nothing stays on the host, even if the
 * run dies. Throws Failure, also if the file is damaged or the host lacks space.
 */
export const withScratchMember = async <T>(
  run: Run,
  session: HostSession,
  { programs, ...snapshot }: SnapshotToOpen,
  work: (member: ScratchMember) => Promise<T>,
): Promise<T> => {
  // etcd takes the user from a client's certificate. If authentication is on, the user root exists and may
  // read everything (server/auth/store.go, AuthEnable). Only the temporary etcd trusts this certificate.
  const { certificatePem, privateKeyPem } = await createCa(new Date(), 'root', 'ecdsa-p256')
  const pair = (): string => certificatePem + privateKeyPem()
  const open = (toolkit: Toolkit): Promise<T> =>
    withScratchEtcd(session, { ...snapshot, toolkit, pair }, async (etcd) =>
      work(await examineScratch(session, etcd)),
    )
  const { binDir } = run.inputs.desired.layout
  if (programs === 'installed') return open(installedToolkit(session, binDir))
  if ('folder' in programs) return open(toolkitIn(programs.folder))
  const { machine, version } = programs
  const { path: archive, ...facts } = await makeMaterials(run).archiveFor(machine, version)
  const release = { ...facts, archive, binDir, version, timeoutMs: timeForBytes(facts.size, MIN_UPLOAD_RATE) }
  return withScratchRelease(session, release, (folder) => open(toolkitIn(folder)))
}

/** Returns the programs of a host's member. Throws Failure if they were searched for and not found. */
const installedToolkit = (session: HostSession, binDir: string): Toolkit => {
  const toolkit = session.places?.toolkit ?? toolkitIn(binDir)
  if (typeof toolkit !== 'string' && toolkit.programs.etcd !== '') return toolkit
  throw new Failure({
    what: 'cannot open the snapshot in a temporary etcd',
    where: describeHost(session),
    why: typeof toolkit === 'string' ? toolkit : 'the program etcd was not found',
    next: 'set bin-dir to the directory with etcd, etcdctl and etcdutl',
  })
}
