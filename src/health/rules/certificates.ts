import { bareHost, canonicalAddress, isIpAddress, isPlainUrl, urlHostname } from '../../cluster/member.js'
import { certificatesIn } from '../../pki/certificate.js'
import { certificateDaysLeft, expiryProblem } from '../certificate-expiry.js'
import type { HealthFinding } from '../finding.js'
import { type HealthRule, memberRule } from '../rule.js'

export const VALID_CERTIFICATES: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No certificate is due for renewal',
  subject: 'when the certificates expire',
  signal: ({ certificates }) => certificates,
  evaluate: (members, { renewal, members: all }) => {
    if (renewal === undefined) return []
    const { inputs, now } = renewal
    const due = members.filter(({ signal }) => expiryProblem([signal], inputs, now))
    const problem = expiryProblem(
      due.map(({ signal }) => signal),
      inputs,
      now,
    )
    if (problem === undefined) return []
    const isRootCause = due.some(
      ({ signal, health }) => health.down && (certificateDaysLeft([signal], now) ?? 0) < 0,
    )
    const names = due.map(({ name }) => name)
    const scope = due.length < all.length && { evidence: `on ${names.join(', ')}` }
    return [
      { severity: isRootCause ? 'error' : 'warning', members: names, ...problem, ...scope, isRootCause },
    ]
  },
})

/** Only explains an outage: a member that serves may be reached under another name. */
export const CERTIFICATE_HAS_ADDRESS: HealthRule = {
  kind: 'certificates',
  title: "Every certificate has its member's address",
  applies: ({ from, members }) =>
    from === 'hosts' && members.some(({ health, certificates }) => health.down && certificates?.ok),
  evaluate: ({ members }) =>
    members.flatMap(({ name, health, certificates }): HealthFinding | [] => {
      if (!health.down || !certificates?.ok || certificates.value.selfMadeIn || isPlainUrl(health.endpoint))
        return []
      const address = bareHost(urlHostname(health.endpoint))
      const listed = certificatesIn(certificates.value.certificate)[0]?.sans.ips.map(canonicalAddress)
      if (!isIpAddress(address) || !listed || listed.includes(canonicalAddress(address))) return []
      return {
        kind: 'certificates',
        severity: 'error',
        members: [name],
        cause: `the certificate of ${name} is not valid for its address ${address}`,
        next: 'run the deploy operation with ca-cert and ca-key, which issues a new one',
        isRootCause: true,
      }
    }),
}
