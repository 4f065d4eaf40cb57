// Health rules on TLS certificates. A rule's `reading` function selects the data to check: a value
// (`readingOf`), the reason why it is missing (`unavailable`, reported as not checked), or undefined if the
// rule does not apply. `evaluate` gets the values, as `member.reading` in a member rule, and returns
// findings.
// `certificateCheck` holds the certificate inputs and the current time. `rootCauseOf` marks a finding as the
// cause of other findings, such as a member being down, which are then reported as its symptoms.

import { lastFlag } from '../../cluster/desired.js'
import { bareHost, canonicalAddress, isIpAddress, isPlainUrl, urlHostname } from '../../cluster/member.js'
import { admitsName, ALLOWED_CN, commonNameIn } from '../../etcd/settings/peer-names.js'
import { listensOnlyPlain, peerCertificateUsages } from '../../etcd/settings/tls.js'
import { certificatesIn } from '../../pki/certificate.js'
import { daysUntil } from '../../pki/expiry.js'
import { DAY_MS } from '../../pki/issue.js'
import { whyAllPeersReject } from '../../pki/verify.js'
import { count } from '../../text.js'
import { certificateDaysLeft, expiryProblem } from '../certificate-expiry.js'
import { memberCause } from '../finding.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { type CheckedMember, clusterRule, type HealthRule, memberRule } from '../rule.js'
import { unavailable, readingOf } from '../reading.js'

/** A one-day certificate is reissued for each job. The extra half day allows for backdating by the CA. */
const SHORT_LIVED_MS = 1.5 * DAY_MS

const DEPLOY_ISSUES_ONE = 'run the deploy operation with ca-cert and ca-key, which issues a new one'

export const VALID_CERTIFICATES: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No certificate is due for renewal',
  titleBySource: { endpoints: 'No certificate of a client port is due for renewal' },
  subject: 'when the certificates expire',
  reading: ({ certificates, health }) =>
    certificates?.ok &&
    !isPlainUrl(health.endpoint) &&
    certificatesIn(certificates.value.certificate).length === 0
      ? unavailable('the certificate could not be read')
      : certificates,
  evaluate: (members, { certificateCheck, members: all }) => {
    if (certificateCheck === undefined) return []
    const { inputs, now } = certificateCheck
    const due = members.filter(({ reading }) => expiryProblem([reading], inputs, now))
    const problem = expiryProblem(
      due.map(({ reading }) => reading),
      inputs,
      now,
    )
    if (problem === undefined) return []
    const expired = due
      .filter(({ reading, health }) => health.down && (certificateDaysLeft([reading], now) ?? 0) < 0)
      .map(({ name }) => name)
    const names = due.map(({ name }) => name)
    const scope = due.length < all.length && { evidence: `on ${names.join(', ')}` }
    const finding = { members: names, ...problem, ...scope }
    return expired.length > 0
      ? [{ ...finding, severity: 'error', rootCauseOf: { ...OUTAGE_SYMPTOMS, members: expired } }]
      : [{ ...finding, severity: 'warning' }]
  },
})

/** Warns in advance, because an expired `client-cert` is an input error that fails a scheduled check. */
export const VALID_CLIENT_CERTIFICATE: HealthRule = clusterRule({
  kind: 'certificates',
  title: 'client-cert is not due for renewal',
  subject: 'when client-cert expires',
  reading: ({ certificateCheck }) => {
    const [certificate] = certificatesIn(certificateCheck?.clientCertificate ?? '')
    return certificateCheck && certificate && readingOf({ ...certificateCheck, certificate })
  },
  evaluate: ({ certificate: { notBefore, notAfter }, inputs, now }) => {
    const days = daysUntil(notAfter, now)
    const isShortLived = notAfter.getTime() - notBefore.getTime() < SHORT_LIVED_MS
    if (isShortLived || days * DAY_MS >= inputs.renewBeforeMs) return []
    return [
      {
        kind: 'certificates',
        severity: 'warning',
        members: [],
        cause: `client-cert expires in ${count(days, 'day')}, and this check then fails`,
        // `client-certificates` is the input with which etcd-deploy issues client certificates.
        next: 'set client-cert and client-key to a new certificate, such as one from client-certificates',
      },
    ]
  },
})

