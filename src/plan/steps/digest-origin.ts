import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { hashOf } from './canonical-json.js'
import type { DigestParts } from './digest-format.js'

/** Hashes of a plan's inputs and of the etcd-deploy version. They serve only to explain a refusal. */
export type DigestOrigin = Pick<DigestParts, 'release' | 'version' | 'hosts' | 'otherInputs'>

/** `inputs` must hold no value from the cluster, or a changed cluster would look like changed inputs. */
export const digestOrigin = (inputs: Desired, etcdDeployVersion: string): DigestOrigin => ({
  release: hashOf(etcdDeployVersion),
  version: hashOf(inputs.release.version),
  hosts: hashOf([inputs.members.map(hostLine), inputs.leaving?.map(hostLine)]),
  otherInputs: hashOf(otherInputs(inputs)),
})

const hostLine = ({ name, address, peer, listen }: Member): object => ({ name, address, peer, listen })

/** Selects the inputs that can change a plan. docs/develop/digest-inputs.md lists the others. */
const otherInputs = (inputs: Desired): object => {
  const { release, etcd, certificates, snapshot, restore } = inputs
  return {
    operation: inputs.operation,
    archives: [release.archiveSha256, release.downloadBaseUrl],
    etcd: { ...etcd, clusterState: undefined },
    certificates: { ...certificates, issuerPem: undefined, clients: undefined },
    snapshot: { ...snapshot, download: undefined, encryptTo: undefined, verify: undefined },
    // A file on the runner may have another path in each job.
    restoreFrom: restore?.from.kind === 'file' ? 'file' : restore?.from,
    restore: [restore?.keys, restore?.overwrite, restore?.leases, inputs.cancelRestore],
    layout: [inputs.layout, inputs.unsetInputs, inputs.migrateLayout, inputs.moveData],
    access: [inputs.tls, inputs.users, inputs.authentication],
    members: [inputs.prune, inputs.forceNewCluster?.member],
    removals: [inputs.removeOldDataMs, inputs.destroy?.removeData],
    reboot: inputs.reboot?.when,
    defrag: inputs.defrag,
    stopAfter: restore ? undefined : inputs.stopAfter,
  }
}
