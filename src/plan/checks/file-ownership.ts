/*
 * Decides which files at a member's paths a run may replace: those of the member itself, and those that
 * earlier runs have left. No list of installed files exists, so the evidence is our units, our links in
 * `bin-dir`, and the contents and age of the files.
 */
import type { Desired, Layout } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { adoptedBinDir, isWithin, parentOf, tlsFilePaths, type Tool, toolPath } from '../../cluster/paths.js'
import { hasAddressesOf, inputsFromUnit } from '../../etcd/unit/read-unit.js'
import { isOurUnit, unitRequiresWal } from '../../etcd/unit/unit.js'
import { readCertificate } from '../../pki/certificate.js'
import { isTrustedBy, sameCaBundle } from '../../pki/trust.js'
import { separateCaDir } from '../other-etcds/neighbours.js'
import { currentMemberOn } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import { coversAddress } from './links.js'

/** The parts of an installation that may be replaced. */
export interface Ownership {
  readonly unit: boolean
  /** Includes binaries that are not our links. */
  readonly binaries: boolean
  readonly ca: boolean
  readonly pair: boolean
}

export const TOOLS: readonly Tool[] = ['etcd', 'etcdctl', 'etcdutl']

/** Returns the facts at the paths that a run writes to, which are new ones during a change of layout. */
export const factsAtTargetPaths = (host: HostObserved): HostObserved => host.destination ?? host

export const foreignEntryAt = ({ foreignEntries = [] }: HostObserved, path: string) =>
  foreignEntries.find((entry) => entry.path === path)

/** Returns the tools that somebody else has installed in the right version. They are used as they are. */
export const reusableTools = (layout: Layout, version: string, host: HostObserved): readonly Tool[] =>
  TOOLS.filter(
    (tool) => foreignEntryAt(factsAtTargetPaths(host), toolPath(layout, tool))?.version === version,
  )

/**
 * Checks whether the host's `ca.pem` can be used as it is: it has the certificates of `caPem` in any order or
 * format, etcd can read it, and no third user can add a CA to it.
 */
export const hasReusableCaFile = (layout: Layout, caPem: string, host: HostObserved): boolean => {
  const file = factsAtTargetPaths(host).files.ca
  if (file?.path !== tlsFilePaths(layout).ca || !sameCaBundle(file.text, caPem)) return false
  const mode = Number.parseInt(file.mode, 8)
  const isReadable = file.owner === layout.serviceUser || (file.owner === 'root' && (mode & 0o004) !== 0)
  return isReadable && (mode & 0o022) === 0
}

export const ownershipOn = (desired: Desired, observed: Observed, member: Member): Ownership => {
  const host = hostOf(observed, member)
  const { layout, certificates } = desired
  const isMember = isMemberHost(observed, member)
  const inUse = directoriesInUse(layout, host)
  // Only etcd-deploy uses these directories, which is why a refusal advises them.
  const isOurBinDir = isWithin(layout.binDir, parentOf(adoptedBinDir(layout.serviceName)))
  const isOurCaDir = isWithin(layout.caDir, parentOf(separateCaDir(layout.serviceName)))
  const ownsCaDir = isOurCaDir || (isMember && inUse.caDir === layout.caDir)
  // A retired member may have run the binaries of the tool that first installed it.
  const ranForeignEtcd =
    unitRequiresWal(installationOn(host).unitText, layout) &&
    foreignEntryAt(host, toolPath(layout, 'etcd')) !== undefined
  const leftovers = ownsCaDir ? undefined : leftoverTlsFiles(layout, certificates.caPem, host)
  // Our certificate next to it does not make a CA file ours, because a member may have shared that file.
  const sharesCaFile =
    factsAtTargetPaths(host).hasOlderCaFile === true &&
    !isOurCaDir &&
    (!ownsCaDir || host.bootstrapMarker !== undefined)
  return {
    unit: isMember || isOurUnit(installationOn(host).unitText),
    binaries: isOurBinDir || ((isMember || ranForeignEtcd) && inUse.binDir === layout.binDir),
    ca: !sharesCaFile && (leftovers?.ca ?? true),
    pair: leftovers?.pair ?? true,
  }
}

/** Checks whether the host's service runs this member, or would if it had not stopped or lost its data. */
const isMemberHost = (observed: Observed, member: Member): boolean => {
  const host = hostOf(observed, member)
  const current = currentMemberOn(host)
  if (current === undefined) return false
  if (current.holdsData || host.hasMemberData) return true
  return current.managedBy === 'etcd-deploy'
    ? host.service.unitFileState === 'enabled'
    : observed.cluster !== undefined && hasAddressesOf(installationOn(host).unitText, member)
}

/** A unit that was damaged by hand counts as having the directories of `layout`, to which it is repaired. */
const directoriesInUse = (layout: Layout, host: HostObserved): Pick<Layout, 'binDir' | 'caDir'> => {
  const { foreignBinary, unitText } = installationOn(host)
  if (foreignBinary)
    return {
      binDir: parentOf(foreignBinary.path),
      caDir: parentOf(host.files.serverCertificate?.path ?? ''),
    }
  const { binDir = layout.binDir, caDir = layout.caDir, hasOurTlsPaths } = inputsFromUnit(unitText)
  return { binDir, caDir: hasOurTlsPaths ? caDir : layout.caDir }
}

/** Returns the texts of our units on a host: active, retired, destroyed, or under another service name. */
const ourUnitsOn = (host: HostObserved): readonly string[] =>
  [
    installationOn(host).unitText,
    ...[host.destroyed, ...(host.destroyedOthers ?? []), ...(host.otherStoppedEtcds ?? [])].map(
      (service) => service?.unitText ?? '',
    ),
  ].filter(isOurUnit)

/**
 * Recognizes the TLS files that an earlier run has left. A unit is written before its certificates, so one of
 * ours names their directory, unless the member has since got another `ca-dir`, is about to get this one, or
 * has lost its unit. The contents are checked too, because another tool may have taken the directory over.
 */
const leftoverTlsFiles = (
  layout: Layout,
  caPem: string,
  host: HostObserved,
): Pick<Ownership, 'ca' | 'pair'> => {
  const { ca, serverCertificate, serverKey } = factsAtTargetPaths(host).files
  const units = ourUnitsOn(host)
  const isInUnit = units.some((text) => inputsFromUnit(text).caDir === layout.caDir)
  if (serverCertificate === undefined) return { ca: false, pair: isInUnit }
  const certificate = readCertificate(serverCertificate.text)
  const covers = (address: string): boolean =>
    certificate !== undefined && coversAddress(certificate, address)
  const hasOurLink = host.binaries.etcd !== undefined && !foreignEntryAt(host, toolPath(layout, 'etcd'))
  const wasIssuedForCluster =
    (units.length > 0 || hasOurLink || host.destination !== undefined) &&
    serverKey?.mode === '600' &&
    isTrustedBy(serverCertificate.text, caPem)
  // Every member certificate of ours has these two names (`memberCertificateRequest`).
  const pair = covers('localhost') && covers('127.0.0.1') && (isInUnit || wasIssuedForCluster)
  return {
    pair,
    ca: pair && (isInUnit || host.hasMemberData) && isTrustedBy(serverCertificate.text, ca?.text ?? ''),
  }
}
