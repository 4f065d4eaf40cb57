import type { Member } from '../../cluster/member.js'
import type { RunRequest } from '../../cluster/request.js'
import { hashOf } from './canonical-json.js'
import type { DigestParts } from './digest-format.js'

/** Hashes of a plan's inputs and of the etcd-deploy version. They serve only to explain a refusal. */
export type DigestOrigin = Pick<DigestParts, 'release' | 'version' | 'hosts' | 'otherInputs'>

/** A request holds no value from the cluster. Otherwise a changed cluster would look like changed inputs. */
export const digestOrigin = (request: RunRequest, etcdDeployVersion: string): DigestOrigin => ({
  release: hashOf(etcdDeployVersion),
  version: hashOf(request.release.version),
  hosts: hashOf([request.members.map(hostLine), request.leaving?.map(hostLine)]),
  otherInputs: hashOf(otherInputs(request)),
})

const hostLine = ({ name, address, peer, listen }: Member): object => ({ name, address, peer, listen })

/** Selects the inputs that can change a plan. docs/develop/digest-inputs.md lists the others. */
const otherInputs = (request: RunRequest): object => {
  const { release, etcd, certificates, snapshot, restore } = request
  return {
    operation: request.operation,
    archives: [release.archiveSha256, release.downloadBaseUrl],
    etcd: { ...etcd, clusterState: undefined },
    certificates: { ...certificates, issuerPem: undefined, clients: undefined },
    snapshot: { ...snapshot, download: undefined, encryptTo: undefined, verify: undefined },
    // A file on the runner may have another path in each job.
    restoreFrom: restore?.from.kind === 'file' ? 'file' : restore?.from,
    restore: [restore?.keys, restore?.overwrite, restore?.leases, request.cancelRestore],
    layout: [request.requestedLayout, request.unsetInputs, request.migrateLayout, request.moveData],
    access: [request.tls, request.users, request.authentication],
    members: [request.prune, request.forceNewCluster?.member],
    removals: [request.removeOldDataMs, request.destroy?.removeData],
    reboot: request.reboot?.when,
    defrag: request.defrag,
    stopAfter: restore ? undefined : (request.stopAfter ?? request.restartsOnlyCrashed),
  }
}
