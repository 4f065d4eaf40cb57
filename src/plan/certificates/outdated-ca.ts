/** CA certificates on the hosts that have expired or were reissued, and that a deploy cannot replace. */
import type { Desired } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { type CertificateFacts, certificatesIn, latestReissue } from '../../pki/certificate.js'
import { formatName } from '../../pki/der.js'
import { chainExpiry } from '../../pki/expiry.js'
import { bundleContains } from '../../pki/trust.js'
import { formatTimestamp } from '../../time/format.js'
import { blockedIfAny } from '../blocked.js'
import { type HostFinding, when } from '../findings.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { installationOn, layoutOn } from '../state/installation.js'

/** The CA that expires first in the chain of one port, and the file that contains it. */
interface CaInUse {
  readonly ca: CertificateFacts
  readonly path: string
  /** False for an intermediate CA in the certificate file, which a renewal replaces. */
  readonly isInCaFile: boolean
}

const casInUse = (host: HostObserved): readonly CaInUse[] => {
  const { files } = host
  const { peerCa, plainPorts } = installationOn(host)
  const ports = [
    ['client', files.serverCertificate, files.ca?.text ?? '', files.ca?.path],
    ['peer', files.peerCertificate, peerCa?.pem ?? '', peerCa?.path],
  ] as const
  const found = ports.flatMap(([port, certificate, caPem, caPath = '']) => {
    if (!certificate || plainPorts.includes(port)) return []
    const ca = chainExpiry(certificate.text, caPem)?.ca
    if (ca === undefined) return []
    if (bundleContains(caPem, ca.pem)) return { ca, path: caPath, isInCaFile: true }
    // To plan a run's later steps, the planner simulates the hosts after the earlier ones. A certificate that
    // is yet to be issued then has the field `names` and only a stand-in text, so its chain is not reported.
    return when(!('names' in certificate), { ca, path: certificate.path, isInCaFile: false })
  })
  return [...new Map(found.map((one) => [one.path + one.ca.pem, one])).values()]
}

const describeCaInUse = ({ ca, path }: CaInUse, now: Date): string =>
  `the CA certificate ${formatName(ca.subject)} in ${path} ${ca.notAfter < now ? 'expired' : 'expires'} at ${formatTimestamp(ca.notAfter)}`

/**
 * Blocks a deploy if the CA has expired on every member. They then reject each other, so neither a start nor
 * a rolling restart can succeed.
 */
export const refusalOfExpiredCa = (
  desired: Desired,
  { hosts, cluster }: Observed,
  now: Date,
): Plan | undefined => {
  const members = hosts.filter(({ hasMemberData }) => hasMemberData)
  // A single member has no peers to reject. It is not blocked if it still answers (`cluster` is set), or if a
  // restart replaces its CA file.
  if (members.length === 1 && (cluster !== undefined || policyOn(members[0]!).setsCa)) return undefined
  const findings = members.map((host) => expiredCaFindings(desired, host, now))
  if (findings.some(({ length }) => length === 0)) return undefined
  return blockedIfAny("the members' CA has expired", findings.flat())
}

const expiredCaFindings = ({ layout }: Desired, host: HostObserved, now: Date): readonly Finding[] =>
  casInUse(host)
    .filter(({ ca, isInCaFile }) => isInCaFile && ca.notAfter < now)
    .map((used) => ({
      kind: 'issuer-not-trusted',
      about: aboutMembers(host.member),
      problem: describeCaInUse(used, now),
      next: policyOn(host).setsCa
        ? expiredCaAdvice(layout.serviceName, used.path)
        : `reissue that CA with the same name and key and set ca-cert to it; then stop ${layoutOn(host, layout).serviceName} on all hosts, replace the expired certificate in ${used.path} on each, and deploy again`,
    }))

export const expiredCaAdvice = (serviceName: string, caPath: string): string =>
  `stop ${serviceName} on all hosts, replace ${caPath} on each with ca-cert, and run again`

/**
 * Reports each CA of an adopted member for which `ca-cert` has a reissued certificate that expires later. It
 * blocks the plan only within `renew-before`, so that a cluster in no danger can still be deployed. `renewed`
 * lists the certificate files that this run replaces.
 */
export const reviewReissuedCas = (
  { certificates: { caPem, renewBeforeMs } }: Desired,
  host: HostObserved,
  renewed: readonly string[],
  now: Date,
): { readonly findings: readonly HostFinding[]; readonly warnings: readonly string[] } => {
  const outdated = casInUse(host).filter(
    ({ ca, path }) => !renewed.includes(path) && latestReissue(ca, certificatesIn(caPem), now) !== ca,
  )
  const isDue = ({ ca }: CaInUse): boolean => ca.notAfter.getTime() - now.getTime() < renewBeforeMs
  const toFinding = (used: CaInUse): HostFinding => ({
    kind: 'adopted-ca-differs',
    problem: `${describeCaInUse(used, now)}, and deploy does not install the reissued one from ca-cert on an adopted cluster`,
    next: `replace that certificate in ${used.path} with the one from ca-cert${used.isInCaFile ? ', run the restart operation,' : ''} and deploy again`,
  })
  return {
    findings: outdated.filter(isDue).map(toFinding),
    warnings: [
      ...outdated
        .filter((used) => !isDue(used))
        .map(toFinding)
        .map(({ problem, next }) => `${problem}; ${next}`),
      ...when(host.process?.caChangedSince, CA_NOT_LOADED),
    ],
  }
}

/** etcd reads its CA files only at startup (client/pkg/transport/listener.go). */
const CA_NOT_LOADED =
  'its CA file changed after etcd started, so etcd still uses the previous CA certificates, which may expire sooner than reported; run the restart operation'
