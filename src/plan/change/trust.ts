import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { sameCaBundle, bundleHolds, droppedFrom, isTrustedBy } from '../../pki/trust.js'
import { aboutMembers, type Finding } from '../plan.js'

/** What may be done about CAs and certificates while members run side by side with the old and the new files. */
export interface Trust {
  /** Every running member trusts the CA that new certificates would come from. */
  readonly mayRenew: boolean
  readonly findings: readonly Finding[]
  readonly notes: readonly string[]
}

/**
 * A CA file is read once, at the start (etcd client/pkg/transport/listener.go), a certificate at every handshake. So while a CA
 * is rolled out, members with the old file and members with the new one talk to each other, and the certificate of each has
 * to be good for both. That holds where `ca-cert` has the issuers of all certificates in use; certificates of a new CA have
 * to wait until every member trusts it.
 */
export const judgeTrust = ({ certificates }: Desired, all: readonly HostObserved[]): Trust => {
  const wanted = certificates.caPem
  const hosts = all.filter((host) => !isStranger(host, all))
  const present = hosts.map(({ files }) => files.ca?.text ?? '')
  const changes = wanted !== '' && !present.every((ca) => sameCaBundle(ca, wanted))
  const issuer = certificates.issuerPem ?? wanted
  const mayRenew = hosts.every(
    ({ files, process }) => bundleHolds(files.ca?.text ?? '', issuer) && process?.caChangedSince !== true,
  )
  const refused = hosts.filter(({ files }) => {
    const leaf = files.peerCertificate?.text ?? ''
    // One that nobody trusts now is no worse off afterwards.
    return changes && present.some((ca) => isTrustedBy(leaf, ca)) && !isTrustedBy(leaf, wanted)
  })
  const dropped = changes ? [...new Set(present.flatMap((ca) => droppedFrom(ca, wanted)))] : []
  return {
    mayRenew,
    findings: refused.map(({ member }) => ({
      kind: 'ca-still-in-use',
      about: aboutMembers(member),
      problem:
        'its certificate comes from a CA that is not in ca-cert: members that have read the new CA would reject it, and the others reject certificates from the new CA',
      next: 'put both the old and the new CA in ca-cert and deploy; deploy again to get certificates from the new CA; then deploy with only the new CA',
    })),
    notes:
      refused.length > 0
        ? []
        : dropped.map(
            (name) => `clients with a certificate from ${name} are rejected once their member is restarted`,
          ),
  }
}

/**
 * Is a member down that has files of another CA than all others? It takes nobody, and nobody takes it, so that its CA is none that is in use: its restart
 * brings it those of the others.
 */
const isStranger = (host: HostObserved, hosts: readonly HostObserved[]): boolean => {
  const others = hosts.filter((other) => other !== host)
  const takes = ({ files }: HostObserved, leaf: HostObserved): boolean =>
    isTrustedBy(leaf.files.peerCertificate?.text ?? '', files.ca?.text ?? '')
  return (
    host.service.activeState !== 'active' &&
    host.files.ca !== undefined &&
    others.some((other) => other.service.activeState === 'active') &&
    others.every((other) => other.files.ca !== undefined && !takes(other, host) && !takes(host, other))
  )
}
