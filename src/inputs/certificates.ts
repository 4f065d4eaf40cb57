import { resolve } from 'node:path'
import type { ClientAsked, DesiredCertificates } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { type Asked, wordOf, needsOf } from '../cluster/operations.js'
import { checkAuthority, type Authority } from '../pki/authority.js'
import { checkCaBundle, kubernetesCaWarnings } from '../pki/ca-bundle.js'
import { certificatesIn } from '../pki/certificate.js'
import { checkSubject, type SubjectAltNames, sortSans } from '../pki/der.js'
import { requestFor } from '../pki/issue.js'
import { checkIssuer, type Issuer } from '../pki/issuer.js'
import { type ChainProblem, verifyBeforeSigning } from '../pki/verify.js'
import { checkClientPair, type ClientPair } from './client-pair.js'
import { type Form, complete } from './form.js'
import { isWithin, oneOf, integer, durationUpTo, parseSan, parseSubject } from './parse.js'
import { whyNoPem, cleanPem } from './secret-text.js'
import { bad, good, type Parsed, emptySecret } from './table.js'

/** Where CI systems name the folder that they show, keep or upload files of a job from. */
export interface WorkspaceEnvironment {
  readonly GITHUB_WORKSPACE?: string | undefined
  readonly CI_PROJECT_DIR?: string | undefined
  readonly CI_WORKSPACE?: string | undefined
  readonly WORKSPACE?: string | undefined
}

const EXAMPLE = 'backup=/run/etcd-backup'

/** Reads for whom certificates are issued, and where to: never to a place that others get to see without being asked. */
export const readClients = (
  form: Form,
  { asked, env }: { readonly asked: Asked | undefined; readonly env: WorkspaceEnvironment },
): readonly ClientAsked[] => {
  const clients = form.askList('client-certificates', parseClient) ?? []
  const fault = (value: string, rule: string, example = ''): void =>
    form.fault('client-certificates', { value, rule, example })
  if (clients.length === 0) return []
  const isFor = asked === undefined || asked.operation === 'deploy' || asked.operation === 'health'
  if (!isFor) fault('', `is for deploy and health; ${wordOf(asked)} issues none`)
  if (asked?.mode === 'do' && form.text('ca-key').trim() === '' && form.text('ca-sign-command').trim() === '')
    fault('', 'needs ca-key or ca-sign-command to sign with')
  if (form.text('ca-cert').trim() === '') fault('', 'needs ca-cert, the CA that signs')
  const shown = [env.GITHUB_WORKSPACE, env.CI_PROJECT_DIR, env.CI_WORKSPACE, env.WORKSPACE]
  const places = [
    ...shown.map((folder) => ({ folder: folder ?? '', is: "the job's workspace" })),
    { folder: form.text('snapshot-download'), is: 'snapshot-download' },
  ].filter(({ folder }) => folder !== '')
  clients.forEach(({ name, folder }, index) => {
    const open = places.find((place) => isWithin(folder, resolve(place.folder)))
    if (open !== undefined) {
      const rule = `is inside ${open.is}, from which CI systems upload files and show them to others`
      fault(`${name}=${folder}`, `${rule}; choose a folder outside it`, EXAMPLE)
    }
    const before = clients.slice(0, index)
    if (before.some((other) => other.folder === folder))
      fault(`${name}=${folder}`, 'has the same folder as another client', EXAMPLE)
  })
  return clients
}

const parseClient = (text: string): Parsed<ClientAsked> => {
  const equals = text.indexOf('=')
  const [name, folder] = [text.slice(0, Math.max(0, equals)).trim(), text.slice(equals + 1).trim()]
  if (name === '' || folder === '') return bad(text, 'is not NAME=FOLDER', EXAMPLE)
  if (/\s[^\s=/]+=/.test(folder))
    return bad(text, 'contains more than one NAME=FOLDER; each goes on a line of its own', EXAMPLE)
  const [rule] = checkSubject([['CN', name]])
  return rule === undefined
    ? good({ name, folder: resolve(folder) })
    : bad(text, `has a NAME that cannot be the CN of a certificate: ${rule}`, EXAMPLE)
}

const DAY_MS = 86_400_000
const MAX_DAYS = 36_500

export interface CertificateNeeds {
  readonly asked: Asked | undefined
  /** Does the runner itself speak TLS to endpoints? */
  readonly tlsEndpoints: boolean
  readonly env: WorkspaceEnvironment
  readonly now: Date
}

export interface CertificateInputs {
  readonly certificates: DesiredCertificates | undefined
  /** undefined where no CA key was given or something is wrong with it. */
  readonly authority: Authority | undefined
  /** The CA that `ca-sign-command` signs for; undefined without it, or where something is wrong. */
  readonly issuer: Issuer | undefined
  /** undefined where none was given or something is wrong with it. */
  readonly client: ClientPair | undefined
}

