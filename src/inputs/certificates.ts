/** Reads the inputs for TLS: the CA, the members' certificates, and the certificates of clients. */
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
import { isSetToNone } from './layout.js'
import { withoutPaddingAndQuotes } from './list.js'
import { choiceParser, integerParser, durationUpTo, parseSan, parseSubject } from './parse.js'
import { whyNotPem, cleanPem } from './secret-text.js'
import { bad, good, type Parsed, emptySecretError } from './table.js'
import { expandTilde } from './tilde.js'

const EXAMPLE = 'backup=/run/etcd-backup'

/**
 * Reads `client-certificates`: the clients to issue certificates for, and their directories. Rejects a
 * directory that two clients share or that a CI system could publish, an operation that cannot issue
 * certificates, and a missing CA.
 */
export const readClientCertificateRequests = (
  form: Form,
  { requested, env, users = [] }: Pick<CertificateContext, 'requested' | 'env' | 'users'>,
): readonly RequestedClient[] => {
  const clients =
    form.parseList('client-certificates', (line) => parseClientCertificateLine(line, users)) ?? []
  const reject = (value: string, rule: string, example = ''): void =>
    form.reject('client-certificates', { value, rule, example })
  // In the cluster file, the input applies only to deploy. Otherwise every health check would issue new keys.
  const isIgnored = form.isFromFile('client-certificates') && requested?.operation !== 'deploy'
  if (clients.length === 0 || isIgnored) return []
  const canIssue =
    requested === undefined || requested.operation === 'deploy' || requested.operation === 'health'
  if (!canIssue) reject('', `is for deploy and health; ${operationName(requested)} issues none`)
  const canSign = form.text('ca-key').trim() !== '' || form.text('ca-sign-command').trim() !== ''
  const isApplying = requested?.mode === 'do'
  if (isApplying && !canSign) reject('', 'needs ca-key or ca-sign-command to sign with')
  if (form.text('ca-cert').trim() === '') reject('', 'needs ca-cert, the CA that signs')
  const exposedDirs = [
    ...workspacesOf(env).map((path) => ({ path, label: "the CI system's workspace" })),
    { path: form.text('snapshot-download'), label: 'snapshot-download' },
  ].flatMap(({ path, label }) => (path === '' ? [] : { path: resolve(path), label }))
  const folders = new Set<string>()
  for (const { name, folder } of clients) {
    rejectShellVariable(form, 'client-certificates', folder)
    const exposedBy = exposedDirs.find((dir) => isWithin(folder, dir.path))
    if (exposedBy !== undefined) {
      const rule = `is inside ${exposedBy.label}, from which CI systems upload files and show them to others`
      reject(`${name}=${folder}`, `${rule}; choose a directory outside it`, EXAMPLE)
    }
    if (folders.has(folder)) reject(`${name}=${folder}`, 'has the same directory as another client', EXAMPLE)
    folders.add(folder)
  }
  return clients
}

/**
 * Parses a line `NAME=DIR [login=password]` of `client-certificates`, and makes the directory absolute. If
 * NAME is declared in `users`, that declaration decides the login method.
 */
const parseClientCertificateLine = (
  text: string,
  users: readonly DeclaredUser[],
): Parsed<RequestedClient> => {
  const [option = '', login = 'certificate'] = /\slogin=(\S*)$/i.exec(text) ?? []
  const hasPasswordOption = login.toLowerCase() === 'password'
  if (!hasPasswordOption && login.toLowerCase() !== 'certificate')
    return bad(text, 'has a login that is neither password nor certificate', `${EXAMPLE} login=password`)
  const pair = text.slice(0, text.length - option.length)
  // A misplaced option would be read as part of the directory or as a client, and the certificate get a CN.
  if (/(?:^|\s)login[\s:=：＝]+(?:password|certificate)$/i.test(pair))
    return bad(
      text,
      'has a misplaced login; write login=VALUE after the directory, separated by a space',
      `${EXAMPLE} login=password`,
    )
  const equals = pair.indexOf('=')
  const name = pair.slice(0, Math.max(0, equals)).trim()
  const directory = withoutPaddingAndQuotes(pair.slice(equals + 1))
  if (name === '' || directory === '') return bad(text, 'is not NAME=DIR', EXAMPLE)
  if (/\s[^\s=/]+=/.test(directory))
    return bad(text, 'contains more than one NAME=DIR; put each on its own line', EXAMPLE)
  const usesPassword = users.find((user) => user.name === name)?.usesPassword ?? hasPasswordOption
  if (option !== '' && usesPassword !== hasPasswordOption)
    return bad(text, 'has a login that differs from that of the same user in users; remove it here', EXAMPLE)
  const [rule] = checkSubject([['CN', name]])
  return rule === undefined
    ? good({ name, folder: resolve(expandTilde(directory)), ...(usesPassword && { usesPassword }) })
    : bad(text, `has a NAME that cannot be the CN of a certificate: ${rule}`, EXAMPLE)
}

const DAY_MS = 86_400_000
const MAX_DAYS = 36_500

