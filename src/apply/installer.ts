/** The steps of a deploy that differ between our unit and a drop-in for another tool's unit. */
import type { Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import { caFilePaths, overridePaths, tlsFilePaths } from '../cluster/paths.js'
import { withLayouts } from '../cluster/request.js'
import { clientToolsOf } from '../host/as-member.js'
import { type ReplacementPair, stageReplacementPairs } from '../host/adopted-pairs.js'
import { ensureDirectories } from '../host/files.js'
import { activateRelease } from '../host/release.js'
import type { Site } from '../host/site.js'
import { type StagedFiles, stageNext } from '../host/staged-files.js'
import { adoptedRenewal } from '../plan/adopted/certificates.js'
import { hostOf } from '../plan/state/hosts.js'
import { requireEtcdAcceptsCurrentPair, requireEtcdAcceptsNewPair } from './check-key-pair.js'
import type { ApplyContext, CertificatePair, HostContext } from './context.js'
import { sendRelease, type StoredRelease } from './release.js'

export type IssuingContext = Pick<ApplyContext, 'desired' | 'observed' | 'fileProvider' | 'startedAt'>

/** `fileProvider` caches the pairs, so a second call returns the same ones. */
const issueAdoptedPairs = (
  { desired, observed, fileProvider, startedAt }: IssuingContext,
  member: Member,
): Promise<readonly ReplacementPair[]> =>
  Promise.all(
    adoptedRenewal(withLayouts(desired), hostOf(observed, member), observed.hosts, startedAt).pairs.map(
      async ({ role, key, certificate, request }) => ({
        role,
        keyPath: key.path,
        certificatePath: certificate.path,
        ...(await fileProvider.issue(member, request)),
      }),
    ),
  )

/** The new key pairs for a member's client port and peer port. A pair that is not renewed is absent. */
export type NewPairs = Readonly<Partial<Record<ReplacementPair['role'], CertificatePair>>>

/** The release and the CA with which a new key pair must work. */
interface PairUse {
  readonly release?: StoredRelease | undefined
  readonly caPem: string
}

/** Each function that returns a promise throws Failure. */
interface Installer {
  /** Creates what a release needs on a host, if the member's directories may not have been set up yet. */
  prepareForRelease(site: Site): Promise<unknown>
  /** Waits until a new release may be activated, while the member's unit or drop-in is being written. */
  awaitBeforeActivation(unitWritten: Promise<void>): Promise<void>
  /** Issues the keys and certificates of a renewal. A second call returns the same ones. */
  issueNewPairs(context: IssuingContext, member: Member): Promise<NewPairs>
  /** Stages `files` together with the keys and certificates of a renewal. */
  stageWithNewPairs(context: ApplyContext, host: HostContext, files: StagedFiles, use: PairUse): Promise<void>
  /** Verifies that the member's key pair still works with a new release or CA. */
  readonly testCurrentPair: typeof requireEtcdAcceptsCurrentPair
  /** Returns the files that etcd reads only at its start. */
  filesReadAtStart(site: Site, observed: Observed): readonly string[]
}

const OWN: Installer = {
  prepareForRelease: async () => {},
  awaitBeforeActivation: async () => {},
  issueNewPairs: async ({ fileProvider }, member) => {
    const pair = await fileProvider.certificateFor(member)
    return { server: pair, peer: pair }
  },
  stageWithNewPairs: async (context, host, files, use) => {
    const pair = await context.fileProvider.certificateFor(host.member)
    await requireEtcdAcceptsNewPair(context, host, pair, use)
    await stageNext(host.site, { ...files, pair })
  },
  testCurrentPair: requireEtcdAcceptsCurrentPair,
  filesReadAtStart: ({ layout }) => [tlsFilePaths(layout).ca],
}

/** No key pair of an adopted member is tested in a temporary etcd. */
const ADOPTED: Installer = {
  prepareForRelease: ensureDirectories,
  // A later run rewrites the drop-in only while the member still has another release.
  awaitBeforeActivation: (unitWritten) => unitWritten,
  issueNewPairs: async (context, member) =>
    Object.fromEntries((await issueAdoptedPairs(context, member)).map((pair) => [pair.role, pair])),
  stageWithNewPairs: async (context, { member, site }, files) => {
    await stageNext(site, files)
    const runAs = clientToolsOf(site)?.process ?? site.discovery?.process
    if (runAs === undefined) throw new Error(`the user of ${member.name} is not known`)
    const pairs = await issueAdoptedPairs(context, member)
    const distinct = new Map(pairs.map((pair) => [`${pair.keyPath}\t${pair.certificatePath}`, pair]))
    await stageReplacementPairs(site, runAs, [...distinct.values()])
  },
  testCurrentPair: async () => {},
  filesReadAtStart: ({ member, layout }, { hosts }) => {
    const config = hosts.find((host) => host.member === member)?.adopted?.config?.path ?? ''
    return [...new Set([...caFilePaths(layout), config, overridePaths(layout).config])].filter(Boolean)
  },
}

export const installerFor = ({ layout }: Site): Installer => (layout.adopted ? ADOPTED : OWN)

/**
 * Sends the release and switches `bin-dir` to it. In another tool's layout, first creates the member's
 * directories. Throws Failure.
 */
export const installRelease = async (context: ApplyContext, host: HostContext): Promise<void> => {
  const { layout } = host.site
  await installerFor(host.site).prepareForRelease(host.site)
  const release = await sendRelease(context, host)
  await activateRelease(host.site, { binDir: layout.binDir, ...release })
}