/** Applies only to members that are down, because clients may reach a healthy member under another name. */
export const CERTIFICATE_HAS_ADDRESS: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No member is down because its certificate lacks its IP address',
  subject: 'the addresses in the certificates',
  reading: ({ health, certificates }, { from }) =>
    from === 'hosts' && health.down && certificates?.ok ? certificates : undefined,
  evaluate: (members) =>
    members.flatMap(({ name, health, reading }) => {
      if (reading.autoTlsCertDir || isPlainUrl(health.endpoint)) return []
      const address = bareHost(urlHostname(health.endpoint))
      const listed = certificatesIn(reading.certificate)[0]?.sans.ips.map(canonicalAddress)
      if (!isIpAddress(address) || !listed || listed.includes(canonicalAddress(address))) return []
      return {
        severity: 'error',
        members: [name],
        cause: `the certificate of ${name} is not valid for its address ${address}`,
        next: DEPLOY_ISSUES_ONE,
        rootCauseOf: OUTAGE_SYMPTOMS,
      }
    }),
})

/** Returns the files and settings of a running member's peer port; undefined unless it verifies its peers. */
const peerTlsOf = ({ certificates, settings }: CheckedMember) => {
  if (!certificates?.ok || !settings || listensOnlyPlain(settings, 'peer')) return undefined
  const pems = certificates.value
  const isShared = ['cert-file', 'trusted-ca-file'].every(
    (flag) => lastFlag(settings, flag) && lastFlag(settings, flag) === lastFlag(settings, `peer-${flag}`),
  )
  const { certificate = '', ca = '' } = pems.peer ?? (isShared ? pems : {})
  const [leaf] = certificatesIn(certificate)
  if (leaf === undefined || ca === '') return undefined
  return {
    certificatePem: certificate,
    usages: peerCertificateUsages(settings),
    commonName: commonNameIn(leaf.subject),
    ca,
    allowedNames: lastFlag(settings, ALLOWED_CN) ?? '',
    isInContainer: pems.isInContainer,
  }
}

const NAME_NOT_ALLOWED = { kind: 'names', rule: `has a common name that --${ALLOWED_CN} does not allow` }

/** Open peer connections outlive a bad certificate, so the cluster may serve until a member restarts. */
export const PEERS_ACCEPT_CERTIFICATES: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No peer certificate has an issuer, usage or common name that all peers reject',
  subject: 'the peer certificates',
  reading: (member, { members }) => {
    const tls = members.length > 1 ? peerTlsOf(member) : undefined
    return tls && readingOf(tls)
  },
  evaluate: (members, { certificateCheck, members: all }) => {
    // Only running members have `settings`, and `members` has those that verify their peers. If it has fewer,
    // some running member accepts any certificate, so no certificate is rejected by all peers.
    if (certificateCheck === undefined || members.length < all.filter(({ settings }) => settings).length)
      return []
    const caPems = members.map(({ reading }) => reading.ca)
    return members.flatMap(({ name, health, reading }) => {
      const isNameAllowed = members.some((peer) => admitsName(peer.reading.allowedNames, reading.commonName))
      const problem = isNameAllowed
        ? whyAllPeersReject(reading, caPems, [certificateCheck.now])
        : NAME_NOT_ALLOWED
      // `VALID_CERTIFICATES` reports an expiry, and the hosts' clocks decide when a validity begins.
      if (problem === undefined || problem.kind === 'time') return []
      const fix = reading.isInContainer
        ? 'replace it with the tool that set up the containers'
        : `${DEPLOY_ISSUES_ONE}${problem.kind === 'usage' ? '' : '; in an adopted cluster, replace the file yourself'}`
      return {
        members: [name],
        ...memberCause(name, 'has a certificate that its peers reject on new connections'),
        evidence: `it ${problem.rule}`,
        next: `do not restart the member; ${fix}`,
        ...(health.down ? { severity: 'error', rootCauseOf: OUTAGE_SYMPTOMS } : { severity: 'warning' }),
      }
    })
  },
})
