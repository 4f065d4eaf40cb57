// Issues and stages new key pairs (key and certificate) for adopted members, which another tool installed.
import type { Member } from '../cluster/member.js'
import { withLayouts } from '../cluster/request.js'
import { clientToolsOf } from '../host/as-member.js'
import { type ReplacementPair, stageReplacementPairs } from '../host/adopted-pairs.js'
import { adoptedRenewal } from '../plan/adopted/certificates.js'
import { hostOf } from '../plan/state/hosts.js'
import type { ApplyContext, CertificatePair, HostContext } from './context.js'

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

/**
 * Issues the keys and certificates that a renewal gives a member's client port and peer port, in any layout.
 * A second call returns the same ones. Throws Failure.
 */
export const issueNewPairs = async (
  context: IssuingContext,
  { member, site }: HostContext,
): Promise<NewPairs> => {
  if (site.layout.adopted) {
    return Object.fromEntries((await issueAdoptedPairs(context, member)).map((pair) => [pair.role, pair]))
  }
  const pair = await context.fileProvider.certificateFor(member)
  return { server: pair, peer: pair }
}

/**
 * Issues an adopted member's new keys and certificates, and adds them to the files that are staged on its
 * host. Throws Failure.
 */
export const stageAdoptedPairs = async (
  context: IssuingContext,
  { member, site }: HostContext,
): Promise<void> => {
  const runAs = clientToolsOf(site)?.process ?? site.discovery?.process
  if (runAs === undefined) throw new Error(`the user of ${member.name} is not known`)
  const pairs = await issueAdoptedPairs(context, member)
  const distinct = new Map(pairs.map((pair) => [`${pair.keyPath}\t${pair.certificatePath}`, pair]))

  await stageReplacementPairs(site, runAs, [...distinct.values()])
}
