import { resolve } from 'node:path'
import { allAddressesOf } from '../cluster/addresses.js'
import type { DeclaredUser } from '../cluster/auth/users.js'
import type { RequestedClient, DesiredCertificates } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { type OperationAndMode, operationName, operationNeeds } from '../cluster/operations.js'
import { isWithin } from '../cluster/paths.js'
import { checkAuthority, type Authority } from '../pki/authority.js'
import { checkCaBundle, kubernetesCaWarnings } from '../pki/ca-bundle.js'
import { certificatesIn } from '../pki/certificate.js'
import { checkSubject, type SubjectAltNames, splitSansByKind } from '../pki/der.js'
import { memberCertificateRequest } from '../pki/issue.js'
import { checkIssuer, type Issuer } from '../pki/issuer.js'
import { type ChainProblem, verifyBeforeSigning } from '../pki/verify.js'
import { checkClientPair, type ClientPair } from './client-pair.js'
import { rejectShellVariable, type WorkspaceEnvironment, workspacesOf } from './destinations.js'
import { type Form, ifComplete } from './form.js'
import { saysNone } from './layout.js'
import { withoutPaddingAndQuotes } from './list.js'
import { choiceParser, integerParser, durationUpTo, parseSan, parseSubject } from './parse.js'
import { whyNoPem, cleanPem } from './secret-text.js'
import { bad, good, type Parsed, emptySecretFault } from './table.js'
import { expandTilde } from './tilde.js'

const EXAMPLE = 'backup=/run/etcd-backup'

/**
 * Reads `client-certificates`: for which clients to issue a certificate, and into which folder. Reports a
 * folder that two clients share or whose files a CI system could publish, an operation that issues none, and
 * a missing CA.
 */
export const readClientCertificateRequests = (
  form: Form,
  { asked, env, users = [] }: Pick<CertificateNeeds, 'asked' | 'env' | 'users'>,
): readonly RequestedClient[] => {
  const clients = form.askList('client-certificates', (line) => parseClientCertificateLine(line, users)) ?? []
  const fault = (value: string, rule: string, example = ''): void =>
    form.fault('client-certificates', { value, rule, example })
  // From the file, they would make every health check need the CA's key, and write new keys.
  const isForDeploy = form.isStanding('client-certificates') && asked?.operation !== 'deploy'
  if (clients.length === 0 || isForDeploy) return []
  const canIssue = asked === undefined || asked.operation === 'deploy' || asked.operation === 'health'
  if (!canIssue) fault('', `is for deploy and health; ${operationName(asked)} issues none`)
  if (asked?.mode === 'do' && form.text('ca-key').trim() === '' && form.text('ca-sign-command').trim() === '')
    fault('', 'needs ca-key or ca-sign-command to sign with')
  if (form.text('ca-cert').trim() === '') fault('', 'needs ca-cert, the CA that signs')
  const places = [
    ...workspacesOf(env).map((folder) => ({ folder, is: "the CI system's workspace" })),
    { folder: form.text('snapshot-download'), is: 'snapshot-download' },
  ].filter(({ folder }) => folder !== '')
  clients.forEach(({ name, folder }, index) => {
    rejectShellVariable(form, 'client-certificates', folder)
    const open = places.find((place) => isWithin(folder, resolve(place.folder)))
    if (open !== undefined) {
      const rule = `is inside ${open.is}, from which CI systems upload files and show them to others`
      fault(`${name}=${folder}`, `${rule}; choose a directory outside it`, EXAMPLE)
    }
    const before = clients.slice(0, index)
    if (before.some((other) => other.folder === folder))
      fault(`${name}=${folder}`, 'has the same directory as another client', EXAMPLE)
  })
  return clients
}

/**
 * Parses a line `NAME=DIR [login=password]` of `client-certificates`, and makes the folder absolute. For
 * one of the declared `users`, the login is that user's.
 */
const parseClientCertificateLine = (
  text: string,
  users: readonly DeclaredUser[],
): Parsed<RequestedClient> => {
  const [option = '', login = 'certificate'] = /\slogin=(\S*)$/i.exec(text) ?? []
  const saysPassword = login.toLowerCase() === 'password'
  if (!saysPassword && login.toLowerCase() !== 'certificate')
    return bad(text, 'has a login that is neither password nor certificate', `${EXAMPLE} login=password`)
  const pair = text.slice(0, text.length - option.length)
  // It would become a part of the folder or a client of its own, and the certificate would get a CN.
  if (/(?:^|\s)login[\s:=：＝]+(?:password|certificate)$/i.test(pair))
    return bad(
      text,
      'has a misplaced login; write login=VALUE after the directory, separated by a space',
      `${EXAMPLE} login=password`,
    )
  const equals = pair.indexOf('=')
  const [name, folder] = [
    pair.slice(0, Math.max(0, equals)).trim(),
    withoutPaddingAndQuotes(pair.slice(equals + 1)),
  ]
  if (name === '' || folder === '') return bad(text, 'is not NAME=DIR', EXAMPLE)
  if (/\s[^\s=/]+=/.test(folder))
    return bad(text, 'contains more than one NAME=DIR; put each on its own line', EXAMPLE)
  const usesPassword = users.find((user) => user.name === name)?.usesPassword ?? saysPassword
  if (option !== '' && usesPassword !== saysPassword)
    return bad(text, 'has a login that differs from that of the same user in users; remove it here', EXAMPLE)
  const [rule] = checkSubject([['CN', name]])
  return rule === undefined
    ? good({ name, folder: resolve(expandTilde(folder)), ...(usesPassword && { usesPassword }) })
    : bad(text, `has a NAME that cannot be the CN of a certificate: ${rule}`, EXAMPLE)
}

