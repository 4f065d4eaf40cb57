// Opens a snapshot in a scratch member: a temporary etcd on a host, outside the cluster.

import type { ClientTools } from '../../cluster/paths.js'
import { timeForBytes } from '../../cluster/sizes.js'
import { Failure } from '../../failure.js'
import { describeHost } from '../../host/run-script.js'
import {
  type ScratchEtcd,
  type ScratchRequest,
  unprivilegedTools,
  withScratchEtcd,
  withScratchRelease,
} from '../../host/scratch-member.js'
import type { Site } from '../../host/site.js'
import { examineSnapshotEtcd, type SnapshotServer } from '../../observe/keys.js'
import { createFileProvider } from '../context/file-provider.js'
import type { Run } from '../run.js'

export type { SnapshotServer }

export interface SnapshotToOpen extends Pick<ScratchRequest, 'isTemporary' | 'bumpRevisionBy' | 'skipHash'> {
  /** An unencrypted snapshot on the host, in a directory that only root can change. */
  readonly path: string
  /** The binaries to use: the member's own, those in a directory, or a release to upload for a `uname -m`. */
  readonly binaries:
    | 'installed'
    | { readonly folder: string }
    | { readonly machine: string; readonly version: string }
}

/** An upload slower than this counts as stalled. */
const MIN_BYTES_PER_S = 50_000

const PROGRESS_KEY = 'temporary etcd'

/**
 * Runs `work` with a temporary etcd that has the data of a snapshot. Nothing stays on the host, even if the
 * run dies. Throws Failure, also if the file is damaged or the host lacks space.
 */
export const withScratchMember = async <T>(
  run: Run,
  site: Site,
  { binaries, ...snapshot }: SnapshotToOpen,
  work: (member: SnapshotServer & Pick<ScratchEtcd, 'tryLogin'>) => Promise<T>,
): Promise<T> => {
  const fileProvider = createFileProvider(run)
  const tlsPair = await fileProvider.createScratchKeyPair()
  const open = (clientTools: ClientTools): Promise<T> =>
    withScratchEtcd(site, { ...snapshot, clientTools, tlsPair }, async (etcd) => {
      const server = await examineSnapshotEtcd(site, etcd)
      run.activity.clear(PROGRESS_KEY)
      return work({ ...server, tryLogin: etcd.tryLogin })
    })
  run.activity.set(`${site.member}: opening the snapshot in a temporary etcd`, PROGRESS_KEY)
  const { binDir } = site.layout
  if (binaries === 'installed') return open(installedClientTools(site))
  if ('folder' in binaries) return open(unprivilegedTools(binaries.folder))
  const { machine, version } = binaries
  const { path: archive, ...facts } = await fileProvider.archiveFor(machine, version)
  const release = { ...facts, archive, binDir, version, timeoutMs: timeForBytes(facts.size, MIN_BYTES_PER_S) }
  return withScratchRelease(site, release, (dir) => open(unprivilegedTools(dir)))
}

/** Returns the binaries of a host's member. Throws Failure if they were searched for and not found. */
const installedClientTools = (site: Site): ClientTools => {
  const toolsOrReason = site.discovery?.toolsOrReason ?? unprivilegedTools(site.layout.binDir)
  if (typeof toolsOrReason !== 'string' && toolsOrReason.programs.etcd !== '') return toolsOrReason
  throw new Failure({
    what: 'cannot open the snapshot in a temporary etcd',
    where: describeHost(site),
    why: typeof toolsOrReason === 'string' ? toolsOrReason : 'the etcd binary was not found',
    next: 'set bin-dir to the directory with etcd, etcdctl and etcdutl',
  })
}
