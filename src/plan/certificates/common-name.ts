/*
 * The peer port tells members from clients by the members' common name. A member reads the allowed names only
 * at startup, but reads its certificate at each handshake. A new name therefore takes three steps: the
 * members allow both names, get certificates with the new name, and then allow only the new name. Each
 * observation shows which step is next.
 */
import { type Desired, type DesiredCertificates, isGiven, lastFlag } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import {
  admitsName,
  ALLOWED_CN,
  allowedCnValue,
  canBeAllowed,
  clientsNamed,
  commonNameIn,
  NAME_LISTS_SINCE,
  IMPERSONATES_MEMBER,
  admitsNameExplicitly,
  takesNameList,
} from '../../etcd/settings/peer-names.js'
import { runningSettings, unitSettings } from '../../etcd/settings/settings.js'
import { checkSubject } from '../../pki/der.js'
import { isTrustedBy } from '../../pki/trust.js'
import { blocked } from '../blocked.js'
import { when } from '../findings.js'
import { aboutInput, type Finding, type Plan, type RunRemedy } from '../plan.js'
import { peerCaOn } from '../state/hosts.js'
import { mostCommon } from '../state/present-members.js'
import { hasNoOwnWork } from '../step.js'
import { subjectOfCertificate } from './foreseen-certificate.js'

type Subject = DesiredCertificates['subject']

const hostsOfMembers = (hosts: readonly HostObserved[]): readonly HostObserved[] =>
  hosts.filter(({ hasMemberData, process }) => hasMemberData || process !== undefined)

/** Returns the common name with which a member shows itself to its peers; undefined without a certificate. */
export const peerNameOn = ({ files }: HostObserved): string | undefined => {
  const subject = subjectOfCertificate(files.peerCertificate)
  return subject && commonNameIn(subject)
}

/** Returns the values of `ALLOWED_CN` that a member runs with and would start with, as far as it has any. */
const allowedOn = (host: HostObserved): readonly string[] =>
  [runningSettings(host), unitSettings(host)].flatMap((settings) => settings?.value(ALLOWED_CN) || [])

/**
 * Checks whether a member has peers, and all of them turn it away for its common name alone. With a
 * certificate of another CA, its own CA file may be wrong too, and a new pair would not bring it back.
 */
export const isNameTurnedAway = (host: HostObserved, hosts: readonly HostObserved[]): boolean => {
  const others = hostsOfMembers(hosts).filter(({ member }) => member !== host.member)
  const turnsAway = (other: HostObserved): boolean =>
    allowedOn(other).length > 0 && !allowedOn(other).some((one) => admitsName(one, peerNameOn(host) ?? ''))
  const trusts = (other: HostObserved): boolean =>
    isTrustedBy(host.files.peerCertificate?.text ?? '', peerCaOn(other))
  return others.every(turnsAway) && others.some(trusts)
}

/** Returns the value of `ALLOWED_CN` in this action's unit for these inputs; empty if it has no such flag. */
const allowedBy = (desired: Desired): string =>
  lastFlag(memberFlags(desired, desired.members[0]!), ALLOWED_CN) ?? ''

/** Returns the inputs with this value of `ALLOWED_CN` in `etcd-args`. Empty takes the flag away. */
const withAllowed = (desired: Desired, value: string): Desired => ({
  ...desired,
  etcd: {
    ...desired.etcd,
    args: [...desired.etcd.args.filter(({ name }) => name !== ALLOWED_CN), { name: ALLOWED_CN, value }],
  },
})

/** A stop on the way to another common name. */
export interface NameStep {
  /** `admit`: members keep their name, and learn the new one. `renew`: they get it, and still admit both. */
  readonly kind: 'admit' | 'renew'
  readonly desired: Desired
}

/**
 * Returns the inputs that the next step must follow, so that no member is turned away by another; undefined
 * if `asked` itself will do.
 */
