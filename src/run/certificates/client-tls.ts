import { isPlainUrl } from '../../cluster/member.js'
import { tlsFilePaths } from '../../cluster/paths.js'
import { commonNameOf } from '../../etcd/common-name.js'
import { readPublicFile } from '../../host/files.js'
import type { Site } from '../../host/site.js'
import type { CallOptions } from '../../observe/user-calls.js'
import type { Inputs } from '../../inputs/read.js'
import { issueClientCertificate } from '../../pki/issue.js'
import { otherCasInAll, isTrustedBy } from '../../pki/trust.js'
import type { ForwardedTls } from '../../ssh/forward.js'
import { withTrustAnchors } from '../../ssh/trust-anchors.js'
import type { Run } from '../run.js'

/** The shortest possible validity, because the certificate serves only this run. */
const CERTIFICATE_HOURS = 1

/**
 * Returns TLS client credentials that every member accepts: newly issued from the CA, or else `client-cert`.
 * Undefined if neither fits, or a member serves plain HTTP. `memberCas` has each member's CA file as PEM,
 * empty if unknown: during a CA rotation, members may still trust or use only the old CA.
 */
export const clientTls = async (
  { desired, inputs, startedAt, maskSecret }: Pick<Run, 'desired' | 'inputs' | 'startedAt' | 'maskSecret'>,
  memberCas: readonly string[],
  sites: readonly Site[],
  name?: string,
): Promise<ForwardedTls | undefined> => {
  const { authority, secrets } = inputs
  if (desired.members.some(({ clientUrl }) => isPlainUrl(clientUrl))) return undefined
  // Members with auto-tls have no certificate that `ca-cert` could verify.
  if (sites.some(({ discovery }) => discovery?.pems.autoTlsCertDir)) return undefined
  const { caPem } = desired.certificates
  const ca = [caPem, ...otherCasInAll(memberCas, caPem).map(({ pem }) => pem)].join('')
  const isAcceptedByAll = (certificate: string): boolean =>
    memberCas.every((trusted) => trusted === '' || isTrustedBy(certificate, trusted))
  if (authority) {
    const { certificatePem, privateKeyPem } = await issueClientCertificate(authority, {
      hours: CERTIFICATE_HOURS,
      now: startedAt,
      ...(name !== undefined && { name }),
      usesPassword: desired.etcdUser !== undefined,
    })
    maskSecret(privateKeyPem())
    if (isAcceptedByAll(certificatePem)) return { ca, cert: certificatePem, key: privateKeyPem() }
  }
  return secrets.clientKey === '' || ca === '' || !isAcceptedByAll(secrets.clientCert)
    ? undefined
    : { ca, cert: secrets.clientCert, key: secrets.clientKey }
}

/** Returns the options for requests about users, whose certificate is issued when it is first needed. */
export const userCallOptions = (run: Run, site: Site): CallOptions => {
  let tls: Promise<ForwardedTls | undefined> | undefined
  return { tlsFor: () => (tls ??= tlsAsMember(run, site)), activity: run.activity, debug: run.ci.debug }
}

/** Returns credentials for the etcd user of a host's etcdctl: `etcd-user`, or else the member's CN. */
const tlsAsMember = async (run: Run, site: Site): Promise<ForwardedTls | undefined> => {
  const memberCas = await readMemberCas([site])
  const issue = (name?: string) => clientTls({ ...run, startedAt: new Date() }, memberCas, [site], name)
  if (site.login) return issue()
  const { serverCertificate } = tlsFilePaths(site.layout)
  const name = commonNameOf(
    site.discovery?.pems.certificate ?? (await readPublicFile(site, serverCertificate)),
  )
  const tls = name === '' ? undefined : await issue(name)
  // `client-cert` may belong to another user.
  return commonNameOf(tls?.cert ?? '') === name ? tls : undefined
}

/** Reads each member's CA file as PEM; empty if it has none. */
export const readMemberCas = (sites: readonly Site[]): Promise<readonly string[]> =>
  Promise.all(
    sites.map(async (site) => site.discovery?.pems.ca ?? readPublicFile(site, tlsFilePaths(site.layout).ca)),
  )

export const endpointTls = ({ request, secrets }: Inputs) => ({
  ca: withTrustAnchors(request.certificates.caPem),
  cert: secrets.clientCert,
  key: secrets.clientKey,
})
