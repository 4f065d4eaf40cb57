import { bareHost, canonicalAddress, isIpAddress, isPlainUrl, urlHostname } from '../../cluster/member.js'
import { certificatesIn } from '../../pki/certificate.js'
import { certificateDaysLeft, expiryProblem } from '../certificate-expiry.js'
import { OUTAGE } from '../ranking.js'
import { type HealthRule, memberRule } from '../rule.js'
import { expectedGap } from '../signal.js'

export const VALID_CERTIFICATES: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No certificate is due for renewal',
  subject: 'when the certificates expire',
  signal: ({ certificates, health }) =>
    certificates?.ok &&
    !isPlainUrl(health.endpoint) &&
    certificatesIn(certificates.value.certificate).length === 0
      ? expectedGap('the certificate could not be read')
      : certificates,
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
    const expired = due
      .filter(({ signal, health }) => health.down && (certificateDaysLeft([signal], now) ?? 0) < 0)
      .map(({ name }) => name)
    const names = due.map(({ name }) => name)
    const scope = due.length < all.length && { evidence: `on ${names.join(', ')}` }
    const finding = { members: names, ...problem, ...scope }
    return expired.length > 0
      ? [{ ...finding, severity: 'error', explains: { ...OUTAGE, members: expired } }]
      : [{ ...finding, severity: 'warning' }]
  },
})

/** Only explains an outage: a member that serves may be reached under another name. */
export const CERTIFICATE_HAS_ADDRESS: HealthRule = memberRule({
  kind: 'certificates',
  title: "Every certificate has its member's address",
  subject: 'the addresses in the certificates',
  signal: ({ health, certificates }, { from }) =>
    from === 'hosts' && health.down && certificates?.ok ? certificates : undefined,
  evaluate: (members) =>
    members.flatMap(({ name, health, signal }) => {
      if (signal.selfMadeIn || isPlainUrl(health.endpoint)) return []
      const address = bareHost(urlHostname(health.endpoint))
      const listed = certificatesIn(signal.certificate)[0]?.sans.ips.map(canonicalAddress)
      if (!isIpAddress(address) || !listed || listed.includes(canonicalAddress(address))) return []
      return {
        severity: 'error',
        members: [name],
        cause: `the certificate of ${name} is not valid for its address ${address}`,
        next: 'run the deploy operation with ca-cert and ca-key, which issues a new one',
        explains: OUTAGE,
      }
    }),
})
