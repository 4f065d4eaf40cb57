import type { Layout } from '../cluster/desired.js'
import { toolPath } from '../cluster/paths.js'
import { timeForBytes } from '../cluster/sizes.js'
import { parseExecStart } from '../etcd/unit/parse-unit.js'
import { ensureDirectories } from '../host/files.js'
import { activateRelease, isReleaseInstalled, releasePath, uploadArchive } from '../host/release.js'
import { MARKER_DIR } from '../host/temporary.js'
import type { PlannedUnit } from '../plan/plan.js'
import { formatByteProgress } from '../time/format.js'
import type { ApplyContext, HostContext } from './context.js'

/** A release in the store of a host. */
export interface StoredRelease {
  readonly version: string
  readonly sha256: string
}

/**
 * Returns the path of the etcd binary in `release` or, without a release, of the binary that the member's
 * next start runs.
 */
export const etcdBinary = (layout: Pick<Layout, 'binDir' | 'adopted'>, release?: StoredRelease): string =>
  release ? `${releasePath({ binDir: layout.binDir, ...release })}/etcd` : toolPath(layout, 'etcd')

/** Returns the flags of a planned unit or drop-in, which the release must accept. */
export const flagsToTry = ({ text, flags }: PlannedUnit): readonly string[] =>
  flags?.map(({ name, value }) => `--${name}=${value}`) ?? (parseExecStart(text) ?? []).slice(1)

/** An upload slower than this counts as stalled. */
const MIN_UPLOAD_BYTES_PER_S = 50_000

/**
 * Uploads, checks and unpacks the desired release on a host, unless it is there already, and does not
 * activate it. `isMissing` skips the check for an installed copy. Throws Failure.
 */
export const sendRelease = async (
  context: ApplyContext,
  host: HostContext,
  isMissing = false,
): Promise<StoredRelease> => {
  const [{ desired, fileProvider, say, debug, activity }, { member, machine, site }] = [context, host]
  const [{ layout }, { release }] = [site, desired]
  const { path, sha256, size, arch } = await fileProvider.archiveFor(machine, release.version)
  const location = { binDir: layout.binDir, version: release.version, sha256 }
  if (!isMissing && (await isReleaseInstalled(site, location)))
    debug(`${member.name}: etcd ${release.version} is already installed`)
  else {
    const timeoutMs = timeForBytes(size, MIN_UPLOAD_BYTES_PER_S)
    const onBytes = (bytes: number): void =>
      activity.set(
        `sending etcd ${release.version} to ${member.name}: ${formatByteProgress(bytes, size)}`,
        member.name,
      )
    onBytes(0)
    // Another tool's unit may run a copy of the binary, which only its digest identifies.
    const recordsDigest = layout.adopted !== undefined
    await uploadArchive(site, {
      ...location,
      archive: path,
      size,
      arch,
      timeoutMs,
      recordsDigest,
      markerDir: MARKER_DIR,
      onBytes,
    }).finally(() => activity.clear(member.name))
    say(`${member.name}: etcd ${release.version} sent, ${formatByteProgress(size, size)}`)
  }
  return { version: release.version, sha256 }
}

/**
 * Sends the release and switches `bin-dir` to it. In another tool's layout, first creates the member's
 * directories. Throws Failure.
 */
export const installRelease = async (context: ApplyContext, host: HostContext): Promise<void> => {
  const { layout } = host.site
  if (layout.adopted) await ensureDirectories(host.site)
  const release = await sendRelease(context, host)
  await activateRelease(host.site, { binDir: layout.binDir, ...release })
}