const DAY_MS = 86_400_000
const MAX_DAYS = 36_500

export interface CertificateNeeds {
  readonly asked: OperationAndMode | undefined
  /** True if the runner itself connects to endpoints with TLS. */
  readonly tlsEndpoints: boolean
  readonly env: WorkspaceEnvironment
  readonly now: Date
  readonly users?: readonly DeclaredUser[] | undefined
}

export interface CertificateInputs {
  readonly certificates: DesiredCertificates | undefined
  /** The CA with its key; undefined if `ca-key` is missing or invalid. */
  readonly authority: Authority | undefined
  /** The CA that `ca-sign-command` signs for; undefined without that input, or if the CA is invalid. */
  readonly issuer: Issuer | undefined
  /** The runner's client certificate and key; undefined if they are missing or invalid. */
  readonly client: ClientPair | undefined
}

export const readCertificateInputs = (form: Form, needs: CertificateNeeds): CertificateInputs => {
  const { caPem, authority, issuer } = readCa(form, needs)
  const client = readClientPair(form, needs, caPem ?? '')
  const days = form.ask('certificate-days', integerParser(1, MAX_DAYS, '3650'))
  const renewBeforeMs = form.ask('renew-before', durationUpTo(MAX_DAYS * DAY_MS, '30d'))
  if (days !== undefined && renewBeforeMs !== undefined && renewBeforeMs >= days * DAY_MS) {
    const rule = `is not shorter than certificate-days (${days}), so every run would renew every certificate`
    form.fault('renew-before', { value: form.text('renew-before'), rule, example: '30d' })
  }
  const clients = readClientCertificateRequests(form, needs)
  const certificates = ifComplete<Omit<DesiredCertificates, 'issuerPem' | 'clients'>>({
    caPem,
    rotation: form.ask('ca-rotation', choiceParser('ca-rotation')),
    mode: form.ask('certificate-mode', choiceParser('certificate-mode')),
    subject: form.ask('certificate-subject', parseSubject),
    sans: saysNone(form, 'certificate-sans') ? [] : distinct(form.askList('certificate-sans', parseSan)),
    key: form.ask('certificate-key', choiceParser('certificate-key')),
    days,
    renewBeforeMs,
  })
  const signer = authority ?? issuer
  const more = {
    ...(signer === undefined ? {} : { issuerPem: signer.issuer.pem }),
    ...(clients.length === 0 ? {} : { clients }),
  }
  return { certificates: certificates && { ...certificates, ...more }, authority, issuer, client }
}

const distinct = (items: readonly string[] | undefined): readonly string[] | undefined =>
  items && [...new Set(items)]

interface Ca {
  readonly caPem: string | undefined
  readonly authority?: Authority
  readonly issuer?: Issuer
}

const readCa = (form: Form, { asked, tlsEndpoints, now }: CertificateNeeds): Ca => {
  const cert = cleanPem(form.text('ca-cert'))
  const key = cleanPem(form.text('ca-key'))
  // `plan` signs nothing, so a job that only plans does not need the key.
  const needed = operationNeeds(asked)?.ca === true
  const signCommand = form.text('ca-sign-command').trim()
  const asksForCa = signCommand !== '' || form.isSet('layout') || form.isSet('tls')
  const isAsked = (needed && asksForCa) || tlsEndpoints
  const certNeeded = isAsked || (needed && key !== '')
  const because = isAsked ? '' : ', although ca-key is set (omit ca-key if the cluster has no CA)'
  if (cert === '' && key !== '' && !certNeeded) form.warnUnused('ca-key', 'ca-cert is not set')
  if (cert === '' && certNeeded) form.fault('ca-cert', emptySecretFault(form.secrets, 'ca-cert', because))
  // Another tool's cluster may have no CA, which only the hosts can tell (run/deploy/requirements.ts).
  else if (cert === '' && needed) form.doubt('ca-cert', emptySecretFault(form.secrets, 'ca-cert'))
  if (key !== '' && signCommand !== '') {
    const rule = 'is set together with ca-key; set only the one that signs'
    form.fault('ca-sign-command', { value: signCommand, rule, example: '' })
  }
  // Another tool's cluster needs the key only for a new certificate, so the plan decides
  // (run/deploy/requirements.ts).
  if (key === '' && signCommand === '' && needed && asked?.mode === 'do')
    form.doubt('ca-key', emptySecretFault(form.secrets, 'ca-key'))
  if (cert === '') return { caPem: certNeeded ? undefined : '' }
  const withoutKey = signCommand === '' ? checkCaBundle : checkIssuer
  const check = key === '' ? withoutKey(cert, now) : checkAuthority(cert, key, now)
  reportPemProblems(form, check.problems)
  check.warnings.forEach(form.warn)
  if (check.problems.length === 0) kubernetesCaWarnings(cert).forEach(form.warn)
  if ('caPem' in check) return { caPem: check.problems.length === 0 ? check.caPem : undefined }
  if ('authority' in check && check.authority) {
    return { caPem: check.authority.caPem, authority: check.authority }
  }
  return 'issuer' in check && check.issuer
    ? { caPem: check.issuer.caPem, issuer: check.issuer }
    : { caPem: undefined }
}

