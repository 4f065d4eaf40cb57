import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { FileFact, PlacedFile } from '../../cluster/observed-host.js'
import { tlsFilePaths } from '../../cluster/places.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { when } from '../findings.js'

/**
 * A certificate that an earlier step of the run will issue. The planner has no key to sign one. So its text
 * is the certificate of its issuer, which stands in for it in questions of trust.
 */
interface ForeseenCertificate extends PlacedFile {
  /** Its names and addresses. Nothing else about a certificate can differ between the steps of one run. */
  readonly names: string
}

type Request = Pick<Desired, 'members' | 'certificates'>

/**
 * Returns a stand-in for the certificate that a step will issue to a member, because the planner cannot sign
 * one. The stand-in has the requested DNS names and addresses, and the issuer's PEM as its text.
 */
export const foreseenCertificate = (
  target: Desired,
  member: Member,
  trustedPem: string,
): ForeseenCertificate => ({
  path: tlsFilePaths(target.layout).serverCertificate,
  mode: '644',
  owner: 'root',
  text: target.certificates.issuerPem ?? trustedPem,
  names: requestedNames(target, member),
})

/**
 * Returns why a certificate that an earlier step will issue must be replaced again: a clause if its names
 * differ from the requested ones, else none. Returns undefined for a real certificate.
 */
export const whyReplaceForeseenCertificate = (
  file: FileFact | ForeseenCertificate,
  request: Request,
  member: Member,
): readonly string[] | undefined => {
  if (!('names' in file)) return undefined
  const names = requestedNames(request, member)
  return when(file.names !== names, `will be for ${file.names}, expected ${names}`)
}

/**
 * Returns the DNS names and IP addresses that a member's certificate is to have, sorted and joined by commas.
 */
const requestedNames = ({ members, certificates }: Request, member: Member): string => {
  const { dns, ips } = memberCertificateRequest({ member, members, certificates }).sans
  return [...dns, ...ips].sort().join(', ')
}
