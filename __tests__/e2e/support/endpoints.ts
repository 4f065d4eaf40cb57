import type { RunningCluster } from './running-cluster.js'
import { clientCertificate } from './openssl.js'

/**
 * Returns the inputs for a cluster's endpoints, with a certificate for `monitor` and the binaries of
 * `version`.
 */
export const endpointInputs = async (
  at: RunningCluster,
  version: string,
): Promise<Record<string, string>> => {
  const ofHosts = await at.inputs(version)
  const shared = ['ca-cert', 'version', 'download-base-url', 'archive-sha256']
  return {
    endpoints: at.addresses.map((address) => `https://${address}:2379`).join('\n'),
    ...(await clientCertificate(at.lab)),
    ...Object.fromEntries(shared.map((name) => [name, ofHosts[name] ?? ''])),
  }
}
