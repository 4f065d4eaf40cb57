/*
 * The peer port tells members from clients by the members' common name. A member reads the allowed names only
 * at startup, but reads its certificate at each handshake. A new name therefore takes three steps: the
 * members allow both names, get certificates with the new name, and then allow only the new name. Each
 * observation shows which step is next.
 */
import { type Desired, type DesiredCertificates, isInputSet, lastFlag } from '../../cluster/desired.js'
import { clusterPolicy } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { BEST_PATCH } from '../../etcd/releases/upgrade-rules.js'
import {
  admitsName,
  ALLOWED_CN,
  allowedCnValue,
  isValidAllowedCn,
  clientsNamed,
  commonNameIn,
  NAME_LISTS_SINCE,
  IMPERSONATES_MEMBER,
  admitsNameExplicitly,
  supportsAllowedCnList,
} from '../../etcd/settings/peer-names.js'
import { runningSettings, unitSettings } from '../../etcd/settings/settings.js'
import { checkSubject } from '../../pki/der.js'
import { isTrustedBy } from '../../pki/trust.js'
import { blocked } from '../blocked.js'
import { when } from '../findings.js'
import { aboutInput, type Finding, type Plan, type RunRemedy } from '../plan.js'
import { peerCaOn } from '../state/installation.js'
import { mostCommon } from '../state/present-members.js'
import { onlyCleansUp } from '../step.js'
import { subjectOfCertificate } from './predicted-certificate.js'

type Subject = DesiredCertificates['subject']

const hostsOfMembers = (hosts: readonly HostObserved[]): readonly HostObserved[] =>
  hosts.filter(({ hasMemberData, process }) => hasMemberData || process !== undefined)

/** Returns the common name of a member's peer certificate; undefined if it has none. */
export const peerNameOn = ({ files }: HostObserved): string | undefined => {
  const subject = subjectOfCertificate(files.peerCertificate)
  return subject && commonNameIn(subject)
}

/** Returns the values of `ALLOWED_CN` that a member runs with and would start with, if any. */
const allowedNamesOn = (host: HostObserved): readonly string[] =>
  [runningSettings(host), unitSettings(host)].flatMap((settings) => settings?.value(ALLOWED_CN) || [])

/**
 * Checks whether a member has peers, and all of them reject it only because of its common name. If its
 * certificate is from another CA, its own CA file may be wrong too, and a new certificate would not help.
 */
export const isNameRejected = (host: HostObserved, hosts: readonly HostObserved[]): boolean => {
  const others = hostsOfMembers(hosts).filter(({ member }) => member !== host.member)
  const rejects = (other: HostObserved): boolean =>
    allowedNamesOn(other).length > 0 &&
    !allowedNamesOn(other).some((one) => admitsName(one, peerNameOn(host) ?? ''))
  const trusts = (other: HostObserved): boolean =>
    isTrustedBy(host.files.peerCertificate?.text ?? '', peerCaOn(other))
  return others.every(rejects) && others.some(trusts)
}

/** Returns the value of `ALLOWED_CN` in this action's unit for these inputs; empty if it has no such flag. */
const requestedAllowedNames = (desired: Desired): string =>
  lastFlag(memberFlags(desired, desired.members[0]!), ALLOWED_CN) ?? ''

/** Returns the inputs with this value of `ALLOWED_CN` in `etcd-args`. An empty value removes the flag. */
const withAllowedNames = (desired: Desired, value: string): Desired => ({
  ...desired,
  etcd: {
    ...desired.etcd,
    args: [...desired.etcd.args.filter(({ name }) => name !== ALLOWED_CN), { name: ALLOWED_CN, value }],
  },
})

/** An intermediate step in a change of the members' common name. */
export interface CnChangeStep {
  /** `admit`: members keep their name, and allow the new one. `renew`: they get it, and still allow both. */
  readonly kind: 'admit' | 'renew'
  readonly desired: Desired
}

/**
 * Returns the inputs for the next step of a name change, so that no member rejects another; undefined if the
 * inputs can be applied directly. An allowed name of '' means that the peer port accepts every name.
 */
