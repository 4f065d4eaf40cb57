/** The rule that etcd uses the CA certificates in its files, which are all that the other rules can read. */
import { shell } from '../../advised-command.js'
import { groupBy } from '../../cluster/group-by.js'
import { advisedRun } from '../../failure.js'
import { certificateDaysLeft, hasUnloadedCa } from '../certificate-expiry.js'
import { hostReading } from '../host-readings.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { readingOf, unavailable } from '../reading.js'
import { type CheckedMember, type HealthRule, memberRule, type RuleInput } from '../rule.js'

/** With TLS 1.3, a client learns only after the handshake that it was rejected, and often not why. */
const ABORTED_HANDSHAKE = /remote error: tls: |connection reset by peer|broken pipe|server preface: EOF/

/** Checks whether a member aborts TLS handshakes, although no certificate in its files has expired. */
const rejectsValidFiles = (
  member: CheckedMember,
  { answers, members, certificateCheck }: RuleInput,
): boolean => {
  const health = answers?.endpoints[members.indexOf(member)]?.health
  if (!member.health.down || !health?.ok || !member.certificates?.ok || !certificateCheck) return false
  return (
    ABORTED_HANDSHAKE.test(`${health.value.error} ${health.value.cause}`) &&
    (certificateDaysLeft([member.certificates.value], certificateCheck.now) ?? -1) >= 0
  )
}

/** A deploy installs a CA before it restarts the member. */
const isDeployRunning = ({ lockHolder }: RuleInput): boolean =>
  lockHolder !== undefined && (lockHolder.operation ?? 'deploy') === 'deploy'

const readLoadedCa = (member: CheckedMember, input: RuleInput) => {
  const files = hostReading(member, 'caFiles')
  const { certificates } = member
  // `VALID_CERTIFICATES` reports a host that was not read.
  if (!files?.ok || !certificates?.ok || certificates.value.certificate === '') return undefined
  if (isDeployRunning(input)) return unavailable('a deploy is running')
  const { etcdStartedAt, newer, wasWritten, hasChanged } = files.value
  const paths = newer.join(', ')
  const isRejecting = rejectsValidFiles(member, input)
  if (hasChanged)
    return readingOf({ isRejecting, evidence: `the content of ${paths} has changed since etcd started` })
  if (hasUnloadedCa(certificates.value, etcdStartedAt))
    return readingOf({ isRejecting, evidence: 'its CA certificate was issued after etcd started' })
  if (hasChanged === false) return readingOf({ isRejecting: false, evidence: '' })
  // etcd does not reveal which CA it has loaded. Tools often set only the owner or mode of an unchanged file.
  return wasWritten || isRejecting
    ? readingOf({ isRejecting, evidence: `${paths} was written after etcd started` })
    : unavailable(`${paths} was touched after etcd started; if it has a new CA, run the restart operation`)
}

export const CA_IS_LOADED: HealthRule = memberRule({
  kind: 'certificates',
  title: 'No CA file is known to have changed since etcd loaded it',
  subject: 'whether etcd has loaded its CA file',
  reading: readLoadedCa,
  // An unknown CA can last for months. Under the kind `certificates`, it would keep a resolved alert open.
  uncheckedKind: (input) => (isDeployRunning(input) ? 'certificates' : 'loaded-ca'),
  evaluate: (members) =>
    groupBy(
      members.filter(({ reading }) => reading.evidence !== ''),
      ({ reading }) => `${reading.isRejecting} ${reading.evidence}`,
    ).map((group) => {
      const { isRejecting, evidence } = group[0].reading
      const affected = group.map(({ name }) => name)
      const names = affected.join(', ')
      if (!isRejecting)
        return {
          severity: 'warning',
          members: affected,
          cause: `etcd on ${names} has not loaded its CA file, so it may use an earlier CA, which can expire sooner than reported`,
          evidence,
          next: 'run the restart operation',
          nextRun: advisedRun('restart'),
        }
      const service = hostReading(group[0], 'service')
      // The restart operation needs members that it can query.
      const restart = service?.ok ? `run ${shell`systemctl restart ${service.value.name}`}` : 'restart etcd'
      return {
        severity: 'error',
        members: affected,
        cause: `etcd on ${names} rejects valid certificates, probably because it still uses an earlier CA`,
        evidence,
        next: `${restart} on ${names}, so that etcd loads its CA file`,
        rootCauseOf: OUTAGE_SYMPTOMS,
      }
    }),
})
