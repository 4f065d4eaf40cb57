import { parentOf, serviceGroupOf } from '../../cluster/paths.js'
import { withLayouts } from '../../cluster/request.js'
import { ensureDirectories, putFiles } from '../../host/files.js'
import type { StageItems } from '../../plan/stage.js'
import { addedTlsFiles, firstCertificateRequest } from '../../plan/state/added-tls.js'
import { adoptedHostOf } from '../../plan/state/adopted.js'
import type { IssuingContext } from '../installer.js'
import {
  type ApplyContext,
  type CertificatePair,
  type HostContext,
  hostsOfItems,
  logDuration,
  onAllHosts,
} from '../context.js'

/** Issues the first key and certificate of a member. A second call returns the same ones. Throws Failure. */
export const issueFirstPair = (context: IssuingContext, host: HostContext): Promise<CertificatePair> =>
  context.fileProvider.issue(
    host.member,
    firstCertificateRequest(
      withLayouts(context.desired),
      host.member,
      adoptedHostOf(context.observed, host.member),
    ),
  )

/** Writes the CA file, key and certificate of members that have none, all at once. Throws Failure. */
export const placeTlsFiles = (
  items: readonly StageItems['tls-files'][],
  context: ApplyContext,
): Promise<void> => {
  const install = async (host: HostContext): Promise<void> => {
    const { site } = host
    const { serviceName, serviceUser } = site.layout
    const { ca, serverCertificate, serverKey } = addedTlsFiles(adoptedHostOf(context.observed, host.member))
    const pair = await issueFirstPair(context, host)
    const caDir = parentOf(ca)
    const layout = { serviceName, serviceUser, caDir, binDir: parentOf(caDir), dataDir: '', walDir: '' }
    await ensureDirectories({ ...site, layout })
    const forAll = { mode: '644', owner: 'root', group: 'root' }
    const forEtcd = { mode: '600', owner: serviceUser, group: serviceGroupOf(site.layout) }
    await putFiles(site, [
      { ...forAll, path: ca, content: context.desired.certificates.caPem },
      { ...forEtcd, path: serverKey, content: pair.privateKeyPem() },
      { ...forAll, path: serverCertificate, content: pair.certificatePem },
    ])
  }
  return onAllHosts(
    hostsOfItems(context, items),
    'the members run as before',
    (host) => logDuration(context, host, 'certificates installed', () => install(host)),
    context.signal,
  )
}