export interface CertificateContext {
  readonly requested: OperationAndMode | undefined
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

export const readCertificateInputs = (form: Form, context: CertificateContext): CertificateInputs => {
  const { caPem, authority, issuer } = readCa(form, context)
  const client = readClientPair(form, context, caPem ?? '')
  const days = form.parse('certificate-days', integerParser(1, MAX_DAYS, '3650'))
  const renewBeforeMs = form.parse('renew-before', durationUpTo(MAX_DAYS * DAY_MS, '30d'))
  if (days !== undefined && renewBeforeMs !== undefined && renewBeforeMs >= days * DAY_MS) {
    const rule = `is not shorter than certificate-days (${days}), so every run would renew every certificate`
    form.reject('renew-before', { value: form.text('renew-before'), rule, example: '30d' })
  }
  const clients = readClientCertificateRequests(form, context)
  const certificates = ifComplete<Omit<DesiredCertificates, 'issuerPem' | 'clients'>>({
    caPem,
    rotation: form.parse('ca-rotation', choiceParser('ca-rotation')),
    mode: form.parse('certificate-mode', choiceParser('certificate-mode')),
    subject: form.parse('certificate-subject', parseSubject),
    sans: isSetToNone(form, 'certificate-sans') ? [] : distinct(form.parseList('certificate-sans', parseSan)),
    key: form.parse('certificate-key', choiceParser('certificate-key')),
    days,
    renewBeforeMs,
  })
  const signer = authority ?? issuer
  const optional = {
    ...(signer === undefined ? {} : { issuerPem: signer.issuer.pem }),
    ...(clients.length === 0 ? {} : { clients }),
  }
  return { certificates: certificates && { ...certificates, ...optional }, authority, issuer, client }
}

const distinct = (items: readonly string[] | undefined): readonly string[] | undefined =>
  items && [...new Set(items)]

interface Ca {
  /** Empty if the run has no CA and needs none. Undefined if `ca-cert` is invalid, or needed but missing. */
  readonly caPem: string | undefined
  readonly authority?: Authority
  readonly issuer?: Issuer
}

const readCa = (form: Form, { requested, tlsEndpoints, now }: CertificateContext): Ca => {
  const cert = cleanPem(form.text('ca-cert'))
  const key = cleanPem(form.text('ca-key'))
  // `plan` signs nothing, so a job that only plans does not need the key.
  const usesCa = operationNeeds(requested)?.ca === true
  const signCommand = form.text('ca-sign-command').trim()
  const inputsNeedCa = signCommand !== '' || form.isSet('layout') || form.isSet('tls')
  const isRequired = (usesCa && inputsNeedCa) || tlsEndpoints
  const needsCert = isRequired || (usesCa && key !== '')
  const because = isRequired ? '' : ', although ca-key is set (omit ca-key if the cluster has no CA)'
  if (cert === '' && key !== '' && !needsCert) form.warnUnused('ca-key', 'ca-cert is not set')
  if (cert === '' && needsCert) form.reject('ca-cert', emptySecretError(form.wording, 'ca-cert', because))
  // An adopted cluster may have no CA, which is known only after observation (run/deploy/requirements.ts).
  else if (cert === '' && usesCa) form.rejectTentatively('ca-cert', emptySecretError(form.wording, 'ca-cert'))
  if (key !== '' && signCommand !== '') {
    const rule = 'is set together with ca-key; set only the one that signs'
    form.reject('ca-sign-command', { value: signCommand, rule, example: '' })
  }
  // An adopted cluster needs the key only for a new certificate, so run/deploy/requirements.ts decides.
  if (key === '' && signCommand === '' && usesCa && requested?.mode === 'do')
    form.rejectTentatively('ca-key', emptySecretError(form.wording, 'ca-key'))
  if (cert === '') return { caPem: needsCert ? undefined : '' }
  const checkWithoutKey = signCommand === '' ? checkCaBundle : checkIssuer
  const check = key === '' ? checkWithoutKey(cert, now) : checkAuthority(cert, key, now)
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
  { tlsEndpoints, now }: CertificateContext,
  caPem: string,
): ClientPair | undefined => {
  const cert = cleanPem(form.text('client-cert'))
  const key = cleanPem(form.text('client-key'))
  if (cert === '' && key === '' && (!tlsEndpoints || form.isSet('etcd-user'))) return undefined
  if (cert === '') form.reject('client-cert', emptySecretError(form.wording, 'client-cert'))
  if (key === '') form.reject('client-key', emptySecretError(form.wording, 'client-key'))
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
    form.reject(input, {
      value,
      rule: whyNotPem(cleanPem(value)) ?? rule,
      example: form.wording.example(input),
    })
  }
}

export interface CaNamesContext {
  readonly requested: OperationAndMode | undefined
  readonly members: readonly Member[] | undefined
  readonly certificates: DesiredCertificates | undefined
  readonly now: Date
}

/**
 * If the operation configures members, reports the SANs of their certificates that the CA's name constraints
 * forbid. etcd checks every name, so one forbidden name makes all members reject each other.
 */
export const checkCaNames = (form: Form, { requested, members, certificates, now }: CaNamesContext): void => {
  if (operationNeeds(requested)?.configuresMembers === false) return
  if (members === undefined || certificates === undefined) return
  if (certificates.caPem === '' || members.length === 0) return
  const requests = members.map((member) => memberCertificateRequest({ member, members, certificates }).sans)
  const sans = splitSansByKind(requests.flatMap(({ dns, ips }) => [...dns, ...ips]))
  const userSans = splitSansByKind(certificates.sans)
  const requiredSans = splitSansByKind(members.flatMap(allAddressesOf).concat('127.0.0.1', 'localhost'))
  for (const { forbidden } of violatedConstraints(certificates, sans, now)) {
    if (forbidden === undefined) continue
    const { names, by, limit } = forbidden
    const avoidable = names.filter((name) => isAmongSans(userSans, name) && !isAmongSans(requiredSans, name))
    form.reject('ca-cert', {
      value: form.text('ca-cert'),
      rule:
        `may not sign for ${names.join(', ')}, which members' certificates must cover: ${by} ${limit} ` +
        '(name constraints), and etcd would reject the whole certificate; ' +
        (avoidable.length > 0 ? `remove ${avoidable.join(', ')} from certificate-sans, or ` : '') +
        'use a CA whose name constraints allow all of them',
      example: form.wording.example('ca-cert'),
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