/** Reads what certificates are to be like, the CA that signs them and the client certificate of the runner. */
export const readCertificates = (form: Form, needs: CertificateNeeds): CertificateInputs => {
  const { caPem, authority, issuer } = readCa(form, needs)
  const client = readClientPair(form, needs, caPem ?? '')
  const days = form.ask('certificate-days', integer(1, MAX_DAYS, '3650'))
  const renewBeforeMs = form.ask('renew-before', durationUpTo(MAX_DAYS * DAY_MS, '30d'))
  if (days !== undefined && renewBeforeMs !== undefined && renewBeforeMs >= days * DAY_MS) {
    const rule = `is not shorter than certificate-days (${days}), so every run would renew every certificate`
    form.fault('renew-before', { value: form.text('renew-before'), rule, example: '30d' })
  }
  const clients = readClients(form, needs)
  const certificates = complete<Omit<DesiredCertificates, 'issuerPem' | 'clients' | 'caChange'>>({
    caPem,
    rotation: form.ask('ca-rotation', oneOf(['pause', 'finish'])),
    mode: form.ask('certificate-mode', oneOf(['per-member', 'shared'])),
    subject: form.ask('certificate-subject', parseSubject),
    sans: distinct(form.askList('certificate-sans', parseSan)),
    key: form.ask('certificate-key', oneOf(['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384'])),
    days,
    renewBeforeMs,
  })
  const signs = authority ?? issuer
  const more = {
    ...(signs === undefined ? {} : { issuerPem: signs.issuer.pem }),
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
  // `plan` compares what the CA signs, which takes no key: a job that only looks need not have it.
  const needed = needsOf(asked)?.ca === true
  const certNeeded = needed || tlsEndpoints || key !== ''
  if (cert === '' && certNeeded) form.fault('ca-cert', emptySecret(form.secrets, 'ca-cert'))
  const elsewhere = form.text('ca-sign-command').trim()
  if (key !== '' && elsewhere !== '') {
    const rule = 'is set together with ca-key; set only the one that signs'
    form.fault('ca-sign-command', { value: elsewhere, rule, example: '' })
  }
  if (key === '' && elsewhere === '' && needed && asked?.mode === 'do')
    form.fault('ca-key', emptySecret(form.secrets, 'ca-key'))
  if (cert === '') return { caPem: certNeeded ? undefined : '' }
  const withoutKey = elsewhere === '' ? checkCaBundle : checkIssuer
  const check = key === '' ? withoutKey(cert, now) : checkAuthority(cert, key, now)
  tellProblems(form, check.problems)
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

const readClientPair = (
  form: Form,
  { tlsEndpoints, now }: CertificateNeeds,
  caPem: string,
): ClientPair | undefined => {
  const cert = cleanPem(form.text('client-cert'))
  const key = cleanPem(form.text('client-key'))
  if (cert === '' && key === '' && !tlsEndpoints) return undefined
  if (cert === '') form.fault('client-cert', emptySecret(form.secrets, 'client-cert'))
  if (key === '') form.fault('client-key', emptySecret(form.secrets, 'client-key'))
  if (cert === '' || key === '') return undefined
  const { pair, problems } = checkClientPair(cert, key, now, caPem)
  tellProblems(form, problems)
  return pair
}

const tellProblems = (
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
  readonly asked: Asked | undefined
  readonly members: readonly Member[] | undefined
  readonly certificates: DesiredCertificates | undefined
  readonly now: Date
}

/**
 * Notes the names that members' certificates need and the CA may not sign for. etcd's verifier compares every name of a certificate with the
 * name constraints of the CA, whichever name is dialled, so one name too many in `certificate-sans` makes all members refuse each other.
 */
export const checkCaNames = (form: Form, { asked, members, certificates, now }: CaNames): void => {
  if (needsOf(asked)?.shapesMembers === false || members === undefined || certificates === undefined) return
  if (certificates.caPem === '' || members.length === 0) return
  const requests = members.map((member) => requestFor({ member, members, certificates }).sans)
  const sans = sortSans(requests.flatMap(({ dns, ips }) => [...dns, ...ips]))
  const extra = sortSans(certificates.sans)
  const needed = sortSans(members.map(({ address }) => address).concat('127.0.0.1', 'localhost'))
  for (const { forbidden } of problemsFor(certificates, sans, now)) {
    if (forbidden === undefined) continue
    const { names, by, limit } = forbidden
    const avoidable = names.filter((name) => holds(extra, name) && !holds(needed, name))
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

/** Without `ca-key` it is not known which CA of a bundle is to sign: then one that may is enough. */
const problemsFor = (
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

const holds = ({ dns, ips }: SubjectAltNames, name: string): boolean =>
  dns.includes(name) || ips.includes(name)
