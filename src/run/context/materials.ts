import { stat } from 'node:fs/promises'
import { type Issuing, newPairsOf } from '../../apply/adopted-pairs.js'
import type { ApplyContext, CertificatePair, Materials, ReleaseArchive } from '../../apply/context.js'
import { issuePairFiles } from '../../apply/member-setup.js'
import { firstPairOf } from '../../apply/stages/tls-files.js'
import type { ClientAsked } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { archOfMachine } from '../../etcd/releases/release.js'
import { Failure } from '../../failure.js'
import type { Site } from '../../host/site.js'
import {
  clientSubject,
  generateKey,
  type CertificateRequest,
  signingRequest,
  issueForRequest,
  memberCertificateRequest,
} from '../../pki/issue.js'
import type { Issuer } from '../../pki/issuer.js'
import { createCa } from '../../pki/new-ca.js'
import { readSignedCertificate } from '../../pki/review.js'
import { otherCasInAll, isTrustedBy } from '../../pki/trust.js'
import { membersIn, type Stage } from '../../plan/stage.js'
import { certifiedIn } from '../../plan/stages/planners.js'
import { obtainArchive } from '../../runner/archive.js'
import { writePrivately } from '../../runner/files.js'
import { runSigner, signerFailure } from '../../runner/shell.js'
import { count } from '../../text.js'
import { judgeClientNames } from '../certificates/client-names.js'
import { readMemberCas } from '../certificates/client-tls.js'
import type { Run } from '../run.js'

/** The time limit of `ca-sign-command`, which may have to ask a remote service. */
const SIGN_TIMEOUT_MS = 60_000

export interface ToSign {
  readonly holder: { readonly member: string } | { readonly client: string }
  readonly request: CertificateRequest
}

/**
 * Generates a key and has `ca-sign-command` sign its certificate. The command never sees the key. Throws
 * Failure if the certificate does not match the request.
 */
export const signWithCommand = async (
  run: Run,
  issuer: Issuer,
  { holder, request }: ToSign,
): Promise<CertificatePair> => {
  const { desired, commands } = run.inputs
  const { certificates } = desired
  const key = await generateKey(request.key)
  run.keepSecret(key.privateKeyPem())
  const printed = await runSigner(commands.caSign, {
    request: signingRequest(request, key),
    holder,
    days: certificates.days,
    timeoutMs: SIGN_TIMEOUT_MS,
    signal: run.signal,
  })
  const { publicKey, privateKeyPem } = key
  const { renewBeforeMs } = certificates
  const signed = readSignedCertificate(printed, {
    issuer,
    request,
    publicKey,
    renewBeforeMs,
    now: new Date(),
  })
  if ('certificatePem' in signed) return { certificatePem: signed.certificatePem, privateKeyPem }
  const next =
    'make it sign the request unchanged, or adjust certificate-subject, certificate-sans and renew-before; ' +
    'the CA that signs must be first in ca-cert'
  throw signerFailure('member' in holder ? holder.member : holder.client, signed.wrong.join('; '), next)
}

/**
 * Has `ca-sign-command` sign all certificates for these stages before they run, because the command can fail
 * unpredictably. Does nothing with `ca-key`, which signs each certificate when it is needed. Throws Failure.
 */
export const signAhead = async (
  run: Run,
  stages: readonly Stage[],
  context: Issuing & Pick<ApplyContext, 'hosts'>,
): Promise<void> => {
  const members = certifiedIn(stages)
  if (!run.inputs.issuer || members.length === 0) return
  await run.part(`Have the certificates of ${count(members.length, 'member')} signed`, async () => {
    const waiting = context.hosts.filter(({ member }) => members.includes(member.name))
    const outcomes = await Promise.allSettled(
      waiting.map((host) => {
        if (membersIn(stages, 'tls-files').includes(host.member.name)) return firstPairOf(context, host)
        const copy = membersIn(stages, 'join').includes(host.member.name) && host.unit().setup?.copy
        return copy ? issuePairFiles(context, host, copy) : newPairsOf(context, host)
      }),
    )
    const failed = outcomes.find((outcome) => outcome.status === 'rejected')
    if (!failed) return run.ci.info(`signed for ${members.join(', ')}`)
    const reason: unknown = failed.reason
    const state = run.progress.changed ? 'no certificate was sent' : 'nothing was changed on any host'
    throw reason instanceof Failure ? reason.withState(state) : reason
  })
}

/**
 * Returns the source of certificates and archives for the hosts. Each is made once, on first use, except the
 * certificate of a temporary etcd, which is new each time.
 */
