import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { FileFact, PlacedFile } from '../../cluster/observed-host.js'
import { filePaths } from '../../cluster/places.js'
import { requestFor } from '../../pki/issue.js'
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

/** Returns the certificate that a member will have once a step with this target has issued it. */
export const foreseenCertificate = (
  target: Desired,
  member: Member,
  trustedPem: string,
): ForeseenCertificate => ({
  path: filePaths(target.layout).serverCertificate,
  mode: '644',
  owner: 'root',
  text: target.certificates.issuerPem ?? trustedPem,
  names: requestedNames(target, member),
})

/** Returns why a foreseen certificate must be replaced, a clause each; undefined for a real certificate. */
export const reviewForeseen = (
  file: FileFact | ForeseenCertificate,
  request: Request,
  member: Member,
): readonly string[] | undefined => {
  if (!('names' in file)) return undefined
  const names = requestedNames(request, member)
  return when(file.names !== names, `will be for ${file.names}, expected ${names}`)
}

const requestedNames = ({ members, certificates }: Request, member: Member): string => {
  const { dns, ips } = requestFor({ member, members, certificates }).sans
  return [...dns, ...ips].sort().join(', ')
}