export const nextCnChangeStep = (
  runDesired: Desired,
  { hosts, cluster }: Observed,
): CnChangeStep | undefined => {
  // A bootstrap restarts all its members at once, so it needs no intermediate step.
  const isBootstrap = cluster === undefined && hosts.some(({ bootstrapMarker }) => bootstrapMarker)
  if (runDesired.operation !== 'deploy' || !clusterPolicy(runDesired).setsCertificate || isBootstrap)
    return undefined
  const members = hostsOfMembers(hosts)
  const [allowedNow, allowedAtEnd] = [members.flatMap(allowedNamesOn), requestedAllowedNames(runDesired)]
  if (allowedNow.length === 0 && allowedAtEnd === '') return undefined
  const isAllowedNow = (name: string): boolean => allowedNow.every((allowed) => admitsName(allowed, name))
  // An intermediate step never allows a name that is rejected now.
  const namesInUse = members.flatMap((host) => peerNameOn(host) ?? []).filter(isAllowedNow)
  const allowedMeanwhile = (...names: readonly string[]): string =>
    allowedAtEnd === '' || allowedNow.length === 0
      ? ''
      : allowedCnValue([...allowedAtEnd.split(','), ...namesInUse, ...names])
  if (isAllowedNow(commonNameIn(runDesired.certificates.subject))) {
    const areAllAllowedAtEnd = namesInUse.every((name) => admitsName(allowedAtEnd, name))
    return areAllAllowedAtEnd
      ? undefined
      : { kind: 'renew', desired: withAllowedNames(runDesired, allowedMeanwhile()) }
  }
  const subject = interimSubject(runDesired, members, isAllowedNow)
  if (subject === undefined) return undefined
  const withOldSubject = { ...runDesired, certificates: { ...runDesired.certificates, subject } }
  return { kind: 'admit', desired: withAllowedNames(withOldSubject, allowedMeanwhile(commonNameIn(subject))) }
}

/**
 * Returns the subject that members keep until all allow the new name: the most frequent one that all allow
 * and trust. There may be none, because installed certificates can have a name that the flag rejects. The
 * new subject with the allowed name is used then. Returns undefined if no name is allowed by every member, as
 * after an edit of one unit.
 */
const interimSubject = (
  { certificates }: Desired,
  members: readonly HostObserved[],
  isAllowedNow: (name: string) => boolean,
): Subject | undefined => {
  const subjects = members
    .flatMap(({ files }) => files.peerCertificate ?? [])
    .filter(({ text }) =>
      members.every(({ files: { ca } }) => ca === undefined || isTrustedBy(text, ca.text)),
    )
    .map((file) => subjectOfCertificate(file) ?? [])
    .filter((subject) => isAllowedNow(commonNameIn(subject)) && checkSubject(subject).length === 0)
  if (subjects[0]) return mostCommon(subjects, subjects[0])
  const allRestrictNames = members.length > 1 && members.every((host) => allowedNamesOn(host).length > 0)
  const name = allRestrictNames ? allowedNamesOn(members[0]!)[0]?.split(',').find(isAllowedNow) : undefined
  const others = certificates.subject.filter(([attribute]) => attribute !== 'CN')
  return name === undefined ? undefined : [...others, ['CN', name]]
}

/**
 * Adds a note on what follows to the plan of a `CnChangeStep`. Refuses if the members must allow the new
 * name, but the plan changes nothing, because the flag is set outside their units.
 */
export const explainCnChangeStep = (plan: Plan, { kind }: CnChangeStep, runDesired: Desired): Plan => {
  if (plan.kind === 'blocked') return plan
  const name = describeName(commonNameIn(runDesired.certificates.subject))
  if (kind === 'admit' && onlyCleansUp(plan)) {
    const problem = `has ${name}, which members reject because of a --${ALLOWED_CN} that is not in their units`
    const next = 'remove that setting (see systemctl cat of the service), or keep the present common name'
    return blocked(COMMON_NAMES_REFUSED, {
      findings: [
        { kind: 'peer-name-set-elsewhere', about: aboutInput('certificate-subject'), problem, next },
      ],
    })
  }
  const note =
    kind === 'admit'
      ? `members get certificates with ${name} once all of them allow those at their peer port`
      : `the peer port is limited to ${requestedAllowedNames(runDesired)} once all members have certificates with ${name}`
  return { ...plan, notes: [...(plan.notes ?? []), note] }
}

const describeName = (name: string): string => (name === '' ? 'no common name' : `the common name ${name}`)

export const COMMON_NAMES_REFUSED = 'the names in certificates do not match those that the peer port allows'

const asInputText = (flags: Desired['etcd']['args']): string =>
  flags.map(({ name, value }) => `--${name}=${value}`).join('\n')

const adviceToAllow = (desired: Desired, value: string, purpose = ''): RunRemedy => ({
  next: `set --${ALLOWED_CN}=${value} in etcd-args${purpose}`,
  advisedFlags: [ALLOWED_CN],
  advice: { set: { 'etcd-args': asInputText(withAllowedNames(desired, value).etcd.args) } },
})

const EMPTY_VALUE_CAVEAT =
  ', with nothing after the =, which lets every certificate of the CA impersonate a member'

