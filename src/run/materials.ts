import { stat } from 'node:fs/promises'
import type { ApplyContext, CertificatePair, Materials, ReleaseArchive } from '../apply/context.js'
import type { ClientAsked } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { archOfMachine } from '../etcd/release.js'
import { Failure } from '../failure.js'
import {
  generateKey,
  type CertificateRequest,
  signingRequest,
  issueForRequest,
  requestFor,
} from '../pki/issue.js'
import type { Issuer } from '../pki/issuer.js'
import { readSigned } from '../pki/review.js'
import { heldByAll, isTrustedBy } from '../pki/trust.js'
import type { Stage } from '../plan/stage.js'
import { certifiedIn } from '../plan/stages/planners.js'
import { obtainArchive } from '../runner/archive.js'
import { writePrivately } from '../runner/files.js'
import { printedBySigner, signerFailure } from '../runner/shell.js'
import type { HostSession } from '../ssh/port.js'
import { count } from '../text.js'
import { readMemberCas } from './client-tls.js'
import type { Run } from './run.js'

/** Somebody may have to be asked there, but not for long. */
const PATIENCE_MS = 60_000

export interface ToSign {
  readonly of: { readonly member: string } | { readonly client: string }
  readonly request: CertificateRequest
}

/** A new key, and the certificate that `ca-sign-command` signs for it. The key stays here. Throws Failure where that is not what was asked for. */
export const signedByCommand = async (
  run: Run,
  issuer: Issuer,
  { of, request }: ToSign,
): Promise<CertificatePair> => {
  const { desired, commands } = run.inputs
  const { certificates } = desired
  const key = await generateKey(request.key)
  run.keepSecret(key.privateKeyPem())
  const printed = await printedBySigner(commands.caSign, {
    request: signingRequest(request, key),
    of,
    days: certificates.days,
    timeoutMs: PATIENCE_MS,
    signal: run.signal,
  })
  const { publicKey, privateKeyPem } = key
  const { renewBeforeMs } = certificates
  const signed = readSigned(printed, { issuer, request, publicKey, renewBeforeMs, now: new Date() })
  if ('certificatePem' in signed) return { certificatePem: signed.certificatePem, privateKeyPem }
  const next =
    'make it sign the request unchanged, or adjust certificate-subject, certificate-sans and renew-before; ' +
    'the CA that signs must be first in ca-cert'
  throw signerFailure('member' in of ? of.member : of.client, signed.wrong.join('; '), next)
}

/**
 * Has every certificate signed that these stages need, before the first of them changes a host: a signer elsewhere may fail in ways that nobody
 * can know ahead. With a key of our own that is done as each is needed. Throws Failure.
 */
export const signAhead = async (
  run: Run,
  stages: readonly Stage[],
  { hosts, materials }: Pick<ApplyContext, 'hosts' | 'materials'>,
): Promise<void> => {
  const members = certifiedIn(stages)
  if (!run.inputs.issuer || members.length === 0) return
  await run.part(`Have the certificates of ${count(members.length, 'member')} signed`, async () => {
    const waiting = hosts.filter(({ member }) => members.includes(member.name))
    const outcomes = await Promise.allSettled(waiting.map(({ member }) => materials.certificateFor(member)))
    const failed = outcomes.find((outcome) => outcome.status === 'rejected')
    if (!failed) return run.ci.info(`signed for ${members.join(', ')}`)
    const reason: unknown = failed.reason
    const state = run.progress.changed ? 'no certificate was sent' : 'nothing was changed on any host'
    throw reason instanceof Failure ? reason.withState(state) : reason
  })
}

/** Certificates and archives for the hosts, each made or fetched once, when the first host asks for it. */
export const makeMaterials = (run: Run): Materials => {
  const { desired } = run.inputs
  return {
    // In shared mode every member asks for the same certificate.
    certificateFor: once(
      (member: Member) => (desired.certificates.mode === 'shared' ? '' : member.name),
      (member) => certificateFor(run, member),
    ),
    archiveFor: once(
      (machine: string, version: string) => `${machine} ${version}`,
      (machine, version) => archiveFor(run, machine, version),
    ),
  }
}

const once = <K extends readonly unknown[], T>(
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
  const request = requestFor({ member, members, certificates })
  return signedFor(run, { of: { member: member.name }, request })
}

/** A new key, and a certificate for it from the CA, whoever has its key. Throws Failure. */
export const signedFor = async (run: Run, { of, request }: ToSign): Promise<CertificatePair> => {
  const { desired, authority, issuer } = run.inputs
  if (issuer) return signedByCommand(run, issuer, { of, request })
  if (!authority) {
    throw new Failure({
      what: 'cannot sign a certificate without the key of the CA',
      where: 'member' in of ? of.member : of.client,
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
 * Issues the pairs that `client-certificates` asks for, each into its folder on the runner, with the CAs that members may show certificates of:
 * while the CA is being changed, those are both. To be done last, with a healthy cluster: a pair that members refuse is written
 * nowhere. Throws Failure.
 */
export const issueClientCertificates = async (run: Run, sessions: readonly HostSession[]): Promise<void> => {
  const { clients = [], caPem } = run.inputs.desired.certificates
  if (clients.length === 0) return
  await run.part('Issue client certificates', async () => {
    const memberCas = await readMemberCas(run, sessions)
    const trusted = [caPem, ...heldByAll(memberCas, caPem).map(({ pem }) => pem)].join('')
    for (const client of clients) await issueOne(run, client, { memberCas, trusted })
  })
}

interface Trusted {
  readonly memberCas: readonly string[]
  /** PEM of what the client is to trust. */
  readonly trusted: string
}

const issueOne = async (
  run: Run,
  { name, folder }: ClientAsked,
  { memberCas, trusted }: Trusted,
): Promise<void> => {
  const { key } = run.inputs.desired.certificates
  const { certificatePem, privateKeyPem } = await signedFor(run, {
    of: { client: name },
    request: { subject: [['CN', name]], sans: { dns: [], ips: [] }, key, usages: ['clientAuth'] },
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
  await writePrivately(folder, {
    'ca.crt': trusted,
    'client.crt': certificatePem,
    'client.key': privateKeyPem(),
  })
  run.ci.info(`${name}: ca.crt, client.crt and client.key are in ${folder}`)
}