/**
 * Reads `client-cert` and `client-key`, and reports their problems to the form. Both are required for
 * endpoints with TLS, unless there is a login. Returns undefined if they are not set or are invalid.
 */
const readClientPair = (
  form: Form,
  { tlsEndpoints, now }: CertificateNeeds,
  caPem: string,
): ClientPair | undefined => {
  const cert = cleanPem(form.text('client-cert'))
  const key = cleanPem(form.text('client-key'))
  if (cert === '' && key === '' && (!tlsEndpoints || form.isSet('etcd-user'))) return undefined
  if (cert === '') form.fault('client-cert', emptySecretFault(form.secrets, 'client-cert'))
  if (key === '') form.fault('client-key', emptySecretFault(form.secrets, 'client-key'))
  if (cert === '' || key === '') return undefined
  const { pair, problems } = checkClientPair(cert, key, now, caPem)
  reportPemProblems(form, problems)
  return pair
}

/**
 * Reports problems of certificate and key inputs to the form. For an input that is not PEM at all, reports
 * that instead of the given problem.
 */
const reportPemProblems = (
  form: Form,
  problems: readonly {
    readonly input: 'ca-cert' | 'ca-key' | 'client-cert' | 'client-key'
    readonly rule: string
  }[],
): void => {
  for (const { input, rule } of problems) {
    const value = form.text(input)
    form.fault(input, {
      value,
      rule: whyNoPem(cleanPem(value)) ?? rule,
      example: form.secrets.example(input),
    })
  }
}

export interface CaNames {
  readonly asked: OperationAndMode | undefined
  readonly members: readonly Member[] | undefined
  readonly certificates: DesiredCertificates | undefined
  readonly now: Date
}

/**
 * Reports the names that members' certificates need and the CA may not sign for, if the operation configures
 * members. etcd checks every name, so one forbidden name makes all members reject each other.
 */
export const checkCaNames = (form: Form, { asked, members, certificates, now }: CaNames): void => {
  if (
    operationNeeds(asked)?.configuresMembers === false ||
    members === undefined ||
    certificates === undefined
  )
    return
  if (certificates.caPem === '' || members.length === 0) return
  const requests = members.map((member) => memberCertificateRequest({ member, members, certificates }).sans)
  const sans = splitSansByKind(requests.flatMap(({ dns, ips }) => [...dns, ...ips]))
  const extra = splitSansByKind(certificates.sans)
  const needed = splitSansByKind(members.flatMap(allAddressesOf).concat('127.0.0.1', 'localhost'))
  for (const { forbidden } of violatedConstraints(certificates, sans, now)) {
    if (forbidden === undefined) continue
    const { names, by, limit } = forbidden
    const avoidable = names.filter((name) => isAmongSans(extra, name) && !isAmongSans(needed, name))
    form.fault('ca-cert', {
      value: form.text('ca-cert'),
      rule:
        `may not sign for ${names.join(', ')}, which members' certificates must cover: ${by} ${limit} ` +
        '(name constraints), and etcd would reject the whole certificate; ' +
        (avoidable.length > 0 ? `remove ${avoidable.join(', ')} from certificate-sans, or ` : '') +
        'use a CA whose name constraints allow all of them',
      example: form.secrets.example('ca-cert'),
    })
  }
}

/**
 * Returns the name constraints that `sans` violate. Without `issuerPem`, one CA of the bundle that allows all
 * names is enough. CAs with other problems are ignored.
 */
const violatedConstraints = (
  { caPem, issuerPem }: DesiredCertificates,
  sans: SubjectAltNames,
  at: Date,
): readonly ChainProblem[] => {
  const bundle = certificatesIn(caPem)
  const issuers = issuerPem === undefined ? bundle : certificatesIn(issuerPem)
  const usable = issuers
    .map((issuer) => verifyBeforeSigning({ bundle, issuer, sans, at }))
    .filter((problems) => problems.every(({ kind }) => kind === 'names'))
  return usable.some((problems) => problems.length === 0) ? [] : (usable[0] ?? [])
}

/** Wildcards are not expanded. */
const isAmongSans = ({ dns, ips }: SubjectAltNames, name: string): boolean =>
  dns.includes(name) || ips.includes(name)