/** Reports inputs with which members would reject each other, or their peer port silently open to clients. */
export const peerNameFindings = (desired: Desired, { hosts }: Observed): readonly Finding[] => {
  if (!clusterPolicy(desired).setsCertificate) return adoptedPeerNameFindings(desired, hostsOfMembers(hosts))
  const [allowed, name] = [requestedAllowedNames(desired), commonNameIn(desired.certificates.subject)]
  const isFlagUnset = !desired.etcd.args.some((flag) => flag.name.startsWith('peer-cert-allowed-'))
  const canBeWritten = isValidAllowedCn(name) && !/\s/.test(name)
  return [
    ...when(!admitsName(allowed, name), {
      kind: 'peer-name-not-allowed',
      about: aboutInput('etcd-args'),
      problem: `with --${ALLOWED_CN}=${allowed} the members would reject each other, because their certificates have ${describeName(name)}`,
      ...(canBeWritten ? adviceToAllow(desired, name) : adviceToAllow(desired, '', EMPTY_VALUE_CAVEAT)),
    }),
    ...when(desired.etcd.membersOnly === true && isFlagUnset && allowed === '', {
      kind: 'peer-name-missing',
      about: aboutInput('certificate-subject'),
      problem: `has ${name === '' ? 'no common name' : 'a comma in its common name'}, so the peer port could no longer tell members from clients`,
      ...adviceToAllow(desired, '', `${EMPTY_VALUE_CAVEAT}; or give the subject a CN without a comma`),
    }),
  ]
}

/** Like `peerNameFindings`, for adopted members, whose flags and names change in one step. */
const adoptedPeerNameFindings = (desired: Desired, members: readonly HostObserved[]): readonly Finding[] => {
  const requestedValue = lastFlag(desired.etcd.args, ALLOWED_CN)
  const names = [...new Set(members.flatMap((host) => peerNameOn(host) ?? []))]
  const rejectedNames = names.filter(
    (name) => requestedValue !== undefined && !admitsName(requestedValue, name),
  )
  const newName = commonNameIn(desired.certificates.subject)
  const isRenamed = isInputSet(desired, 'certificate-subject') && names.some((name) => name !== newName)
  const rejectingValue = [...members.flatMap(allowedNamesOn), requestedValue ?? ''].find(
    (allowed) => !admitsName(allowed, newName),
  )
  return [
    ...when(rejectedNames.length > 0, {
      kind: 'peer-name-not-allowed',
      about: aboutInput('etcd-args'),
      problem: `with --${ALLOWED_CN}=${requestedValue} the members would reject each other, because their certificates have ${rejectedNames.map(describeName).join(' and ')}`,
      next: `name every member's common name there, with commas between them (etcd ${NAME_LISTS_SINCE} or later), or leave the flag out`,
    }),
    ...when(isRenamed && rejectingValue !== undefined, {
      kind: 'peer-name-not-allowed',
      about: aboutInput('certificate-subject'),
      problem: `has ${describeName(newName)}, which members with --${ALLOWED_CN}=${rejectingValue} reject`,
      next: `first deploy without certificate-subject, and with the old and the new name in that flag in etcd-args (etcd ${NAME_LISTS_SINCE} or later)`,
      advisedFlags: [ALLOWED_CN],
    }),
  ]
}

/** Reports a step whose members would get several names in `ALLOWED_CN`, on a release that takes only one. */
export const multipleCnFindings = (runDesired: Desired, target: Desired): readonly Finding[] => {
  const { version } = target.release
  const allowed = clusterPolicy(target).setsAllFlags ? requestedAllowedNames(target) : ''
  const isList = allowed.includes(',') && allowed !== commonNameIn(target.certificates.subject)
  return when(isList && !supportsAllowedCnList(version), {
    kind: 'peer-name-list',
    about: aboutInput('version'),
    problem: `the peer port must allow several common names (${allowed}), and etcd ${version} takes only one`,
    ...adviceToAllow(
      runDesired,
      '',
      `${EMPTY_VALUE_CAVEAT}, and set it to the members' name in a deploy after that; or first upgrade to ${BEST_PATCH['3.5']} or later with the present certificate-subject`,
    ),
  })
}

/**
 * Reports each of `client-certificates` that would get a common name of the members, if their peer port is
 * limited to that name. An open port admits every client anyway.
 */
export const clientNameFindings = (desired: Desired, { hosts }: Observed): readonly Finding[] => {
  const { clients = [], subject } = desired.certificates
  if (clients.length === 0) return []
  const members = hostsOfMembers(hosts)
  const { setsAllFlags, setsCertificate } = clusterPolicy(desired)
  const requested = setsAllFlags ? requestedAllowedNames(desired) : lastFlag(desired.etcd.args, ALLOWED_CN)
  const allowedValues = requested === '' ? [] : [requested ?? '', ...members.flatMap(allowedNamesOn)]
  const memberNames = [...members.map(peerNameOn), ...when(setsCertificate, commonNameIn(subject))]
  const reservedNames = memberNames.filter((name = '') =>
    allowedValues.some((allowed) => admitsNameExplicitly(allowed, name)),
  )
  return clientsNamed(clients, reservedNames).map(({ name }) => ({
    kind: 'client-named-like-members',
    about: aboutInput('client-certificates'),
    problem: `${name} ${IMPERSONATES_MEMBER}`,
    next: `give the client another name; or ${adviceToAllow(desired, '', EMPTY_VALUE_CAVEAT).next}`,
    advisedFlags: [ALLOWED_CN],
  }))
}
