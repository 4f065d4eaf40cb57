import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { hashOf } from './canonical-json.js'
import type { DigestParts } from './digest-format.js'

/** Hashes of a plan's inputs and of the etcd-deploy version. They serve only to explain a refusal. */
export type DigestOrigin = Pick<DigestParts, 'release' | 'version' | 'hosts' | 'otherInputs'>

/**
 * `given` is the request before any omitted input is taken from the cluster, so that a change of the cluster
 * never looks like a change of the inputs. `release` is the version of etcd-deploy.
 */
export const digestOrigin = (given: Desired, release: string): DigestOrigin => ({
  release: hashOf(release),
  version: hashOf(given.release.version),
  hosts: hashOf([given.members.map(hostLine), given.leaving?.map(hostLine)]),
  otherInputs: hashOf(otherInputs(given)),
})

const hostLine = ({ name, address, peer, listen }: Member): object => ({ name, address, peer, listen })

/** Selects the inputs that can change a plan. docs/develop/digest-inputs.md lists the others. */
const otherInputs = (given: Desired): object => {
  const { release, etcd, certificates, snapshot, restore } = given
  return {
    operation: given.operation,
    archives: [release.archiveSha256, release.downloadBaseUrl],
    etcd: { ...etcd, clusterState: undefined },
    certificates: { ...certificates, issuerPem: undefined, clients: undefined },
    snapshot: { ...snapshot, download: undefined, encryptTo: undefined, verify: undefined },
    // A file on the runner may have another path in each job.
    restoreFrom: restore?.from.kind === 'file' ? 'file' : restore?.from,
    restore: [restore?.keys, restore?.overwrite, restore?.leases, given.cancelRestore],
    layout: [given.layout, given.unsetInputs, given.migrateLayout, given.moveData],
    access: [given.tls, given.users, given.authentication],
    members: [given.prune, given.forceNewCluster?.member],
    removals: [given.removeOldDataMs, given.destroy?.removeData],
    reboot: given.reboot?.when,
    defrag: given.defrag,
    stopAfter: restore ? undefined : given.stopAfter,
  }
}
