/** The summary, notes and warnings of a plan about a CA rotation. */
import type { HostObserved } from '../../cluster/observed-host.js'
import type { TargetState } from '../../cluster/target.js'
import { caNames, caNamesMissingFrom, isTrustedBy } from '../../pki/trust.js'
import { describeRestartOfAll } from '../changes.js'
import { when } from '../findings.js'
import type { TrustCheck } from './trust.js'

/**
 * Describes the step of a CA rotation that renews the certificates, or the one that drops the old CA;
 * undefined for any other step.
 */
export const caSummary = (desired: TargetState): string | undefined => {
  const step = desired.certificates.caChange?.step
  if (step === 'renew') return `give members certificates from ${describeNewCa(desired)}, without a restart`
  return step === 'drop'
    ? `${describeRestartOfAll(desired)}, to trust only ${describeNewCa(desired)}`
    : undefined
}

export const caNotes = (
  desired: TargetState,
  later: readonly TargetState[],
  { removedCaWarnings, nextIssuer, mayRenew }: TrustCheck,
): readonly string[] => {
  const hasStep = (step: string): boolean =>
    [desired, ...later].some(({ certificates }) => certificates.caChange?.step === step)
  const rejectionBy = (ca: string): string =>
    `clients that do not trust ${ca} reject each member once it has a certificate from it`
  if (nextIssuer !== undefined)
    return when(mayRenew && desired.certificates.rotation === 'finish', rejectionBy(nextIssuer))
  if (!hasStep('renew') && !hasStep('drop')) return []
  return [
    ...when(hasStep('renew'), rejectionBy(describeNewCa(desired))),
    // The step that drops the CA has its own note.
    ...when(
      later.length > 0 && hasStep('drop') && removedCaWarnings.length === 0,
      `clients with a certificate from ${describeOldCa(desired)} are rejected in the last step`,
    ),
  ]
}

/**
 * Warns if the run ends with members trusting both the old and the new CA, and says what clients need before
 * `ca-rotation: finish`. Members cannot report what their clients trust.
 */
export const caWarnings = (
  desired: TargetState,
  later: readonly TargetState[],
  hosts: readonly HostObserved[],
  { removedCaWarnings, nextIssuer }: TrustCheck,
): readonly string[] => {
  const { caChange, rotation } = desired.certificates
  if (nextIssuer !== undefined && rotation !== 'finish')
    return [
      `the CA rotation pauses: members keep their certificates, which are not renewed, because new ones would come from another CA (${nextIssuer}). ` +
        'Have every client trust that CA too, then set ca-rotation to finish',
    ]
  if (caChange?.step !== 'trust' || later.some(({ certificates }) => certificates.caChange?.step === 'renew'))
    return []
  return [
    `the CA rotation pauses once every member trusts both ${describeOldCa(desired)} and ${describeNewCa(desired)}; ` +
      `members' certificates are from ${describeIssuers(hosts, caChange.oldPem)}. Have every client trust the new CA too, and give it a certificate ` +
      `from it: then set ca-rotation to finish${removedCaWarnings.length === 0 ? ', which locks out all other clients' : ''}`,
  ]
}

/** CAs are told apart by their keys, because both may have the same name. */
const describeIssuers = (hosts: readonly HostObserved[], oldPem: string): string => {
  const renewed = hosts.filter(({ files }) => !isTrustedBy(files.serverCertificate?.text ?? '', oldPem))
  if (renewed.length === 0) return 'the old one'
  return renewed.length === hosts.length
    ? 'the new one'
    : `the old one, except for ${renewed.map(({ member }) => member).join(' and ')}`
}

const describeOldCa = ({ certificates: { caChange } }: TargetState): string =>
  `the old CA (${caNames(caChange?.oldPem ?? '').join(' and ')})`

const describeNewCa = ({ certificates: { caPem, caChange } }: TargetState): string =>
  `the new CA (${[...new Set(caNamesMissingFrom(caPem, caChange?.oldPem ?? ''))].join(' and ')})`
