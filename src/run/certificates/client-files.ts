import type { RequestedClient } from '../../cluster/desired.js'
import { Failure } from '../../failure.js'
import type { Site } from '../../host/site.js'
import { clientSubject } from '../../pki/issue.js'
import { otherCasInAll, isTrustedBy } from '../../pki/trust.js'
import { writePrivately } from '../../runner/files.js'
import type { Run } from '../run.js'
import { checkClientNames } from './client-names.js'
import { readMemberCas } from './client-tls.js'
import { issuePair } from './issue.js'

/**
 * Writes a key, a certificate and a CA file for each of `client-certificates` into its directory on the
 * runner. During a CA rotation, the CA file has both CAs. Run it last, on a healthy cluster. Throws Failure.
 */
export const issueClientCertificates = async (run: Run, sites: readonly Site[]): Promise<void> => {
  const { clients = [], caPem } = run.desired.certificates
  if (clients.length === 0) return
  await run.group('Issue client certificates', async () => {
    const [memberCas, warnings] = await Promise.all([
      readMemberCas(sites),
      checkClientNames(run.desired, sites),
    ])
    const trusted = [caPem, ...otherCasInAll(memberCas, caPem).map(({ pem }) => pem)].join('')
    for (const client of clients) await issueClientFiles(run, client, { memberCas, trusted })
    for (const warning of warnings) run.ci.warning(warning)
  })
}

interface TrustedCas {
  readonly memberCas: readonly string[]
  /** The CAs that the client must trust, as PEM. */
  readonly trusted: string
}

/** Issues and writes one client's files. Throws Failure and writes nothing if a member would reject them. */
const issueClientFiles = async (
  run: Run,
  { name, folder: directory, usesPassword }: RequestedClient,
  { memberCas, trusted }: TrustedCas,
): Promise<void> => {
  const { key } = run.desired.certificates
  const { certificatePem, privateKeyPem } = await issuePair(run, {
    holder: { client: name },
    request: {
      subject: clientSubject(name, usesPassword),
      sans: { dns: [], ips: [] },
      key,
      usages: ['clientAuth'],
    },
  })
  if (!memberCas.every((pem) => pem === '' || isTrustedBy(certificatePem, pem))) {
    throw new Failure({
      what: 'members would reject the client certificate',
      where: name,
      why: 'not every member trusts the CA in ca-cert that signs it',
      state: 'nothing was written',
      next: 'deploy with that ca-cert first',
    })
  }
  const files = { 'ca.crt': trusted, 'client.crt': certificatePem, 'client.key': privateKeyPem() }
  await writePrivately(directory, files, (message) => run.ci.warning(message))
  run.ci.info(`${name}: ca.crt, client.crt and client.key are in ${directory}`)
}
