/** Reports what prevents an adopted cluster from getting TLS without downtime. */
import { peerAddressOf } from '../../cluster/addresses.js'
import { lastFlag } from '../../cluster/desired.js'
import type { FileAtPath } from '../../cluster/facts/files.js'
import type { Member } from '../../cluster/member.js'
import {
  listensOnlyPlain,
  hasClientCertAuth,
  servesPlainClients,
  servesWithAutoTls,
} from '../../etcd/settings/tls.js'
import { type HostFinding, when } from '../findings.js'
import { isLocalUrl } from '../locate/choose-cluster.js'
import { isCertificateValidFor } from '../members/copy-model.js'
import { addedTlsFiles } from '../state/added-tls.js'
import type { AdoptedMember } from '../state/adopted.js'
import { nextStartFlags, peerCaOn } from '../state/installation.js'

/** Reports adopted TLS settings that have no effect with plain HTTP, but would cause failures with TLS. */
const unusedSettingFindings = (member: Member, host: AdoptedMember, now: Date): readonly HostFinding[] => {
  const settings = nextStartFlags(host)
  const [{ files }, peerCa] = [host, peerCaOn(host)]
  const hasUnusedCertificate = (port: 'client' | 'peer', flag: string): boolean =>
    listensOnlyPlain(settings, port) &&
    !['', addedTlsFiles(host).serverCertificate].includes(lastFlag(settings, flag) ?? '')
  // A single member on loopback will serve peers at its host's address.
  const asPeer = isLocalUrl(member.peerUrl) ? member : { ...member, address: peerAddressOf(member) }
  // Only a predicted certificate, which an earlier step of the run will issue, has the field `names`.
  const isValid = (file: FileAtPath | undefined, subject: Member, caPem: string): boolean =>
    file !== undefined && ('names' in file || isCertificateValidFor(subject, file.text, caPem, now))
  const isValidForPeers = peerCa !== '' && isValid(files.peerCertificate, asPeer, peerCa)
  const removeOrRenew = (prefix: string): string =>
    `remove --${prefix}cert-file and --${prefix}key-file from its settings, and run the restart operation; or first renew that certificate in a deploy without tls`
  return [
    ...when(hasUnusedCertificate('peer', 'peer-cert-file') && !isValidForPeers, {
      what: `a certificate for peers that is not valid for ${asPeer.address} under a CA in --peer-trusted-ca-file`,
      next: removeOrRenew('peer-'),
    }),
    ...when(hasUnusedCertificate('client', 'cert-file') && !isValid(files.serverCertificate, member, ''), {
      what: `a certificate for clients that is not valid for ${member.address}`,
      next: removeOrRenew(''),
    }),
    ...when(listensOnlyPlain(settings, 'client') && hasClientCertAuth(settings), {
      what: "--client-cert-auth, which beside plain HTTP lets anybody act under the member's name",
      next: 'remove --client-cert-auth from its settings, and run the restart operation',
    }),
  ].map(({ what, next }) => ({
    kind: 'tls-with-unused-setting',
    problem: `has a setting that takes effect only with TLS: ${what}`,
    next,
  }))
}

/** Reports the settings of a member that prevent a migration to TLS with a CA without downtime. */
export const tlsObstacles = (member: Member, host: AdoptedMember, now: Date): readonly HostFinding[] => {
  const settings = nextStartFlags(host)
  return [
    ...when(servesWithAutoTls(settings), {
      kind: 'tls-with-auto-tls',
      problem:
        'makes its own certificates (auto-tls), and a port that demands one from a CA would at once reject the members and clients that have none yet',
      next: 'leave tls out; for TLS with a CA, deploy a new cluster and restore a backup of this one there',
      advice: { set: { tls: '' } },
    }),
    ...when(Boolean(lastFlag(settings, 'listen-client-http-urls')) && servesPlainClients(settings), {
      kind: 'tls-with-http-port',
      problem:
        'runs with --listen-client-http-urls, so its client port cannot serve plain HTTP and TLS at once',
      next: 'point its HTTP clients at the client port, remove that setting, and run the restart operation',
    }),
    ...unusedSettingFindings(member, host, now),
  ]
}
