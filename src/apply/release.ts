import type { Layout } from '../cluster/desired.js'
import { toolPath } from '../cluster/paths.js'
import { timeForBytes } from '../cluster/sizes.js'
import { parseExecStart } from '../etcd/unit/parse-unit.js'
import { copyRelease, isReleaseInstalled, releasePath, uploadArchive } from '../host/release.js'
import type { Site } from '../host/site.js'
import { MARKER_DIR } from '../host/temporary.js'
import type { PlannedUnit } from '../plan/plan.js'
import { hostOf } from '../plan/state/hosts.js'
import { formatByteProgress } from '../time/format.js'
import type { ApplyContext, HostContext } from './context.js'
import { findReleaseOnHost, type ReleaseRequest } from './release-on-host.js'

/** A release in the store of a host. */
export interface StoredRelease {
  readonly version: string
  readonly sha256: string
}

/**
 * Returns the path of the etcd binary in `release` or, without a release, of the binary that the member's
 * next start runs.
 */
export const etcdBinary = (layout: Layout, release?: StoredRelease): string =>
  release ? `${releasePath({ binDir: layout.binDir, ...release })}/etcd` : toolPath(layout, 'etcd')

/** Returns the flags of a planned unit or drop-in, which the release must accept. */
export const flagsToTry = ({ text, flags }: PlannedUnit): readonly string[] =>
  flags?.map(({ name, value }) => `--${name}=${value}`) ?? (parseExecStart(text) ?? []).slice(1)

/** Verifies that a host has a release, or else fetches its archive to the runner. Throws Failure. */
export const fetchRelease = async (
  request: ReleaseRequest & Pick<ApplyContext, 'fileProvider'>,
  site: Site,
  version: string,
): Promise<void> => {
  if (await findReleaseOnHost(request, site, version)) return
  await request.fileProvider.archiveFor(hostOf(request.observed, { name: site.member }).machine, version)
}

/** An upload slower than this counts as stalled. */
const MIN_UPLOAD_BYTES_PER_S = 50_000

/**
 * Uploads, checks and unpacks the desired release on a host, unless it is there already, and does not
 * activate it. `isMissing` skips the check for an installed copy. Throws Failure.
 */
export const sendRelease = async (
  context: ApplyContext,
  host: HostContext,
  { isMissing = false, version = context.desired.release.version } = {},
): Promise<StoredRelease> => {
  const [{ fileProvider, say, detail, debug, activity }, { member, machine, site }] = [context, host]
  const { layout } = site
  const onHost = await findReleaseOnHost(context, site, version)
  if (onHost) {
    const { etcd } = onHost
    const sha256 = etcd === undefined ? undefined : await copyRelease(site, { ...onHost, etcd }, 'copy')
    say(`${member.name}: using etcd ${version} from ${etcd ?? releasePath(onHost)}`)
    return { version, sha256: sha256 ?? onHost.sha256 }
  }
  const { path, sha256, size, arch } = await fileProvider.archiveFor(machine, version)
  const location = { binDir: layout.binDir, version, sha256 }
  if (!isMissing && (await isReleaseInstalled(site, location)))
    debug(`${member.name}: etcd ${version} is already installed`)
  else {
    const timeoutMs = timeForBytes(size, MIN_UPLOAD_BYTES_PER_S)
    const onBytes = (bytes: number): void =>
      activity.set(
        `sending etcd ${version} to ${member.name}: ${formatByteProgress(bytes, size)}`,
        member.name,
      )
    onBytes(0)
    await uploadArchive(site, {
      ...location,
      archive: path,
      size,
      arch,
      timeoutMs,
      markerDir: MARKER_DIR,
      onBytes,
    }).finally(() => activity.clear(member.name))
    detail(`${member.name}: etcd ${version} sent, ${formatByteProgress(size, size)}`)
  }
  return { version, sha256 }
}
