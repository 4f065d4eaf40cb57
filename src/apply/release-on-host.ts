/**
 * Finds the release that a member returns to on its own host, so that the way back needs no download. An
 * upgrade never uses such a release: it may be left from an archive that has been corrected since.
 */
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { isDowngrade } from '../cluster/version.js'
import { archOfMachine, digestFromInput, pinnedDigest } from '../etcd/releases/release.js'
import { copyRelease, listKeptReleases, type ReleaseLocation } from '../host/release.js'
import type { Site } from '../host/site.js'
import { membersRestartedFor } from '../plan/release/staged-settings.js'
import type { Stage } from '../plan/stage.js'
import { hostOf } from '../plan/state/hosts.js'
import { installationOn } from '../plan/state/installation.js'
import { currentVersionOf } from '../plan/state/versions.js'

export interface ReleaseRequest {
  readonly desired: Pick<Desired, 'release'>
  readonly observed: Observed
  readonly plan: { readonly stages: readonly Stage[] }
}

export interface ReleaseOnHost extends ReleaseLocation {
  /** The path of another tool's etcd, which must be copied to the release store; absent if it is there. */
  readonly etcd?: string
}

/** A search hashes a binary, so each host is searched once for a step, which has its own observation. */
const searches = new WeakMap<Observed, Map<string, Promise<ReleaseOnHost | undefined>>>()

/** Returns undefined if the release must come from an archive. Changes nothing. Throws Failure. */
export const findReleaseOnHost = async (
  request: ReleaseRequest,
  site: Site,
  version: string,
): Promise<ReleaseOnHost | undefined> => {
  if (!returnsTo(request, site.member, version)) return undefined
  const ofStep = searches.get(request.observed) ?? new Map<string, Promise<ReleaseOnHost | undefined>>()
  const key = JSON.stringify([site.member, site.layout.binDir, version])
  const search = ofStep.get(key) ?? searchHost(request, site, version)
  searches.set(request.observed, ofStep.set(key, search))
  return search
}

const searchHost = async (
  request: ReleaseRequest,
  site: Site,
  version: string,
): Promise<ReleaseOnHost | undefined> => {
  const host = hostOf(request.observed, { name: site.member })
  const wanted = { binDir: site.layout.binDir, version }
  const kept = chooseKeptRelease(await listKeptReleases(site, wanted), request.desired, version, host.machine)
  const { foreignBinary } = installationOn(host)
  const etcd = foreignBinary?.version === version ? foreignBinary.path : undefined
  if (kept || etcd === undefined) return kept
  const sha256 = await copyRelease(site, { ...wanted, etcd }, 'check')
  return sha256 === undefined ? undefined : { ...wanted, sha256, etcd }
}

/** Checks whether the member is rolled back, or gets a release again that it or its data has had. */
const returnsTo = (
  { observed, plan: { stages } }: ReleaseRequest,
  member: string,
  version: string,
): boolean => {
  const current = currentVersionOf(hostOf(observed, { name: member }), observed.cluster)
  return (
    stages.some((stage) => stage.kind === 'start' && stage.items.some((item) => item.member === member)) ||
    (membersRestartedFor(stages, 'release').includes(member) &&
      (version === current || isDowngrade([current], version)))
  )
}

/**
 * Returns the kept release that `archive-sha256` allows. A checksum without a version stays in the inputs
 * after an upgrade, so it does not count if the host has verified another release with it.
 */
export const chooseKeptRelease = (
  kept: readonly ReleaseLocation[],
  { release }: Pick<Desired, 'release'>,
  version: string,
  machine: string,
): ReleaseLocation | undefined => {
  const arch = archOfMachine(machine)
  const withDigest = (digest = '') => kept.filter(({ sha256 }) => digest.startsWith(sha256))
  const digests = release.archiveSha256.filter(
    (digest) => digest.version !== '' || withDigest(digest.sha256).every((one) => one.version === version),
  )
  const given = digestFromInput(digests, version, arch)
  const builds = kept.filter((one) => one.version === version)
  const expected = withDigest(given ?? pinnedDigest(version, arch)).find((one) => builds.includes(one))
  return expected ?? (given === undefined && builds.length === 1 ? builds[0] : undefined)
}