export const makeMaterials = (run: Run): Materials => {
  const { desired } = run.inputs
  return {
    // In shared mode every member asks for the same certificate.
    certificateFor: memoize(
      (member: Member) => (desired.certificates.mode === 'shared' ? '' : member.name),
      (member) => certificateFor(run, member),
    ),
    issue: memoize(
      (member: Member, request: CertificateRequest) => JSON.stringify([member.name, request]),
      (member, request) => issuePair(run, { holder: { member: member.name }, request }),
    ),
    archiveFor: memoize(
      (machine: string, version: string) => `${machine} ${version}`,
      (machine, version) => archiveFor(run, machine, version),
    ),
    scratchPair: async () => {
      // etcd takes the user from a client's certificate. If authentication is on, the user root exists and
      // may read everything (server/auth/store.go, AuthEnable). Only the temporary etcd trusts this one.
      const { certificatePem, privateKeyPem } = await createCa(new Date(), 'root', 'ecdsa-p256')
      return () => certificatePem + privateKeyPem()
    },
  }
}

const memoize = <K extends readonly unknown[], T>(
  nameOf: (...key: K) => string,
  make: (...key: K) => Promise<T>,
): ((...key: K) => Promise<T>) => {
  const made = new Map<string, Promise<T>>()
  return (...key) => {
    const name = nameOf(...key)
    const value = made.get(name) ?? make(...key)
    made.set(name, value)
    return value
  }
}

const certificateFor = (run: Run, member: Member): Promise<CertificatePair> => {
  const { members, certificates } = run.inputs.desired
  const request = memberCertificateRequest({ member, members, certificates })
  return issuePair(run, { holder: { member: member.name }, request })
}

/** Generates a key and a certificate, signed with `ca-key` or by `ca-sign-command`. Throws Failure. */
export const issuePair = async (run: Run, { holder, request }: ToSign): Promise<CertificatePair> => {
  const { desired, authority, issuer } = run.inputs
  if (issuer) return signWithCommand(run, issuer, { holder, request })
  if (!authority) {
    throw new Failure({
      what: 'cannot sign a certificate without the key of the CA',
      where: 'member' in holder ? holder.member : holder.client,
      next: 'set ca-key or ca-sign-command',
    })
  }
  const pair = await issueForRequest(authority, request, {
    days: desired.certificates.days,
    now: run.startedAt,
  })
  run.keepSecret(pair.privateKeyPem())
  return pair
}

/** Returns the verified release archive for a `uname -m` architecture, fetching it if needed. */
const archiveFor = async (run: Run, machine: string, version: string): Promise<ReleaseArchive> => {
  const arch = archOfMachine(machine)
  const { path, sha256 } = await obtainArchive({
    release: { ...run.inputs.desired.release, version },
    arch,
    cacheDir: run.place.cacheDir,
    onProgress: (line) => run.ci.info(line),
    warn: (message) => run.ci.warning(message),
    signal: run.signal,
  })
  return { path, sha256, arch, size: (await stat(path)).size }
}

/**
 * Writes a key, a certificate and a CA file for each of `client-certificates` into its directory on the
 * runner. During a CA change, the CA file has both CAs. Must run last, on a healthy cluster. Throws Failure.
 */
export const issueClientCertificates = async (run: Run, sites: readonly Site[]): Promise<void> => {
  const { clients = [], caPem } = run.inputs.desired.certificates
  if (clients.length === 0) return
  await run.part('Issue client certificates', async () => {
    const [memberCas, warnings] = await Promise.all([
      readMemberCas(sites),
      judgeClientNames(run.inputs.desired, sites),
    ])
    const trusted = [caPem, ...otherCasInAll(memberCas, caPem).map(({ pem }) => pem)].join('')
    for (const client of clients) await issueClientFiles(run, client, { memberCas, trusted })
    for (const warning of warnings) run.ci.warning(warning)
  })
}

interface Trusted {
  readonly memberCas: readonly string[]
  /** The CAs that the client must trust, as PEM. */
  readonly trusted: string
}

/** Issues and writes one client's files. Throws Failure and writes nothing if a member would reject them. */
const issueClientFiles = async (
  run: Run,
  { name, folder, usesPassword }: ClientAsked,
  { memberCas, trusted }: Trusted,
): Promise<void> => {
  const { key } = run.inputs.desired.certificates
  const { certificatePem, privateKeyPem } = await issuePair(run, {
    holder: { client: name },
    request: {
      subject: clientSubject(name, usesPassword),
      sans: { dns: [], ips: [] },
      key,
      usages: ['clientAuth'],
    },
  })
  if (!memberCas.every((pem) => pem === '' || isTrustedBy(certificatePem, pem))) {
    throw new Failure({
      what: 'members would reject the client certificate',
      where: name,
      why: 'not every member trusts the CA in ca-cert that signs it',
      state: 'nothing was written',
      next: 'deploy with that ca-cert first',
    })
  }
  const files = { 'ca.crt': trusted, 'client.crt': certificatePem, 'client.key': privateKeyPem() }
  await writePrivately(folder, files, (message) => run.ci.warning(message))
  run.ci.info(`${name}: ca.crt, client.crt and client.key are in ${folder}`)
}
