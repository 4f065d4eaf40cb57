import { X509Certificate } from 'node:crypto'

const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g
const SERVER_AUTH = '1.3.6.1.5.5.7.3.1'
const ANY_USAGE = '2.5.29.37.0'
/** OpenSSL's X509_CERT_AUX with trust for serverAuth, which `openssl x509 -addtrust serverAuth` appends. */
const TRUSTED_FOR_SERVERS = Buffer.from('300c300a06082b06010505070301', 'hex')

/**
 * Marks the intermediate CAs of a bundle as trust anchors for node:tls. etcd ends a chain at any certificate
 * in its CA file, but OpenSSL only at a root or an explicitly trusted certificate. Node's option
 * `allowPartialTrustChain` would do the same, but is missing before 20.18.
 */
export const withTrustAnchors = (caPem: string): string =>
  caPem.replace(CERTIFICATE, (pem) => {
    const ca = usableIntermediate(pem)
    if (ca === undefined) return pem
    const base64 = Buffer.concat([ca.raw, TRUSTED_FOR_SERVERS]).toString('base64')
    return `-----BEGIN TRUSTED CERTIFICATE-----\n${base64.replace(/.{1,64}/g, '$&\n')}-----END TRUSTED CERTIFICATE-----`
  })

/** OpenSSL skips the dates and extended key usage of an explicitly trusted CA, so they are checked here. */
const usableIntermediate = (pem: string): X509Certificate | undefined => {
  try {
    const ca = new X509Certificate(pem)
    const isValid = Date.parse(ca.validFrom) <= Date.now() && Date.now() < Date.parse(ca.validTo)
    const usages = (ca.keyUsage as readonly string[] | undefined) ?? [ANY_USAGE]
    const signsServers = usages.includes(SERVER_AUTH) || usages.includes(ANY_USAGE)
    return ca.ca && !ca.checkIssued(ca) && isValid && signsServers ? ca : undefined
  } catch {
    return undefined
  }
}
