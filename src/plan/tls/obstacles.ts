/** Finds what keeps another tool's cluster from getting TLS while it serves. */
import { peerAddressOf } from '../../cluster/addresses.js'
import { lastFlag } from '../../cluster/desired.js'
import type { PlacedFile } from '../../cluster/facts/files.js'
import type { Member } from '../../cluster/member.js'
import {
  listensOnlyPlain,
  namesUsersByCertificate,
  servesPlainClients,
  servesWithAutoTls,
} from '../../etcd/settings/tls.js'
import { type HostFinding, when } from '../findings.js'
import { isLocalUrl } from '../locate/places.js'
import { isCertificateValidFor } from '../members/copy-model.js'
import { addedTlsFiles, startFlagsOf } from '../state/added-tls.js'
import type { AdoptedMember } from '../state/adopted.js'

/** Reports TLS settings of the other tool that plain HTTP has kept without effect, and that would do harm. */
const unusedSettingFindings = (member: Member, host: AdoptedMember, now: Date): readonly HostFinding[] => {
  const settings = startFlagsOf(host)
  const { files, adopted } = host
  const hasTheirs = (port: 'client' | 'peer', flag: string): boolean =>
    listensOnlyPlain(settings, port) &&
    !['', addedTlsFiles(host).serverCertificate].includes(lastFlag(settings, flag) ?? '')
  // A single member on loopback gets its peers at its own address.
  const asPeer = isLocalUrl(member.peerUrl) ? member : { ...member, address: peerAddressOf(member) }
  // `names` marks a certificate that an earlier step of the run will have issued.
  const fits = (file: PlacedFile | undefined, holder: Member, caPem: string): boolean =>
    file !== undefined && ('names' in file || isCertificateValidFor(holder, file.text, caPem, now))
  const fitsPeers = adopted.peerCaPem !== '' && fits(files.peerCertificate, asPeer, adopted.peerCaPem)
  const removeOrRenew = (prefix: string): string =>
    `remove --${prefix}cert-file and --${prefix}key-file from its settings, and run the restart operation; or first renew that certificate in a deploy without tls`
  return [
    ...when(hasTheirs('peer', 'peer-cert-file') && !fitsPeers, {
      what: `a certificate for peers that is not valid for ${asPeer.address} under a CA in --peer-trusted-ca-file`,
      next: removeOrRenew('peer-'),
    }),
    ...when(hasTheirs('client', 'cert-file') && !fits(files.serverCertificate, member, ''), {
      what: `a certificate for clients that is not valid for ${member.address}`,
      next: removeOrRenew(''),
    }),
    ...when(listensOnlyPlain(settings, 'client') && namesUsersByCertificate(settings), {
      what: "--client-cert-auth, which beside plain HTTP lets anybody act under the member's name",
      next: 'remove --client-cert-auth from its settings, and run the restart operation',
    }),
  ].map(({ what, next }) => ({
    kind: 'tls-with-unused-setting',
    problem: `has a setting that takes effect only with TLS: ${what}`,
    next,
  }))
}

/** Reports the settings of a member that leave no way to TLS with a CA while it serves. */
export const tlsObstacles = (member: Member, host: AdoptedMember, now: Date): readonly HostFinding[] => {
  const settings = startFlagsOf(host)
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
