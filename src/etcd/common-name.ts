import { readCertificate } from '../pki/certificate.js'
import { commonNameIn } from './settings/peer-names.js'

/** Returns a certificate's common name, which is its etcd user. Empty if it has none or is invalid. */
export const commonNameOf = (pem: string): string => commonNameIn(readCertificate(pem)?.subject ?? [])
