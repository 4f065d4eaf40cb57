/** When the certificates that the members use expire, and what renews them. */
import type { MemberPems } from '../cluster/paths.js'
import type { TargetCertificates } from '../cluster/target.js'
import { advisedRun } from '../failure.js'
import { certificatesIn, latestReissue } from '../pki/certificate.js'
import { byExpiry, type ChainExpiry, chainExpiry, daysUntil } from '../pki/expiry.js'
import { DAY_MS } from '../pki/issue.js'
import { bundleContains, issuerIn } from '../pki/trust.js'
import { count } from '../text.js'
import { formatTimestamp } from '../time/format.js'
import type { HealthFinding } from './finding.js'

const clientAndPeerPems = (member: MemberPems): readonly MemberPems[] =>
  member.peer ? [member, member.peer] : [member]

const firstExpiry = (
  members: readonly MemberPems[],
): (ChainExpiry & { readonly certificate: string }) | undefined =>
  byExpiry(
    members.flatMap(clientAndPeerPems).flatMap(({ certificate, ca }) => {
      const expiry = chainExpiry(certificate, ca)
      return expiry ? { ...expiry, certificate } : []
    }),
  )[0]

/** Returns the whole days until a certificate or CA that these members use expires; undefined if unknown. */
export const certificateDaysLeft = (members: readonly MemberPems[], now: Date): number | undefined => {
  const first = firstExpiry(members)
  return first && daysUntil(first.notAfter, now)
}

/**
 * Describes the member certificate or CA that expires first, or returns undefined if no renewal is due.
 * The CA in the inputs affects only the advice, never the expiry date.
 */
export const expiryProblem = (
  pems: readonly MemberPems[],
  {
    caPem,
    issuerPem = caPem,
    renewBeforeMs,
    caChange,
  }: Pick<TargetCertificates, 'caPem' | 'issuerPem' | 'renewBeforeMs' | 'caChange'>,
  now: Date,
): Pick<HealthFinding, 'cause' | 'next' | 'nextRun'> | undefined => {
  const first = firstExpiry(pems)
  if (first === undefined) return undefined
  const days = daysUntil(first.notAfter, now)
  if (days * DAY_MS >= renewBeforeMs) return undefined
  const expiryClause =
    days < 0 ? `expired at ${formatTimestamp(first.notAfter)}` : `expires in ${count(days, 'day')}`
  const directory = pems.find(({ autoTlsCertDir }) => autoTlsCertDir)?.autoTlsCertDir
  if (directory !== undefined)
    return {
      cause: `a certificate that etcd has made itself ${expiryClause}, and etcd does not renew it`,
      next: `on one member at a time, delete ${directory} and restart etcd`,
    }
  const expiringCa = first.ca && daysUntil(first.ca.notAfter, now) <= days ? first.ca : undefined
  const description = `${expiringCa ? 'the CA of the members' : 'a certificate'} ${expiryClause}`
  if (pems.some(({ isInContainer }) => isInContainer))
    return { cause: description, next: 'renew it with the tool that set up the containers' }
  if (caChange?.step === 'trust')
    return {
      cause: description,
      next: 'finish the CA rotation before that (ca-rotation: finish), or the members will reject each other',
    }
  if (expiringCa === undefined || caChange)
    return { cause: description, next: 'deploy with ca-cert and ca-key renews it' }
  const hasNewCaInInputs =
    latestReissue(expiringCa, certificatesIn(caPem), now) !== expiringCa ||
    (issuerPem !== '' &&
      issuerIn(first.certificate, issuerPem) === undefined &&
      !bundleContains(caPem, expiringCa.pem))
  if (days < 0)
    return {
      cause: description,
      next: 'run plan with a valid CA in ca-cert to get the recovery steps (docs/ca-rotation.md)',
    }
  return hasNewCaInInputs
    ? {
        cause: `${description}, and they do not use the CA certificate in ca-cert yet`,
        next: 'run deploy, which installs it or lists the manual steps (docs/ca-rotation.md)',
        nextRun: advisedRun('deploy'),
      }
    : {
        cause: `${description}, and their certificates with it`,
        next: 'no deploy can renew them, so replace the CA before that (docs/ca-rotation.md)',
      }
}

/** Allows for a difference between the clocks of the CA and the host. */
const CLOCK_SKEW_MS = 60_000

/** Checks whether a member's CA was issued after etcd started, in which case etcd has not loaded it. */
export const hasUnloadedCa = (member: MemberPems, etcdStartedAt: Date): boolean =>
  clientAndPeerPems(member).some(({ certificate, ca: caPem }) => {
    const ca = chainExpiry(certificate, caPem)?.ca
    return (
      ca && bundleContains(caPem, ca.pem) && ca.notBefore.getTime() > etcdStartedAt.getTime() + CLOCK_SKEW_MS
    )
  })