export const nextNameStep = (asked: Desired, { hosts, cluster }: Observed): NameStep | undefined => {
  // A bootstrap restarts all its members at once, and other tools' members keep their flags.
  const isBootstrap = cluster === undefined && hosts.some(({ bootstrapMarker }) => bootstrapMarker)
  if (asked.operation !== 'deploy' || asked.layouts || isBootstrap) return undefined
  const members = hostsOfMembers(hosts)
  const [inForce, atEnd] = [members.flatMap(allowedOn), allowedBy(asked)]
  if (inForce.length === 0 && atEnd === '') return undefined
  const isAdmitted = (name: string): boolean => inForce.every((allowed) => admitsName(allowed, name))
  // A name that is turned away already is not let in for the sake of a step.
  const inUse = members.flatMap((host) => peerNameOn(host) ?? []).filter(isAdmitted)
  const meanwhile = (...names: readonly string[]): string =>
    atEnd === '' || inForce.length === 0 ? '' : allowedCnValue([...atEnd.split(','), ...inUse, ...names])
  if (isAdmitted(commonNameIn(asked.certificates.subject))) {
    const isReached = inUse.every((name) => admitsName(atEnd, name))
    return isReached ? undefined : { kind: 'renew', desired: withAllowed(asked, meanwhile()) }
  }
  const subject = admittedSubject(asked, members, isAdmitted)
  if (subject === undefined) return undefined
  const waiting = { ...asked, certificates: { ...asked.certificates, subject } }
  return { kind: 'admit', desired: withAllowed(waiting, meanwhile(commonNameIn(subject))) }
}

/**
 * Returns the subject that members keep until all admit the new name: the most common one that all admit and
 * trust. If an older release of this action has renamed them past their flag, it is the new subject with the
 * name that they admit. Undefined if they agree on no name, as after an edit of one unit.
 */
const admittedSubject = (
  { certificates }: Desired,
  members: readonly HostObserved[],
  isAdmitted: (name: string) => boolean,
): Subject | undefined => {
  const present = members
    .flatMap(({ files }) => files.peerCertificate ?? [])
    .filter(({ text }) =>
      members.every(({ files: { ca } }) => ca === undefined || isTrustedBy(text, ca.text)),
    )
    .map((file) => subjectOfCertificate(file) ?? [])
    .filter((subject) => isAdmitted(commonNameIn(subject)) && checkSubject(subject).length === 0)
  if (present[0]) return mostCommon(present, present[0])
  const areAllLimited = members.length > 1 && members.every((host) => allowedOn(host).length > 0)
  const name = areAllLimited ? allowedOn(members[0]!)[0]?.split(',').find(isAdmitted) : undefined
  const others = certificates.subject.filter(([attribute]) => attribute !== 'CN')
  return name === undefined ? undefined : [...others, ['CN', name]]
}

/**
 * Returns the plan of a stop on the way to another common name, with a note on what follows. Refuses if the
 * members should learn the name and nothing would teach them.
 */
export const explainNameStep = (plan: Plan, { kind }: NameStep, asked: Desired): Plan => {
  if (plan.kind === 'blocked') return plan
  const name = describeName(commonNameIn(asked.certificates.subject))
  if (kind === 'admit' && hasNoOwnWork(plan)) {
    const problem = `has ${name}, which members reject because of a --${ALLOWED_CN} that is not in their units`
    const next = 'remove that setting (see systemctl cat of the service), or keep the present common name'
    return blocked(NAMES_REFUSED, {
      findings: [
        { kind: 'peer-name-set-elsewhere', about: aboutInput('certificate-subject'), problem, next },
      ],
    })
  }
  const note =
    kind === 'admit'
      ? `members get certificates with ${name} once all of them allow those at their peer port`
      : `the peer port is limited to ${allowedBy(asked)} once all members have certificates with ${name}`
  return { ...plan, notes: [...(plan.notes ?? []), note] }
}

const describeName = (name: string): string => (name === '' ? 'no common name' : `the common name ${name}`)

export const NAMES_REFUSED = 'the names in certificates do not match those that the peer port allows'

const toAllow = (desired: Desired, value: string, purpose = ''): RunRemedy => ({
  next: `set --${ALLOWED_CN}=${value} in etcd-args${purpose}`,
  setsFlags: [ALLOWED_CN],
  advice: {
    set: {
      'etcd-args': withAllowed(desired, value)
        .etcd.args.map((flag) => `--${flag.name}=${flag.value}`)
        .join('\n'),
    },
  },
})

const OPENS = ', with nothing after the =, which lets every certificate of the CA impersonate a member'

/**
 * Reports inputs with which the members would turn each other away, or their peer port would silently open to
 * clients.
 */
