import type { Desired } from '../../cluster/desired.js'
import type { FileFact, FileAtPath } from '../../cluster/facts/files.js'
import { canonicalAddress, type Member } from '../../cluster/member.js'
import { tlsFilePaths } from '../../cluster/paths.js'
import { readCertificate } from '../../pki/certificate.js'
import { formatName, sameName } from '../../pki/der.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { when } from '../findings.js'

/**
 * A certificate that an earlier step of the run will issue. The planner has no key to sign one. So its text
 * is the certificate of its issuer, which gives the same results in trust checks.
 */
interface PredictedCertificate extends FileAtPath {
  /** Its names and addresses. Only these and the subject can differ between the steps of one run. */
  readonly names: string
  readonly subject: Subject
}

type Subject = Desired['certificates']['subject']
type Request = Pick<Desired, 'members' | 'certificates'>
type AnyCertificate = FileFact | PredictedCertificate

/** Returns a placeholder for the certificate that a step will issue to a member. */
export const predictedCertificate = (
  target: Desired,
  member: Member,
  trustedPem: string,
): PredictedCertificate => ({
  path: tlsFilePaths(target.layout).serverCertificate,
  mode: '644',
  owner: 'root',
  text: target.certificates.issuerPem ?? trustedPem,
  names: requestedNames(target, member),
  subject: target.certificates.subject,
})

/** Returns the subject of a real or predicted certificate; undefined if it is missing or cannot be read. */
export const subjectOfCertificate = (file: AnyCertificate | undefined): Subject | undefined =>
  file && ('names' in file ? file.subject : readCertificate(file.text)?.subject)

/** Returns the DNS names and addresses of a real or predicted certificate; none if it cannot be read. */
export const namesOfCertificate = (file: AnyCertificate | undefined): readonly string[] => {
  if (file && 'names' in file) return file.names.split(', ').map(canonicalAddress)
  const { dns = [], ips = [] } = readCertificate(file?.text ?? '')?.sans ?? {}
  return [...dns, ...ips].map(canonicalAddress)
}

/**
 * Returns why a certificate that an earlier step will issue must be replaced again: a clause each if its
 * names or its subject are not the requested ones. Returns undefined for a real certificate.
 */
export const whyReplacePredictedCertificate = (
  file: AnyCertificate,
  request: Request,
  member: Member,
): readonly string[] | undefined => {
  if (!('names' in file)) return undefined
  const names = requestedNames(request, member)
  const { subject } = request.certificates
  return [
    ...when(file.names !== names, `will be for ${file.names}, expected ${names}`),
    ...when(
      !sameName(file.subject, subject),
      `will have the subject ${formatName(file.subject)}, expected ${formatName(subject)}`,
    ),
  ]
}

const requestedNames = ({ members, certificates }: Request, member: Member): string => {
  const { dns, ips } = memberCertificateRequest({ member, members, certificates }).sans
  return [...dns, ...ips].sort().join(', ')
}
