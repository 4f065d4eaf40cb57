/**
 * A client rejects a member as soon as it serves a certificate from a CA that the client does not trust, and
 * members cannot report what their clients trust. So a certificate that works gets another issuer only once
 * the user has said, with `ca-rotation: finish`, that the clients are ready.
 */
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { readCertificate } from '../../pki/certificate.js'
import { hasOtherIssuer } from '../certificates/trust.js'
import { hostOf } from '../state/hosts.js'
import { coversAddress, hasUnusableCertificate } from './links.js'

export const coversAddressesOf = (member: Member, observed: Observed): boolean => {
  const certificate = readCertificate(hostOf(observed, member).files.serverCertificate?.text ?? '')
  const addresses = [member.address, member.peer ?? member.address]
  return certificate !== undefined && addresses.every((address) => coversAddress(certificate, address))
}

/** Checks whether a member's certificate works, and the issuer of a new one is not allowed yet. */
export const mustKeepCertificate = (
  { certificates }: TargetState,
  observed: Observed,
  member: Member,
  now: Date,
): boolean => {
  const host = hostOf(observed, member)
  return (
    certificates.rotation !== 'finish' &&
    hasOtherIssuer(certificates, host) &&
    coversAddressesOf(member, observed) &&
    !hasUnusableCertificate(host, observed.hosts, now)
  )
}