export const peerNameFindings = (desired: Desired, { hosts }: Observed): readonly Finding[] => {
  if (desired.layouts) return theirPeerNameFindings(desired, hostsOfMembers(hosts))
  const [allowed, name] = [allowedBy(desired), commonNameIn(desired.certificates.subject)]
  const isLeftToUs = !desired.etcd.args.some((flag) => flag.name.startsWith('peer-cert-allowed-'))
  const canBeWritten = canBeAllowed(name) && !/\s/.test(name)
  return [
    ...when(!admitsName(allowed, name), {
      kind: 'peer-name-not-allowed',
      about: aboutInput('etcd-args'),
      problem: `with --${ALLOWED_CN}=${allowed} the members would reject each other, because their certificates have ${describeName(name)}`,
      ...(canBeWritten ? toAllow(desired, name) : toAllow(desired, '', OPENS)),
    }),
    ...when(desired.etcd.membersOnly === true && isLeftToUs && allowed === '', {
      kind: 'peer-name-missing',
      about: aboutInput('certificate-subject'),
      problem: `has ${name === '' ? 'no common name' : 'a comma in its common name'}, so the peer port could no longer tell members from clients`,
      ...toAllow(desired, '', `${OPENS}; or give the subject a CN without a comma`),
    }),
  ]
}

/** Does `peerNameFindings` for another tool's members, whose flags and names change in one step. */
const theirPeerNameFindings = (desired: Desired, members: readonly HostObserved[]): readonly Finding[] => {
  const given = lastFlag(desired.etcd.args, ALLOWED_CN)
  const names = [...new Set(members.flatMap((host) => peerNameOn(host) ?? []))]
  const refused = names.filter((name) => given !== undefined && !admitsName(given, name))
  const next = commonNameIn(desired.certificates.subject)
  const isRenamed = isGiven(desired, 'certificate-subject') && names.some((name) => name !== next)
  const limit = [...members.flatMap(allowedOn), given ?? ''].find((allowed) => !admitsName(allowed, next))
  return [
    ...when(refused.length > 0, {
      kind: 'peer-name-not-allowed',
      about: aboutInput('etcd-args'),
      problem: `with --${ALLOWED_CN}=${given} the members would reject each other, because their certificates have ${refused.map(describeName).join(' and ')}`,
      next: `name every member's common name there, with commas between them (etcd ${NAME_LISTS_SINCE} or later), or leave the flag out`,
    }),
    ...when(isRenamed && limit !== undefined, {
      kind: 'peer-name-not-allowed',
      about: aboutInput('certificate-subject'),
      problem: `has ${describeName(next)}, which members with --${ALLOWED_CN}=${limit} reject`,
      next: `first deploy without certificate-subject, and with the old and the new name in that flag in etcd-args (etcd ${NAME_LISTS_SINCE} or later)`,
      setsFlags: [ALLOWED_CN],
    }),
  ]
}

/** Reports a step whose members would get several names in `ALLOWED_CN`, on a release that takes only one. */
export const nameListFindings = (asked: Desired, target: Desired): readonly Finding[] => {
  const { version } = target.release
  const allowed = target.layouts ? '' : allowedBy(target)
  const isList = allowed.includes(',') && allowed !== commonNameIn(target.certificates.subject)
  return when(isList && !takesNameList(version), {
    kind: 'peer-name-list',
    about: aboutInput('version'),
    problem: `the peer port must allow several common names (${allowed}), and etcd ${version} takes only one`,
    ...toAllow(
      asked,
      '',
      `${OPENS}, and set it to the members' name in a deploy after that; or first upgrade to ${NAME_LISTS_SINCE} or later with the present certificate-subject`,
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
  const asked = desired.layouts ? lastFlag(desired.etcd.args, ALLOWED_CN) : allowedBy(desired)
  const limits = asked === '' ? [] : [asked ?? '', ...members.flatMap(allowedOn)]
  const taken = [...members.map(peerNameOn), ...when(!desired.layouts, commonNameIn(subject))].filter(
    (name = '') => limits.some((allowed) => admitsNameExplicitly(allowed, name)),
  )
  return clientsNamed(clients, taken).map(({ name }) => ({
    kind: 'client-named-like-members',
    about: aboutInput('client-certificates'),
    problem: `${name} ${IMPERSONATES_MEMBER}`,
    next: `give the client another name; or ${toAllow(desired, '', OPENS).next}`,
    setsFlags: [ALLOWED_CN],
  }))
}
